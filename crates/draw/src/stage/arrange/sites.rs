//! Rearranges a picture for a run with sites. The sites' cards leave their places, and a box for each site takes the
//! place of the smallest block that held them all. Everything around that block stays as the lab has arranged it.

use super::FigureRole;
use crate::stage::content::sides::Sides;
use crate::stage::figures::has_lanes;
use crate::stage::sites::distances;
use netsplit_engine::moment::Moment;
use netsplit_sim::{Axis, Block, CardId, Figure, Group, NodeId, Note, Picture, RingPlaces, Site, Spacing};
use netsplit_text::t;
use std::rc::Rc;

/// A caption with more distances than this has two lines.
const ONE_LINE_MAX: usize = 2;

/// Gives each site a group, unless the cards' places are the meaning of a figure.
pub fn with_sites(mut picture: Rc<Picture>, moment: &Moment) -> Rc<Picture> {
    let sites = moment.world.given_sites();
    if sites.is_empty() || picture.arrangements.is_empty() {
        return picture;
    }
    let own = Rc::make_mut(&mut picture);
    let is_fixed = own.figures.iter().any(|figure| FigureRole::of(figure) == FigureRole::Fixed);
    if !is_fixed {
        add_boxes(own, sites);
    }
    // Only two boxes are sure to face each other, with room for their distance between them.
    // Islands leave a caption too little room.
    let has_caption = is_fixed || sites.len() > 2 && Sides::of(moment, own, &[]).all.is_empty();
    let entries = if has_caption { distances::caption(moment.world) } else { Vec::new() };
    if !entries.is_empty() {
        let note = Note { has_two_lines: entries.len() > ONE_LINE_MAX, ..Note::new(entries.join(" · ")) };
        // The last lane has labels below it, so a blank line keeps the caption away.
        let gap = own.figures.iter().any(has_lanes).then(Note::default);
        let below: Vec<Block> = gap
            .into_iter()
            .chain([note])
            .map(|note| Block::Figure(own.add_figure(Figure::Note(note))))
            .collect();
        for arrangement in &mut own.arrangements {
            *arrangement = Block::column([arrangement.clone()].into_iter().chain(below.clone())).tight();
        }
    }
    picture
}

fn add_boxes(picture: &mut Picture, sites: &[Site]) {
    let first_group = picture.groups.len() as u16;
    let mover = Mover { picture, sites, first_group };
    let wide = &picture.arrangements[0];
    let tall = picture.arrangements.last().unwrap_or(wide);
    let all = sites.len();
    // Each choice is the lab's arrangement, the number of boxes in a row, and the direction of the cards in a box.
    let mut choices = vec![(wide, all, Axis::Column), (tall, all, Axis::Column)];
    if all > 2 {
        choices.extend([(wide, all.div_ceil(2), Axis::Column), (tall, 2, Axis::Column)]);
    }
    choices.extend([(tall, 1, Axis::Row), (wide, 1, Axis::Row)]);
    let others = picture.arrangements.iter().filter(|other| *other != wide && *other != tall);
    choices.extend(others.map(|other| (other, 2, Axis::Column)));
    let mut arrangements: Vec<Block> =
        choices.into_iter().map(|(block, columns, axis)| mover.arrange(block, columns, axis)).collect();
    arrangements.dedup();

    picture.arrangements = arrangements;
    picture.has_curved_links = false;
    picture.first_site_group = Some(first_group);
    for site in sites {
        // The label only keeps room for the heading, which `sites` draws.
        picture.add_group(Group { is_heading: true, ..Group::new(format!("{} {}", site.name, t!("down"))) });
    }
}

struct Mover<'a> {
    picture: &'a Picture,
    sites: &'a [Site],
    first_group: u16,
}

impl Mover<'_> {
    fn arrange(&self, arrangement: &Block, columns: usize, axis: Axis) -> Block {
        let groups = (self.first_group..).zip(self.sites);
        let boxes: Vec<Block> =
            groups.map(|(group, site)| self.contents(site, arrangement, axis).in_group(group)).collect();
        // Groups that stand directly in one line are equally wide.
        let row = |row: &[Block]| if let [only] = row { only.clone() } else { Block::row(row.to_vec()) };
        let boxes = Block::column(boxes.chunks(columns).map(row));
        let mut blocks = vec![self.with_boxes(arrangement, boxes)];
        // Arrows take no room, and follow the cards wherever they are.
        blocks.extend(
            figures_in(arrangement)
                .into_iter()
                .filter(|it| self.role(*it) == FigureRole::BetweenCards)
                .map(Block::Figure),
        );
        Block::column(blocks).tight()
    }

    fn role(&self, figure: u16) -> FigureRole {
        self.picture.figures.get(usize::from(figure)).map_or(FigureRole::Dropped, FigureRole::of)
    }

    fn site_of(&self, card: CardId) -> Option<&Site> {
        let host = self.picture.cards.get(card.index())?.host;
        Site::of(self.sites, host.unwrap_or(NodeId(card.0)))
    }

    fn has_sites(&self, block: &Block) -> bool {
        cards_in(block).into_iter().any(|card| self.site_of(card).is_some())
    }

    /// Whether nodes join and leave a group, which then has a region in each site.
    fn is_changing(&self, group: u16) -> bool {
        self.picture.groups.get(usize::from(group)).is_some_and(|group| group.members.is_some())
    }

    /// Returns the cards of one site in a line.
    fn contents(&self, site: &Site, arrangement: &Block, axis: Axis) -> Block {
        let line = |blocks: Vec<Block>| Block::Line(axis, Spacing::Open, blocks);
        let is_own = |card: &CardId| self.site_of(*card) == Some(site);
        let mut loose: Vec<CardId> = cards_in(arrangement).into_iter().filter(is_own).collect();
        let mut regions = Vec::new();
        visit(arrangement, &mut |block| {
            if let Block::Group(group, inner) = block
                && self.is_changing(*group)
            {
                let cards: Vec<CardId> = cards_in(inner).into_iter().filter(is_own).collect();
                loose.retain(|card| !cards.contains(card));
                regions.push(line(cards.into_iter().map(Block::Card).collect()).in_group(*group));
            }
        });
        regions.insert(0, line(loose.into_iter().map(Block::Card).collect()));
        line(regions)
    }

    fn with_boxes(&self, block: &Block, boxes: Block) -> Block {
        match block {
            Block::Group(group, inner) if self.is_changing(*group) => self.with_boxes(inner, boxes),
            Block::Group(group, inner) => self.with_boxes(inner, boxes).in_group(*group),
            Block::Line(axis, spacing, blocks) => {
                let mut rest: Vec<Block> = blocks.iter().map(|block| self.without_sites(block)).collect();
                let holders: Vec<usize> =
                    (0..blocks.len()).filter(|nth| self.has_sites(&blocks[*nth])).collect();
                match holders[..] {
                    [] => {}
                    [only] => rest[only] = self.with_boxes(&blocks[only], boxes),
                    [first, ..] => rest.insert(first + 1, boxes),
                }
                Block::Line(*axis, *spacing, rest)
            }
            _ => Block::column([self.without_sites(block), boxes]),
        }
    }

    /// Keeps the charts, and the cards that have no site. What remains can be empty, and then takes no room.
    fn without_sites(&self, block: &Block) -> Block {
        let is_chart = |figure: u16| self.role(figure) == FigureRole::Chart;
        match block {
            Block::Card(card) if self.site_of(*card).is_none() => block.clone(),
            Block::Figure(figure) if is_chart(*figure) => block.clone(),
            Block::Card(_) | Block::Figure(_) => Block::Line(Axis::Row, Spacing::Tight, Vec::new()),
            Block::Line(axis, spacing, blocks) => {
                Block::Line(*axis, *spacing, blocks.iter().map(|block| self.without_sites(block)).collect())
            }
            // The outline around only some of its cards would misstate who belongs.
            Block::Group(_, inner)
                if self.has_sites(inner) && !figures_in(inner).into_iter().any(is_chart) =>
            {
                self.without_sites(inner)
            }
            Block::Group(group, inner) => self.without_sites(inner).in_group(*group),
            Block::Ring { cards, .. } if self.has_sites(block) => {
                Block::row(cards.iter().copied().filter(|card| self.site_of(*card).is_none()))
            }
            Block::Ring { cards, .. } => {
                Block::Ring { cards: cards.clone(), places: RingPlaces::Free, figure: None }
            }
        }
    }
}

/// Calls `look` with a block and with every block inside it.
fn visit(block: &Block, look: &mut dyn FnMut(&Block)) {
    look(block);
    match block {
        Block::Line(_, _, blocks) => blocks.iter().for_each(|block| visit(block, look)),
        Block::Group(_, inner) => visit(inner, look),
        Block::Card(_) | Block::Figure(_) | Block::Ring { .. } => {}
    }
}

fn cards_in(block: &Block) -> Vec<CardId> {
    let mut all = Vec::new();
    visit(block, &mut |block| match block {
        Block::Card(card) => all.push(*card),
        Block::Ring { cards, .. } => all.extend(cards),
        _ => {}
    });
    all
}

fn figures_in(block: &Block) -> Vec<u16> {
    let mut all = Vec::new();
    visit(block, &mut |block| {
        if let Block::Figure(figure) | Block::Ring { figure: Some(figure), .. } = block
            && !all.contains(figure)
        {
            all.push(*figure);
        }
    });
    all
}
