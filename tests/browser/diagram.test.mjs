import { assert, hostTest, pageTest } from "./support/lib.mjs";
import { boxOf, button, eventually, lab, oneLeader, openDiagram, pause, seek, state, tab } from "./support/lab.mjs";

// Clicks the centre of an element in the diagram.
async function press(page, mark) {
  const box = await boxOf(mark);
  await page.mouse.click(box.x + box.width / 2, box.y + box.height / 2);
}

pageTest("clicking an event seeks to it and shows its clocks, and Escape clears the selection", { route: "#/raft?seed=42" }, async ({ page }) => {
  await oneLeader(page);
  const now = await seek(page, 500);
  await tab(page, "Inspect");
  await openDiagram(page);
  const events = page.locator("[data-event]");
  const numbers = await events.evaluateAll((all) => all.map((one) => Number(one.dataset.event)));
  const earlier = Math.max(...numbers.filter((number) => number < now.events - 10));
  await press(page, page.locator(`[data-event="${earlier}"]`).first());
  await eventually("its instant", async () => (await state(page)).events === earlier);
  const panel = page.getByRole("tabpanel");
  await panel.getByText("Lamport", { exact: false }).first().waitFor();
  await panel.getByText("vector clock", { exact: false }).first().waitFor();
  assert.equal((await state(page)).running, false);
  await lab(page).focus();
  await page.keyboard.press("Escape");
  await panel.getByText("What just happened").waitFor();
});

const rows = (page) => page.locator("[data-diagram] [data-row]");
const lanes = (page) => page.locator("[data-lane]").evaluateAll((all) => all.map((one) => one.dataset.lane));

pageTest("scrolling the diagram leaves the run unchanged, and a search leads to its match", { route: "#/raft?seed=42&rate=5" }, async ({ page }) => {
  const before = await seek(page, 2_000);
  const diagram = await openDiagram(page);
  await diagram.evaluate((element) => element.scrollTo(0, 0));
  await button(page, "Follow the run").click();
  await button(page, "Follow the run").waitFor({ state: "detached" });
  const [room, present] = [await boxOf(diagram), await boxOf(diagram.locator("[aria-current]"))];
  assert.ok(present.y >= room.y && present.y + present.height <= room.y + room.height);
  assert.deepEqual(await state(page), before);

  await page.getByRole("searchbox", { name: "Find in the diagram" }).fill("leader");
  await button(page, "Previous match").click();
  await eventually("a match", async () => (await state(page)).time < 2_000);
});

pageTest("the rows are a list, and each leads to its instant", { route: "#/two-phase-commit?scenario=transfer", quick: true }, async ({ page }) => {
  await seek(page, 200);
  const diagram = await openDiagram(page);
  const row = diagram.getByRole("listitem", { name: /Coordinator sends VOTE-REQ T1 to Bank A and Bank B/ });
  const at = Number.parseFloat(await row.getAttribute("aria-label"));
  await row.click({ position: { x: 4, y: 4 } });
  await eventually("it is the present row", async () => (await row.getAttribute("aria-current")) === "true");
  const { time } = await state(page);
  assert.ok(time >= at && time < at + 5, `both requests have left, and neither has arrived at ${time} ms`);
  await diagram.press("ArrowDown");
  await eventually("the next row", async () => (await state(page)).time > time);
});

pageTest("routine messages unfold, and fold again", { route: "#/raft?seed=42&rate=0" }, async ({ page }) => {
  await seek(page, 800);
  const diagram = await openDiagram(page);
  const fold = diagram.getByRole("listitem", { name: /later · \d+ routine messages/ }).last();
  await fold.waitFor();
  const folded = await rows(page).count();
  await fold.click();
  await eventually("more rows", async () => (await rows(page).count()) > folded + 5);
  await button(page, "Fold routine messages").click();
  await eventually("as before", async () => (await rows(page).count()) === folded);
});

pageTest("a lane can be hidden", { route: "#/raft?seed=42" }, async ({ page }) => {
  await seek(page, 500);
  await openDiagram(page);
  await eventually("n1 has a lane", async () => (await lanes(page)).includes("n1"));
  await page.getByText("Lanes", { exact: true }).click();
  await page.getByRole("group", { name: "Lanes shown" }).getByRole("checkbox", { name: "n1" }).uncheck();
  await eventually("its lane is gone", async () => !(await lanes(page)).includes("n1"));
});

pageTest("by hand, an open arrow can be delivered", { route: "#/clocks?by_hand=on&rate=0" }, async ({ page }) => {
  await pause(page);
  const diagram = await openDiagram(page);
  const handles = diagram.locator("[data-handle]");
  await handles.first().dragTo(handles.last());
  const waiting = diagram.getByRole("listitem", { name: /hasn't arrived yet/ });
  await waiting.locator("[data-arrow] rect").click();
  await button(page, "Deliver it").first().click();
  await waiting.waitFor({ state: "detached" });
  await diagram.getByRole("listitem", { name: /A sends .* to C$/ }).waitFor();
});

const host = (shown) => `<!doctype html><title>A commit</title><link rel="icon" href="data:,"><script type="module" src="/netsplit.js"></script>
<netsplit-lab lab="two-phase-commit" scenario="transfer" at="135" autoplay="off" show="${shown}"></netsplit-lab>`;
for (const [shown, stages] of [
  ["diagram", 0],
  ["both", 1],
]) {
  hostTest(`an embed with show="${shown}" has the diagram`, host(shown), {}, async ({ page }) => {
    await page.getByRole("listitem", { name: /sends COMMIT T1/ }).waitFor();
    assert.equal(await page.locator("[data-stage]").count(), stages);
  });
}
