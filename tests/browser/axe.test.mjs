import { THOROUGH, assert, axe, pageTest, ready, sample } from "./support/lib.mjs";
import {
  choose,
  button,
  dialog,
  eventually,
  fromMenu,
  go,
  leaders,
  node,
  noDialog,
  oneLeader,
  seek,
  select,
  split,
  state,
  tab,
  tool,
  write,
} from "./support/lab.mjs";

const clean = async (page, where, within) => assert.deepEqual(await axe(page, { within, bothThemes: !within }), [], where);
// Scan only the tab's panel; the rest of the page is scanned once.
const PANEL = ["[role=tabpanel]"];

pageTest("axe finds no violations in a running lab", { route: "#/raft?seed=42", quick: true }, async ({ page }) => {
  await eventually("a leader", async () => (await leaders(page)).length === 1);
  assert.equal((await state(page)).running, true);
  await clean(page, "running");
});

if (THOROUGH)
  pageTest("axe finds no violations in any tab of a lab with faults", { route: "#/raft?seed=42" }, async ({ page }) => {
    const leader = await oneLeader(page);
    await write(page, { value: "5" });
    await split(page, { n1: "A", n2: "A", n3: "B", n4: "B", n5: "B", Ann: "A", Ben: "B" });
    await tool(page, "Kill");
    await node(page, "n4").click();
    await button(page, "Kill nodes").click();
    await clean(page, "a split");
    await select(page, leader.name);
    for (const name of ["Inspect", "Story", "Break it", "Clients", "Logs"]) {
      await tab(page, name);
      await clean(page, name, ["[role=tablist]", ...PANEL]);
    }
    await tab(page, "Inspect");
    for (const fold of ["All nodes", "Messages in flight", "Links"]) await page.getByText(fold, { exact: true }).click();
    await clean(page, "the tables", PANEL);
  });

pageTest("axe finds no violations in five dialogs", { route: "#/raft?seed=42" }, async ({ page }) => {
  await oneLeader(page);
  for (const [open, name] of [
    [button(page, "Split the network"), "Split the network"],
    [button(page, "Write"), "Write"],
    [button(page, "Share this moment"), "Share this moment"],
    [{ click: () => fromMenu(page, "Keyboard shortcuts") }, "Shortcuts"],
    [{ click: async () => choose(await select(page, "n2"), "Set clock…") }, "Set the clock"],
  ]) {
    await open.click();
    await dialog(page, name).waitFor();
    await clean(page, name, ["dialog"]);
    await page.keyboard.press("Escape");
    await noDialog(page);
  }
});

// One scenario per lab, at a busy moment, with the lab's own tabs.
for (const [lab, scenario, ms, tabs] of sample(
  [
    ["clocks", "cart", 215, ["Story", "Total order", "Carts"]],
    ["gossip", "split", 1_300, ["Break it", "Epidemic"]],
    ["split-brain", "split", 1_700, ["Requests", "Leases"]],
    ["two-phase-commit", "coordinator-crash", 1_500, ["Clients", "Logs", "Accounts"]],
    ["quorum", "sloppy-stale", 1_300, ["Clients", "Keys", "Merkle trees"]],
  ],
  5,
)) {
  pageTest(`axe finds no violations in the ${lab} lab`, { route: `#/${lab}?scenario=${scenario}` }, async ({ page }) => {
    await seek(page, ms);
    await clean(page, "Inspect");
    for (const name of tabs) {
      await tab(page, name);
      await clean(page, name, PANEL);
    }
  });
}

if (THOROUGH)
  pageTest("axe finds no violations on the benchmark page, an error page and a buggy scenario", { route: "#/bench" }, async ({ page, url }) => {
    for (const route of ["#/bench", "#/m/nothing", "#/raft?scenario=figure-8-bug"]) {
      await go(page, url(route));
      await clean(page, route);
    }
  });

pageTest("the theme button switches the theme, and a reload keeps it", { theme: "light", route: "#/raft?seed=42" }, async ({ page }) => {
  const ground = () => page.evaluate(() => getComputedStyle(document.body).backgroundColor);
  const before = await ground();
  await fromMenu(page, "Switch theme");
  const after = await ground();
  assert.notEqual(after, before);
  await page.reload();
  await ready(page);
  assert.equal(await ground(), after);
});

// Test pages are transparent (support/painting.mjs), and axe ignores text that it takes for invisible.
pageTest("axe notices faint text", { route: "#/m/nothing", fresh: true }, async ({ page }) => {
  await page.getByRole("heading", { level: 1 }).evaluate(({ style }) => style.setProperty("color", "#ddd"));
  assert.match((await axe(page, { within: ["h1"] })).join(), /color-contrast/);
});
