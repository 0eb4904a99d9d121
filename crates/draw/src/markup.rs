//! SVG and HTML as plain data. Exports write it to a file, and the page turns it into nodes of its virtual DOM.
//!
//! There is no way to add raw markup, so text from a log or a lesson can never become an element.

use crate::numbers::px;
use std::borrow::Cow;

/// A part of an SVG or HTML document. The default is an empty list.
#[derive(Clone, Debug, PartialEq)]
pub enum Markup {
    Element(Element),
    /// Text that hasn't been escaped yet.
    Text(Cow<'static, str>),
    /// Siblings without an element around them.
    List(Vec<Markup>),
}

/// An SVG or HTML element, such as `Element::new("p").class("hint").child(words)`.
#[derive(Clone, Debug, PartialEq)]
pub struct Element {
    pub tag: &'static str,
    /// Tells the element from its siblings, so that the page can reuse it in the next frame. Exports ignore it.
    pub key: Option<String>,
    /// The names and values, in the order in which they are written. A name must not appear twice.
    pub attributes: Vec<(&'static str, Cow<'static, str>)>,
    pub children: Vec<Markup>,
}

impl Element {
    pub fn new(tag: &'static str) -> Self {
        Element { tag, key: None, attributes: Vec::new(), children: Vec::new() }
    }

    /// Starts an SVG `<path>` with this path data.
    pub fn path(data: impl Into<Cow<'static, str>>) -> Self {
        Element::new("path").attribute("d", data)
    }

    /// Starts an SVG `<text>` at a point on its baseline.
    pub fn text_at(x: f64, y: f64) -> Self {
        Element::new("text").attribute("x", px(x)).attribute("y", px(y))
    }

    /// Starts an SVG `<circle>`.
    pub fn circle(x: f64, y: f64, radius: f64) -> Self {
        Element::new("circle").attribute("cx", px(x)).attribute("cy", px(y)).attribute("r", px(radius))
    }

    /// Starts an SVG `<rect>`.
    pub fn rect(left: f64, top: f64, width: f64, height: f64) -> Self {
        Element::new("rect")
            .attribute("x", px(left))
            .attribute("y", px(top))
            .attribute("width", px(width))
            .attribute("height", px(height))
    }

    #[must_use]
    pub fn key(mut self, key: String) -> Self {
        self.key = Some(key);
        self
    }

    #[must_use]
    pub fn attribute(mut self, name: &'static str, value: impl Into<Cow<'static, str>>) -> Self {
        debug_assert!(self.attributes.iter().all(|(other, _)| *other != name), "`{name}` is set twice");
        self.attributes.push((name, value.into()));
        self
    }

    /// Adds the `class` attribute, unless `names` is empty.
    #[must_use]
    pub fn class(self, names: impl Into<Cow<'static, str>>) -> Self {
        let names = names.into();
        if names.is_empty() { self } else { self.attribute("class", names) }
    }

    /// Adds an element or some text. `None` keeps its place, so that the page can reuse the children after it.
    #[must_use]
    pub fn child(mut self, child: impl Into<Markup>) -> Self {
        self.children.push(child.into());
        self
    }

    #[must_use]
    pub fn children(mut self, children: impl IntoIterator<Item = impl Into<Markup>>) -> Self {
        self.children.extend(children.into_iter().map(Into::into));
        self
    }
}

impl Default for Markup {
    fn default() -> Self {
        Markup::List(Vec::new())
    }
}

impl From<Element> for Markup {
    fn from(element: Element) -> Self {
        Markup::Element(element)
    }
}

impl From<&'static str> for Markup {
    fn from(text: &'static str) -> Self {
        Markup::Text(text.into())
    }
}

impl From<String> for Markup {
    fn from(text: String) -> Self {
        Markup::Text(text.into())
    }
}

impl From<&String> for Markup {
    fn from(text: &String) -> Self {
        text.clone().into()
    }
}

impl<T: Into<Markup>> From<Option<T>> for Markup {
    fn from(part: Option<T>) -> Self {
        part.map_or_default(Into::into)
    }
}

impl<T: Into<Markup>> FromIterator<T> for Markup {
    fn from_iter<I: IntoIterator<Item = T>>(parts: I) -> Self {
        Markup::List(parts.into_iter().map(Into::into).collect())
    }
}
