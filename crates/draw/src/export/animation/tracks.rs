//! Follows each shape from one frame to the next, so that it can be written once, with the times at which it shows.
//!
//! Two shapes are the same if they differ only in the numbers that place them. The tracks of a group are kept in an
//! order that agrees with every frame, so that whatever covers something else in a frame also does in the animation.

use crate::export::write::xml;
use crate::markup::{Element, Markup};
use similar::{Algorithm, DiffOp, capture_diff_slices};
use std::ops::Range;
use std::rc::Rc;

/// The attributes whose numbers can change smoothly, apart from `transform`.
const NUMERIC: [&str; 9] = ["x", "y", "cx", "cy", "r", "width", "height", "d", "opacity"];
/// A shape without a key that moves further than this in one frame is taken for another shape, in px.
const STEP_MAX: f64 = 24.0;

/// An attribute that can be animated, or one function of a `transform`.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Channel {
    Attribute(&'static str),
    Transform(String),
}

/// The value of each of a shape's channels in one frame.
pub type Pose = Rc<[String]>;

/// What stays the same for as long as a shape is on the screen.
#[derive(Debug)]
pub struct Shape {
    pub tag: &'static str,
    pub fixed: Vec<(&'static str, String)>,
    pub channels: Vec<Channel>,
    /// The XML inside anything but a group.
    pub content: String,
    has_key: bool,
    /// All of the above and the key, for comparisons.
    identity: String,
}

/// A shape in one frame.
struct Posed<'a> {
    shape: Shape,
    pose: Pose,
    children: &'a [Markup],
}

/// A stretch of frames in which a shape is on the screen.
pub struct Showing {
    pub start: usize,
    pub poses: Vec<Pose>,
}

pub struct Track {
    pub shape: Shape,
    /// Never empty.
    pub showings: Vec<Showing>,
    pub children: Tracks,
}

/// The children of a group, from back to front.
#[derive(Default)]
pub struct Tracks(pub Vec<Track>);

impl Showing {
    pub fn frames(&self) -> Range<usize> {
        self.start..self.start + self.poses.len()
    }
}

impl Track {
    /// Returns the pose that the shape's own attributes give it.
    pub fn first_pose(&self) -> &Pose {
        &self.showings[0].poses[0]
    }

    /// Returns the pose in the frame before `frame`, if the shape was on the screen.
    fn pose_before(&self, frame: usize) -> Option<&Pose> {
        self.showings.last().filter(|last| last.frames().end == frame)?.poses.last()
    }

    /// `previous` are the shape's children in the frame before.
    fn show(&mut self, frame: usize, posed: Posed, previous: &[Markup]) {
        match self.showings.last_mut().filter(|last| last.frames().end == frame) {
            Some(last) => last.poses.push(posed.pose),
            None => self.showings.push(Showing { start: frame, poses: vec![posed.pose] }),
        }
        self.children.add(frame, posed.children, previous);
    }
}

impl Tracks {
    /// Adds the group's children in the next frame. `previous` are its children in the frame before.
    pub fn add(&mut self, frame: usize, nodes: &[Markup], previous: &[Markup]) {
        // Most groups stay as they are, and comparing them is much quicker than matching their shapes.
        if nodes == previous {
            return self.hold(frame);
        }
        let shapes: Vec<Posed> = elements(nodes).into_iter().map(posed).collect();
        let previous_children = self.previous_children(frame, previous);
        let continued = self.continued(frame, &shapes);
        let mut old = std::mem::take(&mut self.0).into_iter();
        let mut passed = 0;
        for (nth, posed) in shapes.into_iter().enumerate() {
            // A shape that returns can have its old track, unless that lies in front of a later shape.
            let limit = continued[nth..].iter().flatten().next().map_or(old.len(), |next| next - passed);
            let is_own =
                |it: &Track| it.shape.identity == posed.shape.identity && *it.first_pose() == posed.pose;
            let returning = || old.as_slice()[..limit].iter().position(is_own);
            let Some(skipped) = continued[nth].map(|own| own - passed).or_else(returning) else {
                self.0.push(Tracks::start(frame, posed));
                continue;
            };
            self.0.extend(old.by_ref().take(skipped + 1));
            passed += skipped + 1;
            let track = self.0.last_mut().expect("its track has just been moved here");
            track.show(frame, posed, previous_children[passed - 1]);
        }
        self.0.extend(old);
    }

    /// Keeps the shapes of the frame before on the screen.
    fn hold(&mut self, frame: usize) {
        for track in &mut self.0 {
            if let Some(pose) = track.pose_before(frame).cloned()
                && let Some(last) = track.showings.last_mut()
            {
                last.poses.push(pose);
                track.children.hold(frame);
            }
        }
    }

    /// Returns the children that each track had among the `previous` frame's nodes.
    fn previous_children<'a>(&self, frame: usize, previous: &'a [Markup]) -> Vec<&'a [Markup]> {
        let mut shown = elements(previous).into_iter();
        let element = |track: &Track| track.pose_before(frame).and_then(|_| shown.next());
        self.0.iter().map(element).map(|element| element.map_or(&[][..], children)).collect()
    }

    fn start(frame: usize, Posed { shape, pose, children: nodes }: Posed) -> Track {
        let mut children = Tracks::default();
        children.add(frame, nodes, &[]);
        Track { shape, showings: vec![Showing { start: frame, poses: vec![pose] }], children }
    }

    /// Returns, for each shape, the index of the track that it had in the previous frame. The indices ascend.
    fn continued(&self, frame: usize, shapes: &[Posed]) -> Vec<Option<usize>> {
        let tracks = self.0.iter().enumerate();
        let before: Vec<(usize, &Shape, &Pose)> =
            tracks.filter_map(|(nth, it)| Some((nth, &it.shape, it.pose_before(frame)?))).collect();
        let old: Vec<_> = before.iter().map(|(_, shape, pose)| fingerprint(shape, pose)).collect();
        let new: Vec<_> = shapes.iter().map(|it| fingerprint(&it.shape, &it.pose)).collect();
        let mut continued = vec![None; shapes.len()];
        for change in capture_diff_slices(Algorithm::Myers, &old, &new) {
            let (_, from, to) = change.as_tag_tuple();
            let pairs = match change {
                DiffOp::Equal { .. } => (0..from.len()).map(|nth| (nth, nth)).collect(),
                // Between the shapes that haven't moved, look for those that have.
                DiffOp::Replace { .. } => same_shapes(&old[from.clone()], &new[to.clone()]),
                DiffOp::Delete { .. } | DiffOp::Insert { .. } => Vec::new(),
            };
            for (earlier, later) in pairs {
                let (track, shape, pose) = before[from.start + earlier];
                let is_same = shape.has_key || is_near(pose, &shapes[to.start + later].pose);
                continued[to.start + later] = is_same.then_some(track);
            }
        }
        continued
    }
}

/// What must be equal for a shape to count as unchanged: its identity and its pose.
type Fingerprint<'a> = (&'a str, &'a [String]);

/// A key tells a shape wherever it has gone, so then the pose doesn't matter.
fn fingerprint<'a>(shape: &'a Shape, pose: &'a Pose) -> Fingerprint<'a> {
    (&shape.identity, if shape.has_key { &[] } else { pose })
}

/// Returns the positions of the shapes that are in both lists and in the same order, whatever their poses.
fn same_shapes(old: &[Fingerprint], new: &[Fingerprint]) -> Vec<(usize, usize)> {
    let old: Vec<&str> = old.iter().map(|(identity, _)| *identity).collect();
    let new: Vec<&str> = new.iter().map(|(identity, _)| *identity).collect();
    let changes = capture_diff_slices(Algorithm::Myers, &old, &new);
    let equal = changes.iter().filter(|change| matches!(change, DiffOp::Equal { .. }));
    equal.flat_map(|change| change.old_range().zip(change.new_range())).collect()
}

fn is_near(one: &Pose, other: &Pose) -> bool {
    let is_near = |(a, b): (&String, &String)| {
        a == b || numbers(a).zip(numbers(b)).all(|(a, b)| (a - b).abs() <= STEP_MAX)
    };
    one.iter().zip(other.iter()).all(is_near)
}

/// Lists the shapes among `nodes`. A group that does nothing is replaced by its children.
fn elements(nodes: &[Markup]) -> Vec<&Element> {
    let mut out = Vec::new();
    for node in nodes {
        match node {
            Markup::Element(group) if group.tag == "g" && group.attributes.is_empty() => {
                out.extend(elements(&group.children));
            }
            Markup::Element(element) => out.push(element),
            Markup::List(list) => out.extend(elements(list)),
            Markup::Text(_) => {}
        }
    }
    out
}

/// Only the children of a group have tracks of their own.
fn children(element: &Element) -> &[Markup] {
    if element.tag == "g" { &element.children } else { &[] }
}

fn posed(element: &Element) -> Posed<'_> {
    let content = if element.tag == "g" { String::new() } else { xml(&element.children) };
    let mut identity = [element.tag, element.key.as_deref().unwrap_or_default(), &content].join("\n");
    let mut fixed = Vec::new();
    let mut channels = Vec::new();
    let mut pose = Vec::new();
    for (name, value) in &element.attributes {
        identity.extend(["\n", name]);
        if *name == "transform" {
            for (function, arguments) in value.split(')').filter_map(|call| call.trim().split_once('(')) {
                identity.extend([function, &skeleton(arguments)]);
                channels.push(Channel::Transform(function.to_owned()));
                pose.push(arguments.to_owned());
            }
        } else if NUMERIC.contains(name) {
            identity += &skeleton(value);
            channels.push(Channel::Attribute(name));
            pose.push(value.to_string());
        } else {
            identity += value;
            fixed.push((*name, value.to_string()));
        }
    }
    let shape =
        Shape { tag: element.tag, fixed, channels, content, has_key: element.key.is_some(), identity };
    Posed { shape, pose: pose.into(), children: children(element) }
}

fn is_in_number(letter: char) -> bool {
    letter.is_ascii_digit() || matches!(letter, '.' | '-')
}

/// Iterates over the numbers in an attribute's value.
pub fn numbers(value: &str) -> impl Iterator<Item = f64> {
    value.split(|letter| !is_in_number(letter)).filter_map(|number| number.parse().ok())
}

/// Returns a value without the numbers that a browser can interpolate. An arc's two flags aren't among those, and
/// neither are numbers that follow each other without a space, as in our icons.
fn skeleton(value: &str) -> String {
    const ARC_FLAGS: Range<usize> = 3..5;
    const ARC_ARGUMENTS: usize = 7;
    let mut out = String::new();
    let mut is_in_arc = false;
    let mut nth = 0;
    for piece in value.split_inclusive(|letter| !is_in_number(letter)) {
        let number = piece.trim_end_matches(|letter| !is_in_number(letter));
        let separator = &piece[number.len()..];
        if !number.is_empty() {
            let is_flag = is_in_arc && ARC_FLAGS.contains(&(nth % ARC_ARGUMENTS));
            out += if is_flag || number.parse::<f64>().is_err() { number } else { "#" };
            nth += 1;
        }
        if separator.starts_with(char::is_alphabetic) {
            is_in_arc = separator.eq_ignore_ascii_case("a");
            nth = 0;
        }
        out += separator;
    }
    out
}

#[cfg(test)]
mod tests {
    use super::*;

    fn label(text: &'static str, x: f64) -> Markup {
        Element::text_at(x, 0.0).child(text).into()
    }

    /// Returns each track's text and the frames in which it shows, from back to front.
    fn tracks(frames: &[Vec<Markup>]) -> Vec<String> {
        let mut tracks = Tracks::default();
        let mut previous: &[Markup] = &[];
        for (frame, nodes) in frames.iter().enumerate() {
            tracks.add(frame, nodes, previous);
            previous = nodes;
        }
        let frames = |track: &Track| track.showings.iter().map(Showing::frames).collect::<Vec<_>>();
        tracks.0.iter().map(|track| format!("{} {:?}", track.shape.content, frames(track))).collect()
    }

    #[test]
    fn a_shape_that_returns_has_one_track() {
        let both = vec![label("a", 0.0), label("b", 0.0)];
        assert_eq!(tracks(&[both.clone(), vec![label("b", 0.0)], both]), ["a [0..1, 2..3]", "b [0..3]"]);
    }

    #[test]
    fn an_unchanged_group_stays_on_the_screen_while_its_sibling_changes() {
        let group = |id: &'static str, text| Element::new("g").attribute("id", id).child(label(text, 0.0));
        let frames = [["a", "a"], ["a", "b"], ["b", "b"], ["b", "b"]]
            .map(|[one, two]| [Markup::from(group("one", one)), group("two", two).into()]);
        let mut tracks = Tracks::default();
        for (frame, nodes) in frames.iter().enumerate() {
            tracks.add(frame, nodes, frame.checked_sub(1).map_or(&[], |before| &frames[before]));
        }
        let labels = tracks.0.iter().flat_map(|group| &group.children.0);
        let shown: Vec<_> = labels.map(|it| (it.shape.content.as_str(), it.showings[0].frames())).collect();
        assert_eq!(shown, [("b", 2..4), ("a", 0..2), ("b", 1..4), ("a", 0..1)]);
    }

    #[test]
    fn shapes_that_change_places_keep_each_frames_order() {
        let frames = [vec![label("a", 0.0), label("b", 0.0)], vec![label("b", 0.0), label("a", 0.0)]];
        let tracks = tracks(&frames);
        let shown = |track: &&String| track.ends_with("..2]");
        let second: String = tracks.iter().filter(shown).map(|track| &track[..1]).collect();
        assert_eq!((tracks.len(), second.as_str()), (3, "ba"));
    }

    #[test]
    fn a_shape_glides_a_short_way_and_jumps_a_long_one() {
        let frames = [0.0, 10.0, 200.0].map(|x| vec![label("a", x)]);
        assert_eq!(tracks(&frames), ["a [2..3]", "a [0..2]"]);
    }

    #[test]
    fn an_arcs_flags_are_never_interpolated() {
        assert_eq!(skeleton("M1.5 -2A9 9 0 1 0 3 4L5 6"), "M# #A# # # 1 0 # #L# #");
    }
}
