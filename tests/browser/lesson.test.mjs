import { readFileSync } from "node:fs";
import { SIZES, THOROUGH, assert, axe, pageTest, sample } from "./support/lib.mjs";
import { boxOf, button, eventually, go, hurry, node, state } from "./support/lab.mjs";
import { nativeText, onThePage } from "./support/native.mjs";

const contents = readFileSync(new URL("../../crates/labs/lessons.txt", import.meta.url), "utf8");
const lessons = contents
  .trim()
  .split("\n")
  .map((line) => line.split(" ")[0]);

const card = (page) => page.getByRole("region", { name: "Lesson" });
const stands = (page) => card(page).evaluate(({ dataset }) => ({ ...dataset }));
const drawn = (page) => page.evaluate(() => new Promise((done) => requestAnimationFrame(() => setTimeout(done))));
// Presses a key and waits for the page to render the result.
async function press(page, key) {
  await page.keyboard.press(key);
  await drawn(page);
}
const becomes = (page, wanted) => page.waitForSelector(`[data-lesson][data-state="${wanted}"]`);

// Returns whether an element is fully visible in the lesson's scrolling text.
const inSight = (words) =>
  words.evaluate((one) => {
    const [own, text] = [one, one.closest(".lesson-text")].map((element) => element.getBoundingClientRect());
    return own.height > 0 && own.top >= text.top - 1 && own.bottom <= text.bottom + 1;
  });

// Returns the lines of a lesson's command-line transcript, without times and actions.
function transcript(id) {
  const [, ...steps] = nativeText("lesson", id).split(/^\d+\. .*\n/m);
  const said = steps.map((step) => step.split("\n\n")[0]).join("\n");
  return new Set(
    said
      .split("\n")
      .map((line) =>
        line
          .slice(11)
          .trim()
          .replace(/^[?→] /, ""),
      )
      .filter(Boolean),
  );
}

// Runs in the page: presses PageDown until the lesson is over. Returns all text that the lesson showed, and anything that was clipped,
// covered or out of reach whenever the lesson paused.
async function clickThrough() {
  const box = (element) => element.getBoundingClientRect();
  const inside = (one, other) => one.left >= other.left - 1 && one.right <= other.right + 1 && one.top >= other.top - 1 && one.bottom <= other.bottom + 1;
  function* misfitsNow(state) {
    const [text, stage, way] = [".lesson-text", ".stage", ".lesson-foot .primary"].map((name) => document.querySelector(name));
    if (!inside(box(way), { left: 0, top: 0, right: innerWidth, bottom: innerHeight })) yield `${way.textContent} is out of reach`;
    // Only the last step is allowed to overflow, because it has extra content at the end.
    if (state !== "over" && text.scrollHeight > text.clientHeight + 1) yield `the words are ${text.scrollHeight - text.clientHeight} px too long`;
    for (const node of document.querySelectorAll(".stage [data-node]")) {
      if (!inside(box(node), box(stage))) yield `${node.dataset.node} is clipped`;
    }
    if (document.documentElement.scrollWidth > innerWidth) yield "the page scrolls sideways";
  }
  const [heard, misfits] = [[], []];
  for (let presses = 0; presses < 300; presses++) {
    await new Promise((done) => setTimeout(done));
    const { state, step } = document.querySelector("[data-lesson]").dataset;
    if (state !== "moving") {
      // The stage picks up its new size on the next frame.
      await new Promise((done) => requestAnimationFrame(() => setTimeout(done)));
      misfits.push(...[...misfitsNow(state)].map((what) => `step ${step}, ${state}: ${what}`));
      const texts = document.querySelectorAll(".lesson-text > p, .lesson-text > ul, .lesson-text .question strong, .lesson-text .task > p");
      heard.push(...[...texts].map(({ innerText }) => innerText.replaceAll("\n", " ").trim()));
    }
    if (state === "over" || state === "stuck") break;
    document.activeElement.dispatchEvent(new KeyboardEvent("keydown", { key: "PageDown", bubbles: true }));
  }
  return { heard, misfits };
}

// Time is frozen, so a lesson advances only on a key press, and no press can race with the end of a step. Every lesson is played natively
// (tests/labs/lessons.rs), but only this test checks the layout.
for (const id of sample(lessons, 18, 15)) {
  const options = { route: `#/lesson/${id}`, size: "phone", still: true, reducedMotion: true };
  pageTest(`PageDown plays the lesson ${id} to its end, the text matches the command line, and each step fits`, options, async ({ page, url }) => {
    const words = [...transcript(id)].filter((line) => !/^[*!] /.test(line));
    const misfits = [];
    // A laptop has the most room, so only a thorough run checks it.
    for (const size of THOROUGH ? ["phone", "laptop", "projector"] : ["phone", "projector"]) {
      await page.setViewportSize(SIZES[size]);
      if (size !== "phone") await go(page, url(`#/lesson/${id}?step=1`));
      await page.waitForSelector('[data-lesson][data-step="1"]');
      if (size === "projector") await press(page, "f");
      const found = await page.evaluate(clickThrough);
      assert.equal((await stands(page)).state, "over", found.heard.at(-1));
      assert.deepEqual(
        words.filter((line) => !found.heard.some((text) => onThePage(line).test(text))),
        [],
        "not said",
      );
      misfits.push(...found.misfits.map((what) => `${size}, ${what}`));
    }
    // Presenters don't scroll, so each part of the summary has to fit on a projector.
    for (const part of ["terms", "question", "answer"]) {
      await press(page, "PageDown");
      if (!(await inSight(page.locator(`[data-summary="${part}"]`)))) misfits.push(`the summary's ${part}: too long for a projector`);
    }
    assert.deepEqual(misfits, []);
  });
}

pageTest("the keyboard moves between lesson steps, and progress is remembered", { route: "#/lesson/leader-election", quick: true }, async ({ page }) => {
  const first = await stands(page);
  assert.equal(first.step, "1");
  await becomes(page, "resting");
  await card(page).getByRole("button", { name: "Continue" }).focus();
  await page.keyboard.press("Enter");
  await page.waitForSelector('[data-lesson][data-step="2"]');
  assert.match(page.url(), /#\/lesson\/leader-election\?step=2$/);
  await page.keyboard.press("PageUp");
  await page.waitForSelector('[data-lesson][data-step="1"]');
  await becomes(page, "resting");
  await page.keyboard.press("PageDown");
  await page.waitForSelector('[data-lesson][data-step="2"]');
  await page.reload();
  await page.waitForSelector('[data-lesson][data-step="2"]');
  await page.goto(page.url().replace(/#.*/, "#/"));
  await page.getByRole("link", { name: `Continue “Leader election”, step 2 of ${first.steps}` }).waitFor();
  await page.getByRole("link", { name: /^See all \d+ lessons$/ }).click();
  const entry = page.locator('[data-lesson="leader-election"]');
  await entry.getByText(`step 2 of ${first.steps}`).waitFor();
  await entry.getByRole("link", { name: "Leader election", exact: true }).click();
  await page.waitForSelector('[data-lesson][data-step="2"]');
});

pageTest("an action by the reader interrupts the lesson, which offers to go back or continue", { route: "#/lesson/leader-election" }, async ({ page }) => {
  await becomes(page, "resting");
  const before = await state(page);
  const name = await page.locator("[data-node]").first().getAttribute("data-node");
  await button(page, "All controls").click();
  await button(page, "Kill nodes").click();
  await node(page, name).click();
  await becomes(page, "stray");
  assert.equal(await node(page, name).getAttribute("data-status"), "crashed");
  await card(page).getByRole("button", { name: "Back to the lesson" }).click();
  await becomes(page, "resting");
  assert.equal((await state(page)).digest, before.digest);
  assert.equal(await node(page, name).getAttribute("data-status"), "up");
  await node(page, name).click();
  await becomes(page, "stray");
  await card(page).getByRole("button", { name: "Continue from here" }).click();
  await eventually("it goes on, or says why not", async () => {
    const { state } = await stands(page);
    return state === "resting" || (await card(page).getByText("The lesson can't continue from here").count()) === 1;
  });
});

const own = `---
lab: raft
topic: Mine
about: Mine.
---
# My own lesson

{follower} waits.
`;

pageTest("a custom lesson loads from the same site and reloads when its file changes", { route: null }, async ({ page, url }) => {
  let text = own;
  await page.route("**/mine.md", (route) => route.fulfill({ body: text, contentType: "text/markdown" }));
  await page.goto(url("#/lesson?from=mine.md&watch=on"));
  await card(page).getByText("n1 waits.").waitFor();
  text = own.replace("waits", "hopes");
  await card(page).getByText("n1 hopes.").waitFor();
  text = own.replace("{follower}", "{follower");
  await page
    .getByRole("alert")
    .getByText(/line 8, column 1: .*\{follower waits\..*\{leader\}/)
    .waitFor();
  text = own;
  await card(page).getByText("n1 waits.").waitFor();
  await page.goto(url("#/lesson?from=https://example.org/x.md"));
  await page
    .getByRole("alert")
    .getByText(/https:\/\/example\.org\/x\.md.*a file on this site/)
    .waitFor();
});

if (THOROUGH)
  pageTest("skipping a wait that takes long to compute can be stopped", { route: null }, async ({ page, url }) => {
    const text = "---\nlab: raft\ntopic: T\nabout: A.\n---\n# T\n```netsplit\nbegin servers=31\nwait 3600 s\n```\nLate.\n\n---\nEnd.\n";
    await page.route("**/long.md", (route) => route.fulfill({ body: text, contentType: "text/markdown" }));
    await page.goto(url("#/lesson?from=long.md&step=2"));
    await card(page).getByText("Computing the run…").waitFor();
    await card(page).getByRole("button", { name: "Stop here" }).click();
    await card(page).getByRole("button", { name: "Skip ahead" }).waitFor();
    assert.equal(await card(page).getAttribute("data-step"), "1");
  });

pageTest("an unknown lesson shows an error that lists the available lessons", { route: "#/lesson/flying" }, async ({ page }) => {
  await page
    .getByRole("alert")
    .getByText(/no lesson called flying.*leader-election/)
    .waitFor();
});

pageTest("axe finds no violations in a lesson", { route: "#/lesson/leader-election?step=2" }, async ({ page }) => {
  await card(page).waitFor();
  assert.deepEqual(await axe(page), []);
});

pageTest("choosing a wrong answer marks both that answer and the right one", { route: "#/lesson/leader-election?step=5" }, async ({ page }) => {
  await becomes(page, "asking");
  const answer = (name) => card(page).getByRole("group", { name: "Question" }).getByRole("button", { name });
  await answer("Two").click();
  await card(page).getByText("could get two as well", { exact: false }).waitFor();
  const marks = await Promise.all(["Two", "Three", "All five"].map((name) => answer(name).getAttribute("data-answer")));
  assert.deepEqual(marks, ["wrong", "right", null]);
});

pageTest("a lesson hides extra controls until All controls is pressed", { route: "#/lesson/leader-election" }, async ({ page }) => {
  await becomes(page, "resting");
  const speed = button(page, "Speed");
  assert.deepEqual([await speed.isVisible(), await button(page, "Kill nodes").isVisible()], [false, false]);
  await button(page, "All controls").click();
  await speed.waitFor();
  await button(page, "Kill nodes").waitFor();
  await page.getByRole("tab", { name: "Break it" }).waitFor();
  await button(page, "All controls").click();
  await speed.waitFor({ state: "hidden" });
});

async function skipTo(page, ...wanted) {
  await card(page).waitFor();
  while (!wanted.includes((await stands(page)).state)) {
    await hurry(page);
    await drawn(page);
  }
}

const PHONE = { size: "phone", touch: true };

if (THOROUGH)
  pageTest(
    "on a phone the feedback on a wrong answer and the conclusion scroll into view",
    { ...PHONE, route: "#/lesson/before?step=23" },
    async ({ page }) => {
      await skipTo(page, "asking");
      await card(page).locator("[data-letter=a]").tap();
      assert.ok(await inSight(card(page).locator(".feedback").first()));
      await skipTo(page, "over");
      assert.ok(await inSight(page.locator(".lesson-text > p").last()));
    },
  );

pageTest("on a phone text typed offline in the CRDT lesson reaches the other device", { ...PHONE, route: "#/lesson/crdt?step=23" }, async ({ page }) => {
  await skipTo(page, "over");
  const [one, other] = [0, 1].map((i) => page.getByRole("textbox", { name: /^Text on/ }).nth(i));
  await button(page, "Go offline").first().tap();
  await one.fill("We bring cake");
  await button(page, "Go online").first().tap();
  await eventually("the other device has it", async () => (await other.inputValue()) === "We bring cake");
});

pageTest("clicking the card at the head of a lane answers a question with that node", { route: "#/lesson/before?step=17" }, async ({ page }) => {
  await skipTo(page, "asking");
  const friend = await boxOf(page.locator('[data-node="B"]'));
  const [x, y] = [friend.x + friend.width / 2, friend.y + friend.height / 2];
  await page.mouse.click(x, y);
  await card(page).locator(".feedback.right").waitFor();
  await skipTo(page, "resting", "stray");
  await page.mouse.click(x, y);
  await drawn(page);
  assert.equal((await stands(page)).state, "resting");
});

pageTest(
  "the summary hides the model answer at first, and links to the summaries and the next lesson",
  { ...PHONE, route: "#/lesson/leader-election?step=99" },
  async ({ page }) => {
    await page.locator('[data-summary="terms"]').waitFor();
    await button(page, "Exam question").tap();
    await page.locator('[data-summary="question"]').waitFor();
    assert.ok(await inSight(page.locator('[data-summary="question"]')));
    assert.equal(await page.locator('[data-summary="answer"]').count(), 0);
    await button(page, "Model answer").tap();
    await card(page)
      .getByRole("link", { name: /^Next: / })
      .waitFor();
    assert.deepEqual(await axe(page), []);
    await card(page).getByRole("link", { name: "More summaries" }).tap();
    await page.getByRole("button", { name: "Consensus", pressed: true }).waitFor();
  },
);

pageTest("Run without this rule opens a lab that names the rule and offers Try to break it", { ...PHONE, route: "#/lesson/crdt?step=23" }, async ({ page }) => {
  await skipTo(page, "over");
  await card(page).getByRole("link", { name: "Run without this rule" }).tap();
  const line = page.locator("[data-rule-off]").filter({ hasText: "Keep tombstones" });
  await line.getByRole("button", { name: "Try to break it" }).waitFor();
});

pageTest("a client shows its last reply on the stage", { route: "#/lesson/distributed-systems?step=3" }, async ({ page }) => {
  await page
    .locator(".stage")
    .getByText(/Saved: plan.=.Park/)
    .waitFor();
});

if (THOROUGH)
  pageTest("a lesson does not overwrite the address after the reader has left it", { route: "#/lesson/leader-election", still: true }, async ({ page }) => {
    await card(page).waitFor();
    await page.evaluate(() => {
      location.hash = "#/lessons";
      // The page handles these keys before the navigation, and tries to write the lesson's next step into the URL.
      for (let i = 0; i < 3; i++) document.activeElement.dispatchEvent(new KeyboardEvent("keydown", { key: "PageDown", bubbles: true }));
    });
    await page.getByRole("link", { name: "Print Leader election" }).waitFor();
    assert.match(page.url(), /#\/lessons$/);
  });
