// Tests that a module can do no more than stop its own run, with an error that explains why.
import { readFileSync } from "node:fs";
import { THOROUGH, assert, axe, sample } from "../support/lib.mjs";
import { alert, button, eventually, node, play, realTime, select, state, status, tab } from "../support/lab.mjs";
import { dropModule, hostileModule, moduleTest } from "../support/modules.mjs";

const route = "#/lessons";

// Plays a module until it fails, and returns the text of the alert.
async function failure(page, module) {
  await dropModule(page, module, "echo.wasm");
  await node(page, "n0").waitFor();
  await realTime(page);
  const text = await alert(page).filter({ hasText: "can't go on" }).innerText();
  assert.match(text, /^n0 can't go on.+Last input.+"type":"echo".+End of its log/s);
  return text;
}

// A busy machine can run out of time before it reaches another limit. The native tests check each limit exactly.
for (const [attack, explanation] of sample(
  Object.entries({
    loop: /(endless loop|over a second).+request 3/s,
    log: /(endless loop|over a second).+still here/s,
    flood: /keeps sending|over a second/,
    memory: /256 MB of memory|over a second/,
    recursion: /nested too deeply/,
    malformed: /“Hello, world”, which isn't a message/,
  }),
  6,
)) {
  moduleTest(`a module's error is explained: ${attack}`, { route }, async ({ page }) => assert.match(await failure(page, hostileModule(attack)), explanation));
}

// Makes every tenth portion of fuel seem to take two seconds, however fast this machine is.
const addStalls = (page) =>
  page.evaluate(() => {
    const [read, fuel] = [performance.now.bind(performance), Object.getOwnPropertyDescriptor(WebAssembly.Global.prototype, "value")];
    let portions = 0;
    performance.now = () => read() + 2000 * Math.floor(portions / 10);
    Object.defineProperty(WebAssembly.Global.prototype, "value", {
      get() {
        const value = fuel.get.call(this);
        if (value < 0) portions++;
        return value;
      },
    });
  });

if (THOROUGH)
  moduleTest("a slow step is stopped before its fuel runs out", { route }, async ({ page }) => {
    await addStalls(page);
    assert.match(await failure(page, hostileModule("loop")), /over a second.+netsplit test.+request 3/s);
  });

if (THOROUGH)
  moduleTest("a module isn't blamed for a few stalls of the machine", { route }, async ({ page }) => {
    await addStalls(page);
    assert.match(await failure(page, hostileModule("busy")), /exited with status 3/);
  });

if (THOROUGH)
  moduleTest("a module that hangs at its start runs once for the probes and once on the stage", { route }, async ({ page }) => {
    await page.evaluate(() => {
      globalThis.starts = 0;
      WebAssembly.Instance = new Proxy(WebAssembly.Instance, { construct: (Instance, args) => ++globalThis.starts && new Instance(...args) });
    });
    await addStalls(page);
    await dropModule(page, hostileModule("slow-start"));
    await alert(page).getByText("over a second").waitFor();
    assert.equal(await page.evaluate("starts"), 2);
  });

if (THOROUGH)
  moduleTest("after a panic, the run can be rewound and branched", { route }, async ({ page }) => {
    assert.match(await failure(page, hostileModule("panic")), /index out of range.+hostile\.go:\d+/s);
    assert.deepEqual(await axe(page, { within: [".program-halt"], bothThemes: true }), []);
    assert.equal(await page.locator("[data-verdict=holds]").count(), 0);
    const { time } = await state(page);
    await button(page, "Rewind").click();
    await eventually("the alert has gone", async () => (await alert(page).count()) === 0);
    await button(await select(page, "n0"), "Kill").click();
    await status(page, "n0", "crashed");
    await play(page);
    await eventually("the branch gets further", async () => (await state(page)).time > time);
  });

moduleTest("markup in a module's output stays text", { route }, async ({ page }) => {
  assert.match(await failure(page, hostileModule("markup")), /printed “<img id=injected.+End of its log.+<img/s);
  for (const name of ["Story", "Inspect"]) {
    await tab(page, name);
    assert.equal(await page.locator("#injected").count(), 0, name);
  }
});

if (THOROUGH)
  moduleTest("a damaged module is refused, and the open run is kept", { route }, async ({ page }) => {
    const module = hostileModule("exit");
    assert.match(await failure(page, module), /exited with status 3/);
    const { events } = await state(page);
    await dropModule(page, readFileSync(module).fill(0xff, 500_000, 500_020), "damaged.wasm");
    await alert(page).getByText("This WebAssembly module is damaged").waitFor();
    assert.equal((await state(page)).events, events);
  });

moduleTest("a module that is too large to instantiate synchronously runs, and reaches no network", { route }, async ({ page }) => {
  const module = readFileSync(hostileModule("network", "hostile-network.go"));
  assert.ok(module.length > 8 << 20, "the linker has kept the ballast");
  assert.match(await failure(page, module), /dial tcp/);
});
