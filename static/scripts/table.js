// Makes room for the table of *What can it survive?* in a narrow embed, where the table goes below the stage. Only such embeds load this.

// Below this width in pixels, the stage and the table don't fit side by side (static/styles/embed.css).
const WIDTH_MIN = 650;
// The share of the embed's usual height that the stage keeps.
const STAGE_SHARE = 0.7;
// The element's border, and rounding.
const SLACK = 4;

/**
 * Calls `fit` with the height at which the lab in `place` shows its whole table, or with 0 while the table stands beside the stage.
 * @param {HTMLElement} place
 * @param {(height: number) => void} fit
 */
export function followTable(place, fit) {
  const arrival = new MutationObserver(look);
  function look() {
    const table = place.querySelector(".embed-table");
    if (!table) return;
    arrival.disconnect();
    followSize(place, table, fit);
  }
  arrival.observe(place, { childList: true, subtree: true });
  look();
}

/**
 * @param {HTMLElement} place
 * @param {Element} table
 * @param {(height: number) => void} fit
 */
function followSize(place, table, fit) {
  let stage = 0;
  let needed = 0;
  function arrange() {
    if (!place.isConnected) return sizes.disconnect();
    // A hidden embed has no size.
    if (place.clientWidth === 0) return;
    const isStacked = place.toggleAttribute("data-stacked", place.clientWidth < WIDTH_MIN);
    stage = isStacked ? stage || Math.round(place.clientHeight * STAGE_SHARE) : 0;
    // A lab without a table has only a sentence there, so the stage gets the rest.
    if (isStacked && table.querySelector("[data-survival=complete]:not(:has(li))")) {
      stage = Math.max(stage, place.clientHeight - table.clientHeight - SLACK);
    }
    place.style.setProperty("--stage-height", `${stage}px`);
    // The table empties whenever it starts again, and the host page shouldn't jump each time.
    const least = table.querySelector("[data-survival=running]") ? needed : 0;
    needed = isStacked ? Math.max(least, stage + table.clientHeight + SLACK) : 0;
    fit(needed);
  }
  // Changing a size from within the observer would be reported as an error.
  const sizes = new ResizeObserver(() => setTimeout(arrange));
  sizes.observe(place);
  sizes.observe(table);
}
