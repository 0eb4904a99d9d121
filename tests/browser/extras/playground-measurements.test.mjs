// Programs with many nodes, their measurements, and programs that don't load.
import { readFileSync } from "node:fs";
import { assert, pageTest } from "../support/lib.mjs";
import { node, seek, tab } from "../support/lab.mjs";
import { addressOf } from "../support/playground.mjs";

const BROADCAST = readFileSync(new URL("../../../crates/extras/playground/tests/playground/programs/broadcast25.js", import.meta.url), "utf8");
const MEASURED = `${BROADCAST}export const measurements = { "<b>Nodes</b>": (all) => all.length };`;

pageTest("a program with 25 nodes runs and shows its measurements", { route: addressOf(MEASURED) }, async ({ page }) => {
  await node(page, "n25").waitFor();
  await seek(page, 100);
  await tab(page, "Inspect");
  await page.getByRole("tab", { name: "Measurements" }).click();
  const table = page.getByRole("region", { name: "Measurements" });
  await table.getByRole("row", { name: "<b>Nodes</b> 25" }).waitFor();
  await table.getByRole("row", { name: "Messages per operation" }).waitFor();
});

pageTest("a program that doesn't load can't be searched", { route: addressOf("export const nodes = 99;") }, async ({ page }) => {
  await page.getByText("must be a number from 1 to 32").first().waitFor();
  await tab(page, "Break it");
  const buttons = await page.getByRole("button", { name: "Try to break it" }).all();
  assert.ok(buttons.length > 0);
  for (const button of buttons) assert.ok(await button.isDisabled());
});

pageTest("25 nodes show their names on a phone", { route: addressOf(BROADCAST), size: "phone" }, async ({ page }) => {
  await page.getByRole("group", { name: "Stage", exact: true }).getByText("n25", { exact: true }).waitFor();
});
