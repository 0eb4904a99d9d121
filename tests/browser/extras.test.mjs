// Opens each extra once. The tests that go further are in extras/, and `cargo xtask test --extras` runs them.
import { assert, pageTest } from "./support/lib.mjs";
import { alert, pause, seek, stage, state } from "./support/lab.mjs";
import { dropModule } from "./support/modules.mjs";

pageTest("practice sets an exercise", { route: "#/practice/consistency?level=3&seed=1", quick: true }, async ({ page }) => {
  await page.locator("[data-part] input").first().waitFor({ state: "attached" });
});

pageTest("the playground runs an example", { route: "#/playground?example=ping", quick: true }, async ({ page }) => {
  await seek(page, 600);
  await stage(page)
    .getByText(/^[1-9]\d* pongs$/)
    .first()
    .waitFor();
});

pageTest("the log viewer finds the bug in its example", { route: "#/open?from=own_runs/course.log", fresh: true, quick: true }, async ({ page }) => {
  await page.locator("[data-finding]").first().waitFor();
});

pageTest("a broken module gets an alert, and the run stays", { route: "#/raft", fresh: true, still: true, quick: true }, async ({ page }) => {
  await pause(page);
  const before = await state(page);
  await dropModule(page, Buffer.from("\0asm and nothing else"), "<b>node");
  await alert(page).getByText("Netsplit can't open “<b>node”.").waitFor();
  assert.deepEqual(await state(page), before);
});
