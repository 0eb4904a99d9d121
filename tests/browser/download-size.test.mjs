// Tests how much a visitor downloads for a moving stage: everything before its first frame, and the code for its figures.
import { assert, hostTest, pageTest } from "./support/lib.mjs";
import { eventually } from "./support/lab.mjs";
import { native } from "./support/native.mjs";

// In KiB, compressed with gzip. These only catch accidents: what counts is the benchmark of when the run begins to move.
const LIMITS = { firstPage: 780, raft: 780, otherLabs: 850, embed: 780 };

// The parts that the stage requests with its first frame, if the lab needs them.
const FIGURES = "-stage_(charts|lanes|cuts|common)";

// Runs in the page, and notes when the first node appears, even inside an embed's shadow tree.
function watchForFirstNode(figures) {
  const { fetch } = globalThis;
  let isOver = false;
  const look = (root) => {
    if (!root.querySelector("[data-node]")) return;
    globalThis.firstNodeAt ??= performance.now();
    // Nothing after the figures counts, so don't spend time on loading the panels or playing.
    globalThis.fetch = (file, options) => {
      isOver ||= !`${file.url ?? file}`.match(figures);
      return isOver ? new Promise(() => {}) : fetch(file, options);
    };
    globalThis.screenIsOff = true;
  };
  const watch = (root) => new MutationObserver(() => look(root)).observe(root, { childList: true, subtree: true });
  watch(document);
  const { attachShadow } = Element.prototype;
  Element.prototype.attachShadow = function (options) {
    const root = attachShadow.call(this, options);
    watch(root);
    return root;
  };
}

// Counts every request that began before the first node appeared, so that the machine's speed doesn't affect the result.
async function assertWithin(limit, page) {
  await eventually("a node appears", () => page.evaluate(() => globalThis.firstNodeAt));
  await page.waitForLoadState("networkidle");
  const files = await page.evaluate(
    (figures) =>
      [...performance.getEntriesByType("navigation"), ...performance.getEntriesByType("resource")]
        .filter(({ name, startTime }) => startTime < globalThis.firstNodeAt || name.match(figures))
        .map(({ name, encodedBodySize }) => [name, encodedBodySize / 1024]),
    FIGURES,
  );
  const sizes = [...new Map(files)];
  const total = sizes.reduce((sum, [, size]) => sum + size, 0);
  const list = sizes.map(([name, size]) => `${size.toFixed(0).padStart(5)} KiB  ${name}`).join("\n");
  assert.ok(
    sizes.some(([name, size]) => name.endsWith("_bg.wasm") && size > 0),
    `the main module wasn't counted:\n${list}`,
  );
  console.error(`         ${total.toFixed(1)} KiB: ${page.url().replace(/.*\/\/[^/]*/, "")}`);
  assert.ok(total <= limit, `${total.toFixed(1)} KiB for a moving stage, but the limit is ${limit} KiB:\n${list}`);
}

const OPTIONS = { chromium: "the sizes are the same in every browser", before: (page) => page.addInitScript(watchForFirstNode, FIGURES) };

function sizeTest(name, route, limit) {
  pageTest(`${name} downloads at most ${limit} KiB for a moving stage`, { ...OPTIONS, route: null }, async ({ page, url }) => {
    await page.goto(url(route));
    await assertWithin(limit, page);
  });
}

sizeTest("the first page", "", LIMITS.firstPage);

for (const { id } of native("list")) sizeTest(`the lab ${id}`, `#/${id}`, LIMITS[id] ?? LIMITS.otherLabs);

const HOST = `<!doctype html><title>Host</title><link rel="icon" href="data:,"><script type="module" src="/netsplit.js"></script><netsplit-lab lab="raft"></netsplit-lab>`;
hostTest(`an embed downloads at most ${LIMITS.embed} KiB for a moving stage`, HOST, OPTIONS, ({ page }) => assertWithin(LIMITS.embed, page));
