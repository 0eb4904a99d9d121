// What our pages have, beyond what TypeScript knows about every window.

interface Document {
  /** Every page that runs the program has this element. */
  getElementById(id: "app"): HTMLElement;
}

/** The data of `<meta name="netsplit">` (xtask/src/page.rs). Trunk writes only the first two names. */
type BuildNames = { module: string; wasm: string; labs?: string; offline?: string };

interface Navigator {
  /** Only Chromium has this. */
  readonly connection?: { saveData: boolean };
}

interface WindowEventMap {
  /** The program has panicked (src/platform/panic.rs). */
  "netsplit-broke": CustomEvent<string>;
  /** The server no longer has one of this version's files. */
  "netsplit-outdated": Event;
}

interface Window {
  /** The slide deck, if the page uses reveal.js. */
  Reveal?: { getPreviousSlide?(): Element | undefined };
}
