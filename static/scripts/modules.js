// Loads the page's lazy parts when the main module asks for them (crates/catalogue/src/lazy.rs). The build appends the list of files for each
// part (xtask/src/modules.rs).

/**
 * The files of each part. static/scripts/save/save.js reads this too.
 * @type {Map<string, string[]>}
 */
export const parts = new Map();

/**
 * Wraps `act` so that it runs once for each file. After a failure, the next call retries.
 * @template {unknown[]} Args
 * @template Result
 * @param {(...args: Args) => Promise<Result>} act
 * @returns {(...args: Args) => Promise<Result>}
 */
function oncePerFile(act) {
  const results = new Map();
  return (...args) => {
    const [file] = args;
    if (!results.has(file)) {
      const result = act(...args);
      result.catch(() => results.delete(file));
      results.set(file, result);
    }
    return results.get(file);
  };
}

// The main module's script is imported on demand, so that preloading doesn't have to wait for it.
const mainScript = oncePerFile(() => import("./{module}.js"));

/** @type {(file: string) => Promise<WebAssembly.Module>} */
const compile = oncePerFile(async (file) => {
  const answer = await fetch(new URL(`./{module}-${file}.wasm`, import.meta.url));
  const type = answer.headers.get("content-type");
  // Every build names its files differently. For a file that is gone, some hosts answer 403, or send their home page.
  const isGone = answer.ok ? type?.startsWith("text/html") : [403, 404, 410].includes(answer.status);
  if (isGone) dispatchEvent(new Event("netsplit-outdated"));
  // Streaming needs the right MIME type, which some servers don't send.
  const canStream = !answer.ok || type === "application/wasm";
  return canStream ? WebAssembly.compileStreaming(answer) : WebAssembly.compile(await answer.arrayBuffer());
});

/**
 * Links a file into the running module, after its dependencies.
 * @type {(file: string, needed?: string[]) => Promise<void>}
 */
const link = oncePerFile(async (file, needed = []) => {
  const [{ initSync }, module] = await Promise.all([mainScript(), compile(file), ...needed.map((one) => link(one))]);
  const main = initSync();
  await WebAssembly.instantiate(module, { main, __wasm_split: main });
});

/**
 * Downloads and compiles the named parts and their translations while the main module is still on its way. Unknown names are ignored. A
 * lab's translations are named after the protocol's folder, so they aren't preloaded if the lab has another name.
 * @param {string[]} names
 * @param {string} language
 */
export function preload(names, language) {
  const wanted = ["page", ...names].flatMap((name) => [name, `${language}_${name}`]);
  for (const file of wanted.flatMap((name) => parts.get(name.replaceAll("-", "_")) ?? [])) compile(file);
  mainScript();
}

/**
 * In index.html, preloads the parts that the address needs, since the module would request them only once it runs. The home page shows the
 * first lab and the names of the others. Most other pages have a part of their own name. The module retries and reports any that fail to load.
 * @param {string} language
 */
export function preloadPage(language) {
  const labs = globalThis.document?.querySelector('meta[name="netsplit"]')?.getAttribute("data-labs");
  // An embed on a touch device waits for a tap.
  if (!labs || new URLSearchParams(location.search).has("embed")) return;
  const [page] = location.hash.replace(/^#?\/?/, "").split(/[/?]/);
  const needed = new Map([
    ["", ["home", labs.split(" ")[0], `${language}_catalogue`]],
    ["lesson", ["lessons", "lessons_en", "words"]],
    ["lessons", ["course"]],
    ["m", ["links"]],
    ["compare", ["links", "compare"]],
  ]);
  preload(needed.get(page) ?? [page], language);
}

// index.html runs this script as soon as it arrives, while boot.js still waits for the rest of the HTML and the style sheet. boot.js then adds
// the translations. The microtask lets the appended lines list the parts first.
queueMicrotask(() => preloadPage("en"));

/**
 * Creates the loader for a part. The loader reports success or failure by calling `callback`, an index into the module's function table,
 * with `argument`.
 * @param {string} own
 * @param {string[]} needed
 * @returns {(callback: number, argument: number) => Promise<void>}
 */
// biome-ignore lint/correctness/noUnusedVariables: the lines that the build appends call it.
function part(own, ...needed) {
  parts.set(own, [own, ...needed]);
  return async (callback, argument) => {
    const came = await link(own, needed).then(
      () => true,
      (error) => {
        console.error(error);
        return false;
      },
    );
    const { initSync } = await mainScript();
    initSync().__indirect_function_table.get(callback)(argument, came);
  };
}
