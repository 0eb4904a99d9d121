// How long the message diagram takes to open, and a frame while it follows a run (docs/contributing/benchmarks.md).
import { launch, newPage, open } from "../../browser/support/browser.mjs";
import { button, openDiagram, pause, state } from "../../browser/support/lab.mjs";
import { serve } from "../../../xtask/scripts/server.mjs";

const server = await serve();
const browser = await launch();

for (const route of ["#/raft?seed=1&rate=2&at=20000", "#/raft?seed=1&rate=2&at=6000000", "#/paxos", "#/gossip?nodes=1000&at=1000"]) {
  const { context, page } = await newPage(browser, { size: "laptop", smooth: true });
  page.setDefaultTimeout(120_000);
  await open(page, `${server.url}/${route}`);
  await pause(page);
  await page.waitForTimeout(1500);
  const toggle = await button(page, "Diagram").elementHandle();
  const ms = await page.evaluate(async (toggle) => {
    const frame = () => new Promise(requestAnimationFrame);
    const start = performance.now();
    toggle.click();
    while (!document.querySelector("[data-lane]")) await frame();
    await frame();
    return performance.now() - start;
  }, toggle);
  console.log(`${route}: ${(await state(page)).events} events, painted after ${ms.toFixed(0)} ms`);
  await context.close();
}

for (const route of ["#/raft?seed=1&rate=2&at=20000", "#/two-phase-commit", "#/quorum", "#/kubernetes"]) {
  const { context, page } = await newPage(browser, { size: "phone", touch: true, smooth: true });
  await open(page, `${server.url}/${route}`);
  await openDiagram(page);
  if (!(await state(page)).running) await button(page, "Play").click();
  const session = await context.newCDPSession(page);
  await session.send("Emulation.setCPUThrottlingRate", { rate: 4 });
  const times = await page.evaluate(async () => {
    const times = [await new Promise(requestAnimationFrame)];
    while (times.at(-1) - times[0] < 8_000) times.push(await new Promise(requestAnimationFrame));
    return times;
  });
  console.log(`${route}, on a phone with a quarter of the speed: ${(times.length / 8).toFixed(0)} frames a second`);
  await context.close();
}
await browser.close();
await server.close();
