// Tests exercises and exams. The answers come from the command line, so these tests also show that it generates the same exercises.
import { readFileSync } from "node:fs";
import { DOWNLOADS, THOROUGH, assert, axe, pageTest, sample } from "../support/lib.mjs";
import { current, enterAnswer as enter } from "../support/homework.mjs";
import { boxOf, button, eventually, go, lab, menu } from "../support/lab.mjs";
import { native, nativeText } from "../support/native.mjs";

const exercises = (...args) => native("exam", "--seed", "2027", "--kinds", ...args).variants[0].exercises;
const link = (page, name) => page.getByRole("link", { name, exact: true });
const parts = (page, state, count) =>
  page
    .locator(`[data-part=${state}]`)
    .nth(count - 1)
    .waitFor();
const inFigure = (page, name) => page.locator(`svg [data-name="${name}"]`);

async function show(page, url, exercise) {
  await go(page, url(exercise.link));
  await page.locator(`[data-exercise="${exercise.kind}"][data-level="${exercise.level}"]`).waitFor();
}

async function solve(page, exercise, from = 0) {
  for (const [index, part] of [...exercise.parts.entries()].slice(from)) {
    await current(page).getByText(part.question, { exact: true }).waitFor();
    await enter(page, part, part.accepted.at(-1));
    await button(page, "Check").click();
    await parts(page, "right", index + 1);
  }
}

pageTest("sampled exercises are solved with the answer key from the command line", { route: "#/practice" }, async ({ page, url }) => {
  // Taking every sixteenth exercise cycles through the levels.
  for (const exercise of sample(exercises("all", "--levels", "1,2,3"), 16)) {
    await show(page, url, exercise);
    await solve(page, exercise);
    await page.getByRole("heading", { name: "Solved on the first try" }).waitFor();
  }
});

pageTest("a wrong answer links to its run and back, and the next exercise is of the same kind", { route: "#/practice", fresh: true }, async ({ page, url }) => {
  await link(page, "Start practising").waitFor();
  assert.deepEqual(await axe(page), []);
  const [exercise] = exercises("vector-clocks:2");
  const [first] = exercise.parts;
  await show(page, url, exercise);
  await button(page, "Check").click();
  await current(page).getByText("Type a whole number").waitFor();
  await enter(
    page,
    first,
    first.accepted[0].map((number) => number + 1),
  );
  await page.keyboard.press("Enter");
  const said = await page.locator("[data-part=wrong] [role=status]").innerText();
  assert.deepEqual(await axe(page, { bothThemes: true }), []);
  await link(page, "See where it goes wrong").click();
  await lab(page).getByText(said.replace("Not quite. ", "").slice(0, 30)).first().waitFor();
  assert.equal(await lab(page).getAttribute("data-running"), "false");
  await link(page, "Back to the exercise").click();
  await parts(page, "wrong", 1);
  await solve(page, exercise);
  await page.getByText("Try the same kind again").waitFor();
  await link(page, "Next exercise").click();
  await parts(page, "open", 1);
  assert.match(page.url(), /#\/practice\/vector-clocks\?level=2&seed=\d+$/);
  assert.ok(!page.url().endsWith(exercise.link));

  await link(await menu(page), "Practice").click();
  await page.locator("[data-kind=vector-clocks]").getByRole("img", { name: "not solved" }).waitFor();
  await button(page, "Reset my results").click();
  await button(page, "Yes, delete all my results").click();
  await page.reload();
  await link(page, "Start practising").waitFor();
});

if (THOROUGH)
  pageTest(
    "on a phone exercises are answered by tapping events, drawing arrows and dragging bars",
    { route: "#/practice", size: "phone", touch: true, chromium: "only Chromium can be told to drag a finger" },
    async ({ page, context, url }) => {
      const [events, graph, history] = exercises("concurrency:1,serializability:2,consistency:3");
      for (const [exercise, names] of [
        [events, (option) => [option]],
        [graph, (option) => option.split(" → ")],
      ]) {
        await show(page, url, exercise);
        const [{ form, accepted }] = exercise.parts;
        for (const name of accepted[0].flatMap((index) => names(form.options[index]))) await inFigure(page, name).getByText(name, { exact: true }).tap();
        await button(page, "Check").tap();
        await parts(page, "right", 1);
      }

      await show(page, url, history);
      const slider = current(page).getByRole("slider");
      const bar = page.locator("svg .draggable rect");
      await bar.scrollIntoViewIfNeeded();
      const [{ x, y, width, height }, zero, one] = await Promise.all([bar, ...[0, 1].map((n) => page.locator("svg .tick").nth(n))].map(boxOf));
      const from = { x: x + width / 2, y: y + height / 2 };
      const to = { x: from.x, y: from.y + (history.parts[0].accepted[0][0] - (await slider.inputValue())) * (one.y - zero.y) };
      const screen = await context.newCDPSession(page);
      // The finger rests before it lifts. After a flick, the next tap would only stop the fling.
      const start = Date.now() / 1_000;
      for (const [second, type, touchPoints] of [
        [0, "touchStart", [from]],
        [1, "touchMove", [to]],
        [2, "touchEnd", []],
      ]) {
        await screen.send("Input.dispatchTouchEvent", { type, touchPoints, timestamp: start - 2 + second });
      }
      await page.waitForFunction((wanted) => document.querySelector("[type=range]").value === wanted, String(history.parts[0].accepted[0][0]));
      await button(page, "Check").tap();
      await parts(page, "right", 1);
      assert.ok(await page.evaluate(() => document.documentElement.scrollWidth <= innerWidth), "nothing sticks out");
    },
  );

pageTest("a worksheet is answered with keys alone", { route: "#/practice?kinds=serializability:3,elections:1&seed=2027" }, async ({ page }) => {
  const [schedule, election] = exercises("serializability:3,elections:1");
  await current(page).getByRole("button").first().focus();
  for (const [index, { form, accepted }] of schedule.parts.entries()) {
    const left = form.options.map((_, item) => item);
    for (const item of accepted[0]) {
      await page.waitForFunction((id) => document.activeElement.id === id, `answer-${left[0]}`);
      for (let skipped = 0; skipped < left.indexOf(item); skipped++) await page.keyboard.press("Tab");
      await page.keyboard.press("Space");
      left.splice(left.indexOf(item), 1);
    }
    await current(page)
      .getByRole("button", { pressed: true })
      .nth(form.options.length - 1)
      .waitFor();
    for (const key of ["Tab", "Enter"]) await page.keyboard.press(key);
    await parts(page, "right", index + 1);
  }
  for (const key of ["Tab", "Enter"]) await page.keyboard.press(key);
  await current(page).getByText(election.parts[0].question).waitFor();
  await button(page, "Show solution").click();
  await page.locator("[data-part=shown]").getByText(election.parts[0].marking_points[0]).waitFor();
  assert.deepEqual(await axe(page), []);
});

pageTest(
  "the exam page makes 30 variants, and its JSON matches the command line",
  { route: "#/exam?seed=2027", chromium: DOWNLOADS },
  async ({ page, url }) => {
    const row = (name) => page.getByRole("row").filter({ has: page.getByRole("rowheader", { name }) });
    for (const kind of ["vector clocks", "Raft elections"]) await row(kind).getByRole("checkbox").nth(1).check();
    const variants = page.getByRole("textbox", { name: "Variants" });
    await variants.fill("3000");
    await variants.press("Enter");
    await page.getByRole("alert").getByText("from 1 to 300").waitFor();
    assert.deepEqual(await axe(page), []);
    await variants.fill("30");
    await variants.press("Enter");
    // Text being typed survives while the sheets are generated.
    const title = page.getByRole("textbox", { name: "Title" });
    await title.fill("Resit");
    await page.getByText("30 variants are ready.").waitFor();
    assert.equal(await title.inputValue(), "Resit");
    await title.fill("");
    assert.equal(await page.locator("[data-variant]").count(), 30);
    assert.ok(page.url().endsWith("#/exam?check=43393d&kinds=vector-clocks:2,elections:2&variants=30&seed=2027"), page.url());

    await page.getByText("Downloads and class links").click();
    const [download] = await Promise.all([page.waitForEvent("download"), button(page, "Download JSON").click()]);
    const wanted = nativeText("exam", "--kinds", "vector-clocks,elections", "--variants", "30", "--seed", "2027", "--site", url(""), "--json");
    assert.equal(readFileSync(await download.path(), "utf8"), wanted);

    const address = page.url();
    const addressAt = (event) => page.evaluate((event) => dispatchEvent(new Event(event)) && location.href, event);
    assert.deepEqual([await addressAt("beforeprint"), await addressAt("afterprint")], [url("#/exam"), address]);
    await page.emulateMedia({ media: "print" });
    assert.doesNotMatch(await page.locator("body").innerText(), /2027|Make an exam|Solutions/);
  },
);

if (THOROUGH)
  pageTest(
    "a lesson ends with a link to its exercises and does not download them earlier",
    { route: "#/lesson/before?step=999", fresh: true },
    async ({ page }) => {
      const practice = link(page.getByRole("navigation", { name: "Topic" }), "Practice");
      await page.getByRole("region", { name: "Lesson" }).waitFor();
      await practice.waitFor();
      const fetched = await page.evaluate(() => performance.getEntriesByType("resource").map(({ name }) => name));
      assert.deepEqual(
        fetched.filter((name) => name.includes("practice")),
        [],
      );
      await practice.click();
      await link(page, "Start practising").click();
      await page.locator("[data-exercise=vector-clocks]").waitFor();
    },
  );

if (THOROUGH)
  pageTest("an unknown exercise kind shows an error that lists the available kinds", { route: "#/practice/election" }, async ({ page }) => {
    await page.getByRole("alert").getByText("Available kinds: vector-clocks").waitFor();
  });

if (THOROUGH)
  pageTest("a run that is built in the lab comes back as the answer, and is marked", { route: "#/practice", fresh: true }, async ({ page, url }) => {
    await page.getByRole("combobox").selectOption("safety-two-phase-commit");
    await page.locator('[data-safety] a[href^="#/practice/safety-two-phase-commit?level=2"]').waitFor();
    const { variants } = native("exam", "--seed", "2027", "--kinds", "safety-two-phase-commit:2", "--variants", "8");
    const exercise = variants.map(({ exercises }) => exercises[0]).find(({ parts }) => parts[0].form.model_run);
    const { options, model_run } = exercise.parts[0].form;
    const field = current(page).getByLabel("Link to your run");
    await show(page, url, exercise);
    assert.deepEqual(await axe(page), []);
    await current(page).getByRole("radio", { name: options[1] }).click();
    await button(page, "Check").click();
    await current(page).getByText("Build a run in the lab first").waitFor();
    await field.fill("#/m/AQRyYWZ0");
    await button(page, "Check").click();
    await current(page).getByText("the link is damaged").waitFor();
    await field.fill(url(model_run));
    await link(page, "Continue your run").click();
    await link(page, "Back to the exercise").click();
    // Without the run from the lab, the field would hold the damaged link, which was the last answer.
    await eventually("the run's link", async () => (await field.inputValue()).length > model_run.length / 2);
    await button(page, "Check").click();
    await parts(page, "right", 1);
  });

if (THOROUGH)
  pageTest("a teacher adds the safety question for a lab of their choice", { route: "#/exam?seed=7", fresh: true }, async ({ page }) => {
    await page.getByRole("combobox").selectOption("safety-chord");
    await page.locator(".exam-sheet").getByText("Does the first variant guarantee").waitFor();
    assert.ok(await page.getByRole("checkbox", { name: /^Is this variant safe\? \(Chord.*Apply$/ }).isChecked());
  });
