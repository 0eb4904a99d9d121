// How long the page takes to mark a folder of hand-ins (docs/contributing/benchmarks.md). Run `cargo xtask build` first, then:
//
//   HAND_INS=/tmp/hand-ins cargo bench -p netsplit-practice
//   node tests/benches/browser/homework.mjs /tmp/hand-ins/*
import { readFileSync, readdirSync } from "node:fs";
import { join } from "node:path";
import { launch, newPage } from "../../browser/support/browser.mjs";
import { serve } from "../../../xtask/scripts/server.mjs";

// Measures the time from dropping the files until all are marked, and the longest wait for a frame on the way.
const mark = (texts) => {
  const dataTransfer = new DataTransfer();
  for (const [index, text] of texts.entries()) dataTransfer.items.add(new File([text], `${index}.txt`));
  const start = performance.now();
  document.querySelector("main").dispatchEvent(new DragEvent("drop", { dataTransfer, cancelable: true, bubbles: true }));
  return new Promise((done) => {
    let [last, longest] = [start, 0];
    const look = () => {
      [last, longest] = [performance.now(), Math.max(longest, performance.now() - last)];
      if (document.querySelector("[data-report]")) done([last - start, longest, document.querySelector("[data-marked]").dataset.marked]);
      else requestAnimationFrame(look);
    };
    look();
  });
};

const [server, browser] = [await serve(), await launch()];
for (const folder of process.argv.slice(2)) {
  const texts = readdirSync(folder).map((name) => readFileSync(join(folder, name), "utf8"));
  const { page } = await newPage(browser, { smooth: true });
  await page.goto(`${server.url}/#/mark?${texts[0].match(/#\/homework\?(.*)/)[1]}`);
  await page.locator("[data-marked]").waitFor({ state: "attached" });
  const [total, longest, count] = await page.evaluate(mark, texts);
  console.log(`${folder}: ${count} hand-ins marked in ${(total / 1000).toFixed(1)} s; longest stall ${Math.round(longest)} ms`);
}
await browser.close();
await server.close();
