import { readFileSync } from "node:fs";
import { THOROUGH, assert, axe, newPage, pageTest, ready, sample } from "./support/lib.mjs";
import {
  choose,
  announced,
  boxOf,
  breakIt,
  button,
  dialog,
  eventually,
  fromMenu,
  go,
  lab,
  node,
  noDialog,
  pause,
  realTime,
  seek,
  select,
  stage,
  state,
  tab,
} from "./support/lab.mjs";
import { native } from "./support/native.mjs";

const goal = (page) => page.locator("[data-goal]");
const card = (page) => page.getByRole("group", { name: "Goal reached" });
const about = (page) => goal(page).evaluate(({ dataset }) => ({ ...dataset }));
const item = (page, id) => page.locator(`[data-challenge="${id}"]`);

async function timeOut(page, name) {
  const bar = await select(page, name);
  await choose(bar, "Time out now");
}

// Plays in real time, so that simulated seconds pass quickly even on a busy machine.
async function play(page) {
  await realTime(page);
  await button(page, "Play").click();
}

// Makes two servers start an election at the same instant. Expects a lab in which servers can vote twice.
async function breakElectionSafety(page) {
  await seek(page, 300);
  await timeOut(page, "n2");
  await timeOut(page, "n4");
  await play(page);
  await card(page).waitFor();
}

pageTest(
  "a challenge opens from its address and is solved by clicks, and the shared link shows the result",
  { route: "#/raft?challenge=same-term" },
  async ({ page, context }) => {
    await pause(page);
    assert.deepEqual(await about(page), { goal: "Election Safety", par: "2", deeds: "0", reached: "false" });
    await page.locator(".caption").getByText("a server can vote for more than one candidate in a term").waitFor();
    assert.equal(await item(page, "same-term").getAttribute("aria-current"), "true");
    await breakElectionSafety(page);
    assert.equal((await state(page)).running, false, "the run pauses where it is done");
    await card(page)
      .getByText(/Done in 2 actions \(par:? 2\)/)
      .waitFor();
    assert.deepEqual(await about(page), { goal: "Election Safety", par: "2", deeds: "2", reached: "true" });
    await announced(page, /Goal reached\. Done in 2 actions \(par:? 2\)/);
    await tab(page, "Break it");
    assert.equal(await item(page, "same-term").getAttribute("data-solved"), "true");

    await card(page).getByRole("button", { name: "Share", exact: true }).click();
    const share = dialog(page, "Share this moment");
    const text = await share.getByRole("textbox", { name: "Your result" }).inputValue();
    const link = await share.getByRole("textbox", { name: "Link to this moment" }).inputValue();
    assert.equal(text, `Broke Raft in 2 actions, without “One vote per term”: ${link}`);
    await share.getByText("Copied.").waitFor();
    assert.equal(await page.evaluate(() => navigator.clipboard.readText()), text);
    assert.deepEqual(await axe(page), []);

    const { page: other } = await newPage(context.browser());
    await go(other, link);
    assert.deepEqual(await about(other), { goal: "Election Safety", par: "2", deeds: "2", reached: "true" });
    await card(other).waitFor();
    await other.context().close();
  },
);

if (THOROUGH)
  pageTest(
    "rewinding and undoing lower the action count, and a reload keeps the goal and the count",
    { route: "#/raft?challenge=same-term" },
    async ({ page }) => {
      await breakElectionSafety(page);
      const { time } = await state(page);
      await seek(page, 200);
      assert.equal((await about(page)).deeds, "0");
      assert.equal((await about(page)).reached, "false");
      assert.equal(await card(page).count(), 0, "before it was done it is not done");
      await seek(page, Math.ceil(time));
      await card(page).waitFor();
      await page.reload();
      await ready(page);
      assert.deepEqual(await about(page), { goal: "Election Safety", par: "2", deeds: "2", reached: "true" });
      await tab(page, "Break it");
      assert.equal(await item(page, "same-term").getAttribute("data-solved"), "true");
      await card(page).getByRole("button", { name: "Try again" }).click();
      await pause(page);
      assert.deepEqual(await about(page), { goal: "Election Safety", par: "2", deeds: "0", reached: "false" });
      await timeOut(page, "n2");
      assert.equal((await about(page)).deeds, "1");
      await fromMenu(page, "Undo");
      assert.equal((await about(page)).deeds, "0");
    },
  );

pageTest("a challenge opens from the list, and Next challenge opens the following one", { route: "#/raft" }, async ({ page }) => {
  assert.equal(await goal(page).count(), 0);
  assert.equal(await page.locator("[data-challenge]").count(), 5);
  await breakIt(page);
  await item(page, "two-leaders").click();
  await pause(page);
  assert.equal((await about(page)).goal, "two leaders at once");
  await seek(page, 400);
  const bar = await select(page, "n1");
  await choose(bar, "Isolate");
  await play(page);
  await card(page)
    .getByText(/Done in 1 action \(par:? 1\)/)
    .waitFor();
  await card(page).getByRole("button", { name: "Next challenge" }).click();
  await eventually("the next one", async () => (await about(page)).goal === "Election Safety");
});

if (THOROUGH)
  pageTest("a missed goal is reported, and Start over resets the challenge", { route: "#/raft?challenge=two-leaders" }, async ({ page }) => {
    await seek(page, 400);
    const bar = await select(page, "n5");
    await bar.getByRole("button", { name: "Kill", exact: true }).click();
    const missed = page.getByRole("group", { name: "Goal not reached" });
    await seek(page, 2_300);
    assert.equal(await missed.count(), 0, "something may still come of it");
    await seek(page, 2_400);
    await missed.getByText(/“two leaders.*” hasn't happened/).waitFor();
    assert.deepEqual(await axe(page), []);
    await missed.getByRole("button", { name: "Start over" }).click();
    await missed.waitFor({ state: "detached" });
    await pause(page);
    assert.deepEqual(await about(page), { goal: "two leaders at once", par: "1", deeds: "0", reached: "false" });
  });

for (const size of sample(["laptop", "phone"], 2, 1)) {
  pageTest(
    `on a ${size} a challenge starts paused, and the result card appears above the stage`,
    { size, route: "#/pbft?challenge=one-liar" },
    async ({ page }) => {
      await page.getByRole("status").filter({ hasText: "It's your turn." }).waitFor();
      const { time, running } = await state(page);
      assert.deepEqual([time, running], [100, false]);
      await go(page, page.url().replace(/#.*/, "#/raft?challenge=same-term"));
      await page.locator('[data-lab="raft"]').waitFor();
      await breakElectionSafety(page);
      const [result, drawing] = await Promise.all([boxOf(card(page)), boxOf(stage(page))]);
      assert.ok(result.y + result.height <= drawing.y + 1);
    },
  );
}

pageTest("a challenge is solved and shared with the keyboard", { route: "#/raft?challenge=two-leaders" }, async ({ page }) => {
  await seek(page, 400);
  await realTime(page);
  await lab(page).focus();
  await page.keyboard.press("Digit1");
  await page.keyboard.press("u");
  await eventually("n1 is paused", async () => (await node(page, "n1").getAttribute("data-status")) === "paused");
  await page.keyboard.press("Space");
  await card(page).waitFor();
  await card(page).getByRole("button", { name: "Share", exact: true }).focus();
  await page.keyboard.press("Enter");
  await dialog(page, "Share this moment").getByRole("textbox", { name: "Your result" }).waitFor();
  await page.keyboard.press("Escape");
  await noDialog(page);
  await card(page).getByRole("button", { name: "Dismiss" }).press("Enter");
  await page.getByRole("button", { name: "Hide the caption" }).focus();
  await page.keyboard.press("Enter");
  await page.getByRole("button", { name: "Hide the caption" }).waitFor({ state: "detached" });
});

pageTest("a caption is stored in the link and shown as text, not as HTML", { route: "#/raft?seed=42" }, async ({ page, url }) => {
  const hostile = `<img src=x onerror="document.title='owned'"> & <b>bold</b>`;
  await seek(page, 500);
  await button(page, "Share this moment").click();
  const share = dialog(page, "Share this moment");
  assert.equal(await share.getByRole("textbox", { name: "Your result" }).count(), 0, "nothing was done");
  const caption = share.getByRole("textbox", { name: /^Caption/ });
  assert.equal(await caption.getAttribute("maxlength"), "280");
  await caption.fill(hostile);
  const plain = await share.getByRole("textbox", { name: "Link to this moment" }).inputValue();
  await page.goto("about:blank");
  await go(page, plain);
  await page.getByText(hostile, { exact: true }).waitFor();
  assert.equal(await page.locator(".caption img, .caption b").count(), 0);
  assert.notEqual(await page.title(), "owned");
  assert.equal((await state(page)).time, 500);
  assert.deepEqual(await axe(page), []);
  void url;
});

pageTest("links of version 1 still open", { route: "#/raft" }, async ({ page, url }) => {
  const links = readFileSync(new URL("../golden/links.txt", import.meta.url), "utf8")
    .trim()
    .split("\n");
  assert.equal(links.filter((payload) => payload.startsWith("AQ")).length, 3);
  for (const payload of links) {
    await go(page, url(`#/m/${payload}`));
    await pause(page);
    await lab(page).waitFor();
    if (payload.startsWith("AQ")) assert.equal((await state(page)).digest, native("run", `#/m/${payload}`).digest);
    else await goal(page).waitFor();
  }
});

if (THOROUGH)
  pageTest("axe finds no violations after a goal is reached", { route: "#/raft?challenge=same-term" }, async ({ page }) => {
    await breakElectionSafety(page);
    assert.deepEqual(await axe(page), []);
  });
