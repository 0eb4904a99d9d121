//! Computes an element's style from the page's style sheets, so that the style can be inlined in a standalone
//! SVG.
//!
//! `simplecss` matches the selectors. This module implements inherited custom properties, `var()` and
//! multiplication in `calc()`. The drawings in `crates/draw/styles` need nothing more.

use crate::numbers::number;
use simplecss::{AttributeOperator, PseudoClass, Selector};

/// The colours and fonts that all other sheets use.
pub const TOKENS: &str = include_str!("../../styles/style.css");
/// The stage's style sheets, in cascade order.
pub const STAGE: [&str; 5] = [
    TOKENS,
    include_str!("../../styles/stage.css"),
    include_str!("../../styles/parts.css"),
    include_str!("../../styles/figures.css"),
    include_str!("../../styles/cuts.css"),
];
/// The same, with the diagram's.
pub const DIAGRAM: [&str; 6] =
    [TOKENS, STAGE[1], STAGE[2], STAGE[3], STAGE[4], include_str!("../../styles/diagram.css")];

/// The SVG 1.1 presentation attributes that the sheets use, plus `paint-order`, which `inline` emulates.
pub const PRESENTATION: [&str; 14] = [
    "fill",
    "fill-opacity",
    "stroke",
    "stroke-width",
    "stroke-opacity",
    "stroke-dasharray",
    "stroke-linecap",
    "stroke-linejoin",
    "opacity",
    "font-family",
    "font-size",
    "font-weight",
    "text-anchor",
    PAINT_ORDER,
];

/// A property that SVG 1.1 doesn't support.
pub const PAINT_ORDER: &str = "paint-order";

/// The font stacks for figures, with fallbacks that a book or slide deck is likely to have.
const FONTS: [(&str, &str); 2] =
    [("--sans", "Inter, system-ui, sans-serif"), ("--mono", "JetBrains Mono, ui-monospace, monospace")];

/// Name-value pairs with unique names.
pub type Pairs = Vec<(String, String)>;

fn set(pairs: &mut Pairs, name: &str, value: String) {
    match pairs.iter_mut().find(|(known, _)| known == name) {
        Some((_, old)) => *old = value,
        None => pairs.push((name.to_owned(), value)),
    }
}

pub fn get<'p>(pairs: &'p Pairs, name: &str) -> Option<&'p str> {
    pairs.iter().find(|(known, _)| known == name).map(|(_, value)| value.as_str())
}

/// An element and its ancestors, for matching selectors.
#[derive(Clone, Copy)]
pub struct Element<'e> {
    pub tag: &'e str,
    /// The element's classes, separated by spaces.
    pub class: &'e str,
    pub parent: Option<&'e Element<'e>>,
}

impl simplecss::Element for Element<'_> {
    fn parent_element(&self) -> Option<Self> {
        self.parent.copied()
    }

    fn prev_sibling_element(&self) -> Option<Self> {
        None
    }

    fn has_local_name(&self, name: &str) -> bool {
        self.tag == name
    }

    fn attribute_matches(&self, name: &str, wanted: AttributeOperator<'_>) -> bool {
        name == "class" && wanted.matches(self.class)
    }

    fn pseudo_class_matches(&self, _: PseudoClass<'_>) -> bool {
        false
    }
}

/// Concatenates the sheets and strips their comments.
pub fn text(sheets: &[&str]) -> String {
    let mut out = String::new();
    for mut rest in sheets.iter().copied() {
        while let Some((before, after)) = rest.split_once("/*") {
            out.push_str(before);
            rest = after.split_once("*/").map_or("", |(_, after)| after);
        }
        out.push_str(rest);
    }
    out
}

struct Rule<'t> {
    selector: Selector<'t>,
    declarations: Vec<(&'t str, &'t str)>,
}

/// The parsed style rules and one theme's design tokens.
pub struct Sheet<'t> {
    rules: Vec<Rule<'t>>,
    /// The custom properties of the root.
    pub tokens: Pairs,
}

impl<'t> Sheet<'t> {
    /// Parses CSS text for the light or dark theme.
    pub fn read(text: &'t str, dark: bool) -> Self {
        let mut sheet = Sheet { rules: Vec::new(), tokens: Pairs::new() };
        for (selectors, body) in blocks(text) {
            for selector in selectors.split(',').map(str::trim) {
                match selector {
                    ":root" => sheet.set_tokens(body),
                    "[data-theme=\"dark\"]" if dark => sheet.set_tokens(body),
                    // Pseudo-classes such as hover and focus never apply in a static figure.
                    _ if selector.contains([':', '*']) => {}
                    _ => sheet.rules.extend(
                        Selector::parse(selector)
                            .map(|selector| Rule { selector, declarations: declarations(body) }),
                    ),
                }
            }
        }
        // The sort is stable, so the later of two equally specific rules wins.
        sheet.rules.sort_by_key(|rule| rule.selector.specificity());
        for (name, fonts) in FONTS {
            set(&mut sheet.tokens, name, fonts.to_owned());
        }
        sheet
    }

    fn set_tokens(&mut self, body: &str) {
        let custom = declarations(body).into_iter().filter(|(name, _)| name.starts_with("--"));
        for (name, value) in custom {
            set(&mut self.tokens, name, value.to_owned());
        }
    }

    /// Returns an element's presentation attributes and the custom properties that its children inherit.
    /// `inherited` holds the custom properties of the element's parent.
    pub fn style(&self, element: &Element<'_>, inherited: &Pairs) -> (Pairs, Pairs) {
        let matching = || self.rules.iter().filter(|rule| rule.selector.matches(element));
        let mut custom = inherited.clone();
        for (name, value) in matching().flat_map(|rule| &rule.declarations) {
            if name.starts_with("--") {
                set(&mut custom, name, expand(value, inherited));
            }
        }
        let mut looks = Pairs::new();
        for (name, value) in matching().flat_map(|rule| &rule.declarations) {
            let value = expand(value, &custom);
            if *name == "font" {
                for (name, value) in font(&value) {
                    set(&mut looks, name, value);
                }
            } else if PRESENTATION.contains(name) {
                set(&mut looks, name, plain(&value));
            }
        }
        (looks, custom)
    }
}

/// Splits CSS into each rule's selectors and declarations. Skips at-rules such as `@media`, which only apply
/// on screen.
fn blocks(mut text: &str) -> Vec<(&str, &str)> {
    let mut blocks = Vec::new();
    while let Some((head, rest)) = text.split_once('{') {
        let (body, after) = rest.split_at(closing(rest));
        if !head.trim().starts_with('@') {
            blocks.push((head, body));
        }
        text = after.get(1..).unwrap_or_default();
    }
    blocks
}

/// Returns the index of the brace that closes the current block. `text` starts just after the opening brace.
fn closing(text: &str) -> usize {
    let mut depth = 0;
    let end = text.bytes().position(|byte| {
        depth += i32::from(byte == b'{') - i32::from(byte == b'}');
        depth < 0
    });
    end.unwrap_or(text.len())
}

fn declarations(body: &str) -> Vec<(&str, &str)> {
    let pairs = body.split(';').filter_map(|declaration| declaration.split_once(':'));
    pairs.map(|(name, value)| (name.trim(), value.trim())).collect()
}

/// Expands the `font` shorthand, such as `500 12px sans-serif`, into separate properties.
fn font(value: &str) -> Vec<(&'static str, String)> {
    let mut words = value.splitn(3, ' ').map(plain);
    ["font-weight", "font-size", "font-family"].into_iter().zip(words.by_ref()).collect()
}

/// Replaces each `var()` in a value with the custom property that it names.
pub fn expand(value: &str, custom: &Pairs) -> String {
    let Some((before, rest)) = value.split_once("var(") else { return value.to_owned() };
    let (inside, after) = rest.split_once(')').unwrap_or((rest, ""));
    let (name, fallback) = inside.split_once(',').unwrap_or((inside, ""));
    let found = get(custom, name.trim()).map_or_else(|| fallback.trim().to_owned(), |v| expand(v, custom));
    format!("{before}{found}{}", expand(after, custom))
}

/// Converts a CSS value to an SVG attribute value, dropping `px` units and evaluating products.
fn plain(value: &str) -> String {
    let product = value.strip_prefix("calc(").and_then(|rest| rest.strip_suffix(')'));
    let factors = product.unwrap_or(value).split('*').map(|factor| length(factor.trim()));
    match factors.product::<Option<f64>>() {
        Some(value) => number(value, 2),
        None if value == "transparent" => "none".to_owned(),
        None => value.to_owned(),
    }
}

fn length(text: &str) -> Option<f64> {
    text.strip_suffix("px").unwrap_or(text).parse().ok()
}
