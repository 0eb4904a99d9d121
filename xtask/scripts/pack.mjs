// Packages dist/ and xtask/npm/ for site authors: `netsplit-<version>.tgz` for npm, and `netsplit-<version>.zip` for copying by hand. Both go to
// target/packages/, beside the unpacked folder.
// Usage: node xtask/scripts/pack.mjs
import { execSync } from "node:child_process";
import { createHash } from "node:crypto";
import { cpSync, existsSync, readFileSync, readdirSync, rmSync, statSync, writeFileSync } from "node:fs";
import { basename, join, posix, sep } from "node:path";
import { fileURLToPath } from "node:url";
import { zipSync } from "fflate";
import { withNamedPage } from "../../static/scripts/save/folder.js";

const ROOT = fileURLToPath(new URL("../..", import.meta.url));
const OUT = join(ROOT, "target/packages");
const FOLDER = join(OUT, "netsplit");
// The entries that go into the zip archive; the rest are only for npm.
const BY_HAND = ["README.md", "LICENSE-APACHE", "LICENSE-MIT", "docs", "netsplit"];
// Documents about developing Netsplit itself, which the package leaves out.
const FOR_DEVELOPERS = ["CONTRIBUTING.md", "contributing", "pictures"];

// Returns a value from `[workspace.package]`, or undefined if it is empty.
const setting = (name) => readFileSync(join(ROOT, "Cargo.toml"), "utf8").match(new RegExp(`^${name} = "(.+)"$`, "m"))?.[1];

// Assembles the package and returns its folder.
export function pack() {
  rmSync(OUT, { recursive: true, force: true });
  cpSync(join(ROOT, "xtask/npm"), FOLDER, { recursive: true });
  // The essays belong only on our own site.
  cpSync(join(ROOT, "dist"), join(FOLDER, "netsplit"), { recursive: true, filter: (path) => path !== join(ROOT, "dist/examples") });
  adaptSite();
  cpSync(join(ROOT, "docs"), join(FOLDER, "docs"), { recursive: true, filter: (path) => !FOR_DEVELOPERS.includes(basename(path)) });
  for (const licence of ["LICENSE-APACHE", "LICENSE-MIT"]) cpSync(join(ROOT, licence), join(FOLDER, licence));

  const version = setting("version");
  // As in xtask/src/site.rs, GitHub's workflows supply the addresses.
  const repository = process.env.NETSPLIT_REPOSITORY || setting("repository");
  const homepage = process.env.NETSPLIT_SITE || setting("homepage");
  redirectLinks(repository && `${repository}/blob/v${version}`);
  const about = JSON.parse(readFileSync(join(FOLDER, "package.json"), "utf8"));
  writeFileSync(join(FOLDER, "package.json"), `${JSON.stringify({ ...about, version, repository, homepage }, null, 2)}\n`);
  // On Windows, npm is a batch file, which only a shell can start.
  execSync("npm pack --silent --pack-destination ..", { cwd: FOLDER });

  const name = `netsplit-${version}`;
  writeFileSync(join(OUT, `${name}.zip`), zipSync(copied(name)));
  return FOLDER;
}

// Changes netsplit.js and the pages that link to an essay, and then each file that has the hash of one that has changed.
function adaptSite() {
  const hashOf = (text) => createHash("sha256").update(text).digest("base64");
  const withoutEssay = (html) => html.replace(/<a href="..\/examples\/[a-z-]+\/">(.*?)<\/a>/g, "$1").replace("<html ", "<html data-packaged ");
  const changes = [];
  for (const name of ["netsplit.js", "guides/embedding.html", "index.html", "files.json", "sw.js"]) {
    const file = join(FOLDER, "netsplit", name);
    const before = readFileSync(file, "utf8");
    const after = changes.reduce((text, [old, hash]) => text.replace(old, hash), name.endsWith(".html") ? withoutEssay(before) : withNamedPage(before));
    changes.push([hashOf(before), hashOf(after)]);
    writeFileSync(file, after);
  }
}

// The guides link to some files that the package leaves out. Points those links at `source`, or keeps only their text if there is no repository.
function redirectLinks(source) {
  const docs = join(FOLDER, "docs");
  const redirected = (link, text, path, anchor) => {
    if (existsSync(join(docs, path)) || !existsSync(join(ROOT, "docs", path))) return link;
    return source ? `[${text}](${source}/${posix.join("docs", path)}${anchor})` : text;
  };
  for (const name of readdirSync(docs).filter((name) => name.endsWith(".md"))) {
    const guide = join(docs, name);
    writeFileSync(guide, readFileSync(guide, "utf8").replace(/\[([^[\]]+)\]\(([\w./-]+)([^)]*)\)/g, redirected));
  }
}

// Returns the contents of the zip archive's files, keyed by path.
function copied(name) {
  const paths = readdirSync(FOLDER, { recursive: true }).filter((path) => BY_HAND.includes(path.split(sep)[0]) && statSync(join(FOLDER, path)).isFile());
  return Object.fromEntries(paths.map((path) => [[name, ...path.split(sep)].join("/"), readFileSync(join(FOLDER, path))]));
}

if (import.meta.main) {
  pack();
  for (const file of readdirSync(OUT).filter((file) => /\.(tgz|zip)$/.test(file))) console.log(`target/packages/${file}`);
}
