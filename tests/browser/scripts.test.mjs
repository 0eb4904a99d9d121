// Tests the scripts in xtask/scripts that need no browser.
import { execFileSync } from "node:child_process";
import { test } from "node:test";
import { fileURLToPath } from "node:url";
import { assert, serve } from "./support/lib.mjs";

const ROOT = fileURLToPath(new URL("../..", import.meta.url));

test("the server finds a folder however its path is spelt, and serves nothing outside it", async () => {
  const server = await serve({ dist: () => `${ROOT}/static//icons` });
  const status = async (path) => (await fetch(server.url + path)).status;
  try {
    assert.equal(await status("/icon.svg"), 200);
    assert.equal(await status("/..%2Fpreview.png"), 404);
  } finally {
    await server.close();
  }
});

const release = (tag_name, more) => ({ tag_name, draft: false, prerelease: false, assets: [{ name: "netsplit-site.tar.gz" }], ...more });
const chosen = (...pages) => execFileSync(process.execPath, ["xtask/scripts/releases.mjs"], { cwd: ROOT, input: JSON.stringify(pages), encoding: "utf8" });

test("the site serves each release that has its archive, and Embed offers the highest stable one", () => {
  const unserved = [release("v3.0.0", { assets: [] }), release("v4.0.0", { draft: true }), release("slides")];
  const unstable = [release("v2.0.0-beta.1"), release("v1.11.0", { prerelease: true })];
  const stable = [release("v1.9.1"), release("v1.10.0")];
  assert.equal(chosen(unserved, unstable, stable), "tags=v1.9.1 v1.10.0 v1.11.0 v2.0.0-beta.1\nlatest=v1.10.0\n");
  assert.equal(chosen([]), "tags=\nlatest=\n");
});
