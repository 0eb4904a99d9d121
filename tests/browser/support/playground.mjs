// Programs for the playground's tests, and their expected results.
import { readFileSync } from "node:fs";
import { sample } from "./browser.mjs";
import { nativeText } from "./native.mjs";

export const addressOf = (code) => `#/playground?code=${encodeURIComponent(code)}`;

// Wraps code in the same template as crates/extras/playground/tests/playground/language.rs.
export const inStart = (code) =>
  `export const nodes = 2, on = { Ping() {}, tick() {} };\nlet counter = 0; const SHARED = [], SEEN = new Set();\n\nexport function start(node) { ${code} }\n`;

// Pairs of [expected part of the explanation, code]. "!" means that no mistake is expected.
const ALL_MISTAKES = readFileSync(new URL("../../../crates/extras/playground/tests/playground/mistakes.txt", import.meta.url), "utf8")
  .split("\n")
  .filter((line) => !line.startsWith("#") && line.includes(" | "))
  .map((line) => [line.slice(0, line.indexOf(" | ")), line.slice(line.indexOf(" | ") + 3)]);

// The native tests try every mistake. Those that depend on the engine's limits, or that reach for the page, also need a browser every time.
const needsBrowser = ([words]) => /^!$|too long|memory|too deeply|doesn't exist$/.test(words);
export const MISTAKES = ALL_MISTAKES.filter((mistake) => needsBrowser(mistake) || sample(ALL_MISTAKES, 10).includes(mistake));

// Returns the ids of the examples or the exercises, depending on `kind`.
export const samples = (kind) =>
  nativeText("playground")
    .trim()
    .split("\n")
    .map((line) => line.split(/\s+/))
    .filter(([, found]) => found === kind)
    .map(([id]) => id);

// Runs in the page: types each program into the editor, and returns the explanation of its mistake, or "!".
export async function explanations(programs) {
  const editor = document.querySelector("netsplit-editor");
  const found = [];
  for (const program of programs) {
    const before = location.hash;
    editor.text = program;
    for (const end = performance.now() + 30_000; location.hash === before || document.querySelector("[data-lab][aria-busy]");) {
      if (performance.now() > end) throw new Error(`this was never run: ${program}`);
      await new Promise((resolve) => setTimeout(resolve, 20));
    }
    await new Promise((resolve) => setTimeout(resolve, 20));
    found.push(document.querySelector(".code-mistake")?.textContent ?? "!");
  }
  return found;
}

// Returns the entries of MISTAKES whose explanation is wrong, each with the actual explanation.
export const wrongExplanations = (found) =>
  MISTAKES.map(([words, code], index) => [words.replaceAll("`", ""), code, found[index]]).filter(([words, , text]) =>
    words === "!" ? text !== "!" : !(text.startsWith("Line 4:") && text.includes(words)),
  );
