// A pool of pages that tests have left unmodified. The next test with the same options reuses a page by following a link, because reloading
// the app takes longer than most tests do.
import { ENGINE, open, ready } from "./browser.mjs";

// Idle pages, keyed by `kind`.
const left = new Map();

// Page methods whose effects would leak into the next test.
const MARKS = ["addInitScript", "emulateMedia", "exposeBinding", "exposeFunction", "route", "setContent", "setViewportSize"];

// Returns the pool key for these options, or undefined if the page can't be shared.
function kind({ size, theme, touch, reducedMotion, still, locale, route = "", base = "/", offline, fresh, before, problems }) {
  const shared = ENGINE === "chromium" && base === "/" && route.startsWith("#") && !offline && !fresh && !before && !problems;
  return shared ? JSON.stringify([size, theme, touch, reducedMotion, still, locale]) : undefined;
}

// Takes a matching page from the pool, if there is one.
export function take(options) {
  const opened = left.get(kind(options));
  left.delete(kind(options));
  return opened;
}

// Opens a URL on a new or reused page.
export async function begin(opened, url) {
  const { page } = opened;
  if (opened.names && (await follow(page, url))) return;
  await open(page, url);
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

// Navigates within the app. Returns false if the page is already at `url`.
async function follow(page, url) {
  const before = await page.evaluateHandle((url) => {
    globalThis.screenIsOff &&= false;
    if (location.href === url) return null;
    location.href = url;
    return document.querySelector("#app > *");
  }, url);
  if (!before.asElement()) return false;
  await page.waitForFunction((before) => !before.isConnected, before);
  await ready(page);
  return true;
}

// Puts a page back in the pool if it can be reused, and returns whether it did.
export async function keep(opened, options) {
  const { context, page, problems, names } = opened;
  const key = kind(options);
  if (!key || !names || opened.marked || left.has(key) || context.pages().length > 1) return false;
  // Globals and stored data must not leak into the next test.
  const clean = (names) => {
    // A lab left playing would take CPU time from later tests.
    if ("screenIsOff" in globalThis) globalThis.screenIsOff = true;
    const same = Object.keys(globalThis).every((name) => name === "axe" || names.includes(name));
    // One error page is rendered in place of another, so `follow` wouldn't see the old one detach.
    if (document.querySelector(".refusal")) return false;
    return same && localStorage.length + sessionStorage.length === 0 && location.pathname === "/" && location.search === "";
  };
  if (!(await page.evaluate(clean, names).catch(() => false))) return false;
  await page.mouse.move(0, 0);
  problems.length = 0;
  left.set(key, opened);
  return true;
}
