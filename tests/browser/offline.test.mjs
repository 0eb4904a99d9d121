// Tests offline use and version updates. Only a full build in dist/ has a service worker.
import { createHash } from "node:crypto";
import { cpSync, existsSync, mkdtempSync, readFileSync, readdirSync, renameSync, writeFileSync } from "node:fs";
import { after, test } from "node:test";
import { tmpdir } from "node:os";
import { join, relative, sep } from "node:path";
import { LIMIT, SUB_PATH, THOROUGH, assert, cannot, launch, newPage, open, ready, sample, serve } from "./support/lib.mjs";
import { DIST } from "../../xtask/scripts/server.mjs";
import { button, eventually, go, lab } from "./support/lab.mjs";

const built = existsSync(join(DIST, "sw.js"));

// All tests share one browser, because Chromium doesn't check for updates during its first minute.
let browser;
after(async () => (await browser)?.close());

// Defines a test with its own server, which the test can shut down. Takes the options of `newPage`, and the `files` of `serve`.
function offlineTest(name, options, body) {
  const missing = built ? undefined : "dist/ has no service worker: cargo xtask build";
  test(name, { timeout: LIMIT, skip: missing ?? cannot(options) }, async () => {
    let folder = DIST;
    const server = await serve({ dist: () => folder, files: options.files });
    browser ??= launch();
    const base = server.url + (options.base ?? "/");
    // Reduced motion pauses the home page's demo, which would otherwise play throughout the long waits.
    const { context, page, problems } = await newPage(await browser, { offline: true, reducedMotion: true, ...options });
    try {
      const swap = (to) => {
        folder = to;
      };
      await body({ context, page, server, base, swap, problems });
    } finally {
      await context.close();
      await server.close().catch(() => {});
    }
  });
}

const kept = (page) =>
  page.evaluate(async () => {
    await navigator.serviceWorker.ready;
    await new Promise((done) => {
      if (navigator.serviceWorker.controller) done();
      else navigator.serviceWorker.addEventListener("controllerchange", done, { once: true });
    });
  });
const offline = (page) => page.locator('meta[name="netsplit"]').getAttribute("data-offline");
const build = (page) => page.evaluate(() => document.querySelector('meta[name="netsplit"]').dataset.module);
const caches = (page) => page.evaluate(() => globalThis.caches.keys());

// Returns the files that aren't cached, although they belong to no extra or a part of the core needs them.
const missingFromCore = (page) =>
  page.evaluate(async () => {
    const isExtra = (name) => /practice|playground|own_runs|programs/.test(name);
    const { module } = document.querySelector('meta[name="netsplit"]').dataset;
    const { parts } = await import(new URL(module.replace(/\.js$/, "-modules.js"), document.baseURI));
    const modules = [...parts].flatMap(([part, files]) => (isExtra(part) ? [] : files.map((file) => module.replace(/\.js$/, `-${file}.wasm`))));
    const { hashes } = await (await fetch("files.json")).json();
    const others = Object.keys(hashes).filter((path) => !isExtra(path) && path !== "index.html");
    const paths = [...new Set([...modules, ...others])];
    const found = await Promise.all(paths.map((path) => globalThis.caches.match(path, { ignoreVary: true })));
    return paths.filter((_, index) => !found[index]);
  });

// Returns `files` for a server that counts the requests for `path` in `count`, and fails the first `failures` of them.
function unreliable(path, failures) {
  return {
    count: 0,
    failures,
    get [path]() {
      return this.count++ < this.failures ? join(DIST, "missing") : undefined;
    },
  };
}

// Serve from a sub-path, which is the harder case.
const hiccup = { base: SUB_PATH, files: unreliable(`${SUB_PATH}print.css`, 1) };
offlineTest("after one visit with a failed request, labs, a lesson, Set up and Export work offline", hiccup, async ({ context, page, server, base }) => {
  await open(page, base);
  await kept(page);
  assert.equal(hiccup.files.count, 2);
  assert.deepEqual(await missingFromCore(page), []);
  await server.close();
  await context.setOffline(true);
  // Lazily loaded modules are available even without a reload.
  await go(page, `${base}#/split-brain`);
  // Match the lab by name, because the home page has a lab too.
  await page.locator("[data-lab=split-brain]").waitFor();
  await page.goto("about:blank");
  await open(page, base);
  await page.getByRole("heading", { name: "Foundations" }).waitFor();
  const own = await page.locator('[data-topic] a:not([href^="#/lesson"])').evaluateAll((all) => all.map((a) => a.getAttribute("href")));
  assert.ok(own.length >= 7, `${own}`);
  for (const href of sample(own, 12)) {
    await page.goto("about:blank");
    await page.goto(base + href);
    await lab(page).waitFor();
  }
  await page.goto("about:blank");
  await page.goto(`${base}#/lesson/leader-election`);
  await page.getByRole("region", { name: "Lesson" }).waitFor();
  await page.reload();
  await page.getByRole("region", { name: "Lesson" }).waitFor();
  // A dialog that was never opened online works too.
  await page.goto("about:blank");
  await page.goto(`${base}#/raft?seed=7`);
  await button(page, "Set up").first().click();
  await button(page, "Add sites").waitFor();
  await page.goto("about:blank");
  await page.goto(`${base}#/raft?seed=7`);
  await button(page, "Share this moment").click();
  await page.getByRole("button", { name: "Export…" }).click();
  await page.getByRole("img", { name: "Preview of the picture" }).waitFor();
});

if (THOROUGH)
  offlineTest(
    "after a visit to one chapter, Find leads to another offline, with its font and its live figure",
    { base: SUB_PATH },
    async ({ context, page, server, base }) => {
      await page.goto(`${base}chapters/raft.html`);
      await kept(page);
      await server.close();
      await context.setOffline(true);
      await page.goto(`${base}chapters/`);
      await page.getByRole("searchbox", { name: "Find" }).fill("can paxos decide two different values?");
      await page.keyboard.press("Enter");
      await page.locator('[data-href="chapters/paxos.html#why-it-works"]').click();
      await page.locator("#figure-1").scrollIntoViewIfNeeded();
      await button(page.locator("#figure-1"), "Why?").first().waitFor();
      assert.ok(await page.evaluate(async () => (await document.fonts.load('1em "Netsplit Inter"')).length > 0));
    },
  );

if (THOROUGH)
  offlineTest("exercises are cached only after the practice page is visited", {}, async ({ context, page, server, base }) => {
    const keptFor = (word) =>
      page.evaluate(async (word) => {
        const requests = await (await globalThis.caches.open((await globalThis.caches.keys())[0])).keys();
        return requests.filter(({ url }) => url.includes(word) && !url.includes("/guides/")).length;
      }, word);
    await open(page, `${base}#/lessons`);
    await kept(page);
    for (const word of ["practice", "programs", "own_runs", "playground"]) assert.equal(await keptFor(word), 0, word);
    await page.getByRole("main").getByRole("link", { name: "Practice" }).click();
    await page.getByRole("link", { name: "Start practising" }).waitFor();
    await server.close();
    await context.setOffline(true);
    await page.goto("about:blank");
    await open(page, `${base}#/practice/ring`);
    await button(page, "Check").waitFor();
  });

if (THOROUGH)
  offlineTest("a log opens offline once its page has been visited", {}, async ({ context, page, server, base }) => {
    await open(page, `${base}#/open`);
    await kept(page);
    await server.close();
    await context.setOffline(true);
    await page.goto("about:blank");
    await open(page, `${base}#/open?from=own_runs/course.log`);
    await page.locator("[data-finding=two-leaders]").waitFor();
  });

for (const [when, first] of [
  ["first", "#/playground"],
  ["later", "#/lessons"],
]) {
  if (THOROUGH)
    offlineTest(`the playground is fully cached and works offline if it was opened ${when}`, {}, async ({ context, page, server, base }) => {
      await open(page, base + first);
      await kept(page);
      await go(page, `${base}#/playground`);
      const missing = () =>
        page.evaluate(async () => {
          const files = Object.keys(JSON.parse((await (await fetch("sw.js")).text()).match(/FILES ?= ?(\{[^}]*\})/)[1]));
          const found = await Promise.all(files.map((path) => globalThis.caches.match(path)));
          return files.filter((path, index) => path.includes("playground") && !found[index]);
        });
      await eventually("all its files are kept", async () => (await missing()).length === 0);
      await server.close();
      await context.setOffline(true);
      await page.goto("about:blank");
      await open(page, `${base}#/playground?example=token-mutex`);
      await page.getByRole("textbox", { name: "Code", exact: true }).getByText("Token mutex").waitFor();
      await go(page, `${base}#/playground?exercise=vote-once`);
      await page.getByText("Your task").waitFor();
      await button(page, "Try to break it").first().click();
      await page.locator('[data-search="found"]').waitFor();
    });
}

// Waits until a new version is installed and the page announces it. The download can take a long time on a slow machine.
async function said(page) {
  await page.evaluate(async () => {
    const registration = await navigator.serviceWorker.ready;
    while (!registration.waiting) await new Promise((done) => setTimeout(done, 100));
  });
  await page.getByText("A new version is ready.").waitFor();
}

// Copies a build and makes it look like the next release, with new hashed file names and an updated page.
function release(from) {
  const folder = join(mkdtempSync(join(tmpdir(), "netsplit-")), "dist");
  cpSync(from, folder, { recursive: true });
  const old = readdirSync(folder)
    .find((name) => /-[0-9a-f]{16}\.js$/.test(name) && name.startsWith("netsplit-web"))
    .match(/[0-9a-f]{16}/)[0];
  const fresh = createHash("sha256").update(folder).digest("hex").slice(0, 16);
  for (const name of readdirSync(folder)) {
    const path = join(folder, name);
    if (/\.(js|html)$/.test(name)) writeFileSync(path, readFileSync(path, "utf8").replaceAll(old, fresh));
    if (name.includes(old)) renameSync(path, join(folder, name.replace(old, fresh)));
  }
  // Update the version and the service worker's file list, as xtask/src/offline.rs would.
  const page = readFileSync(join(folder, "index.html"), "utf8");
  const version = page.match(/data-offline="(\w+)"/)[1];
  writeFileSync(join(folder, "index.html"), page.replaceAll(version, fresh));
  const worker = readFileSync(join(folder, "sw.js"), "utf8").replace(version, fresh);
  const list = readdirSync(folder, { recursive: true, withFileTypes: true })
    .filter((entry) => entry.isFile() && entry.name !== "sw.js")
    .map((entry) => join(entry.parentPath, entry.name))
    .map((path) => [relative(folder, path).replaceAll(sep, "/"), `sha256-${createHash("sha256").update(readFileSync(path)).digest("base64")}`])
    .map(([path, hash]) => [path === "index.html" ? "./" : path, hash]);
  writeFileSync(join(folder, "sw.js"), worker.replace(/const FILES = {[^}]*};/, `const FILES = ${JSON.stringify(Object.fromEntries(list))};`));
  return { folder, version: fresh };
}

if (THOROUGH)
  offlineTest("a new version is cached in full, announced, and never mixed with the old one", {}, async ({ context, page, base, swap, problems }) => {
    await open(page, base);
    await kept(page);
    const [first, firstBuild] = [await offline(page), await build(page)];
    assert.equal((await caches(page)).length, 1);

    const next = release(DIST);
    swap(next.folder);
    const other = await context.newPage();
    await open(other, base);
    assert.equal(await offline(other), first, "the page that is open decides");
    await said(other);
    await eventually("both versions are kept", async () => (await caches(page)).length === 2);
    // The old page still loads modules of its own version, which the server no longer has.
    await go(page, `${base}#/gossip`);
    await page.locator("[data-lab=gossip]").waitFor();
    const modules = await page.evaluate(() =>
      performance
        .getEntriesByType("resource")
        .map(({ name }) => name)
        .filter((name) => /netsplit-web-/.test(name)),
    );
    assert.ok(
      modules.some((name) => name.includes("-gossip.wasm")),
      `${modules}`,
    );
    const hash = firstBuild.match(/[0-9a-f]{16}/)[0];
    for (const name of modules) assert.ok(name.includes(hash), `${name} is not of ${hash}`);

    // The update waits while two tabs are open.
    await button(other, "Reload").click();
    await other.getByText("Close the other tabs of Netsplit first").waitFor();
    assert.equal(await offline(other), first);
    await page.close();
    await button(other, "Reload").click();
    await eventually("the next version", async () => (await offline(other).catch(() => null)) === next.version);
    await ready(other);
    await eventually("the old one is forgotten", async () => (await caches(other)).length === 1);
    await context.setOffline(true);
    await other.goto(`${base}#/clocks`);
    await other.reload();
    await lab(other).waitFor();
    assert.deepEqual(problems, []);
  });

if (THOROUGH)
  offlineTest("a postponed update takes effect on a later visit", {}, async ({ page, base, swap }) => {
    await open(page, base);
    await kept(page);
    const next = release(DIST);
    swap(next.folder);
    await page.reload();
    await said(page);
    await button(page, "Later").click();
    // The browser briefly treats the page that was just left as still open, so the update can take another visit.
    await eventually("the next version", async () => {
      await page.goto("about:blank");
      await open(page, base);
      return page
        .waitForFunction((version) => document.querySelector("[data-offline]").dataset.offline === version, next.version, { timeout: 3_000 })
        .catch(() => false);
    });
    await ready(page);
    assert.equal((await caches(page)).length, 1);
  });

if (THOROUGH)
  offlineTest("a new version with a corrupt file is not installed", {}, async ({ page, base, swap }) => {
    await open(page, base);
    await kept(page);
    const first = await offline(page);
    const half = release(DIST);
    // Simulate a half-finished deployment: the file list is new, but one file doesn't match its hash.
    const style = readdirSync(half.folder).find((name) => name.startsWith("style-"));
    writeFileSync(join(half.folder, style), "/* other */");
    swap(half.folder);
    await page.reload();
    await ready(page);
    await page.evaluate(async () => {
      const registration = await navigator.serviceWorker.getRegistration();
      await registration.update().catch(() => {});
      const worker = registration.installing;
      if (worker)
        await new Promise((done) => {
          worker.onstatechange = () => worker.state === "redundant" && done();
        });
    });
    assert.equal(await offline(page), first);
    assert.equal(await page.getByText("A new version is ready.").count(), 0);
    const stored = ([name, path]) => globalThis.caches.open(name).then(async (cache) => Boolean(await cache.match(path)));
    const unfinished = (await caches(page)).find((name) => name.endsWith(half.version));
    assert.equal(await page.evaluate(stored, [unfinished, style]), false);
  });

const outage = unreliable("/guides/index.html", Infinity);
if (THOROUGH)
  offlineTest("after a failed install, the next visit fetches only the missing files", { files: outage }, async ({ page, base }) => {
    await open(page, base);
    const isRegistered = () => page.evaluate(async () => Boolean(await navigator.serviceWorker.getRegistration()));
    await eventually("the install fails", async () => outage.count > 0 && !(await isRegistered()));
    outage.failures = 0;
    // From now on, the install would fail if it asked for this file again.
    outage["/print.css"] = join(DIST, "missing");
    await page.reload();
    await kept(page);
    assert.deepEqual(await missingFromCore(page), []);
  });

if (THOROUGH)
  offlineTest("an embed registers no service worker", {}, async ({ page, base }) => {
    await open(page, `${base}?embed#/raft`);
    // Wait until the page's own idle work has run (static/scripts/boot.js).
    await page.evaluate(() => new Promise((done) => requestIdleCallback(() => setTimeout(done, 1_000), { timeout: 5_000 })));
    assert.equal(await page.evaluate(async () => (await navigator.serviceWorker.getRegistrations()).length), 0);
  });

offlineTest(
  "the manifest and icons are valid, and Chromium reports the app as installable",
  { chromium: "Firefox installs no pages" },
  async ({ page, base }) => {
    await open(page, base);
    const client = await page.context().newCDPSession(page);
    const { errors, data } = await client.send("Page.getAppManifest");
    assert.deepEqual(errors, []);
    const manifest = JSON.parse(data);
    assert.equal(manifest.start_url, "./#/");
    for (const { src, sizes } of manifest.icons) {
      const size = await page.evaluate(async (src) => {
        const image = await createImageBitmap(await (await fetch(src)).blob());
        return `${image.width}x${image.height}`;
      }, src);
      assert.equal(size, sizes);
    }
    const { installabilityErrors } = await client.send("Page.getInstallabilityErrors");
    assert.deepEqual(
      installabilityErrors.filter(({ errorId }) => errorId !== "in-incognito"),
      [],
    );
  },
);
