// Tests that a figure's attributes reach the page. tests/labs/figures.rs checks what they mean in every lab.
import { assert, hostTest } from "./support/lib.mjs";
import { eventually } from "./support/lab.mjs";

const ARTICLE = `<!doctype html><html lang="en"><head><title>Figures</title><link rel="icon" href="data:,">
<script type="module" src="/netsplit.js"></script></head><body><main><h1>Figures</h1>
<p><span id="name" data-netsplit="one" data-node="Oslo">Oslo</span> leads.</p>
<netsplit-lab id="one" lab="raft" servers="3" clients="0" detail="outline" names="Oslo Rome Bern" hide="status sentence timeline term"
  allow="kill" speed="0.03" autoplay="off">
  <script type="text/netsplit">
    given n1 role=leader term=1
  </script>
</netsplit-lab></main></body></html>`;

hostTest("a figure shows and allows only what its author has chosen", ARTICLE, {}, async ({ page }) => {
  const figure = page.locator("#one");
  const node = (name) => figure.locator(`[data-node="${name}"]`);
  await figure.getByRole("button", { name: "Start over" }).waitFor();
  await figure.locator('[data-node="n1"][data-role="leader"]').waitFor();
  assert.doesNotMatch(await figure.locator(".nodes").textContent(), /n1|term/);
  assert.equal(await figure.locator(".status-line, .latest, .scrub, .lesson").count(), 0);
  assert.equal(await figure.getByRole("button", { name: "Split the network" }).count(), 0);

  await page.locator("#name").hover();
  await figure.locator('[data-node="n1"][data-named]').waitFor();
  await eventually("the name has its node's colours", () => page.locator("#name").evaluate(({ style }) => style.length > 0));

  await node("n2").click();
  await figure.locator('[data-node="n2"][data-status="crashed"]').waitFor();
  // This key would open the dialog that splits the network, which only the host page is allowed to do.
  await page.keyboard.press("p");
  await figure.evaluate((lab) => lab.input("cut Bern"));
  await figure.locator("[data-side]").first().waitFor();
  assert.equal(await figure.getByRole("dialog").count(), 0);

  await figure.evaluate((lab) => lab.setAttribute("hide", "lgo"));
  await figure
    .getByRole("alert")
    .filter({ hasText: /`lgo`.*status.*log.*Oslo/ })
    .waitFor();
});
