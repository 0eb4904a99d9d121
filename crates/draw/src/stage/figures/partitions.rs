//! Partitions as a part of the history: each is a line between lanes, for as long as it lasted.

use crate::stage::cuts::between_lanes::Bands;
use crate::stage::cuts::position::CutLine;
use crate::stage::layout::Layout;
use crate::stage::layout::lifelines::Lifelines;
use crate::stage::primitives::geometry::{Point, path};
use crate::stage::primitives::kind::{Kind, LinkState};
use crate::stage::primitives::shape::{Shapes, side_class};
use crate::stage::route::Route;
use netsplit_engine::moment::Moment;
use netsplit_sim::{Cut, CutId, DeliveryStatus, Input, LossReason, MessageRecord, Micros, NodeSet, When};

pub struct Partition {
    line: CutLine,
    /// When it began and ended, in µs.
    times: (Micros, Micros),
    /// Where it begins and ends, in the direction of time.
    span: (f64, f64),
}

/// Returns the partitions that are in sight, including healed ones. `place_of` finds an instant on the lanes.
pub fn visible(
    moment: &Moment,
    lanes: &Lifelines,
    layout: &Layout,
    place_of: &dyn Fn(When) -> f64,
) -> Vec<Partition> {
    let mut cuts: Vec<(Cut, When, Option<When>)> = Vec::new();
    let now = moment.when.at;
    for timed in moment.inputs.iter().take_while(|timed| timed.when.at <= now) {
        match &timed.input {
            Input::Cut { sides, one_way } => {
                let cut = Cut { id: cuts.len() as CutId + 1, sides: sides.clone(), one_way: *one_way };
                cuts.push((cut, timed.when, None));
            }
            Input::Heal(_) | Input::HealAll => {
                for (cut, _, healed) in &mut cuts {
                    if !matches!(timed.input, Input::Heal(id) if id != cut.id) {
                        healed.get_or_insert(timed.when);
                    }
                }
            }
            _ => {}
        }
    }
    let place = |(cut, began, healed): (Cut, When, Option<When>)| {
        let end = healed.map_or(lanes.span.1, place_of);
        (end > lanes.span.0 && Bands::of(layout, lanes.places.len()).is_some()).then(|| Partition {
            line: CutLine::borders(&cut, layout, lanes.places.len()),
            times: (began.at, healed.map_or(Micros::MAX, |when| when.at)),
            span: (place_of(began).min(end), end),
        })
    };
    let is_one_link =
        |cut: &Cut| lanes.places.len() > 2 && cut.sides.iter().map(NodeSet::len).sum::<usize>() == 2;
    cuts.into_iter().filter(|(cut, ..)| !is_one_link(cut)).filter_map(place).collect()
}

impl Partition {
    pub fn start(&self, lanes: &Lifelines) -> Option<Point> {
        let across = lanes.across(*self.line.lines.first()?.first()?);
        (self.span.0 > lanes.span.0).then(|| lanes.point(self.span.0, across))
    }

    /// Tints each lane in the colour of its side, from where the partition began.
    fn tint(&self, out: &mut Shapes, lanes: &Lifelines, layout: &Layout) -> Option<()> {
        let bands = Bands::of(layout, lanes.places.len())?;
        let area = layout.lanes()?;
        let [near, _, far, _] = area.corners().map(|corner| lanes.across(corner));
        let Cut { sides, one_way, .. } = &self.line.cut;
        for (nth, side) in sides.iter().enumerate() {
            // The headings number the sides by their first nodes.
            let rank = sides.iter().filter(|other| other.iter().next() < side.iter().next()).count();
            for (from, to) in bands.spans(side).map(|(from, to)| (from.max(near), to.min(far))) {
                let span = (self.span.0.max(lanes.span.0), self.span.1);
                let style = (Kind::LaneTint, side_class(if *one_way { nth } else { rank }));
                out.rect(lanes.bar(span, f64::midpoint(from, to), to - from), 0.0, style);
            }
        }
        Some(())
    }

    pub fn draw(&self, out: &mut Shapes, lanes: &Lifelines, layout: &Layout) {
        if self.line.is_scattered() {
            self.tint(out, lanes, layout);
            return;
        }
        let mut shapes = Shapes::default();
        for start in self.line.lines.iter().filter_map(|line| line.first()) {
            let points = [lanes.span.0, self.span.0.max(lanes.span.0), self.span.1]
                .map(|along| lanes.point(along, lanes.across(*start)));
            shapes.path(path(&points[1..], false), (Kind::Seam, ""));
            // A thin guide shows that this is the same cut as the one between the cards.
            if self.times.1 == Micros::MAX {
                out.path(
                    path(&points[..2], false),
                    (Kind::Link { state: LinkState::Cut, is_busy: false }, ""),
                );
            }
        }
        let opacity = if self.times.1 == Micros::MAX { "1" } else { "0.45" };
        out.group(vec![("class", "seam".to_owned()), ("opacity", opacity.to_owned())], shapes);
    }

    /// Returns the fraction of its route at which a message meets this partition, if it is lost to it.
    pub fn crossing(&self, message: &MessageRecord, route: &Route) -> Option<f64> {
        let is_blocked = message.fate == DeliveryStatus::Lost(LossReason::Cut)
            && self.line.cut.blocks(message.name.from, message.name.to)
            && self.times.0 <= message.ends
            && message.sent <= self.times.1;
        is_blocked.then(|| self.line.crossing(route))?
    }

    /// Like [`Partition::crossing`], as a point on the line that is drawn.
    pub fn stops(&self, lanes: &Lifelines, message: &MessageRecord, route: &Route) -> Option<Point> {
        let at = route.at(self.crossing(message, route)?);
        Some(lanes.point(lanes.along(at).max(self.span.0).min(self.span.1), lanes.across(at)))
    }
}
