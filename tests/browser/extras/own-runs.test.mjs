// Tests the page that opens other programs' logs against docs/own-runs.md.
import { readFileSync } from "node:fs";
import { THOROUGH, assert, axe, pageTest } from "../support/lib.mjs";
import { boxOf, button, eventually, state } from "../support/lab.mjs";
import { LONG, choose, example, lines } from "../support/own-runs.mjs";

const from = (name) => ({ route: `#/open?from=own_runs/${name}`, fresh: true });
const selected = (page, line) => page.locator(`[role=option][aria-selected=true][data-line="${line}"]`).waitFor();
const findings = (page) => page.getByRole("region", { name: "Findings" });
const link = (page, name) => page.getByRole("link", { name });
const shown = (page) => lines(page).getByRole("option").allTextContents();
const testFile = (name) => readFileSync(new URL(`../../../crates/extras/logs/tests/logs/files/${name}`, import.meta.url), "utf8");

const drop = (page, files) =>
  page.evaluate((files) => {
    const dataTransfer = new DataTransfer();
    for (const [name, text] of Object.entries(files)) dataTransfer.items.add(new File([text], name));
    document.querySelector("main").dispatchEvent(new DragEvent("drop", { dataTransfer, bubbles: true, cancelable: true }));
  }, files);

pageTest(
  "a log dropped on a lab opens without an upload, and is still open after a visit to the Raft lab",
  { route: "#/gossip", fresh: true },
  async ({ page }) => {
    const requests = [];
    page.on("request", (request) => requests.push(request));
    await drop(page, { "mine.log": readFileSync(example("course.log"), "utf8") });
    await findings(page)
      .getByRole("button", { name: /Two leaders in term 6/ })
      .click();
    await selected(page, 397);
    assert.match(await page.getByRole("region", { name: "Stage" }).getByRole("img").getAttribute("aria-label"), /S1, leader, term 6.*S2, leader, term 6/);
    assert.deepEqual(
      requests.filter((request) => request.method() !== "GET" || request.url().includes("?")),
      [],
    );
    await button(page, "line 381").click();
    assert.deepEqual(await axe(page, { bothThemes: true }), []);

    assert.equal(await link(page, "Show the same in Raft").getAttribute("href"), "#/raft?scenario=split-vote&at=212");
    await link(page, "Show the same in Raft").click();
    // The lab keeps playing from that moment.
    await eventually("the lab at the split vote", async () => (await state(page)).time >= 212);
    await page.goBack();
    await selected(page, 381);
  },
);

pageTest("a finding links to the log line of its likely cause", { route: "#/open", fresh: true }, async ({ page }) => {
  const said = ["S0 became candidate T3", "S0 <- S2 vote granted in T2", "S0 became leader T3", "S1 became leader T3"];
  await choose(page, "stale.log", said.map((words, i) => `00${i}000 VOTE ${words}\n`).join(""));
  await findings(page).getByText("a stale vote from term 2").waitFor();
  await button(page, "line 2").click();
  await selected(page, 2);
});

if (THOROUGH)
  pageTest("lines are found by text, node, topic, number and time", from("course.log"), async ({ page }) => {
    await page.getByRole("searchbox", { name: "Search the log" }).fill('"became leader"');
    await eventually("seven elections", async () => (await shown(page)).length === 7);
    await page.getByRole("group", { name: "Nodes" }).getByRole("button", { name: "S0" }).click();
    await eventually("no line of S0", async () => (await shown(page)).every((line) => !line.includes("S0")));
    assert.equal(await page.locator('[data-lane="S0"]').count(), 0);
    await page.getByRole("group", { name: "Topics" }).getByRole("button", { name: "LEAD" }).click();
    await page.getByText("0 lines shown").waitFor();
    for (const [field, text, line] of [
      ["Go to line", "200", 200],
      ["Go to time", "4.1083 s", 396],
    ]) {
      await page.getByRole("textbox", { name: field }).fill(text);
      await page.keyboard.press("Enter");
      await selected(page, line);
    }
    await lines(page).press("ArrowDown");
    await selected(page, 397);
  });

if (THOROUGH)
  pageTest("a click on the diagram selects an event, and Why? keeps only its causes", from("govector.log"), async ({ page }) => {
    await lines(page)
      .getByRole("option", { name: /Got prepare for tx 1/ })
      .first()
      .click();
    const ring = await boxOf(page.locator(".st-ring"));
    await lines(page).press("Home");
    await selected(page, 3);
    await page.mouse.click(ring.x + ring.width / 2, ring.y + ring.height / 2);
    await selected(page, 35);
    await page.locator(".own-dots.dim").waitFor({ state: "attached" });
    await button(page, "Why?").click();
    await eventually("only the causes", async () => (await shown(page)).map(parseFloat).join() === "3,33,5,35");
  });

if (THOROUGH)
  pageTest(
    "OpenTelemetry, Porcupine, Jepsen and Netsplit examples open, with links to the board and a replay",
    { route: "#/open", fresh: true },
    async ({ page }) => {
      assert.deepEqual(await axe(page, { bothThemes: true }), []);
      await link(page, /OpenTelemetry/).click();
      await findings(page)
        .getByText(/payments.*38 ms/)
        .waitFor();
      assert.match(await page.getByRole("region", { name: "Waterfall" }).getByRole("img").getAttribute("aria-label"), /payments/);
      await page.locator("input[type=file]").setInputFiles(example("porcupine.html"));
      await findings(page).getByText("Not linearizable").waitFor();
      await page.locator("input[type=file]").setInputFiles(example("jepsen.edn"));
      await link(page, /consistency board/).click();
      await page.locator('[data-board*="x?2"]').waitFor();
      await page.goBack();
      await page.locator("input[type=file]").setInputFiles(example("netsplit.json"));
      await link(page, /Replay/).click();
      await eventually("the end of the exported run", async () => (await state(page)).time > 2_000);
    },
  );

pageTest(
  "an unknown log format shows an error, and a custom regular expression is previewed and kept in the link",
  { route: "#/open", size: "phone", fresh: true },
  async ({ page }) => {
    const text = "alpha says <img src=x onerror=alert(1)>\nbeta says hello\nnoise\n";
    await choose(page, "odd.txt", text);
    await page
      .getByRole("alert")
      .getByText(/odd\.txt/)
      .waitFor();
    const field = page.getByRole("textbox", { name: "Regular expression" });
    await field.fill("(?<node>");
    assert.equal(await field.getAttribute("aria-invalid"), "true");
    await field.fill(String.raw`(?<node>\w+) says (?<event>.*)`);
    await page.locator('[data-matched="true"]').nth(1).waitFor();
    await field.press("Enter");
    await lines(page).getByText("<img src=x").waitFor();
    assert.ok(await page.evaluate(() => document.documentElement.scrollWidth <= innerWidth));
    assert.ok(!page.url().includes("alpha"));
    await page.reload();
    await choose(page, "odd.txt", text);
    await page.locator('[data-lane="beta"]').waitFor({ state: "attached" });
  },
);

pageTest(
  "a click on a node's name opens an unknown log without a verdict, and applies only to that file",
  { route: "#/open", fresh: true },
  async ({ page }) => {
    const pick = (name) => page.getByRole("list", { name: "Typical lines" }).getByRole("button", { name, exact: true }).first().click();
    const lane = (name) => page.locator(`[data-lane="${name}"]`).waitFor({ state: "attached" });
    await choose(page, "peers.log", testFile("cases/logger-number-as-node.log"));
    await pick("4");
    await findings(page).getByRole("heading", { name: "Not enough information for a verdict" }).waitFor();
    assert.deepEqual(await page.getByRole("group", { name: "Nodes" }).getByRole("button").allTextContents(), ["S4", "S5", "S6", "log"]);
    await choose(page, "disks.log", "S1 is full on host=east\nS2 is full on host=west\n");
    await lane("S2");
    await button(page, "Correct the nodes").click();
    await pick("east");
    await lane("west");
  },
);

pageTest("files that are dropped or chosen together are merged by time", { route: "#/open", fresh: true }, async ({ page }) => {
  const files = { "s1.log": "10:00:01 S1 became candidate T1\n10:00:05 S1 became leader T1", "s2.log": "10:00:03 S2 became leader T1" };
  await drop(page, files);
  await button(findings(page), "s2.log:1").click();
  await selected(page, 3);
  assert.deepEqual((await shown(page)).map(parseFloat), [1, 3, 2]);
  const chosen = Object.entries(files).map(([name, text]) => ({ name, mimeType: "text/plain", buffer: Buffer.from(text) }));
  await page.locator("input[type=file]").setInputFiles(chosen.reverse());
  await eventually("the files in the other order", async () => (await shown(page)).map(parseFloat).join() === "2,1,3");
});

pageTest("the choice of a run starts afresh with each file", { route: "#/open", fresh: true }, async ({ page }) => {
  const text = ["A", "B", "C"].map((name) => `=== RUN   Test${name}\nS0 waits\nS1 waits\n`).join("");
  const runs = page.getByRole("combobox", { name: "Run" });
  await choose(page, "one.log", text);
  for (const index of [1, 0, 1, 2]) await runs.selectOption({ index });
  await choose(page, "two.log", text);
  await page.getByRole("heading", { name: "two.log" }).waitFor();
  assert.equal(await runs.evaluate((select) => select.selectedIndex), 0);
});

if (THOROUGH)
  pageTest("reading a long log shows progress, and stopping it keeps the open log", { route: "#/open", fresh: true }, async ({ page }) => {
    await choose(page, "short.log", LONG.course(20));
    await page.getByRole("heading", { name: "short.log" }).waitFor();
    // Click inside the page as soon as the progress bar shows, because the file might be read before a real click lands.
    await page.evaluate(() => {
      new MutationObserver((_, observer) => {
        if (!document.querySelector('progress[aria-label="Reading the file…"]')?.checkVisibility()) return;
        observer.disconnect();
        [...document.querySelectorAll("button")].find(({ textContent }) => textContent === "Stop reading").click();
        globalThis.hasStopped = true;
      }).observe(document, { childList: true, subtree: true });
    });
    await choose(page, "long.log", LONG.course(400_000));
    await eventually("the progress bar shows, and Stop reading is pressed", () => page.evaluate(() => globalThis.hasStopped));
    await page.getByRole("progressbar").waitFor({ state: "detached" });
    await page.getByRole("heading", { name: "short.log" }).waitFor();
  });

if (THOROUGH)
  pageTest("a log of 200,000 lines scrolls to its end with fewer than 3,000 elements", { route: "#/open", fresh: true }, async ({ page }) => {
    await choose(page, "long.log", LONG.course(200_000));
    await findings(page).getByText("No findings").waitFor();
    await button(page, "Whole run").click();
    await lines(page).press("End");
    await selected(page, 200_000);
    assert.ok((await page.locator("main *").count()) < 3_000);
  });

pageTest("a counter that converges passes, and its stale read is only a remark", { route: "#/open", fresh: true }, async ({ page }) => {
  await choose(page, "history.txt", testFile("counter-eventual.txt"));
  await findings(page).locator("[data-status=holds]").getByText("The final reads are right").waitFor();
  assert.equal(await findings(page).locator("[data-finding], [data-status=violated]").count(), 0);
  await findings(page).locator("[data-remark]").getByRole("button", { name: "line 4" }).click();
  await selected(page, 4);
  assert.deepEqual(await axe(page, { bothThemes: true }), []);
});

pageTest("a stale read is drawn inside the partition that it happened in", { route: "#/open", fresh: true }, async ({ page }) => {
  await choose(page, "history.edn", readFileSync(new URL("../../../crates/extras/logs/tests/logs/files/cases/fault-intervals.edn", import.meta.url), "utf8"));
  await findings(page).getByText("Partition: n1 | n2 n3, from 200 ms to 900 ms").waitFor();
  const partition = await page.locator("rect.own-bars").boundingBox();
  const read = await page.locator(".own-bar-label", { hasText: "read" }).boundingBox();
  assert.ok(partition.x < read.x && read.x + read.width < partition.x + partition.width);
});

pageTest("a textbook schedule is judged when it is pasted or dropped", { route: "#/open", fresh: true }, async ({ page }) => {
  await page.getByRole("textbox", { name: "Or paste a log" }).fill("r2(a); w1(a); r1(b); w2(b)");
  await button(page, "Open pasted text").click();
  await findings(page).getByText("Not conflict serializable: T2 → T1 on a, T1 → T2 on b.").waitFor();
  await drop(page, { "schedule.txt": "W2[x] R1[x]" });
  await findings(page).getByText("The equivalent serial order is T2, T1.").waitFor();
});

pageTest("on a phone, a finding's link brings its line into view", { ...from("course.log"), size: "phone" }, async ({ page }) => {
  await button(page, "line 381").click();
  await selected(page, 381);
  await eventually("the line is in the window", async () => {
    const { y, height } = await boxOf(page.locator('[role=option][data-line="381"]'));
    return y > 0 && y + height < page.viewportSize().height;
  });
});

pageTest("a dropped protocol opens in the playground, and isn't taken for a log", { route: "#/playground", fresh: true }, async ({ page }) => {
  const source = readFileSync(new URL("../../../static/playground/new.js", import.meta.url), "utf8");
  await drop(page, { "mine.js": `// Dropped here\n${source}` });
  await page.getByText("// Dropped here").waitFor();
});
