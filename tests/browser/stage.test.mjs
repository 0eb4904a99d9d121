// The stage: legible text in every lab, cuts that are drawn without a tool, and vector clocks.
import { assert, pageTest, sample } from "./support/lib.mjs";
import { SIZES } from "./support/browser.mjs";
import {
  boxOf,
  button,
  cuts,
  eventually,
  frames,
  glided,
  go,
  islands,
  node,
  oneLeader,
  pause,
  seek,
  split,
  stage,
  stroke,
  TIME_SLIDER,
} from "./support/lab.mjs";
import { native } from "./support/native.mjs";

// Runs in the page. Returns a complaint for each text on the stage that is too small, cut off by an edge, or on top of other text.
function illegibleTexts(svg) {
  for (const one of svg.getAnimations({ subtree: true })) one.finish();
  const edges = svg.getBoundingClientRect();
  const texts = [...svg.querySelectorAll("text")]
    .filter((text) => text.textContent.trim())
    .map((text) => {
      const size = parseFloat(getComputedStyle(text).fontSize) * text.getScreenCTM().d;
      const { left, right, top, bottom } = text.getBoundingClientRect();
      // The box includes the line's spacing and any halo, where there is no ink.
      return { words: text.textContent, size, left: left + 2, right: right - 2, top: top + 0.2 * size, bottom: bottom - 0.2 * size };
    });
  const overlap = (a, b) => a.left < b.right && b.left < a.right && a.top < b.bottom && b.top < a.bottom;
  return texts.flatMap((text, nth) => [
    ...(text.size < 11.99 ? [`“${text.words}” is ${text.size.toFixed(1)} px high`] : []),
    ...(text.left < edges.left || text.right > edges.right || text.top < edges.top || text.bottom > edges.bottom ? [`“${text.words}” is clipped`] : []),
    ...texts
      .slice(0, nth)
      .filter((other) => overlap(text, other))
      .map((other) => `“${text.words}” overlaps “${other.words}”`),
  ]);
}

// Each size takes a different sample of the labs.
for (const [index, size] of Object.keys(SIZES).entries()) {
  pageTest(
    `no text on a sampled lab's stage overlaps, is clipped or is smaller than 12 px on a ${size}`,
    { size, route: "#/raft?seed=42", still: true },
    async ({ page, url }) => {
      const complaints = [];
      for (const { id } of sample(native("list"), 8, 2 * index)) {
        await go(page, url(`#/${id}`));
        await page.locator(`[data-lab="${id}"] [data-node]`).first().waitFor();
        const slider = page.locator(TIME_SLIDER);
        const [start, end] = [(await pause(page)).time, Number(await slider.getAttribute("max"))];
        const drawing = await stage(page).elementHandle();
        for (const share of [0.13, 0.37, 0.71]) {
          const time = Math.round(start + (end - start) * share);
          await slider.fill(String(time));
          await frames(page, 1);
          // Seeking into a partition starts a glide, during which texts pass each other.
          await glided(page);
          complaints.push(...(await drawing.evaluate(illegibleTexts)).map((complaint) => `${id} at ${time} ms: ${complaint}`));
        }
      }
      assert.deepEqual(complaints, []);
    },
  );
}

pageTest(
  "dragging across empty stage cuts without a tool, and the line straightens into the gutter",
  { route: "#/raft?seed=42", quick: true },
  async ({ page }) => {
    await oneLeader(page);
    const [all, left, right] = await Promise.all([stage(page), node(page, "n5"), node(page, "n1")].map(boxOf));
    const x = (left.x + left.width + right.x) / 2;
    await stroke(page, [
      [(x - all.x) / all.width, 0.05],
      [(x - all.x) / all.width, 0.6],
    ]);
    await page.getByRole("button", { name: /^Heal partition between (n4 n5 Ann and|.* and n4 n5 Ann$)/ }).waitFor();
    await glided(page);
    const line = await boxOf(cuts(page));
    assert.ok(line.width < 16 && line.height > 0.8 * all.height, JSON.stringify(line));
    assert.ok((await boxOf(node(page, "n5"))).x < line.x, "left stays left");
    await stage(page)
      .locator("[data-side-works=true]")
      .filter({ hasText: /3 of 5: ?a majority/ })
      .waitFor();
  },
);

// Runs in the page. Returns a function that gives the cards' places, and a promise of their places when the first island appears, and
// whether they had moved before that.
function watchPlaces(svg) {
  const now = () => [...svg.querySelectorAll("[data-node]")].map((card) => card.getBoundingClientRect()).map(({ x, y }) => [x, y].map(Math.round));
  const atSplit = new Promise((done) => {
    const home = now().join();
    let hasGlided = false;
    new MutationObserver(() => {
      if (svg.querySelector("[data-side]")) done({ atSplit: now().join(), hasGlided });
      else hasGlided ||= now().join() !== home;
    }).observe(svg, { childList: true, attributes: true, subtree: true });
  });
  return { now, atSplit };
}

pageTest("the sides glide onto islands unless motion is reduced, and healing brings them back", { route: null, still: true }, async ({ page, url }) => {
  for (const [seed, reducedMotion] of ["reduce", "no-preference"].entries()) {
    await page.emulateMedia({ reducedMotion });
    await go(page, url(`#/raft?seed=${seed}`));
    await seek(page, 500);
    const places = await stage(page).evaluateHandle(watchPlaces);
    const now = () => places.evaluate(({ now }) => now().join());
    const home = await now();
    await split(page, { n1: "A", n4: "A", Ben: "A", n2: "B", n3: "B", n5: "B", Ann: "B" });
    const { atSplit, hasGlided } = await places.evaluate(({ atSplit }) => atSplit);
    assert.equal(atSplit, await now(), "the cards have arrived when the islands appear");
    assert.equal(hasGlided, reducedMotion !== "reduce", `whether the cards glide with ${reducedMotion}`);

    const areas = [];
    for (const island of await islands(page).all()) {
      const area = await boxOf(island);
      areas.push(area);
      for (const name of (await island.getAttribute("data-side")).split(" ")) {
        const card = await boxOf(node(page, name));
        const [x, y] = [card.x + card.width / 2 - area.x, card.y + card.height / 2 - area.y];
        assert.ok(x > 0 && x < area.width && y > 0 && y < area.height, `${name} is on its island`);
      }
    }
    assert.equal(areas.length, 2);
    const [first, second] = areas;
    const gap = Math.max(second.x - first.x - first.width, second.y - first.y - first.height);
    assert.ok(gap >= 24, `the islands are ${gap} px apart`);

    await button(page, "Heal the network").click();
    await glided(page);
    assert.equal(await now(), home);
  }
});

pageTest(
  "a sideways swipe on a phone's stage cuts instead of going back",
  { route: "#/raft?seed=42", size: "phone", touch: true, chromium: "it needs real touch events" },
  async ({ page }) => {
    await oneLeader(page);
    const [upper, lower] = await Promise.all([boxOf(node(page, "n1")), boxOf(node(page, "n2"))]);
    const y = (upper.y + upper.height + lower.y) / 2;
    const session = await page.context().newCDPSession(page);
    const touch = (type, x) => session.send("Input.dispatchTouchEvent", { type, touchPoints: x ? [{ x, y }] : [] });
    await touch("touchStart", 20);
    for (let x = 50; x < 380; x += 30) await touch("touchMove", x);
    await touch("touchEnd");
    await page.getByRole("button", { name: /^Heal partition between (n1 Ann Ben and|.* and n1 Ann Ben$)/ }).waitFor();
  },
);

pageTest(
  "the Vector clocks switch puts each node's clock on its card and the sender's clock on messages, and compares two selections",
  { route: "#/raft?seed=42&servers=3&clients=0" },
  async ({ page }) => {
    await seek(page, 208);
    const description = () => node(page, "n2").getAttribute("aria-description");
    assert.doesNotMatch(await description(), /n1, 0, n2, 2, n3, 0/);
    await button(page, "Vector clocks").click();
    await eventually("n2's card shows its clock", async () => /n1, 0, n2, 2, n3, 0/.test(await description()));
    assert.deepEqual(await page.locator('[data-message][data-from="n2"] [data-carried-clock] text').allTextContents(), ["0", "2", "0"]);
    for (const name of ["n1", "n2"]) await node(page, name).press("Enter");
    await page.locator('[data-comparison="concurrent"]').getByText("n1's latest event and n2's latest event are concurrent.").waitFor();
    assert.deepEqual(await page.locator("[data-comparison] [data-entry]").allTextContents(), ["n1 1 > 0", "n2 0 < 2", "n3 0 = 0"]);
  },
);
