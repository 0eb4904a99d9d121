// A pool of pages that tests have left unmodified. The next test with the same options reuses a page by following a link, because reloading
// the app takes longer than most tests do.
import { ENGINE, SIZES, go } from "./browser.mjs";

// Idle pages, keyed by `kind`.
const left = new Map();

// Page methods whose effects would leak into the next test.
const MARKS = ["addInitScript", "emulateMedia", "exposeBinding", "exposeFunction", "route", "setContent"];

// Idle pages wait on an error page, where nothing runs.
const IDLE = "#/idle";

// Returns the pool key for these options, or undefined if the page can't be shared.
function kind({ theme = "light", touch = false, reducedMotion = false, still = false, locale, route = "", base = "/", offline, fresh, before, problems }) {
  const shared = ENGINE === "chromium" && base === "/" && route?.startsWith("#") && !offline && !fresh && !before && !problems;
  return shared ? JSON.stringify([theme, touch, reducedMotion, still, locale]) : undefined;
}

// Takes a matching page from the pool, if there is one.
export async function take(options) {
  const opened = left.get(kind(options));
  left.delete(kind(options));
  const { size = "laptop" } = options;
  await opened?.page.setViewportSize(SIZES[size] ?? size);
  return opened;
}

// Opens a URL on a new or reused page.
export async function begin(opened, url) {
  const { page } = opened;
  await go(page, url);
  if (opened.names) return;
  opened.names = await page.evaluate(() => Object.keys(globalThis));
  for (const name of MARKS) {
    const act = page[name].bind(page);
    page[name] = (...words) => {
      opened.marked = true;
      return act(...words);
    };
  }
}

// Runs in the page. Returns whether it is free of what would outlast a navigation: new globals, and a chosen theme or language.
function isClean(names) {
  const hasSameGlobals = Object.keys(globalThis).every((name) => name === "axe" || names.includes(name));
  const hasPreferences = Object.keys(localStorage).some((key) => /theme|lang/.test(key));
  return hasSameGlobals && !hasPreferences && location.pathname === "/" && location.search === "";
}

// Runs in the page.
async function reset(still) {
  if (document.fullscreenElement) await document.exitFullscreen();
  localStorage.clear();
  sessionStorage.clear();
  globalThis.announcements?.clear();
  globalThis.timeIsStill = still;
}

// Puts a page back in the pool if it can be reused, and returns whether it did.
export async function keep(opened, options) {
  const { context, page, problems, names } = opened;
  const key = kind(options);
  if (!key || !names || opened.marked || left.has(key)) return false;
  if (!(await page.evaluate(isClean, names).catch(() => false))) return false;
  for (const other of context.pages()) if (other !== page) await other.close();
  await go(page, new URL(IDLE, page.url()).href);
  await page.evaluate(reset, options.still ?? false);
  await page.mouse.move(0, 0);
  problems.length = 0;
  left.set(key, opened);
  return true;
}
