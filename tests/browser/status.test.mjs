// Tests the status line and the coloured timeline.
import { assert, axe, pageTest } from "./support/lib.mjs";
import { choose, boxOf, button, eventually, frames, hurry, mainButton, play, seek, select, split, stage } from "./support/lab.mjs";

const line = (page, state) => page.locator(`[data-status-state="${state}"]`);

async function toMajority(page, action) {
  for (const name of ["n1", "n2", "n3"]) {
    await choose(await select(page, name), action);
    await page.keyboard.press("Escape");
  }
}

pageTest("the status follows an outage, and the stage stays in place", { route: "#/raft?seed=42", still: true, quick: true }, async ({ page }) => {
  await seek(page, 500);
  await line(page, "working").waitFor();
  const before = await boxOf(stage(page));
  await toMajority(page, "Kill");
  await line(page, "blocked").waitFor();
  assert.equal(await page.getByRole("status").filter({ hasText: "Unavailable." }).count(), 1, "one live region has the status");
  assert.deepEqual(await axe(page, { within: [".status-place"] }), []);
  await seek(page, 1_000);
  await toMajority(page, "Restart");
  await seek(page, 1_950);
  await line(page, "working").waitFor();
  const playback = page.getByRole("group", { name: "Playback" });
  await playback.locator('[data-service="blocked"]').waitFor();
  await playback.getByText("you restarted").waitFor();
  assert.deepEqual(await boxOf(stage(page)), before);
});

pageTest("a button applies the remedy, and the node's action bar makes way", { route: "#/raft?seed=42", still: true }, async ({ page }) => {
  await seek(page, 500);
  await toMajority(page, "Kill");
  const bar = await select(page, "n4");
  const remedy = line(page, "blocked").getByRole("button", { name: /^Restart n\d$/ });
  assert.doesNotMatch(await line(page, "blocked").locator("p").textContent(), /Restart/);
  await remedy.click();
  await line(page, "blocked").waitFor({ state: "detached" });
  await bar.waitFor({ state: "detached" });
  await select(page, "n4");
});

pageTest("the status keeps quiet while a lesson's question is open", { route: "#/lesson/leader-election" }, async ({ page }) => {
  const lesson = page.locator("[data-lesson]");
  await eventually("the lesson asks its question", async () => {
    const state = await lesson.getAttribute("data-state");
    if (state === "moving") await hurry(page);
    else if (state !== "asking") await page.keyboard.press("PageDown");
    return state === "asking";
  });
  assert.equal(await page.locator("[data-status-state], [data-service]").count(), 0);
});

pageTest("each side of a comparison has its own status", { route: "#/compare?left=raft&comparison=prevote" }, async ({ page }) => {
  for (const side of ["left", "right"]) await page.locator(`[data-side="${side}"] [data-status-state]`).waitFor();
  for (const hasText of [/^Left: /, /^Right: /]) await page.locator(".status-place [role=status]").filter({ hasText }).first().waitFor();
});

pageTest("Escape from Why? returns the focus to the button", { route: "#/raft?seed=42", still: true }, async ({ page }) => {
  await seek(page, 500);
  await button(line(page, "working"), "Why?").click();
  await page.locator(".causes:focus").waitFor();
  await page.keyboard.press("Escape");
  await page.locator(".causes").waitFor({ state: "detached" });
  await page.locator(".status-line .ask:focus").waitFor();
});

pageTest("your request is followed, and its outcome stays until your next action", { route: "#/raft?seed=42", still: true }, async ({ page }) => {
  await seek(page, 1_000);
  const before = await boxOf(stage(page));
  await mainButton(page).click();
  await page.locator('[data-yours="under-way"]').waitFor();
  await seek(page, 1_002);
  await stage(page).locator("[data-message].yours").first().waitFor({ state: "attached" });
  await seek(page, 1_950);
  await page
    .locator('[data-yours="succeeded"]')
    .getByText(/Your request “Write x←\d+” succeeded\./)
    .waitFor();
  assert.deepEqual(await boxOf(stage(page)), before);
  assert.deepEqual(await axe(page, { within: [".narration"] }), []);
  await page.setViewportSize({ width: 390, height: 664 });
  const isWhole = (yours) => yours.offsetWidth <= yours.parentElement.clientWidth && yours.offsetHeight <= yours.parentElement.clientHeight;
  assert.ok(await page.locator("[data-yours]").evaluate(isWhole), "a phone shows the whole outcome");
  await frames(page, 2);
  await button(await select(page, "n1"), "Kill").click();
  await page.locator("[data-yours]").waitFor({ state: "detached" });
});

pageTest("a violation leaves your request on the screen", { route: "#/elections?seed=1" }, async ({ page }) => {
  await seek(page, 1_000);
  await split(page, { P1: "B", P2: "B", P3: "A", P4: "A", P5: "A" });
  await mainButton(page).click();
  await play(page);
  const banner = await boxOf(page.locator(".stays .banner"));
  const yours = await boxOf(page.locator("[data-yours]:visible"));
  assert.ok(yours.y >= banner.y + banner.height, "the request is below the banner");
});

pageTest("while the run plays, the outcome of your request is announced only once", { route: "#/raft?seed=42" }, async ({ page }) => {
  await seek(page, 1_000);
  await mainButton(page).click();
  await page.locator('[data-yours="under-way"]').waitFor();
  await seek(page, 1_020);
  await button(page, "Play").click();
  const yours = page.locator('[data-yours="succeeded"]');
  const outcome = await yours.getAttribute("title");
  // News is announced once a second, which is ten frames.
  await frames(page, 20);
  assert.equal(await yours.getAttribute("title"), outcome);
  const sentence = outcome.replace(/^Your request “.*?” succeeded\. /, "").replace(/\.$/, "");
  const announcements = await page.evaluate(() => [...globalThis.announcements]);
  assert.deepEqual(
    announcements.filter((text) => text.includes(sentence)),
    [outcome],
  );
});

pageTest(
  "on a phone, three lines of status leave the stage in place, and more never cover it",
  { route: "#/raft?seed=42", still: true, size: { width: 390, height: 664 } },
  async ({ page }) => {
    await seek(page, 500);
    const status = line(page, "working");
    const before = await boxOf(stage(page));
    const showLines = (count) =>
      status.locator("p > span").evaluate((span, count) => {
        span.replaceChildren(...Array.from({ length: count - 1 }, () => Object.assign(document.createElement("div"), { textContent: "word" })));
      }, count);
    await showLines(3);
    await frames(page);
    assert.deepEqual(await boxOf(stage(page)), before);
    await showLines(5);
    const { y, height } = await boxOf(status);
    assert.ok(y + height > before.y + 20, "the status has grown");
    assert.ok(y + height <= (await boxOf(stage(page))).y + 0.5);
  },
);
