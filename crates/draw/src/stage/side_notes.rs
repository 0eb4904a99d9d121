//! Says what each side of a partition can still do, and tints the sides that can't work.

use super::cut_line::CutLine;
use super::geometry::{Point, Rect, cheapest, clipped, path};
use super::lane_cuts::Bands;
use super::layout::Layout;
use super::shape::{Align, Shapes};
use super::text::Font;
use super::tidy_cut::field;
use super::tokens::NARROW;
use super::wires::Wire;
use netsplit_engine::moment::Moment;
use netsplit_sim::{CardForm, Cut, Health, NodeId, NodeSet, Picture, SideNote};
use netsplit_text::t;

/// The ways to set a note: its font, its greatest width, and how far it would rather move than be set so, in px.
const FORMS: [(Font, f64, f64); 4] = [
    (Font::Bold, 320.0, 0.0),
    (Font::SmallBold, 320.0, 15.0),
    (Font::SmallBold, 120.0, 30.0),
    (Font::SmallBold, 84.0, 50.0),
];
/// The distances from its card at which a note can stand, in px.
const GAPS: [f64; 4] = [9.0, 4.0, 18.0, 31.0];

/// Returns the notes of the status, or else says which sides have a majority of the picture's voters.
pub fn of(moment: &Moment, picture: &Picture) -> Vec<SideNote> {
    let frame = moment.frame;
    let has_side = |cut: &Cut, node| cut.sides.iter().any(|side| side.contains(node));
    let is_server = |node: &NodeId| match &picture.voters {
        Some(voters) => voters.contains(*node),
        // Services are then on no side, and pass no messages on.
        None if moment.lab.capabilities.partitions_only_servers => frame.nodes[node.index()].kind == "server",
        None => picture
            .cards
            .get(node.index())
            .is_some_and(|card| matches!(card.form, CardForm::Box | CardForm::Disc)),
    };
    let servers = || frame.nodes.iter().map(|node| node.id).filter(is_server);
    // A server on neither side reaches both, so it would mislead to speak of sides.
    if frame.cuts.iter().any(|cut| cut.one_way || !servers().all(|node| has_side(cut, node))) {
        return Vec::new();
    }
    let mut notes = (moment.status)().sides.clone();
    notes.retain(|note| note.nodes.iter().any(|node| frame.cuts.iter().any(|cut| has_side(cut, node))));
    let (true, Some(voters), [cut]) = (notes.is_empty(), &picture.voters, &frame.cuts[..]) else {
        return notes;
    };
    let majority = |side: &NodeSet| {
        let votes = |node: &NodeId| voters.contains(*node) && frame.nodes[node.index()].health == Health::Up;
        let count = side.iter().filter(votes).count();
        let all = voters.len();
        let is_working = 2 * count > all;
        let text = if is_working {
            t!("{count} of {all}: a majority", count, all)
        } else {
            t!("{count} of {all}: no majority", count, all)
        };
        SideNote::counting(side.clone(), is_working, text)
    };
    cut.sides.iter().filter(|side| side.iter().any(|node| voters.contains(node))).map(majority).collect()
}

/// Tints the sides that can't work. Where no single line bounds such a side, each of its cards gets a patch.
pub fn tint(out: &mut Shapes, notes: &[SideNote], lines: &[CutLine], layout: &Layout, nodes: usize) {
    // Tinting every side would tell none apart, so the largest is then left plain.
    let are_all_stuck = notes.len() > 1 && notes.iter().all(|note| !note.is_working);
    let plain = notes.iter().max_by_key(|note| note.nodes.len()).filter(|_| are_all_stuck);
    let tinted = notes.iter().filter(|note| !note.is_working && Some(*note) != plain);
    let stuck: NodeSet = tinted.flat_map(|note| note.nodes.iter()).collect();
    let field = field(layout);
    let mut areas = Shapes::default();
    if let Some(bands) = Bands::of(layout, nodes).filter(|_| !stuck.is_empty()) {
        areas.path(path(&clipped(&bands.region(&stuck), &field), true), ("", ""));
    } else {
        let mut left: Vec<NodeId> = stuck.iter().collect();
        for line in lines {
            let Some((region, inside)) = &line.region else { continue };
            for (nth, side) in line.cut.sides.iter().enumerate() {
                if side.iter().all(|node| stuck.contains(node)) {
                    let stage = (nth != *inside).then(|| path(&field.corners(), true));
                    areas.path(stage.unwrap_or_default() + &path(&clipped(region, &field), true), ("", ""));
                    left.retain(|node| !side.contains(*node));
                }
            }
        }
        for spot in left.into_iter().filter_map(|node| layout.spot(node)) {
            areas.rect(spot.room.inflated(12.0), 18.0, ("", ""));
        }
    }
    out.group(vec![("class", "stuck-side".to_owned()), ("fill-rule", "evenodd".to_owned())], areas);
}

/// What notes have to keep clear of.
pub struct Surroundings<'a> {
    pub layout: &'a Layout,
    pub lines: &'a [CutLine],
    pub wires: &'a [Wire],
    pub down: &'a NodeSet,
    pub taken: Vec<Rect>,
}

impl Surroundings<'_> {
    /// Writes a note next to a running node of its side, and returns its place. Without such a place, the note is
    /// left out, because it would seem to be about something else.
    pub fn write(&mut self, out: &mut Shapes, note: &SideNote) -> Option<Rect> {
        let subjects = self.subjects(note);
        let rows = FORMS.map(|(font, widest, _)| font.wrapped(&note.text, widest));
        let heading = heading(note);
        let head = heading
            .map_or(Point::default(), |words| Point::new(Font::Small.width(words), Font::Small.height()));
        let mut options = Vec::new();
        for ((font, _, cost), rows) in FORMS.into_iter().zip(&rows) {
            let width = rows.iter().map(|row| font.width(row)).fold(head.x, f64::max);
            let size = Point::new(width + 10.0, font.height() * rows.len() as f64 + head.y + 4.0);
            for card in subjects.iter().filter_map(|node| self.layout.spot(node)) {
                for (place, remoteness) in places_around(card.room, size) {
                    let place = place.pushed_inside(self.layout.size, 4.0);
                    let faults = self.cost(place, card.body, &note.nodes, &subjects);
                    options.extend(faults.map(|faults| (cost + remoteness + faults, place, font, rows)));
                }
            }
        }
        let (_, place, font, rows) = cheapest(options, |option| Some(option.0))?;
        let mut shapes = Shapes::default();
        let tone = if note.is_working { "tone-good" } else { "tone-bad" };
        shapes.rect(place, 6.0, ("soft", tone));
        if let Some(words) = heading {
            let at = place.at + Point::new(place.width / 2.0, 2.0 + head.y / 2.0);
            shapes.text(words, (at, Align::Middle), Font::Small, ("toned", tone));
        }
        shapes.lines(rows, place.middle() + Point::new(0.0, head.y / 2.0), font, ("toned", tone));
        out.group(vec![("data-side-works", note.is_working.to_string())], shapes);
        self.taken.push(place);
        Some(place)
    }

    /// Returns the nodes that a note is about: the running servers, whose cards are much wider than a person.
    fn subjects(&self, note: &SideNote) -> NodeSet {
        let running = || note.nodes.iter().filter(|node| !self.down.contains(*node));
        let width = |node| self.layout.spot(node).map_or(0.0, |spot| spot.body.width);
        let least = (0.6 * running().map(width).fold(0.0, f64::max)).min(80.0);
        running().filter(|node| width(*node) > least).collect()
    }

    /// Returns how bad a place beside `card` is, in px, or `None` if a note can't stand there.
    fn cost(&self, place: Rect, card: Rect, side: &NodeSet, subjects: &NodeSet) -> Option<f64> {
        let is_cut = |from: Point| self.lines.iter().any(|line| line.crosses(from, place.middle()));
        let is_near_cut = |air| self.lines.iter().any(|line| line.runs_through(place.inflated(air)));
        if place.inflated(3.0).overlaps_any(&self.taken) || is_near_cut(3.0) || is_cut(card.middle()) {
            return None;
        }
        let gap = place.gap_to(&card);
        let mut others = self.layout.shown().filter(|(other, _)| !subjects.contains(NodeId(other.0)));
        if others.any(|(_, other)| place.gap_to(&other.body) < gap + 8.0 && !is_cut(other.middle())) {
            return None;
        }
        // On a narrow stage, the clients' messages have no room to avoid a note either.
        let talkers = if self.layout.size.0 < NARROW { side } else { subjects };
        let mut cost = gap.max(GAPS[0]);
        for wire in self.wires.iter().filter(|wire| wire.runs_through(place.inflated(7.0))) {
            if wire.ends.iter().all(|end| talkers.contains(*end)) {
                return None;
            }
            cost += 45.0;
        }
        let straddles =
            |group: &Rect| (1.0..place.width * place.height - 1.0).contains(&group.shared(&place));
        // Near the cut, a note reads as the caption of the whole side.
        let faults = [
            is_near_cut(8.0),
            !is_near_cut(60.0),
            !is_near_cut(150.0),
            self.layout.groups.iter().flatten().any(straddles),
        ];
        Some(cost + 25.0 * faults.iter().filter(|fault| **fault).count() as f64)
    }
}

/// Returns the heading that keeps a note from seeming to be about the nearest card alone.
fn heading(note: &SideNote) -> Option<&'static str> {
    let heading = t!("this side");
    let is_ambiguous = note.nodes.len() > 1 && !note.has_count;
    // Whether the note already has these words is up to each translation.
    let would_repeat = note.text.contains(heading);
    (is_ambiguous && !would_repeat).then_some(heading)
}

/// Returns places of this size along the four edges of a card, each with a cost for being off centre.
fn places_around(card: Rect, size: Point) -> Vec<(Rect, f64)> {
    let reach = (Point::new(card.width, card.height) + size) * 0.5;
    let mut places = Vec::new();
    for gap in GAPS {
        for shift in [0.0_f64, -0.2, 0.2, -0.4, 0.4, -0.7, 0.7] {
            let beyond = reach + Point::new(gap, gap);
            let along = reach * shift;
            for (x, y) in
                [(along.x, -beyond.y), (along.x, beyond.y), (beyond.x, along.y), (-beyond.x, along.y)]
            {
                places.push((
                    Rect::around(card.middle() + Point::new(x, y), size.x, size.y),
                    40.0 * shift.abs(),
                ));
            }
        }
    }
    places
}
