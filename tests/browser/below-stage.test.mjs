// Tests that a lab's featured panel, warnings and violations appear below the stage, where they cover no nodes.
import { assert, axe, pageTest } from "./support/lib.mjs";
import { alert, boxOf, pause, seek, stage } from "./support/lab.mjs";

async function assertBelowStage(page, element) {
  await element.waitFor();
  const [nodes, box] = [await boxOf(stage(page)), await boxOf(element)];
  assert.ok(box.y >= nodes.y + nodes.height - 1, `it begins at ${box.y}, but the stage ends at ${nodes.y + nodes.height}`);
}

pageTest("on a phone the retry storm chart appears below the stage without a click", { route: "#/retries", size: "phone" }, async ({ page }) => {
  const chart = page.getByRole("group", { name: "Live: Load" });
  await assertBelowStage(page, chart);
  await pause(page);
  await seek(page, 3_000);
  await chart.locator('[data-curve="goodput"][data-value="0"]').waitFor();
  assert.deepEqual(await axe(page, { within: [".featured"] }), []);
});

pageTest("a warning and a violation appear below the stage", { route: "#/load-balancing?scenario=none-left-bug" }, async ({ page }) => {
  await assertBelowStage(page, page.getByText("so queues keep growing"));
  await assertBelowStage(page, alert(page));
});
