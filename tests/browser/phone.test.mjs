import { assert, axe, pageTest } from "./support/lib.mjs";
import { button, eventually, go, node, oneLeader, select, stage, state, status, stroke, tool } from "./support/lab.mjs";

const PHONES = [{ width: 390, height: 844 }, { width: 320, height: 640 }];

const sideways = (page) =>
  page.evaluate(() => {
    const width = document.documentElement.clientWidth;
    const wide = [...document.querySelectorAll("#app *")].filter((one) => {
      const box = one.getBoundingClientRect();
      return box.width > 0 && box.right > width + 1 && !one.closest("svg, .unseen") && getComputedStyle(one).position !== "fixed";
    });
    const scrolls = document.documentElement.scrollWidth > width || document.body.scrollWidth > width;
    return scrolls ? wide.slice(0, 5).map((one) => `${one.tagName}.${one.className}`).concat("scrolls") : [];
  });

for (const size of PHONES) {
  const name = `${size.width} × ${size.height}`;
  pageTest(`on a phone of ${name} four main pages do not scroll sideways`, { size, touch: true }, async ({ page, url }) => {
    for (const route of ["", "#/raft?seed=42", "#/bench", "#/m/nothing"]) {
      await go(page, url(route));
      assert.deepEqual(await sideways(page), [], route);
    }
  });

  pageTest(`on a phone of ${name} the stage has most of the height and the rest is in drawers`, { size, touch: true, route: "#/raft?seed=42" }, async ({ page }) => {
    const leader = await oneLeader(page);
    const [head, drawing] = await Promise.all([page.getByRole("banner").first().boundingBox(), stage(page).boundingBox()]);
    assert.ok(drawing.height >= 0.6 * (size.height - head.height) - 1, `the stage has ${drawing.height} of ${size.height}`);
    for (const [drawer, close, inside] of [
      ["Scenarios", "Close scenarios and settings", page.getByRole("heading", { name: "Scenarios" })],
      ["Diagram", "Close diagram", page.getByRole("searchbox", { name: "Find in the diagram" })],
      ["Panels", "Close panels", page.getByRole("tab", { name: "Story" })],
    ]) {
      const opener = page.getByRole("navigation", { name: "Sections" }).getByRole("button", { name: drawer });
      await opener.click();
      await inside.waitFor();
      assert.equal(await opener.getAttribute("aria-expanded"), "true");
      assert.deepEqual(await sideways(page), [], drawer);
      await button(page, close).click();
      await inside.waitFor({ state: "hidden" });
    }

    const bar = await select(page, leader.name);
    const box = await bar.boundingBox();
    assert.ok(box.x >= 0 && box.x + box.width <= size.width, `the bar reaches from ${box.x} to ${box.x + box.width}`);
    await bar.getByRole("button", { name: "Kill", exact: true }).click();
    await status(page, leader.name, "crashed");
    await bar.getByRole("button", { name: "Close" }).click();
    await tool(page, "Cut");
    await stroke(page, [[0.1, 0.5], [0.9, 0.5]]);
    await eventually("a cut", async () => (await page.locator("[data-cut]").count()) === 1);
    assert.deepEqual(await sideways(page), []);
    assert.equal((await state(page)).running, false);
  });
}

pageTest("a tap selects a node, and a scenario is chosen in its drawer", { size: "phone", touch: true, route: "#/raft?seed=42", chromium: "a stock Firefox takes no touches from a test" }, async ({ page }) => {
  await oneLeader(page);
  await node(page, "n2").tap();
  await page.getByRole("toolbar", { name: "n2", exact: true }).waitFor();
  await page.getByRole("navigation", { name: "Sections" }).getByRole("button", { name: "Scenarios" }).tap();
  await page.getByRole("button", { name: "The leader crashes", exact: true }).tap();
  await page.getByRole("navigation", { name: "You are here" }).getByText("The leader crashes").waitFor();
  await page.getByRole("heading", { name: "Scenarios" }).waitFor({ state: "hidden" });
});

pageTest("axe finds no violations in a lab and its drawers on a phone", { size: "phone", touch: true, route: "#/raft?seed=42" }, async ({ page }) => {
  await oneLeader(page);
  assert.deepEqual(await axe(page), []);
  for (const drawer of ["Scenarios", "Diagram", "Panels"]) {
    const opener = page.getByRole("navigation", { name: "Sections" }).getByRole("button", { name: drawer });
    await opener.click();
    assert.deepEqual(await axe(page, { within: [":has(> .drawer-head > button)"] }), [], drawer);
    await button(page, { Scenarios: "Close scenarios and settings", Diagram: "Close diagram", Panels: "Close panels" }[drawer]).click();
  }
});

pageTest("on a phone a comparison opens at its top and scrolls to the second run", { size: "phone", touch: true, route: "#/" }, async ({ page, url }) => {
  await page.evaluate(() => scrollTo(0, 3000));
  await go(page, url("#/compare?left=raft&comparison=prevote"));
  const [left, right] = ["Left: Raft", "Right: Raft"].map((name) => page.getByRole("region", { name }));
  await left.waitFor();
  const root = () => page.evaluate(() => [scrollY, document.documentElement.scrollHeight - innerHeight]);
  assert.deepEqual(await root(), [0, 0], "the runs scroll, not the page");
  const top = async (one) => (await one.boundingBox()).y;
  const caption = page.getByText("n5 is cut off for a while.", { exact: false });
  assert.ok((await top(page.getByRole("banner").first())) === 0 && (await top(caption)) > 0 && (await top(caption)) < (await top(left)));
  const box = await left.boundingBox();
  await page.mouse.move(box.x + box.width / 2, box.y + 200);
  await page.mouse.wheel(0, box.height);
  const transport = await top(button(page, "Step forward"));
  await eventually("the other run's stage is in view", async () => (await top(right)) > 0 && (await top(right)) + 300 < transport);
  assert.deepEqual(await root(), [0, 0]);
});

pageTest("a new page opens at its top, and Back restores the scroll position", { size: "phone", touch: true, route: "#/" }, async ({ page, url }) => {
  await page.evaluate(() => scrollTo(0, 1500));
  await go(page, url("#/lessons"));
  await page.getByRole("link", { name: "Print Leader election" }).waitFor();
  assert.equal(await page.evaluate(() => scrollY), 0);
  await page.goBack();
  await page.getByRole("searchbox", { name: "Search" }).waitFor();
  assert.equal(await page.evaluate(() => scrollY), 1500);
});
