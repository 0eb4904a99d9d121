import { THOROUGH, assert, pageTest } from "./support/lib.mjs";
import {
  button,
  eventually,
  fromMenu,
  lab,
  leaders,
  nodes,
  oneLeader,
  openDiagram,
  pause,
  play,
  realTime,
  seek,
  select,
  slider,
  state,
  tab,
} from "./support/lab.mjs";

// Returns the time, event count, digest and nodes of the current instant.
async function picture(page) {
  const { time, events, digest } = await state(page);
  return { time, events, digest, nodes: await nodes(page) };
}

// Waits until the state differs from `before`, and returns the new state.
const changed = (page, before) =>
  eventually("another instant is shown", async () => {
    const now = await state(page);
    return (now.events !== before.events || now.time !== before.time) && now;
  });

if (THOROUGH)
  pageTest("the step buttons move through the story, or by one event with Alt", { route: "#/raft?rate=20", still: true }, async ({ page }) => {
    const start = await seek(page, 500);
    await button(page, "Step forward").click();
    const one = await changed(page, start);
    assert.ok(one.time >= start.time && one.events > start.events && !one.running);
    await button(page, "Step forward").click();
    const two = await changed(page, one);
    await button(page, "Step back").click();
    assert.deepEqual({ ...(await changed(page, two)), end: 0 }, { ...one, end: 0 });

    const alt = { modifiers: ["Alt"] };
    await button(page, "Step forward").click(alt);
    const event = await changed(page, one);
    assert.equal(event.events, one.events + 1);
    await button(page, "Step forward").click(alt);
    assert.equal((await changed(page, event)).events, one.events + 2);
    await button(page, "Step back").click(alt);
    await eventually("back by one", async () => (await state(page)).digest === event.digest);
  });

if (THOROUGH)
  pageTest("the milestone buttons move forward and back", { route: "#/raft?seed=42" }, async ({ page }) => {
    await seek(page, 0);
    const seen = [await state(page)];
    for (let i = 0; i < 2; i += 1) {
      await fromMenu(page, "Next milestone");
      seen.push(await changed(page, seen.at(-1)));
    }
    assert.ok(seen[1].events < seen[2].events);
    await fromMenu(page, "Previous milestone");
    assert.equal((await changed(page, seen[2])).digest, seen[1].digest);
    await seek(page, 1_500);
    await fromMenu(page, "Previous milestone");
    await eventually("a milestone of the past", async () => (await state(page)).time < 1_500);
  });

pageTest("seeking to an earlier moment restores the stage and the panels", { route: "#/raft?rate=20", quick: true, still: true }, async ({ page }) => {
  await seek(page, 1_500);
  const later = await picture(page);
  assert.equal(await button(page, "Back to now").count(), 0);

  await seek(page, 120);
  const early = await picture(page);
  assert.ok(early.events < later.events);
  assert.equal((await state(page)).end, 1_500);
  assert.equal((await leaders(page)).length, 0);
  await page.getByText("Past", { exact: true }).waitFor();
  await page.getByText("1.4 s ago").waitFor();
  assert.equal(await slider(page, "Time").getAttribute("aria-valuetext"), "120 ms of 1500 ms");

  await select(page, "n1");
  const inspect = await tab(page, "Inspect");
  await inspect.getByRole("heading", { name: /^n1/ }).getByText("follower").waitFor();
  const checks = await tab(page, "Break it");
  await checks.getByTitle(`Checked after every event (${early.events} so far)`).waitFor();
  const clients = await tab(page, "Clients");
  const before = await clients.getByRole("row").count();

  // The story dims future lines and marks the current one.
  const story = await tab(page, "Story");
  const now = story.locator('[data-story][aria-current="step"]');
  const place = Number(await now.getAttribute("data-story"));
  const last = Number(await story.locator("[data-story]").first().getAttribute("data-story"));
  assert.ok(place < last, `line ${place} of ${last}`);

  await seek(page, 700);
  assert.ok(Number(await now.getAttribute("data-story")) > place);
  const between = await picture(page);
  await seek(page, 120);
  assert.deepEqual(await picture(page), early, "the same instant looks the same");
  await seek(page, 700);
  assert.deepEqual(await picture(page), between);

  await button(page, "Back to now").click();
  await eventually("now", async () => (await state(page)).time === 1_500);
  assert.deepEqual(await picture(page), later);
  assert.equal(await button(page, "Back to now").count(), 0);
  assert.ok((await (await tab(page, "Clients")).getByRole("row").count()) > before);
});

pageTest("Play replays the recorded past and then continues live", { route: "#/raft?seed=42", quick: true }, async ({ page }) => {
  await seek(page, 1_000);
  const then = await state(page);
  await seek(page, 900);
  await realTime(page);
  await play(page);
  await eventually("it goes on live", async () => (await state(page)).end > 1_100);
  await pause(page);
  assert.equal((await seek(page, 1_000)).digest, then.digest);
});

pageTest("Go to on a story line seeks to its moment, and Why? seeks to another moment", { route: "#/raft?seed=42" }, async ({ page }) => {
  const leader = await oneLeader(page);
  await seek(page, 1_500);
  const story = await tab(page, "Story");
  const line = story.locator("[data-story]").filter({ hasText: leader.name }).last();
  const said = await line.getByRole("button", { name: /^Go to/ }).getAttribute("aria-label");
  await line.getByRole("button", { name: /^Go to/ }).click();
  const there = await eventually("its instant", async () => {
    const now = await state(page);
    return now.time < 1_500 && now;
  });
  assert.ok(Math.abs(there.time / 1_000 - Number(said.match(/[\d.]+/)[0])) < 0.001, `${said}: ${there.time} ms`);

  await openDiagram(page);
  const asked = story
    .locator("[data-story]")
    .filter({ has: page.getByRole("button", { name: /^Why/ }) })
    .first();
  await asked.getByRole("button", { name: /^Why/ }).click();
  const diagram = page.locator("[data-event]");
  await eventually("its causes are shown", async () => (await state(page)).time !== there.time);
  assert.ok((await diagram.count()) > 0);
  await page.keyboard.press("Escape");
});

pageTest("keyboard shortcuts step, seek, play and pause", { route: "#/raft?seed=42" }, async ({ page }) => {
  await seek(page, 1_000);
  const edge = await state(page);
  await lab(page).focus();
  const press = async (key, met) => {
    const before = await state(page);
    await page.keyboard.press(key);
    return eventually(key, async () => {
      const now = await state(page);
      return met(now, before) && now;
    });
  };
  const start = await press("Home", (now) => now.time === 0);
  const line = await press("ArrowRight", (now) => now.events > start.events || now.time > 0);
  await press("ArrowRight", (now) => now.events > line.events || now.time > line.time);
  await press("ArrowLeft", (now) => now.digest === line.digest && now.events === line.events);
  await press("Alt+ArrowRight", (now, before) => now.events === before.events + 1);
  await press("Alt+ArrowLeft", (now, before) => now.events === before.events - 1);
  const milestone = await press("Shift+ArrowRight", (now, before) => now.events > before.events);
  await press("PageDown", (now, before) => now.events > before.events);
  await press("PageUp", (now) => now.digest === milestone.digest);
  const end = await press("End", (now) => now.time === now.end);
  assert.ok(end.time >= edge.time);
  await press("Space", (now) => now.running);
  await press("Space", (now) => !now.running);
});

pageTest("a link to a late instant can be stopped while it is being computed", { route: "#/raft" }, async ({ page, url }) => {
  await page.goto(url("#/raft?servers=31&loss=30&at=3600000"));
  await page.getByRole("button", { name: "Stop here" }).click();
  await page.getByText("Computing the run…").waitFor({ state: "detached" });
  assert.equal(await page.locator("#lab").getAttribute("data-running"), "false");
});
