// Tests the consistency board: drawing, moving and editing operations immediately updates every model's verdict.
import { assert, axe, pageTest } from "./support/lib.mjs";
import { boxOf, button, eventually, seek, tab } from "./support/lab.mjs";

const bar = (page, place) => page.locator(`[data-bar="${place}"]`);
const drawn = (page) => page.locator("[data-board]").getAttribute("data-board");
// Returns the verdicts, keyed by model name.
const verdicts = (page) => page.locator("[data-model]").evaluateAll((all) => Object.fromEntries(all.map(({ dataset }) => [dataset.model, dataset.verdict])));
const says = async (page, model) => (await verdicts(page))[model];

pageTest("dragging a stale read to overlap its write makes the history linearizable", { route: "#/board" }, async ({ page }) => {
  assert.equal(await drawn(page), "c1:0-3:x=1;c2:4-7:x?", "it opens on something");
  assert.deepEqual([await says(page, "linearizable"), await says(page, "sequential")], ["violated", "holds"]);
  await page.getByText("But B read no value, although A had already written one.").waitFor();
  const box = await boxOf(bar(page, 1).locator("rect"));
  const [x, y] = [box.x + box.width / 2, box.y + box.height / 2];
  await page.mouse.move(x, y);
  await page.mouse.down();
  await page.mouse.move(x - box.width, y, { steps: 4 });
  await page.mouse.up();
  await eventually("it is linearizable", async () => (await says(page, "linearizable")) === "holds");
  await page.getByText("The numbers show an order that explains every read.").waitFor();
  await button(page, "Undo").click();
  assert.equal(await says(page, "linearizable"), "violated");
  assert.deepEqual(await axe(page), []);
});

pageTest("the keyboard moves and resizes a bar, and buttons edit, delete and add bars", { route: "#/board?bars=c1:0-3:x=1;c2:4-7:x?" }, async ({ page }) => {
  await bar(page, 1).focus();
  for (const key of ["ArrowLeft", "Shift+ArrowRight", "ArrowDown"]) await page.keyboard.press(key);
  assert.equal(await drawn(page), "c1:0-3:x=1;c3:3-7:x?");
  await page.keyboard.press("Enter");
  await page.getByRole("group", { name: "Value read" }).getByRole("button", { name: "1", exact: true }).click();
  assert.equal(await drawn(page), "c1:0-3:x=1;c3:3-7:x?1");
  assert.equal(await says(page, "linearizable"), "holds");
  await button(page, "Delete").click();
  assert.equal(await drawn(page), "c1:0-3:x=1");
  await button(page, "Add an operation").click();
  assert.equal(await drawn(page), "c1:0-3:x=1;c1:4-8:x?1");
});

pageTest("the write skew example separates snapshot isolation from serializability and survives a reload", { route: "#/board" }, async ({ page }) => {
  await page.getByRole("combobox", { name: "Examples" }).selectOption({ label: "Write skew" });
  const now = await verdicts(page);
  assert.deepEqual([now.serialisable, now["snapshot-isolation"]], ["violated", "holds"]);
  const address = page.url();
  assert.match(address, /#\/board\?model=serialisable&bars=c1:/);
  await page.reload();
  await page.getByRole("heading", { name: "Serializable: forbidden" }).waitFor();
  assert.equal(page.url(), address);
});

pageTest("the client history of a lab opens on the board", { route: "#/quorum?scenario=stale-read" }, async ({ page }) => {
  await seek(page, 1_400);
  await (await tab(page, "Clients")).getByRole("button", { name: "Open the board" }).click();
  await page.locator("[data-bar]").first().waitFor();
  assert.equal(await says(page, "linearizable"), "violated");
});

pageTest("a history file opens, and an invalid file is rejected with a line number", { route: "#/board" }, async ({ page }) => {
  const event = (process, type, value) => JSON.stringify({ process, type, f: "write", key: "x", value });
  const open = (text) => page.locator("input[type=file]").setInputFiles({ name: "mine.jsonl", mimeType: "text/plain", buffer: Buffer.from(text) });
  await open([event(0, "invoke", 7), event(0, "ok", 7)].join("\n"));
  await eventually("it is there", async () => (await drawn(page)) === "0:0-1:x=7");
  await open("nonsense");
  await page
    .getByRole("alert")
    .getByText(/mine\.jsonl: line 1: this is not JSON/)
    .waitFor();
  assert.equal(await drawn(page), "0:0-1:x=7", "nothing is lost");
});

pageTest("an address with overlapping bars is rejected and names the bars", { route: "#/board?bars=c1:0-4:x=1;c1:2-6:x?1" }, async ({ page }) => {
  await page.getByRole("alert").getByText("bars 1 and 2 of c1 overlap").waitFor();
});
