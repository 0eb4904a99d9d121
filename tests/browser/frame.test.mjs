// Tests the page around the stage: the room that it leaves, its controls and the common header.
import { SIZES, THOROUGH, assert, axe, pageTest, sample } from "./support/lib.mjs";
import {
  choose,
  boxOf,
  button,
  eventually,
  frames,
  go,
  lab,
  menu,
  openDiagram,
  pause,
  play,
  scenarioMenu,
  seek,
  select,
  slider,
  split,
  stage,
  tab,
  tool,
} from "./support/lab.mjs";
import { native } from "./support/native.mjs";

// Runs in the page. Returns the stage's share of the window, the visible controls, and the text that is smaller than 12 px.
function measure() {
  const isShown = (element) => {
    const { width, top } = element.getBoundingClientRect();
    return element.checkVisibility({ visibilityProperty: true }) && width > 1 && top < innerHeight && !element.closest(".stage");
  };
  const { width, height } = document.querySelector(".stage").getBoundingClientRect();
  const controls = [...document.querySelectorAll("a[href], button, input, select, textarea, summary")].filter(isShown);
  const hasText = (element) => [...element.childNodes].some((child) => child.nodeType === Node.TEXT_NODE && child.data.trim());
  const small = [...document.querySelectorAll("#app *")].filter(
    (one) => hasText(one) && isShown(one) && Number.parseFloat(getComputedStyle(one).fontSize) < 12,
  );
  const tabs = [...document.querySelector("[role=tablist]").children].map((tab) => tab.getBoundingClientRect());
  return {
    // A warning about the settings takes its line from the stage.
    share: (width * (height + (document.querySelector(".warning")?.offsetHeight ?? 0))) / (innerWidth * innerHeight),
    controls: controls.map((control) => control.ariaLabel ?? control.textContent),
    small: small.map((one) => one.textContent),
    tabsFit: tabs.every(({ top, right }) => top === tabs[0].top && right <= innerWidth),
  };
}

for (const { id } of sample(native("list"), 6, 1)) {
  pageTest(`${id}: it opens with 32 controls, and after a split the stage has half of the window`, { route: `#/${id}`, still: true }, async ({ page }) => {
    await pause(page);
    await tab(page, "Start");
    await button(page, "Why?").first().waitFor();
    const atFirst = (await page.evaluate(measure)).controls;
    assert.ok(atFirst.length <= 32, `${atFirst.length} controls: ${atFirst.join(" | ")}`);
    await tab(page, "Break it");
    await split(page, {});
    await scenarioMenu(page).waitFor();
    for (const size of [SIZES.projector, SIZES.laptop]) {
      await page.setViewportSize(size);
      await frames(page, 2);
      const { share, controls, small, tabsFit } = await page.evaluate(measure);
      assert.ok(share >= 0.5, `the stage has ${share} of ${size.width} × ${size.height}`);
      assert.ok(controls.length <= 40, `${controls.length} controls: ${controls.join(" | ")}`);
      assert.deepEqual([small, tabsFit], [[], true]);
      const search = button(page, "Try to break it");
      if ((await search.count()) > 0) assert.ok((await boxOf(search)).y < size.height - 38, "Try to break it is out of view");
    }
  });
}

for (const size of ["projector", "phone"]) {
  pageTest(
    `on a ${size} the stage keeps its size and the transport its place, whatever the sentence`,
    { size, route: "#/raft?scenario=leader-dies", still: true },
    async ({ page }) => {
      const boxes = async () => [await boxOf(stage(page)), await boxOf(slider(page, "Time"))];
      await pause(page);
      const before = await boxes();
      for (let step = 0; step < 12; step += 1) {
        await button(page, "Step forward").click();
        assert.deepEqual(await boxes(), before);
      }
      if (size === "phone") assert.ok(before[0].height >= 500);
    },
  );
}

pageTest("the skip link leads to the first node", { route: "#/raft", fresh: true }, async ({ page }) => {
  await page.keyboard.press("Tab");
  await page.keyboard.press("Enter");
  assert.equal(await page.evaluate(() => document.activeElement.dataset.node), "n1");
});

pageTest("the keyboard's focus moves on from Kill to a node, and from a node's own Kill back to that node", { route: "#/raft?seed=42" }, async ({ page }) => {
  const focused = () => page.evaluate(() => document.activeElement.dataset.node ?? document.activeElement.textContent);
  await seek(page, 400);
  await button(page, "Kill nodes").press("Enter");
  assert.equal(await focused(), "n1");
  await page.keyboard.press("Escape");
  const bar = await select(page, "n2");
  await bar.getByRole("button", { name: "Kill", exact: true }).press("Enter");
  await bar.waitFor({ state: "detached" });
  assert.equal(await focused(), "n2");
  await page.keyboard.press("Enter");
  await bar.waitFor();
  await page.keyboard.press("Tab");
  assert.equal(await focused(), "Restart");
});

pageTest("Kill shows a hint until Escape is pressed, and a node's actions take the tools' place until one is chosen", { route: "#/raft" }, async ({ page }) => {
  await seek(page, 400);
  await tool(page, "Kill");
  await page.getByText("Click or tap a node to kill it.").waitFor();
  await page.keyboard.press("Escape");
  await page.getByText("Click or tap a node to kill it.").waitFor({ state: "detached" });
  const before = await boxOf(stage(page));
  const bar = await select(page, "n2");
  assert.ok(await button(page, "Kill nodes").isHidden());
  assert.deepEqual(await boxOf(stage(page)), before);
  await choose(bar, "Stall disk");
  await button(page, "Kill nodes").waitFor();
  assert.equal(await bar.count(), 0);
});

pageTest("the Time slider is as long as the scenario", { route: "#/crdt", still: true }, async ({ page, url }) => {
  const [{ id }] = native("list").find(({ id }) => id === "crdt").scenarios;
  await go(page, url(`#/crdt?scenario=${id}`));
  const ratio = Number(await slider(page, "Time").getAttribute("max")) / native("run", "crdt", "--scenario", id).time_ms;
  assert.ok(ratio >= 1 && ratio < 1.1, `${ratio}`);
});

const inDiagram = (page, selector) =>
  page.getByRole("group", { name: /^Space-time diagram/ }).evaluate((diagram, selector) => {
    const { left, right, top, bottom } = diagram.getBoundingClientRect();
    const boxes = [...diagram.querySelectorAll(selector)].map((one) => one.getBoundingClientRect().toJSON());
    return boxes.filter((box) => box.left >= left && box.right < right && box.top >= top && box.bottom <= bottom);
  }, selector);

for (const id of ["clock-sync", "proof-of-work", "dfs", "gossip"]) {
  pageTest(`${id}: the diagram shows recent events after 8 s`, { route: `#/${id}` }, async ({ page }) => {
    await seek(page, 8_000);
    await openDiagram(page);
    await eventually("events are in view", async () => (await inDiagram(page, "[data-event]")).length > 0);
  });
}

pageTest("Vector clocks labels the diagram's events without overlaps", { route: "#/raft?seed=42" }, async ({ page }) => {
  await seek(page, 400);
  await button(page, "Vector clocks").click();
  await openDiagram(page);
  const labels = await eventually("labels", async () => {
    const found = await inDiagram(page, "text");
    return found.length > 5 && found;
  });
  assert.ok((await page.locator("[data-diagram] text").allTextContents()).filter((text) => /\[[\d,]+\]/.test(text)).length > 5);
  const overlap = (a, b) => a !== b && a.left < b.right - 1 && b.left < a.right - 1 && a.top < b.bottom - 1 && b.top < a.bottom - 1;
  assert.deepEqual(
    labels.filter((a) => labels.some((b) => overlap(a, b))),
    [],
  );
});

pageTest("the diagram starts closed, and its last lane can't be hidden", { route: "#/raft?seed=42" }, async ({ page }) => {
  await seek(page, 400);
  assert.equal(await page.locator("[data-event]").count(), 0);
  const diagram = await openDiagram(page);
  await page.getByText("Lanes", { exact: true }).click();
  const lanes = page.getByRole("group", { name: "Lanes shown" }).getByRole("checkbox");
  for (let lane = 0; lane < 6; lane += 1) await lanes.nth(lane).uncheck();
  await eventually("the last lane stays", () => lanes.last().isDisabled());
  await button(page, "Diagram").click();
  await diagram.waitFor({ state: "detached" });
});

pageTest("presenter mode keeps the diagram, the panels and the scenarios within reach", { size: "projector", route: "#/clocks" }, async ({ page }) => {
  await button(page, "Present").click();
  await page.getByRole("tab", { name: "Story" }).waitFor({ state: "hidden" });
  await openDiagram(page);
  await button(page, "Panels").click();
  await tab(page, "Story");
  for (const control of [scenarioMenu(page), button(page, "Vector clocks"), lab(page)]) assert.ok(await control.isVisible());
});

pageTest("a paused lab asks for no frames, and a presenter's controls fade", { size: "projector", route: "#/raft?seed=42" }, async ({ page }) => {
  const opacity = () => button(page, "Kill nodes").evaluate((kill) => getComputedStyle(kill).opacity);
  await seek(page, 400);
  await button(page, "Present").click();
  await eventually("the controls have faded", async () => (await opacity()) === "0");
  // The ids of frame requests are consecutive.
  const request = () => page.evaluate(() => new Promise((done) => setTimeout(() => done(requestAnimationFrame(() => {})), 300)));
  await eventually("no frames are requested", async () => (await request()) + 1 === (await request()));
  await eventually("the controls are back", async () => {
    await page.mouse.move(600, 300);
    await page.mouse.move(610, 300);
    return (await opacity()) === "1";
  });
  await play(page);
});

if (THOROUGH)
  pageTest("every page has the same header, and Find works in a lab", { route: null }, async ({ page, url }) => {
    const routes = [
      "",
      "lessons",
      "lesson/before",
      "practice",
      "exam",
      "playground",
      "open",
      "glossary",
      "systems",
      "board",
      "compare?left=raft&comparison=prevote",
      "raft",
    ];
    for (const route of routes) {
      await go(page, url(`#/${route}`));
      // A topic's bar takes the place of the sections, which move to the menu.
      const hasTopic = ["lesson/before", "raft"].includes(route);
      const links = (hasTopic ? await menu(page) : page.getByRole("navigation", { name: "Sections" })).getByRole("link");
      await eventually(`the header of ${route}`, async () => (await links.allInnerTexts()).join().startsWith("Labs,Courses,Practice,Your code"));
      if (hasTopic) await page.keyboard.press("Escape");
    }
    await scenarioMenu(page).click();
    assert.deepEqual(await axe(page, { within: [".title-row"] }), []);
    await page.keyboard.press("Escape");
    await menu(page);
    assert.deepEqual(await axe(page, { within: ["header"] }), []);
    await page.keyboard.press("Escape");
    await page.getByRole("searchbox", { name: "Find", exact: true }).fill("kafka");
    await page.getByRole("option").first().click();
    await eventually("the lab opens", async () => (await page.locator('[data-lab="raft"]').count()) === 0);
  });

const PROJECTOR = { size: { width: 1280, height: 720 }, route: "#/lesson/quorums?step=3", still: true };

pageTest("on a projector, a panel takes the place of a lesson's text, and the stage keeps its size", PROJECTOR, async ({ page }) => {
  await button(page, "Present").click();
  await button(page, "All controls").click();
  await button(page, "Kill nodes").waitFor();
  const before = await boxOf(stage(page));
  await button(page, "Panels").click();
  const panel = await boxOf(await tab(page, "Settings"));
  assert.deepEqual(await boxOf(stage(page)), before);
  assert.ok(panel.x + panel.width <= before.x + 1);
  assert.ok((await boxOf(page.locator(".lesson-foot .primary"))).y >= panel.y + panel.height);
});
