// Tests that modules load only when needed, and that a failed load is reported and can be retried.
import { THOROUGH, assert, hostTest, pageTest, sample } from "./support/lib.mjs";
import { breakIt, button, dialog, eventually, go, lab, node, state } from "./support/lab.mjs";
import { native } from "./support/native.mjs";

// Returns the names of the modules fetched in addition to the main one.
const loaded = (page) =>
  page.evaluate(() => performance.getEntriesByType("resource").flatMap(({ name }) => name.match(/-[0-9a-f]{16}-(\w+)\.wasm$/)?.[1] ?? []));

const LABS = native("list").map(({ id }) => id.replaceAll("-", "_"));

pageTest("the home page loads only the Raft lab and no lesson module", {}, async ({ page }) => {
  await page.getByRole("heading", { name: "Foundations" }).waitFor();
  await page.getByRole("region", { name: "Try it" }).locator("[data-node]").first().waitFor();
  const modules = await loaded(page);
  assert.deepEqual(
    modules.filter((name) => LABS.includes(name)),
    ["raft"],
  );
  for (const other of ["lessons", "dialogs", "search", "bench", "export", "talk"]) assert.ok(!modules.includes(other), `${modules}`);
});

pageTest("a lab loads no other lab, and dialogs load on demand", { route: "#/split-brain", fresh: true }, async ({ page }) => {
  await lab(page).waitFor();
  const modules = await loaded(page);
  assert.deepEqual(
    modules.filter((name) => LABS.includes(name)),
    ["split_brain"],
  );
  for (const other of ["dialogs", "crowd", "search", "bench"]) assert.ok(!modules.includes(other), `${modules}`);
  await button(page, "Share this moment").click();
  await dialog(page, "Share this moment").waitFor();
  assert.ok((await loaded(page)).includes("dialogs"));
});

if (THOROUGH)
  pageTest("a lab, the playground, a log and Your code load nothing of the sandbox for modules", { route: "#/raft", fresh: true }, async ({ page, url }) => {
    await breakIt(page);
    for (const route of ["#/playground", "#/open?from=own_runs/course.log", "#/code"]) await go(page, url(route));
    const files = await page.evaluate(() => performance.getEntriesByType("resource").map(({ name }) => name));
    assert.doesNotMatch(files.join("\n"), /programs/);
    // A file's name doesn't show what was merged into it. These words are the host's and the validator's.
    for (const file of files.filter((name) => name.endsWith(".wasm"))) {
      assert.ok(!/path_filestat_set_times|magic header not detected/.test(await (await fetch(file)).text()), `${file} contains the sandbox`);
    }
  });

if (THOROUGH)
  pageTest("the glossary loads its own module and no lab", { route: "#/glossary", fresh: true }, async ({ page }) => {
    await page.locator("[data-word]").first().waitFor();
    const modules = await loaded(page);
    assert.ok(modules.includes("words"));
    assert.deepEqual(
      modules.filter((name) => LABS.includes(name)),
      [],
    );
  });

if (THOROUGH)
  pageTest("a comparison loads the second lab only when it is chosen", { route: "#/two-phase-commit", fresh: true }, async ({ page }) => {
    await button(await breakIt(page), "Compare…").click();
    const beside = page.getByRole("combobox", { name: "Compare with" });
    await beside.waitFor();
    assert.deepEqual(
      (await loaded(page)).filter((name) => LABS.includes(name)),
      ["two_phase_commit"],
    );
    await beside.selectOption("Three-phase commit");
    await page.getByText("Rules (right side)").waitFor();
    assert.ok((await loaded(page)).includes("three_phase_commit"));
  });

// Returns each node's position and width on the screen.
const places = (nodes) =>
  nodes.evaluateAll((all) => all.map((node) => node.querySelector(".body, .hit").getBoundingClientRect()).map(({ x, y, width }) => [x, y, width]));

for (const size of sample(["laptop", "phone"], 2)) {
  pageTest(`the placeholder shows nodes within 4 px of their final positions, on a ${size}`, { route: null, size }, async ({ page, url }) => {
    let arrive;
    const held = new Promise((resolve) => {
      arrive = resolve;
    });
    await page.route(/-raft\.wasm$/, async (route) => {
      await held;
      return route.continue();
    });

    await page.goto(url("#/raft"), { waitUntil: "commit" });
    const still = page.locator(".still .seat");
    await still.first().waitFor();
    const before = await places(still);
    arrive();
    await page.locator("[data-node]").first().waitFor();
    assert.equal(await still.count(), 0);
    const after = await places(page.locator("[data-node]"));
    const furthest = Math.max(...after.flat().map((place, i) => Math.abs(place - before.flat()[i])));
    assert.ok(furthest <= 4, `a node jumps by ${furthest} px`);
  });
}

pageTest("a lab that fails to load shows an error, and Try again loads it", { problems: /wasm|fetch|ERR_FAILED/i }, async ({ page }) => {
  await page.route(/-quorum\.wasm$/, (route) => route.abort());
  await page.evaluate(() => {
    location.hash = "#/quorum";
  });
  await page.getByRole("alert").getByText("could not be loaded").waitFor();
  await page.unroute(/-quorum\.wasm$/);
  await page.getByRole("link", { name: "Try again" }).click();
  await lab(page).waitFor();
});

const GONE = { fresh: true, problems: /wasm|WebAssembly|404/i };
const removeModules = (page) => page.route(/netsplit-web-.*\.wasm$/, (route) => route.fulfill({ status: 404 }));

async function assertAsksForReload(place) {
  const alert = place.getByRole("alert").filter({ hasText: "the site has been updated" });
  await button(alert, "Reload the page").waitFor();
  assert.doesNotMatch(await alert.innerText(), /connection|try again/i);
}

pageTest("after an update of the site, a banner and a dialog ask for a reload", { ...GONE, route: "#/raft" }, async ({ page }) => {
  await breakIt(page);
  await removeModules(page);
  await button(page, "Set up").first().click();
  await assertAsksForReload(page);
  await button(page, "Dismiss").click();
  await button(page, "Share this moment").click();
  await assertAsksForReload(page);
  await page.unrouteAll();
  await Promise.all([page.waitForEvent("load"), button(page, "Reload the page").click()]);
  await lab(page).waitFor();
});

const NOTES = `<!doctype html><html lang="en"><title>Lecture notes</title><link rel="icon" href="data:,"><script type="module" src="/netsplit.js"></script>
<netsplit-lab lab="raft" servers="3" autoplay="off" at="600"></netsplit-lab><p>${"<br>".repeat(100)}</p><netsplit-lab id="two" lab="paxos"></netsplit-lab>`;

hostTest("after an update of the site, a figure that comes into view asks for a reload", NOTES, GONE, async ({ page }) => {
  await page.locator(".transport").waitFor();
  await removeModules(page);
  const figure = page.locator("#two");
  await figure.scrollIntoViewIfNeeded();
  await assertAsksForReload(figure);
  await page.unrouteAll();
  await Promise.all([page.waitForEvent("load"), button(figure, "Reload the page").click()]);
});

const WITHOUT_CHARTS = { route: null, fresh: true, problems: /wasm|fetch|ERR_FAILED/i };
pageTest("if the code for a chart fails to load, the nodes are drawn and Try again adds the chart", WITHOUT_CHARTS, async ({ page, url }) => {
  await page.route(/-stage_charts\.wasm$/, (route) => route.abort());
  await page.goto(url("#/retries"));
  await page.getByRole("alert").getByText("could not be loaded").waitFor();
  await page.locator("[data-node]").first().waitFor();
  await page.unroute(/-stage_charts\.wasm$/);
  await button(page, "Try again").click();
  await page.getByRole("group", { name: /^Live: / }).waitFor();
});

if (THOROUGH)
  pageTest("the stage runs if the panels fail to load, and Try again loads them", { problems: /wasm|fetch|ERR_FAILED/i }, async ({ page }) => {
    await page.route(/-desk\.wasm$/, (route) => route.abort());
    await page.evaluate(() => {
      location.hash = "#/split-brain";
    });
    await page.getByRole("alert").getByText("could not be loaded").waitFor();
    const { time } = await state(page);
    await eventually("the run goes on", async () => (await state(page)).time > time);
    assert.equal(await button(page, "Share this moment").count(), 0);
    await page.unroute(/-desk\.wasm$/);
    await button(page, "Try again").click();
    await button(page, "Share this moment").waitFor();
  });

if (THOROUGH)
  pageTest(
    "a dialog that fails to load shows an error, and Try again loads it",
    { route: "#/split-brain", problems: /wasm|fetch|ERR_FAILED/i },
    async ({ page }) => {
      await page.route(/-dialogs\.wasm$/, (route) => route.abort());
      await button(page, "Share this moment").click();
      await page.getByRole("alert").getByText("could not be loaded").waitFor();
      await page.unroute(/-dialogs\.wasm$/);
      await button(page, "Try again").click();
      await dialog(page, "Share this moment").waitFor();
    },
  );

pageTest("a lab shows its stage without the panels' styles, and its controls wait for them", { route: null }, async ({ page, url }) => {
  let release;
  const released = new Promise((resolve) => (release = resolve));
  await page.route("**/panels.css", (request) => released.then(() => request.continue()));
  await page.goto(url("#/raft"), { waitUntil: "commit" });
  await node(page, "n1").waitFor();
  await eventually("the run plays", async () => (await state(page)).time > 0);
  assert.equal(await page.locator(".tabs, .transport").count(), 0);
  release();
  await page.getByRole("tab", { name: "Break it" }).waitFor();
});
