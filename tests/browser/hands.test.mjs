// Tests the main button, the suggested splits, delivery by hand, adding nodes and dragging cards.
import { assert, axe, pageTest } from "./support/lib.mjs";
import { boxOf, button, cuts, eventually, frames, fromMenu, mainButton, node, noDialog, seek, speedMenu, state } from "./support/lab.mjs";

const RAFT = { route: "#/raft?seed=42", still: true };

pageTest("the main button writes fresh values without moving, and makes the run the reader's own", RAFT, async ({ page }) => {
  await seek(page, 700);
  await page.evaluate(() => document.fonts.ready);
  const before = await boxOf(mainButton(page));
  for (let value = 1; value <= 10; value += 1) await button(page, `Write x←${value}`).click();
  assert.deepEqual(await boxOf(mainButton(page)), before);
  await button(page, "Scenario: your own").waitFor();
});

pageTest("on a phone a suggested split replaces the last one, and a node can be added", { ...RAFT, size: "phone" }, async ({ page }) => {
  await seek(page, 700);
  for (const name of ["Isolate the leader", "Leave the leader in the minority"]) {
    await button(page, "Split the network").click();
    await button(page, name).click();
    await noDialog(page);
    await eventually("one cut", async () => (await cuts(page).count()) === 1);
  }
  await button(page, "More").click();
  await page.getByText("The run is replayed with a spare node, which then joins.").waitFor();
  await button(page, "Add a node").click();
  await node(page, "n6").waitFor();
});

pageTest("by hand, a delivery takes no time, and Undo takes back the release", RAFT, async ({ page }) => {
  await seek(page, 700);
  await button(await speedMenu(page), "By hand").click();
  await button(page, "Next timeout").click();
  const before = await state(page);
  await button(page, "Deliver it").click();
  await eventually("the message arrives", async () => (await state(page)).events > before.events);
  assert.equal((await state(page)).time, before.time);
  assert.deepEqual(await axe(page, { within: [".hand-row", ".tools", ".transport"] }), []);
  await button(page, "Release all").click();
  await button(page, "Deliver it").waitFor({ state: "detached" });
  await fromMenu(page, "Undo");
  await button(page, "Deliver it").waitFor();
});

pageTest("a card that is dropped on another goes back", RAFT, async ({ page }) => {
  await seek(page, 20);
  const middle = async (name) => {
    const { x, y, width, height } = await boxOf(node(page, name));
    return [x + width / 2, y + height / 2];
  };
  const [from, to] = [await middle("n1"), await middle("n3")];
  const distance = async () => Math.hypot(...(await middle("n1")).map((value, axis) => value - from[axis]));
  await page.mouse.move(...from);
  await page.mouse.down();
  await page.mouse.move(...to, { steps: 5 });
  await frames(page);
  assert.ok((await distance()) > 50);
  await page.mouse.up();
  await eventually("n1 is back", async () => (await distance()) < 10);
});
