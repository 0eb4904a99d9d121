// Loads the page's lazy parts when the main module asks for them (crates/catalogue/src/lazy.rs). The build appends the list of files for each
// part (xtask/src/modules.rs).
import { initSync } from "./{module}.js";

const files = new Map();

// Links a file into the running module, once, after its dependencies. A failed load is retried on the next call.
function take(file, needed = []) {
  if (!files.has(file)) {
    const fetched = fetch(new URL(`./{module}-${file}.wasm`, import.meta.url));
    const taken = Promise.all([fetched, ...needed.map((one) => take(one))]).then(async ([answer]) => {
      const main = initSync();
      const imports = { main, __wasm_split: main };
      // Streaming needs the right MIME type, which some servers don't send.
      const told = !answer.ok || answer.headers.get("content-type") === "application/wasm";
      return told ? WebAssembly.instantiateStreaming(answer, imports) : WebAssembly.instantiate(await answer.arrayBuffer(), imports);
    });
    taken.catch(() => files.delete(file));
    files.set(file, taken);
  }
  return files.get(file);
}

// Creates the loader for a part. The loader reports success or failure by calling `callback`, an index into the module's function table,
// with `argument`.
// biome-ignore lint/correctness/noUnusedVariables: the lines that the build appends call it.
const part = (own, ...needed) => async (callback, argument) => {
  const came = await take(own, needed).then(() => true, (error) => { console.error(error); return false; });
  initSync().__indirect_function_table.get(callback)(argument, came);
};
