// Tests the pages in examples/, built the way a user would build them.
import { execSync } from "node:child_process";
import { mkdtempSync, readdirSync, rmSync, writeFileSync } from "node:fs";
import { homedir, tmpdir } from "node:os";
import { delimiter, join } from "node:path";
import { test } from "node:test";
import { fileURLToPath } from "node:url";
import { THOROUGH, assert, axe, exampleTest } from "./support/lib.mjs";
import { eventually } from "./support/lab.mjs";
import { pack } from "../../xtask/scripts/pack.mjs";

const folder = (name) => fileURLToPath(new URL(`../../examples/${name}`, import.meta.url));
// `cargo xtask setup` installs tools here, outside the usual PATH.
const tools = join(process.env.CARGO_HOME ?? join(homedir(), ".cargo"), "netsplit-tools", "bin");
const env = { ...process.env, PATH: `${process.env.PATH}${delimiter}${tools}` };
// On Windows, only a shell can start npm.
const run = (command, cwd) => execSync(command, { cwd, env, stdio: ["ignore", "pipe", "pipe"], encoding: "utf8" });
const packed = pack();

const state = (page, id) => page.evaluate((id) => document.getElementById(id).state, id);
async function inView(page, id) {
  await page.locator(`#${id}`).scrollIntoViewIfNeeded();
  return eventually(`${id} runs`, () => state(page, id));
}
const ask = (page, id, line) =>
  page.evaluate(
    ([id, line]) =>
      document
        .getElementById(id)
        .input(line)
        .then(() => ""),
    [id, line],
  );

exampleTest("the plain HTML tutorial runs its four labs, and its action links work", "tutorial/", {}, async ({ page }) => {
  assert.equal((await inView(page, "leader")).lab, "raft");
  // Kill three leaders in turn. The remaining two of five servers are not a majority.
  for (const [i, word] of ["kill the leader", "once more", "one more"].entries()) {
    await ask(page, "leader", `seek ${(i + 1) * 1_500}`);
    await page.getByRole("button", { name: word, exact: true }).click();
    await eventually(`${i + 1} are dead`, async () => (await page.locator("#leader [data-status=crashed]").count()) === i + 1);
  }
  await ask(page, "leader", "seek 9000");
  assert.equal(await page.locator("#leader [data-role=leader][data-status=up]").count(), 0, "no majority, no leader");
  await inView(page, "minority");
  await ask(page, "minority", "seek 1000");
  await page.getByRole("button", { name: "Cut it off" }).click();
  await eventually("it is cut off", async () => (await page.locator("#minority [data-cut]").count()) === 1);
  await ask(page, "minority", "seek 3000");
  assert.equal(await page.locator("#minority [data-role=leader]").count(), 2, "the old one does not know of the new one");
  assert.equal((await inView(page, "blocks")).lab, "two-phase-commit");
  assert.equal((await inView(page, "rumour")).lab, "gossip");
  assert.deepEqual(await axe(page), []);
});

if (THOROUGH)
  exampleTest(
    "the React example builds and controls its lab",
    "react/dist/",
    {
      before: () => {
        // Always reinstall, because the package has just been rebuilt.
        run("npm ci --prefer-offline --no-audit --no-fund --ignore-scripts", folder("react"));
        run("npm run build", folder("react"));
      },
    },
    async ({ page }) => {
      const lab = page.locator("netsplit-lab");
      await lab.locator("[data-node=n5]").waitFor();
      await eventually("the table follows the story", async () => (await page.getByRole("listitem").count()) > 0);
      // Type the value, because in Firefox React doesn't notice Playwright's `fill`.
      await page.getByLabel("Servers:").press("ControlOrMeta+a");
      await page.keyboard.type("3");
      await lab.locator("[data-node=n5]").waitFor({ state: "detached" });
      await page.evaluate(() => document.querySelector("netsplit-lab").seek(1_000));
      await page.getByRole("button", { name: "Kill the leader" }).click();
      await lab.locator("[data-status=crashed]").waitFor();
    },
  );

if (THOROUGH)
  test("the copy command of the package replaces its own files and leaves other files alone", () => {
    const site = mkdtempSync(join(tmpdir(), "netsplit-site-"));
    const copy = (to) => run(`node "${join(packed, "copy.mjs")}" ${to}`, site);
    try {
      writeFileSync(join(site, "index.html"), "theirs");
      assert.throws(() => copy("."), /has other files in it\. Name a folder of its own: npx netsplit netsplit/);
      assert.deepEqual(readdirSync(site), ["index.html"]);
      copy("netsplit");
      for (const file of ["boot-0123456789abcdef.js", "lesson.md"]) writeFileSync(join(site, "netsplit", file), "");
      copy("netsplit");
      assert.deepEqual(readdirSync(join(site, "netsplit")).sort(), [...readdirSync(join(packed, "netsplit")), "lesson.md"].sort());
    } finally {
      rmSync(site, { recursive: true });
    }
  });

if (THOROUGH)
  exampleTest(
    "the mdBook example builds, and its element and iframe show a lab",
    "mdbook/book/majority.html",
    { before: () => run("mdbook build", folder("mdbook")) },
    async ({ page }) => {
      await inView(page, "leader");
      await ask(page, "leader", "seek 1000");
      await page.getByRole("button", { name: "kill the leader" }).click();
      await page.locator("#leader [data-status=crashed]").waitFor();
      await page.locator("iframe").scrollIntoViewIfNeeded();
      await page.frameLocator("iframe").locator("[data-node=n1]").waitFor();
    },
  );

exampleTest("the gallery links to the guide and to all five examples", "", {}, async ({ page }) => {
  assert.deepEqual(await page.getByRole("link").evaluateAll((links) => links.map((link) => link.getAttribute("href"))), [
    "../guides/embedding.html",
    "raft-essay/",
    "data-centres/",
    "tutorial/",
    "react/dist/",
    "mdbook/book/",
  ]);
});
