import { THOROUGH, assert, pageTest } from "./support/lib.mjs";
import { eventually, seek, state } from "./support/lab.mjs";

const note = (page, name) => page.getByRole("region", { name: `Document on ${name}` });
const field = (page, name) => note(page, name).getByRole("textbox", { name: `Text on ${name}` });
const press = (page, name, button) => note(page, name).getByRole("button", { name: button, exact: true }).click();
const later = async (page, ms) => seek(page, (await state(page)).time + ms);
const reads = (page, name, text) => eventually(`${name} reads ${text.slice(0, 40)}`, async () => (await field(page, name).inputValue()) === text);
const caret = (page, name) => field(page, name).evaluate((field) => [field.selectionStart, field.selectionEnd]);

// On a Mac, Home and End only scroll.
const TO_START = process.platform === "darwin" ? "Meta+ArrowUp" : "Control+Home";
const TO_END = process.platform === "darwin" ? "Meta+ArrowDown" : "Control+End";

// The lab opens on its notes panel.
const route = "#/crdt?rate=0&catch_up=50";

pageTest("offline edits on two devices converge and preserve the selection", { route }, async ({ page }) => {
  await seek(page, 20);
  await page.getByRole("tab", { name: "Inspect" }).click();
  await field(page, "laptop").pressSequentially("cake");
  await later(page, 100);
  await reads(page, "phone", "cake");
  await press(page, "phone", "Go offline");
  await field(page, "phone").press(TO_END);
  await field(page, "phone").pressSequentially(" 😀 tea");
  await field(page, "phone").press("Shift+ArrowLeft");
  await field(page, "laptop").press(TO_START);
  await field(page, "laptop").pressSequentially("big ");
  await later(page, 200);
  await reads(page, "tablet", "big cake");
  await reads(page, "phone", "cake 😀 tea");
  // The phone keeps its selection.
  await field(page, "phone").focus();
  assert.deepEqual(await caret(page, "phone"), [10, 11]);
  await press(page, "phone", "Go online");
  await field(page, "phone").focus();
  await later(page, 200);
  for (const name of ["laptop", "phone", "tablet"]) await reads(page, name, "big cake 😀 tea");
  assert.deepEqual(await caret(page, "phone"), [14, 15]);
});

if (THOROUGH)
  pageTest("undo and redo affect only local edits, and undo restores deleted text", { route }, async ({ page }) => {
    await seek(page, 20);
    await page.getByRole("tab", { name: "Inspect" }).click();
    await field(page, "laptop").pressSequentially("two ");
    await later(page, 100);
    await field(page, "laptop").pressSequentially("cakes");
    await later(page, 100);
    await field(page, "phone").press(TO_START);
    await field(page, "phone").pressSequentially("my ");
    await later(page, 100);
    await field(page, "laptop").press("Control+z");
    await reads(page, "laptop", "my two ");
    await field(page, "laptop").press("Control+Shift+z");
    await reads(page, "laptop", "my two cakes");
    await field(page, "laptop").selectText();
    await field(page, "laptop").press("Delete");
    await reads(page, "laptop", "");
    await press(page, "laptop", "Undo edit");
    await reads(page, "laptop", "my two cakes");
    await later(page, 100);
    await reads(page, "phone", "my two cakes");
  });

if (THOROUGH)
  pageTest("a text of 10,000 characters replicates and can still be edited", { route }, async ({ page }) => {
    await seek(page, 20);
    await page.getByRole("tab", { name: "Inspect" }).click();
    const text = "All happy notes are alike. ".repeat(371);
    await field(page, "laptop").fill(text);
    await later(page, 100);
    await reads(page, "phone", text);
    await field(page, "phone").press(TO_START);
    await field(page, "phone").pressSequentially("Nearly: ");
    await later(page, 100);
    await reads(page, "laptop", `Nearly: ${text}`);
  });
