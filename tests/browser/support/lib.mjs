// What every browser test stands on: dist/ on a strict server, a Chromium, and a page that must stay free of
// errors. A test file says:
//
//   import { assert, pageTest } from "./support/lib.mjs";
//   pageTest("kills the leader", { route: "#/raft?seed=7" }, async ({ page }) => { … });
import assert from "node:assert/strict";
import { mkdirSync, readFileSync } from "node:fs";
import { createRequire } from "node:module";
import { extname } from "node:path";
import { after, test } from "node:test";
import { fileURLToPath } from "node:url";
import { ENGINE, LIMIT, THOROUGH, launch, newPage } from "./browser.mjs";
import * as pool from "./page-pool.mjs";
import { CSP, SUB_PATH, TYPES, serve } from "../../../xtask/scripts/server.mjs";

export { LIMIT, SIZES, THEMES, THOROUGH, launch, newPage, open, ready, sample } from "./browser.mjs";
export { SUB_PATH, assert, serve };

let running;
// One server and one browser for a test file.
function shared() {
  // The browser first: without one no server stays behind, which would keep the run from ending.
  running ??= launch().then(async (browser) => ({ browser, server: await serve() }));
  return running;
}
after(async () => {
  if (!running) return;
  const { server, browser } = await running;
  await browser.close();
  await server.close();
});

// A test on one page. Besides the options of `newPage`:
//   route     what stands after the page's address: "#/raft?seed=7"
//   base      "/" or SUB_PATH
//   problems  a regular expression of complaints that the test provokes on purpose
//   chromium  why it runs in Chromium alone
//   fresh     true if it matters that nothing was on this page before
//   before    is called with a fresh page before the address is opened
//   quick     true if `cargo xtask test` runs it too, on a page that isn't split and doesn't work offline
// The body gets {page, context, problems, url}: `url(route)` is an address on the same server.
export function pageTest(name, options, body) {
  if (!isSelected(options)) return;
  const { route = "", base = "/" } = options;
  test(name, { timeout: LIMIT, skip: cannot(options) }, async () => {
    const { server, browser } = await shared();
    const url = (to) => `${server.url}${base}${to}`;
    await onPage(name, browser, options, async (opened) => {
      await options.before?.(opened.page);
      await pool.begin(opened, url(route));
      await body({ ...opened, url });
    });
  });
}

const isSelected = ({ quick }) => quick || !("NETSPLIT_QUICK" in process.env);

// Why a test that saves a file runs in Chromium alone.
export const DOWNLOADS = "a stock Firefox tells Playwright of no download";

// Why a test of these options does not run in this engine, if it doesn't.
export const cannot = ({ chromium }) => ENGINE !== "chromium" && chromium;

// Visits a page of a test's own, which may complain of nothing but what the test provokes.
async function onPage(name, browser, options, visit) {
  const opened = pool.take(options) ?? (await newPage(browser, options));
  const { context, page, problems } = opened;
  let whole = false;
  try {
    await visit(opened);
    const unexpected = problems.filter((problem) => !options.problems?.test(problem));
    assert.deepEqual(unexpected, [], "the page complained");
    whole = true;
  } catch (error) {
    await picture(page, name);
    if (problems.length > 0) error.message += `\nthe page said:\n${problems.join("\n")}`;
    throw error;
  } finally {
    if (!whole || !(await pool.keep(opened, options))) await context.close();
  }
}

// A test of somebody else's page, under the strictest policy that allows WebAssembly. Besides the options of `newPage`:
//   files     what else its site has, by path: text
//   before    is called with the page before it is opened
//   problems  a regular expression of complaints that the test provokes on purpose
// The body gets {page, context, url, requests}: the addresses of all that was fetched.
export function hostTest(name, html, options, body) {
  if (!isSelected(options)) return;
  test(name, { timeout: LIMIT, skip: cannot(options) }, async () => {
    const { browser } = await shared();
    const headers = { "content-security-policy": CSP };
    const files = Object.entries(options.files ?? {}).map(([path, text]) => [path, { html: text, headers: { ...headers, "content-type": TYPES[extname(path)] } }]);
    const server = await serve({ hostPages: { "/host.html": { html, headers }, ...Object.fromEntries(files) } });
    const requests = [];
    try {
      await onPage(name, browser, options, async ({ page, context }) => {
        page.on("request", (request) => requests.push(request.url()));
        await options.before?.(page);
        await page.goto(`${server.url}/host.html`);
        await body({ page, context, requests, url: (to) => `${server.url}${to}` });
      });
    } finally {
      await server.close();
    }
  });
}

// A test of a page of examples/. Besides the options of `newPage`:
//   before    is called first: it builds the page
export function exampleTest(name, path, options, body) {
  test(name, { timeout: LIMIT }, async () => {
    const { server, browser } = await shared();
    options.before?.();
    await onPage(name, browser, options, async ({ page }) => {
      await page.goto(`${server.url}/examples/${path}`);
      await body({ page });
    });
  });
}

// The last thing seen by a test that failed, in target/test-results/.
async function picture(page, name) {
  const folder = fileURLToPath(new URL("../../../target/test-results/", import.meta.url));
  mkdirSync(folder, { recursive: true });
  const file = name.replaceAll(/[^a-z0-9]+/gi, "-").slice(0, 80);
  await page.screenshot({ path: `${folder}${file}.png` }).catch(() => {});
}

const axeSource = readFileSync(createRequire(import.meta.url).resolve("axe-core/axe.min.js"), "utf8");

// The accessibility violations of the page as it is now, one readable line each; [] is what a test wants. A thorough run looks at both themes.
//   within    selectors of what is looked at, if not all
//   exclude   selectors of what is left out
//   bothThemes  true to look at both themes in every run
export async function axe(page, { within = ["html"], exclude = [], bothThemes = false } = {}) {
  if (!(await page.evaluate(() => "axe" in globalThis))) await page.evaluate(axeSource);
  const where = { include: within.map((selector) => [selector]), exclude: exclude.map((selector) => [selector]) };
  const found = await violations(page, where);
  // A stock Firefox keeps the theme that it was started with.
  if (ENGINE !== "chromium" || !(THOROUGH || bothThemes)) return found;
  const [here, there] = (await page.evaluate(() => matchMedia("(prefers-color-scheme: dark)").matches)) ? ["dark", "light"] : ["light", "dark"];
  await page.emulateMedia({ colorScheme: there });
  // The themes differ in their colours alone.
  found.push(...(await violations(page, where, { runOnly: ["color-contrast"] })).map((line) => `${there}: ${line}`));
  await page.emulateMedia({ colorScheme: here });
  return found;
}

async function violations(page, where, options = {}) {
  const found = await page.evaluate(
    async ([where, options]) => {
      // Colours that change take a while.
      await new Promise(requestAnimationFrame);
      await Promise.all(document.getAnimations().filter((one) => one instanceof CSSTransition).map((one) => one.finished.catch(() => {})));
      return (await globalThis.axe.run(where, { resultTypes: ["violations"], ...options })).violations;
    },
    [where, options],
  );
  return found.flatMap(({ id, impact, nodes }) =>
    nodes.map((node) => `${id} (${impact}): ${node.target.join(" ")}: ${node.failureSummary?.replaceAll(/\s+/g, " ")}`),
  );
}
