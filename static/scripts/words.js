// Selects the language and translates the few strings that scripts show without the Wasm module. All other strings are in the catalogues
// (docs/contributing/translating.md). tests/native/translations.rs checks that this table is complete.

/** @type {Record<string, Record<string, string> | undefined>} */
const WORDS = {
  de: {
    "Loading…": "Wird geladen …",
    "Loading Netsplit…": "Netsplit wird geladen …",
    "Netsplit could not start. Reload the page; if that does not help, your connection or a browser extension may block a file it needs.":
      "Netsplit konnte nicht starten. Lade die Seite neu; hilft das nicht, blockiert vielleicht deine Verbindung oder eine Browser-Erweiterung eine Datei, die es braucht.",
    "Netsplit could not start: this browser has no WebAssembly. Any current Firefox, Chrome, Edge or Safari has.":
      "Netsplit konnte nicht starten: Dieser Browser hat kein WebAssembly. Jeder aktuelle Firefox, Chrome, Edge oder Safari hat es.",
    "A new version is ready.": "Eine neue Version ist da.",
    "Close the other tabs of Netsplit first, or use it next time.": "Schließe zuerst die anderen Tabs von Netsplit, oder nutze sie beim nächsten Mal.",
    "Reload": "Neu laden",
    "Later": "Später",
    "Open Netsplit": "Netsplit öffnen",
    "Open this run": "Diesen Lauf öffnen",
    "Play": "Abspielen",
    "Reload the page": "Seite neu laden",
    "All labs": "Alle Labore",
    "Sorry, Netsplit itself has crashed. Reload the page to carry on where you left off.":
      "Leider ist Netsplit selbst abgestürzt. Lade die Seite neu, dann machst du dort weiter, wo du warst.",
    "A part of Netsplit could not be loaded, probably because the site has been updated. Reload the page.":
      "Ein Teil von Netsplit konnte nicht geladen werden, wohl weil die Website aktualisiert wurde. Lade die Seite neu.",
    "This figure hadn't loaded yet. Print the page again to include it.": "Diese Abbildung war noch nicht geladen. Drucke die Seite noch einmal.",
    "Something in Netsplit broke. That is our mistake. Reload the page to go on.":
      "In Netsplit ist etwas kaputtgegangen. Das ist unser Fehler. Lade die Seite neu, um weiterzumachen.",
  },
};

// The `localStorage` key for the reader's chosen language (src/page/header/language.rs).
const CHOSEN = "netsplit.language";

/**
 * Returns the code of the first supported language among `tags` (such as `de-AT`), falling back to English.
 * @param {(string | null | undefined)[]} tags
 */
export function best(tags) {
  const codes = tags.map((tag) => (tag ?? "").toLowerCase().split("-")[0]);
  return codes.find((code) => code === "en" || Object.hasOwn(WORDS, code)) ?? "en";
}

// Returns the page's language, taken from the address (`?lang=de`), the reader's saved choice or the browser's preferences, in that order.
export function wanted() {
  const asked = new URLSearchParams(location.search).get("lang");
  return best([asked, chosen(), ...navigator.languages]);
}

// In a sandboxed page, even accessing `localStorage` throws.
function chosen() {
  try {
    return localStorage.getItem(CHOSEN);
  } catch {
    return null;
  }
}

/**
 * Translates `text` into `language`, falling back to the original.
 * @param {string} text
 * @param {string} language
 */
export function say(text, language) {
  return WORDS[language]?.[text] ?? text;
}
