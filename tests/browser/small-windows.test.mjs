// Tests that every kind of page has a usable stage when it is opened in a small window, rather than resized to one.
import { THOROUGH, assert, pageTest, sample } from "./support/lib.mjs";
import { boxOf, button, eventually, frames, go, hurry, mainButton, node, seek, seekUntil, setUp, tab } from "./support/lab.mjs";
import { native } from "./support/native.mjs";

const WINDOWS = [
  { width: 844, height: 390 },
  { width: 640, height: 360 },
  { width: 320, height: 568 },
];

async function edit(page) {
  await setUp(page);
  await button(page, "Start from blank").click();
  await button(page, "Done").click();
}

async function reachTask(page) {
  await eventually("a task", async () => {
    if (await page.locator('[data-state="task"]').count()) return true;
    if (!(await hurry(page))) await page.keyboard.press("PageDown");
  });
}

// Each page's name, route and optional setup step. The full tier opens each in one of the windows.
const PAGES = [
  ["a ring", "#/chord"],
  ["a lesson", "#/lesson/leader-election"],
  ["a lesson in a diagram", "#/lesson/before", (page) => page.locator(".drawing").getByText("time", { exact: true }).waitFor()],
  ["the editor", "#/raft", edit],
  ["a challenge", "#/raft?challenge=same-term"],
];
if (THOROUGH) {
  PAGES.push(
    ["a task in a lesson", "#/lesson/leader-election", reachTask],
    ["a later step of a lesson", "#/lesson/isr?step=15"],
    ["the home page", "#/"],
    ["a comparison", "#/compare?left=two-phase-commit&comparison=coordinator-crash"],
    ["a run by hand", "#/clocks?by_hand=on"],
    ["a lab with an open sheet", "#/raft", (page) => tab(page, "Break it")],
    ["a swarm", "#/gossip?nodes=1000"],
    ["the playground", "#/playground"],
    ["presenter mode", "#/raft", (page) => page.keyboard.press("f")],
    ["an embedded lab", "?embed#/raft"],
    ["an embedded lesson", "?embed#/lesson/leader-election"],
    ...native("list").map(({ id }) => [`the lab ${id}`, `#/${id}`]),
  );
}

// Runs in the page. Returns the cards that stick out of a stage.
function clipped(stage) {
  const room = stage.getBoundingClientRect();
  const isOutside = ({ left, top, right, bottom }) => left < room.left - 1 || top < room.top - 1 || right > room.right + 1 || bottom > room.bottom + 1;
  return [...stage.querySelectorAll(".seat > [data-node]")]
    .filter((card) => isOutside(card.firstElementChild.getBoundingClientRect()))
    .map((card) => card.dataset.node);
}

for (const [nth, [name, route, prepare]] of PAGES.entries()) {
  for (const size of sample(WINDOWS, 3, nth % 3)) {
    pageTest(
      `${name} has its whole stage when opened at ${size.width} × ${size.height}`,
      { route, size, still: true, reducedMotion: true },
      async ({ page }) => {
        await prepare?.(page);
        const stage = page.locator(".stage-view:has([data-node], canvas)").first();
        await stage.waitFor();
        await frames(page);
        const { width, height } = await boxOf(stage);
        assert.ok(width >= 270 && height >= 120, `the stage is ${width} × ${height}`);
        assert.deepEqual(await stage.evaluate(clipped), []);
      },
    );
  }
}

pageTest(
  "on a phone, a tapped card is shown once and covers no neighbour",
  { route: "#/lesson/isr?step=15", size: WINDOWS[2], still: true, reducedMotion: true },
  async ({ page }) => {
    const name = await page.locator("[data-node]").first().getAttribute("data-node");
    await node(page, name).click();
    await page.locator("[data-node][aria-pressed=true]").waitFor();
    const covered = await page.locator(".close-up").evaluate((closeUp) => {
      const above = closeUp.getBoundingClientRect();
      const isCovered = ({ left, top, right, bottom }) => left < above.right && right > above.left && top < above.bottom && bottom > above.top;
      const visible = [...document.querySelectorAll("[data-node]")].filter((card) => card.checkVisibility({ opacityProperty: true }));
      return visible.filter((card) => isCovered(card.firstElementChild.getBoundingClientRect())).map((card) => card.dataset.node);
    });
    assert.deepEqual(covered, []);
  },
);

const STILL = { still: true, reducedMotion: true };

pageTest(
  "a low window keeps time lines, legible rings and a node's buttons in sight",
  { ...STILL, route: "#/nothing", size: WINDOWS[1] },
  async ({ page, url }) => {
    for (const [lab, label] of Object.entries({ clocks: "time", consistency: "time", placement: "Hash ring", chord: /^N\d+$/ })) {
      await go(page, url(`#/${lab}`));
      const { y, height } = await boxOf(page.locator(".drawing").getByText(label, { exact: true }).first());
      assert.ok(height >= 12 && y + height <= WINDOWS[1].height, `${lab}: the label is ${height} px high, at ${y}`);
    }
    await go(page, url("#/raft"));
    await node(page, "n1").click();
    const bar = await boxOf(page.getByRole("toolbar", { name: "n1" }));
    assert.ok(bar.y + bar.height <= WINDOWS[1].height + 1, `the buttons end at ${bar.y + bar.height}`);
  },
);

pageTest(
  "on a phone, a long outcome and the sentence after it can be read in full",
  { ...STILL, route: "#/two-phase-commit", size: WINDOWS[2] },
  async ({ page }) => {
    await seek(page, 800);
    await mainButton(page).click();
    const words = page.locator(".latest:has([data-yours])");
    const isFolded = () => words.evaluate((words) => words.scrollHeight > words.clientHeight + 4);
    await seekUntil(page, "the words need a sixth line", isFolded);
    await words.click({ position: { x: 20, y: 5 } });
    assert.ok(!(await isFolded()), await words.innerText());
  },
);
