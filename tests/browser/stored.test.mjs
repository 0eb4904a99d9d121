// Tests that the page still finds the work that earlier versions left in the browser's storage (docs/contributing/formats.md).
import { readFileSync } from "node:fs";
import { asNewcomer } from "./support/browser.mjs";
import { steps } from "./support/example.mjs";
import { field } from "./support/homework.mjs";
import { button, fromMenu, go, stage, status } from "./support/lab.mjs";
import { assert, open, pageTest } from "./support/lib.mjs";

const DUMPS = ["2027-01", "examples-by-lab"];
const read = (file) => readFileSync(new URL(`../stored/browser/${file}`, import.meta.url), "utf8");
const stored = DUMPS.flatMap((name) => Object.entries(JSON.parse(read(`${name}.json`))));
const meanings = DUMPS.flatMap((name) => [...read(`${name}.meaning`).matchAll(/^(.+?): (.+)$/gm)]);
const meant = (wanted) => meanings.find(([, name]) => name === wanted)[2];

const link = (within, name) => within.getByRole("link", { name, exact: true });
const follow = async (page, link) => go(page, await link.evaluate(({ href }) => href));

async function findPreferences(page, at) {
  await go(page, at("#/raft?seed=7&servers=3"));
  assert.equal(await page.getByRole("tab", { name: meant("tab"), exact: true }).getAttribute("aria-selected"), "true");
  await fromMenu(page, "Keyboard shortcuts");
  assert.equal(await page.getByRole("checkbox", { name: "Use keyboard shortcuts" }).isChecked(), meant("keyboard shortcuts") === "on");
  await page.keyboard.press("Escape");
}

async function findExamples(page, at) {
  const continued = (name) => link(page, `Continue “${meant(name)}”`);
  await go(page, at("#/paxos?at=0"));
  await fromMenu(page, "Your examples");
  await continued("example in an older key").waitFor();
  await follow(page, continued("example"));
  await steps(page).nth(0).getByText(meant("its first step")).waitFor();
  await steps(page).nth(1).getByText(meant("its second step")).waitFor();
  assert.equal(await field(page, "Caption").inputValue(), meant("its unfinished caption"));
  await stage(page).getByText(meant("its renamed node"), { exact: true }).waitFor();
  for (const name of meant("its crashed nodes").split(" ")) await status(page, name, "crashed");

  await button(page, "Your examples").click();
  await page.getByText("Versions before Undo").click();
  await follow(page, continued("example").last());
  await steps(page).nth(2).getByText(meant("its undone step")).waitFor();
}

async function findProgress(page, at) {
  const lesson = (id) => page.locator(`[data-lesson="${id}"]`);
  await go(page, at("#/"));
  await page.getByRole("link", { name: `Continue “${meant("begun lesson")}”, step ${meant("step of that lesson")} of` }).waitFor();
  await go(page, at("#/lessons"));
  await lesson(meant("finished lesson")).getByText("✓ done", { exact: true }).waitFor();
  await go(page, at("#/challenges"));
  await page
    .locator(`[data-challenge="${meant("solved challenge")}"]`)
    .getByRole("img", { name: "done" })
    .waitFor();
  await go(page, at("#/practice"));
  for (const name of ["solved", "not solved"]) {
    const kind = page.locator(`[data-kind="${meant(`exercise ${name}`)}"]`);
    await kind.getByRole("img", { name, exact: true }).waitFor();
  }
}

async function findCourse(page, at) {
  await go(page, at("#/courses"));
  await link(page, `Edit “${meant("course")}” or mark its homework`).waitFor();
  await follow(page, link(page, `Continue “${meant("course")}”`));
  await page.getByText(new RegExp(`^${meant("its finished entries")} of \\d+ done$`)).waitFor();
  assert.deepEqual(await page.locator("[data-week] h2").allInnerTexts(), [meant("its first week"), meant("its second week")]);
}

async function findHomework(page, at) {
  await go(page, at(`#/homework?${meant("homework")}`));
  await button(page, "Hand in").click();
  const handIn = await field(page, "The link with your answers").inputValue();
  await go(page, at(`#/mark?${meant("homework")}`));
  await field(page, "Or paste hand-in links").fill(handIn);
  await button(page, "Mark these links").click();
  await page.locator('[data-marked="1"][data-waiting="0"]').waitFor();
  const row = await page.locator("[data-report=marks] tbody tr").evaluate(({ cells }) => [cells[0].textContent, cells[1].textContent]);
  assert.deepEqual(row, [meant("student"), meant("marks")]);
}

async function findDraft(page, at) {
  await go(page, at("#/playground"));
  await page.getByRole("heading", { name: meant("playground draft") }).waitFor();
  await page.getByRole("textbox", { name: "Code", exact: true }).getByText(meant("its unfinished line")).waitFor();
}

pageTest(
  "the work and the preferences in a dump of the storage are all found",
  { route: "#/glossary", before: asNewcomer, still: true },
  async ({ page, url }) => {
    await page.evaluate((entries) => {
      for (const [key, value] of entries) localStorage.setItem(key, value);
    }, stored);
    await page.reload();
    await page.locator(`html[lang="${meant("language")}"][data-theme="${meant("theme")}"]`).waitFor();

    // The address overrides the stored language.
    const at = (route) => url(`?lang=en${route}`);
    await open(page, at("#/glossary"));
    for (const find of [findPreferences, findExamples, findProgress, findCourse, findHomework, findDraft]) await find(page, at);
  },
);
