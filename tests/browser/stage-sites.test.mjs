// Tests acting on sites on the stage. tests/labs/sites.rs checks their boxes in every lab.
import { mkdtempSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { assert, axe, open, pageTest } from "./support/lib.mjs";
import { button, cuts, eventually, nodes, tool } from "./support/lab.mjs";
import { native } from "./support/native.mjs";

const SITES = ["Frankfurt", "Frankfurt", "Frankfurt", "Dublin", "Dublin"];
const LINES = [...SITES.map((site, nth) => `given n${nth + 1} site=${site}`), "slow from=Frankfurt to=Dublin min=11 max=13"];
const RUN = { version: 1, lab: "raft", config: { servers: "5" }, seed: 1, inputs: LINES.map((line) => ({ at_ms: 0, do: line })), show: { at_ms: 1000 } };

function link() {
  const file = join(mkdtempSync(join(tmpdir(), "netsplit-")), "sites.json");
  writeFileSync(file, JSON.stringify(RUN));
  return native("run", file).link;
}

const heading = (page, name) => page.getByRole("button", { name: new RegExp(`^Site ${name}, with `) });
const site = (page, name, isDown) => page.locator(`[data-site="${name}"][data-site-down="${isDown}"]`);
const crashed = async (page) => (await nodes(page)).filter(({ status }) => status === "crashed").map(({ name }) => name);

pageTest("a site is killed, restarted and isolated like a node, with the keyboard and with the tool", { route: null }, async ({ page, url }) => {
  await open(page, url(link()));
  await site(page, "Frankfurt", false).waitFor();
  await page.locator("[data-between]").getByText("12 ms").waitFor();

  await heading(page, "Frankfurt").press("Enter");
  const bar = page.getByRole("toolbar", { name: "Frankfurt", exact: true });
  await button(bar, "Kill").press("Enter");
  await site(page, "Frankfurt", true).waitFor();
  assert.deepEqual(await crashed(page), ["n1", "n2", "n3"]);
  await page.locator('[data-status-state="blocked"]').getByText("Frankfurt is down.").waitFor();
  assert.deepEqual(await axe(page, { within: [".stage-view"] }), []);
  await page.getByRole("button", { name: /^Restart Frankfurt/ }).click();
  await site(page, "Frankfurt", false).waitFor();
  assert.deepEqual(await crashed(page), []);

  await heading(page, "Frankfurt").click();
  await button(bar, "Isolate").click();
  await eventually("the site is cut off", async () => (await cuts(page).count()) === 1);

  await tool(page, "Kill");
  for (const isDown of [true, false]) {
    await heading(page, "Dublin").click();
    await site(page, "Dublin", isDown).waitFor();
  }
});
