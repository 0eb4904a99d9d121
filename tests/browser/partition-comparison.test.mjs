// Tests the table that compares the replication labs under one partition: it matches the command line, and its rows open runs.
import { assert, pageTest } from "./support/lib.mjs";
import { cuts, state } from "./support/lab.mjs";
import { native } from "./support/native.mjs";

pageTest("the partition table matches the command line, and the Raft row opens its run", { route: "#/split?seed=3", still: true }, async ({ page }) => {
  await page.locator("table[aria-busy=false]").waitFor();
  const rows = await page.getByRole("row").evaluateAll((rows) =>
    rows.slice(1).map((row) => ({
      lab: row.dataset.way,
      strategy: row.querySelector("a").textContent,
      link: row.querySelector("a").getAttribute("href"),
      words: row.innerText,
      counterexample: row.querySelector("td a")?.getAttribute("href") ?? null,
    })),
  );
  const wanted = native("split", "--seed", "3");
  assert.deepEqual(
    rows.map(({ lab, strategy, link }) => ({ lab, strategy, link })),
    wanted.map(({ lab, strategy, link }) => ({ lab, strategy, link })),
  );
  for (const [place, { value, counterexample }] of wanted.entries()) {
    assert.ok(rows[place].words.includes(value), `${rows[place].words}: ${value}`);
    assert.match(rows[place].words, counterexample ? /no \(see why\)$/ : /no violation found$/);
    assert.equal(rows[place].counterexample, counterexample);
  }
  await page.getByRole("link", { name: "Leader and majority" }).click();
  await page.locator("[data-lab=raft]:not([aria-busy])").waitFor();
  assert.ok((await state(page)).time >= 2_000, "as the split begins");
  await cuts(page).first().waitFor();
});
