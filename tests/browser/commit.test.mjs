import { field } from "./support/example.mjs";
import { assert, pageTest } from "./support/lib.mjs";
import { breakIt, button, dialog, eventually, noDialog, seek, seekUntil, setUp, state, tab } from "./support/lab.mjs";

const words = (page, node) => page.locator(`.seat:has([data-node="${node}"]) .contents text`).allTextContents();
const money = async (page, node) => (await words(page, node)).filter((text) => text.includes("€"));
const card = async (page, node) => (await words(page, node)).join(" ");
const verdict = async (page, name) => (await tab(page, "Break it")).locator(`[data-check="${name}"]`).getAttribute("data-verdict");

pageTest("a blocked bank shows how long it has held its lock", { route: "#/two-phase-commit?scenario=coordinator-crash" }, async ({ page }) => {
  await seek(page, 1_500);
  assert.match(await card(page, "p1"), /€100.*Locked for 1\.3 s\..*U1 waits for the lock/);
  assert.equal(await verdict(page, "AC1 Agreement"), "holds");
  assert.equal(await verdict(page, "Termination"), "pending");
  const before = await card(page, "p2");
  await button(page, "Play").click();
  await eventually("the stopwatch runs", async () => (await card(page, "p2")) !== before);
});

pageTest(
  "a partition makes three-phase commit commit on one side and abort on the other",
  { route: "#/three-phase-commit?scenario=split" },
  async ({ page }) => {
    await seekUntil(page, "AC1 is violated", async () => (await verdict(page, "AC1 Agreement")) === "violated", { step: 400 });
    assert.ok((await state(page)).time >= 1_222);
    assert.deepEqual([await money(page, "p1"), await money(page, "p2")], [["€70"], ["€100"]]);
  },
);

pageTest("the two-phase commit lab does not offer the PRE-COMMIT rule", { route: "#/two-phase-commit" }, async ({ page }) => {
  const panel = (await breakIt(page)).getByRole("region", { name: "Rules" });
  await panel.getByText("Hold the lock until the decision").first().waitFor();
  assert.equal(await page.getByText("PRE-COMMIT before COMMIT").count(), 0);
});

pageTest("a transfer requested from the toolbar commits, and the client gets a reply", { route: "#/two-phase-commit?rate=0" }, async ({ page }) => {
  await seek(page, 100);
  await button(page, "Transfer").click();
  const form = dialog(page, "Transfer");
  await form.getByLabel("amount").fill("40");
  await form.getByRole("button", { name: "Transfer", exact: true }).click();
  await noDialog(page);
  await seek(page, 300);
  const clients = await tab(page, "Clients");
  const row = clients.getByRole("row").nth(1);
  await row.getByText("transfer(T1, p1 → p2, €40)").waitFor();
  await row.getByText("→ committed").waitFor();
  assert.deepEqual(await money(page, "p1"), ["€60"]);
});

pageTest("a blank example's form takes the participants' own names", { route: "#/two-phase-commit", still: true }, async ({ page }) => {
  await setUp(page);
  await button(page, "Start from blank").click();
  await field(page, "p1: Name").fill("Flight");
  await field(page, "p2: Name").fill("Grand Hotel");
  await page.getByRole("combobox", { name: "Grand Hotel: State" }).waitFor();
  await button(page, "Done").click();
  await button(page, "Begin a transaction").click();
  const form = dialog(page, "Begin a transaction");
  await form.getByLabel("Participants").fill("Grand Hotel, Flight");
  await form.getByRole("button", { name: "Begin a transaction" }).click();
  await noDialog(page);
  await seek(page, 300);
  assert.match(await card(page, "p2"), /^Grand Hotel.*T1 committed/);
  assert.deepEqual(await money(page, "p2"), []);
});
