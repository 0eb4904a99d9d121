// Tests examples/raft-essay and examples/data-centres, which use most of what docs/embedding.md offers an author.
import { assert, exampleTest } from "./support/lib.mjs";
import { eventually } from "./support/lab.mjs";

exampleTest("every figure of the Raft essay starts, and its text names and controls the figures' nodes", "raft-essay/", { still: true }, async ({ page }) => {
  const figures = await page.locator("netsplit-lab").all();
  assert.ok(figures.length >= 10);
  for (const figure of figures) {
    const id = await figure.getAttribute("id");
    await figure.scrollIntoViewIfNeeded();
    await eventually(`${id} starts`, () => figure.evaluate((lab) => lab.state));
    const narration = page.locator(`section:has(#${id}) .narration`);
    const isNarrated = (await narration.count()) > 0;
    const showOriginal = narration.getByRole("button", { name: "Show the original" });
    assert.equal(await showOriginal.count(), 0, id);
    // Unlike a click, `input` reports an action that isn't possible.
    await figure.evaluate(async (lab) => {
      await lab.seek(200);
      for (const link of document.querySelectorAll(`figcaption [data-netsplit="${lab.id}"][data-do]`)) {
        for (const action of link.dataset.do.split("; ")) await lab.input(action);
      }
      await lab.pause();
    });
    if (isNarrated) {
      await narration.locator(".original").waitFor({ state: "hidden" });
      await showOriginal.click();
      await narration.locator(".original").waitFor();
    }
    const names = (await figure.getAttribute("names")).split(" ");
    for (const name of await page.locator(`span[data-netsplit="${id}"]`).allTextContents()) assert.ok(names.includes(name), `${id} has ${name}`);
  }
  await page.getByRole("button", { name: "Crash both" }).click();
  await eventually("both followers have crashed", async () => (await page.locator("#commit [data-status=crashed]").count()) === 2);
});

exampleTest(
  "every figure of the data centre essay starts, and a third site lets the cluster survive Frankfurt",
  "data-centres/",
  { still: true },
  async ({ page }) => {
    const figures = await page.locator("netsplit-lab").all();
    assert.ok(figures.length >= 6);
    for (const figure of figures) {
      await figure.scrollIntoViewIfNeeded();
      await eventually(`${await figure.getAttribute("id")} starts`, () => figure.evaluate((lab) => lab.state));
    }
    const figure = page.locator("#three-sites");
    const press = (name) => page.locator("figure:has(#three-sites) figcaption").getByRole("button", { name }).click();
    const crashed = (count) => eventually(`${count} servers are down`, async () => (await figure.locator("[data-status=crashed]").count()) === count);
    const says = (status) => eventually(`the status matches ${status}`, () => figure.getByText(status).count());
    await press("Take Frankfurt down");
    await crashed(3);
    await says(/Unavailable/);
    await press("Move n3 to Paris");
    await crashed(0);
    await press("Take Frankfurt down");
    await crashed(2);
    await figure.evaluate((lab) => lab.seek(2000));
    await says(/With 3 of 5 servers/);
  },
);

exampleTest("in the data centre essay, a write after start over takes as long as the text says", "data-centres/", { still: true }, async ({ page }) => {
  const figure = page.locator("#remote-write");
  await figure.scrollIntoViewIfNeeded();
  await eventually("it starts", () => figure.evaluate((lab) => lab.state));
  const isSavedAt = async (ms) => {
    await figure.evaluate((lab, ms) => lab.seek(ms), ms);
    return (await figure.getByText(/Saved/).count()) > 0;
  };
  await figure.evaluate(async (lab) => {
    await lab.input("start over");
    await lab.input("c1 write to=n1 key=x value=1");
  });
  await eventually("it is saved after 13 ms", () => isSavedAt(13));
  await eventually("it isn't saved after 11 ms", async () => !(await isSavedAt(11)));
});

for (const touch of [true, false]) {
  const name = touch ? "on a touch screen, a figure waits while its page scrolls" : "with a mouse, a figure plays on while its page scrolls";
  exampleTest(name, "raft-essay/", { size: "phone", touch, chromium: "it needs a coarse pointer" }, async ({ page }) => {
    const figure = page.locator("#heartbeat");
    const heights = await page.locator("figure").evaluateAll((all) => all.map((one) => one.offsetHeight));
    assert.ok(Math.max(...heights) <= 570, `each figure and its buttons leave room for text on a phone: ${heights}`);
    const time = () => figure.evaluate((lab) => lab.time);
    await figure.scrollIntoViewIfNeeded();
    await eventually("it plays", async () => (await time()) > 0);
    const [before, after] = await figure.evaluate(async (lab) => {
      // On a busy machine, real scroll events could be far enough apart to count as a pause.
      const scrolls = setInterval(() => dispatchEvent(new Event("scroll")), 10);
      const timeAfter = async (frames) => {
        for (let i = 0; i < frames; i++) await new Promise(requestAnimationFrame);
        return lab.time;
      };
      const times = [await timeAfter(2), await timeAfter(5)];
      clearInterval(scrolls);
      return times;
    });
    assert.equal(after === before, touch);
    await eventually("it plays on", async () => (await time()) > after);
  });
}
