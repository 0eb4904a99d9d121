// Tests files that are dropped on the page, and the mistakes in examples that only the page can show.
import { readFileSync } from "node:fs";
import { assert, pageTest } from "./support/lib.mjs";
import { button, enter, eventually, servers, setUp } from "./support/lab.mjs";
import { dropInPage } from "./support/modules.mjs";

const drop = (page, path, name) => page.evaluate(dropInPage, [readFileSync(new URL(`../cases/${path}`, import.meta.url)).toString("base64"), name]);

pageTest("a dropped scenario file plays, and an example in an old encoding is refused", { route: "#/gossip" }, async ({ page }) => {
  await drop(page, "files/bom-scenario.json", "run.json");
  await page.getByText("The leader dies").first().waitFor();
  await eventually("three servers", async () => (await servers(page)).length === 3);
  await drop(page, "files/windows-1252.md", "old.md");
  await page
    .getByText(/old\.md.*Line 9 .*save it as UTF-8/)
    .first()
    .waitFor();
  assert.doesNotMatch(page.url(), /edit/);
});

pageTest("removing a node that a step needs names the step and the node", { route: "#/raft" }, async ({ page }) => {
  await drop(page, "examples/leader-crash.md", "crash.markdown");
  await page.getByRole("list", { name: "Steps" }).getByText("The network splits.").waitFor();
  await button(page, "Edit as text").click();
  const text = page.getByRole("textbox", { name: "Text of the example" });
  await text.fill((await text.inputValue()).replace("servers=3", "servers=4").replace("n2 name", "n4 name").replace("cut n2 | n3", "kill n4"));
  await button(page, "Edit as text").click();
  await setUp(page);
  await enter(page.getByRole("region", { name: "Set up" }).getByRole("spinbutton").first(), "3");
  await page.getByRole("list", { name: "Mistakes" }).getByText("Step 3 needs Oslo").waitFor();
});
