// Tests translation: the whole page is translated, runs are unaffected, and the reader chooses the language.
import { readFileSync } from "node:fs";
import { THOROUGH, assert, axe, hostTest, pageTest, sample } from "./support/lib.mjs";
import { button, choose, enter, eventually, frames, menu, noDialog, pause, seek, state } from "./support/lab.mjs";
import { native } from "./support/native.mjs";

const GERMAN = { locale: "de-AT" };

const LABS = native("list").map(({ id }) => id);

// Words that never occur in a German sentence.
const ENGLISH = /\b(the|of|and|is|are|not|with|from|this|that|has|to|for|its|their|which|when|they|you|your)\b/i;

// Returns all text on the page, whether visible or for screen readers.
const said = (page) =>
  page.evaluate(() => {
    const texts = new Set();
    const walk = document.createTreeWalker(document.body, NodeFilter.SHOW_TEXT);
    while (walk.nextNode()) {
      const { parentElement: parent, data } = walk.currentNode;
      if (parent.closest("code, pre, textarea, noscript, [lang]:not(html), .source")) continue;
      if (data.trim()) texts.add(data.trim());
    }
    for (const element of document.querySelectorAll("[aria-label], [title], [placeholder], [aria-valuetext], [aria-description]"))
      for (const name of ["aria-label", "title", "placeholder", "aria-valuetext", "aria-description"])
        if (element.hasAttribute(name)) texts.add(element.getAttribute(name).trim());
    texts.add(document.title);
    return [...texts];
  });

// Any text in the translation catalogue counts as German, including names, loanwords and the forms of glossary terms.
const catalogue = readFileSync(new URL("../../static/languages/de.po", import.meta.url), "utf8");
const entries = catalogue.split("\n\n").map((entry) => {
  const field = (name) =>
    entry
      .match(new RegExp(`^${name} ((?:".*"\\n?)+)`, "m"))?.[1]
      .split("\n")
      .map((line) => line.slice(1, -1))
      .join("") ?? "";
  return { id: field("msgid"), text: field("msgstr") };
});
const same = new Set(entries.flatMap(({ text }) => text.split("|")));
const translated = new Set(entries.filter(({ id, text }) => id !== text && !id.includes("{")).map(({ id }) => id));

// Published names stay in English: property names, titles quoted with „…“, and the title below.
let names;
// Asking every lab takes seconds, which the quick tier needn't spend.
const publishedNames = () => (names ??= [...new Set(LABS.flatMap((lab) => native("list", lab).properties)), "Fallacies of Distributed Computing"]);
const withoutNames = (text) => publishedNames().reduce((text, name) => text.replaceAll(name, ""), text.replaceAll(/„[^“]*“/g, ""));

// Asserts that the page shows no untranslated English text.
async function german(page, where) {
  const nodes = await page.locator("[data-node]").evaluateAll((all) => all.map((one) => one.dataset.node));
  const english = (await said(page)).filter((text) => {
    if (same.has(text) || nodes.includes(text) || publishedNames().includes(text)) return false;
    return ENGLISH.test(withoutNames(text)) || translated.has(text);
  });
  assert.deepEqual(english, [], where);
}

if (THOROUGH)
  pageTest("the home page is in German if the browser prefers German", { ...GERMAN, route: "#/" }, async ({ page }) => {
    await page.getByRole("heading", { level: 2 }).first().waitFor();
    assert.equal(await page.locator("html").getAttribute("lang"), "de");
    await page.locator("[data-node]").first().waitFor();
    await german(page, "the catalogue");
    assert.deepEqual(await axe(page), []);
  });

pageTest("switching the language keeps the moment, and the choice survives a reload", { route: "#/raft?seed=42", quick: true }, async ({ page, url }) => {
  await seek(page, 700);
  const before = await state(page);
  await (await menu(page)).getByRole("combobox", { name: "Language" }).selectOption("de");
  await page.waitForFunction(() => document.documentElement.lang === "de" && document.querySelector("[data-lab]"));
  await eventually("the same moment", async () => (await state(page)).digest === before.digest);
  await page.getByRole("button", { name: "Abspielen", exact: true }).waitFor();
  await page.goto(url("#/glossary"));
  // `goto` can return early if the lab updates its own address at the same time.
  await page.getByRole("heading", { name: "Glossar" }).waitFor();
  await page.reload();
  await page.getByRole("heading", { name: "Glossar" }).waitFor();
  await (await menu(page, "Menü")).getByRole("combobox", { name: "Sprache" }).selectOption("en");
  await page.getByRole("heading", { name: "Glossary" }).waitFor();
});

if (THOROUGH)
  pageTest("the lang parameter in the address selects the language", { route: "?lang=de#/raft" }, async ({ page }) => {
    await page.getByRole("button", { name: "Moment teilen", exact: true }).waitFor();
    assert.equal(await page.locator("html").getAttribute("lang"), "de");
  });

// One scenario per lab, at a busy moment. Every tab must be in German, and the run must match the English one.
for (const [lab, scenario, ms] of sample(
  [
    ["raft", "leader-in-minority", 1_500],
    ["two-phase-commit", "coordinator-crash", 1_500],
    ["three-phase-commit", "late", 1_100],
    ["quorum", "sloppy-stale", 1_300],
    ["split-brain", "split", 1_700],
    ["gossip", "split", 1_300],
    ["clocks", "cart", 215],
  ],
  7,
)) {
  pageTest(
    `${lab} shows no English on the German page and has the same digest`,
    { ...GERMAN, route: `?lang=en#/${lab}?scenario=${scenario}` },
    async ({ page, url }) => {
      await seek(page, ms);
      const { digest } = await state(page);
      await page.goto(url(`#/${lab}?scenario=${scenario}`));
      await page.waitForFunction(() => document.documentElement.lang === "de" && document.querySelector("[data-lab]"));
      await germanSeek(page, ms);
      assert.equal((await state(page)).digest, digest);
      const tabs = page.getByRole("tab");
      for (let i = 0; i < (await tabs.count()); i++) {
        await tabs.nth(i).click();
        await page.waitForFunction(() => !document.querySelector(".loading"));
        await german(page, await tabs.nth(i).textContent());
      }
      await page.locator("[data-node]").first().click();
      await german(page, "a node");
      assert.deepEqual(await axe(page), []);
    },
  );
}

// Like `seek`, which can't be used here because it finds controls by their English names.
async function germanSeek(page, ms) {
  await pause(page);
  await page.getByRole("slider", { name: "Zeit", exact: true }).evaluate((slider, value) => {
    slider.value = value;
    slider.dispatchEvent(new Event("input", { bubbles: true }));
  }, ms);
  await eventually(`${ms} ms`, async () => (await state(page)).time === ms);
}

pageTest("four dialogs show no English on the German page", { ...GERMAN, route: "#/raft?seed=42" }, async ({ page }) => {
  await germanSeek(page, 700);
  for (const name of ["Moment teilen", "Netz trennen", "Schreiben", "Einbetten"]) {
    if (name === "Einbetten") await button(page, "Menü").click();
    await button(page, name).first().click();
    await page.getByRole("dialog").waitFor();
    await page.waitForFunction(() => !document.querySelector(".loading"));
    await german(page, name);
    await page.keyboard.press("Escape");
    await noDialog(page);
  }
});

pageTest("the German page shows and accepts decimal commas", { ...GERMAN, route: "#/raft?loss=2.5" }, async ({ page }) => {
  await germanSeek(page, 185);
  await page.locator("[data-node=n1]").click();
  const bar = page.getByRole("toolbar", { name: "n1", exact: true });
  await choose(bar, /^Uhr stellen/);
  await page.getByRole("dialog").locator("input").first().fill("1,5");
  await page.getByRole("dialog").locator("button[type=submit]").click();
  await noDialog(page);
  if (!(await bar.isVisible())) await page.locator("[data-node=n1]").click();
  await choose(bar, /^Uhr stellen/);
  assert.equal(await page.getByRole("dialog").locator("input").first().inputValue(), "1,5");
  await page.keyboard.press("Escape");
  await noDialog(page);
  await page.getByRole("tab", { name: "Einstellungen" }).click();
  const loss = page.locator("#set-loss");
  assert.equal(await loss.inputValue(), "2,5");
  await enter(loss, "7,25");
  await eventually("the loss has changed", async () => (await loss.inputValue()) === "7,25");
});

for (const route of sample(
  [
    "#/glossary",
    "#/bench",
    "#/m/nothing",
    "#/raft?timeout_min=9999999",
    "#/print/leader-election",
    "#/notes/nobody",
    "#/compare?left=two-phase-commit&comparison=coordinator-crash",
  ],
  2,
  1,
)) {
  pageTest(`${route} shows no English on the German page`, { ...GERMAN, route }, async ({ page }) => {
    await page.getByRole("main").first().waitFor();
    await page.waitForFunction(() => !document.querySelector(".loading"));
    assert.equal(await page.locator(".refusal").isVisible(), /nothing$|9999999$/.test(route));
    await german(page, route);
    assert.deepEqual(await axe(page), []);
  });
}

if (THOROUGH)
  pageTest(
    "a German lesson shows no English in any step and can be finished with PageDown",
    { ...GERMAN, route: "#/lesson/leader-election" },
    async ({ page }) => {
      const card = page.locator("[data-lesson]");
      await card.waitFor();
      const steps = Number(await card.getAttribute("data-steps"));
      const states = () => card.getAttribute("data-state");
      await page.locator("[data-lab]").focus();
      for (let presses = 0; (await states()) !== "over"; presses++) {
        assert.ok(presses < 12 * steps, "the lesson ends");
        await page.keyboard.press("PageDown");
        await frames(page, 1);
        await german(page, `step ${await card.getAttribute("data-step")}`);
      }
    },
  );

if (THOROUGH)
  hostTest(
    "an embed uses the language of the surrounding element",
    `<!doctype html><html lang="en"><title>x</title><link rel="icon" href="data:,"><p lang="de"><script type="module" src="/netsplit.js"></script><netsplit-lab id="one" lab="raft" height="420"></netsplit-lab></p>`,
    {},
    async ({ page }) => {
      await page.locator("#one").getByRole("button", { name: "Netz trennen", exact: true }).waitFor();
      assert.equal(await page.locator("html").getAttribute("lang"), "en", "the page's own language is left alone");
    },
  );
