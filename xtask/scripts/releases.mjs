// Chooses the releases that the website serves, and prints them as the outputs of a workflow's step.
// Usage: gh api --paginate --slurp repos/OWNER/NAME/releases | node xtask/scripts/releases.mjs
import { json } from "node:stream/consumers";

const ARCHIVE = "netsplit-site.tar.gz";
// A tag becomes the name of a folder, and a word in a shell script.
const VERSION = /^v\d+\.\d+\.\d+([-+][\w.+-]+)?$/;

// Returns the tags that get a folder, and the one that Embed offers, which is empty if there is none.
function choose(releases) {
  // Somebody can also make a release by hand, without our archive.
  const served = releases.filter(({ draft, tag_name, assets }) => !draft && VERSION.test(tag_name) && assets.some(({ name }) => name === ARCHIVE));
  const stable = served.filter(({ prerelease, tag_name }) => !prerelease && !tag_name.includes("-"));
  const tagsOf = (some) => some.map(({ tag_name }) => tag_name).sort(new Intl.Collator("en", { numeric: true }).compare);
  return { tags: tagsOf(served), latest: tagsOf(stable).at(-1) ?? "" };
}

const { tags, latest } = choose((await json(process.stdin)).flat());
console.log(`tags=${tags.join(" ")}\nlatest=${latest}`);
