// Tests that the log viewer shows the recordings of `netsplit test` and of the harness.
import { mkdtempSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { fileURLToPath } from "node:url";
import { assert, axe, pageTest } from "../support/lib.mjs";
import { nativeText } from "../support/native.mjs";
import { choose, lines } from "../support/own-runs.mjs";

const OPEN = { route: "#/open", fresh: true };
const SERVER = fileURLToPath(new URL("../../native/extras/server.js", import.meta.url));
const region = (page, name) => page.getByRole("region", { name });

pageTest("a native program's recording opens at its violation, and shows the partition", OPEN, async ({ page }) => {
  const file = join(mkdtempSync(join(tmpdir(), "netsplit-")), "run.json");
  const options = "test -w echo --node-count 2 --time-limit 1 --nemesis partition".split(" ");
  assert.throws(() => nativeText(...options, "--record", file, "--output", `${file}.plan`, "--bin", process.execPath, "--", SERVER, "rude"), { status: 1 });
  await page.locator("input[type=file]").setInputFiles(file);
  await page.getByText(/The echo test failed.*isn't repeatable/).waitFor();
  assert.match(await region(page, "Findings").innerText(), /Go away/);
  await lines(page)
    .getByRole("option", { selected: true, name: /echo_ok.*Go away/ })
    .waitFor();
  assert.equal(await page.locator('[data-lane="lin-kv"]').count(), 0);

  await page.getByPlaceholder(/^Search/).fill("separates");
  await lines(page)
    .getByRole("option", { name: /separates/ })
    .first()
    .click();
  await region(page, "Stage").locator(".link.is-cut").waitFor({ state: "attached" });
  await page.locator("rect.own-bars").first().waitFor();
  assert.deepEqual(await axe(page, { bothThemes: true }), []);
});

pageTest("the cards of a recording show roles and terms", OPEN, async ({ page }) => {
  const start = (role, index) => ({ event: index + 1, at_ms: 0, node: `n${index + 1}`, what: "start", role, epoch: 2 });
  const events = ["follower", "leader"].map(start);
  await choose(page, "failure.json", JSON.stringify({ events, epoch_name: "term" }));
  await region(page, "Stage").getByRole("img", { name: "n2, leader, term 2" }).waitFor();
});
