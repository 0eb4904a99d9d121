import { assert, pageTest, sample } from "./support/lib.mjs";
import { alert, breakIt, canUndo, chooseScenario, eventually, fromMenu, pause, play, realTime, record, seek, state, tab } from "./support/lab.mjs";
import { native, onThePage } from "./support/native.mjs";

// Plays at 1× until the simulated time `ms`, resuming after automatic pauses. Returns the number of pauses.
async function playUntil(page, ms) {
  await realTime(page);
  let paused = 0;
  await eventually(`${ms} ms`, async () => {
    const now = await state(page);
    if (now.end >= ms) return true;
    if (!now.running) {
      paused += 1;
      await play(page);
    }
    return false;
  });
  await pause(page);
  return paused;
}

// The property that a lab's first scenario gives up by design. Its violation doesn't pause the run.
const GIVEN_UP = { partitions: "Availability" };

// Only the first scenario of each lab; tests/labs/scenes.rs plays them all.
for (const {
  id,
  scenarios: [scene],
} of sample(native("list"), 12, 3)) {
  pageTest(`${id}: the scenario "${scene.title}" plays to its end as it does natively`, { route: `#/${id}` }, async ({ page }) => {
    const run = native("run", id, "--scenario", scene.id);
    await chooseScenario(page, scene.title);
    const paused = await playUntil(page, run.time_ms);
    // A missed deadline has no event to pause at.
    const violated = run.verdicts.filter(({ property, violation }) => violation && violation.event !== null && property !== GIVEN_UP[id]);
    assert.equal(paused > 0, violated.length > 0, `it paused ${paused} times`);
    const end = await seek(page, run.time_ms);
    assert.deepEqual([end.events, end.digest], [run.events, run.digest]);

    const story = await tab(page, "Story");
    const earlier = story.getByRole("button", { name: "Show earlier" });
    while ((await earlier.count()) > 0) await earlier.click();
    const lines = await story.locator("[data-story]").evaluateAll((all) =>
      all.map((line) => {
        for (const tip of line.querySelectorAll("[role=tooltip]")) tip.remove();
        return line.textContent.replaceAll(/\s+/g, " ");
      }),
    );
    assert.ok(lines.length > 0);
    for (const { text } of run.milestones)
      assert.ok(
        lines.some((line) => onThePage(text.replaceAll(/\s+/g, " ")).test(line)),
        `in the story there is no: ${text}`,
      );

    const checks = await tab(page, "Break it");
    for (const { property, verdict } of run.verdicts) {
      assert.equal(await checks.locator(`[data-check="${property}"]`).getAttribute("data-verdict"), verdict, property);
    }
  });
}

pageTest("a scenario pauses at its end with a notice, and Play continues the run", { route: "#/raft?scenario=leader-dies" }, async ({ page }) => {
  await realTime(page);
  const notice = page.getByRole("status").filter({ hasText: "The scenario ends here." });
  await notice.waitFor();
  const { time, running } = await state(page);
  assert.deepEqual([time, running], [native("run", "raft", "--scenario", "leader-dies").time_ms, false]);
  await play(page);
  await notice.waitFor({ state: "detached" });
  await eventually("it runs on", async () => (await state(page)).time > time);
});

pageTest("a violation pauses the run, names the property and can replay its causes", { route: "#/raft?scenario=figure-8-bug" }, async ({ page }) => {
  await realTime(page);
  const notice = alert(page).filter({ hasText: "“Leader Completeness” is violated" });
  await notice.waitFor();
  const there = await state(page);
  assert.equal(there.running, false);
  const checks = await tab(page, "Break it");
  const check = checks.locator('[data-check="Leader Completeness"]');
  assert.equal(await check.getAttribute("data-verdict"), "violated");
  assert.match(await check.innerText(), /event \d+[\s\S]*n\d/);

  const events = await record(page, "events");
  await notice.getByRole("button", { name: "Replay what led to this" }).click();
  await eventually("its causes are shown, and last the event itself", async () => {
    const shown = await events();
    return shown.some((event) => event < there.events) && shown.at(-1) === there.events;
  });
  const causes = page.getByRole("region", { name: "What led to this" }).getByRole("listitem");
  await causes.first().click();
  await eventually("the first cause is shown again", async () => (await state(page)).events < there.events);
  assert.ok((await causes.count()) > 1, "the list stays");
  // Before the violation, the property still holds.
  await seek(page, 100);
  assert.equal(await check.getAttribute("data-verdict"), "holds");
});

pageTest("a rule can be switched off, and Undo switches it back on", { route: "#/raft?seed=42" }, async ({ page }) => {
  await seek(page, 300);
  const rule = (await breakIt(page)).getByRole("switch", { name: /^One vote per term/ });
  assert.ok(await rule.isChecked());
  await rule.uncheck();
  await eventually("Undo is offered", () => canUndo(page));
  assert.ok(!(await rule.isChecked()));
  await fromMenu(page, "Undo");
  await eventually("the rule is back", () => rule.isChecked());
});
