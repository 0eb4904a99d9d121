// Measures the drop of our sample broadcast on the page in dist/ (docs/contributing/benchmarks.md). It needs Go, and Linux for the memory.
import { readFileSync } from "node:fs";
import { launch, newPage, open } from "../../browser/support/browser.mjs";
import { sampleModule } from "../../browser/support/modules.mjs";
import { serve } from "../../../xtask/scripts/server.mjs";

const RUNS = 3;
const PLAYBACK_MS = 20_000;

// The memory that the tab's process shares with no other. Unlike the JavaScript heap, it includes the compiled code and the instances.
async function privateMegabytes(browser) {
  const { processInfo } = await (await browser.newBrowserCDPSession()).send("SystemInfo.getProcessInfo");
  const kilobytes = ({ id }) => Number(readFileSync(`/proc/${id}/status`, "utf8").match(/RssAnon:\s*(\d+)/)[1]);
  return Math.max(...processInfo.filter(({ type }) => type === "renderer").map(kilobytes)) / 1024;
}

const [server, module] = [await serve(), sampleModule("broadcast")];
for (let run = 0; run < RUNS; run++) {
  // A new browser has nothing in its caches.
  const browser = await launch();
  const { page } = await newPage(browser, { smooth: true });
  await open(page, `${server.url}/#/code`);
  const start = performance.now();
  await page.locator("input[type=file]").setInputFiles(module);
  await page.locator("[data-sentence]").waitFor();
  const seconds = (performance.now() - start) / 1000;
  await page.waitForTimeout(PLAYBACK_MS);
  console.log(`five nodes answer their first request after ${seconds.toFixed(1)} s, and then play in ${(await privateMegabytes(browser)).toFixed(0)} MB`);
  await browser.close();
}
await server.close();
