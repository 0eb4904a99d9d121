// A stock Firefox, as people have it, driven over WebDriver BiDi. It obeys most of what Playwright asks, and its preferences
// do the rest: so each look of the system (its theme, whether it likes motion) is a Firefox of its own.
import { existsSync } from "node:fs";
import { firefox } from "playwright-core";

// Where Firefox is: FIREFOX, or Debian's.
export const FIREFOX = [process.env.FIREFOX, "/usr/bin/firefox-esr", "/usr/bin/firefox"].find((path) => path && existsSync(path));

// Firefox has no such command yet; Playwright sends it with every new context.
const UNKNOWN = "emulation.setMediaFeaturesOverride";

async function start(preferences) {
  const browser = await firefox.launch({
    channel: "moz-firefox",
    executablePath: FIREFOX,
    firefoxUserPrefs: {
      // With that one, reading a page as a screen reader does crashes it.
      "accessibility.ARIAElementReflection.enabled": false,
      // Whoever goes back loads the page again. Of one that is kept as it was Playwright hears nothing, and waits for ever.
      "browser.sessionhistory.max_total_viewers": 0,
      ...preferences,
    },
  });
  // Inside of Playwright, whose version is pinned in package.json.
  const session = browser._connection.toImpl(browser)._browserSession;
  const send = session.send.bind(session);
  session.send = (method, ...rest) => (method === UNKNOWN ? Promise.resolve({}) : send(method, ...rest));
  return browser;
}

// Playwright puts a text into a field without typing it, and when the field is left Firefox tells nobody that it has changed.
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

// Playwright says how large paper is in inches, and Firefox takes that for centimetres.
function measurePaper(page) {
  const session = page._connection.toImpl(page).delegate._session;
  const send = session.send.bind(session);
  const centimetres = (lengths) => Object.fromEntries(Object.entries(lengths).map(([side, inches]) => [side, inches * 2.54]));
  session.send = (method, params) => {
    if (method !== "browsingContext.print") return send(method, params);
    return send(method, { ...params, page: centimetres(params.page), margin: centimetres(params.margin) });
  };
}

// As a browser of Playwright's, as far as tests use one.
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
      // Before a screenshot Playwright writes a style into the page, which the page's policy refuses and the test complains of.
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
