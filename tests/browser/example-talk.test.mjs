// Tests giving a talk with an example that travels in a link. tests/native/presenting.rs covers the clicker's logic.
import { readFileSync } from "node:fs";
import { gunzipSync, inflateRawSync } from "node:zlib";
import { DOWNLOADS, assert, open, pageTest } from "./support/lib.mjs";
import { download } from "./support/homework.mjs";
import { button, select, status } from "./support/lab.mjs";
import { SAVE, onDisk, unzip } from "./support/saved-file.mjs";

const EXAMPLE = [
  "---\nlab: raft\nsettings: servers=5 clients=0\n---\n# Two down",
  "```netsplit\ngiven n1 name=Oslo\n```\nFive servers.\n\n---",
  "```netsplit\ndo kill n1\ndo kill n2\nnote Only for me.\n```\nTwo are down.\n\n---",
  "```netsplit\nask Who can still lead?\n- [ ] Oslo\n- [x] n4\n- [x] n5\n```\n",
].join("\n\n");

const at = (page, step, state) => page.waitForSelector(`[data-lesson][data-step="${step}"][data-state="${state}"]`);

// Returns whether the example's note is in a saved file's lesson, and whether it is in the address that the file opens.
function hasNotes(html) {
  const packed = gunzipSync(Buffer.from(html.match(/id="packed".*>([^<]+)/)[1], "base64")).toString("latin1");
  const text = inflateRawSync(Buffer.from(packed.match(/"start":"#\/lesson\?text=([\w-]+)/)[1], "base64url").subarray(1));
  return [packed, text].map((part) => part.includes("Only for me."));
}

function drop(text) {
  const dataTransfer = new DataTransfer();
  dataTransfer.items.add(new File([text], "mine.md"));
  document.body.dispatchEvent(new DragEvent("drop", { dataTransfer, bubbles: true, cancelable: true }));
}

pageTest(
  "a dropped example becomes pictures and a file, which a clicker plays through two votes",
  { route: "#/raft", chromium: DOWNLOADS, fresh: true },
  async ({ page }) => {
    await page.setViewportSize({ width: 1280, height: 720 });
    await page.evaluate(drop, EXAMPLE);
    // The address changes before the editor has loaded, and until then Share belongs to the old page.
    await button(page, "Add a step").waitFor();
    await button(page, "Share this moment").click();
    const pictures = unzip((await download(page, "Save the steps as pictures")).buffer);
    assert.deepEqual(Object.keys(pictures), ["step-01.png", "step-02.png", "step-03.png", "step-03_answer.png"]);
    const link = await page.getByLabel("Link to the example").inputValue();
    const html = (await download(page, SAVE)).buffer.toString();
    await page.getByRole("checkbox", { name: /^Include the speaker notes/ }).check();
    const withNotes = (await download(page, SAVE)).buffer.toString();
    assert.deepEqual([html, withNotes].map(hasNotes), [
      [false, false],
      [true, true],
    ]);

    await page.goto(link.slice(0, -9));
    await page.getByRole("alert").getByText("Copy the whole link again").waitFor();
    await page.goto(link);
    await page.getByRole("link", { name: "Edit" }).waitFor();

    await page.goto("about:blank");
    await open(page, onDisk(html));
    await page.waitForSelector(".presenting");
    await page.keyboard.press("PageDown");
    await at(page, 2, "resting");
    await page.locator('.stage [data-node="n3"]').first().click();
    await page.keyboard.press("PageDown");
    await at(page, 3, "asking");

    await button(page, "Peer instruction").click();
    await page.getByLabel("Hands for answer 2").fill("7");
    await page.keyboard.press("PageDown");
    await page.keyboard.press("PageDown");
    await page.waitForSelector('[data-poll="vote-again"]');
    await page.getByLabel("Hands for answer 2").fill("12");
    await page.keyboard.press("PageDown");
    await at(page, 3, "over");
    const bars = (name) => page.getByRole("progressbar", { name }).evaluateAll((all) => all.map((bar) => bar.value));
    assert.deepEqual([await bars("First vote"), await bars("Second vote")].flat(), [0, 7, 0, 0, 12, 0]);
    await page.keyboard.press("PageUp");
    await page.waitForSelector('[data-poll="vote-again"]');
  },
);

pageTest("after a click on Kill, Space plays on from an example that was recorded by hand", { route: "#/paxos" }, async ({ page }) => {
  await page.evaluate(drop, readFileSync(new URL("../cases/examples/paxos-by-hand.md", import.meta.url), "utf8"));
  await button(page, "Add a step").waitFor();
  await button(page, "Share this moment").click();
  await page.goto(await page.getByLabel("Link to the example").inputValue());
  await at(page, 1, "resting");
  await button(await select(page, "a1"), "Kill").click();
  await page.keyboard.press("Space");
  await page.locator('[data-status-state="finished"]').waitFor({ state: "attached" });
  await status(page, "a1", "crashed");
});
