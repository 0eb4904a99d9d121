// Tests the clocks lab: sending messages manually and comparing events.
import { THOROUGH, assert, pageTest } from "./support/lib.mjs";
import { boxOf, button, dialog, eventually, lab, noDialog, node, openDiagram, pause, seek, select, state, tab } from "./support/lab.mjs";

// A run without automatic events.
const QUIET = "#/clocks?rate=0&delay_min=20&delay_max=20";

const messages = (page) => page.locator("[data-message]");
const clocks = (page) =>
  page
    .locator("[data-diagram] [data-row] text")
    .allTextContents()
    .then((texts) => texts.flatMap((text) => text.match(/\[[\d,]+\]/) ?? []));
const pair = (page) => page.locator("[data-relation]");

async function middle(locator) {
  const box = await boxOf(locator);
  return [box.x + box.width / 2, box.y + box.height / 2];
}

// Drags the mouse from the centre of one element to the centre of another.
async function drag(page, from, to) {
  await page.mouse.move(...(await middle(from)));
  await page.mouse.down();
  await page.mouse.move(...(await middle(to)), { steps: 10 });
  await page.mouse.up();
}

// Returns the value of a node's field as shown in the inspector.
async function field(page, name, label) {
  await select(page, name);
  const panel = await tab(page, "Inspect");
  const entries = panel.getByRole("region", { name: `Selected node ${name}` }).locator(".kv > div");
  const texts = await entries.evaluateAll((all) => all.map((one) => [one.querySelector("dt").innerText, one.querySelector("dd").innerText]));
  return texts.find(([term]) => term.startsWith(label))?.[1].replaceAll(/\s+/g, " ");
}

pageTest("dragging messages from A to B to C gives the vector clocks [1,0,0], [1,1,0], [1,2,0], [1,2,1]", { route: QUIET }, async ({ page }) => {
  await seek(page, 20);
  await openDiagram(page);
  await drag(page, node(page, "A"), node(page, "B"));
  await eventually("a message to B", async () => (await messages(page).first().getAttribute("data-to")) === "B");
  await seek(page, 60);
  await drag(page, node(page, "B"), node(page, "C"));
  await seek(page, 100);
  assert.deepEqual((await clocks(page)).sort(), ["[1,0,0]", "[1,1,0]", "[1,2,0]", "[1,2,1]"]);
  assert.equal(await field(page, "C", "V (vector clock)"), "1 2 1");
  assert.equal(await field(page, "C", "C (Lamport clock)"), "4");
});

// Performs a touch drag, using the browser's native touch events.
async function swipe(page, from, to) {
  const session = await page.context().newCDPSession(page);
  const touch = (type, points) => session.send("Input.dispatchTouchEvent", { type, touchPoints: points.map(([x, y]) => ({ x, y })) });
  const [start, end] = [await middle(from), await middle(to)];
  await touch("touchStart", [start]);
  for (let step = 1; step <= 10; step += 1) {
    await touch("touchMove", [[0, 1].map((i) => start[i] + ((end[i] - start[i]) * step) / 10)]);
  }
  await touch("touchEnd", []);
}

if (THOROUGH)
  pageTest(
    "on a phone a touch drag sends a message",
    { size: "phone", touch: true, route: QUIET, chromium: "nothing else here can drag with a finger" },
    async ({ page }) => {
      await seek(page, 20);
      await swipe(page, node(page, "A"), node(page, "B"));
      await eventually("a message to B", async () => (await messages(page).first().getAttribute("data-to")) === "B");
      await seek(page, 60);
      await swipe(page, node(page, "B"), node(page, "C"));
      await seek(page, 100);
      const labels = await page.locator("[data-timestamp]").evaluateAll((all) => all.map((label) => label.dataset.timestamp));
      assert.deepEqual(labels, ["[1,0,0]", "[1,1,0]", "[1,2,0]", "[1,2,1]"]);
    },
  );

pageTest("the keyboard sends a message, which waits until a key delivers it", { route: "#/clocks?rate=0&by_hand=on" }, async ({ page }) => {
  await pause(page);
  await lab(page).focus();
  await page.keyboard.press("1");
  const bar = page.getByRole("toolbar", { name: "A", exact: true });
  await bar.getByRole("button", { name: "Send…", exact: true }).press("Enter");
  const form = dialog(page, "Send");
  await form.getByLabel("To").selectOption("C");
  await form.getByRole("button", { name: "Send", exact: true }).press("Enter");
  await noDialog(page);
  await seek(page, 5_000);
  assert.equal(await messages(page).count(), 1, "it waits");
  await lab(page).focus();
  await page.keyboard.press("d");
  await eventually("nothing waits any more", async () => (await messages(page).count()) === 0);
  assert.equal(await field(page, "C", "V (vector clock)"), "1 0 1");
  await lab(page).focus();
  await page.keyboard.press("e");
  await eventually("C has done something", async () => (await field(page, "C", "V (vector clock)")) === "1 0 2");
});

pageTest("events are compared by Shift+click and from the list, and a button finds a concurrent pair", { route: QUIET }, async ({ page }) => {
  await seek(page, 20);
  await drag(page, node(page, "A"), node(page, "B"));
  await seek(page, 60);
  await select(page, "C");
  await lab(page).focus();
  await page.keyboard.press("e");
  await seek(page, 100);
  await page.keyboard.press("Escape");
  await openDiagram(page);
  const events = page.locator("circle[data-event]");
  await events.first().waitFor();
  const at = async (n) => middle(page.locator(`circle[data-event="${n}"]`));
  assert.equal(await events.count(), 3, "a send, a receipt, an event of C");
  await tab(page, "Inspect");
  await page.mouse.click(...(await at(4)));
  await page.getByRole("region", { name: "Selected event" }).waitFor();
  await page.keyboard.down("Shift");
  await page.mouse.click(...(await at(5)));
  await page.keyboard.up("Shift");
  await eventually("before", async () => (await pair(page).getAttribute("data-relation")) === "before");
  assert.match(await pair(page).innerText(), /a happened before b\./);
  const rows = await pair(page)
    .locator("tbody tr")
    .evaluateAll((all) => all.map((row) => row.innerText.replaceAll(/\s+/g, " ")));
  assert.deepEqual(rows, ["A 1 = 1", "B 0 < 1", "C 0 = 0"]);

  const others = pair(page).getByLabel("Compare with");
  const [field, panel] = [await boxOf(others), await boxOf(pair(page))];
  assert.ok(field.x + field.width <= panel.x + panel.width, "the list of events stays in its panel");
  await others.selectOption("6");
  await eventually("concurrent", async () => (await pair(page).getAttribute("data-relation")) === "concurrent");

  await lab(page).focus();
  await page.keyboard.press("Escape");
  await button(page, "Find a concurrent pair with C(a) < C(b)").click();
  await eventually("a pair", async () => (await pair(page).getAttribute("data-relation")) === "concurrent");
  assert.match(await pair(page).innerText(), /C\([ab]\) = 1 < C\([ab]\) = 2, yet a and b are concurrent/);
});

pageTest("dragging between lanes of the diagram sends a message", { route: QUIET }, async ({ page }) => {
  await seek(page, 50);
  await openDiagram(page);
  const handles = page.locator("[data-handle]");
  await handles.first().waitFor({ state: "attached" });
  assert.equal(await handles.count(), 3);
  await drag(page, handles.nth(0), handles.nth(2));
  await eventually("a message from A to C", async () => (await messages(page).first().getAttribute("data-to")) === "C");
  assert.equal((await state(page)).time, 50);
});

pageTest("siblings in the cart are shown, and merge", { route: "#/clocks?scenario=cart" }, async ({ page }) => {
  await seek(page, 220);
  const carts = await tab(page, "Carts");
  await carts.getByText("sibling 2 of 2").waitFor();
  await seek(page, 280);
  await carts.getByRole("cell", { name: "bread eggs milk tea" }).waitFor();
});
