// Runs a single lab inside an <iframe src="…/?embed#/raft"> and exchanges messages with the host page, as described in docs/embedding.md.
// boot.js loads this file when the address has `?embed`.
import {
  autoplayOf,
  explainCrash,
  explainFailure,
  hasOwnLook,
  isOn,
  isSparing,
  labOf,
  load,
  makeRoomForTable,
  mount,
  onCrash,
  onPrint,
  pictureOf,
  slides,
  text,
  titleOf,
  usualHeight,
} from "./netsplit.js";
import { say, wanted } from "./words.js";

/** @import { Engine } from "netsplit-web" */

const VERSION = 1;
const HOME = new URL("./", import.meta.url).href;
const language = wanted();
const host = window.parent === window ? null : window.parent;

/** @param {string} name */
const asked = (name) => new URLSearchParams(location.search).get(name);

/** @type {Engine | undefined} */
let engine;
/** @type {(() => Promise<void>) | undefined} */
let wake; // begins what is a picture so far
let turn = 0;
// Whether any part of the frame is visible in the host page.
let seen = true;
// A deck can hide a slide without moving it out of view.
let isOffSlide = false;
/** @type {Promise<void> | undefined} */
let opening; // resolves once the address has been opened
/** @type {number | undefined} */
let askedHeight;
// The height that shows the whole table, if that is below the stage.
let tableHeight = 0;

const isSlide = isOn(asked("slide"));
const rest = () => engine?.rest(!seen || isOffSlide);
// Below this width in pixels, a picture is arranged for a phone.
const PHONE_WIDTH = 480;

/**
 * Posts a message to the host page. Any origin is allowed, so messages must contain only public information.
 * @param {string} type
 * @param {object} detail
 */
function tell(type, detail) {
  host?.postMessage({ netsplit: VERSION, type, ...detail }, "*");
}

export async function run() {
  theme(asked("theme"));
  addEventListener("message", hear);
  addEventListener("hashchange", () => (opening = open()));
  addEventListener("resize", () => neededHeight() !== askedHeight && askForHeight());
  new IntersectionObserver((entries) => {
    seen = entries[entries.length - 1].isIntersecting;
    rest();
  }).observe(document.documentElement);
  onCrash((why) => {
    // A panic ends in a trap, which has less to say.
    const place = /** @type {HTMLElement | null} */ (document.querySelector(".app"));
    if (place) refuse(...explainCrash(why, place, location.hash, language));
  });
  const onScreen = document.documentElement.dataset.theme ?? null;
  onPrint((isPrinting) => theme(isPrinting ? "light" : onScreen));
  opening = open();
  // If the script is missing, the lab says so when it starts.
  if (isSlide) slides().then(joinDeck, () => {});
  await opening;
}

/** @param {typeof import("./slide.js")} script */
function joinDeck({ figureOf, joinFromFrame }) {
  const started = async () => {
    await opening;
    await wake?.();
    return readyEngine();
  };
  /** @param {boolean} isShown */
  const show = (isShown) => {
    isOffSlide = !isShown;
    rest();
  };
  joinFromFrame(figureOf(started, show));
}

const neededHeight = () =>
  Number.parseInt(asked("height") ?? "", 10) ||
  Math.max(tableHeight, usualHeight(asked, /^#?\/?lesson\b/.test(location.hash), innerWidth < PHONE_WIDTH, /lesson\?text=/.test(location.hash)));

// One message serves both netsplit.js and Canvas, which looks only at `subject` and `height`. A slide has no room to give.
function askForHeight() {
  askedHeight = neededHeight();
  if (!isSlide && asked("height") !== "off") tell("height", { subject: "lti.frameResize", height: askedHeight });
}

// Starts the lab. In data-saver mode, and on a touch device if the lab has a poster, waits for the reader instead.
async function open() {
  const mine = ++turn;
  tableHeight = 0;
  askForHeight();
  engine?.end();
  engine = wake = undefined;
  const place = document.createElement("div");
  place.className = "app";
  document.getElementById("app").replaceChildren(place);
  if (!isSparing(true) || autoplayOf(asked)) return begin(mine, place);
  /** @type {Promise<void> | undefined} */
  let begun;
  wake = () => (begun ??= begin(mine, place));
  picture(place, wake);
}

/**
 * @param {number} mine
 * @param {HTMLElement} place
 */
async function begin(mine, place) {
  try {
    await load(location.hash.match(/[\w-]+/)?.[0], language);
    if (mine !== turn) return;
    place.replaceChildren();
    const opened = await mount(place, location.hash, language, asked, (type, detail) => mine === turn && heard(type, detail));
    if (mine !== turn) return opened.end();
    engine = opened;
    engine.speak(true);
    rest();
    makeRoomForTable(place, asked, (height) => {
      tableHeight = height;
      if (neededHeight() !== askedHeight) askForHeight();
    });
    // The host's script might have missed the first request.
    askForHeight();
    tell("ready", engine.state());
  } catch (error) {
    if (mine === turn) refuse(...explainFailure(error, language));
  }
}

/**
 * Shows the lab's placeholder image with a Play button, as <netsplit-lab> does.
 * @param {HTMLElement} place
 * @param {() => Promise<void>} wake
 */
function picture(place, wake) {
  const [page, query = ""] = location.hash.replace(/^#?\/?/, "").split("?");
  const [lab, id] = page.split("/");
  const still = document.createElement("div");
  const [drawing, button] = [document.createElement("img"), document.createElement("button")];
  still.className = "embed-still";
  /** @param {string | undefined} lab */
  const draw = (lab) => {
    const address = pictureOf(lab, document.documentElement.dataset.theme, innerWidth);
    if (address && !hasOwnLook(asked, location.hash)) still.prepend(Object.assign(drawing, { src: address, alt: "" }));
    else if (!isSparing(false)) wake();
  };
  button.textContent = say("Play", language);
  still.append(button);
  const isLesson = lab === "lesson";
  if (isLesson) labOf(id ?? new URLSearchParams(query).get("from") ?? "").then(draw, () => draw(undefined));
  else if (lab === "playground")
    codeOf(new URLSearchParams(query)).then(
      (code) => still.prepend(title(code)),
      () => {},
    );
  else draw(lab);
  still.addEventListener(
    "click",
    async () => {
      [button.disabled, button.textContent] = [true, say("Loading…", language)];
      await wake();
      // A lesson controls its own playback.
      if (!isLesson) await engine?.ask("play", false);
    },
    { once: true },
  );
  place.append(still);
}

/** @param {string} code */
const title = (code) => Object.assign(document.createElement("p"), { textContent: titleOf(code) });

/**
 * Returns the protocol source that the address contains or links to. Like the lab itself, this never fetches from another origin.
 * @param {URLSearchParams} query
 */
async function codeOf(query) {
  const file = new URL(query.get("from") ?? "about:blank", HOME);
  return file.origin === location.origin ? text(file) : (query.get("code") ?? "");
}

/**
 * @param {string} type
 * @param {object} detail
 */
function heard(type, detail) {
  if (type === "milestone") tell("story", detail);
  tell(type, detail);
}

/** @param {string | null} wanted */
function theme(wanted) {
  if (wanted === "light" || wanted === "dark") document.documentElement.dataset.theme = wanted;
}

/**
 * Replaces the lab with an error message and a remedy, or else a link to the full site.
 * @param {string} why
 * @param {Element} [remedy]
 */
function refuse(why, remedy) {
  turn += 1;
  engine = wake = undefined;
  const words = document.createElement("p");
  words.className = "embed-refusal";
  words.setAttribute("role", "alert");
  words.textContent = `${why}\n`;
  const link = document.createElement("a");
  Object.assign(link, { href: HOME, target: "_blank", rel: "noopener", textContent: say("Open Netsplit", language) });
  words.append(remedy ?? link);
  document.getElementById("app").replaceChildren(words);
  tell("error", { message: why });
}

/**
 * The handlers for messages from the host page, by type. Each validates its own arguments.
 * @type {Record<string, (message: Record<string, unknown>) => Promise<object | void>>}
 */
const ASKED = {
  play: () => ask("play"),
  pause: () => ask("pause"),
  seek: ({ time }) => (Number.isFinite(time) ? ask(`seek ${time}`) : wrong("`time` should be a number: ms of simulated time")),
  input: ({ line, waits }) =>
    typeof line === "string" && line.length <= 500 ? ask(line, waits === true) : wrong("`line` should be a text of at most 500 characters"),
  link: () => settled.then(() => ({ link: readyEngine().link() })),
  state: () => settled.then(() => readyEngine().state()),
};

// Resolves when the last command has finished, so that a query can't overtake a slow command.
let settled = Promise.resolve();

// The address can change, or the lab can fail, while a query waits for its turn.
const readyEngine = () => engine ?? wrong("the lab is not ready yet: wait for its message `ready`");

/** @param {string} line */
function ask(line, waits = false) {
  const done = readyEngine().ask(line, waits);
  if (!waits) settled = done.catch(() => {});
  return done;
}

/**
 * @param {string} why
 * @returns {never}
 */
function wrong(why) {
  throw new Error(why);
}

/** @param {MessageEvent<Record<string, unknown> | null>} event */
async function hear({ source, data }) {
  // Ignore messages that don't come from the host page or aren't meant for Netsplit.
  if (!host || source !== host || typeof data !== "object" || data === null || !("netsplit" in data)) return;
  const { netsplit, type, id } = data;
  const known = typeof id === "string" || typeof id === "number" ? { id } : {};
  try {
    if (netsplit !== VERSION) wrong(`\`netsplit\` should be ${VERSION}, the version of these messages`);
    if (typeof type !== "string" || !Object.hasOwn(ASKED, type)) wrong(`\`type\` should be one of ${Object.keys(ASKED).join(", ")}`);
    if (!engine) await wake?.();
    const answer = await ASKED[type](data);
    if ("id" in known) tell("answer", { ...known, ...answer });
  } catch (error) {
    tell("error", { ...known, message: error instanceof Error ? error.message : String(error) });
  }
}
