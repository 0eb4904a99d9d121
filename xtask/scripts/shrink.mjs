// Minifies wasm-bindgen's script and optimises the WebAssembly modules, in place: node xtask/scripts/shrink.mjs SCRIPT MAIN_MODULE FOLDER_OF_PARTS
// Uses one worker per core instead of one per module, because binaryen takes two seconds to start.
import { readFileSync, readdirSync, writeFileSync } from "node:fs";
import { availableParallelism } from "node:os";
import { join } from "node:path";
import { Worker, isMainThread, workerData } from "node:worker_threads";
import { withPlacesAsNames } from "./order.mjs";

// Matches the functions that the main module imports from the script. Their names end in hashes, which gzip can't compress.
const GIVEN = /^__wb\w+_[0-9a-f]{16}$/;

if (isMainThread) {
  const { transform } = await import("esbuild");
  const [script, main, folder] = process.argv.slice(2);
  const parts = readdirSync(folder).filter((name) => name.endsWith(".wasm"));
  const files = [main, ...parts.map((name) => join(folder, name))];
  const { code, mangleCache: names } = await transform(readFileSync(script, "utf8"), { minify: true, format: "esm", mangleProps: GIVEN, mangleCache: {} });
  writeFileSync(script, code);
  const workers = Math.min(availableParallelism(), files.length);
  const next = new Int32Array(new SharedArrayBuffer(4));
  await Promise.all(
    Array.from(
      { length: workers },
      () =>
        new Promise((done, failed) => {
          new Worker(new URL(import.meta.url), { workerData: { files, next, names } }).on("error", failed).on("exit", done);
        }),
    ),
  );
} else {
  const { default: binaryen } = await import("binaryen");
  // The first kilobyte is the far end of the stack, and nothing writes to a part's data before the part is loaded.
  binaryen.setLowMemoryUnused(true);
  binaryen.setZeroFilledMemory(true);
  binaryen.setDebugInfo(false);
  binaryen.setGenerateStackIR(true);
  binaryen.setOptimizeStackIR(true);
  const { files, next, names } = workerData;
  for (let place = Atomics.add(next, 0, 1); place < files.length; place = Atomics.add(next, 0, 1)) {
    const module = binaryen.readBinary(readFileSync(files[place]));
    rename(binaryen, module, names);
    clear(binaryen, module);
    // Every visitor downloads the main module, so it gets -Oz. On a part, that takes four times as long as -O1 and saves only another 1%.
    const isMain = place === 0;
    binaryen.setOptimizeLevel(isMain ? 2 : 1);
    binaryen.setShrinkLevel(isMain ? 2 : 0);
    module.optimize();
    const ordered = binaryen.readBinary(withPlacesAsNames(module.emitBinary(), module.getNumFunctions()));
    ordered.runPasses(["reorder-functions-by-name", "strip-producers"]);
    writeFileSync(files[place], ordered.emitBinary());
    module.dispose();
    ordered.dispose();
  }
}

// Renames the module's imports to match the minified script.
function rename(binaryen, module, names) {
  const functions = Array.from({ length: module.getNumFunctions() }, (_, i) => binaryen.getFunctionInfo(module.getFunctionByIndex(i)));
  for (const { name, module: from, base, params, results } of functions.filter(({ base }) => Object.hasOwn(names, base))) {
    module.removeFunction(name);
    module.addFunctionImport(name, from, names[base], params, results);
  }
}

// Removes element segments that contain only nulls. Splitting leaves them behind, but table entries are null by default.
function clear(binaryen, module) {
  const segments = Array.from({ length: module.getNumElementSegments() }, (_, i) => binaryen.getElementSegmentInfo(module.getElementSegmentByIndex(i)));
  for (const { name, data } of segments) if (data.every((entry) => !entry)) module.removeElementSegment(name);
}
