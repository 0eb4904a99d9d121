// Tests that sharing, undoing, reloading and starting other examples lose none of an author's work.
import { THOROUGH, assert, axe, open, pageTest } from "./support/lib.mjs";
import { addStep, field, steps } from "./support/example.mjs";
import { alert, button, dialog, eventually, fromMenu, go, noDialog, seek, select, setUp, stage, status } from "./support/lab.mjs";

const LAB = "#/raft?seed=7&servers=3&clients=0&at=0";
const kept = (page) => page.getByRole("list", { name: "Your examples" }).getByRole("listitem");
const link = (page, name) => page.getByRole("link", { name: `Continue “${name}”` });
const resume = async (page, name) => go(page, await link(page, name).evaluate((link) => link.href));
const undo = (page) => button(page.getByRole("region", { name: "Your example" }), "Undo").click();
const asksBeforeUnloading = (page) => page.evaluate(() => !dispatchEvent(new Event("beforeunload", { cancelable: true })));
const textIn = (address) => address.match(/text=([\w-]+)/)?.[1];

async function begin(page, caption) {
  await fromMenu(page, "Add a step");
  await addStep(page, caption);
  // The address is written only now and then, so it might still hold the caption that is being typed.
  await page.waitForURL(({ hash }) => hash.includes("draft=") && !hash.includes("caption="));
}

async function startFromBlank(page) {
  await setUp(page);
  await button(page, "Start from blank").click();
}

async function kill(page, name) {
  await button(await select(page, name), "Kill").click();
  await status(page, name, "crashed");
}

pageTest("after a correction in Set up, the author goes on from the last step, and a new run is marked", { route: LAB, still: true }, async ({ page }) => {
  await begin(page, "All are up.");
  await seek(page, 100);
  await kill(page, "n1");
  await addStep(page, "One is down.");
  await setUp(page);
  await field(page, "n3: Name").fill("Oslo");
  await status(page, "n1", "up");
  await button(page, "Done").click();
  await status(page, "n1", "crashed");

  await steps(page).first().getByRole("button").click();
  await status(page, "n1", "up");
  await kill(page, "n2");
  await addStep(page, "Another is down instead.");
  assert.deepEqual(await steps(page).filter({ hasText: "New run" }).locator("b").allInnerTexts(), ["3"]);
});

pageTest("every Undo takes back actions, steps and the set-up in order, and the undone text is kept", { route: LAB, still: true }, async ({ page }) => {
  await setUp(page);
  await field(page, "n3: Name").fill("Oslo");
  await button(page, "Done").click();
  await addStep(page, "All are up.");
  await kill(page, "n1");
  await addStep(page, "One is down.");
  await kill(page, "n2");
  await undo(page);
  await status(page, "n2", "up");
  assert.equal(await steps(page).count(), 2);

  // Visiting a step replaces the run, and with it the player's own history.
  await steps(page).first().getByRole("button").click();
  await status(page, "n1", "up");
  await fromMenu(page, "Undo");
  await status(page, "n1", "crashed");
  assert.equal(await steps(page).count(), 1);
  await page.keyboard.press("Control+z");
  await status(page, "n1", "up");
  assert.equal(await steps(page).count(), 1);
  await undo(page);
  assert.equal(await steps(page).count(), 0);
  const renamed = stage(page).getByText("Oslo", { exact: true });
  assert.equal(await renamed.count(), 1);
  await undo(page);
  await renamed.waitFor({ state: "detached" });

  await button(page, "Your examples").click();
  await page.getByText("Versions before Undo").click();
  await resume(page, "All are up.");
  await steps(page).getByText("One is down.").waitFor();
});

pageTest("Share carries the steps, and what is in no step survives playing the example", { route: LAB, still: true }, async ({ page }) => {
  await begin(page, "All are up.");
  await kill(page, "n1");
  await field(page, "Caption").fill("Half a thou");
  const play = await page.getByRole("link", { name: "Play", exact: true }).evaluate((link) => link.href);
  await button(page, "Share this moment").click();
  assert.equal(await field(page, "Link to the example").inputValue(), play);
  assert.match(
    await dialog(page, "Share this example").innerText(),
    /latest actions aren't in a step.*latest caption isn't in a step.*Scan to open this example/s,
  );
  assert.deepEqual(await axe(page, { within: ["dialog"] }), []);
  if (THOROUGH) {
    await button(page, "Embed…").click();
    assert.equal(textIn(await field(page, "HTML code").inputValue()), textIn(play));
    await page.frameLocator("dialog iframe").getByText("All are up.").first().waitFor();
  }

  await go(page, play);
  await button(page, "Share this moment").click();
  assert.equal(await field(page, "Link to the example").inputValue(), play);
  await page.keyboard.press("Escape");
  await noDialog(page);
  await page.getByRole("link", { name: "Edit" }).click();
  assert.equal(await field(page, "Caption").inputValue(), "Half a thou");
  await status(page, "n1", "crashed");
});

pageTest("a half-made question survives leaving the page, and Undo asks before it drops one", { route: LAB, still: true }, async ({ page, url }) => {
  await begin(page, "All are up.");
  await steps(page).getByRole("button").click();
  await button(page, "Make it a question").click();
  await field(page, "Choice 1").fill("Yes");
  await page.waitForURL(/unfinished=/);
  await go(page, url("#/nothing"));
  await page.goBack();
  assert.equal(await field(page, "Choice 1").inputValue(), "Yes");

  await field(page, "Text of step 1").fill("Are all up?");
  await go(page, url(LAB));
  await fromMenu(page, "Your examples");
  await resume(page, "All are up.");
  assert.equal(await field(page, "Text of step 1").inputValue(), "Are all up?");
  page.once("dialog", (question) => question.dismiss());
  await undo(page);
  await field(page, "Choice 2").fill("No");
  await steps(page).getByText("Question", { exact: true }).waitFor();
  await page.waitForURL(({ hash }) => !hash.includes("unfinished="));
});

pageTest("a value that Set up refuses stays in its field until it is corrected or undone", { route: LAB, still: true }, async ({ page }) => {
  const term = field(page, "n1: Current term");
  const assertKept = async () => assert.deepEqual([await term.inputValue(), await term.getAttribute("aria-invalid")], ["three", "true"]);
  await setUp(page);
  await term.fill("three");
  await page.waitForURL(/unfinished=/);
  await page.reload();
  await assertKept();
  await page.getByRole("spinbutton", { name: "Servers", exact: true }).fill("4");
  await assertKept();
  await fromMenu(page, "Add a step");
  await setUp(page);
  await assertKept();
  await button(page, "Start from blank").click();
  await undo(page);
  await assertKept();

  await field(page, "n2: Current term").fill("two");
  await undo(page);
  assert.notEqual(await field(page, "n2: Current term").inputValue(), "two");
  await assertKept();
  await term.fill("3");
  await page.waitForURL(({ hash }) => !hash.includes("unfinished="));
});

pageTest("a damaged record is listed, and can be deleted", { route: LAB, still: true }, async ({ page }) => {
  await page.evaluate(() => localStorage.setItem("netsplit.example old", "text=AAAA&changed=1700000000000"));
  await fromMenu(page, "Your examples");
  assert.match(await kept(page).innerText(), /Unreadable example.*Damaged.*2023/s);
  page.once("dialog", (question) => question.accept());
  await button(page, "Delete “Unreadable example”").click();
  await kept(page).waitFor({ state: "detached" });
});

pageTest("six examples are all listed by name and date, including one that an earlier version stored", { route: LAB, still: true }, async ({ page, url }) => {
  await begin(page, "From last term");
  await page.evaluate((text) => {
    localStorage.clear();
    localStorage.setItem("netsplit.examples raft", text);
  }, textIn(page.url()));
  await go(page, url(LAB));
  await startFromBlank(page);
  for (const name of ["Oslo", "Rome", "Bern", "Riga", "Kyiv"]) {
    await field(page, "n1: Name").fill(name);
    await button(page, "Start from blank").click();
  }
  await go(page, url("#/paxos?at=0"));
  await fromMenu(page, "Your examples");
  assert.match(await kept(page).first().innerText(), /Kyiv.*Raft.*\d{4}/s);
  assert.equal(await kept(page).count(), 6);
  assert.deepEqual(await axe(page, { within: [".example"] }), []);
  await resume(page, "From last term");
  await steps(page).getByText("From last term").waitFor();
});

pageTest("work that a full storage refuses is reported, stays in the list, and is saved once there is room", { route: LAB, still: true }, async ({ page }) => {
  await begin(page, "This old example takes more room than the new one, so deleting it is enough to save the other.");
  await page.evaluate(() => {
    for (let size = 2 ** 23; size >= 1; size /= 2) {
      try {
        localStorage.setItem("filler", (localStorage.getItem("filler") ?? "") + "x".repeat(size));
      } catch {
        // A smaller piece might still fit.
      }
    }
  });
  await startFromBlank(page);
  await field(page, "Title").fill("New");
  const problem = alert(page).filter({ hasText: "storage is full" });
  await problem.waitFor();
  await button(page, "Start from blank").click();
  assert.equal(await asksBeforeUnloading(page), true);
  await fromMenu(page, "Your examples");
  page.once("dialog", (question) => question.accept());
  await page.getByRole("button", { name: /^Delete “This old/ }).click();
  await problem.waitFor({ state: "detached" });
  assert.equal(await asksBeforeUnloading(page), false);
  assert.match(await kept(page).innerText(), /^New/);
});

if (THOROUGH)
  pageTest(
    "two tabs that change one example keep both versions, and a tab without storage says so",
    { route: LAB, still: true, fresh: true },
    async ({ page, context }) => {
      await begin(page, "All are up.");
      const other = await context.newPage();
      await open(other, page.url());
      await button(page, "Your examples").click();
      await field(other, "Title").fill("Tuesday");
      await link(page, "Tuesday").waitFor();
      await field(page, "Title").fill("Monday");
      await button(other, "Your examples").click();
      await eventually("both are listed", async () => /Monday.*Tuesday/s.test((await kept(other).allInnerTexts()).join()));

      await other.evaluate(() => void Object.defineProperty(globalThis, "localStorage", { value: null }));
      await field(other, "Title").fill("Wednesday");
      await alert(other).filter({ hasText: "doesn't let Netsplit store" }).waitFor();
      assert.equal(await asksBeforeUnloading(other), true);
    },
  );
