// Starts the WebAssembly module. A file of its own because the Content-Security-Policy forbids inline scripts;
// the build leaves the names of the hashed files in <meta name="netsplit"> (xtask/src/page.rs, Trunk.toml).

import { say, wanted } from "./words.js";

restrict();

const embedded = new URLSearchParams(location.search).has("embed");

// Before the first paint, so that a dark room stays dark: what the reader chose, else what the system prefers, as src/page/theme.rs.
document.documentElement.dataset.theme ??= (embedded ? null : chosenTheme()) ?? (matchMedia("(prefers-color-scheme: dark)").matches ? "dark" : "light");

// A sandboxed page may not even ask.
function chosenTheme() {
  try { return localStorage.getItem("netsplit.theme"); } catch { return null; }
}

const language = wanted();
document.documentElement.lang = language;
document.getElementById("boot").textContent = say("Loading Netsplit…", language);

const names = document.querySelector('meta[name="netsplit"]').dataset;
// In a frame a finger asks first (frame.js). Trunk's page has no parts.
if (names.parts && (!embedded || matchMedia("(pointer: fine)").matches)) expect();
const compiled = embedded || compile();
const keeper = offlineKeeper();

// A version that was fetched during an earlier visit comes into force before this page begins, if no other is open. The
// browser lets it only when this script does not hold up the page any more.
const waiting = await waitingVersion();
const begun = waiting ? take(waiting, 2_000).then(begin) : begin();
// Only a picture: what breaks there breaks nothing else.
if (!embedded) picture().catch(() => {});
if (!waiting) await begun;

// From here on only files of this site are loaded. The policy names it by its address: in a sandboxed frame, whose own
// origin is none, `'self'` is nobody in WebKit. Until now there was nothing here but index.html.
function restrict() {
  const { origin } = location;
  const policy = document.createElement("meta");
  policy.httpEquiv = "Content-Security-Policy";
  policy.content = `default-src ${origin}; script-src ${origin} 'wasm-unsafe-eval'; style-src ${origin}; img-src ${origin} data: blob:`;
  document.head.append(policy);
}

// Asks at once for the parts that this address needs first: the module would ask for them only when it runs. A lab's part is called
// as the lab in its address, its texts in other languages as its protocol's folder: where these differ, they come later. The first page shows
// the first lab.
function expect() {
  const [page] = location.hash.replace(/^#?\/?/, "").split(/[/?]/);
  const labs = names.labs.split(" ");
  // What labs have in common is in the main module if the first one needs it, else in these files (xtask/src/modules.rs).
  const common = labs.indexOf(page) > 0 ? ["labs", "shared"] : [];
  const wanted = (page === "" ? ["catalogue", labs[0]] : [page, ...common]).map((name) => name.replaceAll("-", "_"));
  const known = names.parts.split(" ");
  const own = wanted.flatMap((part) => [part, `${language}_${part}`]);
  for (const part of [`${language}_page`, ...own].filter((part) => known.includes(part))) {
    const link = document.createElement("link");
    [link.rel, link.as, link.crossOrigin, link.href] = ["preload", "fetch", "anonymous", names.wasm.replace("_bg.wasm", `-${part}.wasm`)];
    document.head.append(link);
  }
}

// The frame of a lab's page, with a picture of its first instant, until the live one stands there. Where the address changes the
// lab, the frame alone.
async function picture() {
  const [lab, query = ""] = location.hash.replace(/^#?\/?/, "").split("?");
  if (!names.labs?.split(" ").includes(lab)) return;
  const still = document.getElementById("frame").content.firstElementChild.cloneNode(true);
  const app = document.getElementById("app");
  still.querySelector(".transport").textContent = document.getElementById("boot")?.textContent ?? "";
  app.after(still);
  // Whoever goes elsewhere meanwhile is not to look at it.
  addEventListener("hashchange", () => still.remove(), { once: true });
  const stands = new MutationObserver(() => {
    if (!app.querySelector("[data-node], canvas, [role=alert]")) return;
    still.remove();
    stands.disconnect();
  });
  stands.observe(app, { childList: true, subtree: true, attributeFilter: ["role"] });
  if (query !== "") return;
  const shape = innerWidth < innerHeight ? "tall" : "wide";
  const answer = await fetch(new URL(`stills/${lab}-${shape}.svg`, document.baseURI));
  if (!answer.ok) return;
  const drawing = new DOMParser().parseFromString(await answer.text(), "image/svg+xml").documentElement;
  if (drawing.localName === "svg") still.querySelector(".stage-view").append(drawing);
}

// Compiles the module while it comes. Where that can't be, because the server does not say what it is, its own script knows a way.
async function compile() {
  const address = new URL(names.wasm, document.baseURI);
  try { return await WebAssembly.compileStreaming(fetch(address)); } catch { return address; }
}

async function begin() {
  try {
    if (embedded) {
      const { run } = await import(new URL("frame.js", document.baseURI));
      return await run();
    }
    const { default: init, start } = await import(new URL(names.module, document.baseURI));
    await init({ module_or_path: await compiled });
    await start(document.getElementById("app"), language);
  } catch (error) {
    explain(error);
    throw error;
  }
  whenIdle(() => keep().catch((error) => console.warn(`Netsplit will not work offline: ${error}`)));
}

// Only while the loading message is still there: once the page is up it tells of its own errors.
function explain(error) {
  const place = document.getElementById("boot");
  if (!place) return;
  const supported = typeof WebAssembly === "object";
  place.setAttribute("role", "alert");
  place.textContent = supported
    ? `${say("Netsplit could not start. Reload the page; if that does not help, your connection or a browser extension may block a file it needs.", language)} (${error})`
    : say("Netsplit could not start: this browser has no WebAssembly. Any current Firefox, Chrome, Edge or Safari has.", language);
}

// The card that a panic leaves behind (src/platform/panic.rs) cannot count on the module any more.
document.addEventListener("click", (event) => {
  const link = event.target.closest?.("[data-reload]");
  if (!link) return;
  event.preventDefault();
  location.href = link.href;
  location.reload();
});

// Offline (static/sw.js). Nothing is kept for a frame in another page, nor where the build made no version to keep.
function offlineKeeper() {
  const wanted = names.offline && window.top === window && !embedded;
  // A sandboxed page may not even ask.
  try { return wanted ? navigator.serviceWorker : undefined; } catch { return undefined; }
}

async function waitingVersion() {
  const registration = keeper?.controller && (await keeper.getRegistration().catch(() => null));
  return registration?.waiting;
}

// Asks a waiting version to come into force; then the page reloads. False when other pages still need the old one, or when
// nothing has happened for a while. If it comes into force after that all the same, the old one's files are gone. For `patience`
// ms more the others may go: the page that was left for this one is counted as open for a moment.
async function take(waiting, patience = 0) {
  const { port1, port2 } = new MessageChannel();
  const answer = new Promise((resolve) => { port1.onmessage = ({ data }) => resolve(data); });
  const tooLate = new Promise((resolve) => setTimeout(resolve, 3_000, false));
  keeper.addEventListener("controllerchange", () => location.reload(), { once: true });
  waiting.postMessage({ take: true, patience }, [port2]);
  return (await Promise.race([answer, tooLate])) && tooLate;
}

async function keep() {
  if (!keeper) return;
  const registration = await keeper.register("sw.js", { updateViaCache: "none" });
  keeper.ready.then(() => { document.documentElement.dataset.offline = "ready"; });
  watch(registration.waiting ?? registration.installing);
  registration.addEventListener("updatefound", () => watch(registration.installing));
  if (keeper.controller) await registration.update();
  else (await keeper.ready).active.postMessage({ claim: names.offline, loaded: styleSheets() });
}

function styleSheets() {
  return [...document.querySelectorAll("link[rel=stylesheet]")].map((link) => link.getAttribute("href"));
}

// Says when a newer version is ready.
function watch(worker) {
  if (!worker || !keeper.controller) return;
  const look = () => { if (worker.state === "installed") announce(worker); };
  worker.addEventListener("statechange", look);
  look();
}

function announce(worker) {
  if (document.querySelector(".fresh")) return;
  const [notice, words] = [document.createElement("div"), document.createElement("span")];
  notice.className = "fresh";
  words.role = "status";
  const button = (label, act) => {
    const button = document.createElement("button");
    [button.className, button.textContent, button.onclick] = ["btn", label, act];
    return button;
  };
  const reload = async () => {
    if (!(await take(worker))) words.textContent = say("Close the other tabs of Netsplit first, or use it next time.", language);
  };
  notice.append(words, button(say("Reload", language), reload), button(say("Later", language), () => notice.remove()));
  document.body.append(notice);
  words.textContent = say("A new version is ready.", language);
}

function whenIdle(act) {
  const later = () => setTimeout(act, 1_000);
  if (window.requestIdleCallback) requestIdleCallback(later, { timeout: 5_000 });
  else later();
}
