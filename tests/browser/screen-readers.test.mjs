// Tests that screen readers are told what the screen shows.
import { THOROUGH, assert, pageTest } from "./support/lib.mjs";
import { choose, announced, button, dialog, nodes, seek, select, tab } from "./support/lab.mjs";
import { native } from "./support/native.mjs";

const OPTIONS = { still: true, reducedMotion: true };

pageTest(
  "a card, its toolbar, its crash and its restart are announced by the displayed name",
  { ...OPTIONS, route: "#/two-phase-commit" },
  async ({ page }) => {
    await seek(page, 100);
    await page.getByRole("button", { name: /^Bank A, / }).click();
    const bar = page.getByRole("toolbar", { name: "Bank A", exact: true });
    await button(bar, "Kill").click();
    await announced(page, /^Bank A killed$/);
    await page.getByRole("button", { name: /^Bank A, / }).click();
    await button(bar, "Restart").click();
    await announced(page, /Bank A restarted$/);
  },
);

for (const id of THOROUGH ? native("list").map((lab) => lab.id) : ["acid"]) {
  pageTest(`no accessible name or announcement in ${id} has the id of a node that has a name`, { ...OPTIONS, route: `#/${id}` }, async ({ page }) => {
    await seek(page, 100);
    const all = await nodes(page);
    const shown = (await page.locator(".seat text").allTextContents()).join(" ").split(/\W+/);
    const hidden = all.map(({ name }) => name).filter((name) => /\d/.test(name) && !shown.includes(name));
    await tab(page, "Inspect");
    const labels = () => page.locator("[aria-label]").evaluateAll((all) => all.map((one) => one.ariaLabel));
    const spoken = await labels();
    await choose(await select(page, all.at(-1).name), "Isolate");
    spoken.push(...(await labels()), ...(await page.evaluate(() => [...globalThis.announcements])));
    assert.deepEqual(
      spoken.filter((text) => text.split(/\W+/).some((word) => hidden.includes(word))),
      [],
    );
  });
}

pageTest("a dialog adds no banner landmark", { ...OPTIONS, route: "#/raft" }, async ({ page }) => {
  await button(page, "Share this moment").click();
  await dialog(page, "Share this moment").waitFor();
  assert.equal(await page.getByRole("banner").count(), 1);
});
