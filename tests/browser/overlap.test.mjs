// Tests that the browser paints no text of the stage under anything else, through a kill and a split.
import { assert, pageTest, sample } from "./support/lib.mjs";
import { button, dialog, frames, noDialog, tool } from "./support/lab.mjs";
import { native } from "./support/native.mjs";
import { obscuredTexts } from "./support/paint.mjs";

const SIZES = [
  { width: 1280, height: 720 },
  { width: 390, height: 664 },
];
// Each counts as 100 ms.
const FRAMES_PER_PHASE = 34;
// The cards pass each other on their way to their sides.
const GLIDING_FRAMES = 5;

const places = () => [...document.querySelectorAll("[data-stage] .seat")].map((seat) => seat.getAttribute("transform")).join();

async function watch(page) {
  const seen = [];
  for (let frame = 0; frame < FRAMES_PER_PHASE; frame++) {
    await frames(page, 1);
    seen.push(await page.evaluate(`({ texts: (${obscuredTexts})(), places: (${places})() })`));
  }
  // A card that follows its host, such as a Kafka partition, can also change sides later.
  const isAtRest = (frame, nth) => seen.slice(Math.max(nth - 1, 0), nth + 2).every((near) => near.places === frame.places);
  const atRest = seen.filter(isAtRest);
  assert.ok(atRest.length >= FRAMES_PER_PHASE / 2, "the cards keep moving");
  return atRest.map(({ texts }) => texts.join(", ")).filter(Boolean);
}

for (const [nth, size] of SIZES.entries()) {
  for (const { id } of sample(native("list"), 27, nth)) {
    pageTest(`at ${size.width} × ${size.height}, ${id} has obscured text in at most one frame in a hundred`, { route: `#/${id}`, size }, async ({ page }) => {
      await frames(page, GLIDING_FRAMES);
      const flawed = await watch(page);

      await tool(page, "Kill");
      await page.locator("[data-node]:not([data-role=client])").first().click({ force: true });
      await page.keyboard.press("Escape");
      flawed.push(...(await watch(page)));

      await button(page, "Split the network").click();
      await button(dialog(page, "Split the network"), "Split").click();
      await noDialog(page);
      await frames(page, GLIDING_FRAMES);
      flawed.push(...(await watch(page)));
      assert.ok(flawed.length <= (3 * FRAMES_PER_PHASE) / 100, `${flawed.length} frames: ${[...new Set(flawed)].slice(0, 4).join("; ")}`);
    });
  }
}
