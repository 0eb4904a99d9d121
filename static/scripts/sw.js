// The service worker, which caches one complete version of Netsplit for offline use. `cargo xtask build` fills in the two constants below
// with the version and each file's content hash (xtask/src/offline.rs).
const VERSION = "";
/** @type {Record<string, string>} */
const FILES = {};

// Include the scope, because another copy of Netsplit could be on the same origin under a different path.
const PREFIX = `netsplit ${registration.scope} `;
const NAME = PREFIX + VERSION;

// A version is installed only once it is complete. Each file is checked against its hash, so the install fails if a newer version is deployed
// during the download. The files that arrived stay in the cache, and the next visit fetches only the rest.
addEventListener("install", (event) => event.waitUntil(fetchAll()));

// Exercises, the playground, the log viewer and the sandbox for modules are large, so only their users cache them. `word`
// matches a feature's file names, `borrows` those that it needs from other features, `address` matches its routes, and `file` is in an older
// cache if the feature was used before.
const OPTIONAL = [
  { word: "practice", address: /#\/(practice|exam|homework|mark|course\b)/, file: "practice.css" },
  { word: "playground", address: /#\/playground/, file: "playground/playground.css" },
  { word: "own_runs", address: /#\/(code|open)/, file: "own_runs.css" },
  { word: "programs", borrows: /(_common|_own_runs)\.wasm$/, file: "programs.css" },
];
/**
 * A guide can have a feature's name, but Find leads to it offline too.
 * @param {string} path
 */
const isReading = (path) => /^(chapters|guides)\//.test(path);
/** @param {string} path */
const isOptional = (path) => !isReading(path) && OPTIONAL.some(({ word }) => path.includes(word));
/**
 * @param {typeof OPTIONAL} features
 * @param {string} path
 */
const isNeededBy = (features, path) => features.some(({ word, borrows }) => path.includes(word) || borrows?.test(path));

// Returns the optional features that the reader has used. An address doesn't always reveal this, so a page without a
// worker also reports its loaded files (see `claim`).
async function usedFeatures() {
  const open = await clients.matchAll({ type: "window", includeUncontrolled: true });
  /** @param {(typeof OPTIONAL)[number]} feature */
  const isUsed = async ({ address, file }) => open.some(({ url }) => address?.test(url)) || Boolean(await caches.match(file, { ignoreVary: true }));
  const used = await Promise.all(OPTIONAL.map(isUsed));
  return OPTIONAL.filter((_, index) => used[index]);
}

async function fetchAll() {
  const cache = await caches.open(NAME);
  const used = await usedFeatures();
  const paths = Object.keys(FILES).filter((path) => !isOptional(path) || isNeededBy(used, path));
  // The chapters and the guides come last, so that they never compete with a lab that is still loading.
  for (const group of [paths.filter((path) => !isReading(path)), paths.filter(isReading)]) {
    await Promise.all(group.map((path) => fetchPatiently(cache, path)));
  }
}

// The pause before each further attempt, in ms. Among hundreds of requests, one often fails on a poor connection.
const PAUSES = [500, 2_000, 8_000];

/** @param {number} ms */
const sleep = (ms) => new Promise((resolve) => setTimeout(resolve, ms));

/**
 * @param {Cache} cache
 * @param {string} path
 */
async function fetchPatiently(cache, path) {
  if (await cache.match(path, { ignoreVary: true })) return;
  for (const pause of PAUSES) {
    try {
      return await fetchInto(cache, path);
    } catch {
      await sleep(pause);
    }
  }
  return fetchInto(cache, path);
}

/**
 * @param {Cache} cache
 * @param {string} path
 */
async function fetchInto(cache, path) {
  const response = await fetch(path, { integrity: FILES[path], cache: "no-cache", credentials: "same-origin" });
  if (!response.ok) throw new Error(`${path}: ${response.status}`);
  // Some hosts redirect `raft.html` to `raft`, and a browser refuses to navigate to a stored response that was redirected.
  await cache.put(path, response.redirected ? new Response(response.body, response) : response);
}

// A new version activates only when no page is using the old one, so the old caches can be deleted.
addEventListener("activate", (event) => event.waitUntil(forgetOthers()));

async function forgetOthers() {
  for (const name of await caches.keys()) {
    if (name.startsWith(PREFIX) && name !== NAME) await caches.delete(name);
  }
}

// Serve all of a page's files from this worker's version, so that versions are never mixed.
addEventListener("fetch", (event) => {
  const path = own(event.request);
  if (!path || !Object.hasOwn(FILES, path)) return;
  event.respondWith(kept(path, event.request));
  // The first use of an optional part also fetches the rest of it, such as the playground's other examples.
  event.waitUntil(keepOptional([path]));
});

/**
 * Returns the cache key for a request, or `null` if the request isn't ours. A navigation's query string is ignored, because it only affects
 * how the page looks.
 * @param {Request} request
 */
function own({ method, mode, url }) {
  if (method !== "GET" || !url.startsWith(registration.scope)) return null;
  const [path, search] = url.slice(registration.scope.length).split("#")[0].split("?");
  if (mode === "navigate") return ["", "index.html"].includes(path) ? "./" : [path, `${path}.html`, `${path}index.html`].find((file) => file in FILES);
  return search === undefined ? path : null;
}

/**
 * @param {string} path
 * @param {RequestInfo} request
 */
async function kept(path, request) {
  const cache = await caches.open(NAME);
  const find = () => cache.match(path, { ignoreVary: true });
  if (isOptional(path) && !(await find())) await fetchInto(cache, path).catch(() => {});
  // Fall back to the network, because the browser can evict cached files when storage is low.
  return (await find()) ?? fetch(request);
}

// Handles messages from pages (static/scripts/boot.js).
addEventListener("message", (/** @type {ExtendableMessageEvent} */ event) => {
  /** @type {{ claim?: string, loaded?: string[], take?: boolean, patience?: number }} */
  const { claim, loaded = [], take, patience = 0 } = event.data;
  // Take control of a page that loaded without a worker, if it runs this version.
  if (claim === VERSION) event.waitUntil(Promise.all([clients.claim(), keepOptional(loaded)]));
  if (take) event.waitUntil(takeOver(event.ports[0], patience));
});

/** @param {string[]} loaded */
async function keepOptional(loaded) {
  const used = OPTIONAL.filter(({ file }) => loaded.includes(file));
  const paths = Object.keys(FILES).filter((path) => isNeededBy(used, path));
  await Promise.allSettled(paths.map((path) => kept(path, path)));
}

/**
 * Activates this version if the requesting page is the only one open. Other pages would lose their version's files.
 * @param {MessagePort} port
 * @param {number} patience
 */
async function takeOver(port, patience) {
  let alone = await isAlone();
  port.postMessage(alone);
  for (const end = Date.now() + patience; !alone && Date.now() < end; alone = await isAlone()) {
    await sleep(100);
  }
  if (alone) await skipWaiting();
}

async function isAlone() {
  const open = await clients.matchAll({ type: "window", includeUncontrolled: true });
  return open.filter(({ url }) => url.startsWith(registration.scope)).length <= 1;
}
