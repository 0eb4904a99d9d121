import { assert, pageTest } from "./support/lib.mjs";
import {
  choose,
  another,
  boxOf,
  button,
  cuts,
  eventually,
  leaders,
  node,
  noDialog,
  oneLeader,
  seek,
  seekUntil,
  select,
  servers,
  state,
  status,
  tab,
  tool,
} from "./support/lab.mjs";

pageTest(
  "after the leader is killed another is elected, and the old leader restarts as a follower",
  { route: "#/raft?seed=42", quick: true },
  async ({ page }) => {
    const leader = await oneLeader(page);
    const bar = await select(page, leader.name);
    assert.equal(await node(page, leader.name).getAttribute("aria-pressed"), "true");
    await bar.getByRole("button", { name: "Kill", exact: true }).click();
    await status(page, leader.name, "crashed");
    assert.match(await node(page, leader.name).getAttribute("aria-label"), /crashed$/);
    assert.equal((await leaders(page)).length, 0);

    const next = await another(page, leader.name);
    assert.ok(next.epoch > leader.epoch, `term ${next.epoch} after ${leader.epoch}`);

    await choose(await select(page, leader.name), "Restart");
    await status(page, leader.name, "up");
    await seekUntil(page, "it follows", async () => {
      const back = (await servers(page)).find(({ name }) => name === leader.name);
      return back.role === "follower" && back.epoch === next.epoch;
    });
    assert.deepEqual(
      (await leaders(page)).map(({ name }) => name),
      [next.name],
    );
  },
);

pageTest("the kill tool kills and restarts with a click each", { route: "#/raft?seed=42", quick: true }, async ({ page }) => {
  await seek(page, 400);
  await tool(page, "Kill");
  for (const name of ["n2", "n5"]) {
    await node(page, name).click();
    await status(page, name, "crashed");
  }
  await page.getByText("Kill is still on. Press it again to stop.").waitFor({ state: "attached" });
  assert.equal(await button(page, "Kill nodes").getAttribute("aria-pressed"), "true");
  await node(page, "n2").click();
  await status(page, "n2", "up");
  assert.equal(await node(page, "n5").getAttribute("data-status"), "crashed");
});

pageTest("a paused leader is replaced, and steps down when it resumes", { route: "#/raft?seed=42", quick: true }, async ({ page }) => {
  const leader = await oneLeader(page);
  const bar = await select(page, leader.name);
  await choose(bar, "Pause node");
  await status(page, leader.name, "paused");
  assert.match(await node(page, leader.name).getAttribute("aria-label"), /paused$/);
  await another(page, leader.name);
  await choose(await select(page, leader.name), "Resume node");
  await status(page, leader.name, "up");
  await seekUntil(page, "it has stepped down", async () => {
    const found = await leaders(page);
    return found.length === 1 && found[0].name !== leader.name;
  });
});

pageTest("an isolated leader is replaced, and steps down when the partition heals", { route: "#/raft?seed=42", quick: true }, async ({ page }) => {
  const leader = await oneLeader(page);
  const bar = await select(page, leader.name);
  await choose(bar, "Isolate");
  await eventually("a cut", async () => (await cuts(page).count()) === 1);
  const next = await another(page, leader.name);
  assert.ok(next.epoch > leader.epoch);
  assert.equal((await leaders(page)).length, 2, "the old one cannot know");
  await button(page, "Heal the network").click();
  await seekUntil(page, "the old one steps down", async () => (await leaders(page)).length === 1);
});

pageTest("the inspector tables kill and restart nodes, cut and heal links, and drop messages", { route: "#/raft?seed=42", quick: true }, async ({ page }) => {
  await oneLeader(page);
  const inspect = await tab(page, "Inspect");
  await inspect.getByText("All nodes", { exact: true }).click();
  await inspect.getByRole("button", { name: "Kill n2", exact: true }).click();
  await status(page, "n2", "crashed");
  await inspect.getByRole("button", { name: "Restart n2", exact: true }).click();
  await status(page, "n2", "up");

  await inspect.getByText("Links", { exact: true }).click();
  await inspect.getByRole("button", { name: "Cut n1–n2", exact: true }).click();
  await eventually("a cut", async () => (await cuts(page).count()) === 1);
  await inspect.getByRole("button", { name: "Heal n1–n2", exact: true }).click();
  await eventually("no cut", async () => (await cuts(page).count()) === 0);

  await inspect.getByText("Messages in flight", { exact: true }).click();
  const drop = inspect.getByRole("button", { name: /^Drop / });
  await seekUntil(page, "a message on its way", async () => (await drop.count()) > 0, { step: 3 });
  const name = await drop.first().getAttribute("aria-label");
  await drop.first().click();
  await eventually(`${name} is gone`, async () => (await inspect.getByRole("button", { name, exact: true }).count()) === 0);
});

pageTest("a click near a message selects it, and Drop marks it as lost", { route: "#/raft?seed=42", quick: true }, async ({ page }) => {
  await oneLeader(page);
  const flying = page.locator('[data-message][data-fate="arrives"]');
  await seekUntil(page, "a message halfway", async () => (await flying.count()) > 0, { step: 7 });
  const box = await boxOf(flying.last());
  await page.mouse.click(box.x + box.width / 2 + 4, box.y + box.height / 2);
  await page.getByRole("button", { name: "Drop", exact: true }).first().click();
  await eventually("it will be lost", async () => (await page.locator('[data-message][data-fate="lost"]').count()) > 0);
});

pageTest("the clock dialog sets an offset and rejects a value that is not a number", { route: "#/raft?seed=42", quick: true }, async ({ page }) => {
  await seek(page, 300);
  const bar = await select(page, "n3");
  const form = page.getByRole("dialog", { name: "Set the clock" });
  await choose(bar, "Set clock…");
  await form.getByLabel("Offset (ms)").fill("soon");
  await form.getByRole("button", { name: "Set the clock" }).click();
  await form
    .getByRole("alert")
    .getByText(/soon.*offset.*number/)
    .waitFor();
  await form.getByLabel("Offset (ms)").fill("12.5");
  await form.getByRole("button", { name: "Set the clock" }).click();
  await noDialog(page);
  await (await tab(page, "Inspect")).getByText(/offset 12\.5 ms/).waitFor();
  assert.equal((await state(page)).running, false);
});

pageTest("switching a rule off takes the ticks away, and points to the search", { route: "#/raft?seed=42", still: true }, async ({ page }) => {
  const hint = page.getByText("No guarantee has been violated yet.");
  const rule = page.getByRole("switch", { name: "One vote per term" });
  const checks = page.getByRole("region", { name: "Checks", exact: true });
  await rule.uncheck();
  await hint.waitFor();
  assert.doesNotMatch(await checks.innerText(), /✔|What it guarantees/);
  await rule.check();
  await hint.waitFor({ state: "detached" });
  assert.match(await checks.innerText(), /What it guarantees.*✔/s);
});

pageTest("turning to vector clocks puts the kill tool away, and explains their numbers", { route: "#/raft?seed=42" }, async ({ page }) => {
  await tool(page, "Kill");
  await page.getByRole("button", { name: "Vector clocks" }).click();
  await page.getByText("one event count per node,").waitFor({ state: "attached" });
  assert.equal(await page.locator("[data-entry]").count(), 5);
  assert.equal(await page.getByRole("button", { name: "Kill nodes" }).getAttribute("aria-pressed"), "false");
});

pageTest("a stalled disk shows on the node, and a wiped disk comes with a warning beside the guarantees", { route: "#/raft?seed=42" }, async ({ page }) => {
  const { name } = await oneLeader(page);
  const bar = await select(page, name);
  await choose(bar, "Stall disk");
  await eventually("the disk has stalled", async () => /disk stalled$/.test(await node(page, name).getAttribute("aria-label")));
  await status(page, name, "up");
  await choose(await select(page, name), "Unstall disk");
  await eventually("the disk works", async () => /up$/.test(await node(page, name).getAttribute("aria-label")));
  await choose(await select(page, name), "Wipe disk");
  await status(page, name, "crashed");
  await (await tab(page, "Break it")).getByRole("note", { name: "Broken assumption" }).getByText("lost its disk").waitFor();
  await button(page, "Broken assumption").click();
  await page.locator(".causes").getByRole("note").getByText("lost its disk").waitFor();
});

pageTest("wiping the last copy of acknowledged data is reported immediately, with its cause", { route: "#/split-brain?seed=1" }, async ({ page }) => {
  await seek(page, 3000);
  const bar = await select(page, "bank");
  await choose(bar, "Wipe disk");
  await page
    .getByRole("alert")
    .getByText(/is violated: .* Cause: .*disk/)
    .waitFor();
  await (await tab(page, "Break it")).locator('[data-verdict="violated"] [data-cause="assumption"]').first().waitFor();
  await button(await select(page, "bank"), "Restart").click();
  await button(page.locator('[data-status-state="violated"]'), "Earlier violation").click();
  await page.getByRole("heading", { name: /^Why is .* violated\?$/ }).waitFor();
});
