// Tests that reloading, going back and trying again lose no homework, marks, course or code.
import { readFileSync } from "node:fs";
import { DOWNLOADS, assert, axe, pageTest } from "../support/lib.mjs";
import { download, field } from "../support/homework.mjs";
import { choose, button, eventually, go, lab, seek, select } from "../support/lab.mjs";

const link = (page, name) => page.getByRole("link", { name, exact: true });
const advice = (page) => page.getByText("Your browser might delete this work");
const stored = (page) => page.evaluate(() => JSON.stringify([{ ...localStorage }, { ...sessionStorage }]));

function confirming(page, name) {
  page.once("dialog", (dialog) => dialog.accept());
  return button(page, name).click();
}

pageTest(
  "a homework outlasts a reload in the lab, keeps its solved run, and can be cleared",
  { route: "#/homework?challenges=raft/same-term&seed=7", fresh: true, still: true, chromium: DOWNLOADS },
  async ({ page }) => {
    await page.evaluate(() => localStorage.setItem("netsplit.homework 1 false other", "hand-in=A"));
    await field(page, "Your student ID").fill("s4711");
    await button(page, "Start the homework").click();
    await link(page, "Build a run in the lab").click();
    await lab(page).waitFor();
    await seek(page, 300);
    for (const name of ["n2", "n4"]) {
      await choose(await select(page, name), "Time out now");
      await page.keyboard.press("Escape");
    }
    const before = page.url();
    await seek(page, 700);
    await page.evaluate(() => void (globalThis.timeIsStill = false));
    await eventually("the address has the run", () => page.url() !== before);
    await page.reload();
    await link(page, "Back to the exercise").click();
    await page.getByText("This run solves the challenge in 2 actions.").waitFor();
    const solved = await field(page, "Link to your run").inputValue();

    await link(page, "Build a run in the lab").click();
    await link(page, "Back to the exercise").click();
    await page.getByText("so your earlier run stays").waitFor();
    await field(page, "Link to your run").fill("#/m/AAAA");
    await eventually("the field has the solved run", async () => (await field(page, "Link to your run").inputValue()) === solved);
    assert.match((await download(page, "Save my answers")).buffer.toString(), /Student ID: s4711/);
    assert.deepEqual(await axe(page), []);

    await confirming(page, "Clear my homework from this computer");
    assert.equal(await field(page, "Your student ID").inputValue(), "");
    assert.doesNotMatch(await stored(page), /s4711|#\/m\//);
    assert.match(await stored(page), /false other/, "another student's answers stay");
  },
);

pageTest(
  "marks outlast a reload, stay out of local storage, and can be cleared",
  { route: "#/mark?kinds=elections:2&seed=7", fresh: true },
  async ({ page }) => {
    const marked = (count) => page.locator(`[data-marked="${count}"][data-waiting="0"]`).waitFor({ state: "attached" });
    const handIn = readFileSync(new URL("../../../crates/extras/practice/tests/cases/homework/real.txt", import.meta.url), "utf8");
    await field(page, "Or paste hand-in links").fill(handIn);
    await button(page, "Mark these links").click();
    await marked(1);
    await page.reload();
    await marked(1);
    assert.doesNotMatch(await page.evaluate(() => Object.keys(localStorage).join()), /marking/);
    await confirming(page, "Clear the marks");
    await marked(0);
    assert.doesNotMatch(await stored(page), /marking/);
  },
);

pageTest(
  "a template and a file with the same seed are listed beside the course that they follow",
  { route: "#/course-editor", fresh: true, chromium: DOWNLOADS },
  async ({ page }) => {
    await page.getByLabel("Title of the course").fill("Mine");
    const { buffer } = await download(page, "Save as a file");
    await page.getByLabel("A course file…").setInputFiles({ name: "c.md", mimeType: "text/plain", buffer: Buffer.from(`${buffer}`.replace("Mine", "Older")) });
    await button(page, "Undo").waitFor();
    await button(page, "A first course").click();
    await page.getByLabel("Title of the course").fill("Adapted");
    await link(page, "Courses").click();
    await advice(page).waitFor();
    const titles = await page.getByRole("link", { name: /^Edit / }).allInnerTexts();
    assert.deepEqual(
      titles.map((text) => text.match(/“(.*)”/)[1]),
      ["Adapted", "Older", "Mine"],
    );
    assert.deepEqual((await download(page, "Save “Mine” as a file")).buffer, buffer);
    assert.deepEqual(await axe(page), []);
    await confirming(page, "Delete “Older”");
    await link(page, "Edit “Older” or mark its homework").waitFor({ state: "detached" });
  },
);

// Stands in for a browser that grants persistent storage when the test says so.
const withPatientBrowser = (page) =>
  page.addInitScript(() => {
    let isGranted = false;
    navigator.storage.persisted = async () => isGranted;
    navigator.storage.persist = () => new Promise((resolve) => void (globalThis.grant = () => resolve((isGranted = true))));
  });

pageTest(
  "unfinished code is there after going back, and its file is advised until storage is persistent",
  { route: "#/playground?example=ping", before: withPatientBrowser, chromium: DOWNLOADS },
  async ({ page, url }) => {
    const code = field(page, "Code");
    const text = () => page.evaluate(() => document.querySelector("netsplit-editor")?.text);
    const type = (more) => code.evaluate((code, more) => void (code.getRootNode().host.text += more), more);
    await code.waitFor();
    assert.equal(await page.evaluate(() => "grant" in globalThis), false, "there is no work to keep yet");
    await type("function unfinished( {");
    const mine = await text();
    await go(page, url("#/playground?example=ring-election"));
    await page.getByRole("heading", { name: "Ring election" }).waitFor();
    await type("// another draft");
    await page.goBack();
    await eventually("the unfinished code", async () => (await text()) === mine);

    await button(page, "My code").click();
    await advice(page).waitFor();
    assert.equal((await download(page, "Save “Ping” as a file")).buffer.toString(), mine);
    await page.evaluate(() => globalThis.grant());
    await advice(page).waitFor({ state: "detached" });
  },
);
