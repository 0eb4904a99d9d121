//! The layout engine: finds the level of detail and the scale at which a lab's `composition` best fills a stage.
//! For other cards, for sites and for partitions, it also searches for an arrangement.

mod composition;
mod flow;
mod grid;
mod islands;
mod ring;
mod search;
mod sites;
mod tree;

pub use sites::with_sites;

use super::card::CardSize;
use super::content::look::Highlights;
use super::content::sides::Sides;
use super::figures;
use super::layout::{Extent, LEGEND_HEIGHT};
use super::regions::heading_width;
use crate::breakpoints::PHONE_MAX;
use crate::stage::primitives::geometry::{Insets, Point};
use crate::stage::primitives::measures::PADDING;
use netsplit_engine::moment::Moment;
use netsplit_sim::{Block, CardId, Figure, Group, NodeId, Picture, SortedMap};

/// The space in which a picture is drawn.
#[derive(Clone, Copy, Debug, PartialEq)]
pub struct Viewport {
    /// The size of the stage, in CSS pixels.
    pub size: (f64, f64),
    pub insets: Insets,
    /// Whether the picture is for a projector, and should be as large as possible.
    pub big: bool,
}

/// What becomes of a figure when the cards move to their islands.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
enum FigureRole {
    /// It belongs to neither side.
    Chart,
    /// Each island gets its own.
    Repeated,
    /// It takes no room, and follows the cards.
    BetweenCards,
    /// It joins the cards of a ring, and each island gets its own.
    Ring,
    /// It only makes sense while all cards are together.
    Dropped,
    /// The cards' places are its meaning, so they don't move.
    Fixed,
}

impl FigureRole {
    fn of(figure: &Figure) -> Self {
        match figure {
            Figure::HashRing(_) | Figure::CausalOrder { .. } | Figure::Sequence(_) | Figure::History(_) => {
                FigureRole::Fixed
            }
            Figure::LogAxis { .. } => FigureRole::Repeated,
            Figure::Arrows(_) | Figure::Channels(_) => FigureRole::BetweenCards,
            Figure::Band { .. } => FigureRole::Ring,
            Figure::Bus | Figure::Stairs { .. } => FigureRole::Dropped,
            Figure::Note(note) if note.text.is_empty() => FigureRole::Dropped,
            _ => FigureRole::Chart,
        }
    }
}

#[derive(Clone, Copy, Debug, PartialEq)]
#[expect(clippy::struct_excessive_bools, reason = "the flags are independent of each other")]
struct FigureSize {
    /// On a screen and in presenter mode.
    extents: [Extent; 2],
    /// What a composition calls it.
    name: Option<&'static str>,
    is_log_axis: bool,
    is_caption: bool,
    role: FigureRole,
    /// Whether it stands apart from the cards, and can be left out when room is short.
    is_chart: bool,
    /// Whether its cards stay in their places if a straight tear can divide them.
    can_tear: bool,
}

/// Everything that a layout depends on. It changes only with the settings and the partition, so it makes a good
/// cache key.
#[derive(Clone, Debug, PartialEq)]
#[expect(clippy::struct_excessive_bools, reason = "the flags are independent of each other")]
pub struct LayoutRequest {
    viewport: Viewport,
    /// The text of the lab's `composition.txt`, and the nodes' short names, which it uses.
    composition: &'static str,
    names: Vec<String>,
    arrangements: Vec<Block>,
    cards: Vec<CardSize>,
    figures: Vec<FigureSize>,
    /// The indices of the groups that nodes join and leave.
    changing_groups: Vec<u16>,
    /// The indices of the groups that are only a heading.
    headings: Vec<u16>,
    /// Whether the islands keep the groups and the ring that the partition divides. A small stage can lack the room.
    keeps_groups: bool,
    /// See [`Picture::first_site_group`].
    first_site_group: Option<u16>,
    /// The width that each group needs for its heading, in px. A heading can change during a run, and is written to
    /// fit above all of its cards, so this is 0 unless they are hidden or in outline, or the group is a site.
    heading_widths: Vec<f64>,
    has_curved_links: bool,
    /// The nodes that a lesson hides. They take no room.
    hidden: Vec<NodeId>,
    lane_figure: Option<usize>,
    /// Whether the cards stay in their places during a partition.
    is_fixed: bool,
    is_partitioned: bool,
    /// Whether large text matters more than detail.
    is_presenting: bool,
    is_outline: bool,
    /// Whether the composition's `low` grids come first, and the cards can be as narrow as on an upright phone.
    uses_low_grid: bool,
    /// Whether the cards keep their arrangement at any height.
    is_figure: bool,
    /// Whether an example has given the nodes their state, so that all of each log matters.
    is_state_given: bool,
    /// Whether an example's own words or its sites take room that the lab hasn't planned for.
    has_additions: bool,
    /// The cards on each side of the partition. It is empty without islands.
    islands: Vec<Vec<CardId>>,
    /// The order of the islands, if an example's text gives it.
    side_order: Option<Vec<usize>>,
    /// How far an example's author has moved the cards.
    offsets: SortedMap<usize, Point>,
    /// The size of the stage to which the layout is scaled, if it is arranged for another.
    scaled_to: Option<(f64, f64)>,
}

impl LayoutRequest {
    /// Requests the layout of a picture without a partition.
    pub fn new(picture: &Picture, viewport: Viewport, hidden: &[NodeId]) -> Self {
        let widths = [viewport.size.0, viewport.size.0 / search::PROJECTOR_SCALE];
        let size = |figure| FigureSize {
            extents: widths.map(|width| figures::extent(figure, width)),
            name: composition::figure_name(figure),
            is_log_axis: matches!(figure, Figure::LogAxis { .. }),
            is_caption: matches!(figure, Figure::Note(_)),
            role: FigureRole::of(figure),
            is_chart: matches!(figure, Figure::Note(_)) || FigureRole::of(figure) == FigureRole::Chart,
            can_tear: matches!(figure, Figure::Band { .. } | Figure::Stairs { .. }),
        };
        let groups = |is_wanted: fn(&Group) -> bool| {
            (0..).zip(&picture.groups).filter(|(_, group)| is_wanted(group)).map(|(nth, _)| nth).collect()
        };
        let has_role = |role| picture.figures.iter().any(|figure| FigureRole::of(figure) == role);
        LayoutRequest {
            viewport,
            composition: "",
            names: Vec::new(),
            arrangements: picture.arrangements.clone(),
            cards: CardSize::all(&picture.cards),
            figures: picture.figures.iter().map(size).collect(),
            changing_groups: groups(|group| group.members.is_some()),
            headings: groups(|group| group.is_heading),
            keeps_groups: !picture.groups.is_empty() || has_role(FigureRole::Ring),
            first_site_group: picture.first_site_group,
            heading_widths: Vec::new(),
            has_curved_links: picture.has_curved_links,
            hidden: hidden.to_vec(),
            lane_figure: picture.figures.iter().position(figures::has_lanes),
            is_fixed: has_role(FigureRole::Fixed),
            is_partitioned: false,
            is_presenting: false,
            is_outline: false,
            uses_low_grid: false,
            is_figure: false,
            is_state_given: false,
            has_additions: picture.cards.iter().any(|card| card.extra_width > 0),
            islands: Vec::new(),
            side_order: None,
            offsets: SortedMap::default(),
            scaled_to: None,
        }
    }

    /// Requests the layout of a run's picture, in which the sides of a partition are islands.
    pub fn of(moment: &Moment, picture: &Picture, viewport: Viewport, light: &Highlights) -> Self {
        let sides = Sides::of(moment, picture, &light.hidden);
        let is_narrowed = light.is_outline || !light.hidden.is_empty();
        let canvas = light.canvas_at(viewport.size.0);
        let scaled_to = canvas.map(|_| viewport.size);
        let viewport = canvas.map_or(viewport, |it| Viewport {
            size: it.size,
            insets: Insets::both(PADDING),
            big: false,
        });
        let mut whole = LayoutRequest {
            composition: if picture.first_site_group.is_some() { "" } else { moment.lab.composition },
            names: moment.names.short.iter().take(picture.cards.len()).cloned().collect(),
            scaled_to,
            side_order: light.canvas.as_ref().map(|_| sides.listed_order(&moment.frame.cuts)),
            is_outline: light.is_outline,
            is_figure: light.is_figure && canvas.is_none(),
            is_state_given: moment.world.is_state_given(),
            is_partitioned: !sides.all.is_empty(),
            ..Self::new(picture, viewport, &light.hidden)
        };
        for (nth, group) in (0..).zip(&picture.groups) {
            whole.heading_widths.push(if is_narrowed || whole.is_site(nth) {
                heading_width(group)
            } else {
                0.0
            });
        }
        let has_sites = !moment.world.given_sites().is_empty();
        whole.has_additions |= has_sites;
        if picture.first_site_group.is_some() {
            // A long status reaches into the stage, where it would cover the boxes' headings.
            whole.viewport.insets.top += PADDING;
        } else if whole.is_fixed && has_sites {
            whole.viewport.insets.bottom +=
                LEGEND_HEIGHT * if viewport.big { search::PROJECTOR_SCALE } else { 1.0 };
        }
        let has_islands = whole.is_partitioned && !whole.is_fixed;
        for offset in canvas.map_or(&[][..], |canvas| &canvas.offsets) {
            let node = moment.names.short.iter().position(|name| *name == offset.node);
            if let Some(node) = node.filter(|_| offset.is_split == has_islands) {
                *whole.offsets.get_or_insert_default(node) = offset.by;
            }
        }
        if !has_islands {
            return whole;
        }
        let mut islands = vec![Vec::new(); sides.all.len()];
        for (id, card) in (0..).map(CardId).zip(&picture.cards) {
            if let Some(side) = sides.of_node(card.host.unwrap_or(NodeId(id.0))) {
                islands[side].push(id);
            }
        }
        LayoutRequest { islands, ..whole }
    }

    /// Returns whether the cards can stand closer together than usual, and have to be high enough for a finger.
    fn is_on_phone(&self) -> bool {
        self.viewport.size.0 < PHONE_MAX && !self.is_outline
    }

    fn is_site(&self, group: u16) -> bool {
        self.first_site_group.is_some_and(|first| group >= first)
    }

    /// Returns the cards of a tree in plain rows, unless that would take them out of their sites, or cost an
    /// island a group that it has to keep.
    fn grids(&self, tree: &tree::Tree) -> Vec<tree::Variant> {
        let loses_group = self.keeps_groups && !self.islands.is_empty() && tree.has_group();
        if self.first_site_group.is_some() || loses_group { Vec::new() } else { tree::grids(tree) }
    }

    /// Gives up detail, but not the subject, so that words are 20 px high. An example keeps its picture.
    #[must_use]
    pub fn for_presenter(self) -> Self {
        LayoutRequest { is_presenting: self.scaled_to.is_none(), ..self }
    }

    /// Arranges the picture for a stage of this height, and scales it to the real one.
    #[must_use]
    pub fn as_at_height(mut self, height: f64) -> Self {
        self.scaled_to = Some(self.viewport.size);
        self.viewport.size.1 = height;
        self
    }
}
