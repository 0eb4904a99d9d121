// Tests the examples that start from a blank diagram or from an exercise.
import { assert, pageTest, ready } from "./support/lib.mjs";
import { button, eventually, node, setUp } from "./support/lab.mjs";

pageTest("a lecturer draws two messages that cross, and plays them as an example", { route: "#/clocks" }, async ({ page }) => {
  await setUp(page);
  await button(page, "Start from blank").click();
  await button(page, "Done").click();
  await node(page, "A").dragTo(node(page, "B"));
  // These actions are in no step yet.
  await eventually("the address holds the run", () => page.url().includes("&run="));
  await page.reload();
  await page.getByText("Next: Message from A to B").waitFor();
  // A drag needs code that loads after the first frame.
  await ready(page);
  await node(page, "B").dragTo(node(page, "A"));
  await button(page, "Deliver it").click();
  await page.getByText("Next: Message from B to A").waitFor();
  await button(page, "Deliver it").click();
  await page.getByRole("textbox", { name: "Caption" }).fill("They have crossed.");
  await button(page, "Add a step").click();
  await page.getByRole("link", { name: "Play", exact: true }).click();
  await page.getByText("A receives timestamp").first().waitFor({ state: "attached" });
});

pageTest("in Set up, a drag between time lines sends a message, whose event can be named", { route: "#/clocks" }, async ({ page }) => {
  await setUp(page);
  await button(page, "Start from blank").click();
  // Hovering waits until the cards have stopped moving.
  await node(page, "B").hover();
  const [from, to] = await page.locator(".space-time .lifeline-head").evaluateAll((heads) => heads.map((head) => head.getBoundingClientRect().toJSON()));
  await page.mouse.move(from.x, from.y);
  await page.mouse.down();
  await page.mouse.move(to.x, to.y, { steps: 4 });
  await page.mouse.up();
  await page.getByRole("textbox", { name: "A: Event names" }).fill("order");
  await page.locator(".space-time").getByText("order", { exact: true }).waitFor();
  await button(page, "Done").click();
  await page.getByText("Next: Message from A to B").waitFor();
});

pageTest(
  "an exercise opens with numbers that can be changed, but not before a worksheet is answered",
  { route: "#/practice/elections?level=1&seed=0" },
  async ({ page, url }) => {
    await button(page, "Open as an example").click();
    await page
      .getByRole("list", { name: "Steps" })
      .getByText(/^Answer: /)
      .waitFor();
    await setUp(page);
    assert.match(await page.getByRole("textbox", { name: "n1: Log" }).inputValue(), /^1/);

    await page.goto(url("#/practice?kinds=elections:1&seed=1"));
    await button(page, "Show solution").waitFor();
    assert.equal(await button(page, "Open as an example").count(), 0);
  },
);
