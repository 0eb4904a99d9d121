// Tests that a lab's chart, warnings and violations appear where they cover no nodes.
import { assert, axe, pageTest } from "./support/lib.mjs";
import { alert, boxOf, seek, stage, tab } from "./support/lab.mjs";

async function assertBelowStage(page, element) {
  await element.waitFor();
  // Measure both at once, because the stage shrinks when a banner appears.
  const [top, bottom] = await element.evaluate(
    (one, stage) => [one.getBoundingClientRect().top, stage.getBoundingClientRect().bottom],
    await stage(page).elementHandle(),
  );
  assert.ok(top >= bottom - 1, `it begins at ${top}, but the stage ends at ${bottom}`);
}

pageTest(
  "on a phone the retry storm chart appears without a click, and its tab has the numbers",
  { route: "#/retries?scenario=slow-moment-bug", size: "phone" },
  async ({ page }) => {
    await seek(page, 3_000);
    const chart = await boxOf(stage(page).getByRole("group", { name: /^Live: / }));
    for (const card of await page.locator("[data-node]").all()) {
      const { y, height } = await boxOf(card);
      assert.ok(y + height <= chart.y || y >= chart.y + chart.height, `a card at ${y} overlaps the chart at ${chart.y}`);
    }
    assert.deepEqual(await axe(page, { within: [".stage-view"] }), []);
    await (await tab(page, "Load")).locator('[data-curve="goodput"][data-value="0"]').waitFor();
  },
);

pageTest("a warning and a violation appear below the stage", { route: "#/load-balancing?scenario=none-left-bug" }, async ({ page }) => {
  await assertBelowStage(page, page.getByText("so queues keep growing"));
  await assertBelowStage(page, alert(page));
});
