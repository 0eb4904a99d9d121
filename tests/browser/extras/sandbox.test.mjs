// Tests the interpreter's WebAssembly module in isolation. crates/extras/playground/vendor/README.md explains why these properties matter.
import assert from "node:assert/strict";
import { readFileSync } from "node:fs";
import { test } from "node:test";

const read = (path) => readFileSync(new URL(`../../../crates/extras/playground/src/${path}`, import.meta.url));
const module = new WebAssembly.Module(read("sandbox/quickjs.wasm"));

// Loads a program and returns the number of steps that loading took.
function load({ exchange_address: address, load, memory, reset_stack: reset }, source) {
  const bytes = Buffer.from(memory.buffer, address());
  bytes.write(`{const unassigned = [];${read("runtime.js")}}\0${source}\0`, 20);
  reset();
  load(20_000_000);
  assert.equal(bytes.readUInt32LE(0), 0, "it loads");
  return bytes.readUInt32LE(8);
}

test("the sandbox imports nothing and can't grow", () => {
  assert.deepEqual(WebAssembly.Module.imports(module), []);
  const { memory } = new WebAssembly.Instance(module).exports;
  assert.ok(memory.buffer.byteLength <= 16 << 20);
  assert.throws(() => memory.grow(1));
});

test("a program takes the same steps whatever the sandbox ran before", () => {
  // biome-ignore lint/suspicious/noTemplateCurlyInString: the string is a program's source.
  const source = "export const nodes = 1; const table = {}; for (let i = 0; i < 300; i++) table[`k${i}`] = new Map([[{}, i]]);";
  const [fresh, used] = [0, 1].map(() => new WebAssembly.Instance(module).exports);
  load(used, "export const nodes = 2; (function deep(n) { return n && deep(n - 1) + JSON.stringify([n]); })(100);");
  assert.equal(load(used, source), load(fresh, source));
});
