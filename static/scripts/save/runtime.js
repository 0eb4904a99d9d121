// What a saved file (open.js) and an author's folder (packs.js) both need to run the program from packed files. It is joined with either.

/** @import { Addresses, Load } from "../../types/save.js" */

/** @param {string} rules */
export function addStyles(rules) {
  const sheet = new CSSStyleSheet();
  sheet.replaceSync(rules);
  document.adoptedStyleSheets = [...document.adoptedStyleSheets, sheet];
}

/**
 * Tells the program that it has only `pages`, and that `load` has its style sheets, scripts and texts (src/platform/saved_file.rs).
 * @param {Addresses} addresses
 * @param {Load} load
 */
export function standInForSite({ start, site, pages }, load) {
  globalThis.netsplitFile = { start, site, load, canOpen: confineLinks(pages) };
  submitFormsByScript();
}

/**
 * Hides every link to a page of Netsplit other than `pages`. Returns a function that tells whether an address can be opened.
 * @param {string[]} pages
 * @returns {(address: string) => boolean}
 */
function confineLinks(pages) {
  const starts = ["https://", "http://", ...pages.flatMap((page) => [..."?/&="].map((next) => page + next))];
  const live = [...pages.map((page) => `[href=${CSS.escape(page)}]`), ...starts.map((start) => `[href^=${CSS.escape(start)}]`)];
  const dead = `a[href]:not(.skip, [data-reload], ${live})`;
  addStyles(`${dead}, li:has(> ${dead}:only-child) { display: none !important; }`);
  addEventListener("click", (event) => {
    const link = event.target instanceof Element && event.target.closest("a[href]");
    if (!link || event.defaultPrevented) return;
    if (!link.matches("[href^='#'], [data-reload]")) return link.setAttribute("target", "_blank");
    // In a frame with `srcdoc`, the browser would resolve the link against the host page.
    event.preventDefault();
    location.hash = link.getAttribute("href")?.split("#")[1] ?? "";
    if (link.matches("[data-reload]")) location.reload();
  });
  return (address) => pages.includes(address) || starts.some((start) => address.startsWith(start));
}

// A sandboxed frame without `allow-forms` gets no `submit` events, although our forms never send anything.
function submitFormsByScript() {
  /**
   * @param {Event} event
   * @param {HTMLFormElement | null} form
   */
  const submit = (event, form) => {
    if (!form || event.defaultPrevented) return;
    event.preventDefault();
    if (form.reportValidity()) form.dispatchEvent(new SubmitEvent("submit", { bubbles: true, cancelable: true }));
  };
  const SUBMIT = "button:not([type=button])";
  addEventListener("click", (event) => {
    const button = event.target instanceof Element && event.target.closest(SUBMIT);
    if (button instanceof HTMLButtonElement) submit(event, button.form);
  });
  addEventListener("keydown", (event) => {
    if (event.key !== "Enter" || !(event.target instanceof HTMLInputElement)) return;
    // If the form has a button, the browser turns Enter into a click on it.
    if (event.target.matches(`form:not(:has(${SUBMIT})) input`)) submit(event, event.target.form);
  });
}
