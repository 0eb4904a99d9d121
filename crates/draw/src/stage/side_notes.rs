//! Says what each side of a partition can still do, and tints the sides that can't work.

use super::cut_line::CutLine;
use super::geometry::{Point, Rect, nearest_place, path};
use super::lane_cuts::Bands;
use super::layout::Layout;
use super::shape::Shapes;
use super::text::Font;
use netsplit_engine::player::Player;
use netsplit_sim::{CardForm, Cut, Health, NodeId, NodeSet, Picture, SideNote};
use netsplit_text::t;

/// The ways to set a note, best first: its font, its greatest width and its distance from cards and edges, in px.
const FORMS: [(Font, f64, f64); 5] = [
    (Font::Bold, 320.0, 12.0),
    (Font::Bold, 160.0, 12.0),
    (Font::SmallBold, 320.0, 1.0),
    (Font::SmallBold, 120.0, 1.0),
    (Font::SmallBold, 76.0, 1.0),
];

/// How far a note can be from the nearest card of its side and still be seen to belong to it, in px.
const NEAR: f64 = 44.0;
const TOUCHING: f64 = 12.0;
const ANYWHERE: f64 = 1e4;

/// Returns the notes of the status, or else says which sides have a majority of the picture's voters.
pub fn of(player: &Player, picture: &Picture) -> Vec<SideNote> {
    let frame = player.frame();
    let has_side = |cut: &Cut, node| cut.sides.iter().any(|side| side.contains(node));
    let is_server = |node: &NodeId| match &picture.voters {
        Some(voters) => voters.contains(*node),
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
    let mut notes = player.status().sides.clone();
    notes.retain(|note| note.nodes.iter().any(|node| frame.cuts.iter().any(|cut| has_side(cut, node))));
    let (true, Some(voters), [cut]) = (notes.is_empty(), &picture.voters, &frame.cuts[..]) else {
        return notes;
    };
    let majority = |side: &NodeSet| {
        let votes = |node: &NodeId| voters.contains(*node) && frame.nodes[node.index()].health == Health::Up;
        let (count, all) = (side.iter().filter(votes).count(), voters.len());
        let is_working = 2 * count > all;
        let text = if is_working {
            t!("{count} of {all}: a majority", count, all)
        } else {
            t!("{count} of {all}: no majority", count, all)
        };
        SideNote { nodes: side.clone(), text, is_working }
    };
    cut.sides.iter().filter(|side| side.iter().any(|node| voters.contains(node))).map(majority).collect()
}

/// Tints the sides that can't work. Where no single line bounds such a side, each of its cards gets a patch.
pub fn tint(out: &mut Shapes, notes: &[SideNote], lines: &[CutLine], layout: &Layout, nodes: usize) {
    let stuck: NodeSet =
        notes.iter().filter(|note| !note.is_working).flat_map(|note| note.nodes.iter()).collect();
    let mut areas = Shapes::default();
    if let Some(bands) = Bands::of(layout, nodes).filter(|_| !stuck.is_empty()) {
        areas.path(path(&bands.region(&stuck), true), ("", ""));
    } else {
        let mut left: Vec<NodeId> = stuck.iter().collect();
        for line in lines {
            let Some((region, inside)) = &line.region else { continue };
            for (nth, side) in line.cut.sides.iter().enumerate() {
                if side.iter().all(|node| stuck.contains(node)) {
                    let stage = (nth != *inside).then(|| path(&layout.bounds().corners(), true));
                    areas.path(stage.unwrap_or_default() + &path(region, true), ("", ""));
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

/// Writes a note in a free place on its side. Returns that place, if there is one.
pub fn write(
    out: &mut Shapes,
    note: &SideNote,
    lines: &[CutLine],
    layout: &Layout,
    taken: &[Rect],
) -> Option<Rect> {
    let cards: Vec<Rect> =
        note.nodes.iter().filter_map(|node| layout.spot(node)).map(|spot| spot.body).collect();
    // A note is about the servers, whose cards are much wider than a person.
    let widest_card = cards.iter().map(|card| card.width).fold(0.0, f64::max);
    let servers: Vec<Rect> = cards.iter().copied().filter(|card| card.width > 0.6 * widest_card).collect();
    let own = servers.iter().copied().reduce(Rect::union)?;
    let all = layout.shown().map(|(_, spot)| spot.room).reduce(Rect::union)?;
    // Messages travel through the middle of the stage, so prefer the outside. On lanes, prefer the oldest events.
    let best = match layout.lanes() {
        Some(_) => own.corners()[2] + Point::new(0.0, 10.0),
        None if own.middle().y > all.middle().y + 20.0 => Point::new(own.middle().x, own.bottom() + 36.0),
        None => Point::new(own.middle().x, own.at.y - 20.0),
    };
    let is_on_side =
        |at: Point| cards.iter().any(|card| !lines.iter().any(|line| line.crosses(at, card.middle())));
    // In a group's box or on a node's lane, a note would seem to be about that group or node alone.
    let mut owned: Vec<Rect> = layout.groups.iter().flatten().copied().collect();
    if let Some(lanes) = layout.lanes() {
        let heads = layout.shown().filter(|(_, spot)| spot.body.right() <= lanes.at.x);
        owned.extend(heads.map(|(_, spot)| Rect::new(lanes.at.x, spot.middle().y - 4.0, lanes.width, 8.0)));
    }
    // Between neighbouring cards, it would be in the way of their messages.
    let between = servers.windows(2).map(|pair| pair[0].middle().towards(pair[1].middle(), 0.5));
    owned.extend(between.map(|at| Rect::around(at, 90.0, 40.0)));
    // A side can be too tight for its note, which then lies across the line, touching one of the side's cards.
    let first_reach = if layout.lanes().is_none() { NEAR } else { ANYWHERE };
    let demands = [
        (first_reach, &owned[..], lines),
        (NEAR, &[], lines),
        (ANYWHERE, &[], lines),
        (TOUCHING, &[], &[]),
        (NEAR, &[], &[]),
    ];
    let mut attempts = demands.into_iter().flat_map(|demand| FORMS.map(|form| (demand, form)));
    attempts.find_map(|((reach, avoided, lines), (font, widest, air))| {
        let rows = font.wrapped(&note.text, widest);
        let size =
            (rows.iter().map(|row| font.width(row)).fold(0.0, f64::max), font.height() * rows.len() as f64);
        let is_allowed = |place: &Rect| {
            !place.inflated(air).overlaps_any(taken)
                && place.inflated(reach).overlaps_any(&servers)
                && !place.widened(4.0).overlaps_any(avoided)
                && (lines.is_empty() || is_on_side(place.middle()))
                && !lines.iter().any(|line| line.runs_through(place.inflated(4.0)))
        };
        let place = nearest_place(size, best, &layout.bounds().inflated(-6.0 - air), is_allowed)?;
        let (mut shapes, tone) = (Shapes::default(), if note.is_working { "tone-good" } else { "tone-bad" });
        shapes.rect(place.inflated(2.0).widened(3.0), 6.0, ("soft", tone));
        shapes.lines(&rows, place.middle(), font, ("toned", tone));
        out.group(vec![("data-side-works", note.is_working.to_string())], shapes);
        Some(place)
    })
}
