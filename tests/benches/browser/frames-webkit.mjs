// Measures the cost of a frame in WebKit, as frames.mjs does in Chromium: node tests/benches/browser/frames-webkit.mjs
// WebKitGTK exposes no metrics, so the page times itself: script until the frame's last callback, then a forced style and layout pass, then
// painting until the next task. The results are lower quartiles, because slower frames include noise from the machine.
import { serve } from "../../../xtask/scripts/server.mjs";
import { launch } from "../../browser/support/webkit.mjs";

const cases = [
  ["5 servers, Follow", "#/raft?seed=1&rate=2"],
  ["5 servers, Follow, without the stage's text", "#/raft?seed=1&rate=2", ".drawing text { display: none }"],
  ["31 servers, Follow", "#/raft?seed=1&servers=31&rate=2"],
];

const WARM_UP = 3_000;
const SPAN = 6_000;

async function measure(rules, warmUp, span) {
  const sheet = new CSSStyleSheet();
  sheet.replaceSync(rules ?? "");
  document.adoptedStyleSheets = [sheet];
  // Frame callbacks run in the order they were requested, so waiting here puts ours after the page's.
  await new Promise((resolve) => setTimeout(resolve, warmUp));
  const stage = document.querySelector("svg.drawing");
  const all = { script: [], layout: [], paint: [], interval: [] };
  const { port1, port2 } = new MessageChannel();
  const frame = () =>
    new Promise((resolve) =>
      requestAnimationFrame((time) => {
        const begun = performance.now();
        stage.getBBox();
        const laidOut = performance.now();
        port1.onmessage = () => resolve({ time, script: begun - time, layout: laidOut - begun, paint: performance.now() - laidOut });
        port2.postMessage(null);
      }),
    );
  const start = await frame();
  for (let last = start.time; last < start.time + span;) {
    const { time, ...parts } = await frame();
    for (const [what, took] of Object.entries({ ...parts, interval: time - last })) all[what].push(took);
    last = time;
  }
  const quarter = (times) => Math.round(times.toSorted((a, b) => a - b)[times.length >> 2]);
  return Object.fromEntries(Object.entries(all).map(([what, times]) => [what, quarter(times)]));
}

// Without a GPU, compositing would dominate the measurement.
process.env.WEBKIT_DISABLE_COMPOSITING_MODE = "1";
const server = await serve();
const browser = await launch();
for (const [name, route, rules] of cases) {
  await browser.open("about:blank");
  await browser.open(`${server.url}/${route}`);
  const { script, layout, paint, interval } = await browser.run(measure, rules, WARM_UP, SPAN);
  console.log(`${name.padEnd(44)} script ${script} · styles and layout ${layout} · painting ${paint} · interval ${interval} ms`);
}
await browser.close();
await server.close();
