// Prints what a visitor downloads: node xtask/scripts/sizes.mjs dist [--all]
// With --all, it lists every file and what each part loads.
import { readFileSync, readdirSync } from "node:fs";
import { join, relative, sep } from "node:path";
import { gzipSync } from "node:zlib";

const LARGEST = 8;
const listsAll = process.argv.includes("--all");
const folder = process.argv[2] ?? "dist";
const files = readdirSync(folder, { recursive: true, withFileTypes: true })
  .filter((entry) => entry.isFile())
  .map((entry) => join(entry.parentPath, entry.name))
  .map((path) => {
    const bytes = readFileSync(path);
    return { path: relative(folder, path).replaceAll(sep, "/"), raw: bytes.length, gzip: gzipSync(bytes, { level: 9 }).length };
  })
  .sort((a, b) => b.gzip - a.gzip);

const row = (raw, gzip, name) => console.log(`${raw.padStart(12)} ${gzip.padStart(12)}  ${name}`);
const kilobytes = (bytes) => `${(bytes / 1024).toFixed(1)} KB`;
row("raw", "gzip", "file");
for (const { raw, gzip, path } of listsAll ? files : files.slice(0, LARGEST)) row(kilobytes(raw), kilobytes(gzip), path);
const sum = (some, what) => {
  const total = (key) => kilobytes(some.reduce((sum, file) => sum + file[key], 0));
  row(total("raw"), total("gzip"), what);
};
sum(files, "total");
// Returns a lazily loaded module's name, which follows the hash. The loader script lists each module's dependencies.
const module = ({ path }) => path.match(/-[0-9a-f]{16}-(\w+)\.wasm$/)?.[1];
// Files needed only for installing the app, working offline or embedding.
const ASIDE = /^(icon-[a-z0-9-]*\d\.png|manifest\.webmanifest|(sw|worker|frame|netsplit|netsplit\.d)\.[jt]s|(chapters|examples|figures|guides|stills)\/.*)$/;
const aside = ({ path }) => ASIDE.test(path);
const atOnce = files.filter((file) => !module(file) && !aside(file));
sum(atOnce, "at the start");
const script = readFileSync(join(folder, files.find(({ path }) => path.endsWith("-modules.js")).path), "utf8");
for (const [, list] of listsAll ? script.matchAll(/ = part\((.*)\);/g) : []) {
  const parts = JSON.parse(`[${list}]`);
  sum(
    parts.map((part) => files.find((file) => module(file) === part)),
    `loaded for ${parts.join(" + ")}`,
  );
}
