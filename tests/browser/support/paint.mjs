// Finds text on the stage that the browser paints under something else, or on top of a line.

// Runs in the page. Returns a description of each such text in the present frame.
export function obscuredTexts() {
  const root = document.querySelector("[data-stage]");
  if (!root) return [];
  const alpha = (colour) => (colour === "none" ? 0 : Number(/(?:\/|^rgba\(.*,)\s*([\d.]+)\)$/.exec(colour)?.[1] ?? 1));
  const opacityOf = (element) => (element === root ? 1 : Number(getComputedStyle(element).opacity) * opacityOf(element.parentElement));
  // In the order of painting.
  const marks = [...root.querySelectorAll("text, path, line, rect, circle, ellipse, polygon, polyline")]
    .filter((element) => element.checkVisibility({ visibilityProperty: true }) && !element.closest("defs, clipPath, mask"))
    .map((element) => {
      const style = getComputedStyle(element);
      const opacity = opacityOf(element);
      const fill = element.tagName === "line" ? 0 : opacity * style.fillOpacity * alpha(style.fill);
      const stroke = opacity * style.strokeOpacity * alpha(style.stroke);
      return { element, fill, stroke, isText: element.tagName === "text", box: element.getBoundingClientRect() };
    })
    .filter(({ fill, stroke }) => Math.max(fill, stroke) > 0.05);

  // A text's box also has room for accents and descenders, which may touch its neighbours.
  const letters = ({ left, right, top, height }) => ({ left: left + 1, right: right - 1, top: top + 0.28 * height, bottom: top + 0.76 * height });
  const meets = (one, other) => one.left < other.right && other.left < one.right && one.top < other.bottom && other.top < one.bottom;
  const local = (mark, point) => point.matrixTransform((mark.inverse ??= mark.element.getScreenCTM().inverse()));
  const fills = (mark, point) => mark.element.isPointInFill(local(mark, point));
  const strokes = (mark, point) => mark.stroke > 0.05 && mark.element.isPointInStroke(local(mark, point));

  function obscurer(text, place) {
    const area = letters(text.box);
    const near = marks.filter((mark) => mark !== text && meets(area, mark.isText ? letters(mark.box) : grown(mark.box)));
    const other = near.find((mark) => mark.isText);
    if (other) return other;
    const above = near.filter((mark) => marks.indexOf(mark) > place);
    const below = near.filter((mark) => marks.indexOf(mark) < place).reverse();
    // Probing is slow, and most texts have the same surroundings as in an earlier frame.
    const look = ({ element, box, fill, stroke }) => [element.cloneNode().outerHTML, box, fill, stroke];
    const surroundings = JSON.stringify([area, above.map(look), below.map(look)]);
    globalThis.clearSurroundings ??= new Set();
    if (globalThis.clearSurroundings.has(surroundings)) return;
    for (let x = area.left; x <= area.right; x += 1.5) {
      for (const y of [area.top, (area.top + area.bottom) / 2, area.bottom]) {
        const point = new DOMPoint(x, y);
        const cover = above.find((mark) => (mark.fill > 0.3 && fills(mark, point)) || strokes(mark, point));
        if (cover) return cover;
        // An opaque ground hides whatever passes beneath it.
        const seen = below.find((mark) => strokes(mark, point) || (mark.fill > 0.9 && fills(mark, point)));
        if (seen && strokes(seen, point) && isThin(seen)) return seen;
      }
    }
    globalThis.clearSurroundings.add(surroundings);
  }
  const grown = ({ left, right, top, bottom }) => ({ left: left - 2, right: right + 2, top: top - 2, bottom: bottom + 2 });
  // A broad stroke, such as a ring's band, is a ground rather than a line.
  const isThin = ({ element }) => Number.parseFloat(getComputedStyle(element).strokeWidth) < 6;

  return marks.flatMap((mark, place) => {
    const by = mark.isText && mark.fill > 0.3 && mark.element.textContent.trim() && obscurer(mark, place);
    const name = ({ element, isText }) => (isText ? `“${element.textContent}”` : `${element.tagName}.${element.getAttribute("class")}`);
    return by ? [`${name(mark)} by ${name(by)}`] : [];
  });
}
