// Tests how people find a real product, and what the page says about it. tests/native/survival checks the models.
import { assert, pageTest } from "./support/lib.mjs";
import { button, tab } from "./support/lab.mjs";

const shelf = (page) => page.getByRole("region", { name: "What can your cluster survive?" });

pageTest("a product opens from the home page with its table, and says what it follows", { route: "#/", still: true }, async ({ page }) => {
  await shelf(page).getByRole("link", { name: /^etcd/ }).click();
  await page.locator("[data-survival=complete]").getByText("Modelled on etcd 3.5", { exact: true }).waitFor();

  const settings = await tab(page, "Settings");
  assert.ok(await settings.getByRole("switch", { name: "Pre-vote" }).isChecked());
  await settings.getByText("--pre-vote").waitFor();
  assert.equal(
    await settings
      .getByLabel(/^Reads/)
      .locator("option")
      .count(),
    2,
  );
  assert.equal(await settings.getByLabel(/^Clock drift bound/).count(), 0);
  const guide = await settings.getByRole("link", { name: "All known differences" }).evaluate((link) => link.href);
  assert.ok((await fetch(guide)).ok, guide);

  await settings.getByLabel(/^Product/).selectOption("none");
  await settings.getByText("--pre-vote").waitFor({ state: "detached" });
  await settings.getByLabel(/^Clock drift bound/).waitFor();
  assert.ok(!(await settings.getByRole("switch", { name: "Pre-vote" }).isChecked()));
});

pageTest("Find offers the products first, and says which ones aren't modelled", { route: "#/", still: true }, async ({ page }) => {
  const find = page.getByRole("searchbox", { name: "Find" });
  const first = page.getByRole("option").first();
  await find.fill("cassandra");
  await first.filter({ hasText: "What can it survive?" }).waitFor();
  await find.fill("patroni");
  await page.locator("[data-no-match]", { hasText: "Netsplit doesn't model Patroni." }).waitFor();
  assert.equal(await first.getAttribute("data-href"), "#/split-brain");
});

pageTest("a row's run has the product's timeouts, and watching it keeps the table", { route: "#/replica-sets?panel=survive" }, async ({ page }) => {
  const row = page.locator("[data-survival=complete]").getByRole("list", { name: "Nodes crash", exact: true }).getByRole("button").first();
  await row.click();
  await button(page, "Back to your run").waitFor();
  assert.equal(await row.getAttribute("aria-current"), "true");
  assert.equal(await (await tab(page, "Settings")).getByLabel(/^Election timeout/).inputValue(), "10000");
});
