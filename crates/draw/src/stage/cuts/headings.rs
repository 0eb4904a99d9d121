//! Says what each side of a partition can still do: on its island, beside a tear, or in a strip above the cards.

use crate::stage::content::sides::Sides;
use crate::stage::layout::tear::Tear;
use crate::stage::layout::{Island, Layout};
use crate::stage::primitives::geometry::{Point, Rect, clipped, path};
use crate::stage::primitives::kind::Kind;
use crate::stage::primitives::measures::{GAP, HAIR, LARGE_CORNER, PADDING, SPACE};
use crate::stage::primitives::shape::{Align, Shapes, Style, ink, side_class};
use crate::stage::primitives::text::Font;
use netsplit_engine::moment::Moment;
use netsplit_sim::{Health, NodeId, NodeSet, Picture, ServiceState, SideNote, Site, Tone, names_in_words};
use netsplit_text::{capital, t};

/// A heading names at most this many nodes, and counts any more.
const NAMES_MAX: usize = 2;
/// The marks of the sides, so that they differ by more than their colour: a square, a triangle, an upturned triangle
/// and a bar. A disc or a diamond would look like a message.
const MARKS: [&str; 4] = ["M-5 -5H5V5H-5Z", "M0 -7L7 6H-7Z", "M0 7L7 -6H-7Z", "M-7 -3H7V3H-7Z"];
const MARK_SCALE: f64 = 1.25;
/// The greatest distance between a tear and the edges of its sides, in px.
const TEAR_MARGIN: f64 = 12.0;

#[derive(Clone, Debug, PartialEq)]
pub struct Heading {
    text: String,
    /// `None` if the lab doesn't say.
    is_working: Option<bool>,
    /// Whether the side works although another doesn't. A tint on every side would tell none from the others.
    is_tinted: bool,
    /// The short names of the side's nodes, for `data-side`. A swarm has too many.
    names: String,
}

impl Heading {
    /// Returns the heading of each side.
    pub fn all(moment: &Moment, picture: &Picture, sides: &Sides) -> Vec<Heading> {
        let heading = |nth: usize| {
            let (text, is_working) = words(moment, picture, sides, nth);
            let named = sides.all[nth].iter().filter(|_| !moment.frame.is_swarm());
            let names: Vec<&str> = named.map(|it| &*moment.names.short[it.index()]).collect();
            Heading { text: capital(&text), is_working, is_tinted: false, names: names.join(" ") }
        };
        let mut all: Vec<Heading> = (0..sides.all.len()).map(heading).collect();
        let do_sides_differ = all.iter().any(|it| it.is_working != Some(true));
        for heading in &mut all {
            heading.is_tinted = do_sides_differ && heading.is_working == Some(true);
        }
        all
    }

    fn ground(&self) -> Style<Kind> {
        (Kind::Island { is_tinted: self.is_tinted }, if self.is_tinted { "tone-good" } else { "" })
    }

    fn attributes(&self) -> Vec<(&'static str, String)> {
        let works = self.is_working.map(|works| ("data-side-works", works.to_string()));
        [("data-side", self.names.clone())].into_iter().chain(works).collect()
    }

    /// Writes the heading into the corner of `room` that is furthest from the point `inside`.
    fn write(&self, out: &mut Shapes, room: Rect, inside: Point) {
        let font = if Font::Bold.width(&self.text) <= room.width { Font::Bold } else { Font::SmallBold };
        let lines = if room.height > 2.0 * font.height() + HAIR {
            font.two_lines(&self.text, room.width)
        } else {
            vec![font.fitted(&self.text, room.width)]
        };
        let ink = ink(self.is_working.map(|works| if works { Tone::Good } else { Tone::Bad }), "");
        let (x, align) =
            if inside.x < room.at.x { (room.right(), Align::End) } else { (room.at.x, Align::Start) };
        let top =
            if inside.y < room.at.y { room.bottom() - font.height() * lines.len() as f64 } else { room.at.y };
        for (nth, line) in lines.iter().enumerate() {
            out.text(line, Point::new(x, top + font.height() * (nth as f64 + 0.5)), align, font, ink);
        }
    }

    pub fn draw_island(&self, out: &mut Shapes, island: &Island) {
        let mut shapes = Shapes::default();
        shapes.rect(island.area, LARGE_CORNER, self.ground());
        let room = island.heading.widened(-PADDING).moved(Point::new(0.0, GAP));
        self.write(&mut shapes, room, room.at);
        out.group(self.attributes(), shapes);
    }

    pub fn draw_beside_tear(&self, out: &mut Shapes, tear: &Tear, side: usize) {
        let inwards = tear.border.towards(side);
        let shore = tear.border.at + inwards * (tear.border.clearance - HAIR).min(TEAR_MARGIN);
        let far = inwards * tear.area.size().length();
        let [start, end] = [shore - far.turned(), shore + far.turned()];
        let mut shapes = Shapes::default();
        shapes.path(path(&clipped(&[start, end, end + far, start + far], &tear.area), true), self.ground());
        self.write(&mut shapes, tear.headings[side].inflated(-GAP).widened(-GAP), tear.area.middle());
        out.group(self.attributes(), shapes);
    }

    /// Draws the heading of side `nth` in `room`, after the side's mark.
    pub fn draw_in_strip(&self, out: &mut Shapes, nth: usize, room: Rect) {
        let mut shapes = Shapes::default();
        draw_mark(&mut shapes, nth, room.at + Point::new(PADDING, HAIR + Font::Bold.height() / 2.0));
        let indent = Point::new(SPACE + GAP, HAIR);
        let words = Rect { width: room.width - indent.x - PADDING, ..room.moved(indent) };
        self.write(&mut shapes, words, words.at);
        out.group(self.attributes(), shapes);
    }

    /// Returns the width that the heading and its mark need on one line.
    pub fn width(&self) -> f64 {
        Font::Bold.width(&self.text) + 3.0 * SPACE
    }
}

/// Draws the mark of side `nth`. No two sides have the same shape and colour, so the seventeenth has no mark.
fn draw_mark(out: &mut Shapes, nth: usize, at: Point) {
    let round = nth / MARKS.len();
    if round < MARKS.len() {
        out.icon(MARKS[(nth + round) % MARKS.len()], at, MARK_SCALE, (Kind::SideMark, side_class(nth)));
    }
}

/// Gives the `members` of side `nth` its mark, above their cards.
pub fn mark_members(out: &mut Shapes, nth: usize, members: &NodeSet, layout: &Layout) {
    for spot in members.iter().filter_map(|node| layout.spot(node)) {
        // The corner of a disc's bounds lies outside the disc.
        let is_round = spot.body.width == spot.body.height;
        draw_mark(out, nth, spot.body.at.towards(spot.middle(), if is_round { 0.2 } else { 0.0 }));
    }
}

/// Writes one heading for all of `count` sides, whose own headings wouldn't fit into `room`.
pub fn draw_for_many_sides(out: &mut Shapes, count: usize, room: Rect) {
    let text = t!("{count} sides, told apart by their marks", count);
    let words = room.widened(-PADDING).moved(Point::new(0.0, HAIR));
    Heading { text, is_working: None, is_tinted: false, names: String::new() }.write(out, words, words.at);
}

/// Returns the words for side `nth`, and whether it works.
fn words(moment: &Moment, picture: &Picture, sides: &Sides, nth: usize) -> (String, Option<bool>) {
    let side = &sides.all[nth];
    let is_down = |node: NodeId| moment.frame.nodes[node.index()].health == Health::Crashed;
    if side.iter().all(is_down) {
        return (t!("nothing is running here").to_owned(), Some(false));
    }
    if sides.is_one_way {
        let text =
            if nth == 0 { t!("can't send to the other side") } else { t!("can send to the other side") };
        return (text.to_owned(), None);
    }
    let status = (moment.status)();
    // A further cut within a side makes the status speak of smaller groups.
    let is_whole = sides.cuts.len() == moment.frame.cuts.len();
    let is_about_side = |note: &&SideNote| {
        let mut own = note.nodes.iter().filter_map(|node| sides.of_node(node)).peekable();
        is_whole && own.peek().is_some() && own.all(|other| other == nth)
    };
    if let Some(note) = status.sides.iter().find(is_about_side) {
        return (note.text.clone(), Some(note.is_working));
    }
    let voters =
        picture.voters.as_ref().filter(|voters| is_whole && side.iter().any(|it| voters.contains(it)));
    if let Some(voters) = voters {
        let here = || side.iter().filter(|node| voters.contains(*node));
        let count = here().filter(|node| moment.frame.nodes[node.index()].health == Health::Up).count();
        let (text, is_majority) = majority(count, voters.len(), count < here().count());
        // A majority isn't always enough, and a green side would contradict the status.
        let is_in_vain = is_majority && status.state == ServiceState::Blocked;
        return (text, (!is_in_vain).then_some(is_majority));
    }
    let is_unserved = side.iter().all(|node| status.unserved.contains(node) || is_down(node));
    (cut_off(moment, picture, sides, nth), is_unserved.then_some(false))
}

/// If a voter on the side is down, `count` is less than the reader sees, so the words say what it counts.
fn majority(count: usize, all: usize, is_any_down: bool) -> (String, bool) {
    let is_majority = 2 * count > all;
    let text = match (is_majority, is_any_down) {
        (true, false) => t!("{count} of {all}: a majority", count, all),
        (true, true) => t!("{count} of {all} running: a majority", count, all),
        (false, false) => t!("{count} of {all}: no majority", count, all),
        (false, true) => t!("{count} of {all} running: no majority", count, all),
    };
    (text, is_majority)
}

/// Says whom side `nth` can't reach, which is true in any lab.
fn cut_off(moment: &Moment, picture: &Picture, sides: &Sides, nth: usize) -> String {
    let others = sides.all.iter().enumerate().filter(|(other, _)| *other != nth).map(|(_, side)| side);
    let others: NodeSet = others.flat_map(NodeSet::iter).collect();
    let sites = moment.world.sites();
    let count = others.len();
    if count > NAMES_MAX && !Site::make_up(sites, &others) {
        t!("cut off from {count} nodes", count)
    } else {
        let title = |node: NodeId| {
            picture
                .cards
                .get(node.index())
                .map_or(&moment.names.titles[node.index()], |card| &card.title)
                .clone()
        };
        let names = Site::names(sites, &others, &title);
        t!("cut off from {nodes}", nodes = names_in_words(&names))
    }
}
