import { THOROUGH, assert, axe, pageTest } from "./support/lib.mjs";
import {
  alert,
  boxOf,
  breakIt,
  button,
  dialog,
  eventually,
  fromMenu,
  go,
  noDialog,
  pause,
  realTime,
  seek,
  select,
  slider,
  status,
  tool,
  toolbarOf,
} from "./support/lab.mjs";

const side = (page, name) => page.locator(`[data-side="${name}"]`);
const sides = (page) => ["left", "right"].map((name) => side(page, name));

// Reads one side's state from its data attributes.
const told = (one) =>
  one.evaluate(({ dataset }) => ({
    lab: dataset.lab,
    time: Number(dataset.time),
    end: Number(dataset.end),
    events: Number(dataset.events),
    running: dataset.running === "true",
    digest: dataset.digest,
  }));
const both = (page) => Promise.all(sides(page).map(told));

const nodeOf = (page, name, node) => side(page, name).locator(`[data-node="${node}"]`);
const statusOf = (page, name, node) => nodeOf(page, name, node).getAttribute("data-status");
const count = async (page, name, what) => {
  const text = await side(page, name).locator(`[data-count="${what}"] dd b`).innerText();
  return Number(text.replaceAll(",", ""));
};

async function stand(page) {
  await pause(page);
  return eventually("both stand still", async () => {
    const now = await both(page);
    return now.every(({ running }) => !running) && now;
  });
}

// Drags the Time slider to `ms`, in several steps if the slider doesn't reach that far yet.
async function seekBoth(page, ms) {
  await stand(page);
  const time = slider(page, "Time");
  for (let max = Number(await time.getAttribute("max")); max < ms; max = Number(await time.getAttribute("max"))) {
    await time.fill(String(max));
    await eventually(`${max} ms`, async () => (await both(page)).every(({ time }) => time === max));
  }
  await time.fill(String(ms));
  return eventually(`${ms} ms on both sides`, async () => {
    const now = await both(page);
    return now.every(({ time }) => time === ms) && now;
  });
}

const killIn = async (page, name, node) => {
  await nodeOf(page, name, node).click();
  const bar = await toolbarOf(nodeOf(page, name, node));
  await bar.getByRole("button", { name: "Kill", exact: true }).click();
};

pageTest("the pre-vote comparison opens with one click and shows a lower term with pre-vote", { route: "#/raft?seed=42", quick: true }, async ({ page }) => {
  await (await breakIt(page)).getByRole("link", { name: "The difference pre-vote makes" }).click();
  await page.getByRole("region", { name: "Left: Raft" }).waitFor();
  await page.getByRole("region", { name: "Right: Raft" }).waitFor();
  const now = await seekBoth(page, 2_200);
  assert.notEqual(now[0].digest, now[1].digest);
  assert.deepEqual(await Promise.all(sides(page).map((one) => one.locator("[data-setting=prevote] b").innerText())), ["off", "on"]);
  for (const name of ["left", "right"]) {
    assert.ok((await count(page, name, "messages")) > 100);
    assert.ok((await count(page, name, "bytes")) > (await count(page, name, "messages")));
    assert.ok((await count(page, name, "lost")) > 0);
  }
  assert.notEqual(await count(page, "left", "messages"), await count(page, "right", "messages"));
  const epochs = ["left", "right"].map((name) => nodeOf(page, name, "n5").getAttribute("data-epoch"));
  const [without, withIt] = (await Promise.all(epochs)).map(Number);
  assert.ok(without > withIt, `term ${without} without, ${withIt} with`);
  assert.deepEqual(await axe(page), []);
});

pageTest(
  "an action and its undo apply to both sides, and the address restores both runs",
  { route: "#/compare?left=raft&seed=42&right.prevote=on", still: true },
  async ({ page, url }) => {
    const before = await seekBoth(page, 900);
    await killIn(page, "right", "n2");
    await eventually(
      "n2 is down on both",
      async () => (await statusOf(page, "left", "n2")) === "crashed" && (await statusOf(page, "right", "n2")) === "crashed",
    );
    await fromMenu(page, "Undo");
    await eventually("n2 is up on both", async () => (await statusOf(page, "left", "n2")) === "up" && (await statusOf(page, "right", "n2")) === "up");
    assert.deepEqual(await both(page), before);

    await seekBoth(page, 500);
    await killIn(page, "left", "n3");
    await page.getByRole("status").filter({ hasText: "You've changed the past, so both runs continue in new branches. The old ones are kept." }).waitFor();
    const then = await seekBoth(page, 1_300);
    const address = new URL(page.url()).hash;
    assert.match(address, /^#\/compare\/[\w-]+\/[\w-]+$/);
    await button(page, "Share this moment").click();
    const link = await dialog(page, "Share this moment").getByLabel("Link to this moment").inputValue();
    assert.equal(new URL(link).hash, address);
    await page.keyboard.press("Escape");
    await noDialog(page);
    await go(page, url("#/"));
    await go(page, url(address));
    await side(page, "left").waitFor();
    await eventually("both runs are computed", async () => (await both(page)).every(({ time }) => time === 1_300));
    const opened = await both(page);
    assert.deepEqual(
      opened.map(({ digest, time }) => [digest, time]),
      then.map(({ digest, time }) => [digest, time]),
    );
  },
);

pageTest(
  "an action that is impossible on one side is skipped there with a notice",
  { route: "#/compare?left=raft&seed=42&right.servers=3", still: true },
  async ({ page }) => {
    await seekBoth(page, 400);
    await killIn(page, "left", "n4");
    await page.getByRole("status").filter({ hasText: "Right: not possible (there is no node called n4" }).waitFor();
    assert.equal(await statusOf(page, "left", "n4"), "crashed");
    const now = await both(page);
    assert.equal(now[0].time, now[1].time);
  },
);

pageTest("a violation on one side pauses both runs", { route: "#/compare?left=raft&comparison=figure-8" }, async ({ page }) => {
  await realTime(page);
  await alert(page)
    .filter({ hasText: /^Left: .* is violated/ })
    .waitFor();
  const now = await stand(page);
  assert.equal(now[0].time, now[1].time);
  assert.equal(await side(page, "left").locator('[data-verdict="violated"]').count(), 1);
  assert.equal(await side(page, "right").locator('[data-verdict="violated"]').count(), 0);
});

pageTest("keyboard shortcuts control both runs", { route: "#/compare?left=raft&seed=42&right.prevote=on" }, async ({ page }) => {
  await seekBoth(page, 600);
  await page.locator("#lab").focus();
  await page.keyboard.press("Alt+ArrowRight");
  const stepped = await eventually("a step", async () => {
    const now = await both(page);
    return now[0].time > 600 && now;
  });
  assert.equal(stepped[0].time, stepped[1].time);
  await page.keyboard.press("1");
  await page.keyboard.press("k");
  await eventually("n1 is down on both", async () => (await statusOf(page, "left", "n1")) === "crashed" && (await statusOf(page, "right", "n1")) === "crashed");
  await page.keyboard.press("Space");
  await eventually("both run", async () => (await both(page)).every(({ running }) => running));
  await page.keyboard.press("Space");
  await stand(page);
});

if (THOROUGH)
  pageTest("the Compare dialog compares a run with a copy that has one rule off", { route: "#/raft?seed=42" }, async ({ page }) => {
    await seek(page, 700);
    const bar = await select(page, "n1");
    await bar.getByRole("button", { name: "Kill", exact: true }).click();
    await status(page, "n1", "crashed");
    await button(await breakIt(page), "Compare…").click();
    const form = dialog(page, "Compare");
    const compare = form.getByRole("button", { name: "Compare", exact: true });
    assert.ok(await compare.isDisabled(), "two runs that are the same");
    await form.getByRole("switch", { name: "One vote per term" }).uncheck();
    await compare.click();
    await side(page, "left").waitFor();
    await noDialog(page);
    const now = await seekBoth(page, 900);
    assert.equal(await statusOf(page, "left", "n1"), "crashed");
    assert.equal(await statusOf(page, "right", "n1"), "crashed", "what had been done is done on both");
    assert.deepEqual(
      now.map(({ lab }) => lab),
      ["raft", "raft"],
    );
    await side(page, "right").getByRole("button", { name: "Open this run" }).click();
    await page.locator("[data-check]").first().waitFor();
    await breakIt(page);
    assert.ok(!(await page.getByRole("switch", { name: "One vote per term" }).isChecked()));
  });

pageTest(
  "on a phone the two runs are stacked, and the kill tool affects both",
  { route: "#/compare?left=raft&comparison=prevote", size: "phone", touch: true },
  async ({ page }) => {
    await stand(page);
    const [upper, lower] = await Promise.all(sides(page).map(boxOf));
    assert.ok(lower.y >= upper.y + upper.height - 1);
    const wide = await page.evaluate(() => document.documentElement.scrollWidth > document.documentElement.clientWidth);
    assert.ok(!wide, "nothing scrolls sideways");
    await tool(page, "Kill");
    await nodeOf(page, "left", "n1").click();
    await eventually(
      "n1 is down on both",
      async () => (await statusOf(page, "left", "n1")) === "crashed" && (await statusOf(page, "right", "n1")) === "crashed",
    );
  },
);
