// Loads the parts of the page (crates/core/src/lazy.rs). The build writes below which files each consists of (xtask/src/modules.rs); the main
// module calls these functions.
import { initSync } from "./{module}.js";

const files = new Map();

// Takes a file into the running module, once, after those that it needs. What did not come is asked for again.
function take(file, needed = []) {
  if (!files.has(file)) {
    const fetched = fetch(new URL(`./{module}-${file}.wasm`, import.meta.url));
    const taken = Promise.all([fetched, ...needed.map((one) => take(one))]).then(async ([answer]) => {
      const main = initSync();
      const imports = { main, __wasm_split: main };
      // Some hosts do not say what it is.
      const told = !answer.ok || answer.headers.get("content-type") === "application/wasm";
      return told ? WebAssembly.instantiateStreaming(answer, imports) : WebAssembly.instantiate(await answer.arrayBuffer(), imports);
    });
    taken.catch(() => files.delete(file));
    files.set(file, taken);
  }
  return files.get(file);
}

// Tells the module whether a part has come: it gives a function for that, by its place in the table, and its argument.
const part = (own, ...needed) => async (callback, argument) => {
  const came = await take(own, needed).then(() => true, (error) => (console.error(error), false));
  initSync().__indirect_function_table.get(callback)(argument, came);
};
