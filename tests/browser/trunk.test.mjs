// Tests the page that Trunk builds, which is what a Yew developer gets from `trunk serve`.
import { existsSync } from "node:fs";
import { test } from "node:test";
import { fileURLToPath } from "node:url";
import { LIMIT, assert, launch, newPage, open, serve } from "./support/lib.mjs";
import { button, eventually, go, oneLeader, seek, state } from "./support/lab.mjs";
import { native } from "./support/native.mjs";
import { download } from "./support/homework.mjs";
import { SAVE, onDisk } from "./support/saved-file.mjs";

const FOLDER = fileURLToPath(new URL("../../target/trunk-page", import.meta.url));

test("a lab runs in the page that Trunk builds", { timeout: LIMIT }, async () => {
  assert.ok(existsSync(FOLDER), "Trunk hasn't built the page yet. `cargo xtask test --only browser` does that.");
  const server = await serve({ dist: () => FOLDER });
  const browser = await launch();
  try {
    const { page, problems } = await newPage(browser);
    await open(page, server.url);
    await page.getByRole("heading", { name: "Foundations" }).waitFor();
    assert.equal(await page.getByRole("link", { name: "An essay with live figures" }).count(), 0, "this build has no essay");
    await go(page, `${server.url}/#/raft?seed=7`);
    const { time } = await state(page);
    await eventually("time passes", async () => (await state(page)).time > time);
    await oneLeader(page);
    const { events, digest } = await seek(page, 3_000);
    const run = native("run", "raft", "--seed", "7", "--until", "3000ms");
    assert.deepEqual([events, digest], [run.events, run.digest]);
    await button(page, "Share this moment").click();
    await open(page, onDisk((await download(page, SAVE)).buffer));
    await eventually("the saved file shows the same moment", async () => (await state(page)).digest === digest);
    await page.goto(`${server.url}/chapters/raft.html`);
    await page.locator("#figure-1").getByRole("img").waitFor();
    assert.deepEqual(problems, [], "the page complained");
  } finally {
    await browser.close();
    await server.close();
  }
});
