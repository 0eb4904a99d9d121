//! Writes frames as one SVG that plays without a script, with the animation elements of SVG 1.1 (chapter 19).
//!
//! Every time is relative to the start of one element that repeats. A browser then works only on what is on the
//! screen, whereas it would update all CSS animations in every frame.

use super::tracks::{Channel, Showing, Track, Tracks, numbers};
use super::{FRAME_SECONDS, Frame};
use crate::export::style::PRESENTATION;
use crate::export::{FigureOptions, SvgFile, document, escaped, theme};
use crate::numbers::number;
use std::fmt::Write;
use std::ops::Range;

/// How far a shape can be from where its frame has it, in px.
const TOLERANCE: f64 = 0.6;
const OPACITY_TOLERANCE: f64 = 0.01;
/// A scale applies to the whole stage, which can be a thousand pixels wide.
const SCALE_TOLERANCE: f64 = TOLERANCE / 1_000.0;

/// A program that can't animate shows the still, and so does a browser whose user prefers reduced motion.
const CSS: &str =
    "@media (prefers-reduced-motion:no-preference){#still{display:none}#moving{display:inline}}\n";

/// Collects frames, and writes them as an animated SVG.
#[derive(Default)]
pub struct AnimatedSvg {
    tracks: Tracks,
    frames: usize,
    last: Option<Frame>,
}

impl AnimatedSvg {
    pub fn add(&mut self, frame: Frame) {
        self.tracks.add(self.frames, &frame.0, self.last.as_ref().map_or(&[], |last| &last.0));
        self.frames += 1;
        self.last = Some(frame);
    }

    /// Returns the file. With `follows_scheme`, light frames turn dark if the reader's colour scheme is.
    pub fn finish(self, how: &FigureOptions, [title, about]: [&str; 2], follows_scheme: bool) -> SvgFile {
        let mut still = Tracks::default();
        still.add(0, self.last.as_ref().map_or(&[], |frame| &frame.0), &[]);
        let mut writer = Writer::default();
        writer.out += "<g id=\"still\">\n";
        writer.tracks(&still, std::slice::from_ref(&(0..1)));
        writer.out += "</g>\n<g id=\"moving\" display=\"none\">\n";
        let _ = writeln!(
            writer.out,
            "<g><set id=\"t\" attributeName=\"display\" to=\"inline\" begin=\"0;t.end\" dur=\"{}\"/></g>",
            seconds(self.frames)
        );
        writer.tracks(&self.tracks, std::slice::from_ref(&(0..self.frames)));
        writer.out += "</g>\n";

        let mut css = CSS.to_owned() + &writer.rules();
        if follows_scheme {
            css += &writer.dark_rules();
        }
        // tidy-ok: this is a standalone file with no Content-Security-Policy.
        let file = document(&format!("<style>\n{css}</style>\n{}", writer.out), how, title, about);
        // Bold words keep their colour in an attribute.
        if follows_scheme { theme::follow_colour_scheme(file) } else { file }
    }
}

/// Presentation attributes, which many shapes share.
type Look = Vec<(&'static str, String)>;

#[derive(Default)]
struct Writer {
    out: String,
    /// Each has a CSS class that is named after its index.
    looks: Vec<Look>,
}

impl Writer {
    /// Writes the children of a group that shows in these `frames`.
    fn tracks(&mut self, tracks: &Tracks, frames: &[Range<usize>]) {
        for together in tracks.0.chunk_by(|one, next| frames_of(one) == frames_of(next)) {
            let own = frames_of(&together[0]);
            match together {
                _ if own == frames => together.iter().for_each(|track| self.track(track, "")),
                [only] => self.track(only, &visibility(&own)),
                _ => {
                    let _ = write!(self.out, "<g display=\"none\">{}", visibility(&own));
                    for track in together {
                        self.track(track, "");
                    }
                    self.out += "</g>\n";
                }
            }
        }
    }

    /// Writes a shape. Unless `visibility` is empty, the shape is hidden until that element shows it.
    fn track(&mut self, track: &Track, visibility: &str) {
        let shape = &track.shape;
        let _ = write!(self.out, "<{}", shape.tag);
        let (look, others): (Look, Look) =
            shape.fixed.iter().cloned().partition(|(name, _)| PRESENTATION.contains(name));
        let class = (!look.is_empty()).then(|| ("class", format!("c{}", self.class_of(look))));
        let hidden = (!visibility.is_empty()).then(|| ("display", "none".to_owned()));
        for (name, value) in first_attributes(track).into_iter().chain(others).chain(class).chain(hidden) {
            let _ = write!(self.out, " {name}=\"{}\"", escaped(&value));
        }
        let mut inside = shape.content.clone() + visibility;
        inside.extend(track.showings.iter().map(|showing| motion(track, showing)));
        if inside.is_empty() && track.children.0.is_empty() {
            self.out += "/>\n";
            return;
        }
        let _ = write!(self.out, ">{inside}");
        self.tracks(&track.children, &frames_of(track));
        let _ = writeln!(self.out, "</{}>", shape.tag);
    }

    fn class_of(&mut self, look: Look) -> usize {
        self.looks.iter().position(|known| *known == look).unwrap_or_else(|| {
            self.looks.push(look);
            self.looks.len() - 1
        })
    }

    fn rules(&self) -> String {
        self.looks.iter().enumerate().map(|(nth, look)| rule(nth, look)).collect()
    }

    fn dark_rules(&self) -> String {
        let colours = theme::dark_colours();
        let darkened = |(name, value): &(&'static str, String)| {
            colours.iter().find(|(light, _)| light == value).map(|(_, dark)| (*name, dark.clone()))
        };
        let dark = |(nth, look): (usize, &Look)| rule(nth, &look.iter().filter_map(darkened).collect());
        theme::in_the_dark(&self.looks.iter().enumerate().map(dark).collect::<String>())
    }
}

fn rule(class: usize, look: &Look) -> String {
    let declaration = |(name, value): &(&str, String)| {
        let unit = if *name == "font-size" { "px" } else { "" };
        format!("{name}:{}{unit}", escaped(value))
    };
    format!(".c{class}{{{}}}\n", look.iter().map(declaration).collect::<Vec<_>>().join(";"))
}

fn frames_of(track: &Track) -> Vec<Range<usize>> {
    track.showings.iter().map(Showing::frames).collect()
}

fn seconds(frames: usize) -> String {
    number(frames as f64 * FRAME_SECONDS, 2)
}

/// Returns the time at which a frame begins in each round of the animation.
fn time(frame: usize) -> String {
    format!("t.begin+{}", seconds(frame))
}

/// Returns the attributes for an element that is active during one stretch of frames.
fn timing(frames: &Range<usize>) -> String {
    format!("begin=\"{}\" dur=\"{}\"", time(frames.start), seconds(frames.len()))
}

/// Returns the element that shows its hidden parent during `stretches`.
fn visibility(stretches: &[Range<usize>]) -> String {
    let times = |frame: fn(&Range<usize>) -> usize| {
        stretches.iter().map(|stretch| time(frame(stretch))).collect::<Vec<_>>().join(";")
    };
    let timing = match stretches {
        [only] => timing(only),
        _ => format!("begin=\"{}\" end=\"{}\"", times(|it| it.start), times(|it| it.end)),
    };
    format!("<set attributeName=\"display\" to=\"inline\" {timing}/>")
}

/// Returns the attributes that give a shape its first pose.
fn first_attributes(track: &Track) -> Vec<(&'static str, String)> {
    let mut attributes = Vec::new();
    let mut calls = Vec::new();
    for (channel, value) in track.shape.channels.iter().zip(track.first_pose().iter()) {
        match channel {
            Channel::Attribute(name) => attributes.push((*name, value.clone())),
            Channel::Transform(function) => calls.push(format!("{function}({value})")),
        }
    }
    attributes.extend((!calls.is_empty()).then(|| ("transform", calls.join(" "))));
    attributes
}

/// Returns the elements that move a shape during one of its showings.
fn motion(track: &Track, showing: &Showing) -> String {
    let channels = || track.shape.channels.iter().enumerate();
    let moves = |(nth, channel): (usize, &Channel)| {
        let first = &track.first_pose()[nth];
        let is_away = |value: &String| {
            numbers(value).zip(numbers(first)).any(|(a, b)| (a - b).abs() > tolerance(channel))
        };
        showing.poses.iter().any(|pose| pose[nth] != *first && is_away(&pose[nth]))
    };
    // An animated function replaces the whole transform, so the others have to be added to it again.
    let is_transformed = channels().filter(|(_, it)| matches!(it, Channel::Transform(_))).any(moves);
    let mut additive = "";
    let mut out = String::new();
    for (nth, channel) in channels() {
        let element = match channel {
            Channel::Attribute(name) if moves((nth, channel)) => format!("animate attributeName=\"{name}\""),
            Channel::Transform(function) if is_transformed => {
                let additive = std::mem::replace(&mut additive, " additive=\"sum\"");
                // A translation is the default.
                let kind =
                    if function == "translate" { String::new() } else { format!(" type=\"{function}\"") };
                format!("animateTransform attributeName=\"transform\"{kind}{additive}")
            }
            _ => continue,
        };
        let values: Vec<&str> = showing.poses.iter().map(|pose| pose[nth].as_str()).collect();
        let _ = write!(
            out,
            "<{element} {} {}/>",
            key_frames(&values, tolerance(channel)),
            timing(&showing.frames())
        );
    }
    out
}

fn tolerance(channel: &Channel) -> f64 {
    match channel {
        Channel::Attribute("opacity") => OPACITY_TOLERANCE,
        Channel::Transform(function) if function == "scale" => SCALE_TOLERANCE,
        _ => TOLERANCE,
    }
}

/// Returns the attributes that make a value pass through `values`, one in each frame.
fn key_frames(values: &[&str], tolerance: f64) -> String {
    // The last value stays until the end of its frame.
    let values: Vec<&str> = values.iter().chain(values.last()).copied().collect();
    let points: Vec<Vec<f64>> = values.iter().map(|value| numbers(value).collect()).collect();
    let last = points.len() - 1;
    let mut kept = vec![0];
    keep_corners(&points, 0..last, tolerance, &mut kept);
    // Each time is then exact to a thousandth of a frame.
    let places = last.ilog10() + 4;
    let share = |frame: &usize| number(*frame as f64 / last as f64, places);
    let times = kept.iter().map(share).collect::<Vec<_>>().join(";");
    let values = kept.iter().map(|frame| values[*frame]).collect::<Vec<_>>().join(";");
    format!("values=\"{}\" keyTimes=\"{times}\"", escaped(&values))
}

/// Adds the frames after `span.start`, up to and including `span.end`, that linear interpolation needs to stay within
/// `tolerance` (Douglas and Peucker's algorithm).
fn keep_corners(points: &[Vec<f64>], span: Range<usize>, tolerance: f64, kept: &mut Vec<usize>) {
    let error = |frame: usize| {
        let share = (frame - span.start) as f64 / span.len() as f64;
        let ends = points[span.start].iter().zip(&points[span.end]);
        let errors =
            ends.zip(&points[frame]).map(|((from, to), real)| (from + (to - from) * share - real).abs());
        errors.fold(0.0, f64::max)
    };
    let worst = (span.start + 1..span.end).max_by(|a, b| error(*a).total_cmp(&error(*b)));
    match worst.filter(|frame| error(*frame) > tolerance) {
        Some(corner) => {
            keep_corners(points, span.start..corner, tolerance, kept);
            keep_corners(points, corner..span.end, tolerance, kept);
        }
        None => kept.push(span.end),
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn steady_motion_needs_only_its_ends() {
        let steady = key_frames(&["0 0", "10.1 5", "20 10", "30 15"], TOLERANCE);
        assert_eq!(steady, r#"values="0 0;30 15;30 15" keyTimes="0;0.75;1""#);
    }
}
