// Tests that a lab's warnings and violations appear below the stage, where they cover no nodes.
import { assert, pageTest } from "./support/lib.mjs";
import { alert, boxOf, stage } from "./support/lab.mjs";

async function assertBelowStage(page, element) {
  await element.waitFor();
  const [nodes, box] = [await boxOf(stage(page)), await boxOf(element)];
  assert.ok(box.y >= nodes.y + nodes.height - 1, `it begins at ${box.y}, but the stage ends at ${nodes.y + nodes.height}`);
}

pageTest("a warning and a violation appear below the stage", { route: "#/load-balancing?scenario=none-left-bug" }, async ({ page }) => {
  await assertBelowStage(page, page.getByText("so queues keep growing"));
  await assertBelowStage(page, alert(page));
});
