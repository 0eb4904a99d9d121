import { SIZES, THOROUGH, assert, axe, pageTest, ready } from "./support/lib.mjs";
import { button, eventually, frames, freezeTime, hurry, node, seek, select, state, status, unfreezeTime } from "./support/lab.mjs";

const card = (page) => page.getByRole("region", { name: "Lesson" });
const stands = (page) => card(page).evaluate(({ dataset }) => ({ ...dataset }));
const together = (notes) => notes.waitForSelector('[data-notes][data-state="together"]');
const notesSay = (notes, text) => notes.getByText(text, { exact: false }).first().waitFor();

// Enters presenter mode and opens the notes window.
async function present(page, context) {
  await ready(page);
  await page.keyboard.press("f");
  const [notes] = await Promise.all([context.waitForEvent("page"), button(page, "Open notes").click()]);
  await together(notes);
  await button(page, "Show notes").waitFor();
  return notes;
}
// Skips ahead until the lesson pauses or asks a question.
async function rest(page) {
  while (await hurry(page)) await frames(page, 1);
}

pageTest(
  "the notes window shows speaker notes and controls the audience window",
  { route: "#/lesson/leader-election", size: "projector" },
  async ({ page, context }) => {
    const notes = await present(page, context);
    await notesSay(notes, "step 1 of");
    await notesSay(notes, "Ask who gets the last ticket at a ticket office");
    assert.equal(await card(page).getByText("ticket office").count(), 0, "the audience sees no notes");
    await rest(page);
    const { step } = await stands(page);
    await notes.getByRole("button", { name: "Continue", exact: true }).click();
    await page.waitForSelector(`[data-lesson][data-step="${Number(step) + 1}"]`);
    await notes.waitForSelector(`[data-step="${Number(step) + 1}"]`);
    await notes.getByRole("button", { name: "Back", exact: true }).click();
    await page.waitForSelector(`[data-lesson][data-step="${step}"]`);
    // A clicker works in both windows.
    await rest(page);
    await notes.keyboard.press("PageDown");
    await page.waitForSelector(`[data-lesson][data-step="${Number(step) + 1}"]`);
    await page.keyboard.press("PageUp");
    await notes.waitForSelector(`[data-step="${step}"]`);
  },
);

pageTest(
  "the notes window shows the answer to a question that asks for a node",
  { route: "#/lesson/leader-election?step=3", size: "projector" },
  async ({ page, context }) => {
    const notes = await present(page, context);
    await rest(page);
    assert.equal((await stands(page)).state, "asking");
    const answer = await notes.locator(".answers .right").innerText();
    await page.keyboard.press("PageDown");
    await card(page)
      .locator(".feedback")
      .getByText(/\bn\d\b/.exec(answer)[0])
      .first()
      .waitFor();
  },
);

pageTest(
  "actions in the notes window apply in the audience window, and Back to the lesson undoes a kill",
  { route: "#/lesson/leader-election", size: "projector" },
  async ({ page, context }) => {
    const notes = await present(page, context);
    await rest(page);
    await notes.getByRole("button", { name: "Kill n1", exact: true }).click();
    await status(page, "n1", "crashed");
    await page.waitForSelector('[data-lesson][data-state="stray"]');
    await notes.getByRole("button", { name: "Restart n1", exact: true }).waitFor();
    // Space plays the run, instead of pressing the clicked button again.
    await notes.keyboard.press("Space");
    await eventually("it plays", async () => (await state(page)).running);
    await status(page, "n1", "crashed");
    await notes.getByRole("button", { name: "Back to the lesson", exact: true }).click();
    await status(page, "n1", "up");
    await notes.getByRole("checkbox", { name: "Tick n1" }).check();
    await notes.getByRole("checkbox", { name: "Tick n2" }).check();
    await notes.getByRole("button", { name: "Split off ticked nodes", exact: true }).click();
    await page.waitForSelector("[data-cut]");
    await notes.getByRole("button", { name: "Heal the network", exact: true }).click();
    await page.waitForSelector("[data-cut]", { state: "detached" });
    await notes.getByRole("button", { name: "Black screen", exact: true }).click();
    await page.waitForSelector(".blackout:not([hidden])");
    await notes.getByRole("button", { name: "Black screen", pressed: true }).waitFor();
    await notes.keyboard.press("b");
    await page.waitForSelector(".blackout[hidden]", { state: "attached" });
    await notes.getByRole("button", { name: "Play", exact: true }).click();
    await eventually("it plays", async () => (await state(page)).running);
  },
);

if (THOROUGH)
  pageTest(
    "each window notices when the other closes, and the notes window reconnects",
    { route: "#/raft?seed=42", size: "projector" },
    async ({ page, context, url }) => {
      const notes = await present(page, context);
      await notesSay(notes, "No lesson is open");
      await notes.close();
      await button(page, "Reopen notes").waitFor();
      const [again] = await Promise.all([context.waitForEvent("page"), button(page, "Reopen notes").click()]);
      await together(again);
      await page.goto(url("#/lesson/quorums"));
      await notesSay(again, "Ask why anyone would keep three copies");
      await page.goto(url("#/"));
      await notesSay(again, "Can't reach the audience's window.");
      await page.goto(url("#/raft?seed=42"));
      await together(again);
      await page.close();
      await notesSay(again, "Can't reach the audience's window.");
    },
  );

if (THOROUGH)
  pageTest(
    "two talks in one browser do not interfere, and malformed messages are ignored",
    { route: "#/raft?seed=42", size: "projector" },
    async ({ page, context, url }) => {
      const notes = await present(page, context);
      const other = await context.newPage();
      await other.goto(url("#/raft?seed=7"));
      const others = await present(other, context);
      assert.notEqual(notes.url(), others.url());
      await notes.getByRole("button", { name: "Kill n2", exact: true }).click();
      await status(page, "n2", "crashed");
      assert.equal(await node(other, "n2").getAttribute("data-status"), "up");
      const name = notes.url().split("/").pop();
      await others.evaluate((name) => {
        const channel = new BroadcastChannel(`netsplit-talk-${name}`);
        for (const junk of [
          "kill n1",
          { kill: 1 },
          new Uint8Array(),
          new Uint8Array([1, 1, 1, 7, 200, 1]),
          new Uint8Array([1, 0, 0, 255]),
          new Uint8Array(300).fill(255),
        ]) {
          channel.postMessage(junk);
        }
      }, name);
      await notes.getByRole("button", { name: "Kill n3", exact: true }).click();
      await status(page, "n3", "crashed");
      assert.equal(await node(page, "n1").getAttribute("data-status"), "up");
      await notes.waitForSelector('[data-state="together"]');
    },
  );

if (THOROUGH)
  pageTest("a spotlight dims everything but a node and its links", { route: "#/raft?seed=42", size: "projector" }, async ({ page, context }) => {
    const notes = await present(page, context);
    await seek(page, 700);
    const dimmed = () => page.locator(".seat.dimmed [data-node]").evaluateAll((all) => all.map((one) => one.dataset.node));
    assert.deepEqual(await dimmed(), []);
    await select(page, "n3");
    await page.keyboard.press("o");
    await eventually("the others are dim", async () => (await dimmed()).length === 6 && !(await dimmed()).includes("n3"));
    assert.equal((await page.locator(".link:not(.dimmed)").count()) > 0 && (await page.locator(".link.dimmed").count()) > 0, true);
    await page.keyboard.press("Escape");
    await eventually("nothing is dim", async () => (await dimmed()).length === 0);
    await notes.getByRole("button", { name: "Spotlight on n2", exact: true }).click();
    await eventually("the others are dim", async () => (await dimmed()).length === 6 && !(await dimmed()).includes("n2"));
    await notes.getByRole("button", { name: "Spotlight on n2", pressed: true }).waitFor();
    await notes.keyboard.press("Escape");
    await eventually("nothing is dim", async () => (await dimmed()).length === 0);
  });

pageTest(
  "answer options in presenter mode are large and fit, and PageDown moves past the question",
  { route: "#/lesson/leader-election?step=5", size: "projector" },
  async ({ page }) => {
    await card(page).waitFor();
    await page.keyboard.press("f");
    await rest(page);
    assert.equal((await stands(page)).state, "asking");
    const options = page.getByRole("group", { name: "Question" }).getByRole("button");
    for (const option of await options.all()) {
      const { size, box, inside } = await option.evaluate((one) => {
        const card = one.closest(".lesson").getBoundingClientRect();
        const box = one.getBoundingClientRect();
        return { size: parseFloat(getComputedStyle(one).fontSize), box: box.bottom, inside: box.bottom <= card.bottom && box.right <= card.right };
      });
      assert.ok(size >= 20 && inside && box <= SIZES.projector.height, `${size} px at ${box}`);
    }
    await page.keyboard.press("PageDown");
    await page.waitForSelector('[data-lesson]:not([data-state="asking"])');
  },
);

pageTest("an invalid talk name in the address shows an error", { route: "#/notes/<b>" }, async ({ page }) => {
  await page.getByRole("alert").getByText("isn't a valid talk name").waitFor();
});

if (THOROUGH)
  pageTest(
    "axe finds no violations in the notes window or the audience window",
    { route: "#/lesson/leader-election?step=5", size: "projector" },
    async ({ page, context }) => {
      const notes = await present(page, context);
      await rest(page);
      assert.equal((await stands(page)).state, "asking");
      assert.deepEqual(await axe(notes), []);
      await axe(page).then((found) => assert.deepEqual(found, [], "the audience's window"));
    },
  );

if (THOROUGH)
  pageTest(
    "a comparison in presenter mode has large text and responds to keys and the notes window",
    { route: "#/compare?left=raft&comparison=prevote", size: "projector", still: true },
    async ({ page, context }) => {
      const notes = await present(page, context);
      await notesSay(notes, "n5 is cut off for a while.");
      // To be legible from 4 m, all text except the labels on the stage must be at least 20 px.
      const small = () =>
        [...document.querySelectorAll(".compare :is(p, h2, dt, dd, li, button)")]
          .filter((element) => element.checkVisibility() && element.innerText.trim() && parseFloat(getComputedStyle(element).fontSize) < 20)
          .map((element) => element.innerText);
      assert.deepEqual(await page.evaluate(small), []);
      const time = () => page.locator("[data-side=left]").getAttribute("data-time").then(Number);
      // Let the runs play only briefly, because there is nothing to pause once they have ended.
      await unfreezeTime(page);
      await eventually("the runs have begun", time);
      await freezeTime(page);
      await notes.getByRole("button", { name: "Pause", exact: true }).click();
      await page.waitForSelector('[data-side=left][data-running="false"]');
      const before = await time();
      await page.keyboard.press("PageUp");
      await eventually("a clicker goes back to the last milestone", async () => (await time()) < before);
      await notes.getByRole("button", { name: "Kill n1", exact: true }).click();
      for (const side of ["left", "right"]) await page.waitForSelector(`[data-side=${side}] [data-node=n1][data-status=crashed]`);
      await page.keyboard.press("b");
      await page.locator(".blackout").waitFor();
      await page.keyboard.press("b");
      await page.keyboard.press("f");
      await page.getByRole("button", { name: "Open this run" }).first().waitFor();
    },
  );

if (THOROUGH)
  pageTest(
    "reloading the audience window keeps presenter mode and reconnects the notes",
    { route: "#/lesson/leader-election", size: "projector" },
    async ({ page, context }) => {
      const notes = await present(page, context);
      await page.reload();
      await page.waitForSelector(".presenting [data-lesson]");
      await button(page, "Show notes").waitFor();
      await together(notes);
      await rest(page);
      await notes.keyboard.press("PageDown");
      await page.waitForSelector('[data-lesson][data-step="2"]');
    },
  );

if (THOROUGH)
  pageTest(
    "in presenter mode PageDown returns to an interrupted lesson, and keys change steps and blank the screen",
    { route: "#/lesson/leader-election", size: "projector", still: true },
    async ({ page, context }) => {
      const notes = await present(page, context);
      await rest(page);
      await notes.getByRole("button", { name: "Kill n1", exact: true }).click();
      await page.waitForSelector('[data-lesson][data-state="stray"]');
      await page.keyboard.press("PageDown");
      await page.waitForSelector('[data-lesson][data-state="resting"][data-step="1"]');
      await status(page, "n1", "up");
      // The clicker still works after a slider has been clicked.
      await page.getByRole("slider", { name: "Time" }).click();
      await page.keyboard.press("PageDown");
      await page.keyboard.press("PageDown");
      await page.waitForSelector('[data-lesson][data-step="2"]');
      await page.keyboard.press("ArrowLeft");
      await page.waitForSelector('[data-lesson][data-step="1"]');
      await page.keyboard.press(".");
      await page.waitForSelector(".blackout:not([hidden])");
      await page.keyboard.press("Escape");
      await page.waitForSelector(".blackout[hidden]", { state: "attached" });
    },
  );

pageTest("Present fades although it was clicked and a key followed", { route: "#/lesson/leader-election", size: "projector" }, async ({ page }) => {
  await ready(page);
  await button(page, "Present").click();
  await page.keyboard.press("PageDown");
  await page.waitForSelector('[data-resting="on"]', { state: "attached" });
  await eventually("it fades", async () => (await button(page, "Present").evaluate((it) => getComputedStyle(it).opacity)) === "0");
});
