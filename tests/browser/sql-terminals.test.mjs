import { assert, pageTest } from "./support/lib.mjs";
import { eventually, seek, seekUntil, tab } from "./support/lab.mjs";

const terminal = (page, name) => page.getByRole("region", { name: `Terminal on ${name}` });
const lines = (page, name) => terminal(page, name).getByRole("log").locator("li").allInnerTexts();
const type = async (page, name, line) => {
  const field = terminal(page, name).getByRole("textbox", { name: `Command for ${name}` });
  await field.fill(line);
  await field.press("Enter");
};
const answered = (page, name, wanted) =>
  seekUntil(page, `${name} is told ${wanted}`, async () => (await lines(page, name)).at(-1)?.includes(wanted), { step: 20, most: 1_000 });

// Reproduces Berenson's P4 manually. The lab opens on its terminals.
pageTest(
  "transactions typed in two terminals cause a lost update under read committed",
  { route: "#/acid?rate=0&isolation=read-committed" },
  async ({ page }) => {
    await seek(page, 20);
    await page.getByRole("tab", { name: "Inspect" }).click();
    for (const name of ["Client 1", "Client 2"]) {
      await type(page, name, "read alice");
      await answered(page, name, "100");
    }
    for (const [name, line] of [
      ["Client 1", "write alice 130"],
      ["Client 1", "commit"],
      ["Client 2", "write alice 120"],
      ["Client 2", "commit"],
    ]) {
      await type(page, name, line);
      await answered(page, name, line === "commit" ? "committed" : line.split(" ").at(-1));
    }
    const phenomena = await tab(page, "Phenomena");
    assert.match(await phenomena.innerText(), /Lost update/i);
  },
);

pageTest("a terminal rejects an unknown command and runs a suggested one", { route: "#/acid?rate=0" }, async ({ page }) => {
  await seek(page, 20);
  await page.getByRole("tab", { name: "Inspect" }).click();
  await type(page, "Client 2", "dance");
  await page.getByText("dance isn't a command here").waitFor();
  assert.deepEqual(await lines(page, "Client 2"), []);
  await terminal(page, "Client 2").getByRole("button", { name: "sum", exact: true }).click();
  await eventually("it is typed", async () => (await lines(page, "Client 2")).length === 1);
  await answered(page, "Client 2", "€");
});
