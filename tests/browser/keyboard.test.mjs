import { assert, pageTest } from "./support/lib.mjs";
import { button, cuts, dialog, eventually, lab, node, noDialog, oneLeader, seek, split, stage, state, status } from "./support/lab.mjs";

const focused = (page) => page.evaluate(() => document.activeElement?.dataset?.node);

pageTest("the nodes are one tab stop: arrows move, Enter opens, Escape clears", { route: "#/raft?seed=42" }, async ({ page }) => {
  await seek(page, 400);
  const stops = () => page.locator("[data-node]").evaluateAll((all) => all.filter((one) => one.tabIndex === 0).map((one) => one.dataset.node));
  assert.deepEqual(await stops(), ["n1"]);
  await node(page, "n1").focus();
  await page.keyboard.press("ArrowRight");
  await page.keyboard.press("ArrowRight");
  await eventually("n3 has the focus", async () => (await focused(page)) === "n3");
  assert.deepEqual(await stops(), ["n3"]);
  await page.keyboard.press("ArrowLeft");
  await eventually("n2 has the focus", async () => (await focused(page)) === "n2");

  await page.keyboard.press("Enter");
  const bar = page.getByRole("toolbar", { name: "n2", exact: true });
  await bar.waitFor();
  assert.equal(await node(page, "n2").getAttribute("aria-pressed"), "true");
  await page.keyboard.press("Escape");
  await bar.waitFor({ state: "detached" });
  assert.equal(await node(page, "n2").getAttribute("aria-pressed"), "false");
  assert.equal((await state(page)).time, 400, "arrows on a node do not move through time");
});

pageTest("keyboard shortcuts kill, restart, pause, split, heal, write and share", { route: "#/raft?seed=42" }, async ({ page }) => {
  await oneLeader(page);
  await lab(page).focus();
  const press = (key) => page.keyboard.press(key);
  await press("3");
  await page.getByRole("toolbar", { name: "n3", exact: true }).waitFor();
  await press("k");
  await status(page, "n3", "crashed");
  await press("k");
  await status(page, "n3", "up");
  await press("u");
  await status(page, "n3", "paused");
  await press("u");
  await status(page, "n3", "up");
  for (const [key, hint] of [
    ["x", "a node to kill it"],
    ["c", "Drag a line"],
    ["l", "a link to cut"],
  ]) {
    await press(key);
    await page.getByRole("status").getByText(hint).waitFor();
  }
  await press("v");
  await page.getByText("a link to cut").waitFor({ state: "detached" });

  await press("p");
  const list = dialog(page, "Split the network");
  await list.getByRole("radio", { name: "n1 in group A", exact: true }).focus();
  await press("ArrowRight");
  assert.ok(await list.getByRole("radio", { name: "n1 in group B", exact: true }).isChecked());
  await list.getByRole("button", { name: "Split", exact: true }).focus();
  await press("Enter");
  await eventually("a cut", async () => (await cuts(page).count()) === 1);
  await eventually("the focus is back in the lab", () =>
    page.evaluate(() => document.querySelector("[data-lab]").contains(document.activeElement) || document.activeElement === document.body),
  );
  await press("h");
  await eventually("no cut", async () => (await cuts(page).count()) === 0);

  await press("Escape");
  await press("w");
  const form = dialog(page, "Write");
  await form.getByLabel("Value").focus();
  await press("End");
  await page.keyboard.type("23");
  await press("Enter");
  await noDialog(page);
  await page.getByRole("tab", { name: "Inspect" }).press("Enter");
  await page.getByRole("tab", { name: "Clients" }).focus();
  await press("Enter");
  await page.getByRole("row").filter({ hasText: "write(x, 123)" }).waitFor();

  await lab(page).focus();
  await press("s");
  await dialog(page, "Share this moment").waitFor();
  await press("Escape");
  await noDialog(page);
  await press("?");
  await dialog(page, "Shortcuts").waitFor();
  await press("Escape");
  await noDialog(page);
  await press("f");
  await eventually("presenter mode", async () => (await lab(page).getAttribute("class")).includes("presenting"));
  await press("f");
});

pageTest("shortcuts are ignored in text fields and can be switched off", { route: "#/raft?seed=42" }, async ({ page }) => {
  const before = await seek(page, 400);
  const find = page.getByRole("searchbox", { name: "Find", exact: true });
  await find.focus();
  await page.keyboard.type("k s?3 ");
  await page.keyboard.press("Home");
  assert.equal(await find.inputValue(), "k s?3 ");
  assert.deepEqual(await state(page), before);
  assert.equal(await page.getByRole("dialog").count(), 0);

  await lab(page).focus();
  await page.keyboard.press("?");
  const help = dialog(page, "Shortcuts");
  await help.getByRole("checkbox").uncheck();
  await page.keyboard.press("Escape");
  await noDialog(page);
  await lab(page).focus();
  for (const key of ["Home", "Space", "3", "s"]) await page.keyboard.press(key);
  assert.deepEqual(await state(page), before);
  assert.equal(await page.getByRole("dialog").count(), 0);
});

pageTest("the focus returns to the button that opened a dialog, however the dialog ends", { route: "#/raft?seed=42" }, async ({ page }) => {
  const opener = button(page, "Split the network");
  for (const name of ["Close", "Split"]) {
    await opener.press("Enter");
    await dialog(page, "Split the network").getByRole("button", { name, exact: true }).press("Enter");
    await eventually(`the focus is back after ${name}`, () => opener.evaluate((one) => one === document.activeElement));
  }
});

pageTest("the focus stays nearby when the control that was pressed vanishes", { route: "#/raft?seed=42" }, async ({ page }) => {
  await seek(page, 400);
  await split(page, { n1: "B", n2: "B" });
  await page.getByRole("button", { name: /^Heal partition between / }).press("Enter");
  await stage(page).and(page.locator(":focus")).waitFor();
  assert.equal(await cuts(page).count(), 0);

  await page.keyboard.press("Tab");
  await page.keyboard.press("Enter");
  const bar = page.getByRole("toolbar");
  await bar.getByRole("button", { name: "Close" }).press("Enter");
  await bar.waitFor({ state: "detached" });
  await stage(page).and(page.locator(":focus-within")).waitFor();
});
