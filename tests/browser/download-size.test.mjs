// Tests how much a visitor downloads before the first frame with a live node.
import { readdirSync, statSync } from "node:fs";
import { join } from "node:path";
import { DIST } from "../../xtask/scripts/server.mjs";
import { assert, hostTest, pageTest } from "./support/lib.mjs";
import { native } from "./support/native.mjs";

// In KiB, compressed with gzip. Lower a limit when the download shrinks. Raising one needs a reason in docs/benchmarks.md.
const LIMITS = { firstPage: 1, lab: 1, embed: 1 };

// Runs in the page, and notes when the first node appears, even inside an embed's shadow tree.
function watchForFirstNode() {
  const look = (root) => {
    if (root.querySelector("[data-node]")) globalThis.firstNodeAt ??= performance.now();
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
  await page.waitForFunction(() => globalThis.firstNodeAt);
  await page.waitForLoadState("networkidle");
  const files = await page.evaluate(() =>
    [...performance.getEntriesByType("navigation"), ...performance.getEntriesByType("resource")]
      .filter(({ startTime }) => startTime < globalThis.firstNodeAt)
      .map(({ name, encodedBodySize }) => [name, encodedBodySize / 1024]),
  );
  const sizes = [...new Map(files)];
  const total = sizes.reduce((sum, [, size]) => sum + size, 0);
  const list = sizes.map(([name, size]) => `${size.toFixed(0).padStart(5)} KiB  ${name}`).join("\n");
  assert.ok(sizes.some(([name, size]) => name.endsWith("_bg.wasm") && size > 0), `the main module wasn't counted:\n${list}`);
  assert.ok(total <= limit, `${total.toFixed(0)} KiB before the first frame, but the limit is ${limit} KiB:\n${list}`);
}

function largestLab() {
  const files = readdirSync(DIST);
  const size = ({ id }) => statSync(join(DIST, files.find((file) => file.endsWith(`-${id.replaceAll("-", "_")}.wasm`)))).size;
  return native("list").reduce((largest, lab) => (size(lab) > size(largest) ? lab : largest)).id;
}

const OPTIONS = { chromium: "the sizes are the same in every browser", before: (page) => page.addInitScript(watchForFirstNode) };

pageTest(`the first page downloads at most ${LIMITS.firstPage} KiB before its first frame`, OPTIONS, ({ page }) => assertWithin(LIMITS.firstPage, page));

for (const id of new Set(["raft", largestLab()])) {
  pageTest(`the lab ${id} downloads at most ${LIMITS.lab} KiB before its first frame`, { ...OPTIONS, route: `#/${id}` }, ({ page }) => assertWithin(LIMITS.lab, page));
}

const HOST = `<!doctype html><title>Host</title><link rel="icon" href="data:,"><script type="module" src="/netsplit.js"></script><netsplit-lab lab="raft"></netsplit-lab>`;
hostTest(`an embed downloads at most ${LIMITS.embed} KiB before its first frame`, HOST, OPTIONS, ({ page }) => assertWithin(LIMITS.embed, page));
