// Adds our font to the document. boot.js and netsplit.js import this file after the first frame, so that the font never delays it.

// A shadow tree can't have fonts of its own. Under a private name, the font leaves a host page's text alone (`--sans` in style.css).
const FAMILY = "Netsplit Inter";

// Fetching the bytes, instead of naming a URL, needs no `font-src` in a host page's Content-Security-Policy.
const answer = await fetch(new URL("inter.woff2", import.meta.url));
if (answer.ok) document.fonts.add(await new FontFace(FAMILY, await answer.arrayBuffer(), { weight: "400 700" }).load());
