// Tests the linearizability verdict on the clients' history: the diagram, the text and the table.
import { assert, axe, pageTest } from "./support/lib.mjs";
import { choose, eventually, oneLeader, seek, state, tab, write } from "./support/lab.mjs";

const check = (panel, name) => panel.locator(`[data-check="${name}"]`);
const verdict = (panel, name) => check(panel, name).getAttribute("data-verdict");

pageTest("a run without faults is shown as linearizable, with linearization points", { route: "#/raft?seed=42&rate=2" }, async ({ page }) => {
  await seek(page, 4_000);
  const panel = await tab(page, "Clients");
  await eventually("it holds", async () => (await verdict(panel, "Linearizability")) === "holds");
  await check(panel, "Linearizability").getByText("Linearizable: a single copy of the data could have given all these replies.").waitFor();
  const answered = await panel.locator(".op.done").count();
  assert.ok(answered > 3, `${answered} answered`);
  assert.ok((await panel.locator("[data-point]").count()) >= answered);
  assert.equal(await panel.locator('[data-unplaced="true"]').count(), 0);
  for (const name of [
    "sequential consistency",
    "read your writes",
    "monotonic reads",
    "writes follow reads (with monotonic reads)",
    "monotonic writes (with monotonic reads)",
  ]) {
    assert.notEqual(await verdict(panel, name), "violated", name);
  }
  assert.deepEqual(await axe(page), []);
  // Clicking an operation in the table seeks to its time.
  await panel.getByRole("table").getByRole("button").last().click();
  assert.ok((await state(page)).time < 4_000);
});

pageTest("a lost write violates linearizability, and the unexplained read is marked", { route: "#/raft?challenge=lost-write" }, async ({ page }) => {
  await oneLeader(page);
  await seek(page, 300);
  await write(page, { to: "n1", value: "1" });
  // n2 is elected after the entry is committed, but before the entry reaches n2.
  await seek(page, 332);
  await page.locator('[data-node="n2"]').click();
  await choose(page.getByRole("toolbar", { name: "n2", exact: true }), "Time out now");
  await seek(page, 600);
  await page.locator('[data-node="n2"]').click();
  await choose(page.getByRole("toolbar", { name: "n2", exact: true }), "Read…");
  const form = page.getByRole("dialog", { name: "Read", exact: true });
  await form.getByRole("button", { name: "Read", exact: true }).click();
  await page.locator("dialog").waitFor({ state: "detached" });
  await seek(page, 600);
  await write(page, { to: "n2", key: "y", value: "2" });
  await seek(page, 1_200);
  const panel = await tab(page, "Clients");
  await eventually("it is violated", async () => (await verdict(panel, "Linearizability")) === "violated");
  await check(panel, "Linearizability")
    .getByText(/Not linearizable: no order explains read\(x\) .* by (Ann|Ben)\./)
    .waitFor();
  assert.ok((await panel.locator('[data-unplaced="true"]').count()) >= 1);
  await panel.getByRole("table").getByText("fits nowhere").first().waitFor();
  assert.deepEqual(await axe(page), []);
});
