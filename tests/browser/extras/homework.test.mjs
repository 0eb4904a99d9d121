// Tests homework from the teacher's link to the marks.
import { readFileSync } from "node:fs";
import { DOWNLOADS, THOROUGH, assert, axe, pageTest } from "../support/lib.mjs";
import { answerAll, download, exercises, field } from "../support/homework.mjs";
import { choose, button, enter, eventually, go, lab, pause, seek, select } from "../support/lab.mjs";
import { native } from "../support/native.mjs";

// A native test made this hand-in, which has full marks.
const PUBLISHED = readFileSync(new URL("../../../crates/extras/practice/tests/cases/homework-hand-in.txt", import.meta.url), "utf8");
const WEEK_3 = "kinds=elections:2,ring:1:10&challenges=raft/same-term&seed=7&title=Week%203";

const handInLink = (page) => field(page, "The link with your answers").inputValue();
const marked = (page, count) => page.locator(`[data-marked="${count}"][data-waiting="0"]`).waitFor();
const marks = (page) =>
  page.locator("[data-report=marks] tbody tr").evaluateAll((rows) => rows.map((row) => [...row.cells].slice(0, 2).map((cell) => cell.textContent)));

async function start(page, id) {
  await field(page, "Your student ID").fill(id);
  await button(page, "Start the homework").click();
}

async function paste(page, text) {
  await field(page, "Or paste hand-in links").fill(text);
  await button(page, "Mark these links").click();
}

if (THOROUGH)
  pageTest("a teacher puts a homework together, and a bad link is explained", { route: "#/homework", fresh: true }, async ({ page, url }) => {
    await enter(field(page, "Title"), "Week 3");
    await page.getByRole("checkbox", { name: "Raft elections · Apply" }).check();
    await page.getByRole("combobox", { name: "Show the challenges of a lab" }).selectOption("raft");
    await page.getByRole("checkbox", { name: /^Two leaders in one term/ }).check();
    await enter(field(page, "Points for Raft · Two leaders in one term"), "9");
    await page.getByText("Total: 15 points").waitFor();
    const link = await field(page, "The link for your class").inputValue();
    assert.match(link, /#\/homework\?check=\w+&kinds=elections:2&challenges=raft\/same-term:9&title=Week%203&seed=\d+$/);
    await page.getByText("It doesn't prove who found the answer.").waitFor();
    await page.getByText("Any student can find the answers").waitFor();
    assert.equal(
      await page.getByRole("link", { name: /export an exam to Moodle/ }).getAttribute("href"),
      "#/exam?kinds=elections:2",
      "the exam gets its own seed",
    );
    assert.deepEqual(await axe(page, { bothThemes: true }), []);
    await page.reload();
    assert.equal(await field(page, "The link for your class").inputValue(), link);

    await go(page, url("#/mark"));
    await field(page, "The link to the homework or worksheet").fill(link);
    await button(page, "Continue").click();
    await page.locator("[data-homework=mark]").getByRole("link", { name: "Week 3" }).waitFor();
    await go(page, url("#/homework?challenges=raft/nope"));
    await page.getByRole("alert").getByText("this lab has no challenge nope").waitFor();
  });

const SHARED = "kinds=elections:2&challenges=raft/same-term&seed=7&variants=1";

pageTest(
  "a student answers without seeing verdicts, comes back, solves a challenge and hands in",
  { route: `#/homework?${SHARED}`, fresh: true, chromium: DOWNLOADS },
  async ({ page, url }) => {
    const [{ parts }] = exercises("elections:2", 7);
    await button(page, "Start the homework").click();
    await page.getByText("Enter your student ID first.").waitFor();
    await start(page, " AB 007");
    await answerAll(page, parts.slice(0, 1));
    await page.reload();
    await page.getByText("Student ID: ab007").waitFor();
    await button(page, "Change part (a)").waitFor();
    assert.equal(await page.getByText(/Show solution|Right\.|Not quite/).count(), 0);
    assert.deepEqual(await axe(page, { bothThemes: true }), []);
    await answerAll(page, parts.slice(1));

    await page.getByRole("link", { name: "Build a run in the lab" }).click();
    await lab(page).waitFor();
    await pause(page);
    await seek(page, 300);
    for (const name of ["n2", "n4"]) {
      const before = page.url();
      await choose(await select(page, name), "Time out now");
      await page.keyboard.press("Escape");
      await eventually("the address has the action", () => page.url() !== before);
    }
    await seek(page, 700);
    await page.locator("[data-goal][data-reached=true]").waitFor();
    await page.getByRole("link", { name: "Back to the exercise" }).click();
    await page.getByText("This run solves the challenge in 2 actions.").waitFor();
    await button(page, "Continue").click();
    await page.getByText("You have answered every question.").waitFor();
    const [link, file] = [await handInLink(page), await download(page, "Download the file")];
    assert.equal(file.name, "worksheet-ab007.txt");
    const report = native("mark", url(`#/homework?${SHARED}`), file.path);
    assert.deepEqual(
      report.marked.map(({ id, points }) => [id, points]),
      [["ab007", 12]],
    );

    // The link restores the answers in a browser that has never seen them.
    await page.evaluate(() => localStorage.clear());
    await go(page, link);
    await page.getByText("These answers come from the link.").waitFor();
    assert.equal(await handInLink(page), link);
  },
);

pageTest(
  "dropped and pasted hand-ins are marked, and bad files are listed",
  { route: `#/homework?${WEEK_3}`, fresh: true, chromium: DOWNLOADS },
  async ({ page, url }) => {
    await start(page, "=bob");
    await button(page, "Task 3").click();
    await field(page, "Link to your run").fill("#/m/AAAA");
    await page.getByText("The run can't be read").waitFor();
    await button(page, "Hand in").click();
    await page.getByText("Your run for task 3 doesn't solve the challenge").waitFor();
    const link = await handInLink(page);

    await go(page, url(`#/mark?${WEEK_3}`));
    const dataTransfer = await page.evaluateHandle(
      (files) => {
        const data = new DataTransfer();
        for (const [name, text] of files) data.items.add(new File([text], name));
        return data;
      },
      [
        ["good.txt", PUBLISHED],
        ["<b>cut.txt", PUBLISHED.slice(0, -20)],
      ],
    );
    await page.getByRole("heading", { name: "Mark homework" }).dispatchEvent("drop", { dataTransfer });
    await marked(page, 1);
    await paste(page, link);
    await marked(page, 2);
    assert.match(page.url(), /#\/mark/, "the handler for dropped logs stays out of the way");
    assert.deepEqual(await marks(page), [
      ["00123", "22"],
      ["=bob", "0"],
    ]);
    assert.match(await page.locator("[data-report=problems] li").innerText(), /^<b>cut\.txt\s+The hand-in is damaged/);
    await page.locator("[data-report=marks]").getByText("1 wrong answer", { exact: true }).first().click();
    await page.locator("[data-report=marks]").getByText("The run can't be read").waitFor();
    await page.locator("[data-report=mistakes] li").first().getByText("1 wrong, 0 not answered").waitFor();
    assert.deepEqual(await axe(page, { bothThemes: true }), []);
    const csv = await download(page, "Download CSV for a spreadsheet");
    assert.equal(csv.name, "week-3-marks.csv");
    assert.match(csv.buffer.toString(), /^\ufeff"Student ID".*\r\n"=""00123""",22,22,6,10,6,"good.txt",""\r\n"'=bob",0,/);
  },
);

const ELECTIONS = "#/mark?kinds=elections:2&seed=7";
const handIn = (name) => ({
  name,
  mimeType: "text/plain",
  buffer: readFileSync(new URL(`../../../crates/extras/practice/tests/cases/homework/${name}`, import.meta.url)),
});
const addFiles = (page, ...names) => page.locator("[data-homework=mark] input[type=file]").setInputFiles(names.map(handIn));

if (THOROUGH)
  pageTest(
    "a blank gives way, and a student with a conflict is named until the teacher chooses",
    { route: ELECTIONS, fresh: true, chromium: DOWNLOADS },
    async ({ page }) => {
      const gradebook = async () => (await download(page, "Download CSV for a gradebook")).buffer.toString();
      await addFiles(page, "blank.txt", "real.txt");
      await marked(page, 2);
      const real = await gradebook();
      assert.match(real, /"00123",[1-9]/);
      await addFiles(page, "one-answer.txt");
      await page.getByText("1 student is missing from the gradebook: 00123.").waitFor();
      assert.equal(await gradebook(), "id,points\r\n");
      assert.deepEqual(await axe(page, { bothThemes: true }), []);
      await page.getByRole("radio", { name: /^one-answer\.txt/ }).check();
      await page.getByText("Every student ID in these hand-ins is in the gradebook.").waitFor();
      assert.notEqual(await gradebook(), real);
      await page.getByRole("radio", { name: /^real\.txt/ }).check();
      assert.equal(await gradebook(), real);
    },
  );

pageTest("a zip bomb gets one row, and the other files are marked", { route: ELECTIONS, fresh: true }, async ({ page }) => {
  await addFiles(page, "overlapping.zip", "real.txt");
  await marked(page, 1);
  assert.match(await page.locator("[data-report=problems] li").innerText(), /^overlapping\.zip\s+The zip archive unpacks to far more/);
});

if (THOROUGH)
  pageTest("stopping lists the files that weren't marked", { route: ELECTIONS, fresh: true }, async ({ page }) => {
    await page.evaluate(() => {
      File.prototype.arrayBuffer = () => new Promise(() => {});
    });
    await addFiles(page, "blank.txt", "real.txt");
    await button(page, "Stop marking").click();
    await page.getByText("2 files or links couldn't be marked").waitFor();
    await page.evaluate(() => delete File.prototype.arrayBuffer);
    await addFiles(page, "real.txt");
    await marked(page, 1);
  });

if (THOROUGH)
  pageTest("two tabs don't overwrite each other's answers", { route: `#/homework?${SHARED}`, fresh: true }, async ({ page, context }) => {
    const [{ parts }] = exercises("elections:2", 7);
    await start(page, "ann");
    await answerAll(page, parts.slice(0, 1));
    const other = await context.newPage();
    await other.goto(page.url());
    await button(other, "Answer part (c)").click();
    await answerAll(other, parts.slice(2));
    await button(page, "Change part (c)").waitFor();
    await other.close();
  });

if (THOROUGH)
  pageTest("a teacher who reads German gives the same marks", { route: `#/mark?${WEEK_3}`, locale: "de-DE" }, async ({ page }) => {
    await page.locator("input[type=file]").setInputFiles({ name: "a.txt", mimeType: "text/plain", buffer: Buffer.from(PUBLISHED) });
    await marked(page, 1);
    assert.deepEqual(await marks(page), [["00123", "22"]]);
  });

if (THOROUGH)
  pageTest(
    "a worksheet ends with a link that holds the first answers",
    { route: "#/practice?kinds=elections:2&seed=7", fresh: true },
    async ({ page, url }) => {
      const [{ parts, points }] = exercises("elections:2", 7);
      await button(page, "Show solution").click();
      await answerAll(page, parts.slice(1), "Check");
      await field(page, "Your student ID").fill("Cy");
      await button(page, "Get my link").click();
      await page.getByText("1 question has no answer.").waitFor();
      const link = await handInLink(page);
      assert.deepEqual(await axe(page), []);
      await go(page, url("#/mark"));
      await field(page, "The link to the homework or worksheet").fill(url("#/practice?kinds=elections:2&seed=7"));
      await button(page, "Continue").click();
      await paste(page, link);
      await marked(page, 1);
      assert.deepEqual(await marks(page), [["cy", String(points - parts[0].points)]]);
    },
  );
