//! Shapes: what the figures of the stage, the panels and the exercises are drawn with. Keeping them as data lets
//! the stage see where its text is, and skip whatever hasn't changed since the last frame. Their looks are in
//! the style sheets, such as `crates/draw/styles/stage.css`.

use super::geometry::{Point, Rect, path};
use super::icons;
use super::kind::Kind;
use super::text::{CONDENSED, Font};
use crate::class::class;
use crate::markup::Element;
use crate::numbers::{number, px, translate};
use netsplit_sim::{Health, Tone};

/// How much wider than its room text can be and still count as fitting, in px.
const ROUNDING: f64 = 0.1;

/// What a shape is, then the CSS class of its colour, which can be empty. Text has CSS classes in place of a [`Kind`].
pub type Style<K = &'static str> = (K, &'static str);

#[derive(Clone, Debug, PartialEq)]
pub enum Shape {
    /// A rectangle and the radius of its corners.
    Rect(Rect, f64, Style<Kind>),
    /// A circle's centre and radius.
    Circle(Point, f64, Style<Kind>),
    /// SVG path data.
    Path(String, Style<Kind>),
    /// A path that is drawn around its origin, with its position and scale.
    Icon(&'static str, Point, f64, Style<Kind>),
    Text(Text),
    /// Text in a font that only the style sheet knows, and a point on its baseline.
    Label(String, Point, Align, Style),
    /// The tooltip of the group that it is in.
    Title(String),
    /// Shapes that share attributes, such as a class or the `data-` attributes that tests read. An attribute
    /// named `key` becomes the element's key.
    Group(Vec<(&'static str, String)>, Vec<Shape>),
}

/// One line of text.
#[derive(Clone, Debug, PartialEq)]
pub struct Text {
    pub text: String,
    /// The point that the text is aligned with, at half its height.
    pub at: Point,
    pub align: Align,
    pub font: Font,
    pub style: Style,
    /// The share of its natural width that the text takes, which is less than 1 if it is condensed.
    pub stretch: f64,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Align {
    Start,
    Middle,
    End,
}

impl Text {
    pub fn bounds(&self) -> Rect {
        let width = self.font.width(&self.text) * self.stretch;
        let height = self.font.height();
        let left = match self.align {
            Align::Start => 0.0,
            Align::Middle => width / 2.0,
            Align::End => width,
        };
        Rect::new(self.at.x - left, self.at.y - height / 2.0, width, height)
    }
}

/// A list of shapes, from back to front. A shape that `explain` needn't recognise can give its CSS classes as its kind.
#[derive(Clone, Debug, Default, PartialEq)]
pub struct Shapes(pub Vec<Shape>);

impl Shapes {
    /// Starts a group that has a tooltip.
    pub fn titled(title: String) -> Self {
        Shapes(vec![Shape::Title(title)])
    }

    pub fn rect(&mut self, rect: Rect, radius: f64, style: Style<impl Into<Kind>>) {
        self.0.push(Shape::Rect(rect, radius, (style.0.into(), style.1)));
    }

    pub fn circle(&mut self, at: Point, radius: f64, style: Style<impl Into<Kind>>) {
        self.0.push(Shape::Circle(at, radius, (style.0.into(), style.1)));
    }

    pub fn path(&mut self, data: String, style: Style<impl Into<Kind>>) {
        self.0.push(Shape::Path(data, (style.0.into(), style.1)));
    }

    pub fn line(&mut self, from: Point, to: Point, style: Style<impl Into<Kind>>) {
        self.path(path(&[from, to], false), style);
    }

    /// Adds an arrowhead that points away from `from`. `wing` is half its width.
    pub fn arrowhead(
        &mut self,
        from: Point,
        tip: Point,
        length: f64,
        wing: f64,
        style: Style<impl Into<Kind>>,
    ) {
        let way = (tip - from).unit();
        let base = tip - way * length;
        let side = way.turned() * wing;
        self.path(path(&[tip, base + side, base - side], true), style);
    }

    pub fn icon(&mut self, data: &'static str, at: Point, scale: f64, style: Style<impl Into<Kind>>) {
        self.0.push(Shape::Icon(data, at, scale, (style.0.into(), style.1)));
    }

    /// Adds the cross that marks a lost message or a crash.
    pub fn cross(&mut self, at: Point, scale: f64) {
        self.icon(icons::CROSS, at, scale, (Kind::Cross, ""));
    }

    /// Adds a line of text, unless it is empty, and returns its width.
    pub fn text(&mut self, text: &str, at: Point, align: Align, font: Font, style: Style) -> f64 {
        self.text_within(text, f64::INFINITY, at, align, font, style)
    }

    /// Like [`Shapes::text`], but condenses the text to `room` px, and shortens it if that isn't enough.
    pub fn text_within(
        &mut self,
        text: &str,
        room: f64,
        at: Point,
        align: Align,
        font: Font,
        style: Style,
    ) -> f64 {
        let mut text = text.to_owned();
        let mut width = font.width(&text);
        if width * CONDENSED > room + ROUNDING {
            text = font.fitted(&text, room / CONDENSED);
            width = font.width(&text);
        }
        if text.is_empty() {
            return 0.0;
        }
        let stretch = if width > room + ROUNDING { room / width } else { 1.0 };
        self.0.push(Shape::Text(Text { text, at, align, font, style, stretch }));
        width * stretch
    }

    /// Adds one or two lines of text, centred on `at`.
    pub fn lines(&mut self, lines: &[String], at: Point, font: Font, style: Style) {
        self.lines_within(lines, f64::INFINITY, at, font, style);
    }

    /// Like [`Shapes::lines`], but condenses each line to `room` px.
    pub fn lines_within(&mut self, lines: &[String], room: f64, at: Point, font: Font, style: Style) {
        let top = at.y - font.height() * (lines.len() as f64 - 1.0) / 2.0;
        for (nth, line) in lines.iter().enumerate() {
            let at = Point::new(at.x, top + font.height() * nth as f64);
            self.text_within(line, room, at, Align::Middle, font, style);
        }
    }

    pub fn label(&mut self, text: &str, at: Point, align: Align, style: Style) {
        self.0.push(Shape::Label(text.to_owned(), at, align, style));
    }

    pub fn group(&mut self, attributes: Vec<(&'static str, String)>, shapes: Shapes) {
        self.0.push(Shape::Group(attributes, shapes.0));
    }

    /// Returns every line of text, in drawing order.
    pub fn texts(&self) -> Vec<&Text> {
        fn collect<'a>(shapes: &'a [Shape], out: &mut Vec<&'a Text>) {
            for shape in shapes {
                match shape {
                    Shape::Text(text) => out.push(text),
                    Shape::Group(_, shapes) => collect(shapes, out),
                    _ => {}
                }
            }
        }
        let mut out = Vec::new();
        collect(&self.0, &mut out);
        out
    }

    /// Renders the shapes as an SVG group.
    pub fn element(&self) -> Element {
        group(&[], &self.0)
    }

    /// Renders the shapes as an image of this size in px, which screen readers announce as `name`.
    pub fn image(&self, class: &'static str, size: (f64, f64), name: String) -> Element {
        let width = px(size.0);
        let height = px(size.1);
        Element::new("svg")
            .attribute("viewBox", format!("0 0 {width} {height}"))
            .attribute("width", width)
            .attribute("height", height)
            .attribute("role", "img")
            .attribute("aria-label", name)
            .class(class)
            .child(self.element())
    }
}

impl Shape {
    pub fn element(&self) -> Element {
        let (element, (kind, colour)) = match self {
            Shape::Rect(rect, radius, style) => {
                let element = Element::rect(rect.at.x, rect.at.y, rect.width.max(0.0), rect.height.max(0.0));
                (element.attribute("rx", px(*radius)), *style)
            }
            Shape::Circle(at, radius, style) => (Element::circle(at.x, at.y, *radius), *style),
            Shape::Path(data, style) => (Element::path(data.clone()), *style),
            Shape::Icon(data, at, scale, style) => {
                let transform = format!("{} scale({})", translate(at.x, at.y), number(*scale, 2));
                (Element::path(*data).attribute("transform", transform), *style)
            }
            Shape::Text(Text { text, at, align, font, style: (kind, colour), stretch }) => {
                // SVG 1.1 viewers ignore `dominant-baseline`, so move down by half a capital's height.
                let baseline = Point::new(at.x, at.y + 0.36 * font.size());
                let mut element = aligned_text(baseline, *align);
                if *stretch < 1.0 {
                    let shift = translate(at.x * (1.0 - stretch), 0.0);
                    element =
                        element.attribute("transform", format!("{shift} scale({} 1)", number(*stretch, 4)));
                }
                return element.class(class!(font.class(), *kind, *colour)).child(text);
            }
            Shape::Label(text, at, align, (kind, colour)) => {
                return aligned_text(*at, *align).class(class!(*kind, *colour)).child(text);
            }
            Shape::Title(text) => return Element::new("title").child(text),
            Shape::Group(attributes, shapes) => return group(attributes, shapes),
        };
        element.attribute("class", class!(kind.class(), colour))
    }
}

fn aligned_text(at: Point, align: Align) -> Element {
    let anchor = match align {
        Align::Start => "start",
        Align::Middle => "middle",
        Align::End => "end",
    };
    Element::text_at(at.x, at.y).attribute("text-anchor", anchor)
}

fn group(attributes: &[(&'static str, String)], shapes: &[Shape]) -> Element {
    let mut group = Element::new("g");
    for (name, value) in attributes {
        group = if *name == "key" { group.key(value.clone()) } else { group.attribute(name, value.clone()) };
    }
    group.children(shapes.iter().map(Shape::element))
}

pub fn tone_class(tone: Tone) -> &'static str {
    match tone {
        Tone::Lead => "tone-lead",
        Tone::Follow => "tone-follow",
        Tone::Candidate => "tone-cand",
        Tone::Client => "tone-client",
        Tone::Good => "tone-good",
        Tone::Bad => "tone-bad",
        Tone::Byzantine => "tone-lie",
    }
}

pub fn tone_or_grey(tone: Option<Tone>) -> &'static str {
    tone.map_or("tone-idle", tone_class)
}

/// Returns the CSS class of a card's colour. Grey means that its node is down, so a card without a tone is plain.
pub fn card_tone(tone: Option<Tone>, health: Health) -> &'static str {
    if health == Health::Crashed { "tone-idle" } else { tone.map_or("tone-plain", tone_class) }
}

/// Returns the style of text in a tone, or else in the colour that `plain` names.
pub fn ink(tone: Option<Tone>, plain: &'static str) -> Style {
    tone.map_or((plain, ""), |tone| ("toned", tone_class(tone)))
}

/// Returns the CSS class for a cell's fill, cycling through six hues from 1.
pub fn hue(number: u64) -> &'static str {
    ["hue1", "hue2", "hue3", "hue4", "hue5", "hue6", "hue7", "hue8"][(number.saturating_sub(1) % 8) as usize]
}

/// Returns the CSS class for the colour of a partition's side.
pub fn side_class(side: usize) -> &'static str {
    ["side-0", "side-1", "side-2", "side-3"][side % 4]
}
