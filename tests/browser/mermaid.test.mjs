// Tests that the real Mermaid draws what `render -o x.mmd` writes.
import { test } from "node:test";
import mermaid from "mermaid";
import { QUICK, assert } from "./support/lib.mjs";
import { native, nativeFile } from "./support/native.mjs";

const ENTITIES = { lt: "<", gt: ">", amp: "&", quot: '"', apos: "'" };
const decoded = (text) => text.replaceAll(/&(#?\w+);/g, (_, name) => ENTITIES[name] ?? String.fromCodePoint(Number(`0${name.slice(1)}`)));

async function drawn(...args) {
  const source = nativeFile(["render", ...args], "-o", "run.mmd");
  const { svg } = await mermaid.render("run", source);
  const texts = [...svg.matchAll(/<text\b[^>]*>(.*?)<\/text>/gs)].map(([, inside]) => decoded(inside.replaceAll(/<[^>]*>/g, "")));
  return { source, svg, texts };
}

test("Mermaid draws every name, label and note of each lab's opening", { skip: QUICK }, async () => {
  for (const { id } of native("list")) {
    const { source, texts } = await drawn(id);
    const lines = source.trim().split("\n").slice(1);
    assert.ok(
      lines.some((line) => /^ +p\d+--?(>>|x|\))p\d+: /.test(line)),
      `${id} has no message`,
    );
    for (const line of lines) {
      const words = line.replace(/^.*?( as |: )/, "").replaceAll(/#(\d+);/g, (_, code) => String.fromCodePoint(code));
      assert.ok(words.trim() === "" || texts.includes(words), `${id}: “${words}” isn't drawn`);
    }
  }
});

test("markup and punctuation in names stay text", { skip: QUICK }, async () => {
  for (const names of [
    ["<b>A</b>", "x; y: #1", "%% `z` *w*"],
    ["end", "a->>b", "$$x$$ &amp;"],
    ["wrap:", "a<br>b", "@{ } \\n"],
  ]) {
    const { svg, texts } = await drawn("two-phase-commit", "--scenario", "transfer", "--names", names.join(", "));
    for (const name of names)
      assert.ok(
        texts.some((text) => text.toLowerCase() === name.toLowerCase()),
        `${name} in ${texts}`,
      );
    assert.doesNotMatch(svg, /<b>|<br|<math/i);
  }
});
