// Cuts that are made by hand in the snapshots lab.
import { assert, pageTest } from "./support/lib.mjs";
import { choose, eventually, seek, select, stage } from "./support/lab.mjs";

const record = async (page, bank) => choose(await select(page, bank), "Record state");

// Bank A has recorded its balance, and its later payment reaches Bank B at 50 ms.
for (const [ms, verdict, size] of [
  [28, "The cut is consistent", "laptop"],
  [55, "€20 from A to B crosses the cut backwards", "phone"],
]) {
  pageTest(
    `a cut that is finished at ${ms} ms is drawn as a curve and judged, on a ${size}`,
    { route: "#/snapshots?scenario=your-cut", size },
    async ({ page }) => {
      await seek(page, ms);
      await record(page, "b2");
      await record(page, "b3");
      await eventually(`the stage says “${verdict}”`, async () => (await stage(page).textContent()).includes(verdict));
      assert.equal(await stage(page).locator("[data-cut-curve] path").count(), 3);
    },
  );
}
