// The longest time for which an expensive link or file blocks the page, and the memory that it needs (docs/contributing/benchmarks.md).
// Usage: node tests/benches/browser/stalls.mjs [--url ADDRESS] [NAME…]
// Run `cargo xtask build` first, or pass the address of a page that is being served.
import { mkdtempSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { parseArgs } from "node:util";
import { launch, newPage } from "../../browser/support/browser.mjs";
import { button, seek, select } from "../../browser/support/lab.mjs";
import { COURSE_EXPRESSION, LONG, lines } from "../../browser/support/own-runs.mjs";
import { serve } from "../../../xtask/scripts/server.mjs";

const BAR_MS = 200;
// The most time that an input gets to reach its moment, in seconds.
const PATIENCE = 300;
const LOG_LINES = 200_000;
const STEPS = 190;
const CROWDED = readFileSync(new URL("../../cases/memory-raft.link", import.meta.url), "utf8").trim();

const lesson = (lab, moves) =>
  `---\nlab: ${lab}\ntopic: Time\nabout: A long wait.\n---\n\n# Long\n\n## One\n\n\`\`\`netsplit\n${moves}\`\`\`\n\nThat took a while.\n\n## Two\n\nDone.\n`;
const LESSONS = {
  "many-waits.md": lesson("gossip", "begin nodes=10000\nwait 5 s\n".repeat(100)),
  "one-wait.md": lesson("raft", "begin servers=31 loss=30\nwait 600 s\n"),
  "many-steps.md": lesson("raft", "wait 1 s\n") + "\n## More\n\n```netsplit\nwait 200 ms\n```\n\nThe leader sends heartbeats.\n".repeat(STEPS),
};

const folder = mkdtempSync(join(tmpdir(), "netsplit-stalls-"));

const click = (name) => (page) => page.getByRole("button", { name, exact: true }).click();
async function playOn(page) {
  await click("Play")(page);
  await page.waitForTimeout(5_000);
  await click("Speed")(page);
  const speed = page.getByRole("slider", { name: "Speed", exact: true });
  await speed.fill(await speed.getAttribute("max"));
  await page.keyboard.press("Escape");
  await page.waitForTimeout(10_000);
}

async function playOnAndRewind(page) {
  await playOn(page);
  const time = page.getByRole("slider", { name: "Time", exact: true });
  await time.fill(String(Math.round((await time.getAttribute("max")) / 4)));
  await page.waitForTimeout(500);
}

// Asks why Raft is blocked after a minute with ten actions. They come early, so the replays are long.
async function askWhy(page) {
  const actions = "Kill n1, Restart n1, Kill n2, Restart n2, Kill n3, Restart n3, Kill c2, Kill n4, Kill n5, Kill n1".split(", ");
  for (const [index, [action, node]] of actions.map((words) => words.split(" ")).entries()) {
    await seek(page, 2_000 * (index + 1));
    await button(await select(page, node), action).click();
    await page.keyboard.press("Escape");
  }
  await seek(page, 60_000);
  await settle(page);
  const took = await button(page.locator("[data-status-state]"), "Why?").evaluate(async (why) => {
    const start = performance.now();
    why.click();
    while (!document.querySelector(".causes p b")) await new Promise((done) => setTimeout(done, 2));
    return Math.round(performance.now() - start);
  });
  console.log(`Why? took ${took} ms: ${await page.locator(".causes p").first().textContent()}`);
}

const openLog = (format) => async (page) => {
  // The test driver would take longer to copy the text into the page than the page may take for any task.
  const path = join(folder, `${format}.log`);
  writeFileSync(path, LONG[format](LOG_LINES));
  await page.locator("input[type=file]").setInputFiles(path);
  await lines(page).waitFor({ timeout: PATIENCE * 1000 });
};

// Each input has a name, a link and, optionally, something to do once the link has opened.
const INPUTS = [
  ["raft-31", "#/raft?servers=31&loss=30&at=3600000"],
  ...["chord", "pbft", "retries"].map((lab) => [lab, `#/${lab}?at=3600000`]),
  // 31 servers with 30% loss, at 150 s.
  ["moment", "#/m/AQRyYWZ0AgdzZXJ2ZXJzPgRsb3Nz8C4BAACAo8NHpc4IAab3v6kPAMpt"],
  ["crowded", CROWDED, playOn],
  ["crowded-rewind", CROWDED, playOnAndRewind],
  // The files of the same names in tests/cases, at 8 s and 75 s.
  ["cap-checker-stalls", "#/m/AQpwYXJ0aXRpb25zAw5jbGllbnRfdGltZW91dODUAwdjbGllbnRzBgRyYXRluBcBAAGAiXoACQ5jbGllbnRfdGltZW91dMCEPYCk6APlHAGZ2enJDwCVOQ", playOn],
  ["cap-verdict-unknown", "#/m/AQpwYXJ0aXRpb25zAAEAAaCNBgAAAMDR4SPQEwGK4P32DwCQyQ", playOn],
  ["why", "#/raft?seed=42", askWhy],
  ["many-waits", "#/lesson?from=many-waits.md&step=2"],
  ["one-wait", "#/lesson?from=one-wait.md&step=2"],
  ["skip-ahead", "#/lesson?from=one-wait.md", click("Skip ahead")],
  ...Object.keys(LESSONS).map((file) => [`print-${file.replace(".md", "")}`, `#/print?from=${file}`]),
  ...Object.keys(LONG).map((format) => [`log-${format}`, "#/open", openLog(format)]),
  ["log-regex", `#/open?regex=${encodeURIComponent(COURSE_EXPRESSION)}`, openLog("course")],
];

// Runs in the page. WebAssembly's memory never shrinks, so its size is the most that the program has needed.
function watchMemory() {
  for (const name of ["instantiate", "instantiateStreaming"]) {
    const instantiate = WebAssembly[name];
    WebAssembly[name] = async (...args) => {
      const made = await instantiate(...args);
      globalThis.memory ??= (made.instance ?? made).exports.memory;
      return made;
    };
  }
}

// Returns whether the page has finished computing.
async function settle(page) {
  const isIdle = () => document.querySelector(":is(#lab, [data-handout], .own-page):not([aria-busy])");
  const has = await page.waitForFunction(isIdle, null, { polling: 250, timeout: PATIENCE * 1000 }).catch(() => false);
  await page.waitForTimeout(1000);
  return Boolean(has);
}

// Returns the longest task of the page's main thread in ms, by the clock and in processor time. Other programs on the machine add only to the former.
function longestTask(trace) {
  const { traceEvents } = JSON.parse(trace);
  const threads = new Set(traceEvents.filter(({ args }) => args?.name === "CrRendererMain").map(({ pid, tid }) => `${pid} ${tid}`));
  const tasks = traceEvents.filter(({ name, pid, tid }) => name.endsWith("RunTask") && threads.has(`${pid} ${tid}`));
  if (tasks.length === 0) throw new Error("The trace contains no task of the page.");
  const most = (key) => Math.round(tasks.reduce((most, task) => Math.max(most, task[key] ?? 0), 0) / 1000);
  return { clock: most("dur"), processor: most("tdur") };
}

const { values, positionals: wanted } = parseArgs({ options: { url: { type: "string" } }, allowPositionals: true });
const server = values.url ? undefined : await serve();
const browser = await launch();
for (const [name, link, then] of INPUTS.filter(([name]) => wanted.length === 0 || wanted.includes(name))) {
  const { page, context, problems } = await newPage(browser, { smooth: true });
  for (const [file, body] of Object.entries(LESSONS)) await context.route(`**/${file}`, (route) => route.fulfill({ body }));
  await page.addInitScript(watchMemory);
  await browser.startTracing(page, { categories: ["toplevel"] });
  const start = performance.now();
  await page.goto(`${values.url ?? server.url}/${link}`);
  let hasFinished = await settle(page);
  const seconds = Math.round((performance.now() - start) / 1000);
  if (hasFinished && then) {
    await then(page);
    hasFinished = await settle(page);
  }
  const { events, bytes } = await page.evaluate(() => ({ events: document.querySelector("#lab")?.dataset.events, bytes: globalThis.memory.buffer.byteLength }));
  const { clock, processor } = longestTask(await browser.stopTracing());
  const remarks = [processor > BAR_MS && `OVER ${BAR_MS} ms`, !hasFinished && "NOT FINISHED", ...problems].filter(Boolean);
  console.log(
    `${name.padEnd(20)} longest task ${processor} ms of processor time, ${clock} ms by the clock; open after ${seconds} s; ${events ?? "no"} events; ${Math.round(bytes / 1e6)} MB`,
    ...remarks,
  );
  await context.close();
}
await browser.close();
await server?.close();
rmSync(folder, { recursive: true });
