// Clicks, types and drags at random, for about two minutes. Like every browser test, it fails on a panic or a console error.
// NETSPLIT_SEED chooses the pages, the windows and the actions. Time passes only as an action, so that a seed repeats its run.
import { readFileSync } from "node:fs";
import { SIZES, THOROUGH, assert, pageTest } from "./support/lib.mjs";
import { button, frames, setUp } from "./support/lab.mjs";
import { native } from "./support/native.mjs";

const SEED = Number(process.env.NETSPLIT_SEED ?? 1);
const ACTIONS = THOROUGH ? 120 : 15;
const KEYS = [
  ..."123abcdefhklmnprsuvwxz?+-,.",
  ..."Space Enter Escape Tab Delete Home End PageUp PageDown ArrowLeft ArrowRight ArrowUp ArrowDown Control+z".split(" "),
];
const TEXTS = ["0", "-1", "3", "1e99", "n1", "<b>", "שלום 🙂", " "];

// Returns a function that picks from a list, with the Park–Miller generator.
function picker(seed) {
  const MODULUS = 2 ** 31 - 1;
  let state = (seed % (MODULUS - 1)) + 1;
  return (list) => {
    state = (state * 48_271) % MODULUS;
    return list[state % list.length];
  };
}

// Runs in the page. Returns the middles of the controls that a pointer can reach. Links are left out, because they leave the page under test.
function targets() {
  return [...document.querySelectorAll("button:enabled, input, textarea, summary, [role=button], [data-message], canvas")].flatMap((control) => {
    const { x, y, width, height } = control.getBoundingClientRect();
    const middle = [Math.round(x + width / 2), Math.round(y + height / 2)];
    return control.contains(document.elementFromPoint(...middle)) ? [middle] : [];
  });
}

const ACTS = {
  click: (page, at) => page.mouse.click(...at),
  press: (page, key) => page.keyboard.press(key),
  type: (page, text) => page.keyboard.insertText(text),
  async drag(page, from, to) {
    await page.mouse.move(...from);
    await page.mouse.down();
    await page.mouse.move(...to, { steps: 3 });
    await page.mouse.up();
  },
  wait: (page) =>
    page.evaluate(async () => {
      globalThis.timeIsStill = false;
      for (let frame = 0; frame < 3; frame++) await new Promise(requestAnimationFrame);
      globalThis.timeIsStill = true;
    }),
};

async function choose(page, pick) {
  const { width, height } = page.viewportSize();
  const anywhere = () => [width, height].map((length) => pick([...Array(length).keys()]));
  const controls = await page.evaluate(targets);
  const control = () => pick(controls) ?? anywhere();
  return pick([
    ...Array(5).fill(["click", control()]),
    ...Array(3).fill(["press", pick(KEYS)]),
    ["type", pick(TEXTS)],
    ["drag", control(), control()],
    ["drag", anywhere(), anywhere()],
    ["wait"],
  ]);
}

async function edit(page) {
  await setUp(page);
  await button(page, "Start from blank").click();
  await button(page, "Done").waitFor();
}

const pickPage = picker(SEED);
const labs = native("list").map(({ id }) => `#/${id}`);
const lessons = readFileSync(new URL("../../crates/labs/lessons.txt", import.meta.url), "utf8").match(/^\S+/gm);
const PAGES = [[pickPage(labs)]];
if (THOROUGH) {
  PAGES.push(
    [pickPage(labs)],
    [pickPage(labs)],
    [pickPage(labs), edit],
    [`#/lesson/${pickPage(lessons)}`],
    [`?embed&controls=full${pickPage(labs)}`],
    ["#/compare?left=two-phase-commit&comparison=coordinator-crash"],
  );
}

for (const [nth, [route, prepare]] of PAGES.entries()) {
  const size = prepare ? "laptop" : pickPage(Object.keys(SIZES));
  const options = { route, size, still: true, reducedMotion: true, fresh: true };
  pageTest(
    `random input breaks nothing in ${route}${prepare ? " with the editor" : ""} on a ${size} (NETSPLIT_SEED=${SEED})`,
    options,
    async ({ page, problems }) => {
      const pick = picker(SEED + 1_000 * (nth + 1));
      await page.locator("[data-node], canvas").first().waitFor({ state: "attached" });
      await prepare?.(page);
      const done = [];
      while (done.length < ACTIONS) {
        try {
          const [act, ...values] = await choose(page, pick);
          done.push(`${act} ${JSON.stringify(values)}`);
          await ACTS[act](page, ...values);
          await frames(page, 1);
        } catch (error) {
          // Some buttons reload the page, such as those for the language.
          if (!/context was destroyed/.test(error.message)) throw error;
          await page.waitForLoadState();
        }
        assert.deepEqual(problems, [], `after:\n${done.join("\n")}`);
      }
    },
  );
}
