// Tests the page Your code, and how modules are opened, kept and replaced.
import { THOROUGH, assert, axe, pageTest } from "../support/lib.mjs";
import { button, eventually, node, state, status, tool } from "../support/lab.mjs";
import { dropModule, moduleTest, sampleModule } from "../support/modules.mjs";
import { example, lines } from "../support/own-runs.mjs";

const link = (page, name) => page.getByRole("link", { name, exact: true });
const title = (page, name) => page.getByRole("heading", { level: 1, name, exact: true }).waitFor();
const control = (page, name) => page.getByRole("combobox", { name, exact: true });
const shows = (page, name, value) => eventually(`${name} shows ${value}`, async () => (await control(page, name).inputValue()) === value);
const choose = (page, file) => page.locator("input[type=file]").setInputFiles(file);

if (THOROUGH)
  pageTest("Your code leads to logs and the playground without loading the sandbox", { route: "#/code", fresh: true }, async ({ page }) => {
    assert.deepEqual(await axe(page, { bothThemes: true }), []);
    await choose(page, example("course.log"));
    await lines(page).waitFor();
    await link(page, "Your code").click();
    await link(page, "Your logs").click();
    await lines(page).waitFor();
    assert.doesNotMatch(await page.evaluate(() => String(performance.getEntriesByType("resource").map(({ name }) => name))), /programs/);
    await link(page, "Your code").click();
    await link(page, "Playground").click();
    await page.getByRole("region", { name: "Playground" }).waitFor();
    assert.equal(await link(page, "Your code").getAttribute("aria-current"), "true");
  });

if (THOROUGH)
  moduleTest("a module gets its challenge, which the title row changes", { route: "#/code" }, async ({ page }) => {
    await dropModule(page, sampleModule("kafka"), "node");
    await shows(page, "Challenge", "5b");
    await control(page, "Nodes").selectOption("3");
    await node(page, "n2").waitFor();
    await page.locator("#module-nodes:focus").waitFor();
    await control(page, "Challenge").selectOption("5c");
    await shows(page, "Nodes", "2");
    await page.reload();
    await shows(page, "Challenge", "5c");
    await page.goBack();
    await shows(page, "Nodes", "3");
    await link(page, "Your code").click();
    await page.getByRole("link", { name: /^node kafka/ }).click();
    await shows(page, "Nodes", "3");
  });

moduleTest("a new build replays the run, and a link asks for its module", { route: "#/code" }, async ({ page }) => {
  await choose(page, sampleModule("broadcast-naive"));
  await eventually("the nodes have started", async () => (await state(page)).events > 20);
  await tool(page, "Kill");
  await node(page, "n1").click();
  await button(page, "Share this moment").click();
  await page.getByText("The link doesn't contain your module.").waitFor();
  const [address, before] = [await page.getByLabel("Link to this moment").inputValue(), await state(page)];
  await button(page, "Close").click();

  await page.getByLabel("Load a new build").setInputFiles(sampleModule("broadcast"));
  await page.getByText("replays this run on the new build").waitFor();
  await title(page, "broadcast.wasm");
  await status(page, "n1", "crashed");
  // The replay runs in time slices, so the crash can be shown before the moment is reached.
  await eventually("the same time", async () => (await state(page)).time === before.time);

  await link(page, "Your code").click();
  await button(page, "Remove them from this browser").click();
  await page.goto("about:blank");
  await page.goto(address);
  await title(page, "This link needs its program");
  assert.deepEqual(await axe(page), []);
  await choose(page, sampleModule("broadcast-naive"));
  assert.ok(before.digest);
  await eventually("the same moment", async () => (await state(page)).digest === before.digest);
});
