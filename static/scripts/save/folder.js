// Makes the folder that an author hosts for embeds. A strict policy allows scripts and pictures only as files of their own, so those stay
// files. Everything else that contents.js selects goes into a few compressed packs, which packs.js reads.

import { FIRST, contents } from "./contents.js";
import { checksumOf, gzip } from "./gzip.js";

/** @import { AboutFolder, Bytes, Collect, FolderOrder, Pack, Parts, Site, SiteFile } from "../../types/save.js" */

// The controls wait for this (src/platform/resources.rs).
const PANEL_STYLES = "panels.css";
const PLACEHOLDERS = ["light", "dark", "narrow-light", "narrow-dark"];
const READER = "packs.js";
// The scripts that are joined into the reader.
const JOINED = ["words.js", "save/runtime.js", `save/${READER}`];

/** @param {Bytes} bytes */
const asText = (bytes) => new TextDecoder().decode(bytes);
/** @param {string} text */
const asBytes = (text) => new TextEncoder().encode(text);

/**
 * Returns each of the folder's paths with its bytes. `collect` does the same for paths of the site. `order.lessons` has the language, id, start
 * and end of each lesson in `compiled`.
 * @param {Site} site
 * @param {Parts} parts
 * @param {FolderOrder} order
 * @param {Bytes} compiled
 * @param {Collect} collect
 */
export async function makeFolder(site, parts, order, compiled, collect) {
  const { labs, translations } = order;
  /**
   * @param {string[]} ids
   * @param {string[]} [only]
   */
  const files = (ids, only) => contents(site, parts, { ...order, labs: ids, hasLessons: true, isFolder: true }, only);
  const pictures = labs.flatMap((id) => PLACEHOLDERS.map((kind) => `figures/${id}-${kind}.svg`)).filter((path) => path in site.hashes);
  // The playground loads its editor and examples by itself. A site generator would take Markdown for a page.
  const loose = files(labs).filter((path) => path.startsWith("playground/") && !path.endsWith(".md"));
  // Readers get the first pack to see a lab, and the second only to use its lessons and tools. Each further lab has its own.
  const lists = [
    [...site.styles, "embed.css", site.wasm, ...files(labs.slice(0, 1), FIRST), PANEL_STYLES, "font/inter.woff2"],
    files(labs.slice(0, 1)),
    ...labs.slice(1).map((id) => files([id])),
  ];
  const placed = new Set(files(labs).filter((path) => path.startsWith("playground/")));
  /** @type {SiteFile[]} */
  const lessons = order.lessons.map(([code, id, start, end]) => [`lessons/${code}/${id}`, compiled.subarray(start, end)]);
  /** @type {(Pack & { bytes: Bytes })[]} */
  const packs = [];
  for (const paths of lists.map((list) => list.filter((path) => !placed.has(path) && placed.add(path)))) {
    const packed = [...(packs.length === 1 ? lessons.splice(0) : []), ...(await collect(paths))];
    if (packed.length > 0) packs.push(await pack(packed));
  }

  const absent = [...Object.keys(site.folders), "playground"].filter((id) => !labs.includes(id));
  const ids = [...new Set(order.lessons.map(([, id]) => id))];
  const index = packs.map(({ name, files }) => ({ name, files }));
  const about = { labs, translations, absent, lessons: ids, wasm: site.wasm, styles: site.styles, packs: index };
  const texts = [...(await scripts(site, labs, collect)), [READER, await reader(site, about, collect)], ["index.html", PAGE]];
  /** @type {SiteFile[]} */
  const made = texts.map(([path, text]) => [path, asBytes(text)]);
  for (const { name, bytes } of packs) made.push([name, bytes]);
  return [...made, ...(await collect([...pictures, ...loose]))];
}

/**
 * @param {SiteFile[]} files
 * @returns {Promise<Pack & { bytes: Bytes }>}
 */
async function pack(files) {
  const bytes = await gzip(files.map(([, bytes]) => bytes));
  // Some servers would unpack a file that ends in `.gz`.
  return { name: `pack-${checksumOf(bytes).toString(16)}.bin`, bytes, files: files.map(([path, { length }]) => [path, length]) };
}

/**
 * Returns the scripts of an element and of a frame, and all that they name, each changed to use the reader.
 * @param {Site} site
 * @param {string[]} labs
 * @param {Collect} collect
 * @returns {Promise<Map<string, string>>}
 */
async function scripts(site, labs, collect) {
  const found = new Map();
  // The loop also visits the paths that it adds.
  const paths = new Set(["netsplit.js", "frame.js", "crash.js"]);
  for (const path of paths) {
    const [[, bytes]] = await collect([path]);
    const text = asText(bytes).replace(/(from ?["']\.\/)words\.js/g, `$1${READER}`);
    for (const [, named] of text.matchAll(/["'](?:\.\/)?([\w/-]+\.js)["']/g)) if (named in site.hashes) paths.add(named);
    const reader = `${path.includes("/") ? ".." : "."}/${READER}`;
    found.set(path, /(?<![.\w])fetch\(/.test(text) ? `import { fetch } from "${reader}";\n${text}` : text);
  }
  const [[, licence]] = await collect(["font/OFL.txt"]);
  found.set("font/load.js", `/* The licence of the font, which is in a pack:\n\n${asText(licence)}*/\n${found.get("font/load.js")}`);
  const withPictures = labs.filter((id) => id in site.folders).join(" ");
  const element = withNamedPage(found.get("netsplit.js")).replace(site.module, READER).replace(Object.keys(site.folders).join(" "), withPictures);
  found.set("netsplit.js", element);
  return found;
}

/**
 * Makes the links of netsplit.js name index.html. xtask/scripts/pack.mjs does this for the npm package too.
 * @param {string} script
 */
export const withNamedPage = (script) => script.replace(/page: ?"\.\/"/, 'page:"index.html"');

/**
 * @param {Site} site
 * @param {AboutFolder} about
 * @param {Collect} collect
 */
async function reader(site, about, collect) {
  const joined = (await collect(JOINED)).map(([, bytes]) => asText(bytes)).join("\n");
  return joined
    .replace(/^import .*(words|runtime)\.js";\n/gm, "")
    .replaceAll("{module}.js", site.module)
    .replace('JSON.parse("{about}")', () => JSON.stringify(about));
}

const PAGE = `<!doctype html>
<html lang="en">
<head>
<meta charset="utf-8">
<meta name="viewport" content="width=device-width, initial-scale=1">
<meta name="color-scheme" content="light dark">
<title>Netsplit</title>
<link rel="icon" href="data:,">
<script type="module" src="${READER}" data-netsplit-page></script>
</head>
<body><div id="app"></div></body>
</html>
`;
