// Tests the live pseudocode and its copy in the chapter. tests/labs/algorithm.rs checks each lab's lines.
import { SIZES, THOROUGH, assert, axe, hostTest, pageTest, ready } from "./support/lib.mjs";
import { boxOf, button, eventually, pause, scenarioMenu, seek, speedMenu, stage, state, tab } from "./support/lab.mjs";

const PAXOS = { route: "#/paxos?panel=algorithm", still: true };
const line = (page, id) => page.locator(`[data-line="${id}"]`);
const choose = (page, id) => line(page, id).getByRole("button").click();
const marks = (page) => page.locator('[data-line] [aria-current="step"]');
const marked = async (page) => (await marks(page).allTextContents()).map((text) => text.replaceAll("\u00a0", " "));

pageTest("choosing a line runs to it, and a step marks exactly its own lines", { ...PAXOS, quick: true }, async ({ page }) => {
  await choose(page, "adopt");
  await page.getByText("P2 ran the marked lines").waitFor();
  assert.deepEqual([(await state(page)).time, (await state(page)).running], [690, false]);
  assert.match((await marked(page)).join("\n"), /promise\(n = 2.*= #1 debit 500.*accept\(n, v = debit 500/s);
  assert.deepEqual(await axe(page, { within: [".algorithm"], bothThemes: true }), []);
  // The third promise comes too late to matter.
  await button(page, "Step forward").click({ modifiers: ["Alt"] });
  await page.getByText("P2 ran none of these lines").waitFor();
  assert.deepEqual(await marked(page), []);
});

pageTest("a rule's switch strikes out its line and changes the run", PAXOS, async ({ page }) => {
  await pause(page);
  await seek(page, 600);
  await line(page, "adopt").getByRole("switch", { name: "Adopt accepted values" }).uncheck();
  await line(page, "adopt").getByRole("deletion").first().waitFor();
  await choose(page, "request");
  await line(page, "request").getByText("credit 80").waitFor();
  // Switching the rule back on must not make it look as if the node had followed it.
  await line(page, "adopt").getByRole("switch").check();
  await page.getByText("No line is marked").waitFor();
});

pageTest("a line that this run doesn't reach opens a scenario, and the run is kept", PAXOS, async ({ page }) => {
  await pause(page);
  const { digest } = await state(page);
  await choose(page, "query");
  await scenarioMenu(page).filter({ hasText: "A learner misses" }).waitFor();
  await line(page, "query").locator("[aria-current]").waitFor();
  await tab(page, "Story");
  await tab(page, "Algorithm");
  await button(page, "Back to your run").click();
  await eventually("the run is back", async () => (await state(page)).digest === digest);
});

if (THOROUGH)
  pageTest("the pseudocode loads on demand, and follows a delivery by hand", { route: "#/paxos", still: true, fresh: true }, async ({ page }) => {
    assert.ok(await page.evaluate(() => performance.getEntriesByType("resource").every(({ name }) => !name.includes("algorithm"))));
    await tab(page, "Algorithm");
    await choose(page, "request");
    await button(await speedMenu(page), "By hand").click();
    await page
      .getByRole("button", { name: /^Deliver/ })
      .first()
      .click();
    await page
      .getByRole("button", { name: /^Deliver/ })
      .first()
      .click();
    await line(page, "check-accept").getByText("= 1").waitFor();
  });

pageTest("presenter mode keeps the marked lines in view", { route: "#/paxos", still: true, size: SIZES.projector }, async ({ page }) => {
  await pause(page);
  await seek(page, 135);
  await button(page, "Present").click();
  await button(page, "Algorithm").click();
  await eventually("the marks are in view", async () => {
    const [mark, list] = [await boxOf(marks(page).last()), await boxOf(page.locator(".listing"))];
    return mark.y >= list.y && mark.y + mark.height <= list.y + list.height;
  });
});

if (THOROUGH)
  pageTest("the chapter prints the same lines, and answers its questions with runs", { ...PAXOS, fresh: true }, async ({ page }) => {
    await line(page, "adopt").waitFor();
    const lines = () =>
      page.locator(".code").evaluateAll((all) => all.map((code) => [...code.childNodes].map((it) => (it.nodeName === "VAR" ? "" : it.textContent)).join("")));
    const live = await lines();
    await page.getByRole("link", { name: "Chapter", exact: true }).click();
    const answers = page.getByRole("link", { name: "See the answer as a run" });
    await answers.nth(2).waitFor();
    assert.deepEqual(await lines(), live);
    await answers.nth(1).click();
    await ready(page);
    await page.locator(".narration").getByText("adopts").first().waitFor();
  });

pageTest("an embed without controls only shows its pseudocode", { route: "?embed&pseudocode&controls=none#/paxos", still: true }, async ({ page }) => {
  for (const role of ["button", "switch"]) assert.ok(await line(page, "adopt").getByRole(role).isDisabled());
});

const HOST = `<!doctype html><title>Host</title><link rel="icon" href="data:,"><script type="module" src="/netsplit.js"></script>
  <netsplit-lab lab="elections" algorithm="ring" pseudocode autoplay="off"></netsplit-lab>`;
if (THOROUGH)
  hostTest("an embed shows its variant's pseudocode beside the stage", HOST, {}, async ({ page }) => {
    await choose(page, "forward");
    await line(page, "forward").locator("[aria-current]").waitFor();
    assert.equal(await page.getByText("COORDINATOR").count(), 0);
    const [picture, listing] = [await boxOf(stage(page)), await boxOf(page.getByRole("group", { name: "Algorithm" }))];
    assert.ok(picture.x + picture.width <= listing.x + 1);
  });
