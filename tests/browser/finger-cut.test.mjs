// Tests cuts that a finger draws, and swipes that scroll instead, on every kind of page that has a stage.
import { assert, exampleTest, pageTest } from "./support/lib.mjs";
import { eventually, glided } from "./support/lab.mjs";

const PHONE = { size: "phone", touch: true, chromium: "it needs real touch events" };

async function checkFingers(page, place) {
  const svg = place.locator(".stage-view:not([aria-busy]) > svg.drawing:has([data-node])").first();
  await svg.waitFor();
  const first = await svg.elementHandle();
  const session = await page.context().newCDPSession(page);
  // A busy machine must not turn a swipe into a long press, so each touch brings its own time.
  let timestamp;
  const touch = (type, ...touchPoints) => session.send("Input.dispatchTouchEvent", { type, touchPoints, timestamp: (timestamp += 0.016) });
  // The points are shares of the stage's size.
  async function drag([x0, y0], [x1, y1], beforeLifting) {
    await svg.evaluate((svg) => svg.scrollIntoView({ block: "center", behavior: "instant" }));
    const { x, y, width, height } = await svg.boundingBox();
    const at = (share) => ({ x: x + width * (x0 + (x1 - x0) * share), y: y + Math.min(height, 1.4 * width) * (y0 + (y1 - y0) * share) });
    const scrolled = await page.evaluate(() => scrollY);
    timestamp = Date.now() / 1000 - 1;
    await touch("touchStart", at(0));
    for (let step = 1; step <= 20; step++) await touch("touchMove", at(step / 20));
    await beforeLifting?.(x, y);
    // The finger rests before it lifts, or the page would glide on into the next drag.
    timestamp += 0.3;
    await touch("touchEnd");
    await eventually("no line is left", async () => (await svg.locator(".stroke path").count()) === 0);
    return (await page.evaluate(() => scrollY)) - scrolled;
  }
  const cuts = svg.getByRole("button", { name: /^Heal partition/ });

  await drag([0.02, 0.02], [0.9, 0.9], async (x, y) => {
    await svg.locator(".stroke path").waitFor({ state: "attached" });
    await svg.evaluate((svg) => svg.addEventListener("pointermove", ({ pointerId }) => svg.releasePointerCapture(pointerId), { once: true }));
    for (const by of [10, 20, 30]) await touch("touchMove", { x: x + 100, y: y - by });
  });
  assert.equal(await cuts.count(), 0, "a lost stroke cuts nothing");

  assert.equal(await drag([0.02, 0.02], [0.98, 0.98]), 0, "a diagonal doesn't scroll");
  await cuts.waitFor();
  assert.ok(await first.evaluate((svg) => svg.isConnected), "the stage is never replaced");

  if (await page.evaluate(() => document.documentElement.scrollHeight > innerHeight + 50)) {
    assert.ok((await drag([0.03, 0.8], [0.08, 0.2])) > 0, "a vertical swipe scrolls");
    assert.equal(await cuts.count(), 1);
  } else {
    await cuts.click();
    await cuts.waitFor({ state: "detached" });
    await glided(page);
    await drag([0.4, 0.005], [0.42, 0.99]);
    await cuts.waitFor();
  }
}

exampleTest("a diagonal finger drag cuts a figure, and a vertical one scrolls its page", "raft-essay/", PHONE, async ({ page }) => {
  await page.locator("#yours").scrollIntoViewIfNeeded();
  await checkFingers(page, page.locator("#yours"));
});

pageTest("a diagonal or vertical finger drag cuts a lab", { ...PHONE, route: "#/raft?seed=42", still: true }, ({ page }) => checkFingers(page, page));

pageTest("a diagonal finger drag cuts the first page's stage", { ...PHONE, route: "#/", still: true }, ({ page }) => checkFingers(page, page));
