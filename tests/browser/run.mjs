// Runs the browser tests and ends with the line `N passed, N failed`.
//
//   node tests/browser/run.mjs [--quick | --extras] [--page FOLDER] [part of a file name…]
//
// By default, the tests run in Chromium on the page in dist/, and a tour of the labs, pages and dialogs runs in Firefox and WebKit.
// Slow tests that are marked `if (THOROUGH)`, and the rest of each `sample`, run only if NETSPLIT_THOROUGH is set.
//   --quick        runs only the tests that are marked `quick: true`
//   --extras       runs only the tests in extras/, which otherwise run only if they are named, or if NETSPLIT_THOROUGH is set
//   --page FOLDER  tests another build, such as target/served-page
// ENGINE=firefox runs the tests in Firefox; ENGINE=webkit runs only its tour.
import { spawn } from "node:child_process";
import { once } from "node:events";
import { readFileSync, readdirSync } from "node:fs";
import { availableParallelism } from "node:os";
import { resolve } from "node:path";
import { createInterface } from "node:readline";
import { fileURLToPath } from "node:url";
import { parseArgs } from "node:util";
import { ENGINE, LIMIT, THOROUGH } from "./support/browser.mjs";

// One more job than there are cores, because tests spend time waiting. They use simulated time, so load doesn't affect results.
const JOBS = Number(process.env.E2E_JOBS ?? Math.min(4, availableParallelism() + 1));

const FOLDERS = { chromium: ["tour/", "./", "extras/"], firefox: ["tour/firefox", "./", "extras/"], webkit: ["tour/webkit"] };
const here = new URL(".", import.meta.url);
const options = { quick: { type: "boolean" }, extras: { type: "boolean" }, page: { type: "string" } };
const { values, positionals: wanted } = parseArgs({ allowPositionals: true, options });
// The tests run in child processes, which inherit these variables.
if (values.quick) process.env.NETSPLIT_QUICK = "1";
if (values.page) process.env.NETSPLIT_PAGE = resolve(values.page);
const isInTier = (name) => (name.startsWith("extras/") ? values.extras || THOROUGH || wanted.length > 0 : !values.extras);
const filesIn = (folder) =>
  readdirSync(new URL(folder, here))
    .sort()
    .map((name) => folder + name)
    .filter(isInTier)
    .filter((name) => name.endsWith(".test.mjs") && FOLDERS[ENGINE].some((part) => name.startsWith(part)))
    .filter((name) => wanted.length === 0 || wanted.some((part) => name.includes(part)))
    .filter((name) => !values.quick || readFileSync(new URL(name, here), "utf8").includes("quick: true"));

// Deals the files out, one batch for each job. A batch shares a process and a browser, which take as long to warm up as several tests.
const batches = (files) => Array.from({ length: Math.min(JOBS, files.length) }, (_, job) => files.filter((_, index) => index % JOBS === job));

let [passed, failed] = [0, 0];

async function runBatch(files) {
  const words = [`--test-reporter=${new URL("support/reporter.mjs", here)}`, fileURLToPath(new URL("support/batch.mjs", here)), ...files];
  const child = spawn(process.execPath, words, { stdio: ["ignore", "pipe", "inherit"] });
  // Each test has its own timeout; this watchdog catches a browser that hangs between tests or won't close.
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
// Each tour launches its own browser, so it gets its own batch. The tours go to the jobs that finish first.
const queue = [...batches([...filesIn("./"), ...filesIn("extras/")]), ...filesIn("tour/").map((tour) => [tour])];
const job = async () => {
  while (queue.length > 0) await runBatch(queue.shift());
};
await Promise.all(Array.from({ length: JOBS }, job));
console.log(`\nbrowser tests ${((performance.now() - began) / 1000).toFixed(0)} s`);
console.log(`${passed} passed, ${failed} failed`);
process.exitCode = failed > 0 || passed === 0 ? 1 : 0;
