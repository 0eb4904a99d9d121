// There is nothing to bundle: the element's script finds its files relative to its own URL, so the page must load it from the site. This
// module only logs an error if that step was forgotten. It is safe to import on a server.
const FORGOTTEN = `netsplit: no script has defined <netsplit-lab>. Besides the import two things are needed:
1. npx netsplit public/netsplit
2. in the page: <script type="module" src="/netsplit/netsplit.js"></script>`;
// How long to let the page render before checking, in ms.
const PATIENCE = 5_000;

if (typeof document !== "undefined") {
  setTimeout(() => document.querySelector("netsplit-lab:not(:defined)") && console.error(FORGOTTEN), PATIENCE);
}
