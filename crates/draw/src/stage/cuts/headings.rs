//! Says what each side of a partition can still do: on its island, or else in a strip above cards that can't move.

use crate::stage::content::sides::Sides;
use crate::stage::layout::{Island, Layout};
use crate::stage::primitives::geometry::{Point, Rect};
use crate::stage::primitives::measures::{GAP, HAIR, LARGE_CORNER, PADDING, SPACE};
use crate::stage::primitives::shape::{Align, Shapes, Style, side_class};
use crate::stage::primitives::text::Font;
use netsplit_engine::moment::Moment;
use netsplit_sim::{Health, NodeId, NodeSet, Picture, ServiceState, SideNote, Site, names_in_words};
use netsplit_text::{capital, t};

/// A heading names at most this many nodes, and counts any more.
const NAMES_MAX: usize = 2;
/// The marks of the sides, so that they differ by more than their colour: a square, a triangle, an upturned triangle
/// and a bar. A disc or a diamond would look like a message.
const MARKS: [&str; 4] = ["M-5 -5H5V5H-5Z", "M0 -7L7 6H-7Z", "M0 7L7 -6H-7Z", "M-7 -3H7V3H-7Z"];
const MARK_SCALE: f64 = 1.25;

#[derive(Clone, Debug, PartialEq)]
pub struct Heading {
    text: String,
    /// `None` if the lab doesn't say.
    is_working: Option<bool>,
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
            Heading { text: capital(&text), is_working, names: names.join(" ") }
        };
        (0..sides.all.len()).map(heading).collect()
    }

    fn tone(&self) -> &'static str {
        match self.is_working {
            Some(true) => "tone-good",
            Some(false) => "tone-bad",
            None => "tone-idle",
        }
    }

    fn attributes(&self) -> Vec<(&'static str, String)> {
        let works = self.is_working.map(|works| ("data-side-works", works.to_string()));
        [("data-side", self.names.clone())].into_iter().chain(works).collect()
    }

    fn write(&self, out: &mut Shapes, room: Rect) {
        let font = if Font::Bold.width(&self.text) <= room.width { Font::Bold } else { Font::SmallBold };
        let lines = if room.height > 2.0 * font.height() + HAIR {
            font.two_lines(&self.text, room.width)
        } else {
            vec![font.fitted(&self.text, room.width)]
        };
        let ink: Style = if self.is_working.is_some() { ("toned", self.tone()) } else { ("", "") };
        for (nth, line) in lines.iter().enumerate() {
            let at = room.at + Point::new(0.0, font.height() * (nth as f64 + 0.5));
            out.text(line, at, Align::Start, font, ink);
        }
    }

    pub fn draw_island(&self, out: &mut Shapes, island: &Island) {
        let mut shapes = Shapes::default();
        shapes.rect(island.area, LARGE_CORNER, ("island", self.tone()));
        let room = island.heading.widened(-PADDING).moved(Point::new(0.0, GAP));
        self.write(&mut shapes, room);
        out.group(self.attributes(), shapes);
    }

    /// Draws the heading of side `nth` in `room`, and tints its `members`. Their marks go above the cards.
    pub fn draw_in_strip(
        &self,
        out: &mut Shapes,
        marks: &mut Shapes,
        nth: usize,
        members: &NodeSet,
        room: Rect,
        layout: &Layout,
    ) {
        let mark = MARKS[nth % MARKS.len()];
        let mut shapes = Shapes::default();
        for spot in members.iter().filter_map(|node| layout.spot(node)) {
            shapes.rect(spot.body.inflated(GAP + 1.0), LARGE_CORNER, ("member", side_class(nth)));
            marks.icon(mark, spot.body.at, MARK_SCALE, ("side-mark", side_class(nth)));
        }
        let first_line = room.at + Point::new(PADDING, HAIR + Font::Bold.height() / 2.0);
        shapes.icon(mark, first_line, MARK_SCALE, ("side-mark", side_class(nth)));
        let indent = Point::new(SPACE + GAP, HAIR);
        self.write(&mut shapes, Rect { width: room.width - indent.x - PADDING, ..room.moved(indent) });
        out.group(self.attributes(), shapes);
    }

    /// Returns the width that the heading and its mark need on one line.
    pub fn width(&self) -> f64 {
        Font::Bold.width(&self.text) + 3.0 * SPACE
    }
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
