// Tells the reader when the program has crashed. Nothing here calls the program, whose memory can't be trusted by then.

import { say } from "./words.js";

// The window's events that can tell of a crash. boot.js lists them too.
export const CRASH_EVENTS = ["netsplit-broke", "error", "unhandledrejection"];

/**
 * Returns what went wrong, if `event` tells of a panic (src/platform/panic.rs) or of a trap, which stops the program without a word.
 * `isOurs` is asked about a trap's stack trace.
 * @param {Event & { detail?: string, error?: unknown, reason?: unknown }} event
 * @param {(stack: string) => boolean} isOurs
 */
export function crashIn({ type, detail, error, reason }, isOurs) {
  const thrown = error ?? reason;
  if (!(thrown instanceof Error)) return type === "netsplit-broke" ? detail : undefined;
  const { message, stack = "" } = thrown;
  const isOverflow = /call stack size|too much recursion/.test(message) && stack.includes("wasm");
  return (isOverflow || thrown instanceof WebAssembly.RuntimeError) && isOurs(stack) ? String(thrown) : undefined;
}

/**
 * Shows a card for the first crash on a page that is all ours. The address holds the run, so reloading brings it back.
 * @param {Event} event
 * @param {string} language
 */
export function showCardIfCrash(event, language) {
  const why = crashIn(event, () => true);
  if (why && !document.querySelector(".panic-card")) showCard(why, language);
}

/** @param {string} language */
export function showCardOnCrash(language) {
  for (const type of CRASH_EVENTS) addEventListener(type, (event) => showCardIfCrash(event, language));
}

/**
 * @param {string} why
 * @param {string} language
 */
function showCard(why, language) {
  /** @type {(tag: string, className: string, textContent?: string) => HTMLElement} */
  const make = (tag, className, textContent) => Object.assign(document.createElement(tag), { className, textContent });
  /** @type {(label: string, href: string) => HTMLElement} */
  function link(label, href) {
    const made = Object.assign(make("a", "btn", label), { href });
    // The link might point to the current address, which the browser wouldn't reload by itself.
    made.dataset.reload = "";
    return made;
  }
  const card = make("div", "panic-card");
  card.setAttribute("role", "alert");
  card.append(
    make("p", "panic-head", say("Sorry, Netsplit itself has crashed. Reload the page to carry on where you left off.", language)),
    link(say("Reload the page", language), location.href),
    link(say("All labs", language), `${location.href.split("#")[0]}#/`),
    make("pre", "mono", why),
  );
  // A modal dialog would cover the card, and can no longer be closed.
  for (const dialog of document.querySelectorAll("dialog")) dialog.remove();
  document.body.append(card);
}
