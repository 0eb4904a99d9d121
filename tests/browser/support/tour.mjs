// A smoke test for every engine: visits the labs, pages and dialogs, and checks that runs match the native ones. It needs only `open(url)`,
// `screenshot()` and `run(script, …values)`, which every driver supports. The other test files go into detail.
import assert from "node:assert/strict";
import { readFileSync } from "node:fs";
import { after, test } from "node:test";
import { setTimeout as sleep } from "node:timers/promises";
import { LIMIT, PATIENCE, THOROUGH, sample } from "./browser.mjs";
import { dropInPage, hostileModule, withoutGo } from "./modules.mjs";
import { native } from "./native.mjs";
import { MISTAKES, explanations, inStart, samples, wrongExplanations } from "./playground.mjs";
import { SAVE, onDisk } from "./saved-file.mjs";
import { serve } from "../../../xtask/scripts/server.mjs";

// The pages other than labs, each with a selector that matches once the page has loaded.
const PAGES = [
  ["#/", "[data-topic]"],
  ["#/lessons", "[data-lesson]"],
  ["#/summaries?topics=time", "[data-summary]"],
  ["#/course/first?week=2", "[data-week]"],
  ["#/glossary", "dl, main dt, main h2"],
  ["#/lesson/leader-election", "[data-lesson][data-step]"],
  ["#/print/leader-election", "main svg"],
  ["#/notes/nobody", "[data-notes]"],
  ["#/compare?left=raft&comparison=prevote", ":has([data-lab]) ~ * [data-lab], [data-lab] ~ [data-lab]"],
  ["#/gossip?nodes=1000", "canvas"],
  ["#/split", "table[aria-busy=false]"],
  ["#/systems", "[data-system]"],
  ["#/practice/consistency?level=3&seed=1", "[data-part] input"],
  ["#/open?from=own_runs/course.log", "[data-finding]"],
  ["#/m/nothing", "[role=alert]"],
];

// Each dialog of a lab, with the keys and button names that open it.
const DIALOGS = {
  Shortcuts: ["?"],
  "Split the network": ["p"],
  Write: ["w"],
  "Share this moment": ["s"],
  Embed: ["s", "Embed…"],
  Animation: ["s", "Animation…"],
  Export: ["s", "Export…"],
  Compare: ["Break it", "Comparisons and experiments", "Compare…"],
  "Run experiments": ["Run experiments"],
  "Set the clock": ["1", "Set clock…"],
};

const LAB_MS = 5_000;

// Installs the tour's helpers in the page. The functions below also run in the page, and need these helpers.
function prepare(patience) {
  const complaints = [];
  addEventListener("error", ({ message }) => complaints.push(message));
  addEventListener("unhandledrejection", ({ reason }) => complaints.push(String(reason)));
  document.addEventListener("securitypolicyviolation", ({ violatedDirective, blockedURI }) => complaints.push(`${violatedDirective} blocked ${blockedURI}`));
  const { error } = console;
  console.error = (...words) => {
    complaints.push(words.join(" "));
    error(...words);
  };
  // Polls `ask` until it returns a truthy value, and returns that value.
  const until = async (what, ask) => {
    for (const end = performance.now() + patience; ;) {
      const answer = ask();
      if (answer) return answer;
      if (performance.now() > end) throw new Error(`never happened: ${what}; the page says: ${document.body.innerText.slice(0, 300)}`);
      await new Promise((resolve) => setTimeout(resolve, 20));
    }
  };
  const shown = (element) => element.checkVisibility({ visibilityProperty: true });
  const loaded = () => ![...document.querySelectorAll("#boot, .loading")].some(shown);
  // Navigates to a route. Returns a function that checks whether the new page has replaced the old one.
  const go = (route) => {
    const before = document.querySelector("#app > *");
    location.hash = route;
    return () => loaded() && !before.isConnected;
  };
  const button = (name) =>
    [...document.querySelectorAll("button, summary")].find(
      (button) => shown(button) && !button.disabled && [button.getAttribute("aria-label"), button.textContent].includes(name),
    );
  globalThis.tour = { complaints, until, shown, loaded, go, button };
}

async function visit([route, sign]) {
  const { until, go, complaints } = globalThis.tour;
  const there = go(route);
  await until(`${sign} on ${route}`, () => there() && document.querySelector(sign));
  return complaints.splice(0);
}

async function drop(text) {
  const { until, complaints } = globalThis.tour;
  const dataTransfer = new DataTransfer();
  dataTransfer.items.add(new File([text], "mine.log"));
  document.querySelector("main").dispatchEvent(new DragEvent("drop", { dataTransfer, bubbles: true, cancelable: true }));
  await until("a finding", () => document.querySelector("[data-finding=two-leaders]"));
  return complaints.splice(0);
}

// Waits for a module's error, and rewinds, because the command line prints no digest for a halted run.
async function halted() {
  const { until, button, complaints } = globalThis.tour;
  const alert = await until("the module's error", () => document.querySelector(".program-halt"));
  const text = alert.textContent;
  button("Rewind").click();
  const digest = await until("a digest", () => !alert.isConnected && document.querySelector("[data-lab]").dataset.digest);
  // The address follows the run after a moment.
  await new Promise((resolve) => setTimeout(resolve, 1_500));
  return { text, digest, link: location.hash, complaints: complaints.splice(0) };
}

async function follow(link, digest) {
  const { until, shown, loaded, go, complaints } = globalThis.tour;
  const there = go(link);
  const lab = () => document.querySelector("[data-lab]")?.dataset ?? {};
  await until(`the digest ${digest}`, () => there() && lab().digest === digest).catch((error) => {
    throw new Error(`${error.message}\n${JSON.stringify(lab())}`);
  });
  for (const tab of [...document.querySelectorAll("[role=tab]")].filter(shown)) {
    tab.click();
    await until(`the panel ${tab.textContent}`, () => loaded() && tab.getAttribute("aria-selected") === "true");
  }
  return complaints.splice(0);
}

async function opened(title, steps) {
  const { until, button, complaints } = globalThis.tour;
  const lab = await until("a lab", () => document.querySelector("[data-lab]"));
  // A selection's action is in its menu if it doesn't fit in the row.
  const openMenu = () => document.querySelector("[role=toolbar] [aria-expanded=false]")?.click();
  for (const step of steps) {
    if (step.length > 1) (await until(`the button ${step}`, () => button(step) ?? openMenu())).click();
    else {
      lab.focus();
      lab.dispatchEvent(new KeyboardEvent("keydown", { key: step, code: step === "1" ? "Digit1" : "", bubbles: true, cancelable: true }));
    }
  }
  await until(`the dialog ${title}`, () => document.querySelector("dialog[open] h2")?.textContent === title);
  document.querySelector("dialog[open] .dialog-head button").click();
  await until("it is closed", () => !document.querySelector("dialog"));
  return complaints.splice(0);
}

// Saves the current moment and returns the file's text. It intercepts the download, which these drivers wouldn't report.
async function saved(label) {
  const { until, button } = globalThis.tour;
  let file;
  URL.createObjectURL = (blob) => {
    file = blob;
    return "";
  };
  HTMLAnchorElement.prototype.click = () => {};
  for (const name of ["Share this moment", label]) (await until(`the button ${name}`, () => button(name))).click();
  return (await until("the file is saved", () => file)).text();
}

async function showsDigest(digest) {
  await globalThis.tour.until(`the digest ${digest}`, () => document.querySelector("[data-lab]:not([aria-busy])")?.dataset.digest === digest);
}

// Tries to load a script from another origin, and returns the errors that the page reports.
async function stranger(url) {
  const { until, complaints } = globalThis.tour;
  document.head.append(Object.assign(document.createElement("script"), { src: url }));
  await until("the script is refused", () => complaints.length > 0);
  return complaints.splice(0);
}

// A host page that keeps its frame's first `ready` or `error` message.
const framed = (sandbox, src) => `<!doctype html><title>Host</title><link rel="icon" href="data:,">
  <script>addEventListener("message", ({ data }) => { if (["ready", "error"].includes(data.type)) globalThis.told ??= data; });</script>
  <iframe ${sandbox} src="${src}" width="700" height="420"></iframe>`;

// Waits for the message that the host page at `path` keeps. This polls, because WebKit's driver can lose a script's result while a page or
// one of its frames is still loading.
async function heard(browser, path) {
  const read = (path) => (location.pathname === path && globalThis.told) || null;
  let failure = new Error("the frame sent no message");
  for (const end = Date.now() + PATIENCE; Date.now() < end; await sleep(100)) {
    const told = await browser.run(read, path).catch((error) => void (failure = error));
    if (told) return told;
  }
  throw failure;
}

// Defines the tour's tests, named after `engine`, for the browser that `launch` starts. If `missing` gives a reason, they are skipped.
// Covers the page with a picture.
async function showImage(svg) {
  const image = Object.assign(new Image(), { src: `data:image/svg+xml,${encodeURIComponent(svg)}` });
  Object.assign(image.style, { position: "fixed", inset: 0, width: "100vw", height: "100vh", background: "white", zIndex: 100 });
  document.body.append(image);
  await image.decode();
}

export function tour(engine, launch, missing) {
  let browser, server;
  const hosts = {};
  const stop = (name, body, skip) => test(`${engine}: ${name}`, { skip: missing || skip, timeout: LIMIT }, body);
  const home = async () => {
    if (browser) return;
    // Send no CSP header: in a sandboxed frame, WebKit loads nothing under a header with 'self'. The page's own policy still applies.
    server = await serve({ hostPages: hosts, policy: null });
    browser = await launch();
    await browser.open(`${server.url}/`);
    await browser.run(prepare, PATIENCE);
  };
  after(async () => {
    await browser?.close();
    await server?.close();
  });

  // Chromium plays every lab; Firefox and WebKit take different samples.
  const labs = missing ? [] : sample(native("list"), 8, engine === "Firefox" ? 0 : 5);
  for (const { id, scenarios } of labs) {
    stop(`${id} runs as it does natively`, async () => {
      await home();
      const { link, digest } = native("run", id, "--scenario", scenarios[0].id, "--until", `${LAB_MS}ms`);
      assert.deepEqual(await browser.run(follow, link, digest), []);
    });
  }
  if (THOROUGH)
    stop("the playground runs and stops code as it does natively", async () => {
      await home();
      for (const id of samples("example")) {
        const { link, digest } = native("run", `#/playground?example=${id}`, "--until", "1s");
        assert.deepEqual(await browser.run(follow, link, digest), [], id);
      }
      const harmless = MISTAKES.filter(([words]) => words === "!")
        .slice(-2)
        .map(([, code]) => code)
        .join(" ");
      const { link, digest } = native("run", `#/playground?code=${encodeURIComponent(inStart(harmless))}`, "--until", "1s");
      assert.deepEqual(await browser.run(follow, link, digest), []);
      assert.deepEqual(
        wrongExplanations(
          await browser.run(
            explanations,
            MISTAKES.map(([, code]) => inStart(code)),
          ),
        ),
        [],
      );
    });
  for (const page of PAGES) {
    stop(`the page ${page[0]} opens without errors`, async () => {
      await home();
      assert.deepEqual(await browser.run(visit, page), []);
    });
  }
  stop("an animated SVG plays inside an image", async () => {
    await home();
    await browser.run(showImage, readFileSync(new URL("../../../docs/pictures/raft.svg", import.meta.url), "utf8"));
    const seen = new Set();
    for (const end = Date.now() + PATIENCE; seen.size < 4;) {
      assert.ok(Date.now() < end, "the picture stands still");
      seen.add((await browser.screenshot()).toString("base64"));
    }
    await browser.run(() => document.querySelector("body > img").remove());
  });
  stop("a dropped log opens", async () => {
    await home();
    await browser.run(visit, ["#/lessons", "[data-lesson]"]);
    assert.deepEqual(await browser.run(drop, "000010 LEAD S0 became leader T1\n000020 LEAD S1 became leader T1\n"), []);
  });
  const dropsModule = async () => {
    await home();
    await browser.run(visit, ["#/lessons", "[data-lesson]"]);
    const module = hostileModule("recursion");
    await browser.run(dropInPage, [readFileSync(module).toString("base64"), "echo.wasm"]);
    const { text, digest, link, complaints } = await browser.run(halted);
    assert.match(text, /nested too deeply/);
    assert.deepEqual([digest, complaints], [native("run", link, "--bin", module).digest, []]);
  };
  if (THOROUGH) stop("a dropped module runs as it does natively, and its endless recursion is stopped", dropsModule, withoutGo());
  stop("nine lab dialogs open and close without errors", async () => {
    await home();
    await browser.run(visit, ["#/raft?seed=7", "[data-lab] [data-node]"]);
    for (const [title, steps] of Object.entries(DIALOGS)) assert.deepEqual(await browser.run(opened, title, steps), [], title);
  });
  stop("the CSP blocks a script from another origin", async () => {
    await home();
    const url = server.url.replace("127.0.0.1", "localhost");
    const [told] = await browser.run(stranger, `${url}/worker.js`);
    assert.match(told, /script-src.* blocked http:\/\/localhost/);
  });
  if (THOROUGH)
    stop("a saved file runs from a disk with the same digest as the site", async () => {
      await home();
      const { link, digest } = native("run", "raft", "--seed", "7", "--until", `${LAB_MS}ms`);
      await browser.run(follow, link, digest);
      await browser.open(onDisk(await browser.run(saved, SAVE)));
      await browser.run(prepare, PATIENCE);
      await browser.run(showsDigest, digest);
      assert.deepEqual(await browser.run(opened, "Split the network", ["p"]), []);
    });
  for (const sandbox of ["", 'sandbox="allow-scripts"']) {
    stop(`an iframe ${sandbox || "without a sandbox"} reports the same time and event count as the native run`, async () => {
      await home();
      const { link, events } = native("run", "raft", "--seed", "7", "--until", `${LAB_MS}ms`);
      const path = sandbox ? "/sandboxed.html" : "/host.html";
      hosts[path] = framed(sandbox, `/?embed${link}`);
      await browser.open(server.url + path);
      const told = await heard(browser, path);
      assert.deepEqual([told.type, told.time, told.events], ["ready", LAB_MS, events], told.message);
    });
  }
}
