// Tests "Try to break it" in a module's lab, which must agree with `netsplit test`.
import { mkdtempSync, readFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { DOWNLOADS, THOROUGH, assert, axe } from "../support/lib.mjs";
import { eventually, state, unfreezeTime } from "../support/lab.mjs";
import { dropModule, hostileModule, moduleTest, sampleModule } from "../support/modules.mjs";
import { native } from "../support/native.mjs";

const route = "#/lessons";
const region = (page) => page.getByRole("region", { name: "Search for a violation", exact: true });
const press = (page, name) => region(page).getByRole("button", { name, exact: true }).click();

// Waits for this verdict, and returns the run's digest.
const digestOf = (page, verdict) => region(page).locator(`[data-test-verdict="${verdict}"]`).getAttribute("data-test-digest");

// Runs the command that the card shows, which exits with an error unless the program passes.
async function sameTest(page, module, ...more) {
  const [, command] = (await region(page).textContent()).match(/netsplit (test .+? --bin)/);
  try {
    return native(...command.split(" "), module, ...more);
  } catch (error) {
    return JSON.parse(error.stdout);
  }
}

if (THOROUGH)
  moduleTest(
    "a failure is the command line's, plays on the stage, and is tried on the next build",
    { route, chromium: DOWNLOADS, still: true },
    async ({ page }) => {
      const [naive, file] = [sampleModule("broadcast-naive"), join(mkdtempSync(join(tmpdir(), "netsplit-")), "failure.json")];
      await dropModule(page, naive, "node-3c.wasm");
      await press(page, "Try to break it");
      const digest = await digestOf(page, "violation");
      const expected = await sameTest(page, naive, "--output", file);
      assert.equal(digest, expected.digest);
      assert.deepEqual(await axe(page), []);

      const download = page.waitForEvent("download");
      await press(page, "Save the failure");
      assert.equal(readFileSync(await (await download).path(), "utf8"), readFileSync(file, "utf8"));

      await region(page).getByRole("list", { name: "Steps" }).getByRole("button").last().click();
      await eventually("the step is shown", async () => Math.abs((await state(page)).time - expected.failure.story.at(-1).at_us / 1000) < 1);
      await press(page, "Skip to the end");
      await page.locator('[data-status-state="violated"]').waitFor();
      assert.equal(native("run", expected.link, "--bin", naive).digest, (await state(page)).digest);
      assert.throws(() => native("run", expected.link), /Add `--bin/);
      assert.throws(() => native("run", expected.link, "--bin", sampleModule("broadcast")), /another build/);

      await page.reload();
      await press(page, "Try the saved failure");
      await region(page).getByText("The saved failure still occurs").waitFor();
      await dropModule(page, sampleModule("broadcast"), "node-3c.wasm");
      await region(page).getByText("is fixed in this build").waitFor();
      await press(page, "Close the search");
      await dropModule(page, file);
      await region(page).getByText("is fixed in this build").waitFor();
    },
  );

if (THOROUGH)
  moduleTest("after a pass, a finding beyond the challenge is the command line's, and can be shown", { route, still: true }, async ({ page }) => {
    const naive = sampleModule("broadcast-naive");
    await dropModule(page, naive, "node-3b.wasm");
    await press(page, "Try to break it");
    await digestOf(page, "pass");
    const [, command] = (await region(page).textContent()).match(/netsplit (test .+? --bin)/);
    // This throws unless the exit code is 0.
    const { finding } = native(...command.split(" "), naive).beyond;
    await region(page).getByText(`Beyond the challenge: Netsplit also tried network partitions, and a run failed. ${finding.message}`).first().waitFor();
    await press(page, "Show how it fails");
    await digestOf(page, "violation");
    await region(page).getByText("more than challenge 3b demands").waitFor();
  });

const withoutWorkers = (page) => page.addInitScript(() => delete globalThis.Worker);

moduleTest("without workers, a pass with other options has the command line's digest", { route, before: withoutWorkers, still: true }, async ({ page }) => {
  const echo = sampleModule("echo");
  await dropModule(page, echo);
  await region(page).getByText("Test options").click();
  await region(page).getByRole("checkbox", { name: "Crashes" }).check();
  await region(page).getByRole("textbox", { name: "Seed" }).fill("7");
  await press(page, "Search");
  const digest = await digestOf(page, "pass");
  const expected = await sameTest(page, echo);
  assert.deepEqual([expected.digest, expected.options.nemeses, expected.seed - expected.runs], [digest, ["kill"], 6]);
  await region(page).getByText("more than challenge 1 demands").waitFor();
});

if (THOROUGH)
  moduleTest("a crash names the node and its last input, and replays", { route, still: true }, async ({ page }) => {
    await dropModule(page, hostileModule("panic"), "echo.wasm");
    await press(page, "Try to break it");
    const digest = await digestOf(page, "error");
    assert.match(await region(page).innerText(), /n0.+"type":"echo".+index out of range/s);
    await unfreezeTime(page);
    await eventually("the stage reaches the crash", async () => (await state(page)).digest === digest);
  });

if (THOROUGH)
  moduleTest("Cancel ends the worker", { route, still: true }, async ({ page }) => {
    await dropModule(page, sampleModule("unique-ids"));
    await press(page, "Try to break it");
    await region(page).getByText("the clients are sending requests").waitFor();
    assert.equal(page.workers().length, 1);
    await press(page, "Cancel");
    await region(page).getByText("You stopped the test").waitFor();
    await eventually("no worker is left", () => page.workers().length === 0);
  });
