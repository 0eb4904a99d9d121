import { assert, pageTest } from "./support/lib.mjs";
import { breakIt, button, canUndo, eventually, fromMenu, lab, node, seek, select, state, status } from "./support/lab.mjs";

const branches = (page) => page.getByRole("combobox", { name: "Branch" });
const names = (page) => page.locator("[data-branch]").evaluateAll((all) => all.map((one) => one.dataset.branch));

async function choose(page, number) {
  const before = (await names(page))[number];
  await branches(page).selectOption({ index: number });
  await eventually(before, async () => (await branches(page).evaluate((select) => select.selectedIndex)) === number);
}

// Kills a node in the past, which creates a second branch.
async function killInThePast(page, name, at) {
  await seek(page, at);
  const bar = await select(page, name);
  await bar.getByRole("button", { name: "Kill", exact: true }).click();
  await status(page, name, "crashed");
}

pageTest("an action in the past creates a new branch and keeps the old one", { route: "#/raft?seed=42", still: true }, async ({ page }) => {
  const first = await seek(page, 1_600);
  await killInThePast(page, "n2", 600);
  const banner = page.getByRole("status").filter({ hasText: "You've changed the past, so this is a new branch. The old one is kept." });
  await banner.waitFor();
  assert.deepEqual(await names(page), ["Seed 42", "n2 killed at 0.6 s"]);
  assert.equal((await state(page)).end, 600, "the second future begins here");
  const second = await seek(page, 1_600);
  assert.notEqual(second.digest, first.digest);

  await choose(page, 0);
  assert.equal(await node(page, "n2").getAttribute("data-status"), "up");
  assert.deepEqual(await seek(page, 1_600), first);
  await choose(page, 1);
  await status(page, "n2", "crashed");
  assert.deepEqual(await seek(page, 1_600), second);
});

pageTest("Back from a result of Find returns to all branches", { route: "#/raft?seed=42", still: true, fresh: true }, async ({ page }) => {
  const first = await seek(page, 1_600);
  await killInThePast(page, "n2", 600);
  await page.getByRole("searchbox", { name: "Find" }).fill("what is a load balancer");
  await page.locator('[role=option][data-href^="chapters/"]').first().click();
  await page.waitForURL(/chapters/);
  await page.goBack();
  await status(page, "n2", "crashed");
  await branches(page).waitFor();
  assert.deepEqual(await names(page), ["Seed 42", "n2 killed at 0.6 s"]);
  await choose(page, 0);
  assert.deepEqual(await seek(page, 1_600), first);
});

pageTest("undo removes the new branch", { route: "#/raft?seed=42", still: true }, async ({ page }) => {
  await seek(page, 1_600);
  const then = await seek(page, 600);
  await killInThePast(page, "n3", 600);
  await lab(page).focus();
  await page.keyboard.press("Control+z");
  await eventually("one future is left", async () => (await names(page)).length === 0);
  const back = await state(page);
  assert.deepEqual(back, then);
  assert.equal(await node(page, "n3").getAttribute("data-status"), "up");
});

pageTest("the Compare button on the banner shows both branches side by side", { route: "#/raft?seed=42" }, async ({ page }) => {
  await seek(page, 1_600);
  await killInThePast(page, "n3", 600);
  await button(page, "Compare").click();
  const n3 = (side) => page.locator(`[data-side="${side}"] [data-node="n3"]`);
  await eventually(
    "it is down at the left only",
    async () => (await n3("left").getAttribute("data-status")) === "crashed" && (await n3("right").getAttribute("data-status")) === "up",
  );
});

pageTest("an action at the end of the recording creates no branch and can be undone", { route: "#/raft?seed=42", still: true }, async ({ page }) => {
  const before = await seek(page, 700);
  const bar = await select(page, "n4");
  await bar.getByRole("button", { name: "Kill", exact: true }).click();
  await status(page, "n4", "crashed");
  assert.equal((await names(page)).length, 0);
  assert.notEqual((await state(page)).digest, before.digest);
  await seek(page, 900);
  await fromMenu(page, "Undo");
  await status(page, "n4", "up");
  assert.deepEqual(await state(page), before);
  assert.ok(!(await canUndo(page)));
});

pageTest("a rule that was switched off stays off in the next run", { route: "#/raft?seed=42" }, async ({ page }) => {
  await seek(page, 600);
  const rule = (await breakIt(page)).getByRole("switch", { name: "One vote per term", exact: true });
  await rule.uncheck();
  await fromMenu(page, "New run");
  await eventually("the next seed", async () => (await state(page)).seed === "43");
  assert.equal(await rule.isChecked(), false);
});

pageTest("New run keeps the old run as a branch, and Start over reproduces it", { route: "#/raft?seed=42", still: true }, async ({ page }) => {
  const first = await seek(page, 900);
  await fromMenu(page, "New run");
  await eventually("the next seed", async () => (await state(page)).seed === "43");
  assert.deepEqual(await names(page), ["Seed 42", "Seed 43"]);
  await choose(page, 0);
  assert.equal((await seek(page, 900)).digest, first.digest);
  await fromMenu(page, "Start over");
  await eventually("its start", async () => (await state(page)).time < 900);
  assert.equal((await seek(page, 900)).digest, first.digest);
});
