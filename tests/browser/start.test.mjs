// Tests the Start panel, and that the page remembers the reader's tab. tests/labs/start.rs takes every lab's invitations.
import { asNewcomer, sample } from "./support/browser.mjs";
import { assert, axe, pageTest, ready } from "./support/lib.mjs";
import { boxOf, button, eventually, go, nodes, stage } from "./support/lab.mjs";
import { native } from "./support/native.mjs";

const selectedTab = (page) => page.getByRole("tablist", { name: "Panels" }).getByRole("tab", { selected: true }).textContent();
const crashed = async (page) => (await nodes(page)).filter(({ status }) => status === "crashed").length;

const PHONE = { width: 390, height: 664 };
const INVITATIONS = [
  ["Kill the leader", "The others elected a new leader.", 1],
  ["Kill two more servers", "Two of five aren't a majority.", 3],
  ["Restart one server", "Three of five are enough to go on.", 2],
];

for (const [name, size, selector] of [
  ["a laptop", "laptop", ".start"],
  ["a phone", PHONE, ".start-line"],
]) {
  pageTest(`on ${name}, a newcomer takes Raft's invitations with one key`, { route: "#/raft", size, before: asNewcomer }, async ({ page }) => {
    const start = page.locator(selector);
    await start.getByText("Keep data safe when servers crash").waitFor();
    const room = await boxOf(stage(page));
    await button(page, "Kill the leader").focus();
    for (const [label, outcome, down] of INVITATIONS) {
      assert.equal(await page.locator(":focus").textContent(), label);
      await page.keyboard.press("Enter");
      await start.getByText(outcome).waitFor();
      assert.equal(await crashed(page), down, label);
      assert.deepEqual(await boxOf(stage(page)), room, label);
    }
    assert.deepEqual(await axe(page, { within: [selector] }), []);
    await page.keyboard.press("Enter");
    await page.waitForURL(/#\/lesson\//);
  });
}

pageTest(
  "on a phone, the story is told from the start, and an outcome is shown whole",
  { route: "#/paxos", size: PHONE, before: asNewcomer },
  async ({ page }) => {
    await page.locator("[data-sentence]").waitFor();
    await button(page, "Propose a different value").click();
    const outcome = await boxOf(page.locator(".start-line").getByText(/The proposer had to adopt .* has accepted “debit 500”/));
    assert.ok(outcome.y + outcome.height <= (await boxOf(button(page, "Play"))).y);
    await button(page, "Play").click();
    await page.locator("[data-sentence]").waitFor();
  },
);

pageTest(
  "on a phone, the lab's purpose follows its opening, and makes way for the reader's request",
  { route: "#/raft", size: PHONE, before: asNewcomer },
  async ({ page }) => {
    await page.locator("[data-sentence]").waitFor();
    const room = await boxOf(stage(page));
    const purpose = page.locator(".start-line").getByText(/With Raft, five servers keep one log/);
    await eventually("the opening has been told", () => purpose.isVisible());
    assert.deepEqual(await boxOf(stage(page)), room);
    await button(page, /^Write/)
      .first()
      .click();
    await purpose.waitFor({ state: "detached" });
  },
);

pageTest(
  "a link to a scene opens on Break it, and a chosen tab outlasts the lab",
  { route: "#/raft?scenario=split-vote", before: asNewcomer },
  async ({ page }) => {
    assert.equal(await selectedTab(page), "Break it");
    await page.getByRole("tab", { name: "Start" }).click();
    await button(page, "Start from the beginning").click();
    await button(page, "Kill the leader").waitFor();

    await page.getByRole("tab", { name: "Story" }).click();
    await go(page, new URL("#/isr", page.url()).href);
    assert.equal(await selectedTab(page), "Story");
    await page.reload();
    await ready(page);
    assert.equal(await selectedTab(page), "Story");
  },
);

pageTest("a run with other settings leads to its product's tour, and back", { route: "#/raft?like=etcd&servers=3", before: asNewcomer }, async ({ page }) => {
  const start = page.locator(".start");
  const own = (await nodes(page)).length;
  await page.getByRole("tab", { name: "Start" }).click();
  await button(page, "Start from the beginning").waitFor();
  assert.doesNotMatch(await start.textContent(), /five/);

  await button(page, "Start from the beginning").click();
  await start.getByText("five servers").waitFor();
  await button(page, "Kill the leader").click();
  await start.getByText("The others elected a new leader.").waitFor();
  await start.getByText("The run jumped to").waitFor();
  await page.getByText("Modelled on etcd").waitFor();
  assert.equal((await nodes(page)).length, own + 2);

  await button(page, "Back to your own run").click();
  await button(page, "Start from the beginning").waitFor();
  assert.equal((await nodes(page)).length, own);
});

const CONTROLS_MAX = 32;
const CONTROL = ":is(a[href], button, input, select, textarea, summary):visible";

for (const { id } of sample(native("list"), 12, 4)) {
  pageTest(`${id} opens with at most ${CONTROLS_MAX} controls`, { route: `#/${id}`, still: true, before: asNewcomer }, async ({ page }) => {
    await page.locator(".start button").first().waitFor();
    const controls = await page.locator(CONTROL).allTextContents();
    assert.ok(controls.length <= CONTROLS_MAX, controls.join(", "));
  });
}
