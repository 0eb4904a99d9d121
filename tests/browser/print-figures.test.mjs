// Tests what becomes of embedded figures when their page is printed.
import { assert, hostTest } from "./support/lib.mjs";

const NOTES = `<!doctype html><html lang="en"><title>Lecture notes</title><link rel="icon" href="data:,"><script type="module" src="/netsplit.js"></script>
<netsplit-lab id="dark" lab="raft" servers="3" clients="0" names="Oslo Rome Bern" at="600" theme="dark"></netsplit-lab>
<p>${"<br>".repeat(100)}</p>
<netsplit-lab id="unseen" lab="raft" servers="3" clients="0" names="Riga Lyon Graz" at="600"></netsplit-lab>
<netsplit-lab id="usual" lab="raft"></netsplit-lab>
<netsplit-lab id="described" protocol="slow.js"><p>A token goes round.</p></netsplit-lab>
<netsplit-lab id="bare" protocol="slow.js"> </netsplit-lab>`;

const OPTIONS = { chromium: "only Chromium can pretend to print", before: (page) => page.route("**/slow.js", () => {}) };

hostTest("on paper, every figure is light and has no buttons, or leaves its fallback", NOTES, OPTIONS, async ({ page }) => {
  const buttons = page.locator("netsplit-lab button:visible");
  const theme = () => page.locator("#dark .frame").getAttribute("data-theme");
  await page.locator("#dark .transport").waitFor();
  // A browser lays out the paper without waiting, so a figure that has no picture is drawn beforehand.
  await page.locator("#unseen [data-node][aria-label^=Riga]").waitFor();
  assert.equal(await page.locator("#unseen").evaluate((lab) => lab.time), 600);
  assert.ok(!(await page.getByText("A token goes round.").isVisible()));

  await page.pdf();
  assert.equal(await theme(), "dark");

  await page.emulateMedia({ media: "print" });
  await page.locator("#dark .frame[data-theme=light]").waitFor();
  await page.locator("#usual img[src$='raft-light.svg']").waitFor();
  assert.equal(await page.locator("#usual [data-node]").count(), 0);
  await page.getByText("A token goes round.").waitFor();
  await page.locator("#bare").getByText("This figure hadn't loaded yet.").waitFor();
  assert.deepEqual(await buttons.allInnerTexts(), []);
});
