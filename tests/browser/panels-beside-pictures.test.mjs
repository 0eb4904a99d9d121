// A picture can't be read cell by cell with a screen reader, and a large cluster has none, so the same facts must also be in a panel.
import { assert, axe, pageTest, sample } from "./support/lib.mjs";
import { seek, tab } from "./support/lab.mjs";

for (const [route, name, fact] of sample(
  [
    ["saga", "Books", /Till €\d+/],
    ["tracing", "Waterfall", /\d ms|open/],
    ["deployment?scenario=canary", "Canary analysis", /control group/],
    ["chord", "Ring", /Predecessor/],
    ["placement", "Keys", /Weight/],
    ["swarm", "Pieces", /Seed/],
    ["partitions", "Data", /Server/],
    ["detectors?scenario=returns", "Suspicion level", /monitored member/],
  ],
  4,
)) {
  pageTest(`the ${route.split("?")[0]} lab also tells what its picture shows in the ${name} panel`, { route: `#/${route}` }, async ({ page }) => {
    await seek(page, 2_000);
    assert.match(await (await tab(page, name)).textContent(), fact);
    assert.deepEqual(await axe(page, { within: ["[role=tabpanel]"] }), []);
  });
}

pageTest("clicking a block in the Blocks panel selects it", { route: "#/proof-of-work" }, async ({ page }) => {
  await seek(page, 2_000);
  const blocks = await tab(page, "Blocks");
  const index = await blocks.locator('[data-block][aria-pressed="false"]').last().getAttribute("data-block");
  await blocks.locator(`[data-block="${index}"]`).click();
  await blocks.locator(`[data-block="${index}"][aria-pressed="true"]`).waitFor();
});
