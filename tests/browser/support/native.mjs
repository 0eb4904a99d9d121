// Runs the command-line program, so that tests can compare its results with the browser's.
import { execFileSync, spawnSync } from "node:child_process";
import { mkdtempSync, readFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { fileURLToPath } from "node:url";

const root = fileURLToPath(new URL("../../..", import.meta.url));
let program;

// Returns the program's path: $NETSPLIT_BIN, or cargo's build. `cargo xtask test` builds it beforehand, so this is fast.
function netsplit() {
  program ??= process.env.NETSPLIT_BIN ?? built("test");
  return program;
}

export function built(profile) {
  const args = ["build", "--locked", "--quiet", "--profile", profile, "--features", "extras", "--bin", "netsplit", "--message-format", "json"];
  const lines = execFileSync(process.env.CARGO ?? "cargo", args, { cwd: root, encoding: "utf8", maxBuffer: 1 << 26 })
    .trim()
    .split("\n");
  return lines.map((line) => JSON.parse(line).executable).findLast(Boolean);
}

// Runs a command and returns its output.
export const nativeText = (...args) => execFileSync(netsplit(), args, { encoding: "utf8", maxBuffer: 1 << 26 });

// Returns the violation that `explore` finds, which it reports with exit code 1.
export const nativeViolation = (...args) => JSON.parse(explore(...args, "--json")).violation;
// The JSON has only the property's id, which can differ from its name.
export const nameOfViolatedProperty = (...args) => /The property “(.+?)” is violated/.exec(explore(...args))[1];
const explore = (...args) => spawnSync(netsplit(), ["explore", ...args], { encoding: "utf8" }).stdout;

// Runs a command with --json and returns the parsed output.
export const native = (...args) => JSON.parse(nativeText(...args, "--json"));

// Runs a command with a temporary file as the value of `option`, and returns the file's contents.
export function nativeFile(args, option, name = "out") {
  const file = join(mkdtempSync(join(tmpdir(), "netsplit-")), name);
  execFileSync(netsplit(), [...args, option, file], { maxBuffer: 1 << 26 });
  return readFileSync(file, "utf8");
}

// The id of a node: n2, L1, or one of the few that have no number.
const NODE = /\b([a-z]+\d+|L\d+|C|ZK|db|tm|op|out|front|auditor)\b/g;

// Returns a pattern for a sentence from the command line as the page shows it, where a node may have a readable title.
export const onThePage = (line) => new RegExp(line.replace(/[.*+?^${}()|[\]\\]/g, "\\$&").replace(NODE, "[\\w ,]+"), "i");
