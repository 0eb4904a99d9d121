// Measures how long What can it survive? takes for five Raft servers on three sites, for docs/contributing/benchmarks.md:
//   node tests/benches/browser/survival.mjs [--rounds N] [FOLDER]
// FOLDER has a built page, and the default is dist/. Each round has a fresh browser context, and each figure is a median.
import { resolve } from "node:path";
import { parseArgs } from "node:util";
import { launch, newPage } from "../../browser/support/browser.mjs";
import { button } from "../../browser/support/lab.mjs";
import { DIST, serve } from "../../../xtask/scripts/server.mjs";

const { values, positionals } = parseArgs({ allowPositionals: true, options: { rounds: { type: "string", default: "5" } } });
const server = await serve({ dist: () => resolve(positionals[0] ?? DIST) });
const browser = await launch();
const rounds = [];
for (let round = 0; round < Number(values.rounds); round++) {
  const { context, page } = await newPage(browser, { smooth: true });
  await page.goto(`${server.url}/#/raft?seed=1`);
  for (const name of ["Set up", "Add sites", "Add a site"]) await button(page, name).click();
  await page.getByRole("textbox", { name: "Name of site 3" }).waitFor();
  rounds.push(await button(page, "What can it survive?").evaluate(timeTheTable));
  await context.close();
}
await browser.close();
await server.close();

const median = (index) => Math.round(rounds.map((round) => round[index]).sort((a, b) => a - b)[rounds.length >> 1]);
console.log(`the first rows after ${median(0)} ms, all of them after ${median(1)} ms; the longest wait for a frame was ${median(2)} ms`);

// Runs in the page, and returns those three times.
async function timeTheTable(opener) {
  const start = performance.now();
  let longest = 0;
  const shown = async (selector) => {
    while (!document.querySelector(selector)) {
      const before = performance.now();
      await new Promise(requestAnimationFrame);
      longest = Math.max(longest, performance.now() - before);
    }
    return performance.now() - start;
  };
  opener.click();
  return [await shown("[data-survival] li"), await shown("[data-survival=complete]"), longest];
}
