// A browser, and a page that records what it has to complain about. Used by the tests and by shots.mjs.
import { existsSync } from "node:fs";
import { chromium } from "playwright-core";
import * as firefox from "./firefox.mjs";

// What tests run in: Chromium, or ENGINE=firefox.
export const ENGINE = process.env.ENGINE ?? "chromium";

// Whether to try everything: `cargo xtask test --thorough`. Otherwise, where the same code is tried on many labs, a sample will do.
export const THOROUGH = "NETSPLIT_THOROUGH" in process.env;
// Every nth of a list, from this offset; all of them in a thorough run.
export const sample = (all, nth, offset = 0) => all.filter((_, i) => THOROUGH || i % nth === offset);

export const SIZES = {
  laptop: { width: 1440, height: 900 },
  projector: { width: 1280, height: 720 },
  phone: { width: 390, height: 844 },
};
export const THEMES = ["light", "dark"];

// How long anything is waited for, ms: a limit for what hangs, far beyond what a slow machine needs.
export const PATIENCE = 90_000;
// And a whole test, ms.
export const LIMIT = 300_000;

const CHROMIUM_ARGS = [
  "--no-sandbox",
  "--disable-gpu",
  "--disable-quic",
  "--no-first-run",
  "--disable-background-networking",
  "--disable-component-update",
  "--disable-sync",
];

// CHROMIUM, or Debian's, first the one without windows; otherwise the one that Playwright installed for itself.
export async function launch() {
  if (ENGINE === "firefox") return firefox.launch();
  const path = process.env.CHROMIUM ?? ["/usr/bin/chromium-headless-shell", "/usr/bin/chromium", "/usr/bin/google-chrome"].find(existsSync);
  return chromium.launch({ executablePath: path, args: CHROMIUM_ARGS });
}

// A new page that records everything it has to complain about in `problems`. `options`:
//   size         one of SIZES, or {width, height}
//   theme        "light" or "dark": what the system prefers
//   locale       what language the browser prefers: "de-AT"
//   touch        a touch screen
//   reducedMotion  true for prefers-reduced-motion
//   still        true for a page on which no time passes: only what the test does changes it
//   offline      true for a page that may keep itself for when there is no connection: others would fetch behind a test's back
export async function newPage(browser, options = {}) {
  const { size = "laptop", theme = "light", touch = false, reducedMotion = false, still = false, offline = false, locale = "en-US" } = options;
  const context = await browser.newContext({
    viewport: SIZES[size] ?? size,
    colorScheme: theme,
    locale,
    hasTouch: touch,
    serviceWorkers: offline ? "allow" : "block",
    reducedMotion: reducedMotion ? "reduce" : "no-preference",
    permissions: ["clipboard-read", "clipboard-write"],
  });
  // Also for pages that a test or the page itself opens.
  context.setDefaultTimeout(PATIENCE);
  await context.addInitScript(still ? stillScreen : slowScreen);
  const page = await context.newPage();
  const problems = watch(page);
  return { context, page, problems };
}

// A screen that shows ten frames a second, and counts each as 100 ms: without a graphics card one costs a core 20 ms, and tests run side
// by side. While `screenIsOff`, it shows none.
function slowScreen() {
  const ask = requestAnimationFrame;
  const waiting = new Map();
  let [last, frames, asked] = [0, 0, false];
  const askLater = () => setTimeout(() => ask(frame), 80);
  const frame = () => {
    if (globalThis.screenIsOff) return askLater();
    frames += 1;
    asked = false;
    const newest = last;
    for (const [id, callback] of waiting) {
      if (id > newest) break;
      waiting.delete(id);
      callback(frames * 100);
    }
  };
  globalThis.screenIsOff = false;
  globalThis.requestAnimationFrame = (callback) => {
    if (!asked) askLater();
    asked = true;
    waiting.set(++last, callback);
    return last;
  };
  globalThis.cancelAnimationFrame = (id) => waiting.delete(id);
}

// A screen whose frames all have the same time. The clock stands still too, because Yew postpones the rest of its work once it has
// been busy for 16 ms, and a key would then be handled only after the test has looked.
function stillScreen() {
  const now = Date.now();
  Date.now = () => now;
  const ask = requestAnimationFrame;
  globalThis.requestAnimationFrame = (callback) => ask(() => callback(0));
}

function watch(page) {
  const problems = [];
  page.on("console", (message) => {
    // Firefox lets a page hear that its fetch was given up when it is left; others, and why it failed, are told below.
    if (message.text() === "Error" && message.location().url.endsWith("-modules.js")) return;
    if (message.type() === "error") problems.push(`console: ${message.text()} (${message.location().url})`);
  });
  page.on("pageerror", (error) => problems.push(`page error: ${error.stack ?? error}`));
  page.on("requestfailed", (request) => {
    const reason = request.failure()?.errorText;
    // A page that is left in the middle of a fetch has not failed.
    if (!["net::ERR_ABORTED", "NS_BINDING_ABORTED"].includes(reason)) problems.push(`request: ${request.url()} ${reason}`);
  });
  page.addInitScript(() => {
    document.addEventListener("securitypolicyviolation", (event) => {
      console.error(`CSP: ${event.violatedDirective} blocked ${event.blockedURI} at ${event.sourceFile}:${event.lineNumber}`);
    });
  });
  return problems;
}

// Opens an address, and waits until it is ready.
export async function open(page, url) {
  await page.goto(url);
  await ready(page);
}

// Once the page is drawn with all that comes after its first frame.
export function ready(page) {
  return page.waitForFunction(() => document.querySelector("#app > *") && !document.querySelector("#boot, #app > [aria-busy]"));
}
