// Starts a saved file, as boot.js starts the site. It unpacks the site's files and hands them to the unchanged program in place of a server.
// The build joins this script and runtime.js into loader.js (xtask/src/site_files.rs), which must be ASCII.

import { addStyles, standInForSite } from "./runtime.js";

/** @import * as Program from "netsplit-web" */
/** @import { AboutFile, Bytes, Load } from "../../types/save.js" */

// The address at which the packed files seem to be. It is never requested.
const ROOT = "https://netsplit.invalid/";
/** @param {string | URL} address */
const pathOf = (address, from = "") => new URL(address, ROOT + from).pathname.slice(1);
/** @param {Bytes | undefined} bytes */
const decode = (bytes) => new TextDecoder().decode(bytes);
/**
 * Returns one of the elements that save.js has written.
 * @param {"app" | "boot" | "damaged" | "packed"} id
 */
const element = (id) => /** @type {HTMLElement} */ (document.getElementById(id));

/** @param {string} text */
function fromBase64(text) {
  const binary = atob(text);
  const bytes = new Uint8Array(binary.length);
  // `Uint8Array.from` takes many times as long as this loop.
  for (let index = 0; index < bytes.length; index++) bytes[index] = binary.charCodeAt(index);
  return bytes;
}

/**
 * gzip has a checksum, so this fails if the file was cut short or rewritten.
 * @param {string} text
 */
async function decompress(text) {
  try {
    const stream = new Response(fromBase64(text)).body?.pipeThrough(new DecompressionStream("gzip"));
    return new Uint8Array(await new Response(stream).arrayBuffer());
  } catch (cause) {
    throw new Error("the data in this file can't be unpacked", { cause });
  }
}

// Returns the saved file's description, and the bytes of each file that follows it.
async function unpack() {
  const { textContent, dataset } = element("packed");
  const bytes = await decompress(textContent);
  let end = Number(dataset.header);
  /** @type {AboutFile} */
  const about = JSON.parse(decode(bytes.subarray(0, end)));
  /** @type {Map<string, Bytes>} */
  const files = new Map();
  for (const [path, length] of about.files) {
    files.set(path, bytes.subarray(end, end + length));
    end += length;
  }
  return { about, files };
}

/**
 * @template Result
 * @param {(path: string) => Result} act
 * @returns {(path: string) => Result}
 */
function oncePerPath(act) {
  const results = new Map();
  return (path) => {
    if (!results.has(path)) results.set(path, act(path));
    return results.get(path);
  };
}

/**
 * Answers `fetch` from `files`. Returns a function that loads one of them as a style sheet or a module.
 * @param {Map<string, Bytes>} files
 * @returns {Load}
 */
function serve(files) {
  globalThis.fetch = async (address) => {
    const bytes = files.get(pathOf(address instanceof Request ? address.url : address));
    return new Response(bytes, { status: bytes ? 200 : 404 });
  };
  /**
   * A module in a blob has no folder, so its relative addresses are replaced.
   * @type {(path: string) => string}
   */
  const moduleAddress = oncePerPath((path) => {
    const pieces = decode(files.get(path))
      .replaceAll("import.meta.url", JSON.stringify(ROOT + path))
      .replace(/\bimport\("(\.\/[^"]+)"\)/g, (_, other) => `netsplitFile.load("${pathOf(other, path)}")`)
      .split(/\bfrom ?["'](\.\/[^"']+)["']/);
    const linked = pieces.map((piece, index) => (index % 2 ? `from "${moduleAddress(pathOf(piece, path))}"` : piece));
    return URL.createObjectURL(new Blob(linked, { type: "text/javascript" }));
  });
  return oncePerPath(async (path) => {
    if (!files.has(path)) throw new Error(`${path} isn't in this file`);
    if (path.endsWith(".txt")) return decode(files.get(path));
    return path.endsWith(".css") ? addStyles(decode(files.get(path))) : import(moduleAddress(path));
  });
}

async function begin() {
  element("boot").hidden = false;
  document.getElementById("blocked")?.remove();
  const { about, files } = await unpack();
  const load = serve(files);
  standInForSite(about, load);
  /** @type {typeof import("../crash.js")} */ (await load("crash.js")).showCardOnCrash(about.language);
  globalThis.netsplitLesson = async () => files.get("lesson");
  // The browser compiles on other threads while this one parses the script and the style sheets.
  const compiled = WebAssembly.compile(/** @type {Bytes} */ (files.get(about.wasm)));
  const [module, program] = await Promise.all([compiled, load(about.module), ...about.styles.map(load)]);
  const { default: init, start } = /** @type {typeof Program} */ (program);
  await init({ module_or_path: module });
  await start(element("app"), about.language);
  // Without the font, the page uses the system's.
  load("font/load.js").catch(() => {});
}

/** @param {unknown} error */
function fail(error) {
  console.error(error);
  element("app").hidden = true;
  element("damaged").hidden = false;
}

begin().catch(fail);
