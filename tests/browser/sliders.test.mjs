// Tests sliders on the page. tests/native/sliders.rs checks their results in every lab.
import { assert, axe, hostTest, pageTest } from "./support/lib.mjs";
import { boxOf, button, eventually, pause, slider, stage, state } from "./support/lab.mjs";
import { native } from "./support/native.mjs";

const resultsOf = (place, count) =>
  eventually(`${count} results are there`, async () => {
    const texts = await place.locator("[data-result]").allTextContents();
    return texts.length === count && texts;
  });

pageTest("Settings begin with the results that the command line prints", { route: "#/consumer-groups?scenario=busy&panel=settings" }, async ({ page }) => {
  const { sweeps } = native("run", "consumer-groups", "--scenario", "busy", "--sweep");
  const expected = sweeps.flatMap(({ results }) => results.map(({ measures }) => String(measures.lag)));
  assert.deepEqual(await resultsOf(page, expected.length), expected);
  assert.deepEqual(await axe(page), []);

  await pause(page);
  const before = await state(page);
  await slider(page, "Consumers").press("ArrowRight");
  await page.locator('[data-node="c3"]').waitFor();
  assert.equal((await state(page)).time, before.time);
  await page.keyboard.press("Control+z");
  await page.locator('[data-node="c3"]').waitFor({ state: "detached" });
});

pageTest(
  "in a presentation, a what-if keeps the stage's size, and Page Down returns",
  { route: "#/consumer-groups?scenario=busy", size: "projector" },
  async ({ page }) => {
    await button(page, "Present").click();
    const before = await boxOf(stage(page));
    await button(page, "What if?").click();
    await page.locator('[data-result="4"]').first().click();
    await page.locator('[data-node="c4"]').waitFor();
    assert.deepEqual(await boxOf(stage(page)), before);
    await page.keyboard.press("PageDown");
    await page.locator('[data-node="c4"]').waitFor({ state: "detached" });
  },
);

const ARTICLE = `<!doctype html><html lang="en"><head><title>Sliders</title><link rel="icon" href="data:,">
<meta name="viewport" content="width=device-width"><script type="module" src="/netsplit.js"></script></head><body><main><h1>Sliders</h1>
<netsplit-lab id="quorum" lab="quorum" scenario="stale-read" sliders="r=1..4" measure="stale"></netsplit-lab>
<netsplit-lab id="task" lab="consumer-groups" consumers="1" audit="off" rate="24" work="100" commit="100">
  <script type="text/netsplit">
    given coordinator items=billing
    wait 200 ms
    show slider consumers
    task Keep up.
    goal lag below 10 within 3 s
  </script>
</netsplit-lab></main></body></html>`;

hostTest("a figure's slider fits a phone, explains a stop that is ruled out, and solves a task", ARTICLE, { size: "phone" }, async ({ page }) => {
  const figure = page.locator("#quorum");
  assert.deepEqual(await resultsOf(figure, 4), ["1", "0", "0", "–"]);
  const top = (await boxOf(stage(figure))).y;
  const scale = await boxOf(slider(figure, "R: replies per read"));
  assert.ok(scale.y + scale.height - top <= 664);
  await slider(figure, "R: replies per read").press("End");
  await figure.getByText(/can't wait for more replicas/).waitFor();

  const task = page.locator("#task");
  await task.scrollIntoViewIfNeeded();
  await task.getByText("Keep up.").waitFor();
  await task.locator('[data-result="3"]').click();
  await task.locator('[data-task="solved"]').waitFor();
  await task.locator('[data-result="2"]').click();
  await task.locator('[data-task="missed"]').waitFor();

  await figure.evaluate((lab) => lab.setAttribute("measure", "speed"));
  await figure
    .getByRole("alert")
    .filter({ hasText: /`speed`.*longest-wait/ })
    .waitFor();
});

pageTest("dragging a lesson's own slider doesn't count as leaving the lesson", { route: "#/lesson/web-app?step=2" }, async ({ page }) => {
  const load = slider(page, "Requests a second");
  await resultsOf(page, 5);
  await button(page, "Continue").waitFor();
  await load.press("End");
  await eventually("the slider has moved", async () => (await load.getAttribute("aria-valuetext")).startsWith("40"));
  assert.equal(await button(page, "Back to the lesson").count(), 0);
});
