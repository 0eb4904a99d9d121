// Tests the cards, figures and message contents that a playground program describes.
import { readFileSync } from "node:fs";
import { assert, pageTest } from "../support/lib.mjs";
import { boxOf, eventually, node, seek, select, stage, status } from "../support/lab.mjs";
import { addressOf } from "../support/playground.mjs";

const EVERY_PART = readFileSync(new URL("../../../crates/extras/playground/tests/playground/every-part.js", import.meta.url), "utf8");
const GALLERY = readFileSync(new URL("../../../crates/extras/playground/tests/playground/gallery.js", import.meta.url), "utf8");
const shows = (page, words) => eventually(`the stage shows ${words}`, async () => (await stage(page).textContent()).includes(words));

pageTest(
  "a program can fill its cards, and a crash neither moves its cards nor hides its disk",
  { route: addressOf(EVERY_PART), size: { width: 1920, height: 1200 } },
  async ({ page }) => {
    await seek(page, 350);
    for (const words of ["Rack 1", "Rack 2", "in sync", "x=3", "votes", "42", "catching up", "copied", "120", "spare", "3 written", "stored", "<b>stale</b>"]) {
      await shows(page, words);
    }
    assert.equal(await page.locator(".code-hint, .code-mistake").count(), 0);
    // The node's own box includes the halo that it has while the sentence names it.
    const card = node(page, "b").locator(".body").first();
    const before = await boxOf(card);
    await (await select(page, "a")).getByRole("button", { name: "Kill", exact: true }).click();
    await status(page, "a", "crashed");
    assert.deepEqual(await boxOf(card), before);
    assert.equal(await page.locator('[data-cell="a"]').count(), 3);
    assert.doesNotMatch(await stage(page).textContent(), /votes/);
  },
);

pageTest(
  "a program can draw a hash ring with a finger table",
  { route: addressOf(GALLERY.replace('SHOWN = "parts"', 'SHOWN = "chord"')) },
  async ({ page }) => {
    await seek(page, 350);
    for (const words of ["key 54", "hop 1", "Fingers of a"]) await shows(page, words);
    assert.equal(await page.locator(".code-hint, .code-mistake").count(), 0);
  },
);

pageTest("a part that can't be drawn gets a hint with its line", { route: addressOf(EVERY_PART.replace("[true, false, true]", "3")) }, async ({ page }) => {
  await seek(page, 350);
  await page.locator(".code-hint", { hasText: /36.*can't draw 3 as look\.pieces/ }).waitFor();
});
