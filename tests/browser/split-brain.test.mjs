import { assert, pageTest } from "./support/lib.mjs";
import { seek, tab } from "./support/lab.mjs";

const badges = (page, node) => page.locator(`[data-badge="${node}"]`).allTextContents();
const words = (page, node) => page.locator(`[data-node="${node}"]`).getAttribute("aria-description");
const verdict = async (page, name) => (await tab(page, "Break it")).locator(`[data-check="${name}"]`).getAttribute("data-verdict");

pageTest("with all safeguards off the balance is wrong after the partition heals", { route: "#/split-brain?scenario=split" }, async ({ page }) => {
  await seek(page, 1_500);
  assert.deepEqual([(await badges(page, "w1"))[0], (await badges(page, "w2"))[0]], ["lease T2 300 ms", "lease T2 210 ms"]);
  await seek(page, 2_400);
  assert.equal(await words(page, "bank"), "bank, balance €50, should be €70");
  assert.equal(await verdict(page, "Balance"), "violated");
});

pageTest("with fencing tokens a late write is rejected", { route: "#/split-brain?scenario=pause-fencing" }, async ({ page }) => {
  await seek(page, 2_300);
  assert.equal(await words(page, "bank"), "bank, balance €30");
  assert.equal(await verdict(page, "One Effective Writer"), "holds");
  const rejected = (await tab(page, "Requests")).getByRole("row").filter({ hasText: "rejected: T2 is newer" });
  assert.equal(await rejected.count(), 1);
});

pageTest("the badges show when a lease has expired", { route: "#/split-brain?scenario=pause" }, async ({ page }) => {
  await seek(page, 1_000);
  assert.deepEqual(await badges(page, "r1"), ["T1 w1 960 ms"]);
  await seek(page, 1_100);
  assert.deepEqual([await badges(page, "r1"), await badges(page, "w1")], [["T1 w1 ended"], ["lease T1 ended"]]);
});
