// Measures how long What can it survive? takes for each product's defaults and for two clusters with sites, for docs/contributing/benchmarks.md:
//   node tests/benches/browser/survival.mjs [--rounds N] [FOLDER]
// FOLDER has a built page, and the default is dist/. Each round has a fresh browser context, and each figure is a median.
import { resolve } from "node:path";
import { parseArgs } from "node:util";
import { launch, newPage } from "../../browser/support/browser.mjs";
import { button, tab } from "../../browser/support/lab.mjs";
import { DIST, serve } from "../../../xtask/scripts/server.mjs";

const { values, positionals } = parseArgs({ allowPositionals: true, options: { rounds: { type: "string", default: "5" } } });
const PRODUCTS = {
  etcd: "#/raft?like=etcd",
  ZooKeeper: "#/zab?like=zookeeper",
  MongoDB: "#/replica-sets",
  Kafka: "#/isr?like=kafka",
  Cassandra: "#/quorum?like=cassandra",
};

const server = await serve({ dist: () => resolve(positionals[0] ?? DIST) });
const browser = await launch();
for (const [name, route] of Object.entries(PRODUCTS)) await measure(name, route, (page) => tab(page, "Break it"));
await measure("5 Raft servers on 3 sites", "#/raft?seed=1", (page) => addSites(page, 3));
await measure("31 Raft servers on 8 sites", "#/raft?servers=31", (page) => addSites(page, 8), "[data-survival] li");
await browser.close();
await server.close();

async function addSites(page, count) {
  for (const name of ["Set up", "Add sites"]) await button(page, name).click();
  for (let site = 3; site <= count; site++) {
    await button(page, "Add a site").click();
    await page.getByRole("textbox", { name: `Name of site ${site}` }).waitFor();
  }
}

// `prepare` brings up the table's button, and a round ends once the page has an element that matches `end`.
async function measure(name, route, prepare, end = "[data-survival=complete]") {
  const rounds = [];
  for (let round = 0; round < Number(values.rounds); round++) {
    const { context, page } = await newPage(browser, { smooth: true });
    await page.goto(`${server.url}/${route}`);
    await prepare(page);
    rounds.push(await button(page, "What can it survive?").evaluate(timeTheTable, end));
    await context.close();
  }
  const median = (index) => Math.round(rounds.map((round) => round[index]).sort((a, b) => a - b)[rounds.length >> 1]);
  console.log(`${name}: the first rows after ${median(0)} ms, the end after ${median(1)} ms; the longest wait for a frame was ${median(2)} ms`);
}

// Runs in the page, and returns those three times.
async function timeTheTable(opener, end) {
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
  return [await shown("[data-survival] li"), await shown(end), longest];
}
