// Rules for the style sheets that no browser in our tests would enforce.
import { readFileSync, readdirSync } from "node:fs";
import { test } from "node:test";
import { assert } from "./support/lib.mjs";

const FOLDERS = ["../../static/", "../../crates/draw/styles/"].map((path) => new URL(path, import.meta.url));
// A page has only a few of these.
const RARE_TAGS = ["h1", "h2", "p", "details"];

function sheets() {
  const files = FOLDERS.flatMap((folder) => readdirSync(folder, { recursive: true }).map((name) => new URL(name, folder)));
  return files.filter((file) => file.pathname.endsWith(".css")).map((file) => readFileSync(file, "utf8"));
}

// Splits a selector at the separators that are outside brackets.
function split(selector, separators) {
  const parts = [""];
  let depth = 0;
  for (const letter of selector) {
    depth += "([".includes(letter) - ")]".includes(letter);
    if (depth === 0 && separators.includes(letter)) parts.push("");
    else parts[parts.length - 1] += letter;
  }
  return parts.map((part) => part.trim()).filter(Boolean);
}

function selectsManyElements(selector) {
  const subject = split(selector, " >+~").at(-1);
  const choices = subject.match(/^:is\((.*)\)/)?.[1];
  if (choices) return split(choices, ",").some(selectsManyElements);
  const [plain] = subject.split(":");
  return !/[.#[]/.test(plain) && !RARE_TAGS.includes(plain);
}

function isBelowHas(selector) {
  const [ancestors] = split(selector, "+~").slice(-1);
  return split(ancestors, " >")
    .slice(0, -1)
    .some((part) => part.includes(":has("));
}

// Whenever an element comes or goes, Chromium restyles all that any such rule might select, even if the rule is for another page.
// Select a class instead, or set a custom property on the element with the `:has()`.
test("no rule selects a common tag below a :has()", () => {
  const heads = sheets().flatMap((sheet) => sheet.replace(/\/\*.*?\*\//gs, "").match(/[^{};]+(?=\{)/g) ?? []);
  const selectors = heads.flatMap((head) => split(head, ","));
  assert.deepEqual(selectors.filter(isBelowHas).filter(selectsManyElements), []);
});

test("every rule with user-select also has the prefix that Safari needs", () => {
  const rules = sheets().flatMap((sheet) => sheet.split("}"));
  const lacksPrefix = (rule) => rule.includes("user-select") && !rule.includes("-webkit-user-select");
  assert.deepEqual(rules.filter(lacksPrefix), []);
});
