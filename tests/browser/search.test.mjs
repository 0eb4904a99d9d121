// Tests "Try to break it", the search for a schedule that violates a property, with and without workers.
import { readdirSync, readFileSync } from "node:fs";
import { fileURLToPath } from "node:url";
import { DOWNLOADS, THOROUGH, assert, axe, pageTest, sample } from "./support/lib.mjs";
import { nameOfViolatedProperty, native, nativeViolation } from "./support/native.mjs";
import { announced, breakIt, button, eventually, frames, fromMenu, go, lab, pause, realTime, seek, state, tab, unfreezeTime } from "./support/lab.mjs";

const region = (page) => page.getByRole("region", { name: "Search for a violation", exact: true });
const field = (page, name) => region(page).getByRole("textbox", { name, exact: true });
const choice = (page, name) => region(page).getByRole("radio", { name, exact: true });
const press = (page, name) => region(page).getByRole("button", { name, exact: true }).click();

// Returns the search's progress: {phase, schedules}.
const search = (page) => region(page).evaluate(({ dataset }) => ({ phase: dataset.search, schedules: Number(dataset.schedules) }));

const phase = (page, ...wanted) => eventually(`the search is ${wanted.join(" or ")}`, async () => wanted.includes((await search(page)).phase));

// Opens the Break it tab and starts the search.
async function tryIt(page) {
  await tab(page, "Break it");
  await press(page, "Try to break it");
}

// Fills in the form and searches. The time limit is the largest possible, so that slow workers don't change the result.
async function searchFor(page, { schedules }) {
  // Check and click in a single call, because the search might finish in between.
  await region(page).evaluate((region) => {
    if (["searching", "shrinking"].includes(region.dataset.search)) region.querySelector("[type=submit]").click();
  });
  await field(page, "Schedules").fill(String(schedules));
  await field(page, "Seconds").fill("86400");
  // The typed values must survive while the run keeps playing.
  await frames(page);
  await press(page, "Search");
}

// Starts a search with the largest possible limits, so that it runs until cancelled on any machine.
async function searchOn(page) {
  await searchFor(page, { schedules: 1_000_000_000 });
  await eventually("schedules are tried", async () => {
    const { phase, schedules } = await search(page);
    return phase === "searching" && schedules > 0;
  });
}

const sentence = (page) => region(page).getByText(/ is violated (after \d+ actions?|in an undisturbed run): /);

// Returns the summary, steps and link of the schedule that was found.
async function result(page) {
  await press(page, "Copy link");
  await region(page).getByText("Copied.").waitFor();
  return {
    sentence: await sentence(page).innerText(),
    steps: await region(page).getByRole("list", { name: "Steps" }).getByRole("listitem").allInnerTexts(),
    link: await page.evaluate(() => navigator.clipboard.readText()),
  };
}

// The name of the current branch.
const branch = (page) => page.getByRole("combobox", { name: "Branch" }).locator("option:checked");

// The name given to a branch that the search found.
const BROKEN = /^.+ broken \(actions: \d+\)$/;

// Waits until the found run is playing towards its violation, which is already marked on the scrubber. Time must be frozen, or the run
// might get there first.
const leadsIn = (page) =>
  eventually("it plays from before the violation", async () => {
    const { running, time, end } = await state(page);
    return running && time < end;
  });

const violated = (page) => page.locator('[data-check][data-verdict="violated"]');

// Plays the found run until the lab pauses at the violation.
async function playOut(page) {
  await press(page, "Play it");
  await realTime(page);
  return eventually("the lab is paused at the violation", async () => {
    const now = await state(page);
    return !now.running && (await violated(page).count()) > 0 && now;
  });
}

pageTest(
  "with a rule off the search finds a violation, which plays and can be saved and shared",
  { route: "#/raft?seed=42", chromium: DOWNLOADS, quick: true, still: true },
  async ({ page }) => {
    await (await breakIt(page)).getByRole("switch", { name: "Vote only for up-to-date logs", exact: true }).uncheck();
    const before = await state(page);
    await button(page, "Try to break it").click();
    await page.getByRole("tabpanel", { name: "Break it", exact: true }).waitFor();
    await phase(page, "found");
    // The found run immediately replaces the current one and starts playing.
    await eventually("what was found is played", async () => BROKEN.test(await branch(page).innerText()));
    await leadsIn(page);
    assert.match(await region(page).innerText(), /Raft without “Vote only for up-to-date logs”, from the start/);
    const found = await result(page);
    assert.equal(found.steps.length, Number(/after (\d+) actions?/.exec(found.sentence)[1]));
    assert.ok(found.steps.length <= 12, found.sentence);
    await announced(page, /^Found: /);

    assert.equal(await lab(page).locator(".marks .violation").count(), 1, "the violation stands on the scrubber");
    await unfreezeTime(page);
    await realTime(page);
    const broken = await eventually("paused at the violation", async () => {
      const now = await state(page);
      return !now.running && (await violated(page).count()) > 0 && now;
    });
    const property = await violated(page).first().getAttribute("data-check");
    assert.ok(found.sentence.includes(`“${property}” is violated after`), `${property}: ${found.sentence}`);
    await page.getByRole("alert").getByText(`“${property}” is violated`).waitFor();

    // The saved scenario reproduces the violation on the command line.
    const download = page.waitForEvent("download");
    await press(page, "Save scenario");
    const saved = native("run", await (await download).path());
    assert.equal(saved.digest, broken.digest);

    // The link opens at the violation.
    const again = await page.context().newPage();
    await go(again, found.link);
    const opened = await state(again);
    assert.deepEqual([opened.time, opened.digest], [broken.time, broken.digest]);
    await again.close();

    await fromMenu(page, "Undo");
    assert.equal((await state(page)).seed, before.seed);
    assert.equal((await search(page)).phase, "found", "what was found stays");
  },
);

pageTest("the keyboard's focus moves from the search button to the result", { route: "#/raft?seed=42&vote_once=0", still: true }, async ({ page }) => {
  await page.keyboard.press("Tab");
  await region(page).getByRole("button", { name: "Try to break it" }).press("Enter");
  await phase(page, "found");
  await eventually("Play it has the focus", () => page.evaluate(() => document.activeElement.textContent === "Play it"));
});

if (THOROUGH)
  pageTest("with all rules on the search finds no violation and reports the number of schedules", { route: "#/raft?seed=42" }, async ({ page }) => {
    await tryIt(page);
    await searchFor(page, { schedules: 300 });
    await phase(page, "nothing");
    const words = /No violation in 300 schedules \([\d,.]+( million)? events\) with faults that Raft should tolerate\./;
    assert.match(await region(page).innerText(), words);
    await announced(page, words);
    await eventually("nobody is left at work", () => page.workers().length === 0);
    await press(page, "Continue with seed 2");
    await phase(page, "nothing");
    assert.equal(await field(page, "Seed").inputValue(), "2");
  });

pageTest("Cancel stops the search and its workers", { route: "#/raft?seed=42" }, async ({ page }) => {
  await tryIt(page);
  await searchOn(page);
  const bar = region(page).getByRole("progressbar", { name: "Search" });
  assert.ok(Number(await bar.getAttribute("aria-valuenow")) <= 100);
  assert.match(await region(page).innerText(), /\d+ \/s/);
  // The search goes on while another panel is open.
  await tab(page, "Story");
  assert.ok(page.workers().length >= 1);
  await tab(page, "Break it");
  await press(page, "Cancel");
  await phase(page, "stopped");
  await eventually("no worker is left", () => page.workers().length === 0);
  const { schedules } = await search(page);
  await frames(page, 5);
  assert.equal((await search(page)).schedules, schedules);
  assert.match(await region(page).innerText(), /stopped the search after [\d,]+ schedules?/);
});

if (THOROUGH)
  pageTest("leaving the lab stops its search", { route: "#/raft?seed=42" }, async ({ page, url }) => {
    await tryIt(page);
    await searchOn(page);
    assert.ok(page.workers().length >= 1);
    await page.goto(url("#/"));
    await eventually("no worker is left", () => page.workers().length === 0);
  });

pageTest("the run keeps playing while workers search", { route: "#/raft?seed=42" }, async ({ page }) => {
  await tryIt(page);
  await searchOn(page);
  assert.ok(page.workers().length >= 1);
  const [{ schedules }, { time }] = [await search(page), await state(page)];
  await frames(page, 10);
  assert.ok((await state(page)).time > time, "the run goes on");
  await eventually("so does the search", async () => (await search(page)).schedules > schedules);
  assert.equal((await search(page)).phase, "searching");
});

const cores = (page, count) => page.addInitScript((count) => Object.defineProperty(Navigator.prototype, "hardwareConcurrency", { get: () => count }), count);

if (THOROUGH)
  pageTest("the same seed finds the same schedule with one worker, two workers or none", { route: "#/m/nothing" }, async ({ context, url }) => {
    const results = [];
    for (const [prepare, hands] of [
      [(page) => cores(page, 2), /1 worker,/],
      [(page) => cores(page, 3), /2 workers,/],
      [(page) => page.addInitScript(() => delete globalThis.Worker), /this page alone,/],
    ]) {
      const own = await context.newPage();
      await prepare(own);
      await go(own, url("#/raft?seed=42&vote_log_check=off"));
      await pause(own);
      await tab(own, "Break it");
      // Search until a violation is found, then again with all rules on, which lasts long enough to read the number of workers.
      await press(own, "Try to break it");
      await phase(own, "found");
      results.push(await result(own));
      await (await breakIt(own)).getByRole("switch", { name: "Vote only for up-to-date logs", exact: true }).check();
      await searchOn(own);
      await region(own).getByText(hands).waitFor();
      await press(own, "Cancel");
      await own.close();
    }
    assert.deepEqual(results[1], results[0]);
    assert.deepEqual(results[2], results[0]);
    assert.ok(results[0].steps.length > 0);
  });

pageTest(
  "the search falls back to the main thread if the worker fails to load",
  { route: null, problems: /worker\.js|ERR_FAILED/, still: true },
  async ({ page, url }) => {
    await page.route(/worker\.js$/, (route) => route.abort());
    await go(page, url("#/raft?seed=42&vote_once=off"));
    await tryIt(page);
    await phase(page, "found");
  },
);

if (THOROUGH)
  pageTest(
    "the search finds a violation in a sandboxed iframe",
    { route: "#/m/nothing", problems: /sandbox|Worker|SecurityError|origin/i },
    async ({ page, url }) => {
      await page.setContent(`<iframe sandbox="allow-scripts" width="1400" height="800" src="${url("#/raft?seed=42&vote_once=off")}"></iframe>`);
      const frame = page.frameLocator("iframe");
      await frame.getByRole("button", { name: "Try to break it", exact: true }).click();
      await frame.locator('[data-search="found"]').waitFor();
    },
  );

if (THOROUGH)
  pageTest(
    "a search from the current moment finds a later violation and plays from that moment",
    { route: "#/raft?seed=42&vote_log_check=off" },
    async ({ page }) => {
      const { time } = await seek(page, 2_000);
      await tryIt(page);
      await phase(page, "found");
      // The found run is playing, and Undo restores the previous run.
      await eventually("it is played", async () => BROKEN.test(await branch(page).innerText()));
      await fromMenu(page, "Undo");
      await seek(page, 2_000);
      await choice(page, "From this moment").check();
      await press(page, "Search");
      await phase(page, "found");
      assert.match(await region(page).innerText(), /, from 2 s\b/);
      await press(page, "Play it");
      assert.ok((await state(page)).time >= time);
      const broken = await playOut(page);
      assert.ok(broken.time > time);
    },
  );

// The native tests' results with each rule switched off. For each lab, take the rule whose violation is found soonest.
const folders = fileURLToPath(new URL("../../crates/labs/", import.meta.url));
const files = readdirSync(folders, { recursive: true }).filter((file) => file.endsWith("counterexamples.txt"));
const golden = files
  .toSorted()
  .map((file) => readFileSync(folders + file, "utf8"))
  .join("");
const found = [...golden.matchAll(/^(\S+) without (\S+): (.+), in schedule (\d+), by (\d+) inputs: /gm)];
const soonest = new Map(found.sort((one, other) => other[4] - one[4]).map((one) => [one[1], one]));

for (const [, lab, rule] of sample([...soonest.values()], 24)) {
  pageTest(
    `${lab} without ${rule}: the search finds the same property and action count as the native search`,
    { route: `#/${lab}?seed=1&${rule}=off`, still: true },
    async ({ page }) => {
      const { label } = native("list", lab).params.find(({ key }) => key === rule);
      await tryIt(page);
      await phase(page, "found");
      assert.ok((await region(page).innerText()).includes(`without “${label}”`));
      // A recorded run stays for as long as it is valid, so it needn't be what the search finds today.
      const args = [lab, "--set", `${rule}=off`, "--jobs", "1"];
      const { inputs } = nativeViolation(...args);
      const property = nameOfViolatedProperty(...args);
      const steps = inputs === 0 ? "in an undisturbed run" : `after ${inputs} action${inputs === 1 ? "" : "s"}`;
      assert.ok((await sentence(page).innerText()).includes(`“${property}” is violated ${steps}: `), await sentence(page).innerText());
    },
  );
}

pageTest("the search works with the keyboard, and an invalid number is rejected", { route: "#/raft?seed=42&vote_once=off" }, async ({ page }) => {
  await button(page, "Try to break it").focus();
  // Record the focus, because it moves on as soon as the search finds something.
  const focused = await lab(page).evaluateHandle((lab) => {
    const ids = [document.activeElement.id];
    lab.addEventListener("focusin", ({ target }) => ids.push(target.id));
    return ids;
  });
  await page.keyboard.press("Enter");
  // The focus moves to the card's Cancel button.
  await eventually("the focus is in the card", async () => (await focused.jsonValue()).includes("hunt-go"));
  await phase(page, "found");
  await page.keyboard.press("Enter");
  await phase(page, "searching", "shrinking", "found");
  await phase(page, "found");
  for (let i = 0; i < 20 && (await page.evaluate(() => document.activeElement?.textContent)) !== "Play it"; i += 1) {
    await page.keyboard.press("Shift+Tab");
  }
  await page.keyboard.press("Enter");
  await eventually("it plays", async () => BROKEN.test(await branch(page).innerText()));
  await field(page, "Schedules").fill("many");
  await page.keyboard.press("Tab");
  await page
    .getByRole("alert")
    .getByText(/^Schedules: many.*whole number/)
    .waitFor();
  assert.equal(await field(page, "Schedules").inputValue(), "100000");
});

if (THOROUGH)
  pageTest("axe finds no violations in any phase of the search", { route: "#/raft?seed=42&vote_once=off" }, async ({ page }) => {
    const clean = async (where, within = ["[data-search]"]) => assert.deepEqual(await axe(page, { within }), [], where);
    await clean("the button at the rules", ["[data-lab]"]);
    await tab(page, "Break it");
    await clean("the button", ["[role=tabpanel]"]);
    await press(page, "Try to break it");
    await phase(page, "found");
    await clean("found");
    await (await breakIt(page)).getByRole("switch", { name: "One vote per term", exact: true }).check();
    await searchOn(page);
    await clean("searching");
    await press(page, "Cancel");
    await clean("stopped");
    await searchFor(page, { schedules: 20 });
    await phase(page, "nothing");
    assert.match(await region(page).innerText(), /No violation in 20 schedules/);
    await clean("nothing");
    await press(page, "Close the search");
    assert.equal((await search(page)).phase, "nothing");
  });

if (THOROUGH)
  pageTest(
    "on a phone the search card fits its drawer",
    { size: "phone", touch: true, route: "#/raft?seed=42&vote_once=off", still: true },
    async ({ page }) => {
      await button(page, "Try to break it").tap();
      await phase(page, "found");
      const wide = await region(page).evaluate((region) => {
        const right = document.documentElement.clientWidth;
        return [...region.querySelectorAll("*")].filter((one) => one.getBoundingClientRect().right > right + 0.5).map((one) => one.outerHTML.slice(0, 80));
      });
      assert.deepEqual(wide, []);
      assert.deepEqual(await axe(page), []);
      await region(page).getByRole("button", { name: "Play it", exact: true }).tap();
      await region(page).waitFor({ state: "hidden" });
      await leadsIn(page);
    },
  );

pageTest("the replay of a missed deadline starts before the action, and stops at the deadline", { route: "#/kubernetes", still: true }, async ({ page }) => {
  await (await breakIt(page)).getByRole("switch", { name: "Replace missing pods", exact: true }).uncheck();
  await button(page, "Try to break it").click();
  await phase(page, "found");
  await eventually("what was found is played", async () => BROKEN.test(await branch(page).innerText()));
  assert.match(await region(page).getByRole("list", { name: "Steps" }).innerText(), /Control plane: Delete/);
  assert.equal(await page.getByText("No guarantee has been violated yet.").count(), 0);
  await unfreezeTime(page);
  await playOut(page);
  await page.getByRole("alert").getByText("“Reconciliation” didn't become true in time.").waitFor();
});
