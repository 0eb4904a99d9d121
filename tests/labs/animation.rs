//! Tests that an animated SVG shows, at each instant, what a still of that instant shows.
//!
//! [`shown`] works out what the file's animation elements mean, independently of the code that writes them. The browser
//! tests check that real browsers play the file.

use netsplit_catalogue::route::{self, Route};
use netsplit_draw::export::FigureOptions;
use netsplit_draw::export::animation::{AnimatedSvg, FRAME_SECONDS};
use netsplit_draw::stage::content::look::Highlights;
use netsplit_engine::lab::Lab;
use netsplit_lessons::animation::{Animation, Source};
use netsplit_lessons::figure::Figure;
use netsplit_lessons::slides::PROJECTOR;
use netsplit_test_support::effort::effort;
use roxmltree::{Document, Node};

const PHONE: FigureOptions = FigureOptions { size: (400.0, 640.0), big: false, ..PROJECTOR };
const GEOMETRY: [&str; 9] = ["x", "y", "cx", "cy", "r", "width", "height", "d", "opacity"];
/// How far a number can be from the still's, in px.
const TOLERANCE: f64 = 0.8;
/// Every this many frames, one is compared.
const STRIDE: usize = 7;

/// A shape that is on the screen.
#[derive(Debug)]
struct Shown {
    /// Its tag, its text and its colours.
    look: String,
    /// Its own numbers, and those of the transforms around it.
    numbers: Vec<f64>,
}

fn numbers(value: &str) -> Vec<f64> {
    value
        .split(|it: char| !it.is_ascii_digit() && !".-".contains(it))
        .filter_map(|it| it.parse().ok())
        .collect()
}

/// Returns the seconds in a list such as `t.begin+1.2;t.begin+4`.
fn times(node: Node, name: &str) -> Vec<f64> {
    numbers(&node.attribute(name).unwrap_or_default().replace("t.begin", ""))
}

/// Returns the share of its duration that an animation element has covered at `time`, if it is active.
fn progress(node: Node, time: f64) -> Option<f64> {
    let begins = times(node, "begin");
    let ends =
        times(node, "dur").first().map_or_else(|| times(node, "end"), |length| vec![begins[0] + length]);
    let (begin, end) = begins.into_iter().zip(ends).find(|(begin, end)| (*begin..*end).contains(&time))?;
    Some((time - begin) / (end - begin))
}

fn interpolated(animation: Node, share: f64) -> Vec<f64> {
    let values: Vec<_> =
        animation.attribute("values").expect("it has values").split(';').map(numbers).collect();
    let keys = times(animation, "keyTimes");
    let nth = keys.iter().rposition(|key| *key <= share).expect("the first key is 0");
    let part = (share - keys[nth]) / (keys[nth + 1] - keys[nth]);
    values[nth].iter().zip(&values[nth + 1]).map(|(from, to)| from + (to - from) * part).collect()
}

fn attribute_at(node: Node, name: &str, time: f64) -> Vec<f64> {
    let animations = node.children().filter(|child| child.attribute("attributeName") == Some(name));
    let animated: Vec<f64> =
        animations.filter_map(|it| Some(interpolated(it, progress(it, time)?))).flatten().collect();
    if animated.is_empty() { numbers(node.attribute(name).unwrap_or_default()) } else { animated }
}

fn colour<'a>(node: Node<'a, 'a>, name: &str, css: &'a str) -> Option<&'a str> {
    let Some(class) = node.attribute("class") else { return node.attribute(name) };
    let rule = css.split_once(&format!(".{class}{{"))?.1.split('}').next()?;
    rule.split(';').find_map(|declaration| declaration.strip_prefix(name)?.strip_prefix(':'))
}

/// Lists the shapes inside `group` that are on the screen at `time`, from back to front.
fn shown(group: Node, time: f64, css: &str, around: &[f64]) -> Vec<Shown> {
    let mut all = Vec::new();
    for node in group.children().filter(Node::is_element) {
        let is_set = |child: Node| child.has_tag_name("set") && progress(child, time).is_some();
        if node.has_attribute("display") && !node.children().any(is_set) {
            continue;
        }
        let mut numbers = [around, &attribute_at(node, "transform", time)].concat();
        numbers.extend(GEOMETRY.iter().flat_map(|name| attribute_at(node, name, time)));
        match node.tag_name().name() {
            "g" => all.extend(shown(node, time, css, &numbers)),
            tag @ ("rect" | "circle" | "path" | "text") => {
                let text: String =
                    node.descendants().filter(Node::is_text).filter_map(|it| it.text()).collect();
                let colours = ["fill", "stroke"].map(|name| colour(node, name, css));
                all.push(Shown { look: format!("{tag} {} {colours:?}", text.trim()), numbers });
            }
            _ => {}
        }
    }
    all
}

fn assert_same(animated: &[Shown], still: &[Shown], what: &str) {
    let looks = |all: &[Shown]| all.iter().map(|shape| shape.look.clone()).collect::<Vec<_>>();
    assert_eq!(looks(animated), looks(still), "{what}");
    for (one, other) in animated.iter().zip(still) {
        let is_near = one.numbers.iter().zip(&other.numbers).all(|(a, b)| (a - b).abs() <= TOLERANCE);
        assert!(is_near && one.numbers.len() == other.numbers.len(), "{what}: {one:?} isn't {other:?}");
    }
}

/// Compares the first `frames_max` frames of an animation with its SVG. Returns the size of that for twenty seconds.
fn compare_with_stills(source: &Source, frames_max: usize) -> f64 {
    let mut animation =
        Animation::new(source, &Figure::default(), &Highlights::default(), &PHONE).expect("it can be played");
    let frames: Vec<_> = animation.by_ref().take(frames_max).collect();
    let mut svg = AnimatedSvg::default();
    frames.iter().cloned().for_each(|frame| svg.add(frame));
    let file = animation.finish_svg(svg, false).svg;
    let document = Document::parse(&file).expect("it is well formed");
    let css = document.descendants().find(|node| node.has_tag_name("style")).and_then(|it| it.text());
    let in_group = |id: &str, time: f64| {
        let group =
            document.descendants().find(|node| node.attribute("id") == Some(id)).expect("it is there");
        shown(group, time, css.unwrap_or_default(), &[])
    };
    let in_still = |nth: usize| {
        let still = frames[nth].svg(&PHONE).svg;
        shown(Document::parse(&still).expect("it is well formed").root_element(), 0.0, "", &[])
    };
    for nth in (0..frames.len()).step_by(STRIDE) {
        // Exactly between two frames, rounding would decide which of them shows.
        let time = nth as f64 * FRAME_SECONDS + 1e-6;
        assert_same(&in_group("moving", time), &in_still(nth), &format!("frame {nth}"));
    }
    assert_same(&in_group("still", 0.0), &in_still(frames.len() - 1), "with reduced motion");
    file.len() as f64 * 20.0 / (frames.len() as f64 * FRAME_SECONDS)
}

fn opening(id: &str) -> Source {
    let Ok(Route::Lab(scenario)) = route::parse(&format!("#/{id}")) else { panic!("{id} has no opening") };
    Source::Run { scenario, from: None, until: None }
}

pub fn the_openings_animation_shows_its_stills(lab: &'static Lab) {
    compare_with_stills(&opening(lab.about.id), effort(50, 2_000) as usize);
}

#[test]
fn twenty_seconds_of_raft_fit_in_200_kb_with_the_font() {
    const FONT_BYTES: f64 = 33_000.0;
    let bytes = compare_with_stills(&opening("raft"), usize::MAX);
    assert!(bytes + FONT_BYTES < 200_000.0, "{bytes}");
}

#[test]
fn an_example_shows_its_stills_through_a_partition() {
    compare_with_stills(&Source::example(include_str!("../../docs/pictures/raft.md")), usize::MAX);
}
