import { assert, pageTest } from "./support/lib.mjs";
import { seek, tab } from "./support/lab.mjs";

const card = async (page, node) => (await page.locator(`.seat:has([data-node="${node}"]) .contents text`).allTextContents()).join(" ");
const verdict = async (page, name) => (await tab(page, "Break it")).locator(`[data-check="${name}"]`).getAttribute("data-verdict");

pageTest("with all safeguards off the balance is wrong after the partition heals", { route: "#/split-brain?scenario=split" }, async ({ page }) => {
  await seek(page, 1_500);
  assert.match(await card(page, "w1"), /token.*lease: \d+ ms left/);
  assert.match(await card(page, "w2"), /token.*lease: \d+ ms left/);
  await page.getByText("Split brain: 2 leaders").first().waitFor();
  await seek(page, 2_400);
  assert.match(await card(page, "bank"), /€50.*Should be €70/);
  assert.equal(await verdict(page, "Balance"), "violated");
});

pageTest("with fencing tokens a late write is rejected", { route: "#/split-brain?scenario=pause-fencing" }, async ({ page }) => {
  await seek(page, 2_300);
  assert.match(await card(page, "bank"), /€30/);
  assert.equal(await verdict(page, "One Effective Writer"), "holds");
  const rejected = (await tab(page, "Requests")).getByRole("row").filter({ hasText: "rejected: token 2 is newer" });
  assert.equal(await rejected.count(), 1);
});

pageTest("a paused leader's card shows when its lease has expired", { route: "#/split-brain?scenario=pause" }, async ({ page }) => {
  await seek(page, 800);
  assert.match(await card(page, "w1"), /lease: 1\d\d ms left/);
  await seek(page, 1_100);
  assert.match(await card(page, "w1"), /lease: ended/);
});
