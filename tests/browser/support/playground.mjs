// Programs for the playground's tests, and what the command line makes of them.
import { readFileSync } from "node:fs";
import { nativeText } from "./native.mjs";

export const addressOf = (code) => `#/playground?code=${encodeURIComponent(code)}`;

// The frame of tests/native/playground/language.rs.
export const inStart = (code) =>
  `export const nodes = 2, on = { Ping() {}, tick() {} };\nlet counter = 0; const SHARED = [], SEEN = new Set();\n\nexport function start(node) { ${code} }\n`;

// [words of the explanation or "!", code]
export const MISTAKES = readFileSync(new URL("../../native/playground/mistakes.txt", import.meta.url), "utf8")
  .split("\n")
  .filter((line) => !line.startsWith("#") && line.includes(" | "))
  .map((line) => [line.slice(0, line.indexOf(" | ")), line.slice(line.indexOf(" | ") + 3)]);

// The ids of the examples, or of the exercises.
export const samples = (kind) =>
  nativeText("playground").trim().split("\n").map((line) => line.split(/\s+/)).filter(([, found]) => found === kind).map(([id]) => id);

// Runs in the page: types each program into the editor, and returns the explanation of its mistake, or "!".
export async function explanations(programs) {
  const editor = document.querySelector("netsplit-editor");
  const found = [];
  for (const program of programs) {
    const before = location.hash;
    editor.text = program;
    for (const end = performance.now() + 30_000; location.hash === before || document.querySelector("[data-lab][aria-busy]"); ) {
      if (performance.now() > end) throw new Error(`this was never run: ${program}`);
      await new Promise((resolve) => setTimeout(resolve, 20));
    }
    await new Promise((resolve) => setTimeout(resolve, 20));
    found.push(document.querySelector(".code-mistake")?.textContent ?? "!");
  }
  return found;
}

// Those of MISTAKES whose explanation isn't the expected one, each with what was found.
export const wrongExplanations = (found) =>
  MISTAKES.map(([words, code], index) => [words.replaceAll("`", ""), code, found[index]]).filter(([words, , text]) =>
    words === "!" ? text !== "!" : !(text.startsWith("Line 4:") && text.includes(words)));
