// Tests the page around real incidents. tests/native/incidents.rs checks their runs.
import { THOROUGH, assert, axe, hostTest, pageTest } from "./support/lib.mjs";
import { boxOf, button, chooseScenario, dialog, mainButton, noDialog, pause, seek, stage, state, tab } from "./support/lab.mjs";

const GITHUB = "#/primary-backup?scenario=github-2018";
const card = (page) => page.getByRole("region", { name: "What happened", exact: true });
const verdict = (page, wanted) => page.locator(`[data-check="No Acknowledged Write Lost"][data-verdict="${wanted}"]`).waitFor();

if (THOROUGH)
  pageTest("the home page lists the outages, and Find knows them", { route: "#/", reducedMotion: true }, async ({ page }) => {
    const links = page.getByRole("region", { name: "Real outages" }).getByRole("link");
    await links.nth(8).waitFor();
    for (const query of ["cloudflare", "outage", "postmortem"]) {
      await page.getByRole("searchbox", { name: "Find" }).fill(query);
      await page.getByRole("option").filter({ hasText: "Cloudflare, 2020" }).waitFor();
    }
    await page.keyboard.press("Escape");
    await links.filter({ hasText: "Knight" }).click();
    await card(page).getByText("seven of eight servers").waitFor();
  });

pageTest("an incident's card offers the remedy and the way back, and stays after an action", { route: GITHUB, still: true }, async ({ page }) => {
  assert.match(await card(page).getByRole("link", { name: "Read the report" }).getAttribute("href"), /^https:..github.blog/);
  const size = await boxOf(stage(page));
  assert.deepEqual(await axe(page), []);
  for (const [name, wanted] of [
    ["Try the remedy", "holds"],
    ["Replay without the remedy", "violated"],
  ]) {
    await button(page, name).click();
    await pause(page);
    await seek(page, 890);
    await verdict(page, wanted);
  }
  await mainButton(page).click();
  await card(page).getByText("Without your changes").waitFor();
  await tab(page, "Story");
  await button(page, "What happened?").waitFor();
  await tab(page, "Break it");
  await chooseScenario(page, "Failover");
  await card(page).waitFor({ state: "detached" });
  assert.deepEqual(await boxOf(stage(page)), size);
});

pageTest("on a phone, an incident waits until its account has been read", { route: GITHUB, size: { width: 390, height: 844 } }, async ({ page }) => {
  await dialog(page, "What happened?").getByText("43 seconds").waitFor();
  assert.equal((await state(page)).running, false);
  await button(page, "Watch the run").click();
  await noDialog(page);
  await page.getByRole("button", { name: /^Scenario: / }).click();
  await button(page, "What happened?").click();
  await button(page, "Try the remedy").click();
  await noDialog(page);
  await button(page, "Scenario: GitHub, with the remedy").waitFor();
});

const HOST = `<!doctype html><title>Host</title><link rel="icon" href="data:,"><script type="module" src="/netsplit.js"></script><netsplit-lab lab="raft" scenario="etcd-741"></netsplit-lab>`;
if (THOROUGH)
  hostTest("an embedded incident has a caption, and offers the remedy", HOST, {}, async ({ page }) => {
    const caption = page.getByRole("region", { name: "About this run" });
    await caption.getByText("still gets 1").waitFor();
    await button(page, "What happened?").click();
    await button(page, "Try the remedy").click();
    await caption.getByText("can't commit the read").waitFor();
  });
