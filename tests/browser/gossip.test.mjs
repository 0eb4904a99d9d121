import { assert, pageTest } from "./support/lib.mjs";
import { choose, breakIt, button, dialog, enter, eventually, node, nodes, seek, select, split, tab } from "./support/lab.mjs";

// Returns the latest values of the epidemic curves: {susceptible, infective, removed}. Empty before the update starts.
const curves = (panel) =>
  panel.locator("[data-curve]").evaluateAll((all) => Object.fromEntries(all.map(({ dataset }) => [dataset.curve, Number(dataset.value)])));
const count = async (page, role) => (await nodes(page)).filter((node) => node.role === role).length;
// Returns the length of each drawn curve.
const lengths = (panel) => panel.locator('[data-item="curve"] path.steps').evaluateAll((all) => all.map((path) => path.getTotalLength()));

pageTest("the epidemic curves grow, match the stage and return to earlier values on rewind", { route: "#/gossip?seed=1" }, async ({ page }) => {
  await seek(page, 350);
  const panel = await tab(page, "Epidemic");
  await panel.locator("[data-curve]").first().waitFor();
  const early = { shown: await curves(panel), drawn: await lengths(panel) };
  assert.equal(early.drawn.length, 3);
  assert.equal(await panel.locator('[data-item="place"]').getByText("log₂ n + ln n").count(), 2, "its name, and its title");
  await seek(page, 1_500);
  const late = { shown: await curves(panel), drawn: await lengths(panel) };
  for (const [i, length] of late.drawn.entries()) assert.ok(length > early.drawn[i], `curve ${i}: ${early.drawn[i]} px, then ${length} px`);
  for (const role of ["susceptible", "infective", "removed"]) {
    assert.equal(late.shown[role], await count(page, role), `${role}: the curve and the stage`);
  }
  assert.ok(late.shown.infective === 0 && late.shown.susceptible > 0, "k = 1 leaves a residue");
  assert.equal(await panel.locator('[data-measure="traffic m"]').count(), 1);
  await seek(page, 350);
  await eventually("what was there before", async () => JSON.stringify(await curves(panel)) === JSON.stringify(early.shown));
});

pageTest(
  "a partition keeps the update from half of the nodes until it heals",
  { route: "#/gossip?seed=1&nodes=10&spread=anti-entropy&mode=push-pull" },
  async ({ page }) => {
    await seek(page, 50);
    const side = (i) => (i < 5 ? "A" : "B");
    await split(page, Object.fromEntries(Array.from({ length: 10 }, (_, i) => [`Node ${i + 1}`, side(i)])));
    await seek(page, 1_500);
    const roles = async () => (await nodes(page)).map((node) => node.role);
    assert.deepEqual(await roles(), [...Array(5).fill("infective"), ...Array(5).fill("susceptible")]);
    await button(page, "Heal the network").click();
    await seek(page, 3_000);
    assert.deepEqual(await roles(), Array(10).fill("infective"));
  },
);

pageTest(
  "after an update at n7, the inspector of another node mentions it by its title",
  { route: "#/gossip?seed=1&nodes=10&spread=anti-entropy&mode=push-pull" },
  async ({ page }) => {
    await seek(page, 1_500);
    const bar = await select(page, "n7");
    await choose(bar, "Make an update");
    await seek(page, 3_000);
    await node(page, "n3").click();
    const panel = await tab(page, "Inspect");
    await panel.getByText("Node 7", { exact: true }).first().waitFor();
  },
);

pageTest("the gossip experiment finishes and shows the published figures", { route: "#/gossip?seed=1" }, async ({ page }) => {
  await button(await breakIt(page), "Run experiments").click();
  const open = dialog(page, "Run experiments");
  for (const [label, value] of [
    ["k", "1, 2"],
    ["Trials", "3"],
  ]) {
    await enter(open.getByRole("textbox", { name: label, exact: true }), value);
  }
  await open.getByRole("button", { name: "Run", exact: true }).click();
  const bar = open.getByRole("progressbar");
  await eventually("all trials are done", async () => (await bar.getAttribute("aria-valuenow")) === "100");
  const rows = await open.getByRole("table", { name: "Results" }).locator("tbody tr").allInnerTexts();
  assert.equal(rows.length, 2);
  for (const [i, published] of [
    ["0.18", "1.7", "11", "16.8"],
    ["0.037", "3.3", "12.1", "16.9"],
  ].entries()) {
    for (const figure of published) assert.ok(rows[i].includes(`(${figure}`), `${figure} in ${rows[i]}`);
  }
});
