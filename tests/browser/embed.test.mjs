// Tests labs embedded in other sites against docs/embedding.md.
import { test } from "node:test";
import { LIMIT, QUICK, THOROUGH, assert, axe, hostTest, launch, newPage, pageTest, sample, serve } from "./support/lib.mjs";
import { announced, boxOf, clipboard, dialog, eventually, frames, freezeTime, fromMenu, seek, state, unfreezeTime } from "./support/lab.mjs";

const page10 = `<!doctype html><html lang="en"><head><title>Ten</title><meta name="viewport" content="width=device-width">
<link rel="icon" href="data:,"><script type="module" src="/netsplit.js"></script></head><body><h1>Ten labs</h1>
${Array.from({ length: 10 }, (_, i) => `<p>Text ${i}</p><netsplit-lab id="lab${i}" lab="raft" seed="${i + 1}" height="420"></netsplit-lab>`).join("\n")}
</body></html>`;

const one = (attributes, more = "") => `<!doctype html><html lang="en"><head><title>One</title><meta name="viewport" content="width=device-width">
<link rel="icon" href="data:,"><script type="module" src="/netsplit.js"></script></head><body><main><h1>One lab</h1>${more}
<netsplit-lab id="one" ${attributes}></netsplit-lab></main></body></html>`;

const ready = (page, id = "one") => page.waitForFunction((id) => document.getElementById(id).state !== undefined, id).then(() => page.locator(`#${id}`));
const time = (page, id = "one") => page.evaluate((id) => document.getElementById(id).time, id);
const ask = (page, line, id = "one") =>
  page.evaluate(
    ([id, line]) =>
      document
        .getElementById(id)
        .input(line)
        .then(
          () => "",
          (error) => error.message,
        ),
    [id, line],
  );
// Starts recording the element's events as [name, detail] pairs.
const record = (page, id = "one") =>
  page.evaluate((id) => {
    globalThis.told = [];
    for (const name of ["ready", "time", "story", "milestone", "violation", "error"]) {
      document.getElementById(id).addEventListener(name, (event) => told.push([name, event.detail]));
    }
  }, id);
// Returns the requests for WebAssembly modules.
const modules = (requests) => requests.filter((url) => url.endsWith(".wasm"));
const told = (page, wanted) => page.evaluate((wanted) => globalThis.told.filter(([name]) => name === wanted).map(([, detail]) => detail), wanted);

hostTest("ten embeds share one module under the strict CSP, and run only while in view", page10, {}, async ({ page, requests }) => {
  await ready(page, "lab0");
  assert.equal(await page.evaluate(() => document.getElementById("lab9").state), undefined, "nothing runs before it is in view");
  for (let i = 1; i < 10; i++) {
    await page.locator(`#lab${i}`).scrollIntoViewIfNeeded();
    await ready(page, `lab${i}`);
  }
  const mains = requests.filter((url) => /_bg\.wasm$/.test(url));
  assert.equal(mains.length, 1, "one module for all");
  await eventually("the last one runs", async () => (await time(page, "lab9")) > 0);
  // The first embed is far out of view, so its time doesn't advance even though it isn't paused.
  const before = await time(page, "lab0");
  assert.equal(await page.evaluate(() => document.getElementById("lab0").running), true);
  await frames(page, 5);
  assert.equal(await time(page, "lab0"), before);
  await page.locator("#lab0").scrollIntoViewIfNeeded();
  await eventually("it goes on in view", async () => (await time(page, "lab0")) > before);
});

if (THOROUGH)
  hostTest(
    "removing embeds frees their DOM nodes, listeners and WebAssembly memory",
    page10,
    { isolated: true, chromium: "Firefox does not tell what it holds" },
    async ({ page }) => {
      const cdp = await page.context().newCDPSession(page);
      const held = async () => {
        await cdp.send("HeapProfiler.collectGarbage");
        const { nodes, jsEventListeners } = await cdp.send("Memory.getDOMCounters");
        const wasm = await page.evaluate(async () => {
          const { load } = await import("/netsplit.js");
          await load();
          const main = performance
            .getEntriesByType("resource")
            .map(({ name }) => name)
            .find((name) => /netsplit-web-[0-9a-f]+\.js$/.test(name));
          return (await (await import(main)).default()).memory.buffer.byteLength;
        });
        return { nodes, jsEventListeners, wasm };
      };
      // Yew listens on its mount element, once for each kind of event that the lab handles.
      const yewListeners = async () => {
        const expression = 'Object.keys(getEventListeners(document.getElementById("lab0").shadowRoot.querySelector(".app"))).length';
        return (await cdp.send("Runtime.evaluate", { expression, includeCommandLineAPI: true })).result.value;
      };
      const round = async () => {
        await page.evaluate(() => {
          document.body.replaceChildren(
            ...Array.from({ length: 10 }, (_, i) => {
              const lab = document.createElement("netsplit-lab");
              Object.assign(lab, { id: `lab${i}` });
              lab.setAttribute("lab", "raft");
              return lab;
            }),
          );
          document.body.style.cssText = "display: grid; grid-template-columns: repeat(5, 1fr)";
        });
        for (let i = 0; i < 10; i++) {
          await page.locator(`#lab${i}`).scrollIntoViewIfNeeded();
          await ready(page, `lab${i}`);
        }
        await page.evaluate(() => Promise.all([...document.querySelectorAll("netsplit-lab")].map((lab) => lab.seek(3_000))));
        const perMount = await yewListeners();
        await page.evaluate(() => document.body.replaceChildren());
        // Cleanup finishes a few frames later.
        await frames(page);
        return { ...(await held()), perMount };
      };
      // The first round is the baseline: it includes the picture, which the browser caches.
      const rounds = [await round(), await round(), await round()];
      const said = JSON.stringify(rounds);
      // Yew 0.23 leaks its mount element and that element's listeners (a cycle in `SubtreeData`). A lab must leak nothing else.
      assert.ok(rounds[2].nodes <= rounds[0].nodes + 20, said);
      assert.ok(rounds[2].jsEventListeners <= rounds[0].jsEventListeners + 20 * rounds[2].perMount, said);
      // Ten three-second runs use 20 pages of memory, so a leak would have added 40 pages by now. The margin allows for fragmentation.
      assert.ok(rounds[2].wasm <= rounds[0].wasm + 10 * 65_536, said);
    },
  );

hostTest("a removed embed rejects pending and later commands and has no state", one('lab="raft"'), {}, async ({ page }) => {
  const said = await page.evaluate(async () => {
    // A command is pending only while its lab opens, and the page's own lab might be open by now.
    const lab = document.body.appendChild(document.getElementById("one").cloneNode());
    const asked = lab.input("play").then(
      () => "done",
      (error) => error.message,
    );
    lab.remove();
    return [
      await asked,
      await lab.input("play").then(
        () => "done",
        (error) => error.message,
      ),
      lab.state,
    ];
  });
  assert.deepEqual(said, ["the lab was removed from its page", "the lab is on no page", undefined]);
});

hostTest(
  "attributes configure the embed, and changing them updates it",
  one('lab="raft" seed="9" servers="3" autoplay="off" theme="dark" controls="full"'),
  { quick: true },
  async ({ page }) => {
    const lab = await ready(page);
    const now = await state(page);
    assert.deepEqual([now.lab, now.seed, now.running], ["raft", "9", false]);
    assert.equal(await lab.locator("[data-node][data-role=follower]").count(), 3);
    assert.equal(await lab.locator(".frame").getAttribute("data-theme"), "dark");
    await lab.getByRole("button", { name: "Kill nodes", exact: true }).waitFor();
    await page.evaluate(() => document.getElementById("one").setAttribute("servers", "7"));
    await eventually("another run with seven", async () => (await lab.locator("[data-node^=n]").count()) === 7);
    await page.evaluate(() => document.getElementById("one").setAttribute("height", "600"));
    await eventually("it is higher", async () => (await boxOf(lab)).height === 600);
  },
);

hostTest(
  "the element API plays, pauses, seeks, takes input, emits events and returns a link",
  one('lab="raft" seed="7" autoplay="off"'),
  { quick: true },
  async ({ page, url }) => {
    const lab = await ready(page);
    await record(page);
    await page.evaluate(() => document.getElementById("one").seek(1_000));
    assert.equal(await time(page), 1_000);
    const milestones = await told(page, "milestone");
    assert.ok(
      milestones.some(({ milestone, text, node, time }) => milestone && text && node && time <= 1_000),
      JSON.stringify(milestones),
    );
    assert.ok((await told(page, "story")).length >= milestones.length);
    const leader = await lab.locator("[data-role=leader]").getAttribute("data-node");
    assert.equal(await ask(page, "kill leader"), "");
    await lab.locator(`[data-node=${leader}][data-status=crashed]`).waitFor();
    assert.match((await told(page, "story")).at(-1).text, new RegExp(`crash.* ${leader}\\b`), "what the reader does is told, too");
    assert.equal(await ask(page, "kill leader"), "there is no leader right now.");
    assert.deepEqual(await told(page, "error"), [{ message: "there is no leader right now." }]);
    await lab.getByRole("alert").getByText("there is no leader").waitFor();
    await page.evaluate(() => document.getElementById("one").play());
    await eventually("time passes", async () => (await time(page)) > 1_000 && (await told(page, "time")).at(-1).running);
    await page.evaluate(() => document.getElementById("one").pause());
    const { digest, time: shown } = await state(page);
    const link = await page.evaluate(() => document.getElementById("one").link());
    assert.ok(link.startsWith(`${url("/")}#/m/`), link);
    await page.goto(link);
    const opened = await eventually("the moment opens", async () => (await page.locator("[data-lab]:not([aria-busy])").count()) > 0 && state(page));
    assert.deepEqual([opened.time, opened.digest], [shown, digest], "the link is this very moment");
  },
);

// With this clock, Yew always finds that its 16 ms are up, as it does on a very slow device.
function racingClock() {
  let now = Date.now();
  Date.now = () => (now += 20);
}

if (THOROUGH)
  hostTest("a command resolves only once the stage shows its result", one('lab="raft" seed="7" autoplay="off"'), {}, async ({ page }) => {
    const lab = await ready(page);
    await lab.getByRole("button", { name: "Play", exact: true }).waitFor();
    await page.evaluate(racingClock);
    const leaders = await lab.evaluate(async (lab) => {
      const counts = [];
      for (const line of ["seek 1000", "kill leader"]) {
        await lab.input(line);
        counts.push(lab.shadowRoot.querySelectorAll("[data-role=leader][data-status=up]").length);
      }
      return counts;
    });
    assert.deepEqual(leaders, [1, 0]);
  });

hostTest(
  "action links in the host page control the embed by click or key and scroll it into view",
  one(
    'lab="raft" seed="7" autoplay="off"',
    `<p><a data-netsplit="one" data-do="seek 1000">Go on</a>, then <a data-netsplit="one" data-do="kill leader">kill it</a>,
   <button data-netsplit="one" data-do="start over">again</button></p><div id="gap"></div>`,
  ),
  { still: true },
  async ({ page }) => {
    await page.evaluate(() => (document.getElementById("gap").style.height = "3000px"));
    const go = page.getByRole("button", { name: "Go on" });
    await go.focus();
    await page.keyboard.press("Enter");
    await ready(page);
    await eventually("it was done", async () => (await time(page)) === 1_000);
    await eventually("it is in view", () => page.evaluate(() => document.getElementById("one").getBoundingClientRect().bottom <= innerHeight));
    await page.getByRole("button", { name: "kill it" }).click();
    await page.locator("#one [data-status=crashed]").first().waitFor();
    await page.getByRole("button", { name: "again" }).click();
    await eventually("it began anew", async () => (await time(page)) < 1_000);
  },
);

if (THOROUGH)
  hostTest(
    "an action link that kills the leader waits until a leader is elected",
    one('lab="raft" seed="7" autoplay="off"', `<p><a data-netsplit="one" data-do="kill leader">kill the leader</a></p>`),
    { still: true },
    async ({ page }) => {
      const lab = await ready(page);
      await record(page);
      await page.getByRole("button", { name: "kill the leader" }).click();
      await announced(page, /kill leader: waiting/);
      await unfreezeTime(page);
      await lab.locator("[data-status=crashed]").waitFor();
      const elected = (await told(page, "milestone")).find(({ milestone }) => milestone === "leader elected");
      assert.equal(await lab.locator("[data-status=crashed]").getAttribute("data-node"), elected.node);
    },
  );

if (THOROUGH)
  hostTest(
    "Compare in an embed opens a new tab and leaves the host page unchanged",
    one('lab="raft" seed="7" autoplay="off"'),
    {},
    async ({ page, context, url }) => {
      const lab = await ready(page);
      await ask(page, "seek 2000");
      await ask(page, "seek 1000");
      await ask(page, "kill n1");
      const opening = context.waitForEvent("page");
      await lab.getByRole("button", { name: "Compare", exact: true }).click();
      const beside = await opening;
      await beside.waitForFunction(() => document.querySelectorAll("[data-lab]").length === 2);
      assert.ok(beside.url().startsWith(`${url("/")}#/compare/`), beside.url());
      assert.equal(page.url(), url("/host.html"), "the host stays where it was");
    },
  );

for (const [theme, tone] of sample(
  [
    ["light", [0x3b, 0x66, 0xb8]],
    ["dark", [0x8f, 0xb2, 0xf5]],
  ],
  2,
  1,
)) {
  hostTest(
    `an embedded swarm uses the colours of the ${theme} theme`,
    one(`lab="gossip" nodes="300" theme="${theme}" autoplay="off"`),
    {},
    async ({ page }) => {
      const lab = await ready(page);
      await eventually(`the canvas has --follow of the ${theme} theme`, () =>
        lab
          .locator("canvas")
          .first()
          .evaluate((canvas, tone) => {
            const { data } = canvas.getContext("2d").getImageData(0, 0, canvas.width, canvas.height);
            for (let i = 0; i < data.length; i += 4) if (data[i + 3] > 250 && tone.every((part, k) => Math.abs(data[i + k] - part) < 3)) return true;
            return false;
          }, tone),
      );
    },
  );
}

hostTest(
  "styles leak neither into nor out of an embed",
  one('lab="raft" autoplay="off"', `<h2 id="outside">Outside</h2><button id="button">Button</button><div class="lab">A lab of the host's</div>`).replace(
    "</head>",
    `<link rel="stylesheet" href="/host.css"></head>`,
  ),
  {
    files: {
      "/host.css":
        "* { color: rgb(1, 2, 3) !important; letter-spacing: 7px; } button { font-size: 40px !important; } svg { display: none !important; } .transport { display: none; } body { font-size: 30px; line-height: 3; text-transform: uppercase; }",
    },
  },
  async ({ page }) => {
    const outside = () =>
      page.evaluate(() =>
        ["outside", "button"].map((id) => {
          const { fontSize, color, background, margin, boxSizing } = getComputedStyle(document.getElementById(id));
          return { fontSize, color, background, margin, boxSizing };
        }),
      );
    const before = await outside();
    const lab = await ready(page);
    assert.deepEqual(await outside(), before);
    const play = lab.getByRole("button", { name: "Play", exact: true });
    const style = await play.evaluate((element) => {
      const { fontSize, letterSpacing, textTransform, color } = getComputedStyle(element);
      return { fontSize, letterSpacing, textTransform, color };
    });
    assert.equal(style.letterSpacing, "normal");
    assert.equal(style.textTransform, "none");
    assert.notEqual(style.fontSize, "40px");
    assert.notEqual(style.color, "rgb(1, 2, 3)");
    assert.ok(await lab.locator("svg.drawing").isVisible());
  },
);

if (THOROUGH)
  hostTest(
    "an embed leaves scrolling and unused keys to the host page",
    one('lab="raft"', `<p><input aria-label="Host"></p>`).replace("</main>", `<div id="below"></div></main>`),
    { still: true },
    async ({ page }) => {
      await page.evaluate(() => (document.getElementById("below").style.height = "3000px"));
      const lab = await ready(page);
      const box = await boxOf(lab);
      await page.mouse.move(box.x + box.width / 2, box.y + 120);
      await page.mouse.wheel(0, 200);
      await eventually("the page scrolls", () => page.evaluate(() => scrollY > 0));
      await page.evaluate(() => scrollTo(0, 0));
      // The embed ignores keys pressed outside it.
      await page.getByLabel("Host").fill("k p x");
      await page.getByLabel("Host").press("Space");
      assert.equal(await page.evaluate(() => document.getElementById("one").running), true);
      // Inside the embed, Space pauses the run. The host page neither scrolls nor receives the event.
      await page.evaluate(() => {
        globalThis.heard = [];
        addEventListener("keydown", ({ key }) => heard.push(key));
      });
      await lab.locator("[data-lab]").focus();
      await page.keyboard.press("Space");
      await eventually("it pauses", () => page.evaluate(() => !document.getElementById("one").running));
      assert.deepEqual(await page.evaluate(() => [scrollY, heard]), [0, []]);
      await page.keyboard.press("PageDown");
      await eventually("the page scrolls", () => page.evaluate(() => scrollY > 0 && heard.includes("PageDown")));
    },
  );

if (THOROUGH)
  hostTest(
    "in an embed a click kills a node, Undo restores it, and Full page opens the same moment",
    one('lab="raft" seed="7" autoplay="off"'),
    {},
    async ({ page, context, url }) => {
      const lab = await ready(page);
      await lab.locator("[data-node=n2]").click();
      await lab.locator("[data-node=n2][data-status=crashed]").waitFor();
      await lab.getByRole("button", { name: "Undo", exact: true }).click();
      await lab.locator("[data-node=n2][data-status=up]").waitFor();
      await lab.getByRole("button", { name: "Split the network", exact: true }).click();
      const dialog = page.getByRole("dialog", { name: "Split the network" });
      await dialog.getByRole("button", { name: "Close" }).click();
      await page.evaluate(() => document.getElementById("one").seek(2_000));
      const opening = context.waitForEvent("page");
      await lab.getByRole("link", { name: "Full page" }).click();
      const full = await opening;
      await full.locator("[data-lab]:not([aria-busy])").waitFor();
      assert.ok(full.url().startsWith(`${url("/")}#/m/`), full.url());
      assert.equal(Number(await full.locator("[data-lab]").getAttribute("data-time")), 2_000);
    },
  );

if (THOROUGH)
  hostTest(
    "on a phone an embed shows a preview image until a tap, a command or autoplay starts it",
    page10,
    { size: "phone", touch: true },
    async ({ page, requests }) => {
      const lab = (i) => page.locator(`#lab${i}`);
      const runs = (i) => page.evaluate((i) => document.getElementById(`lab${i}`).state?.running, i);
      for (let i = 0; i < 4; i++) {
        await lab(i).scrollIntoViewIfNeeded();
        await eventually("its picture is there", () =>
          lab(i)
            .getByRole("presentation")
            .evaluate(({ complete, naturalWidth }) => complete && naturalWidth > 0),
        );
      }
      await frames(page);
      assert.deepEqual(modules(requests), [], "nothing of the program came for that");
      const play = lab(3).getByRole("button", { name: "Play", exact: true });
      const { width, height } = await boxOf(play);
      assert.ok(width >= 44 && height >= 44, `the button is ${width} × ${height}`);
      assert.deepEqual(await axe(page, { within: ["#lab3"] }), []);
      await play.tap();
      await ready(page, "lab3");
      assert.equal(await runs(3), true);
      assert.deepEqual([await runs(0), await runs(2), await runs(4)], [undefined, undefined, undefined], "no other began");
      // Tapping the picture, sending a command and setting `autoplay` also start an embed.
      await lab(4).scrollIntoViewIfNeeded();
      await lab(4).tap({ position: { x: 20, y: 20 } });
      await ready(page, "lab4");
      assert.equal(await ask(page, "kill n1", "lab5"), "");
      await lab(6).evaluate((lab) => lab.setAttribute("autoplay", ""));
      await lab(6).scrollIntoViewIfNeeded();
      await ready(page, "lab6");
    },
  );

hostTest(
  "on a phone a figure that has no poster starts without a tap, in an element and in a frame",
  one('lab="raft" servers="3" names="Oslo"', '<iframe title="Raft" width="360" height="300" src="/?embed&amp;height=off#/raft?servers=3"></iframe>'),
  { size: "phone", touch: true },
  async ({ page }) => {
    for (const place of [page, page.frameLocator("iframe")]) await place.locator("[data-node=n3]").waitFor();
  },
);

const EXAMPLE = [
  "---\nlab: raft\nsettings: servers=3 clients=0\nstage: 880x440 cards\n---\n# Mine",
  "```netsplit\ngiven n1 name=Oslo\n```\nThree servers.\n\n---",
  "```netsplit\ndo kill n1\n```\nOslo crashes, and the other two servers have to elect a leader without its vote.\n",
].join("\n\n");

hostTest(
  "on a phone an example has no stock poster, fits the screen, gives its picture the spare room and stays on its step with autoplay",
  one("autoplay").replace("</netsplit-lab>", `<script type="text/netsplit">${EXAMPLE}</script>$&`),
  { size: "phone", touch: true },
  async ({ page, url }) => {
    await page.setViewportSize({ width: 390, height: 664 });
    async function assertRoom(where) {
      await page.locator(".lesson[data-state=resting]").waitFor();
      await frames(page, 3);
      const stage = await boxOf(page.locator(".stage-place"));
      assert.ok(stage.height >= 400, `${where}, the stage is ${stage.height} px high`);
      await page.getByRole("button", { name: "Continue", exact: true }).dispatchEvent("click");
      await page.locator(".lesson[data-state=over]").waitFor();
      assert.equal((await boxOf(page.locator(".stage-place"))).height, stage.height, `${where}, the stage keeps its size`);
      assert.ok(await page.locator(".lesson-text").evaluate((text) => text.scrollHeight <= text.clientHeight), `${where}, the caption fits`);
    }
    const lab = await ready(page);
    assert.equal(await lab.evaluate((lab) => lab.running), false, "the first step has nothing to play");
    await assertRoom("in an embed");

    const [text] = (await lab.evaluate((lab) => lab.link())).match(/text=[\w-]+/);
    const pasted = `<netsplit-lab id="one" lesson="${text}"><img src="/figures/raft-light.svg" alt=""></netsplit-lab>`;
    await lab.evaluate((lab, pasted) => (lab.outerHTML = pasted), pasted);
    // With a poster, it would wait for a tap.
    await ready(page);
    assert.ok((await boxOf(lab)).height <= 664);

    await page.goto(url(`/#/lesson?${text}`));
    await assertRoom("on the page");
  },
);

hostTest("an embed's hint lies on neither the stage's border nor a button", one('lab="raft" autoplay="off" height="390"'), {}, async ({ page }) => {
  const lab = await ready(page);
  for (const width of [844, 600, 390]) {
    await page.setViewportSize({ width, height: 600 });
    await frames(page, 3);
    const covered = await lab.getByText("Click or tap any node").evaluate((hint) => {
      const range = new Range();
      range.selectNodeContents(hint);
      const { left, right } = range.getBoundingClientRect();
      const { top, bottom } = hint.getBoundingClientRect();
      const foot = hint.getRootNode().querySelector(".embed-foot");
      const border = Object.assign(foot.getBoundingClientRect(), { height: 1 });
      const buttons = [...foot.querySelectorAll(".btn, .play")].map((button) => button.getBoundingClientRect());
      return [border, ...buttons].filter((box) => box.left < right && box.right > left && box.top < bottom && box.bottom > top).length;
    });
    assert.equal(covered, 0, `at ${width} px`);
  }
});

// Finds and measures an element in the page, because a message can arrive and vanish at any time.
const centreOf = (element) =>
  eventually(`${element} is shown`, () =>
    element.evaluateAll(([one]) => {
      if (!one?.isConnected) return undefined;
      const { x, y, width, height } = one.getBoundingClientRect();
      return { x: x + width / 2, y: y + height / 2 };
    }),
  );

// Swipes upwards from the centre of an element, as a reader does to scroll.
async function swipe(page, element) {
  const client = await page.context().newCDPSession(page);
  const touch = (type, ...touchPoints) => client.send("Input.dispatchTouchEvent", { type, touchPoints });
  const { x, y } = await centreOf(element);
  await touch("touchStart", { x, y });
  for (let way = 15; way <= 150; way += 15) {
    await touch("touchMove", { x, y: y - way });
    await page.waitForTimeout(16);
  }
  await touch("touchEnd");
  await eventually("the page scrolls", () => page.evaluate(() => scrollY > 50));
  await frames(page);
}

for (const [lab, places] of sample(
  [
    ["raft", ["[data-message]", "[data-node=n3]", ".scrub"]],
    ["clocks", ["[data-message]", "[data-node]"]],
  ],
  2,
  1,
)) {
  hostTest(
    `a swipe over an embedded ${lab} lab scrolls the page without pausing the run or killing a node`,
    one(`lab="${lab}" seed="7" autoplay`).replace("</main>", `<div id="below"></div></main>`),
    { size: "phone", touch: true, chromium: "a stock Firefox takes no touches from a test" },
    async ({ page }) => {
      await page.evaluate(() => (document.getElementById("below").style.height = "3000px"));
      const lab = await ready(page);
      for (const place of places) {
        await page.evaluate(() => scrollTo(0, 0));
        const one = lab.locator(place).first();
        await one.waitFor();
        await swipe(page, one);
        assert.equal(await page.evaluate(() => document.getElementById("one").running), true, place);
      }
      assert.equal(await lab.locator("[data-status=crashed]").count(), 0);
      // Tapping still works: a tap on a message pauses the run.
      await page.evaluate(() => scrollTo(0, 0));
      await eventually("a message is picked", async () => {
        await unfreezeTime(page);
        await frames(page, 1);
        // The message must not fly on before the tap lands.
        await freezeTime(page);
        if ((await lab.locator("[data-message]").count()) === 0) return false;
        const { x, y } = await centreOf(lab.locator("[data-message]"));
        await page.touchscreen.tap(x, y);
        return page.evaluate(() => !document.getElementById("one").running);
      });
    },
  );
}

if (THOROUGH)
  hostTest(
    "CSS variables of the host page set the colours, font and corner radius of an embed",
    one('lab="raft" autoplay="off"').replace("</head>", `<link rel="stylesheet" href="/host.css"></head>`),
    {
      files: {
        "/host.css":
          ":root { --netsplit-paper: #f6ecd9; --netsplit-ink: #3b2a1e; --netsplit-accent: #9a3412; --netsplit-font: Georgia, serif; --netsplit-radius: 0px; }",
      },
    },
    async ({ page }) => {
      const lab = await ready(page);
      const style = (selector, name) =>
        lab
          .locator(selector)
          .first()
          .evaluate((one, name) => getComputedStyle(one)[name], name);
      assert.equal(await style(".app", "backgroundColor"), "rgb(246, 236, 217)");
      assert.equal(await style(".transport", "backgroundColor"), "rgb(246, 236, 217)");
      assert.equal(await style(".drawing .contents text.bold", "fill"), "rgb(59, 42, 30)");
      assert.equal(await style(".drawing .contents text.bold", "fontFamily"), "Georgia, serif");
      assert.equal(await style(".status-line .ask", "color"), "rgb(154, 52, 18)");
      assert.deepEqual([await style(".frame", "borderRadius"), await style(".btn", "borderRadius")], ["0px", "0px"]);
      // Properties that the host page doesn't set fall back to our defaults.
      await page.evaluate(() => {
        for (const { cssRules } of document.styleSheets) cssRules[0].style.cssText = "";
      });
      assert.equal(await style(".app", "backgroundColor"), "rgb(251, 250, 246)");
      assert.equal(await style(".transport", "backgroundColor"), "rgb(255, 255, 255)");
    },
  );

if (THOROUGH)
  hostTest("only the embed that last received input announces in its live region", page10, {}, async ({ page }) => {
    await ready(page, "lab0");
    await page.locator("#lab1").scrollIntoViewIfNeeded();
    await ready(page, "lab1");
    const spoken = (id) => page.locator(`#${id} [role=status][aria-live=polite]`).last().textContent();
    for (const [touched, silent] of [
      ["lab1", "lab0"],
      ["lab0", "lab1"],
    ]) {
      await ask(page, "kill n1", touched);
      await eventually(`${touched} speaks`, async () => (await spoken(touched)) !== "");
      assert.equal(await spoken(silent), "");
    }
  });

hostTest("invalid attributes show an alert and emit error events", one('lab="raft" servers="99"'), {}, async ({ page }) => {
  await page.locator("#one").getByRole("alert").getByText("`servers` is 99, but should be 1 to 31").waitFor();
  await record(page);
  await page.evaluate(() => document.getElementById("one").setAttribute("servers", "3"));
  await ready(page);
  for (const [name, value, why] of [
    ["controls", "many", "no controls called `many`. Use `full`, `bar` or `none`"],
    ["loop", "soon", "can't repeat after `soon`. Enter a time in milliseconds"],
    ["lab", "nothing", "there is no lab called `nothing`"],
    ["no-such-setting", "1", "no_such_setting"],
  ]) {
    await page.evaluate(([name, value]) => document.getElementById("one").setAttribute(name, value), [name, value]);
    await eventually(`${name} is refused`, async () => (await told(page, "error")).some(({ message }) => message.includes(why)));
    await page.evaluate((name) => {
      const lab = document.getElementById("one");
      name === "lab" ? lab.setAttribute("lab", "raft") : lab.removeAttribute(name);
    }, name);
    await ready(page);
  }
});

hostTest(
  "an embedded custom lesson can be finished with the keyboard",
  one('lesson="mine.md" height="520"'),
  {
    files: {
      "/mine.md":
        "---\nlab: raft\nseed: 7\ntopic: Mine\nabout: A lesson of the author's own.\n---\n\n# Mine\n\n## First\n\nOne server leads.\n\n```netsplit\nwait 1 s\n```\n\n## Second\n\nIt is over.\n",
    },
    still: true,
  },
  async ({ page }) => {
    const lab = await ready(page);
    const lesson = lab.getByRole("region", { name: "Lesson" });
    assert.equal(await lesson.getAttribute("data-steps"), "2");
    await eventually("it is over", async () => {
      // Check and focus in a single call: once the lesson is over, Enter would follow a link to another page.
      const over = await lesson.evaluate((lesson) => {
        lesson.querySelector("button.primary")?.focus();
        return lesson.dataset.state === "over";
      });
      if (!over) await page.keyboard.press("Enter");
      return over;
    });
  },
);

if (THOROUGH)
  hostTest(
    "an embedded lesson shows feedback on a wrong answer in view, and then the diagram",
    one('lesson="mine.md" height="520"'),
    {
      size: "phone",
      files: {
        "/mine.md":
          "---\nlab: raft\nseed: 7\ntopic: Mine\nabout: A lesson of the author's own.\n---\n\n# Mine\n\n## First\n\nOne server leads, and the others follow it.\n\n```netsplit\nwait 200 ms\nask What happens when the leader dies?\n- [ ] Nothing is ever committed again | A majority is still there, and soon has a leader of its own.\n- [x] The others elect another one | They hear nothing for a while, and one of them stands.\n- [ ] A person has to restart it | Nobody needs to.\nwait 100 ms\n```\n\n## Second\n\nTime goes to the right.\n\n```netsplit\nshow diagram\nwait 100 ms\n```\n",
      },
    },
    async ({ page }) => {
      const lab = await ready(page);
      await lab.getByRole("button", { name: "Nothing is ever committed again" }).click();
      const answer = lab.locator(".feedback").getByText("Not quite.");
      await answer.waitFor();
      const [said, box] = await Promise.all([boxOf(answer), boxOf(lab.locator(".lesson-text"))]);
      assert.ok(said.y >= box.y && said.y + said.height <= box.y + box.height + 1, `the answer stands at ${said.y}, its box ends at ${box.y + box.height}`);
      assert.equal(await lab.locator("[data-diagram]").count(), 0);
      await lab.getByRole("button", { name: "Continue" }).click();
      await eventually("the diagram is there", async () => (await boxOf(lab.locator("[data-diagram]"))).height > 100);
    },
  );

if (THOROUGH)
  hostTest(
    "double-clicking an action link acts once, and other links restart and isolate nodes",
    one(
      'lab="raft" seed="7"',
      `<p><a data-netsplit="one" data-do="kill leader">kill the leader</a>
<a data-netsplit="one" data-do="restart crashed">bring it back</a> <a data-netsplit="one" data-do="cut leader">cut the leader off</a></p>`,
    ),
    {},
    async ({ page }) => {
      const lab = await ready(page);
      await ask(page, "seek 1000");
      await page.getByRole("button", { name: "kill the leader" }).dblclick();
      await lab.locator("[data-status=crashed]").waitFor();
      await ask(page, "seek 3000");
      assert.equal(await lab.locator("[data-status=crashed]").count(), 1, "the next leader lives");
      await page.getByRole("button", { name: "bring it back" }).click();
      await eventually("all are up", async () => (await lab.locator("[data-status=crashed]").count()) === 0);
      await page.getByRole("button", { name: "cut the leader off" }).click();
      await lab.locator("[data-cut]").first().waitFor();
    },
  );

if (THOROUGH)
  hostTest(
    "on a phone a custom lesson shows the preview of its lab, and Full page opens the lesson",
    one('lesson="/lessons/mine.md" height="520"'),
    { size: "phone", touch: true, files: { "/lessons/mine.md": "---\nlab: two-phase-commit\ntopic: Mine\nabout: Mine.\n---\n\n# Mine\n\nOne asks all.\n" } },
    async ({ page, context, url }) => {
      const lab = page.locator("#one");
      await eventually("its picture is there", () =>
        lab.getByRole("presentation").evaluate(({ src, naturalWidth }) => /two-phase-commit-narrow/.test(src) && naturalWidth > 0),
      );
      await lab.getByRole("button", { name: "Play" }).tap();
      await ready(page);
      const [whole] = await Promise.all([context.waitForEvent("page"), lab.getByRole("link", { name: "Full page" }).click()]);
      await whole.getByRole("heading", { name: "Mine" }).first().waitFor();
      assert.ok(whole.url().startsWith(url("/")), whole.url());
    },
  );

if (THOROUGH)
  hostTest("a looping embed repeats until the reader acts", one('lab="raft" seed="7" loop="400"'), {}, async ({ page }) => {
    await ready(page);
    await ask(page, "seek 390");
    await ask(page, "play");
    await eventually("it begins anew", async () => (await time(page)) < 380);
    await ask(page, "kill n1");
    await ask(page, "seek 390");
    await ask(page, "play");
    await eventually("it goes on", async () => (await time(page)) > 410);
  });

// The iframe embed, which exchanges messages with its host page.
const framed = (attributes, hash = "#/raft?seed=7") => `<!doctype html><html lang="en"><head><title>Frame</title><link rel="icon" href="data:,"></head>
<body><h1>Framed</h1><iframe id="frame" ${attributes} title="Raft" width="700" height="420" src="/?embed&amp;autoplay=off${hash}"></iframe></body></html>`;
const listenAll = (page) =>
  page.addInitScript(() => {
    globalThis.got = [];
    if (window.top === window)
      addEventListener("message", ({ source, data }) => {
        if (source === document.getElementById("frame").contentWindow) got.push(data);
      });
  });
const send = (page, message) => page.evaluate((message) => document.getElementById("frame").contentWindow.postMessage(message, "*"), message);
const got = (page, fits) => eventually("a message", async () => (await page.evaluate(() => got)).find(fits));

for (const sandbox of sample(["", 'sandbox="allow-scripts"'], 2, 1)) {
  hostTest(
    `an iframe ${sandbox || "without a sandbox"} exchanges messages with its parent only and rejects invalid ones`,
    framed(sandbox),
    { before: listenAll, problems: /localStorage|sandbox/i },
    async ({ page }) => {
      const ready = await got(page, ({ type }) => type === "ready");
      assert.deepEqual([ready.netsplit, ready.lab, ready.seed], [1, "raft", "7"]);
      await send(page, { netsplit: 1, type: "seek", time: 1_000, id: 1 });
      await got(page, ({ type, id }) => type === "answer" && id === 1);
      await send(page, { netsplit: 1, type: "input", line: "kill leader", id: "kill" });
      await got(page, ({ type, id }) => type === "answer" && id === "kill");
      await got(page, ({ type }) => type === "milestone");
      await send(page, { netsplit: 1, type: "link", id: 2 });
      assert.match((await got(page, ({ id }) => id === 2)).link, /\/#\/m\//);
      await send(page, { netsplit: 1, type: "state", id: 3 });
      assert.equal((await got(page, ({ id }) => id === 3)).time, 1_000);
      let id = 10;
      for (const [message, why] of [
        [{ netsplit: 2, type: "play" }, "`netsplit` should be 1"],
        [{ netsplit: 1, type: "constructor" }, "`type` should be one of play, pause"],
        [{ netsplit: 1, type: ["play"] }, "`type` should be one of"],
        [{ netsplit: 1, type: "seek", time: "1" }, "`time` should be a number"],
        [{ netsplit: 1, type: "seek", time: -1 }, "`seek -1` needs a simulated time in milliseconds"],
        [{ netsplit: 1, type: "input", line: { a: 1 } }, "`line` should be a text"],
        [{ netsplit: 1, type: "input", line: "x".repeat(501) }, "at most 500 characters"],
        [{ netsplit: 1, type: "input", line: "<img src=x onerror=alert(1)>" }, "`<img` is neither an action"],
      ]) {
        const own = ++id;
        await send(page, { ...message, id: own });
        const answer = await got(page, ({ id }) => id === own);
        assert.equal(answer.type, "error");
        assert.ok(answer.message.includes(why), answer.message);
      }
      // The frame ignores malformed messages, and messages from any window but its parent.
      const count = await page.evaluate(() => got.length);
      for (const message of [null, 7, "play", [], { type: "play" }]) await send(page, message);
      await page.evaluate(() => {
        const other = document.createElement("iframe");
        other.srcdoc = "<p>other</p>";
        document.body.append(other);
        return new Promise((resolve) => {
          other.onload = () => resolve();
        });
      });
      const sibling = page.frames().at(-1);
      await sibling.evaluate(() => parent.frames[0].postMessage({ netsplit: 1, type: "play", id: 99 }, "*")).catch(() => {});
      await frames(page);
      assert.equal(await page.evaluate(() => got.length), count, "nobody was answered");
      // The frame reacts when its URL changes.
      const frame = page.frames().find((frame) => frame.url().includes("embed"));
      await frame.locator("[data-node=n1]").waitFor();
      await page.evaluate(() => {
        document.getElementById("frame").src = document.getElementById("frame").src.replace("raft?seed=7", "gossip?nodes=0");
      });
      const refused = await got(page, ({ type, message }) => type === "error" && /nodes/.test(message));
      assert.ok(refused);
    },
  );
}

if (THOROUGH)
  hostTest(
    "on a phone an iframe shows a preview image until Play is pressed or a message arrives",
    `<!doctype html><html lang="en"><head><title>Frames</title>
<meta name="viewport" content="width=device-width"><link rel="icon" href="data:,"></head><body><h1>Framed</h1>
${["touched", "told"].map((id) => `<iframe id="${id}" title="${id}" width="100%" height="420" src="/?embed#/raft?seed=7"></iframe>`).join("\n")}</body></html>`,
    { size: "phone", touch: true },
    async ({ page, requests }) => {
      const [touched, toldOne] = ["touched", "told"].map((id) => page.frameLocator(`#${id}`));
      for (const frame of [touched, toldOne]) {
        await frame.getByRole("button", { name: "Play" }).waitFor();
        assert.ok(await frame.locator("img").evaluate((picture) => picture.decode().then(() => picture.naturalWidth > 0)), "its picture is there");
      }
      await frames(page, 5);
      assert.deepEqual(modules(requests), [], "nothing of the program is loaded");
      await touched.getByRole("button", { name: "Play" }).click();
      await touched.getByRole("button", { name: "Pause" }).waitFor();
      await page.evaluate(() => document.getElementById("told").contentWindow.postMessage({ netsplit: 1, type: "input", line: "kill n2" }, "*"));
      await toldOne.locator('[data-node="n2"][data-status="crashed"]').waitFor();
    },
  );

hostTest(
  "Play doesn't cover the preview image of a low embed",
  one('lab="raft" height="420"', '<iframe title="Framed" width="100%" height="420" src="/?embed#/raft"></iframe>'),
  { size: "phone", touch: true },
  async ({ page }) => {
    for (const embed of [page.locator("#one"), page.frameLocator("iframe")]) {
      const picture = await boxOf(embed.locator("img"));
      const play = await boxOf(embed.getByRole("button", { name: "Play" }));
      assert.ok(picture.y + picture.height <= play.y, JSON.stringify({ picture, play }));
    }
  },
);

if (THOROUGH)
  pageTest("snippets from the Embed dialog show the same moment on another site", { route: "#/raft?seed=7" }, async ({ page }) => {
    await seek(page, 1_000);
    const { digest } = await state(page);
    await fromMenu(page, "Embed");
    const form = dialog(page, "Embed");
    const snippet = form.getByRole("textbox", { name: "HTML code" });
    await form.getByRole("combobox", { name: "Content", exact: true }).selectOption("This moment");
    const element = await snippet.inputValue();
    await form.getByRole("combobox", { name: "Format", exact: true }).selectOption({ index: 1 });
    const frame = await snippet.inputValue();
    await form.getByRole("combobox", { name: "Content", exact: true }).selectOption("The run, from its start");
    await form.getByText("More options").click();
    await form.getByRole("combobox", { name: "Theme", exact: true }).selectOption("Dark");
    assert.match(await snippet.inputValue(), /\?embed&amp;theme=dark#\/raft\?seed=7"/);
    await form.getByRole("button", { name: "Copy", exact: true }).click();
    await eventually("the snippet is copied", async () => (await clipboard(page)) === (await snippet.inputValue()));
    // Paste the snippets into a page on another server, as an author would, and point their URLs at that server.
    const own = new URL(page.url()).origin;
    const browser = await launch();
    const host = {};
    const server = await serve({ hostPages: host });
    for (const [name, text] of Object.entries({ element, frame })) {
      host[`/${name}.html`] = `<!doctype html><title>${name}</title><link rel="icon" href="data:,">${text.replaceAll(own, server.url)}`;
      const { page: other, problems } = await newPage(browser, {});
      await other.goto(`${server.url}/${name}.html`);
      const lab = (name === "element" ? other : other.frameLocator("iframe")).locator("[data-lab]");
      await eventually("the same moment", async () => (await lab.getAttribute("data-digest")) === digest);
      assert.deepEqual(problems, []);
    }
    // On a phone the frame stays within its column.
    const { page: phone } = await newPage(browser, { size: "phone" });
    await phone.goto(`${server.url}/frame.html`);
    assert.deepEqual(await phone.evaluate(() => [document.querySelector("iframe").offsetWidth, document.documentElement.scrollWidth]), [374, 390]);
    // Without JavaScript, the snippet shows a link to the same moment.
    const still = await (await browser.newContext({ javaScriptEnabled: false })).newPage();
    await still.goto(`${server.url}/element.html`);
    assert.match(await still.getByRole("link", { name: "Netsplit: Raft" }).getAttribute("href"), /\/#\/m\//);
    await browser.close();
    await server.close();
  });

if (!QUICK)
  test("an embed works on another origin whose CSP allows the Netsplit origin", { timeout: LIMIT }, async () => {
    const netsplit = await serve();
    const policy = `default-src 'self'; script-src 'self' 'wasm-unsafe-eval' ${netsplit.url}; style-src 'self'; connect-src ${netsplit.url}; img-src 'self' data: ${netsplit.url}`;
    const html = one('lab="raft" seed="7" controls="full"').replace("/netsplit.js", `${netsplit.url}/netsplit.js`);
    const host = await serve({ hostPages: { "/host.html": { html, headers: { "content-security-policy": policy } } } });
    const browser = await launch();
    const { page, problems } = await newPage(browser, {});
    await page.goto(`${host.url}/host.html`);
    const lab = await ready(page);
    await eventually("a leader", async () => (await lab.locator('[data-node][data-role="leader"]').count()) === 1);
    assert.equal(await ask(page, "kill leader"), "");
    await eventually("it is down", async () => (await lab.locator('[data-node][data-status="crashed"]').count()) === 1);
    assert.deepEqual(problems, []);
    await browser.close();
    await Promise.all([netsplit.close(), host.close()]);
  });
