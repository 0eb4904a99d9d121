// Pages that tests have left as they found them: the next test of the same options goes on there, as a reader does who follows a link. To load
// the program anew takes a core longer than most tests do.
import { ENGINE, open, ready } from "./browser.mjs";

// By what they are like.
const left = new Map();

// What a test may do to a page so that the next one would notice.
const MARKS = ["addInitScript", "emulateMedia", "exposeBinding", "exposeFunction", "route", "setContent", "setViewportSize"];

// What a page is like; none if it is for one test alone.
function kind({ size, theme, touch, reducedMotion, still, locale, route = "", base = "/", offline, fresh, before, problems }) {
  const shared = ENGINE === "chromium" && base === "/" && route.startsWith("#") && !offline && !fresh && !before && !problems;
  return shared ? JSON.stringify([size, theme, touch, reducedMotion, still, locale]) : undefined;
}

// A page that a test has left, if there is one like this.
export function take(options) {
  const opened = left.get(kind(options));
  left.delete(kind(options));
  return opened;
}

// Opens an address on a page, whether something was there before or not.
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

// Follows a link to another part of the page; false if it leads nowhere else.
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

// Keeps a page for the next test, and says whether that can be.
export async function keep(opened, options) {
  const { context, page, problems, names } = opened;
  const key = kind(options);
  if (!key || !names || opened.marked || left.has(key) || context.pages().length > 1) return false;
  // What a test has put into the page, or what the page has written down, is not for the next one.
  const clean = (names) => {
    // A lab that is left playing would take the processor from the tests that follow.
    if ("screenIsOff" in globalThis) globalThis.screenIsOff = true;
    const same = Object.keys(globalThis).every((name) => name === "axe" || names.includes(name));
    // One refusal is drawn over another, so `follow` wouldn't see it go.
    if (document.querySelector(".refusal")) return false;
    return same && localStorage.length + sessionStorage.length === 0 && location.pathname === "/" && location.search === "";
  };
  if (!(await page.evaluate(clean, names).catch(() => false))) return false;
  await page.mouse.move(0, 0);
  problems.length = 0;
  left.set(key, opened);
  return true;
}
