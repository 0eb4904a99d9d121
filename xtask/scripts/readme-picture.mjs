// Remakes the README's animation with the page's own GIF export. Run `cargo xtask build` first, and then:
//   node xtask/scripts/readme-picture.mjs
import { fileURLToPath } from "node:url";
import { launch, newPage, open } from "../../tests/browser/support/browser.mjs";
import { button, dialog } from "../../tests/browser/support/lab.mjs";
import { native } from "../../tests/browser/support/native.mjs";
import { serve } from "./server.mjs";

const picture = (name) => fileURLToPath(new URL(`../../docs/pictures/${name}`, import.meta.url));
const { link, time_ms } = native("run", picture("raft.json"));
const FIELDS = { Scale: 1, "GIF from (ms)": 330, "GIF until (ms)": time_ms, "GIF length (s)": 22 };

const server = await serve();
const browser = await launch();
for (const theme of ["light", "dark"]) {
  const { page } = await newPage(browser, { theme });
  await open(page, `${server.url}/${link}`);
  await button(page, "Share this moment").click();
  await button(page, "Export…").click();
  const form = dialog(page, "Export");
  for (const [name, value] of Object.entries(FIELDS)) await form.getByRole("textbox", { name }).fill(String(value));
  const [download] = await Promise.all([page.waitForEvent("download"), form.getByRole("button", { name: "Save GIF" }).click()]);
  await download.saveAs(picture(`raft-${theme}.gif`));
}
await browser.close();
await server.close();
