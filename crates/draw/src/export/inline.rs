//! Turns a drawing into plain SVG 1.1: its styles become attributes, and what only the page needs is dropped.

use super::style::{self, Element, PAINT_ORDER, PRESENTATION, Pairs, Sheet, expand, get};
use crate::markup::{self, Markup};
use std::borrow::Cow;
use std::cell::RefCell;

/// The attributes to keep. Geometry attributes always apply, and presentation attributes apply unless a sheet
/// overrides them.
const KEPT: [&str; 26] = [
    "id",
    "x",
    "y",
    "cx",
    "cy",
    "r",
    "rx",
    "ry",
    "d",
    "width",
    "height",
    "transform",
    "patternUnits",
    "patternTransform",
    "fill",
    "fill-rule",
    "stroke",
    "stroke-width",
    "stroke-dasharray",
    "stroke-linecap",
    "stroke-linejoin",
    "opacity",
    "fill-opacity",
    "font-weight",
    "text-anchor",
    "clip-path",
];

type Attributes = Vec<(&'static str, Cow<'static, str>)>;

type Sheets = &'static [&'static str];

thread_local! {
    /// Reading the sheets takes longer than drawing a figure, and an exam has hundreds of figures.
    static INLINERS: RefCell<Vec<Inliner>> = const { RefCell::new(Vec::new()) };
}

/// Calls `work` with the inliner that styles drawings as if they were inside an `<svg>` with this `class`.
pub fn with_inliner<T>(sheets: Sheets, dark: bool, class: &str, work: impl FnOnce(&mut Inliner) -> T) -> T {
    INLINERS.with_borrow_mut(|all| {
        let known =
            all.iter().position(|it| it.dark == dark && it.root.class == class && it.sheets == sheets);
        let nth = known.unwrap_or_else(|| {
            all.push(Inliner::new(sheets, dark, class));
            all.len() - 1
        });
        work(&mut all[nth])
    })
}

/// Applies style sheets to drawings. It remembers each style, because the next drawing asks for the same ones.
pub struct Inliner {
    sheets: Sheets,
    dark: bool,
    sheet: Sheet<'static>,
    root: Style,
}

/// The style of the elements that have one tag, one list of classes and the same ancestors.
struct Style {
    tag: &'static str,
    class: String,
    looks: Pairs,
    custom: Pairs,
    children: Vec<Style>,
}

impl Style {
    fn new(sheet: &Sheet, element: &Element, tag: &'static str, inherited: &Pairs) -> Self {
        let (looks, custom) = sheet.style(element, inherited);
        Style { tag, class: element.class.to_owned(), looks, custom, children: Vec::new() }
    }

    fn of_child(&mut self, sheet: &Sheet, element: &Element, tag: &'static str) -> &mut Style {
        let known = self.children.iter().position(|it| it.tag == tag && it.class == element.class);
        let nth = known.unwrap_or_else(|| {
            self.children.push(Style::new(sheet, element, tag, &self.custom));
            self.children.len() - 1
        });
        &mut self.children[nth]
    }
}

impl Inliner {
    fn new(sheets: Sheets, dark: bool, class: &str) -> Self {
        // The sheet borrows its text, and there are only a few inliners, which last as long as their thread.
        let sheet = Sheet::read(style::text(sheets).leak(), dark);
        let root = Style::new(&sheet, &Element { tag: "svg", class, parent: None }, "svg", &sheet.tokens);
        Inliner { sheets, dark, sheet, root }
    }

    /// Returns the value of a design token, such as `--paper`.
    pub fn token(&self, name: &str) -> Option<&str> {
        get(&self.root.custom, name)
    }

    pub fn inline(&mut self, drawing: &Markup) -> Vec<Markup> {
        let class = self.root.class.clone();
        let root = Element { tag: "svg", class: &class, parent: None };
        let mut out = Vec::new();
        inline(&self.sheet, drawing, &root, &mut self.root, &mut out);
        out
    }
}

fn inline(sheet: &Sheet, node: &Markup, parent: &Element, parents_style: &mut Style, out: &mut Vec<Markup>) {
    let own = match node {
        Markup::Element(own) => own,
        Markup::List(list) => {
            return list.iter().for_each(|it| inline(sheet, it, parent, parents_style, out));
        }
        Markup::Text(_) => return out.push(node.clone()),
    };
    let class = value(&own.attributes, "class").unwrap_or_default();
    let element = Element { tag: own.tag, class, parent: Some(parent) };
    let style = parents_style.of_child(sheet, &element, own.tag);
    let mut attributes = attributes(own, style);
    let mut children = Vec::new();
    for child in &own.children {
        inline(sheet, child, &element, style, &mut children);
    }
    if is_unseen(&attributes) || own.tag == "g" && children.is_empty() {
        return;
    }
    let has_halo = value(&own.attributes, PAINT_ORDER).or(value(&attributes, PAINT_ORDER)).is_some();
    attributes.retain(|(name, _)| *name != PAINT_ORDER);
    let mut plain = markup::Element { tag: own.tag, key: own.key.clone(), attributes, children };
    if has_halo {
        // SVG 1.1 paints a text element's stroke over its fill, so the outline goes first as a separate element.
        let mut halo = plain.clone();
        set(&mut halo.attributes, "fill", "none".to_owned());
        out.push(halo.into());
        plain.attributes.retain(|(name, _)| !name.starts_with("stroke"));
    }
    out.push(plain.into());
}

fn attributes(own: &markup::Element, style: &Style) -> Attributes {
    let kept = own.attributes.iter().filter(|(name, _)| KEPT.contains(name));
    let mut attributes = kept.map(|(name, value)| (*name, expand(value, &style.custom).into())).collect();
    for (name, value) in &style.looks {
        if let Some(name) = PRESENTATION.into_iter().find(|known| known == name) {
            set(&mut attributes, name, value.clone());
        }
    }
    attributes
}

fn value<'a>(attributes: &'a Attributes, name: &str) -> Option<&'a str> {
    attributes.iter().find(|(known, _)| *known == name).map(|(_, value)| &**value)
}

fn set(attributes: &mut Attributes, name: &'static str, value: String) {
    match attributes.iter_mut().find(|(known, _)| *known == name) {
        Some((_, old)) => *old = value.into(),
        None => attributes.push((name, value.into())),
    }
}

/// Returns whether an element is invisible, like those that exist only to receive clicks or focus.
fn is_unseen(attributes: &Attributes) -> bool {
    let is_none = |name| value(attributes, name).map(|value| value == "none");
    is_none("fill") == Some(true) && is_none("stroke") != Some(false)
}
