// Tests the playground against docs/playground.md.
import { readFileSync } from "node:fs";
import { DOWNLOADS, THOROUGH, assert, axe, hostTest, pageTest, sample } from "../support/lib.mjs";
import { native, nativeText } from "../support/native.mjs";
import { alert, announced, boxOf, button, dialog, enter, eventually, go, node, pause, record, seek, select, slider, state, status } from "../support/lab.mjs";
import { MISTAKES, addressOf, explanations, inStart, samples, wrongExplanations } from "../support/playground.mjs";

const code = (page) => page.getByRole("textbox", { name: "Code", exact: true });
const text = (page) => code(page).evaluate((code) => code.getRootNode().host.text);
const setText = (page, text) => code(page).evaluate((code, text) => void (code.getRootNode().host.text = text), text);
const edit = async (page, from, to) => setText(page, (await text(page)).replace(from, to));
const mistake = (page) => page.locator(".code-mistake");
const tryIt = (page) => page.getByRole("region", { name: "Playground" }).getByRole("button", { name: "Try to break it" }).click();
const found = (page) => page.locator('[data-search="found"]').waitFor();
const badge = (page, words) => page.locator(".stage-view").getByText(words, { exact: true }).waitFor();
const solution = (id) => readFileSync(new URL(`../../../crates/extras/playground/tests/playground/solutions/${id}.js`, import.meta.url), "utf8");
const PING = "#/playground?example=ping";

pageTest("an edit replays the same faults to the same moment, and the link includes the code", { route: PING }, async ({ page, context }) => {
  await seek(page, 100);
  await (await select(page, "n3")).getByRole("button", { name: "Kill", exact: true }).click();
  await seek(page, 600);
  await badge(page, "4 pongs");
  await code(page).click();
  await page.keyboard.press("ControlOrMeta+a");
  await page.keyboard.insertText((await text(page)).replace("+= 1", "+= 10"));
  await badge(page, "40 pongs");
  await status(page, "n3", "crashed");
  await eventually("the replay reaches the same moment", async () => (await state(page)).time === 600);

  await button(page, "Share this moment").click();
  const link = await dialog(page, "Share this moment").getByRole("textbox", { name: "Link to this moment" }).inputValue();
  assert.equal(native("run", link).faithful, true);
  const other = await context.newPage();
  await other.goto(link);
  await badge(other, "40 pongs");
  assert.match(await text(other), /\+= 10/);
});

pageTest("runtime and syntax errors are shown without losing the code or the run", { route: PING }, async ({ page, url }) => {
  await seek(page, 600);
  const { digest } = await state(page);
  await edit(page, "send(from", 'send("n9"');
  await mistake(page).getByText("The nodes are: n1, n2, n3.").waitFor();
  assert.match(await page.locator(".cm-line.mistake").textContent(), /send\("n9"/);
  assert.ok((await state(page)).time < 100, "the run stops at that event");
  await edit(page, 'send("n9"', "send(from");
  await eventually("the same moment again", async () => (await state(page)).digest === digest);

  await edit(page, "Pong(node) {", "Pong(node) {{{");
  await mistake(page).getByText("SyntaxError").waitFor();
  assert.equal((await state(page)).digest, digest);
  await page.reload();
  await mistake(page).getByText("SyntaxError").waitFor();
  // The error shows while the run is still being computed.
  await eventually("the same moment after the reload", async () => (await state(page)).digest === digest);

  await go(page, url("#/playground?example=ring-election"));
  await page.getByRole("heading", { name: "Ring election" }).waitFor();
  await edit(page, "\n", "\n\n");
  await button(page, "My code").click();
  await page.getByRole("link", { name: /^Ping / }).click();
  await mistake(page).waitFor();
  assert.match(await text(page), /\{\{\{/);
});

pageTest("the editor supports typing, completion and leaving by keyboard, and highlights the handler that ran", { route: PING }, async ({ page }) => {
  await seek(page, 80);
  const ran = page.getByRole("region", { name: "The code that ran" });
  await ran.getByRole("row", { name: "pongs 1 2" }).waitFor();
  assert.match((await page.locator(".cm-line.ran").allTextContents()).join("\n"), /^ {2}Pong\(node\) \{\n.*\n {2}\},$/);
  await code(page).click();
  await page.keyboard.press("ControlOrMeta+End");
  await page.keyboard.type("const spare = (node) => node.broa");
  await page.getByRole("option", { name: /broadcast/ }).click();
  assert.match(await text(page), /const spare = \(node\) => node\.broadcast$/);
  assert.equal(await page.locator("dialog").count(), 0, "typing isn't taken for shortcuts");
  await page.keyboard.press("Escape");
  await page.keyboard.press("Tab");
  assert.notEqual(await page.evaluate(() => document.activeElement.localName), "netsplit-editor");
  await button(page, "Reference").click();
  assert.deepEqual(await axe(page, { bothThemes: true }), []);
});

for (const [index, id] of sample(samples("exercise"), 5).entries()) {
  const screen = index % 2 ? { size: { width: 390, height: 844 }, touch: true } : {};
  pageTest(
    `exercise ${id}: the search finds the same violation as the command line, and the solution fixes that run`,
    { route: `#/playground?exercise=${id}`, ...screen, still: true },
    async ({ page }) => {
      await tryIt(page);
      await found(page);
      const expected = await Promise.resolve()
        .then(() => nativeText("explore", `#/playground?exercise=${id}`, "--json"))
        .catch(({ stdout }) => JSON.parse(stdout).violation);
      await button(page, "Play it").click();
      await seek(page, Math.ceil(expected.at_ms));
      assert.equal((await state(page)).digest, native("run", expected.link, "--until", `${Math.ceil(expected.at_ms)}ms`).digest);
      await page
        .locator("[data-node]")
        .first()
        .evaluate((node) => node.getBoundingClientRect().bottom < innerHeight)
        .then(assert.ok);
      const before = page.url();
      await setText(page, solution(id));
      await eventually("the run is replayed", () => page.url() !== before);
      assert.deepEqual(
        native("run", page.url()).verdicts.filter(({ verdict }) => verdict === "violated"),
        [],
      );
      await page.getByText("Nothing is violated in the replay").waitFor();
      assert.ok(await page.evaluate(() => document.documentElement.scrollWidth <= innerWidth));
    },
  );
}

pageTest("hostile code is stopped with the expected errors, and its text is not rendered as HTML", { route: PING }, async ({ page }) => {
  await code(page).waitFor();
  assert.deepEqual(
    wrongExplanations(
      await page.evaluate(
        explanations,
        MISTAKES.map(([, code]) => inStart(code)),
      ),
    ),
    [],
  );
  await setText(page, inStart('node.say("<img src=x>"); throw "<img src=x>";'));
  await mistake(page).getByText("<img src=x>").waitFor();
  assert.equal(await page.locator("#app img").count(), 0);
});

pageTest("a link whose code can't be loaded still opens in the editor", { route: addressOf("export const nodes = 3;\nwhile (true) {}") }, async ({ page }) => {
  await mistake(page).getByText("ran for too long").waitFor();
  await edit(page, "while (true) {}", "");
  await node(page, "n3").waitFor();
});

// Each event takes about a million steps, so the run exhausts its budget.
const SLOW = `export const nodes = 1, start = (node) => node.timer("tick", 1);
export const on = { tick(node) { node.at = node.now; for (let i = 0; i < 1e5; i++); node.timer("tick", 1); } };`;

if (THOROUGH)
  pageTest("the page keeps responding while it computes a slow run", { route: addressOf(SLOW), still: true }, async ({ page }) => {
    await pause(page);
    const times = await record(page, "time");
    await slider(page, "Time").fill("1500");
    await announced(page, /^Computing the run…/);
    await button(page, "Examples").click();
    await page.getByRole("link", { name: "Ring election" }).waitFor();
    await mistake(page).getByText("all the computing time").waitFor();
    assert.ok(new Set((await times()).slice(1)).size > 5, "the run was drawn on the way");
  });

if (THOROUGH)
  pageTest("a property that reads a missing field gets a hint", { route: "#/playground?example=raft-election" }, async ({ page }) => {
    await edit(page, "({ role }) => role ===", "({ term }) => term ===");
    await page.getByRole("status").getByText("Did you mean disk.term?").waitFor();
    assert.deepEqual(await axe(page, { bothThemes: true }), []);
  });

if (THOROUGH)
  pageTest(
    "a solved exercise is marked as solved and links to the next exercise",
    { route: `${addressOf(solution("vote-once"))}&exercise=vote-once` },
    async ({ page }) => {
      await tryIt(page);
      await page.getByRole("textbox", { name: "Schedules" }).or(button(page, "Cancel")).first().waitFor();
      // Check and click in a single call, because the search might finish in between.
      await page.evaluate(() => document.querySelector('[data-search="searching"] [type=submit]')?.click());
      await enter(page.getByRole("textbox", { name: "Schedules" }), "1000");
      await enter(page.getByRole("textbox", { name: "Seconds" }), "200");
      await button(page, "Search").click();
      await page.getByRole("link", { name: "Next exercise" }).click();
      await page.getByRole("heading", { name: "Survive the sender's crash" }).waitFor();
      await button(page, "Exercises").click();
      assert.deepEqual(await page.getByRole("link", { name: /solved$/ }).allInnerTexts(), ["Vote once per term · ✔ solved"]);
    },
  );

if (THOROUGH)
  pageTest("the German toolbar fits in one row", { route: PING, locale: "de-DE", size: { width: 1280, height: 720 } }, async ({ page }) => {
    await button(page, "Aufgaben").waitFor();
    assert.ok((await boxOf(page.locator(".code-tools"))).height < 60);
  });

if (THOROUGH)
  pageTest("two tabs don't overwrite each other's code", { route: PING }, async ({ page, context, url }) => {
    await edit(page, "nodes = 3", "nodes = 4");
    await node(page, "n4").waitFor();
    const other = await context.newPage();
    await other.goto(url("#/playground"));
    await node(other, "n4").waitFor();
    for (const [tab, count] of [
      [page, 5],
      [other, 6],
    ]) {
      await tab.bringToFront();
      await edit(tab, "nodes = 4", `nodes = ${count}`);
      await node(tab, `n${count}`).waitFor();
    }
    await button(other, "My code").click();
    await other
      .getByRole("link", { name: /^Ping / })
      .nth(1)
      .click();
    await eventually("the first tab's version", async () => (await text(other).catch(() => "")).includes("nodes = 5"));
  });

pageTest("code is saved as a file and opened again", { route: PING, chromium: DOWNLOADS }, async ({ page }) => {
  await edit(page, "nodes = 3", "nodes = 4");
  await button(page, "My code").click();
  const [download] = await Promise.all([page.waitForEvent("download"), button(page, "Save as a file").click()]);
  assert.equal(download.suggestedFilename(), "ping.js");
  const saved = readFileSync(await download.path(), "utf8");
  await button(page, "My code").click();
  await page
    .getByLabel("Open a file…")
    .setInputFiles({ name: "a.js", mimeType: "text/javascript", buffer: Buffer.from(saved.replace("nodes = 4", "nodes = 6")) });
  await node(page, "n6").waitFor();
});

const article = (body) => `<!doctype html><html lang="en"><title>Article</title><link rel="icon" href="data:,">${body}`;
const files = { "/mine.js": nativeText("playground", "raft-election") };

if (THOROUGH)
  hostTest(
    "an embed runs a custom protocol without loading the editor",
    article(`
  <script type="module" src="/netsplit.js"></script>
  <netsplit-lab id="mine" protocol="mine.js"></netsplit-lab>
  <a data-netsplit="mine" data-do="kill leader">Kill the leader</a>`),
    { files },
    async ({ page, requests }) => {
      await node(page, "n1").waitFor();
      await page.evaluate(() => document.getElementById("mine").seek(600));
      await button(page, "Kill the leader").click();
      await page.locator('[data-node][data-status="crashed"]').waitFor();
      const link = await page.evaluate(() => document.getElementById("mine").link());
      assert.equal(native("run", link).faithful, true);
      assert.deepEqual(
        requests.filter((url) => /editor|codemirror/.test(url)),
        [],
      );
    },
  );

if (THOROUGH)
  hostTest(
    "a host page stays responsive while its commands wait for a slow protocol",
    article(`
  <script type="module" src="/netsplit.js"></script><netsplit-lab id="slow" protocol="slow.js"></netsplit-lab>`),
    {
      files: {
        "/slow.js": `
  export const nodes = 2, start = (node) => node.timer("tick", 100);
  export const on = { tick(node) { node.at = node.now; for (let i = 0; i < 2e5; i++); if (node.now >= 6000) node.say("Late."); node.timer("tick", 100); } };`,
      },
      still: true,
    },
    async ({ page }) => {
      await node(page, "n1").waitFor();
      const { times, time } = await page.evaluate(async () => {
        const [lab, times] = [document.getElementById("slow"), new Set()];
        await lab.pause();
        const watch = setInterval(() => times.add(lab.state.time));
        await Promise.all([lab.seek(4_000), lab.input("kill n1")]);
        clearInterval(watch);
        return { times: [...times], time: lab.state.time };
      });
      assert.equal(time, 4_000);
      assert.ok(
        times.some((seen) => seen > 1_000 && seen < 4_000),
        `the page saw only ${times}`,
      );
      await page.locator('[data-node][data-status="crashed"]').waitFor();
      const [stepped, refusal] = await page.evaluate(async () => {
        const lab = document.getElementById("slow");
        await lab.input("step");
        const [time, seeking] = [lab.state.time, lab.seek(20_000).catch((error) => error.message)];
        setTimeout(() => lab.remove());
        return [time, await seeking];
      });
      assert.equal(stepped, 6_000);
      assert.match(refusal, /closed/);
    },
  );

hostTest(
  "an embed shows an error for a protocol with a syntax error",
  article('<script type="module" src="/netsplit.js"></script><netsplit-lab protocol="broken.js"></netsplit-lab>'),
  { files: { "/broken.js": "\nexport const nodes = ;" } },
  async ({ page }) => {
    await alert(page).getByText("This protocol can't be loaded. Line 2: SyntaxError").waitFor();
  },
);

hostTest(
  "an iframe runs a protocol file from the same site",
  article('<iframe title="Mine" width="700" height="420" src="/?embed#/playground?from=/mine.js"></iframe>'),
  { files },
  async ({ page }) => {
    await node(page.frameLocator("iframe"), "n3").waitFor();
  },
);

hostTest("other pages download no playground files", article(""), {}, async ({ page, requests, url }) => {
  for (const route of ["#/", "#/quorum", "#/lesson/leader-election"]) {
    await page.goto(url(`/${route}`));
    await page.locator("[data-node]").first().waitFor();
  }
  await page.goto(url("/#/playground-less"));
  await alert(page).waitFor();
  assert.deepEqual(
    requests.map((address) => new URL(address).pathname).filter((path) => path.includes("playground")),
    [],
  );
});

hostTest(
  "on a phone the preview of an embedded protocol shows its title and loads no WebAssembly",
  article(`<script type="module" src="/netsplit.js"></script>
  <netsplit-lab protocol="mine.js" height="300"></netsplit-lab><iframe title="Mine" width="360" height="300" src="/?embed#/playground?from=/mine.js"></iframe>`),
  { files, size: "phone", touch: true },
  async ({ page, requests }) => {
    for (const place of [page, page.frameLocator("iframe")]) await place.getByText("Raft election").waitFor();
    assert.deepEqual(
      requests.filter((url) => url.endsWith(".wasm")),
      [],
    );
  },
);

// Every node leads as soon as it has missed a few heartbeats, so pausing n1 is enough for two leaders.
const TAKEOVER = `export const nodes = 4, faults = ["pause"];
export function start(node) { node.role = node.id === "n1" ? "leader" : "follower"; node.missed = 0; node.timer("tick", 50); }
export const on = {
  tick(node) { if (node.role === "leader") node.broadcast("Heartbeat"); else if (++node.missed > 12) node.role = "leader"; node.timer("tick", 50); },
  Heartbeat(node) { node.missed = 0; },
};
export const properties = { "One leader": (all) => all.filter(({ role }) => role === "leader").length < 2 };`;

hostTest(
  "a violation in an embed appears below the nodes",
  article(`<script type="module" src="/netsplit.js"></script>
  <netsplit-lab id="mine" protocol="mine.js"></netsplit-lab>`),
  { files: { "/mine.js": TAKEOVER } },
  async ({ page }) => {
    await node(page, "n1").waitFor();
    await page.evaluate(async () => {
      for (const line of ["seek 100", "pause n1", "seek 740", "play"]) await document.getElementById("mine").input(line);
    });
    const banner = alert(page).filter({ hasText: "One leader" });
    await eventually("the lowest node is clear of it", async () => {
      const [lowest, below] = await Promise.all([boxOf(node(page, "n3")), boxOf(banner)]);
      return lowest.y + lowest.height <= below.y;
    });
  },
);

if (THOROUGH)
  pageTest(
    "the causes of a violation include the fault, and the list follows the replay",
    { route: addressOf(TAKEOVER), size: { width: 1280, height: 600 } },
    async ({ page }) => {
      await tryIt(page);
      await found(page);
      await button(alert(page), "Replay what led to this").click();
      const list = page.getByRole("region", { name: "What led to this" }).getByRole("list");
      await list.getByText("freezes n1").waitFor();
      const last = list.getByRole("listitem").last();
      await last.and(page.locator("[aria-current]")).waitFor();
      await eventually("the list follows the replay", async () => (await list.evaluate((list) => list.scrollTop)) > 0);
      const inspector = page.getByRole("tab", { name: "Inspect" });
      assert.equal(await inspector.isVisible(), false, "the list has the whole panel");
      await select(page, "n2");
      await inspector.waitFor();
    },
  );

if (THOROUGH)
  hostTest(
    "action links run in order while an embed loads, and resume a run after a violation",
    article(`<script type="module" src="/netsplit.js"></script>
  <netsplit-lab id="mine" protocol="mine.js"></netsplit-lab>
  <a data-netsplit="mine" data-do="cut n2">Cut</a> <a data-netsplit="mine" data-do="kill n4">Crash</a> <a data-netsplit="mine" data-do="heal">Repair</a>`),
    { files: { "/mine.js": TAKEOVER }, size: "phone", touch: true },
    async ({ page }) => {
      await button(page, "Play").waitFor();
      await page.evaluate(() => {
        for (const link of document.querySelectorAll("[data-do]")) link.click();
      });
      await status(page, "n4", "crashed");
      await page.locator("[data-cut]").waitFor({ state: "detached" });
      await page.evaluate(async () => {
        for (const line of ["start over", "seek 100", "pause n1", "seek 740", "play"]) await document.getElementById("mine").input(line);
      });
      await alert(page).filter({ hasText: "One leader" }).waitFor();
      const { time } = await state(page);
      await button(page, "Repair").click();
      await eventually("time passes again", async () => (await state(page)).time > time);
    },
  );

for (const [kind, id] of sample(
  ["example", "exercise"].flatMap((kind) => samples(kind).map((id) => [kind, id])),
  14,
  1,
)) {
  hostTest(
    `on a phone ${id} has the same digest in an embed, in the playground and on the command line`,
    article(`<script type="module" src="/netsplit.js"></script>
    <netsplit-lab id="mine" protocol="playground/${kind}s/${id}.js"></netsplit-lab>`),
    { size: "phone", touch: true },
    async ({ page, url }) => {
      const route = `#/playground?${kind}=${id}`;
      const { digest } = native("run", route, "--until", "600ms");
      await page.evaluate(() => document.getElementById("mine").seek(600));
      await eventually("the same digest", async () => (await state(page)).digest === digest);
      await page.goto(url(`/${route}`));
      await code(page).waitFor();
      await seek(page, 600);
      assert.equal((await state(page)).digest, digest);
    },
  );
}
