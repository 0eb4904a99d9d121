// Tests rounds, chosen timeouts and the timeline of a run that is played by hand.
import { readFileSync } from "node:fs";
import { assert, axe, pageTest } from "./support/lib.mjs";
import { button, eventually, slider, state } from "./support/lab.mjs";

const PAXOS = readFileSync(new URL("../cases/paxos-four-rounds-by-hand.link", import.meta.url), "utf8").trim();

pageTest("the slider's arrow keys reach each step of a run by hand", { route: PAXOS }, async ({ page }) => {
  const { events } = await state(page);
  for (const back of [1, 2, 3]) {
    await slider(page, "Time").press("ArrowLeft");
    await eventually("one step back", async () => (await state(page)).events === events - back);
  }
});

pageTest("on a phone, a chosen server wins the votes of chosen servers", { route: "#/raft?seed=42", still: true, size: "phone" }, async ({ page }) => {
  await page.keyboard.press("m");
  await button(page, "Rounds and timers").click();
  await page.getByRole("combobox", { name: "Timer to fire" }).selectOption("1");
  await button(page, "Fire it").click();
  const last = page.getByRole("group", { name: "By hand" }).getByRole("checkbox").last();
  await last.uncheck();
  assert.deepEqual(await axe(page, { within: [".hand-row"] }), []);
  await button(page, "Same, with replies").click();
  await page.getByRole("group", { name: "AppendEntries to:" }).waitFor();
  assert.equal(await last.isChecked(), false);
});
