// Tests that other programs can open exported pictures and logs.
import { execFileSync } from "node:child_process";
import { readFileSync } from "node:fs";
import { DOWNLOADS, THOROUGH, assert, axe, pageTest } from "./support/lib.mjs";
import { button, dialog, oneLeader, pause, seek, seekUntil } from "./support/lab.mjs";
import { nativeFile } from "./support/native.mjs";

async function exporting(page) {
  await button(page, "Share this moment").click();
  const share = dialog(page, "Share this moment");
  const link = await share.getByRole("textbox", { name: "Link to this moment" }).inputValue();
  await share.getByRole("button", { name: "Export…" }).click();
  const form = dialog(page, "Export");
  await form.getByRole("img", { name: "Preview of the picture" }).waitFor();
  return { form, link };
}

async function saved(page, form, name) {
  const [download] = await Promise.all([page.waitForEvent("download"), form.getByRole("button", { name }).click()]);
  const file = download.suggestedFilename();
  await form.getByText(`Saved ${file}.`).waitFor();
  return { file, bytes: readFileSync(await download.path()) };
}

const choose = (form, label, option) => form.getByRole("combobox", { name: label }).selectOption(option);

// Returns a picture's size and number of colours, according to ImageMagick.
function identified(bytes, kind) {
  const out = execFileSync("identify", ["-format", "%w %h %k", `${kind}:-`], { input: bytes, encoding: "utf8" });
  const [width, height, colours] = out.split(" ").map(Number);
  return { width, height, colours };
}

function has(program) {
  try {
    execFileSync(program, ["--version"], { stdio: "ignore" });
    return true;
  } catch {
    return false;
  }
}

const size = (png) => ({ width: png.readUInt32BE(16), height: png.readUInt32BE(20) });

// Renders an SVG file in a fresh browser context and returns a screenshot.
async function opened(context, svg) {
  const page = await (await context.browser().newContext({ javaScriptEnabled: false })).newPage();
  await page.goto(`data:image/svg+xml;base64,${svg.toString("base64")}`);
  const shot = await page.screenshot();
  await page.context().close();
  return shot;
}

pageTest(
  "the stage, the diagram and both are saved as SVG and PNG",
  { route: "#/raft?seed=7", chromium: DOWNLOADS, quick: true },
  async ({ page, context }) => {
    await oneLeader(page);
    await seekUntil(page, "a message", async () => (await page.locator("[data-message]").count()) > 0, { step: 7 });
    await pause(page);
    const { form } = await exporting(page);
    for (const [what, name] of [
      ["Stage", "stage"],
      ["Space-time diagram", "diagram"],
      ["Both", "both"],
    ]) {
      await choose(form, "Content", what);
      await choose(form, "Format", "SVG");
      await form.getByRole("textbox", { name: "Scale" }).fill("1");
      const svg = await saved(page, form, "Save picture");
      assert.match(svg.file, new RegExp(`^raft-seed7-\\d+\\.\\d{3}s-${name}\\.svg$`));
      const text = svg.bytes.toString();
      assert.match(text, /^<svg xmlns="http:\/\/www.w3.org\/2000\/svg"[^>]*>\n<title>Raft: .+<\/title>\n<desc>.+<\/desc>/);
      assert.match(text, /@font-face/);
      assert.doesNotMatch(text, /<script|class=|var\(|href=/);
      if (has("rsvg-convert")) {
        // Check that an independent renderer can draw the SVG.
        const { width, height } = size(execFileSync("rsvg-convert", { input: svg.bytes, maxBuffer: 1 << 26 }));
        assert.equal(width, 960);
        assert.ok(height >= 200, `${height}`);
      }
      assert.ok((await opened(context, svg.bytes)).length > 8_000, "is it empty?");
      await choose(form, "Format", "PNG");
      await form.getByRole("textbox", { name: "Scale" }).fill("2.5");
      const png = await saved(page, form, "Save picture");
      assert.match(png.file, new RegExp(`-${name}\\.png$`));
      const wanted = text
        .match(/viewBox="0 0 (\S+) (\S+)"/)
        .slice(1)
        .map((side) => Math.round(Number(side) * 2.5));
      assert.deepEqual(Object.values(size(png.bytes)), wanted);
      assert.ok(png.bytes.length > 15_000, `${png.bytes.length} bytes: is it empty?`);
      if (has("identify")) assert.ok(identified(png.bytes, "png").colours > 20);
    }
  },
);

if (THOROUGH)
  pageTest(
    "an exported diagram uses the chosen time range and theme, and invalid fields are rejected",
    { route: "#/raft?seed=7", chromium: DOWNLOADS },
    async ({ page }) => {
      await seek(page, 600);
      const { form } = await exporting(page);
      await choose(form, "Content", "Space-time diagram");
      await choose(form, "Format", "SVG");
      await choose(form, "Theme", "Dark");
      await form.getByRole("textbox", { name: "From (ms)", exact: true }).fill("100");
      await form.getByText("Until: “” isn't a valid time").waitFor();
      assert.ok(await form.getByRole("button", { name: "Save picture" }).isDisabled());
      await form.getByRole("textbox", { name: "Until (ms)", exact: true }).fill("500");
      const { bytes } = await saved(page, form, "Save picture");
      assert.ok(bytes.toString().includes("The run up to 100 ms is left out") && bytes.toString().includes('fill="#12151c"'));
      await form.getByRole("textbox", { name: "Scale" }).fill("80");
      await form.getByRole("alert").getByText("80 isn't a valid scale. Enter a number from 0.5 to 8.").waitFor();
      assert.deepEqual(await axe(page), []);
    },
  );

pageTest(
  "a swarm exports as PNG, also with its diagram, but its ShiViz log is refused",
  { route: "#/gossip?seed=7&nodes=1000", chromium: DOWNLOADS },
  async ({ page }) => {
    await seek(page, 300);
    const { form } = await exporting(page);
    const { bytes } = await saved(page, form, "Save picture");
    assert.deepEqual(size(bytes), { width: 1920, height: 1280 });
    if (has("identify")) assert.ok(identified(bytes, "png").colours > 20);
    await choose(form, "Content", "Both");
    assert.ok(size((await saved(page, form, "Save picture")).bytes).height > 1280);
    await form.getByRole("button", { name: "Save for ShiViz" }).click();
    await form.getByText("only for runs with up to 100 nodes").waitFor();
  },
);

pageTest(
  "the JSON trace and the ShiViz log match the command line byte for byte and can be parsed",
  { route: "#/raft?seed=7", chromium: DOWNLOADS },
  async ({ page }) => {
    await oneLeader(page);
    await seek(page, 1_500);
    const { form, link } = await exporting(page);
    const json = await saved(page, form, "Save trace as JSON");
    assert.match(json.file, /^raft-seed7-1\.\d{3}s-trace\.json$/);
    assert.equal(json.bytes.toString(), nativeFile(["run", link], "--trace"));
    const { events, messages, story, nodes } = JSON.parse(json.bytes);
    assert.ok(events.length > 100 && messages.length > 50 && story.length > 3 && nodes.includes("n1"));
    if (has("jq")) {
      const count = execFileSync("jq", [".events | length"], { input: json.bytes, encoding: "utf8" });
      assert.equal(Number(count), events.length);
    }
    const log = (await saved(page, form, "Save for ShiViz")).bytes.toString();
    assert.equal(log, nativeFile(["run", link], "--shiviz"));
    // ShiViz's default parsing expression. It must match every event, and the clocks must be JSON.
    const read = [...log.matchAll(/(?<event>.*)\n(?<host>\S*) (?<clock>{.*})/g)].map(({ groups }) => groups);
    assert.equal(read.length, events.length);
    const counts = {};
    for (const { host, clock, event } of read) {
      counts[host] = (counts[host] ?? 0) + 1;
      assert.equal(JSON.parse(clock)[host], counts[host], event);
    }
    assert.deepEqual(new Set(Object.keys(counts)), new Set(nodes));
  },
);
