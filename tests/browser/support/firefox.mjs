// Drives a stock Firefox over WebDriver BiDi. Settings that Playwright can't emulate there (theme, reduced motion) are set through
// preferences, so each combination needs its own Firefox instance.
import { existsSync, readFileSync } from "node:fs";
import { firefox } from "playwright-core";

// On Ubuntu, `firefox` starts a snap, which can't see the profile that Playwright puts into the temporary folder.
const isSnap = (path) => readFileSync(path).includes("/snap/bin/");

// The path to Firefox: $FIREFOX, or Debian's build.
export const FIREFOX = [process.env.FIREFOX, "/usr/bin/firefox-esr", "/usr/bin/firefox"].find((path) => path && existsSync(path) && !isSnap(path));

// Playwright sends this command for every new context, but Firefox doesn't support it yet.
const UNKNOWN = "emulation.setMediaFeaturesOverride";

async function start(preferences) {
  const browser = await firefox.launch({
    channel: "moz-firefox",
    executablePath: FIREFOX,
    firefoxUserPrefs: {
      // With this enabled, reading the accessibility tree crashes the page.
      "accessibility.ARIAElementReflection.enabled": false,
      // Disable the back-forward cache. Playwright gets no event for a restored page and would wait forever.
      "browser.sessionhistory.max_total_viewers": 0,
      ...preferences,
    },
  });
  // This uses Playwright's internals; its version is pinned in package.json.
  const session = browser._connection.toImpl(browser)._browserSession;
  const send = session.send.bind(session);
  session.send = (method, ...rest) => (method === UNKNOWN ? Promise.resolve({}) : send(method, ...rest));
  return browser;
}

// Makes `fill` fire `change` on blur. Firefox fires that event only for text that was typed.
function tellChanges(page) {
  const locator = Object.getPrototypeOf(page.locator("*"));
  if (locator.filled) return;
  locator.filled = locator.fill;
  locator.fill = async function (...args) {
    await this.filled(...args);
    await this.evaluate((field) => {
      field.addEventListener("blur", () => field.dispatchEvent(new Event("change", { bubbles: true })), { once: true });
    });
  };
}

// Converts paper sizes: Playwright sends inches, but Firefox expects centimetres.
function measurePaper(page) {
  const session = page._connection.toImpl(page).delegate._session;
  const send = session.send.bind(session);
  const centimetres = (lengths) => Object.fromEntries(Object.entries(lengths).map(([side, inches]) => [side, inches * 2.54]));
  session.send = (method, params) => {
    if (method !== "browsingContext.print") return send(method, params);
    return send(method, { ...params, page: centimetres(params.page), margin: centimetres(params.margin) });
  };
}

// Returns an object with the parts of Playwright's `Browser` interface that the tests use.
export function launch() {
  const looks = new Map();
  return {
    async newContext({ colorScheme = "light", reducedMotion = "no-preference", ...options } = {}) {
      const preferences = {
        "layout.css.prefers-color-scheme.content-override": colorScheme === "dark" ? 0 : 1,
        "ui.prefersReducedMotion": reducedMotion === "reduce" ? 1 : 0,
      };
      const look = JSON.stringify(preferences);
      if (!looks.has(look)) looks.set(look, start(preferences));
      const context = await (await looks.get(look)).newContext(options);
      // Before a screenshot, Playwright normally injects a style, which violates the page's CSP and fails the test.
      context.on("page", (page) => {
        tellChanges(page);
        measurePaper(page);
        page._connection.toImpl(page).delegate.shouldToggleStyleSheetToSyncAnimations = () => false;
      });
      return context;
    },
    async close() {
      for (const browser of looks.values()) await (await browser).close();
    },
  };
}
