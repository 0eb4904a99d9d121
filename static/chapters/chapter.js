// Adds the theme, the live figures and the reader's progress to a chapter, which is complete without this script. It isn't a module,
// because a module would set the theme only after the first paint.

// The keys are shared with the program (src/page/widgets/theme.rs, src/page/teaching/courses/progress.rs).
const THEME = "netsplit.theme";
const READ = "netsplit.chapters";

// In a sandboxed page, even accessing `localStorage` throws.
function withStorage(use) {
  try {
    return use(localStorage);
  } catch {
    return null;
  }
}

document.documentElement.dataset.theme =
  withStorage((storage) => storage.getItem(THEME)) ?? (matchMedia("(prefers-color-scheme: dark)").matches ? "dark" : "light");

addEventListener("DOMContentLoaded", async () => {
  const button = document.querySelector(".print");
  button.hidden = false;
  button.addEventListener("click", () => print());
  const article = document.querySelector("[data-chapter]");
  if (article) markReadAtEnd(article);
  const labs = document.querySelectorAll("netsplit-lab");
  // The text refers to the figures, so they start without a tap on a phone too, unless the reader is saving data.
  for (const lab of labs) lab.toggleAttribute("autoplay", !navigator.connection?.saveData);
  // If the script fails to load, the reader keeps the stills.
  if (labs.length > 0) import("../netsplit.js").catch(() => {});
  const { wanted } = await import("../words.js");
  document.querySelector(`.untranslated[lang="${wanted()}"]`)?.removeAttribute("hidden");
});

function markReadAtEnd(article) {
  const observer = new IntersectionObserver((entries) => {
    if (!entries.some((entry) => entry.isIntersecting)) return;
    observer.disconnect();
    withStorage((storage) => {
      const read = new Set(storage.getItem(READ)?.split(" ")).add(article.dataset.chapter);
      storage.setItem(READ, [...read].join(" "));
    });
  });
  observer.observe(article.lastElementChild);
}
