// The tooltip that explains a mark on the stage. tests/labs/explanations.rs checks its words and its place in every lab.
import { assert, hostTest } from "./support/lib.mjs";
import { boxOf, eventually, glided, node, pause, stage } from "./support/lab.mjs";

const HOST = `<!doctype html><html lang="en"><head><title>Host</title><link rel="icon" href="data:,">
<script type="module" src="/netsplit.js"></script></head><body><main><h1>Host</h1>
<netsplit-lab lab="raft" servers="3" clients="0" autoplay="off" height="640">
  <script type="text/netsplit">
    given n1 role=leader term=1 log=1,1 commit=1
  </script>
</netsplit-lab></main></body></html>`;

const middle = ({ x, y, width, height }) => [x + width / 2, y + height / 2];
const overlap = (a, b) => a.x < b.x + b.width && b.x < a.x + a.width && a.y < b.y + b.height && b.y < a.y + a.height;

hostTest("a mouse, a finger and the keyboard all explain the marks in an embed", HOST, { touch: true }, async ({ page, requests }) => {
  const tooltip = page.locator(".stage-view").getByRole("tooltip");
  const says = (words) => tooltip.filter({ hasText: words }).waitFor();
  const closes = () => tooltip.waitFor({ state: "detached" });
  const cell = (index) => boxOf(page.locator(`.nodes [data-cell="n1"][data-index="${index}"]`));
  await page.locator('.stage-view:not([aria-busy]) [data-node="n1"]').waitFor();
  await pause(page);
  assert.deepEqual(
    requests.filter((url) => url.includes("explanations")),
    [],
  );

  await page.mouse.move(...middle(await cell(2)));
  await says(/not known to be committed.*n1 has stored this entry/);
  const box = await boxOf(tooltip);
  const room = await boxOf(stage(page));
  assert.ok(!overlap(box, await cell(2)), "the tooltip covers its mark");
  assert.ok(box.x >= room.x && box.y >= room.y && box.x + box.width <= room.x + room.width && box.y + box.height <= room.y + room.height);
  assert.ok(overlap(await boxOf(page.locator("[data-explained]")), await cell(2)), "the mark is outlined");
  await page.keyboard.press("Escape");
  await closes();

  await page.mouse.move(0, 0);
  // In an embed a tap kills a node, so the finger rests on it. Playwright can only tap.
  const [clientX, clientY] = middle(await cell(1));
  await node(page, "n1").dispatchEvent("pointerdown", { pointerType: "touch", clientX, clientY });
  await says("n1 knows that this entry is committed");
  await page.getByRole("heading", { name: "Host" }).tap();
  await closes();

  await node(page, "n1").focus();
  await page.keyboard.press("ArrowRight");
  await says("n2: follower");
  await eventually("I leads to the timer", async () => {
    await page.keyboard.press("i");
    return (await tooltip.textContent()).includes("Election timeout");
  });
  await page.locator(".stage-view [aria-live]").filter({ hasText: "Election timeout. The ring shrinks as the timer of n2" }).waitFor({ state: "attached" });
  await page.locator("netsplit-lab").evaluate((lab) => lab.input("kill n2"));
  await closes();

  await page.locator("netsplit-lab").evaluate((lab) => lab.input("cut n3"));
  await page.locator('[data-side="n3"]').waitFor();
  await glided(page);
  await page.touchscreen.tap(...middle(await boxOf(page.locator('[data-side="n3"] text').first())));
  await says("This side contains n3");
  await page.touchscreen.tap(...middle(await cell(1)));
  await page.locator('[data-node="n1"][data-status="crashed"]').waitFor();
  await closes();
});
