// Nothing to bundle. The element's script finds its files by its own address, so it stays beside them, in a folder of the site's, and
// the page loads it from there. Whoever has forgotten that is told; a server, which has no page, may import this, too.
const FORGOTTEN = `netsplit: no script has defined <netsplit-lab>. Besides the import two things are needed:
1. npx netsplit public/netsplit
2. in the page: <script type="module" src="/netsplit/netsplit.js"></script>`;
// Until then the page may still be drawing itself, ms.
const PATIENCE = 5_000;

if (typeof document !== "undefined") {
  setTimeout(() => document.querySelector("netsplit-lab:not(:defined)") && console.error(FORGOTTEN), PATIENCE);
}
