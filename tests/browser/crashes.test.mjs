// Tests that a trap is reported like a panic, with a link to the run. saved-file.test.mjs does the same for a saved file.
import { assert, hostTest, pageTest } from "./support/lib.mjs";
import { alert, button, eventually, node, select, status } from "./support/lab.mjs";
import { TRAPPING, trap } from "./support/trap.mjs";

const CRASHING = { fresh: true, problems: /unreachable|panicked|already .*borrowed/ };

async function kill(page, name) {
  await button(await select(page, name), "Kill").click();
  await status(page, name, "crashed");
}

pageTest("a trap shows a card, even over a dialog, and its link brings the run back", { ...CRASHING, route: "#/raft?seed=7" }, async ({ page }) => {
  await kill(page, "n2");
  await eventually("the address has the run", () => page.url().includes("#/m/"));
  await page.evaluate(() => document.body.appendChild(document.createElement("dialog")).showModal());
  await trap(page);
  await alert(page).getByText("RuntimeError").waitFor();
  await page.getByRole("link", { name: "Reload the page" }).click();
  await alert(page).getByText("RuntimeError").waitFor({ state: "detached" });
  await status(page, "n2", "crashed");
});

const HOST = `<!doctype html><html lang="en"><title>Host</title><link rel="icon" href="data:,"><script type="module" src="/netsplit.js"></script>
<script src="/own.js"></script><netsplit-lab lab="raft" seed="7" autoplay></netsplit-lab><iframe src="/?embed&autoplay#/raft?seed=7" width="800" height="450"></iframe>`;
const OWN = `function trapOwn() { setTimeout(() => new WebAssembly.Instance(new WebAssembly.Module(new Uint8Array([${TRAPPING}])))); }`;

hostTest("an element and a frame report their own traps, but not the host page's", HOST, { ...CRASHING, files: { "/own.js": OWN } }, async ({ page, url }) => {
  await node(page, "n2").waitFor();
  await Promise.all([page.waitForEvent("pageerror"), page.evaluate(() => globalThis.trapOwn())]);
  await node(page, "n2").click();
  await status(page, "n2", "crashed");

  const links = [];
  for (const place of [page, page.frames()[1]]) {
    await node(place, "n2").waitFor();
    await place.locator(".app[data-link]").waitFor();
    await trap(place);
    await alert(place).getByText("RuntimeError").waitFor();
    links.push(await place.getByRole("link", { name: "Open this run" }).getAttribute("href"));
  }
  assert.ok(links[1].startsWith(url("/#/")), links[1]);
  await page.goto(links[0]);
  await status(page, "n2", "crashed");
});
