import { THOROUGH, assert, axe, pageTest, ready, sample } from "./support/lib.mjs";
import { boxOf, button, eventually, frames, leaders, node, record, stage, state, status, unfreezeTime } from "./support/lab.mjs";

const hero = (page) => page.getByRole("region", { name: "Try it" });
const link = (page, name) => hero(page).getByRole("link", { name, exact: true });

pageTest("the home page demo runs with two leaders, and a click kills or restarts a node", { quick: true, still: true }, async ({ page }) => {
  await hero(page).waitFor();
  assert.equal((await leaders(page)).length, 2, "who is right?");
  await page.locator("[data-cut]").first().waitFor();
  const { time } = await state(page);
  const [leader] = await leaders(page);
  await unfreezeTime(page);
  await eventually("time passes by itself", async () => (await state(page)).time > time);
  await node(page, leader.name).click();
  await status(page, leader.name, "crashed");
  await node(page, leader.name).click();
  await status(page, leader.name, "up");
  await eventually("time goes on", async () => (await state(page)).time > time + 100);
  const times = await record(page, "time");
  await button(page, "Start over").click();
  await eventually("it begins again", async () => (await times()).some((now) => now < time + 100));
});

if (THOROUGH)
  pageTest("the home page demo answers a crash with its status and its sentence", { route: "#/", reducedMotion: true }, async ({ page }) => {
    await hero(page).locator("[data-status-state=partial]").waitFor();
    const before = await boxOf(stage(page));
    await node(page, "n4").click();
    await hero(page).locator("[data-status-state=blocked]").waitFor();
    await hero(page).locator("p", { hasText: "A crash takes down n4." }).waitFor();
    assert.equal((await boxOf(stage(page))).height, before.height);
  });

pageTest("a line dragged across the home page demo splits its network", { route: "#/", reducedMotion: true }, async ({ page }) => {
  await hero(page).getByRole("button", { name: /^Heal/ }).click();
  await page.locator("[data-cut]").first().waitFor({ state: "detached" });
  const [area, top] = [await boxOf(stage(page)), await boxOf(node(page, "n1"))];
  const y = top.y + top.height + 8;
  await page.mouse.move(area.x + 4, y);
  await page.mouse.down();
  await page.mouse.move(area.x + area.width - 4, y, { steps: 12 });
  await page.mouse.up();
  await page.locator("[data-cut]").first().waitFor();
});

pageTest("Open the lab continues the home page demo at the same moment", { route: "#/" }, async ({ page }) => {
  await hero(page).waitFor();
  await node(page, "n1").click();
  await status(page, "n1", "crashed");
  await button(page, "Pause").click();
  const here = await state(page);
  await link(page, "Open the lab").click();
  await page.getByRole("slider", { name: "Time" }).waitFor();
  await ready(page);
  const there = await state(page);
  assert.deepEqual([there.time, there.events, there.running], [here.time, here.events, false]);
  await status(page, "n1", "crashed");
});

pageTest("the first lesson is one click away", { route: "#/" }, async ({ page }) => {
  await page.getByRole("link", { name: "Start the first lesson" }).click();
  await page.waitForSelector('[data-lesson="distributed-systems"][data-step="1"]');
});

pageTest("the home page demo pauses out of view and lets the page scroll", { route: "#/" }, async ({ page }) => {
  await hero(page).waitFor();
  await eventually("it runs", async () => (await state(page)).running);
  const nodes = () => page.locator("[data-node][data-status=up]").count();
  const before = await nodes();
  await page.keyboard.press("k");
  await page.keyboard.press("x");
  await stage(page).hover();
  await page.mouse.wheel(0, 2_000);
  await eventually("it rests", async () => !(await state(page)).running);
  assert.ok((await page.evaluate(() => document.scrollingElement.scrollTop || document.body.scrollTop)) > 500, "the page scrolls");
  const { time } = await state(page);
  await frames(page);
  assert.equal((await state(page)).time, time);
  await page.mouse.wheel(0, -4_000);
  await eventually("it goes on", async () => (await state(page)).time > time);
  assert.equal(await nodes(), before);
});

pageTest("with reduced motion the home page demo stays paused until Play is pressed", { route: "#/", reducedMotion: true }, async ({ page }) => {
  await hero(page).waitFor();
  const { time, running } = await state(page);
  assert.equal(running, false);
  assert.equal((await leaders(page)).length, 2);
  await frames(page);
  assert.equal((await state(page)).time, time);
  await button(page, "Play").click();
  await eventually("it moves", async () => (await state(page)).time > time);
});

pageTest("the keyboard alone kills a node and opens the lab", { route: "#/", reducedMotion: true }, async ({ page }) => {
  await hero(page).waitFor();
  await node(page, "n1").focus();
  await page.keyboard.press("ArrowRight");
  await page.keyboard.press("Enter");
  await status(page, "n2", "crashed");
  await link(page, "Open the lab").focus();
  await page.keyboard.press("Enter");
  await page.getByRole("slider", { name: "Time" }).waitFor();
  await status(page, "n2", "crashed");
});

for (const size of sample(["laptop", "phone"], 2, 1)) {
  pageTest(`the home page demo keeps its height while it loads, on a ${size}`, { route: null, size, touch: size === "phone" }, async ({ page, url }) => {
    const place = () =>
      page
        .locator(".hero-place")
        .first()
        .evaluate((one) => one.getBoundingClientRect().height);
    let arrive;
    const held = new Promise((resolve) => {
      arrive = resolve;
    });
    await page.route(/-raft\.wasm$/, async (route) => {
      await held;
      return route.continue();
    });
    await page.goto(url("?again"), { waitUntil: "commit" });
    await page.getByRole("heading", { level: 1 }).waitFor();
    const before = await place();
    assert.equal(await hero(page).count(), 0);
    arrive();
    await hero(page).waitFor();
    await ready(page);
    assert.equal(await place(), before);
  });
}

if (THOROUGH)
  pageTest("axe finds no violations on the home page while its demo runs", { route: "#/" }, async ({ page }) => {
    await hero(page).waitFor();
    await node(page, "n1").click();
    assert.deepEqual(await axe(page), []);
  });
