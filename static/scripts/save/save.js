// Collects the site's files, either for a single HTML file or for the zip of an author's folder. src/platform/site_files.rs calls it.

import { contents } from "./contents.js";
import { makeFolder } from "./folder.js";
import { gzip } from "./gzip.js";

/** @import { AboutFile, Bytes, Choice, FileOrder, Parts, Site, SiteFile } from "../../types/save.js" */

const LIST = "files.json";
// This many bytes make a line of 960 characters in base64. Mail servers can break lines of more than 998.
const LINE_BYTES = 720;
const meta = /** @type {HTMLMetaElement} */ (document.querySelector('meta[name="netsplit"]'));
const names = /** @type {BuildNames} */ (meta.dataset);
/** @param {string} address */
const fileName = (address) => address.slice(address.lastIndexOf("/") + 1);
/** @param {string} path */
const addressOf = (path) => new URL(`../${path}`, import.meta.url).href;
/** @param {Bytes} bytes */
const decode = (bytes) => new TextDecoder().decode(bytes);

/**
 * @param {string} path
 * @param {string} [integrity]
 */
async function download(path, integrity) {
  const answer = await fetch(addressOf(path), { integrity, cache: "no-cache" });
  if (!answer.ok) throw new Error(`${path}: ${answer.status}`);
  return new Uint8Array(await answer.arrayBuffer());
}

/**
 * Returns the list that the build wrote (xtask/src/site_files.rs), provided that it is for the running program, and the program's parts.
 * @returns {Promise<{ site: Site, parts: Parts }>}
 */
async function describeSite() {
  const sheets = [...document.querySelectorAll("link")].filter((link) => link.rel === "stylesheet").map((link) => fileName(link.href));
  // The sheets that every page uses have a hash in their names.
  const styles = sheets.filter((name) => /-[0-9a-f]{8,}\.css$/.test(name));
  /** @type {Site} */
  const site = { ...JSON.parse(decode(await download(LIST))), module: fileName(names.module), wasm: fileName(names.wasm), styles };
  if (![site.wasm, ...styles].every((name) => name in site.hashes)) throw new Error("outdated");
  const partsScript = site.module.replace(/\.js$/, "-modules.js");
  const { parts } = partsScript in site.hashes ? await import(addressOf(partsScript)) : { parts: new Map() };
  return { site, parts };
}

/**
 * Returns each path with its bytes. The hashes keep two versions from being mixed.
 * @param {Site} site
 * @param {string[]} paths
 * @returns {Promise<SiteFile[]>}
 */
async function collect(site, paths) {
  try {
    return await Promise.all([...new Set(paths)].map(async (path) => [path, await download(path, site.hashes[path])]));
  } catch (error) {
    // The query bypasses the service worker, which would answer with its own version.
    const { hashes } = JSON.parse(decode(await download(`${LIST}?newest`)));
    throw JSON.stringify(hashes) === JSON.stringify(site.hashes) ? error : new Error("outdated");
  }
}

/**
 * @param {string} json
 * @param {Bytes} lessons
 */
async function folder(json, lessons) {
  if (!names.labs) throw new Error("no embed");
  const { site, parts } = await describeSite();
  return makeFolder(site, parts, JSON.parse(json), lessons, (paths) => collect(site, paths));
}

// The share of a module that is left after compression. Unoptimised code repeats itself more.
const COMPRESSED = { published: 0.4, development: 0.245 };
// The compressed size of a download's scripts, styles and font, in bytes.
const BESIDES_MODULES = 120_000;
// A folder has its scripts and each lab's placeholders uncompressed. These are their sizes, in bytes.
const LOOSE = { scripts: 70_000, perLab: 40_000 };

/**
 * Returns a download's approximate size in bytes, without fetching its files.
 * @param {string} json
 */
async function estimate(json) {
  /** @type {Choice & { hasLessons: boolean, isFolder: boolean }} */
  const choice = JSON.parse(json);
  const { site, parts } = await describeSite();
  const paths = new Set([site.wasm, ...contents(site, parts, choice)]);
  const modules = [...paths].reduce((sum, path) => sum + (site.sizes[path] ?? 0), 0);
  const packed = modules * (parts.size > 0 ? COMPRESSED.published : COMPRESSED.development) + BESIDES_MODULES;
  if (choice.isFolder) return packed + LOOSE.scripts + choice.labs.length * LOOSE.perLab;
  // A single file holds its data in base64.
  return (packed * 4) / 3;
}

/**
 * Returns the HTML file as a blob. Everything that an author wrote goes into the packed data, where it can't be taken for markup.
 * @param {string} json
 * @param {Bytes} lesson
 */
async function singleFile(json, lesson) {
  /** @type {FileOrder} */
  const { texts, ...order } = JSON.parse(json);
  const { site, parts } = await describeSite();
  const { module, wasm, styles, hashes } = site;
  const extras = Object.keys(hashes).filter((path) => path.endsWith("-modules.js") || /^font\/(?!source)/.test(path));
  const selected = contents(site, parts, { ...order, translations: [order.language], hasLessons: lesson.length > 0 });
  const paths = ["save/loader.js", "crash.js", "words.js", ...styles, module, wasm, ...extras, ...selected];
  const [[loaderPath, loader], ...files] = await collect(site, paths);
  files.unshift(["lesson", lesson]);

  /** @type {AboutFile} */
  const about = { ...order, module, wasm, styles, files: files.map(([path, bytes]) => [path, bytes.length]) };
  const header = new Blob([JSON.stringify(about)]);
  const packed = await gzip([header, ...files.map(([, bytes]) => bytes)]);
  const html = `<!doctype html>
<html lang="${escaped(order.language)}">
<head>
<meta charset="utf-8">
<meta http-equiv="Content-Security-Policy" content="default-src 'none'; script-src '${hashes[loaderPath]}' blob: 'wasm-unsafe-eval'; img-src data:; base-uri 'none'; form-action 'none'">
<meta name="viewport" content="width=device-width, initial-scale=1">
<meta name="color-scheme" content="light dark">
<title>Netsplit</title>
<link rel="icon" href="data:,">
<script type="module">${decode(loader)}</script>
</head>
<body>
<div id="app"><p id="boot" role="status" hidden>${escaped(texts.loading)}</p></div>
<p id="damaged" role="alert" hidden>${escaped(texts.damaged)}</p>
<script type="text/plain" id="packed" data-header="${header.size}">
${toBase64(packed)}
</script>
<p id="blocked">${escaped(texts.blocked)}</p>
</body>
</html>
`;
  return new Blob([html], { type: "text/html" });
}

/** @param {Bytes} bytes */
function toBase64(bytes) {
  const lines = [];
  for (let start = 0; start < bytes.length; start += LINE_BYTES) lines.push(btoa(String.fromCharCode(...bytes.subarray(start, start + LINE_BYTES))));
  return lines.join("\n");
}

/**
 * The file is pure ASCII, so that it doesn't matter which encoding a server claims for it.
 * @param {string} text
 */
const escaped = (text) => text.replace(/[^\w .,]/gu, (character) => `&#${character.codePointAt(0)};`);

globalThis.netsplitSite = { estimate, folder, singleFile };
