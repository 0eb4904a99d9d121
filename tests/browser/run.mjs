// Runs the browser tests and closes with `N passed, N failed`.
//   node e2e/run.mjs [part of a file name…]
// All of them in Chromium, and a tour of the labs, pages and dialogs in Firefox and WebKit. ENGINE=firefox: all in Firefox; ENGINE=webkit: its tour.
import { spawn } from "node:child_process";
import { once } from "node:events";
import { readdirSync } from "node:fs";
import { availableParallelism } from "node:os";
import { createInterface } from "node:readline";
import { fileURLToPath } from "node:url";
import { ENGINE, LIMIT } from "./browser.mjs";

// One more than there are cores, because tests also wait. They go by simulated time, so a slower machine changes nothing.
const JOBS = Number(process.env.E2E_JOBS ?? Math.min(4, availableParallelism() + 1));

const FOLDERS = { chromium: ["tour/", "tests/"], firefox: ["tour/firefox", "tests/"], webkit: ["tour/webkit"] };
const here = new URL(".", import.meta.url);
const wanted = process.argv.slice(2);
const filesIn = (folder) =>
  readdirSync(new URL(folder, here))
    .sort()
    .map((name) => folder + name)
    .filter((name) => name.endsWith(".test.mjs") && FOLDERS[ENGINE].some((part) => name.startsWith(part)))
    .filter((name) => wanted.length === 0 || wanted.some((part) => name.includes(part)));

// The files of a batch share a process and its browser, which take as long to start as several tests take to run. Batches get
// smaller and smaller, so that the jobs finish together.
function* batches(files) {
  while (files.length > 0) yield files.splice(0, Math.ceil(files.length / (JOBS + 2)));
}

let [passed, failed] = [0, 0];

async function runBatch(files) {
  const words = [`--test-reporter=${new URL("reporter.mjs", here)}`, fileURLToPath(new URL("batch.mjs", here)), ...files];
  const child = spawn(process.execPath, words, { stdio: ["ignore", "pipe", "inherit"] });
  // Every test has a limit; this one is for a browser that hangs between tests or won't close.
  const watchdog = setTimeout(() => child.kill("SIGKILL"), 2 * LIMIT);
  let failures = 0;
  createInterface({ input: child.stdout }).on("line", (line) => {
    watchdog.refresh();
    if (line.startsWith("ok ")) passed += 1;
    if (line.startsWith("FAILED ")) failures += 1;
    console.log(line);
  });
  const [code, signal] = await once(child, "close");
  clearTimeout(watchdog);
  if (code !== 0 && failures === 0) {
    failures = 1;
    console.log(`FAILED   the process for ${files.join(", ")} ended with ${signal ?? `exit code ${code}`}`);
  }
  failed += failures;
}

const began = performance.now();
const queue = [...batches(filesIn("tests/"))];
// A tour has a browser of its own.
queue.splice(JOBS, 0, ...filesIn("tour/").map((tour) => [tour]));
const job = async () => {
  while (queue.length > 0) await runBatch(queue.shift());
};
await Promise.all(Array.from({ length: JOBS }, job));
console.log(`\nbrowser tests ${((performance.now() - began) / 1000).toFixed(0)} s`);
console.log(`${passed} passed, ${failed} failed`);
process.exitCode = failed > 0 || passed === 0 ? 1 : 0;
