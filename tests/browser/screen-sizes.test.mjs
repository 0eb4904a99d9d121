// Tests that no control is clipped or covered at any screen size from a phone to a projector.
import { assert, pageTest, sample } from "./support/lib.mjs";
import { boxOf, button, dialog, eventually, frames, go, lab, pause, seek, select, slider, stage, state, status } from "./support/lab.mjs";

const SIZES = [
  [1440, 900],
  [1280, 720],
  [1024, 768],
  [920, 700],
  [768, 1024],
  [390, 844],
  [320, 640],
];

// Creates a second branch and seeks into its past, so that every optional control is shown.
async function crowd(page) {
  await seek(page, 1_500);
  await seek(page, 600);
  const bar = await select(page, "n2");
  await bar.getByRole("button", { name: "Kill", exact: true }).click();
  await status(page, "n2", "crashed");
  await button(page, "Dismiss").click();
  await seek(page, 900);
  await seek(page, 700);
}

for (const [width, height] of sample(SIZES, 4, 2)) {
  pageTest(
    `at ${width} × ${height} the main controls are not cut off or covered`,
    { size: { width, height }, touch: width < 900, route: "#/raft?seed=42", still: true },
    async ({ page }) => {
      await crowd(page);
      const controls = [
        ...["Kill nodes", "Split the network", width > 900 ? "Heal the network" : "More", "Write"].map((name) => button(page, name)),
        ...["Play", "Step back", "Step forward", "Vector clocks", "Back to now", "Share this moment", "Menu"].map((name) => button(page, name)),
        slider(page, "Time"),
        ...(width > 1200 ? [button(page, "Speed")] : []),
        page.getByRole("combobox", { name: "Branch" }),
      ];
      for (const control of controls) {
        const box = await boxOf(control);
        const name = `${control}: ${JSON.stringify(box)}`;
        assert.ok(box && box.x >= 0 && box.y >= 0 && box.x + box.width <= width + 0.5 && box.y + box.height <= height + 0.5, name);
        const hit = await control.evaluate((one) => {
          const { x, y, width, height } = one.getBoundingClientRect();
          const top = document.elementFromPoint(x + width / 2, y + height / 2);
          return one === top || one.contains(top) || top?.closest("button") === one || `covered by ${top?.outerHTML.slice(0, 80)}`;
        });
        assert.equal(hit, true, name);
      }
      await button(page, "Back to now").click();
      await eventually("now", async () => (await state(page)).time === 900);
    },
  );
}

for (const [width, height] of sample([SIZES[1], [390, 664], [844, 390]], 3, 1)) {
  pageTest(
    `at ${width} × ${height} the Split dialog leaves the picture in sight`,
    { size: { width, height }, route: "#/raft", still: true },
    async ({ page }) => {
      await button(page, "Split the network").click();
      const form = await boxOf(dialog(page, "Split the network"));
      const picture = await boxOf(stage(page));
      assert.ok(picture.x + picture.width <= form.x + 1 || picture.y + picture.height <= form.y + 1, JSON.stringify({ picture, form }));
    },
  );
}

pageTest("Play is in the same place in every lab", { size: "projector", route: null, still: true }, async ({ page, url }) => {
  const places = [];
  for (const id of ["raft", "tracing", "mutual-exclusion"]) {
    await go(page, url(`#/${id}`));
    await pause(page);
    places.push(await boxOf(button(page, "Play")));
  }
  assert.deepEqual(places.slice(1), places.slice(0, -1));
});

pageTest("presenter mode hides the panels and enlarges the node labels", { size: "projector", route: "#/raft?seed=42" }, async ({ page }) => {
  await seek(page, 700);
  await button(page, "Present").click();
  await page.getByRole("tab", { name: "Story" }).waitFor({ state: "hidden" });
  const smallest = () =>
    page.locator(".seat text").evaluateAll((all) => Math.min(...all.map((text) => Number.parseFloat(getComputedStyle(text).fontSize) * text.getScreenCTM().d)));
  await eventually("text of 20 px", async () => (await smallest()) >= 19.99);
  await lab(page).focus();
  await page.keyboard.press("PageUp");
  await eventually("the last milestone", async () => (await state(page)).time < 700);
  await page.keyboard.press("f");
  await page.getByRole("tab", { name: "Story" }).waitFor();
});

// Returns the visible texts that are smaller than 20 px on the screen. It runs in the page.
function smallTexts() {
  const hasText = (element) => [...element.childNodes].some((child) => child.nodeType === Node.TEXT_NODE && child.data.trim());
  const isSeen = (element) => element.checkVisibility({ visibilityProperty: true }) && element.getBoundingClientRect().width > 1 && !element.closest(".unseen");
  const size = (element) => Number.parseFloat(getComputedStyle(element).fontSize) * (element.getScreenCTM?.().d ?? 1);
  const texts = [...document.querySelectorAll(".presenting *")].filter((element) => hasText(element) && isSeen(element));
  return texts.filter((element) => size(element) < 19.99).map((element) => `${element.textContent}: ${size(element)} px`);
}

for (const id of sample(["raft", "paxos", "pbft", "two-phase-commit", "quorum", "split-brain", "gossip", "clocks"], 3)) {
  pageTest(`presenter mode has no text under 20 px in ${id}`, { size: "projector", route: `#/${id}` }, async ({ page }) => {
    await seek(page, 700);
    await button(page, "Present").click();
    await page.getByRole("tab", { name: "Story" }).waitFor({ state: "hidden" });
    // The stage takes a moment to follow its new size. If it never does, the assertion names the texts.
    await eventually("large text", async () => (await page.evaluate(smallTexts)).length === 0).catch(() => {});
    assert.deepEqual(await page.evaluate(smallTexts), []);
  });
}

for (const [lab, scenario, ms] of sample(
  [
    ["clocks", "cart", 215],
    ["two-phase-commit", "coordinator-crash", 1_500],
    ["three-phase-commit", "split", 1_250],
    ["gossip", "split", 1_300],
    ["quorum", "sloppy-stale", 1_300],
    ["split-brain", "split", 1_700],
  ],
  2,
)) {
  pageTest(
    `presenter mode shows ${lab} in letters of 20 px on a full HD screen`,
    { size: { width: 1920, height: 1080 }, route: `#/${lab}?scenario=${scenario}` },
    async ({ page }) => {
      await seek(page, ms);
      await button(page, "Present").click();
      await page.getByRole("tab", { name: "Story" }).waitFor({ state: "hidden" });
      await frames(page, 2);
      const texts = await page.locator(".seat text").evaluateAll((all) =>
        all.map((text) => {
          const { left, right, top, bottom } = text.getBoundingClientRect();
          const stage = text.closest("svg").getBoundingClientRect();
          const inside = left >= stage.left && right <= stage.right && top >= stage.top && bottom <= stage.bottom;
          return { text: text.textContent, size: Number.parseFloat(getComputedStyle(text).fontSize) * text.getScreenCTM().d + 0.01, inside };
        }),
      );
      assert.ok(texts.length > 2);
      assert.deepEqual(
        texts.filter(({ size, inside }) => size < 20 || !inside),
        [],
      );
    },
  );
}
