import { assert, pageTest } from "./support/lib.mjs";
import { choose, eventually, nodes, seek, seekUntil, select, tab } from "./support/lab.mjs";

const spoken = async (page, name) => (await nodes(page)).find((node) => node.name === name).spoken;

pageTest("a replica can be made Byzantine, is labelled with its fault, and can be made honest again", { route: "#/pbft" }, async ({ page }) => {
  await seek(page, 100);
  const bar = await select(page, "r3");
  await choose(bar, "Make it lie: wrong result");
  await eventually("r3 is said to lie", async () => (await spoken(page, "r3")).endsWith("Byzantine: wrong result"));
  // The stage also labels the Byzantine node in words.
  assert.match(await page.getByRole("group", { name: "Stage", exact: true }).textContent(), /wrong result/);
  await choose(await select(page, "r3"), "Make it honest");
  await eventually("r3 is honest", async () => !(await spoken(page, "r3")).includes("Byzantine"));
});

pageTest("a client is offered equivocation but not the wrong-result fault of replicas", { route: "#/pbft" }, async ({ page }) => {
  await seek(page, 100);
  const bar = await select(page, "c1");
  await bar.getByRole("button", { name: "More actions" }).click();
  await bar.getByRole("button", { name: "Make it lie: equivocates", exact: true }).waitFor();
  assert.equal(await bar.getByRole("button", { name: "wrong result" }).count(), 0);
});

pageTest("two Byzantine replicas out of four violate Safety", { route: "#/pbft?scenario=two-liars" }, async ({ page }) => {
  const verdict = async () => (await tab(page, "Break it")).locator('[data-check="Safety"]').getAttribute("data-verdict");
  await seek(page, 0);
  assert.equal(await verdict(), "holds");
  await seekUntil(page, "Safety is violated", async () => (await verdict()) === "violated", { step: 200 });
});
