import { THOROUGH, assert, axe, pageTest, sample } from "./support/lib.mjs";
import {
  boxOf,
  button,
  chooseScenario,
  dialog,
  eventually,
  frames,
  go,
  node,
  noDialog,
  oneLeader,
  pause,
  select,
  stage,
  state,
  status,
  stroke,
  tool,
} from "./support/lab.mjs";
import { asNewcomer } from "./support/browser.mjs";
import { native } from "./support/native.mjs";

const PHONES = [
  { width: 390, height: 844 },
  { width: 320, height: 640 },
];

const SHEETS = ["Break it", "Story", "Inspect", "Clients", "Settings", "Diagram"];

// Two taps lead to any panel.
async function openSheet(page, name) {
  await button(page, "More").click();
  const more = page.getByRole("group", { name: "More", exact: true });
  await more.getByRole(name === "Diagram" ? "button" : "tab", { name, exact: true }).click();
}

const sideways = (page) =>
  page.evaluate(() => {
    const width = document.documentElement.clientWidth;
    const wide = [...document.querySelectorAll("#app *")].filter((one) => {
      const box = one.getBoundingClientRect();
      return box.width > 0 && box.right > width + 1 && !one.closest("svg, .unseen") && getComputedStyle(one).position !== "fixed";
    });
    const scrolls = document.documentElement.scrollWidth > width || document.body.scrollWidth > width;
    return scrolls
      ? wide
          .slice(0, 5)
          .map((one) => `${one.tagName}.${one.className}`)
          .concat("scrolls")
      : [];
  });

for (const size of sample(PHONES, 2, 1)) {
  const name = `${size.width} × ${size.height}`;
  pageTest(`on a phone of ${name} four main pages do not scroll sideways`, { route: null, size, touch: true }, async ({ page, url }) => {
    for (const route of ["", "#/raft?seed=42", "#/bench", "#/m/nothing"]) {
      await go(page, url(route));
      assert.deepEqual(await sideways(page), [], route);
    }
  });

  pageTest(
    `on a phone of ${name} the stage has most of the height and the rest is in sheets`,
    { size, touch: true, route: "#/raft?seed=42" },
    async ({ page }) => {
      const leader = await oneLeader(page);
      const drawing = await boxOf(stage(page));
      assert.ok(drawing.height >= 0.6 * size.height, `the stage has ${drawing.height} of ${size.height}`);
      for (const name of SHEETS) {
        await openSheet(page, name);
        const sheet = name === "Diagram" ? page.getByRole("group", { name: /^Space-time diagram/ }) : page.getByRole("tabpanel", { name });
        const [box, play] = [await boxOf(sheet), await boxOf(button(page, "Play"))];
        assert.ok(box.y + box.height <= play.y, `${name} covers the playback controls`);
        const picture = name === "Diagram" ? sheet : stage(page);
        assert.ok((await boxOf(picture)).height >= 0.3 * size.height, `${name} leaves too little of the picture`);
        assert.deepEqual(await sideways(page), [], name);
        await button(page, name === "Diagram" ? "Close the diagram" : "Close panels").click();
        await sheet.waitFor({ state: "hidden" });
      }

      const bar = await select(page, leader.name);
      const box = await boxOf(bar);
      assert.ok(box.x >= 0 && box.x + box.width <= size.width, `the bar reaches from ${box.x} to ${box.x + box.width}`);
      for (const card of await page.locator("[data-node]").all()) {
        const { x, y, width, height } = await boxOf(card);
        const [middleX, middleY] = [x + width / 2, y + height / 2];
        assert.ok(middleX < box.x || middleX > box.x + box.width || middleY < box.y || middleY > box.y + box.height, "the bar covers a card");
      }
      await bar.getByRole("button", { name: "Kill", exact: true }).click();
      await status(page, leader.name, "crashed");
      await tool(page, "Cut");
      await stroke(page, [
        [0.1, 0.5],
        [0.9, 0.5],
      ]);
      await eventually("a cut", async () => (await page.locator("[data-cut]").count()) === 1);
      assert.deepEqual(await sideways(page), []);
      assert.equal((await state(page)).running, false);
    },
  );
}

// Runs in the page. Returns the buttons and the stage's texts that are too small for a phone.
function tooSmall() {
  const seen = (selector) => [...document.querySelectorAll(selector)].filter((one) => one.checkVisibility({ visibilityProperty: true }));
  const low = seen(".lab :is(.btn, .round, .status-line button)").filter((one) => one.getBoundingClientRect().height < 39.9);
  const tiny = seen(".drawing text").filter((one) => Number.parseFloat(getComputedStyle(one).fontSize) * one.getScreenCTM().d < 11.9);
  return [...low, ...tiny].map((one) => one.ariaLabel ?? one.textContent);
}

for (const { id } of sample(native("list"), 6, 2)) {
  const size = { width: 390, height: 664 };
  const options = { route: `#/${id}`, size, touch: true, still: true, reducedMotion: true, before: asNewcomer };
  pageTest(`on a phone, ${id} has 62% of the height for its stage, also after a kill and a split`, options, async ({ page }) => {
    const check = async (when) => {
      await frames(page);
      const { height } = await boxOf(stage(page));
      assert.ok(height >= 0.62 * size.height, `${when}, the stage is ${height} px high`);
      assert.deepEqual(await page.evaluate(tooSmall), [], when);
    };
    await button(page, "More").waitFor();
    await check("at first");
    await tool(page, "Kill");
    await page.locator("[data-node]:not([data-role=client])").last().click();
    await button(page, "Kill nodes").click();
    await check("after a kill");
    await button(page, "Split the network").click();
    await dialog(page, "Split the network").getByRole("button", { name: "Split", exact: true }).click();
    await noDialog(page);
    await check("after a split");
  });
}

for (const size of [
  { width: 320, height: 568 },
  { width: 844, height: 390 },
]) {
  pageTest(
    `at ${size.width} × ${size.height}, the run and its controls are in view`,
    { route: "#/paxos", size, touch: true, before: asNewcomer },
    async ({ page }) => {
      await pause(page);
      const parts = [stage(page), page.locator(".status-line"), ...["Play", "Vector clocks", "Kill nodes", "More"].map((name) => button(page, name))];
      for (const part of parts) {
        const { x, y, width, height } = await boxOf(part);
        assert.ok(x >= 0 && y >= 0 && x + width <= size.width && y + height <= size.height, `${part}`);
      }
      assert.equal(await page.evaluate(() => document.documentElement.scrollHeight), size.height);
    },
  );
}

pageTest(
  "a tap selects a node, and a scenario is chosen from its menu",
  { size: "phone", touch: true, route: "#/raft?seed=42", chromium: "a stock Firefox takes no touches from a test" },
  async ({ page }) => {
    await oneLeader(page);
    await node(page, "n2").tap();
    await page.getByRole("toolbar", { name: "n2", exact: true }).waitFor();
    await chooseScenario(page, "The leader crashes");
  },
);

if (THOROUGH)
  pageTest("axe finds no violations in a lab and its sheets on a phone", { size: "phone", touch: true, route: "#/raft?seed=42" }, async ({ page }) => {
    await oneLeader(page);
    assert.deepEqual(await axe(page), []);
    for (const name of SHEETS) {
      await openSheet(page, name);
      assert.deepEqual(await axe(page, { within: [".right", ".stage"] }), [], name);
    }
  });

if (THOROUGH)
  pageTest("on a phone a comparison opens at its top and scrolls to the second run", { size: "phone", touch: true, route: "#/" }, async ({ page, url }) => {
    await page.evaluate(() => scrollTo(0, 3000));
    await go(page, url("#/compare?left=raft&comparison=prevote"));
    const [left, right] = ["Left: Raft", "Right: Raft"].map((name) => page.getByRole("region", { name }));
    await left.waitFor();
    const root = () => page.evaluate(() => [scrollY, document.documentElement.scrollHeight - innerHeight]);
    assert.deepEqual(await root(), [0, 0], "the runs scroll, not the page");
    const top = async (one) => (await boxOf(one)).y;
    const caption = page.getByText("n5 is cut off for a while.", { exact: false });
    assert.ok((await top(page.getByRole("banner").first())) === 0 && (await top(caption)) > 0 && (await top(caption)) < (await top(left)));
    const box = await boxOf(left);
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
  await page.getByRole("searchbox", { name: "Find" }).waitFor();
  await page.getByRole("heading", { name: "Foundations" }).waitFor();
  await page.waitForFunction(() => scrollY === 1500);
});

for (const [id, label] of [
  ["elections", "Start an election"],
  ["mutual-exclusion", "Ask to print"],
]) {
  pageTest(`${id} has a toolbar button for its own action`, { route: `#/${id}`, size: "phone" }, async ({ page }) => {
    await button(page, label).click();
    await page.getByRole("dialog").getByRole("combobox", { name: "Node" }).waitFor();
  });
}

pageTest("on a phone, a lab has Find in its menu", { route: "#/raft", size: "phone", touch: true, still: true }, async ({ page }) => {
  await button(page, "Menu").click();
  await button(page, "Find a topic").click();
  await page.keyboard.type("gossip");
  await page.locator('[data-href*="gossip"]').first().click();
  await page.waitForURL(/gossip/);
});
