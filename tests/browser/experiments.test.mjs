import { SIZES, THOROUGH, assert, axe, pageTest } from "./support/lib.mjs";
import { breakIt, button, clipboard, dialog, enter, eventually, frames, state } from "./support/lab.mjs";
import { native } from "./support/native.mjs";

// Opens the experiments dialog, selects an experiment and returns the dialog.
async function experiment(page, title, settings = {}) {
  await button(await breakIt(page), "Run experiments").click();
  const open = dialog(page, "Run experiments");
  await open.getByLabel("Experiment", { exact: true }).selectOption({ label: title });
  for (const [label, value] of Object.entries(settings)) {
    await enter(open.getByRole("textbox", { name: label, exact: true }), value);
  }
  return open;
}

const progress = async (open) => Number(await open.getByRole("progressbar").getAttribute("aria-valuenow"));

function finished(open) {
  return eventually("all trials are done", async () => (await progress(open)) === 100);
}

// Copies the table as CSV and returns its rows: [{column: text}].
async function copied(page, open) {
  await open.getByRole("button", { name: "Copy as CSV" }).click();
  await open.getByText("Copied.").waitFor();
  const [head, ...rows] = (await clipboard(page))
    .trim()
    .split("\n")
    .map((line) => line.split(","));
  return rows.map((row) => Object.fromEntries(row.map((cell, i) => [head[i], cell])));
}

if (THOROUGH)
  pageTest("the split vote experiment shows the formula and matches the command line", { route: "#/raft?seed=1" }, async ({ page }) => {
    const open = await experiment(page, "How often the vote is split", { Trials: "400", Seed: "7" });
    assert.equal((await state(page)).running, false, "the lab waits meanwhile");
    assert.equal(await progress(open), 0);
    assert.equal(await open.locator('[data-item="point"]').count(), 0);
    assert.equal(await open.locator('[data-item="published"]').count(), 1, "the formula is there from the start");
    await open.getByRole("button", { name: "Run", exact: true }).click();
    await finished(open);
    assert.equal(await open.locator('[data-item="point"]').count(), 8);
    const rows = open.getByRole("table", { name: "Results" }).locator("tbody tr");
    assert.equal(await rows.count(), 8);
    assert.match(await rows.nth(2).innerText(), /^10%\s+400\s+\d+\.\d\d%\s+\d+\.\d\d–\d+\.\d\d%\s+5\.23%$/);

    const { series } = native("experiment", "split-vote", "--trials", "400", "--seed", "7");
    const here = await copied(page, open);
    assert.deepEqual(
      here.map((row) => [Number(row.latency), Number(row.trials), Number(row.happened), row.ci_low, row.ci_high]),
      series.map((point) => [point.x, point.n, point.happened, point.ci_low.toFixed(6), point.ci_high.toFixed(6)]),
    );
  });

pageTest("the election time experiment matches the command line", { route: "#/raft?seed=1" }, async ({ page }) => {
  const settings = { Trials: "150", "Maximum election timeout": "400, 600" };
  const open = await experiment(page, "How long an election takes", settings);
  await open.getByRole("button", { name: "Run", exact: true }).click();
  await finished(open);
  assert.equal(await open.locator('[data-item="steps"]').count(), 2);
  assert.equal(await open.locator('[data-item="published"]').count(), 1);
  const { series } = native("experiment", "election-time", "--trials", "150", "--timeout-max", "400,600");
  assert.deepEqual(
    (await copied(page, open)).map((row) => [Number(row.timeout_max), row.mean_ms, row.median_ms, row.published]),
    series.map((point) => [point.x, point.mean_ms.toFixed(3), point.median_ms.toFixed(3), point.published ? "mean 429.9 ms" : ""]),
  );
});

pageTest("cancelling an experiment stops it and keeps the results so far", { route: "#/raft?seed=1" }, async ({ page }) => {
  const open = await experiment(page, "Time to replace a crashed leader", { Trials: "1000000" });
  const run = open.getByRole("button", { name: "Run", exact: true });
  await run.click();
  assert.equal(await run.isDisabled(), true);
  await eventually("a line", async () => (await open.locator('[data-item="steps"]').count()) > 0);
  // The page keeps rendering, because trials use only part of each frame.
  await frames(page, 10);
  await open.getByRole("button", { name: "Cancel" }).click();
  await open.getByText(/^Cancelled after/).waitFor();
  const words = await open.getByRole("progressbar").getAttribute("aria-valuetext");
  await frames(page);
  assert.equal(await open.getByRole("progressbar").getAttribute("aria-valuetext"), words);
  assert.ok((await open.locator('[data-item="steps"]').count()) > 0);
  assert.equal(await run.isDisabled(), false);
});

pageTest("invalid experiment settings are rejected with a reason, and no trial runs", { route: "#/raft?seed=1" }, async ({ page }) => {
  const open = await experiment(page, "How often the vote is split", { Latency: "10, 120" });
  await open.getByRole("alert").getByText("latency is 120%, but should be 0 to 100%.").waitFor();
  assert.equal(await open.getByRole("textbox", { name: "Latency" }).inputValue(), "2.5, 5, 10, 15, 20, 30, 40, 50");
  await enter(open.getByRole("textbox", { name: "Servers up" }), "2");
  await open.getByRole("button", { name: "Run", exact: true }).click();
  await open
    .getByRole("alert")
    .getByText(/2 of 5 servers can't elect a leader/)
    .waitFor();
  assert.equal(await progress(open), 0);
});

// This test takes half a minute in a browser; the ACID lab's own tests check the same table.
if (THOROUGH)
  pageTest("the isolation phenomena experiment agrees with the published table and the command line", { route: "#/acid?seed=1" }, async ({ page }) => {
    const title = "Phenomena at each isolation level";
    const open = await experiment(page, title);
    const table = open.getByRole("table", { name: title });
    assert.equal(await table.locator("tbody tr").count(), 6);
    assert.equal(await table.locator("[data-agrees]").count(), 0, "nothing is known yet");
    await open.getByRole("button", { name: "Run", exact: true }).click();
    await finished(open);
    assert.equal(await table.locator('[data-agrees="true"]').count(), 48);
    const isInCell = (outcome) => outcome.getBoundingClientRect().bottom <= outcome.closest("td").getBoundingClientRect().bottom;
    assert.ok(await table.locator("[data-agrees] > :first-child").first().evaluate(isInCell), "the observed outcome is in its cell");
    const { series } = native("experiment", "isolation-phenomena");
    assert.deepEqual(
      (await copied(page, open)).map((row) => [row.isolation, row["write-skew_found"], Number(row["write-skew_happened"])]),
      // Compare the value used in links and commands, because the label might be reworded.
      series.map((point) => [point.x, point.measures["write-skew"].found, point.measures["write-skew"].happened]),
    );
  });

if (THOROUGH)
  pageTest("axe finds no violations in the experiments dialog at laptop and phone sizes", { route: "#/raft?seed=1" }, async ({ page }) => {
    const open = await experiment(page, "Time to replace a crashed leader", { Trials: "40" });
    await open.getByRole("button", { name: "Run", exact: true }).click();
    await finished(open);
    for (const size of [SIZES.laptop, SIZES.phone]) {
      await page.setViewportSize(size);
      assert.deepEqual(await axe(page, { within: ["dialog"] }), []);
      const wide = await page.evaluate(() => document.querySelector("dialog").scrollWidth - document.querySelector("dialog").clientWidth);
      assert.ok(wide <= 0, `${wide} px too wide`);
    }
  });
