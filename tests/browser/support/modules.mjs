// Builds Go programs as WebAssembly modules, and drops them on a page. Only the extras' tier has Go, so these tests belong in extras/.
import { execFileSync, spawnSync } from "node:child_process";
import { createHash } from "node:crypto";
import { existsSync, readFileSync, readdirSync, renameSync } from "node:fs";
import { basename, join } from "node:path";
import { fileURLToPath } from "node:url";
import { pageTest } from "./lib.mjs";

const ROOT = fileURLToPath(new URL("../../..", import.meta.url));

// Returns the reason to skip a test that needs Go. There is none once `cargo xtask test` has found or installed Go.
export const withoutGo = () => !("NETSPLIT_REQUIRE_GO" in process.env) && Boolean(spawnSync("go", ["version"]).error) && "Go isn't installed";

// Like `pageTest`, on a fresh page.
export const moduleTest = (name, options, body) => pageTest(name, { fresh: true, ...options, skip: withoutGo }, body);

// Runs `go build` in `folder`, unless its sources are unchanged.
function build(name, folder, ...args) {
  const cwd = join(ROOT, folder);
  const sources = readdirSync(cwd, { recursive: true }).filter((file) => file.endsWith(".go"));
  const hash = sources.sort().reduce((hash, file) => hash.update(readFileSync(join(cwd, file))), createHash("sha256"));
  const module = join(ROOT, "target/test-modules", hash.digest("hex").slice(0, 16), `${name}.wasm`);
  if (existsSync(module)) return module;
  // Another test's process might be building the same module.
  const unfinished = `${module}.${process.pid}`;
  execFileSync("go", ["build", "-buildvcs=false", "-o", unfinished, ...args], { cwd, env: { ...process.env, GOOS: "wasip1", GOARCH: "wasm" } });
  renameSync(unfinished, module);
  return module;
}

// Returns the path of the module for a folder in examples/maelstrom.
export const sampleModule = (name) => build(name, "examples/maelstrom", `./${name}`);

// Returns the path of an echo server that carries out one of the attacks in hostile.go.
export const hostileModule = (attack, ...moreFiles) => build(attack, "tests/browser/support", `-ldflags=-X main.attack=${attack}`, "hostile.go", ...moreFiles);

// Runs in the page.
export function dropInPage([base64, name]) {
  const dataTransfer = new DataTransfer();
  dataTransfer.items.add(new File([Uint8Array.from(atob(base64), (letter) => letter.charCodeAt(0))], name));
  document.body.dispatchEvent(new DragEvent("drop", { dataTransfer, bubbles: true, cancelable: true }));
}

// Drops a module, given as a path or a buffer. It doesn't wait for the result.
export const dropModule = (page, module, name = basename(module)) =>
  page.evaluate(dropInPage, [(Buffer.isBuffer(module) ? module : readFileSync(module)).toString("base64"), name]);
