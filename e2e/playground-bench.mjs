// Measures the playground in dist/ against its targets (BENCHMARKS.md): node e2e/playground-bench.mjs
import { readFileSync } from "node:fs";
import { gzipSync } from "node:zlib";
import { launch, newPage, open } from "./browser.mjs";
import { button, seek, state } from "./lab.mjs";
import { addressOf } from "./playground.mjs";
import { serve } from "./server.mjs";

// Raft's election, with a handler that reads the clock, so that no reply comes from the cache. That is the worst case.
const RAFT = readFileSync(new URL("../static/playground/examples/raft-election.js", import.meta.url), "utf8").replace(/nodes = \d/, "nodes = 5");
const UNCACHED = `${RAFT}\nfor (const [name, handler] of Object.entries(on)) on[name] = (node, ...rest) => { node.at = node.now; handler(node, ...rest); };`;

const [browser, server] = await Promise.all([launch(), serve()]);
const median = (values) => values.toSorted((a, b) => a - b)[values.length >> 1];

async function visit(route, measure) {
  const { page, context } = await newPage(browser, { fresh: true });
  const paths = new Set();
  page.on("request", (request) => paths.add(new URL(request.url()).pathname));
  await open(page, `${server.url}/${route}`);
  const result = await measure(page, paths);
  await context.close();
  return result;
}

const downloaded = (route) => visit(route, async (page, paths) => {
  await page.waitForTimeout(3_000);
  const size = (path) => gzipSync(readFileSync(new URL(`../dist${path === "/" ? "/index.html" : path}`, import.meta.url)), { level: 9 }).length;
  return [...paths].reduce((sum, path) => sum + size(path), 0) / 1024;
});

// The milliseconds from an action in the page to the frame that shows its result.
const timed = (page, action, value) => page.evaluate(async ([action, value]) => {
  const digest = () => document.querySelector("[data-lab]").dataset.digest;
  const [before, start] = [digest(), performance.now()];
  if (action === "edit") {
    document.querySelector("netsplit-editor").text = value;
  } else {
    const slider = document.querySelector(".scrub input");
    slider.max = Math.max(slider.max, value);
    slider.value = value;
    slider.dispatchEvent(new Event("input", { bubbles: true }));
  }
  do await new Promise(requestAnimationFrame); while (digest() === before);
  return performance.now() - start;
}, [action, value]);

const own = await downloaded("#/playground");
for (const lab of ["raft", "quorum"]) console.log(`download: ${(own - (await downloaded(`#/${lab}?seed=1`))).toFixed(1)} KiB gzip more than ${lab}`);

for (const [name, source] of [["Raft's election", RAFT], ["the same, uncached", UNCACHED]]) {
  console.log(`\n${name}`);
  await visit(addressOf(source), async (page) => {
    await seek(page, 2_000);
    const edits = [];
    for (let i = 0; i < 5; i++) edits.push(await timed(page, "edit", source.replace("start(node) {", `start(node) { node.edit = ${i};`)));
    const early = await state(page);
    console.log(`edit at ${early.events} events, including the pause for typing: ${median(edits).toFixed(0)} ms`);

    const end = Math.round((2_000 * 10_000) / early.events);
    const took = await timed(page, "seek", end);
    const late = await state(page);
    console.log(`playing ${late.events} events: ${((late.events - early.events) / took).toFixed(1)} thousand a second`);
    const seeks = [];
    for (const share of [0.37, 0.91, 0.12, 0.68, 0.49, 0.25, 0.79]) seeks.push(await timed(page, "seek", Math.round(end * share)));
    console.log(`seek within them: median ${median(seeks).toFixed(0)} ms, longest ${Math.max(...seeks).toFixed(0)} ms`);
    console.log(`edit at their end: ${await timed(page, "seek", end).then(() => timed(page, "edit", source)).then(Math.round)} ms`);

    await button(page, "Try to break it").click();
    await page.waitForTimeout(5_000);
    console.log(`search: ${(await page.locator(".hunt-now").innerText()).replaceAll("\n", " ")}`);
  });
}
await Promise.all([browser.close(), server.close()]);
