// A WebAssembly module whose start function is `unreachable`.
export const TRAPPING = [0, 97, 115, 109, 1, 0, 0, 0, 1, 4, 1, 96, 0, 0, 3, 2, 1, 0, 8, 1, 0, 10, 5, 1, 3, 0, 0, 11];

// Makes the program in a page or a frame trap, the next time that it asks for the time.
export const trap = (page) =>
  page.evaluate((bytes) => {
    const module = new WebAssembly.Module(new Uint8Array(bytes));
    const { now } = performance;
    performance.now = () => {
      if (!new Error().stack.includes("wasm-function")) return now.call(performance);
      performance.now = now;
      new WebAssembly.Instance(module);
    };
  }, TRAPPING);
