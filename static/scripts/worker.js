// The entry point of a web worker (src/platform/workers.rs). It instantiates the page's precompiled WebAssembly module and passes it the
// first job. In a worker, `main` serves jobs instead of mounting the page (src/main.rs).
addEventListener("message", begin, { once: true });
// After a trap, the page does the work itself. It hears of an uncaught error, but not of a rejected promise.
addEventListener("unhandledrejection", () => postMessage(null));

/** @param {MessageEvent<{ script: string, module: WebAssembly.Module, job: unknown }>} event */
async function begin({ data: { script, module, job } }) {
  try {
    const { default: init } = await import(script);
    await init({ module_or_path: module });
    dispatchEvent(new MessageEvent("message", { data: job }));
  } catch (error) {
    console.warn(`A worker could not start: ${error}`);
    // Report the failure, so that the page does the work itself.
    postMessage(null);
  }
}
