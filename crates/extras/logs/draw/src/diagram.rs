//! The space-time diagram of a run loaded from a file. Time runs to the right, and is to scale. It skips
//! everything outside the window and draws each pixel only once, so the cost of a frame barely depends on the length
//! of the log.

use super::{faults, marks};
use crate::backdrop::{Tint, playhead, tick, tint, tinted_stretch};
use crate::layers::{self, Layers};
use crate::scale::{BOTTOM, Lanes, TOP, Window, gutter};
use netsplit_draw::markup::{Element, Markup};
use netsplit_draw::numbers::{px, tick_step};
use netsplit_logs::{Axis, Cone, NodeState, Run};
use netsplit_sim::{Micros, NodeId, SortedSet, format_decimal};
use netsplit_text::marked;
use std::ops::Range;

/// The margin left at each end when a stretch is fitted to the window, in px.
const MARGIN: f64 = 24.0;
/// The zoom range, in px per µs.
const ZOOM: (f64, f64) = (1e-13, 10.0);
/// The minimum and maximum distance between lanes, in px.
const GAP: (f64, f64) = (16.0, 90.0);
/// The maximum length of a lane's name, in characters.
const NAME_MAX: usize = 12;

/// The visible time range of a run, in µs.
#[derive(Clone, Copy, Debug, PartialEq)]
pub struct Stretch {
    pub from: f64,
    pub until: f64,
}

impl Stretch {
    /// Creates a stretch between two times, extended to at least a millisecond.
    pub fn between(from: Micros, until: Micros) -> Self {
        Stretch { from: from as f64, until: until.max(from + 1_000) as f64 }
    }

    /// Returns the stretch that covers the whole run.
    pub fn whole(run: &Run) -> Self {
        let (from, until) = run.extent();
        Stretch::between(from, until)
    }

    /// Returns a stretch that covers `events` plus `context` more events on each side. `events` must be
    /// sorted.
    pub fn around(run: &Run, events: &[u32], context: u32) -> Self {
        let first = events.first().map_or(0, |first| first.saturating_sub(context));
        let last = events.last().map_or(0, |last| last + context).min(run.events.len() as u32 - 1);
        let bars =
            run.spans.iter().filter(|span| events.binary_search(&span.event).is_ok()).map(|span| span.until);
        Stretch::between(run.event(first).at, bars.fold(run.event(last).at, Micros::max))
    }

    /// Centres the stretch on `at`, unless it already includes that time.
    #[must_use]
    pub fn including(self, at: Micros) -> Self {
        let is_inside = (self.from..=self.until).contains(&(at as f64));
        if is_inside { self } else { self.moved(at as f64 - f64::midpoint(self.from, self.until)) }
    }

    /// If the stretch no longer overlaps the run, moves it towards the run until the two touch.
    #[must_use]
    pub fn touching(self, run: &Run) -> Self {
        let (first, last) = run.extent();
        self.moved((first as f64 - self.until).max(0.0) + (last as f64 - self.from).min(0.0))
    }

    /// Shifts the stretch later by `by` µs.
    #[must_use]
    pub fn moved(self, by: f64) -> Self {
        Stretch { from: self.from + by, until: self.until + by }
    }

    /// Zooms in by `factor` around the time given by `fixed`, which stays in place. The result is at most
    /// twice as long as the run.
    #[must_use]
    pub fn zoomed(self, factor: f64, fixed: f64, run: &Run) -> Self {
        let length = self.until - self.from;
        let whole = Stretch::whole(run);
        let share = (length / factor).max(100.0).min(2.0 * (whole.until - whole.from)) / length;
        Stretch { from: fixed - (fixed - self.from) * share, until: fixed + (self.until - fixed) * share }
    }
}

pub struct Geometry {
    /// The time axis, to the right of the gutter.
    pub window: Window,
    pub lanes: Lanes,
    /// The width reserved for lane names, in px.
    pub gutter: f64,
}

impl Geometry {
    /// Lays out a diagram of about the given size, making it taller if the lanes need more room.
    pub fn new(run: &Run, stretch: Stretch, hidden: &[u16], (width, height): (f64, f64)) -> Self {
        let shown = run.lanes.len().saturating_sub(hidden.len()).max(1) as f64;
        let gap = ((height - TOP - BOTTOM) / shown).clamp(GAP.0, GAP.1);
        let hidden: SortedSet<u16> = hidden.iter().copied().collect();
        let lanes = Lanes::new(run.lanes.len(), &hidden, gap);
        let gutter = gutter(&run.lanes);
        let width = (width - gutter).max(3.0 * MARGIN);
        let scale = ((width - 2.0 * MARGIN) / (stretch.until - stretch.from)).clamp(ZOOM.0, ZOOM.1);
        Geometry { window: Window { left: stretch.from - MARGIN / scale, scale, width }, lanes, gutter }
    }

    pub(super) fn x(&self, at: Micros) -> f64 {
        self.window.x(at as f64)
    }

    pub(super) fn y(&self, lane: u16) -> Option<f64> {
        self.lanes.y(NodeId(lane))
    }

    /// Returns the events between two x coordinates, measured in px from the gutter.
    pub(super) fn events(&self, run: &Run, left: f64, right: f64) -> Range<u32> {
        let before = |x: f64| run.events.partition_point(|event| self.x(event.at) < x) as u32;
        before(left)..before(right)
    }
}

/// Everything needed to draw the diagram of a run.
pub struct Diagram<'a> {
    pub run: &'a Run,
    pub geometry: &'a Geometry,
    pub visibility: &'a [Visibility],
    pub selected: Option<u32>,
    /// The causal past and future to highlight.
    pub cone: Option<&'a Cone>,
    /// The events to circle, such as those involved in a finding.
    pub ringed: &'a [u32],
}

/// Whether and how prominently an event is drawn.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Visibility {
    /// The event's lane or topic is switched off.
    Hidden,
    /// The event doesn't match the search.
    Faint,
    Shown,
}

impl Diagram<'_> {
    /// Renders the contents of an `<svg>`. The `<svg>` must be inside an element with the class `st`.
    pub fn drawing(&self) -> Markup {
        let Geometry { window, lanes, gutter } = self.geometry;
        let selected_x = self.selected.map(|event| self.geometry.x(self.run.event(event).at));
        let labels = self.run.lane_labels(NAME_MAX);
        let each =
            |draw: &dyn Fn(u16, f64) -> Element| lanes.iter().map(|(node, y)| draw(node.0, y)).collect();
        let bands: Markup = each(&|lane, y| self.bands(lane, y));
        let terms = each(&|lane, y| self.terms(lane, y));
        let layers = Layers {
            lanes: each(&|lane, y| self.lane(lane, y, &labels)),
            ticks: self.ticks().collect(),
            run: Markup::from_iter([
                faults::bars(self),
                bands,
                marks::arrows(self),
                marks::bars(self),
                marks::dots(self),
                terms,
            ]),
            marks: marks::rings(self),
            cursors: selected_x.map_or_default(|x| playhead(x, *window, lanes)),
        };
        layers.markup("own", *gutter, *window, lanes)
    }

    /// Returns the event whose bar is under a point, or else the nearest event. The point is measured in px,
    /// with x relative to the gutter and y relative to the top.
    pub fn event_at(&self, (x, y): (f64, f64), radius: f64) -> Option<u32> {
        let near =
            self.geometry.events(self.run, x - radius, x + radius).filter(|event| self.is_drawn(*event));
        let near = near.filter_map(|index| {
            let event = self.run.event(index);
            let across = self.geometry.x(event.at) - x;
            let down = self.geometry.y(event.lane)? - y;
            (down.abs() <= radius.min(self.geometry.lanes.gap / 2.0))
                .then(|| ((across.abs() * 10.0) as u32, index))
        });
        marks::bar_at(self, (x, y)).or_else(|| near.min().map(|(_, event)| event))
    }

    pub(super) fn is_drawn(&self, event: u32) -> bool {
        self.visibility[event as usize] != Visibility::Hidden
    }

    fn lane(&self, lane: u16, y: f64, labels: &[String]) -> Element {
        let name = self.run.lane(lane);
        let Geometry { window, gutter, .. } = self.geometry;
        Element::new("g")
            .attribute("data-lane", name.to_owned())
            .child(Element::new("g").child(layers::lane_line(y, *gutter, gutter + window.width)))
            .child(Element::text_at(12.0, y + 4.0).class("own-name").child(&labels[usize::from(lane)]))
            .child(Element::new("title").child(name.to_owned()))
    }

    fn ticks(&self) -> impl Iterator<Item = Element> {
        let Geometry { window, lanes, .. } = self.geometry;
        let step = tick_step(window.scale).max(if self.run.axis == Axis::Order { Axis::STEP } else { 1 });
        let [first, last] = [MARGIN / 2.0, window.width - MARGIN].map(|x| window.time(x).max(0.0) as u64);
        (first.div_ceil(step)..=last / step).map(move |nth| {
            let at = nth * step;
            let is_in_seconds = self.run.axis == Axis::Time && step >= 1_000_000;
            let label = if is_in_seconds {
                marked(format!("{} s", format_decimal(at as i64, 6)))
            } else {
                self.run.axis.label(at)
            };
            let middle = self.geometry.x(at);
            let half = 3.6 * label.len() as f64;
            let label = (middle >= half && middle + half <= window.width).then_some(label);
            tick(nth, middle, label, lanes)
        })
    }

    /// Splits the visible part of a lane into x ranges over which `key` returns the same value for the lane's
    /// state. If the value changes several times within a pixel, only the last change counts.
    fn stretches<K: PartialEq>(&self, lane: u16, key: impl Fn(&NodeState) -> K) -> Vec<(f64, f64, K)> {
        let geometry = self.geometry;
        let changes = &self.run.states[usize::from(lane)];
        let end = geometry.x(self.run.extent().1).min(geometry.window.width);
        let x = |event: u32| geometry.x(self.run.event(event).at);
        let first = changes.partition_point(|(event, _)| x(*event) <= 0.0).saturating_sub(1);
        let mut found: Vec<(f64, f64, K)> = Vec::new();
        let starts = changes[first..].iter().map(|(event, state)| (x(*event).max(0.0), state));
        for (from, state) in starts.take_while(|(from, _)| *from < end) {
            match (found.last_mut(), key(state)) {
                (Some((.., last)), key) if *last == key => {}
                (Some((start, _, last)), key) if from - *start < 1.0 => *last = key,
                (last, key) => {
                    if let Some((_, until, _)) = last {
                        *until = from;
                    }
                    found.push((from, end, key));
                }
            }
        }
        found
    }

    /// Draws a lane's role tints, and underlines the lane with dashes wherever the node is disconnected.
    fn bands(&self, lane: u16, y: f64) -> Element {
        let height = (self.geometry.lanes.gap - 2.0).min(16.0);
        let roles = self.stretches(lane, |state| tint(state.glyph, state.health));
        let roles = roles.into_iter().filter(|(.., tint)| *tint != Tint::Plain);
        let cuts =
            self.stretches(lane, |state| state.is_disconnected).into_iter().filter(|(.., is_cut)| *is_cut);
        let cuts: Vec<_> = cuts
            .map(|(from, until, _)| format!("M{} {}H{}", px(from), px(y + height / 2.0 + 3.0), px(until)))
            .collect();
        let roles = roles.map(|(from, until, tint)| tinted_stretch(tint, from, until, y, height, "own"));
        Element::new("g").child(Element::path(cuts.concat()).class("own-disconnected")).children(roles)
    }

    /// Draws the term numbers above a lane, where they fit.
    fn terms(&self, lane: u16, y: f64) -> Element {
        let terms = self.stretches(lane, |state| state.glyph.epoch.map(|epoch| (epoch.mark, epoch.number)));
        let term = |(from, until, term): (f64, f64, Option<(&str, u64)>)| {
            let text = term.map(|(mark, number)| format!("{mark}{number}"))?;
            let has_room = until - from >= 8.0 * text.len() as f64 + 4.0 && self.geometry.lanes.gap >= 30.0;
            has_room.then(|| Element::text_at(from + 1.0, y - 11.0).class("own-term").child(text))
        };
        Element::new("g").children(terms.into_iter().filter_map(term))
    }
}
