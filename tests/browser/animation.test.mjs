// Tests the dialog that saves an animation. The tour checks that other engines play the file.
import { readFileSync } from "node:fs";
import { fileURLToPath } from "node:url";
import { DOWNLOADS, assert, axe, open, pageTest } from "./support/lib.mjs";
import { button, dialog } from "./support/lab.mjs";
import { nativeText } from "./support/native.mjs";

const EXAMPLE = fileURLToPath(new URL("../../examples/notes/figures/blocked.md", import.meta.url));

async function animating(page) {
  await button(page, /^Share/).click();
  await button(page, "Animation…").click();
  const form = dialog(page, "Animation");
  await form.getByRole("img", { name: "Preview of the animation" }).waitFor();
  return form;
}

async function saved(page, form, name) {
  const [download] = await Promise.all([page.waitForEvent("download"), form.getByRole("button", { name }).click()]);
  return { file: download.suggestedFilename(), bytes: readFileSync(await download.path()) };
}

// Decodes a GIF in the browser, and returns its size, its number of frames and its length in seconds.
const decoded = (page, bytes) =>
  page.evaluate(
    async (data) => {
      const decoder = new ImageDecoder({ data: Uint8Array.from(data), type: "image/gif" });
      await decoder.tracks.ready;
      const { frameCount } = decoder.tracks.selectedTrack;
      const { image } = await decoder.decode({ frameIndex: frameCount - 1 });
      const facts = { width: image.displayWidth, frameCount, seconds: (image.timestamp + image.duration) / 1e6 };
      // Chromium warns when it garbage-collects an unclosed frame, which can happen during a later test.
      image.close();
      decoder.close();
      return facts;
    },
    [...bytes],
  );

pageTest("a scenario is saved as the command line's SVG, and as a GIF of the same length", { route: "#/rpc", chromium: DOWNLOADS }, async ({ page }) => {
  const form = await animating(page);
  assert.deepEqual(await axe(page), []);
  await form.getByText("has no public address").waitFor();
  assert.doesNotMatch(await form.getByRole("textbox", { name: "Markdown" }).inputValue(), /127\.0\.0\.1/);
  const svg = (await saved(page, form, "Save SVG")).bytes.toString();
  assert.ok(svg === nativeText("render", "rpc", "--animate", "--theme", "auto"), "the page and the command line differ");

  await form.getByRole("button", { name: "Save GIF" }).click();
  await form.getByRole("progressbar").waitFor();
  await form.getByRole("button", { name: "Cancel" }).click();
  const gif = await saved(page, form, "Save GIF");
  assert.match(gif.file, /^rpc-[a-z-]+\.gif$/);
  const { width, frameCount, seconds } = await decoded(page, gif.bytes);
  assert.ok(width === 960 && frameCount > 20, `${frameCount} frames of ${width} px`);
  assert.equal(seconds, Number(svg.match(/begin="0;t.end" dur="(.+?)"/)[1]));

  await form.getByRole("textbox", { name: "From (ms)" }).fill("9000");
  await form.getByRole("alert").getByText("must end after it starts").waitFor();
});

pageTest("an example is saved with its captions", { route: "#/", chromium: DOWNLOADS }, async ({ page, url }) => {
  const markdown = nativeText("render", EXAMPLE, "--animate", "--site", "https://example.org/", "-o", "target/tmp/blocked.svg");
  await open(page, url(markdown.match(/(#\/lesson.+)\)/)[1]));
  const form = await animating(page);
  await form.getByRole("combobox", { name: "Size" }).selectOption({ index: 1 });
  await form.getByRole("combobox", { name: "Theme" }).selectOption("Dark");
  const { file, bytes } = await saved(page, form, "Save SVG");
  assert.equal(file, "a-crash-blocks-two-phase-commit.svg");
  assert.ok(bytes.toString() === nativeText("render", EXAMPLE, "--animate", "--theme", "dark", "--width", "400"), "they differ");
});

const HOSTED = "---\nlab: raft\nsettings: servers=3 clients=0\n---\n\n# Hosted\n\n```netsplit\ngiven n1 name=Tokyo\n```\nOur caption.\n";

// Counts the pixels of a GIF's first frame that are clearly unlike those of the preview.
const unlikePreview = (page, bytes) =>
  page.evaluate(
    async (data) => {
      const gif = await createImageBitmap(new Blob([Uint8Array.from(data)]));
      const [saved, shown] = [gif, document.querySelector(".export-preview")].map((picture) => {
        const brush = new OffscreenCanvas(gif.width, gif.height).getContext("2d", { willReadFrequently: true });
        brush.drawImage(picture, 0, 0, gif.width, gif.height);
        return brush.getImageData(0, 0, gif.width, gif.height).data;
      });
      return saved.filter((value, index) => index % 4 === 1 && Math.abs(value - shown[index]) > 100).length;
    },
    [...bytes],
  );

pageTest(
  "a hosted example has its captions, can hide a node, and its GIF has the font and the theme of its preview",
  { route: null, theme: "dark", fresh: true, chromium: DOWNLOADS },
  async ({ page, url }) => {
    await page.route("**/hosted.md", (route) => route.fulfill({ body: HOSTED }));
    await open(page, url("#/lesson?from=hosted.md"));
    const form = await animating(page);
    await form.getByText("Choose what it shows").click();
    await form.getByRole("checkbox", { name: "n3" }).uncheck();
    await form.getByRole("checkbox", { name: "Status" }).uncheck();
    const svg = (await saved(page, form, "Save SVG")).bytes.toString();
    assert.deepEqual(
      [">Our caption.<", ">Tokyo<", ">n2<", ">n3<"].map((text) => svg.includes(text)),
      [true, true, true, false],
    );
    const unlike = await unlikePreview(page, (await saved(page, form, "Save GIF")).bytes);
    assert.ok(unlike < 50, `${unlike} pixels differ`);
  },
);

pageTest("a PNG with a character that no font has comes with a warning", { route: null, fresh: true, chromium: DOWNLOADS }, async ({ page, url }) => {
  // Unicode has no character with this number.
  await page.route("**/hosted.md", (route) => route.fulfill({ body: HOSTED.replace("Tokyo", "Zü\u{50000}") }));
  await open(page, url("#/lesson?from=hosted.md"));
  await button(page, /^Share/).click();
  await button(page, "Export…").click();
  await saved(page, dialog(page, "Export"), "Save picture");
  await page.getByRole("status").getByText("has no font for them (U+50000)").waitFor();
});

pageTest("a comparison is exported as one picture", { route: "#/compare?left=raft&comparison=prevote", chromium: DOWNLOADS }, async ({ page }) => {
  await button(page, /^Share/).click();
  await button(page, "Export…").click();
  const form = dialog(page, "Export");
  await form.getByRole("combobox", { name: "Format" }).selectOption("SVG");
  const { bytes } = await saved(page, form, "Save picture");
  assert.equal(bytes.toString().match(/>Raft<\/tspan> · /g).length, 2);
});

pageTest("a saved still has the vector clocks that the stage shows", { route: "#/raft?seed=7", still: true, chromium: DOWNLOADS }, async ({ page }) => {
  const preview = async () => {
    await button(page, /^Share/).click();
    await button(page, "Export…").click();
    const address = await page.getByRole("img", { name: "Preview of the picture" }).getAttribute("src");
    await page.keyboard.press("Escape");
    return decodeURIComponent(address).match(/<text/g).length;
  };
  const without = await preview();
  await button(page, "Vector clocks").click();
  assert.ok((await preview()) > without + 20);
});
