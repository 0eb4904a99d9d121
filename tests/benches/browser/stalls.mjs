// The longest time for which an expensive link blocks the page (docs/benchmarks.md).
// Run `cargo xtask build` first, or pass the address of a page that is being served.
import { launch, newPage } from "../../browser/support/browser.mjs";
import { serve } from "../../../xtask/scripts/server.mjs";

const LONG_LESSON = `---\nlab: gossip\ntopic: Time\nabout: A long wait.\n---\n\n# Long\n\n## One\n\nWait.\n\n\`\`\`netsplit\n${"begin nodes=10000\nwait 5 s\n".repeat(100)}\`\`\`\n\n## Two\n\nDone.\n`;
const LINKS = [
  "#/raft?servers=31&loss=30&at=3600000",
  ...["chord", "pbft", "retries"].map((lab) => `#/${lab}?at=3600000`),
  "#/lesson?from=long.md&step=2",
];
const SECONDS = 8;

const server = process.argv[2] ? undefined : await serve();
const browser = await launch();
for (const link of LINKS) {
  const { page, context } = await newPage(browser, { smooth: true });
  await context.route("**/long.md", (route) => route.fulfill({ body: LONG_LESSON }));
  await page.addInitScript(() => {
    window.longest = 0;
    const note = (list) => list.getEntries().forEach(({ duration }) => (window.longest = Math.max(window.longest, duration)));
    new PerformanceObserver(note).observe({ type: "longtask", buffered: true });
  });
  await page.goto(`${server?.url ?? process.argv[2]}/${link}`);
  await page.waitForTimeout(SECONDS * 1000);
  const { longest, events } = await page.evaluate(() => ({ longest: window.longest, events: document.querySelector("#lab")?.dataset.events }));
  console.log(`${link.padEnd(40)} longest task ${Math.round(longest)} ms, ${events} events after ${SECONDS} s`);
  await context.close();
}
await browser.close();
await server?.close();
