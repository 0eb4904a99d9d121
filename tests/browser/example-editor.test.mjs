// Tests the editor in which people make their own example.
import { THOROUGH, assert, axe, pageTest } from "./support/lib.mjs";
import { addStep, field, steps } from "./support/example.mjs";
import { button, eventually, go, node, seek, setUp, state } from "./support/lab.mjs";

pageTest("a lecturer sets up three logs, asks what can happen, and adds steps that survive a reload", { route: "#/raft" }, async ({ page, url }) => {
  await setUp(page);
  await button(page, "Start from blank").click();
  const servers = page.getByRole("region", { name: "Set up" }).getByRole("spinbutton").first();
  await servers.fill("99");
  await page.getByRole("alert").getByText("Servers is 99, but should be 1 to 31.", { exact: true }).waitFor();
  await servers.fill("3");
  await node(page, "n4").waitFor({ state: "detached" });
  await field(page, "n1: Log").fill("1 x");
  await page
    .getByRole("alert")
    .getByText(/^Log is 1 x, but should be [^`]+$/)
    .waitFor();
  for (const log of ["1 1 2", "1 1 2", "1 1"]) {
    await page.keyboard.press("ControlOrMeta+a");
    await page.keyboard.type(`${log}\n`);
  }
  assert.deepEqual(await axe(page), []);
  await button(page, "Done").click();
  await page.getByText("No check objects").waitFor();
  await button(page, "What can happen?").click();
  const answers = page.locator("[data-question]").first();
  await answers.locator("[data-outcome=impossible]", { hasText: /^n3/ }).waitFor();
  await answers.getByRole("button", { name: "Show how: n2" }).click();
  await eventually("the answer's run plays", async () => (await state(page)).time > 0);
  await answers.getByRole("button", { name: "Ask the class" }).click();
  await seek(page, 400);
  await addStep(page, "Now there is a <b>leader</b>.");
  await addStep(page, "This one is a mistake.");
  await page.keyboard.press("Control+z");
  await steps(page).nth(2).waitFor({ state: "detached" });
  assert.deepEqual(await axe(page), []);

  await page.reload();
  await steps(page).nth(1).getByRole("button").click();
  await eventually("the step's instant is shown", async () => (await state(page)).time === 400);
  await button(page, "Edit as text").click();
  const text = await field(page, "Text of the example").inputValue();
  await field(page, "Text of the example").fill(text.replace("given n3", "given n9"));
  await page.getByRole("button", { name: /^Line \d+: .*n9/ }).waitFor();
  await go(page, url("#/raft"));
  await setUp(page);
  await page.getByRole("link", { name: /^Continue/ }).click();
  assert.match(await field(page, "Text of the example").inputValue(), /given n9/);
});

for (const lab of THOROUGH ? ["crdt", "multi-paxos", "isr", "clock-sync"] : ["crdt"])
  pageTest(`the headings of Set up stay in their columns in ${lab}`, { route: `#/${lab}` }, async ({ page }) => {
    await setUp(page);
    const headings = page.locator(".node-headings > *");
    for (const width of [1440, 1060]) {
      await page.setViewportSize({ width, height: 900 });
      await headings.first().waitFor();
      const spilling = await headings.evaluateAll((all) => all.filter((it) => it.scrollWidth > it.clientWidth).map((it) => it.textContent));
      assert.deepEqual(spilling, []);
    }
  });
