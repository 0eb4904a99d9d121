//! The parts of a node's appearance that don't change with every animation frame.

use super::geometry::{Point, Rect};
use super::labels::{TEXT_HEIGHT, text_width};
use super::layout::{BADGE_ROW, CELLS_MAX, CellDisplay, Layout, Spot};
use super::plan::{LayoutRequest, NodeRequest};
use super::rings::Ring;
use netsplit_core::player::Player;
use netsplit_sim::{
    Badge, ByzantineFault, Frame, Glyph, GlyphShape, Health, LogCell, NodeFrame, NodeId, NodeView, Outcome,
    Tone,
};
use netsplit_text::{t, tr, tr_as};

/// The appearance of a node.
#[derive(Clone, Debug, PartialEq)]
pub struct NodeLook {
    pub node: NodeId,
    /// The display name.
    pub name: String,
    /// The accessible name, such as `n3, leader, term 4, up`.
    pub spoken: String,
    /// The node's shape, colour, role and epoch.
    pub glyph: Glyph,
    /// Whether the node is up, paused or crashed.
    pub health: Health,
    /// The node's Byzantine fault, if any.
    pub lie: Option<&'static ByzantineFault>,
    /// Whether the node has a countdown running.
    pub timed: bool,
    /// The text shown above or below the node.
    pub caption: Option<String>,
    /// The friendly name that a lesson gives the node, such as `your bank`. It is shown in the caption.
    pub label: Option<String>,
    pub badges: Vec<Badge>,
    /// The number of badges at the start of the list that can be dropped if space is short. These badges
    /// represent older cells.
    pub spare: usize,
    /// If the list of badges starts with ones that represent cells, the number of earlier cells that have no
    /// badge.
    pub untold: Option<u64>,
    /// The node's most recent cells.
    pub cells: Vec<LogCell>,
    /// The number of earlier cells that aren't in `cells`.
    pub more: u64,
    /// A text summary of the cells.
    pub summary: String,
    pub lit: Emphasis,
}

/// How a lesson or a spotlight emphasises a node.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub enum Emphasis {
    /// The node is drawn normally.
    #[default]
    Plain,
    /// The lesson points at the node.
    Pointed,
    /// The lesson hides the node.
    Hidden,
    /// The node is dimmed because the spotlight is on something else.
    Dimmed,
}

/// The emphasis that a lesson or a presenter's spotlight puts on the nodes.
#[derive(Clone, Debug, Default, PartialEq)]
pub struct Highlights {
    /// Nodes that are hidden, along with their links and messages.
    pub hidden: Vec<NodeId>,
    /// Nodes that the lesson points at.
    pub pointed: Vec<NodeId>,
    /// Groups of nodes to draw a ring around.
    pub rings: Vec<Ring>,
    /// The node in the spotlight. Everything except this node and its links is dimmed.
    pub spot: Option<NodeId>,
    /// How much detail is shown next to the nodes.
    pub words: Words,
}

/// How much detail is shown next to the nodes: captions, badges, cells and message labels.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub enum Words {
    /// Shows everything, and reserves space for cells before the first cell appears.
    #[default]
    All,
    /// Shows the contents of the latest cells as text, because a reader who has never heard of a log will
    /// find `ticket←Ann` easier to understand than `1`.
    Told,
    /// Shows everything except cells.
    NoCells,
    /// Shows nothing that requires knowledge of the lab.
    None,
}

/// Returns whether a node has cells or a cell summary. A summary can exist before the first cell does.
fn has_cells(node: &NodeView) -> bool {
    !node.cells.is_empty() || !node.cells_summary.is_empty()
}

impl Highlights {
    /// Returns whether a node is hidden.
    pub fn hides(&self, node: NodeId) -> bool {
        self.hidden.contains(&node)
    }

    /// Returns whether a node is dimmed.
    pub fn dims(&self, node: NodeId) -> bool {
        self.spot.is_some_and(|spot| spot != node)
    }

    /// Returns whether a link and its messages are dimmed.
    pub fn dims_link(&self, (a, b): (NodeId, NodeId)) -> bool {
        self.dims(a) && self.dims(b)
    }

    /// Returns whether either endpoint of a link is hidden.
    pub fn hides_link(&self, (a, b): (NodeId, NodeId)) -> bool {
        self.hides(a) || self.hides(b)
    }
}

impl NodeLook {
    /// Derives a node's appearance from its state in a frame.
    pub fn of(node: &NodeFrame, names: &[String]) -> Self {
        let name = names.get(node.id.index()).cloned().unwrap_or_default();
        let view = &node.view;
        let shown = view.cells.len().min(CELLS_MAX - 1);
        let cells = view.cells[view.cells.len() - shown..].to_vec();
        NodeLook {
            node: node.id,
            spoken: spoken(node, &name),
            name,
            glyph: node.glyph,
            health: node.health,
            lie: node.fault,
            timed: node.countdown.is_some(),
            caption: caption(node),
            label: None,
            badges: view.badges.clone(),
            spare: 0,
            untold: None,
            more: view.cells_total.saturating_sub(cells.len() as u64),
            cells,
            summary: view.cells_summary.clone(),
            lit: Emphasis::Plain,
        }
    }

    /// Derives a node's appearance on a player's stage, with lesson labels and highlights applied.
    pub fn on_stage(node: &NodeFrame, player: &Player, light: &Highlights) -> Self {
        let mut look = NodeLook::of(node, player.node_names());
        look.label = player.node_label(node.id).map(str::to_owned);
        // Show a client's last reply as its caption, because a lesson doesn't list replies and the reader
        // might have missed the message in flight.
        let in_lesson = matches!(light.words, Words::Told | Words::NoCells);
        if in_lesson && look.caption.is_none() && look.badges.is_empty() {
            look.caption = last_reply(node.id, player);
        }
        look.in_light(light)
    }

    /// Applies a lesson's highlights or a spotlight. Hidden and dimmed nodes lose their captions and badges.
    fn in_light(self, light: &Highlights) -> Self {
        if light.dims(self.node) && !light.hides(self.node) {
            return NodeLook { lit: Emphasis::Dimmed, caption: None, badges: Vec::new(), ..self };
        }
        if !light.hides(self.node) {
            let lit = if light.pointed.contains(&self.node) { Emphasis::Pointed } else { Emphasis::Plain };
            return match light.words {
                Words::All => NodeLook { lit, ..self },
                Words::Told => {
                    let cells = &self.cells[self.cells.len().saturating_sub(TOLD)..];
                    let spare = cells.len().saturating_sub(1);
                    let badges = cells.iter().map(tell).chain(self.badges.iter().cloned()).collect();
                    let before = self.more + (self.cells.len() - cells.len()) as u64;
                    let untold = (!cells.is_empty()).then_some(before);
                    NodeLook { badges, spare, untold, lit, ..self }.without_cells()
                }
                Words::NoCells => NodeLook { lit, ..self }.without_cells(),
                Words::None => NodeLook { lit, ..self.without_words() },
            };
        }
        NodeLook { lit: Emphasis::Hidden, ..self.without_words() }
    }

    fn without_cells(self) -> Self {
        NodeLook { summary: String::new(), more: 0, cells: Vec::new(), ..self }
    }

    fn without_words(self) -> Self {
        NodeLook { caption: None, badges: Vec::new(), ..self }.without_cells()
    }

    /// Formats the node's epoch, as in `T4`.
    pub fn epoch(&self) -> Option<String> {
        self.glyph.epoch.map(|epoch| format!("{}{}", epoch.mark, epoch.number))
    }
}

/// The number of recent operations to search when looking for a client's latest one.
const RECENT: usize = 64;

/// Describes the outcome of a client's latest operation, if the operation has finished.
fn last_reply(client: NodeId, player: &Player) -> Option<String> {
    let mut recent = player.world().client_operations().iter().rev().take(RECENT);
    let operation = recent.find(|operation| operation.client == client)?;
    let reply = match &operation.ended.as_ref()?.1 {
        Outcome::Unknown => return Some(t!("no reply").to_owned()),
        Outcome::Ok(Some(value)) => tr_as(Some("outcome"), value),
        Outcome::Ok(None) if operation.f == "read" => t!("no value"),
        Outcome::Ok(None) => t!("ok"),
        Outcome::Fail(why) => tr(why),
    };
    Some(t!("reply: {reply}", reply))
}

/// The number of cells whose contents are shown as text.
const TOLD: usize = 2;

/// Returns a badge that shows a cell's value, with a tick once the cell is committed.
fn tell(cell: &LogCell) -> Badge {
    let (tick, tone) = if cell.committed { (" ✓", Tone::Good) } else { ("", Tone::Follow) };
    Badge { text: format!("{}{tick}", cell.value), tone, since: None, until: None, dial: None }
}

/// Describes a node for screen readers, giving its name, role, epoch and status.
pub fn spoken(node: &NodeFrame, name: &str) -> String {
    let (role, status) = (node.glyph.role.text(), tr(node.health.as_str()));
    let epoch =
        node.glyph.epoch.map(|epoch| t!("{word} {number}", word = tr(epoch.word), number = epoch.number));
    let lie = node.fault.map(|lie| tr(lie.label));
    match (epoch, lie) {
        (Some(epoch), None) => t!("{node}, {role}, {epoch}, {status}", node = name, role, epoch, status),
        (None, None) => t!("{node}, {role}, {status}", node = name, role, status),
        (Some(epoch), Some(lie)) => {
            t!("{node}, {role}, {epoch}, {status}, Byzantine: {lie}", node = name, role, epoch, status, lie)
        }
        (None, Some(lie)) => t!("{node}, {role}, {status}, Byzantine: {lie}", node = name, role, status, lie),
    }
}

/// Returns a node's caption: its Byzantine fault, if any, followed by the protocol's own caption.
fn caption(node: &NodeFrame) -> Option<String> {
    let lie = node.fault.map(|lie| tr(lie.label).to_owned());
    let told = node.view.caption.clone();
    match (lie, told) {
        (Some(lie), Some(told)) => Some(format!("{lie} · {told}")),
        (lie, told) => lie.or(told),
    }
}

/// Returns the CSS class for a tone.
pub fn tone_class(tone: Tone) -> &'static str {
    match tone {
        Tone::Lead => "tone-lead",
        Tone::Follow => "tone-follow",
        Tone::Candidate => "tone-cand",
        Tone::Client => "tone-client",
        Tone::Good => "tone-good",
        Tone::Bad => "tone-bad",
        Tone::Lie => "tone-lie",
    }
}

/// Returns the SVG path of the role symbol inside a node, such as a crown or a hand. The path is centred on
/// the origin and fits within 28 px.
pub fn sign(shape: GlyphShape) -> Option<&'static str> {
    match shape {
        GlyphShape::Crown => Some("M-9 -7l4 5 5 -8 5 8 4 -5 -2 10h-14z"),
        GlyphShape::Hand => Some("M-5 0v-7m3.5 7v-9m3.5 9v-9m3.5 9v-7m-10.5 7q0 8 5.5 8t5.5 -8l3.5 -4.5"),
        GlyphShape::Star => Some("M0 -10L3 -3L10 0L3 3L0 10L-3 3L-10 0L-3 -3Z"),
        GlyphShape::Tick => Some("M-9 0l3 -3 4 4 8 -8 3 3 -11 11z"),
        GlyphShape::Plain | GlyphShape::Square => None,
    }
}

/// Returns the CSS class for a cell's fill, cycling through six hues.
pub fn hue(epoch: u64) -> &'static str {
    ["hue1", "hue2", "hue3", "hue4", "hue5", "hue6"][(epoch.saturating_sub(1) % 6) as usize]
}

/// Builds the layout request for a frame. Space for cells and badges is reserved in advance, so that nothing
/// moves when they first appear.
pub fn plan(frame: &Frame, size: (f64, f64), big: bool, insets: (f64, f64), shown: Words) -> LayoutRequest {
    let seat = |node: &NodeFrame| {
        let cells = frame.nodes.iter().any(|other| other.kind == node.kind && has_cells(&other.view));
        NodeRequest {
            place: node.place,
            cells: cells && shown == Words::All,
            badges: frame.badges && shown != Words::None || cells && shown == Words::Told,
        }
    };
    LayoutRequest { size, big, insets, seats: frame.nodes.iter().map(seat).collect() }
}

/// Returns the default position of a node's caption. `badges` is the number of badges that the node has.
fn caption_rect(spot: &Spot, says: &CaptionText, badges: usize, layout: &Layout) -> Rect {
    let (width, height) = (says.width(layout.unit), TEXT_HEIGHT * layout.unit);
    // Leave room for the cell summary and the badges if they are above or below the node.
    let outwards = |rect: &Rect| (rect.middle().x - spot.at.x).abs() < spot.radius;
    let rows = BADGE_ROW * layout.unit * badges as f64;
    let tags = spot.badges.filter(outwards).map_or(0.0, |room| room.height.min(rows));
    let cells = spot.strip.filter(outwards).map_or(0.0, |strip| strip.height - 2.0);
    let away = spot.rim() + 4.0 + height / 2.0 + cells + tags;
    let y = if spot.caption_above { spot.at.y - away } else { spot.at.y + away };
    let x = spot.at.x - width / 2.0;
    Rect::new(x, y - height / 2.0, width, height).pushed_inside(layout.size, 4.0)
}

/// Returns the position of the selected node's cell summary, for layouts with no room to show every node's
/// cells.
pub fn summary_rect(spot: &Spot, text: &str, layout: &Layout) -> Rect {
    let (width, height) = (text_width(text, layout.unit), TEXT_HEIGHT * layout.unit);
    let away = spot.rim() + 4.0 + height / 2.0;
    let y = if spot.caption_above { spot.at.y + away } else { spot.at.y - away };
    Rect::new(spot.at.x - width / 2.0, y - height / 2.0, width, height).pushed_inside(layout.size, 4.0)
}

/// The text of a node's caption.
#[derive(Clone, Debug, Default, PartialEq)]
pub struct CaptionText {
    /// The friendly name that a lesson gives the node.
    pub name: Option<String>,
    /// The node's status text.
    pub told: Option<String>,
}

/// The width of bold text relative to regular text.
const BOLD: f64 = 1.17;

impl CaptionText {
    /// Returns the separator between the name and the status, or an empty string if either is missing.
    pub fn gap(&self) -> &'static str {
        if self.name.is_some() && self.told.is_some() { " · " } else { "" }
    }

    fn width(&self, unit: f64) -> f64 {
        let width = |text: &Option<String>| text.as_deref().map_or(0.0, |text| text_width(text, unit));
        width(&self.name) * BOLD + text_width(self.gap(), unit) + width(&self.told)
    }
}

/// A caption with its position on the stage.
#[derive(Clone, Debug, PartialEq)]
pub struct Caption {
    pub says: CaptionText,
    pub rect: Rect,
}

/// Returns the candidate captions for a node, best first. If space is short, only the friendly name is kept.
fn captions_of(look: &NodeLook, hint: Option<&str>) -> Vec<CaptionText> {
    let told = match hint.filter(|_| look.health == Health::Crashed) {
        Some(hint) => Some(t!("{status} · {hint}", status = tr(look.health.as_str()), hint)),
        None => look.caption.clone(),
    };
    let name = look.label.clone();
    let only = CaptionText { name: name.clone(), told: None };
    let all = [CaptionText { name, told }, only];
    all.into_iter().filter(|says| *says != CaptionText::default()).collect()
}

/// Places the captions, indexed by node. A caption is omitted if every position would cover a node, its cells
/// or another caption. `hint` explains what clicking a crashed node does.
pub fn captions(
    layout: &Layout,
    looks: &[NodeLook],
    tags: &[Rect],
    hint: Option<&str>,
) -> Vec<Option<Caption>> {
    // Start from the last node, because clients sit in the corners and have the fewest options.
    let mut order: Vec<usize> = (0..looks.len().min(layout.spots.len())).rev().collect();
    let placed = captions_in(&order, layout, looks, tags, hint);
    // Names given by a lesson must be visible, so if any of them didn't fit, try again and place those
    // captions first.
    let is_nameless = |place: &usize| placed[*place].is_none() && looks[*place].label.is_some();
    if !order.iter().any(is_nameless) {
        return placed;
    }
    order.sort_by_key(|place| !is_nameless(place));
    captions_in(&order, layout, looks, tags, hint)
}

/// Places the captions in the given node order, and returns them indexed by node.
fn captions_in(
    order: &[usize],
    layout: &Layout,
    looks: &[NodeLook],
    tags: &[Rect],
    hint: Option<&str>,
) -> Vec<Option<Caption>> {
    let mut placed: Vec<Option<Caption>> = (0..layout.spots.len()).map(|_| None).collect();
    let covered = layout.covered();
    for place in order {
        let (spot, look) = (&layout.spots[*place], &looks[*place]);
        let clear = |rect: &Rect| {
            let free = |(other, look): (&Spot, &NodeLook)| {
                let cells = other.strip.map(|strip| used(strip, look, layout));
                !rect.meets_disc(other.at, other.rim()) && !cells.is_some_and(|cells| rect.overlaps(&cells))
            };
            layout.spots.iter().zip(looks).all(free)
                && !tags.iter().chain(&covered).any(|tag| rect.overlaps(tag))
                && !placed.iter().flatten().any(|other| rect.overlaps(&other.rect))
        };
        placed[*place] = captions_of(look, hint).into_iter().find_map(|says| {
            let base = caption_rect(spot, &says, look.badges.len(), layout);
            let rect = caption_places(base, spot, layout).into_iter().find(clear)?;
            Some(Caption { says, rect })
        });
    }
    placed
}

/// Returns the candidate positions for a caption. After the default position come those shifted to the left,
/// shifted to the right, one line further out and on the opposite side of the node.
fn caption_places(base: Rect, spot: &Spot, layout: &Layout) -> [Rect; 5] {
    let shifted =
        |x: f64, y: f64| Rect { at: base.at + Point::new(x, y), ..base }.pushed_inside(layout.size, 4.0);
    let side = base.width / 2.0 - spot.radius;
    let line = base.height * if spot.caption_above { -1.0 } else { 1.0 };
    // On the opposite side, nothing lies between the caption and the node.
    let away = spot.rim() + 4.0 + base.height / 2.0;
    let across = spot.at.y + if base.middle().y < spot.at.y { away } else { -away } - base.middle().y;
    [base, shifted(-side, 0.0), shifted(side, 0.0), shifted(0.0, line), shifted(0.0, across)]
}

/// Returns the areas that labels and buttons must not cover: nodes, cells, badges (`tags`) and captions.
pub fn obstacles(
    layout: &Layout,
    looks: &[NodeLook],
    tags: &[Rect],
    captions: &[Option<Caption>],
) -> Vec<Rect> {
    let mut all = tags.to_vec();
    for (spot, look) in layout.spots.iter().zip(looks) {
        all.push(Rect::around(spot.at, 2.0 * spot.rim(), 2.0 * spot.rim()));
        all.extend(spot.strip.map(|strip| used(strip, look, layout)));
    }
    all.extend(captions.iter().flatten().map(|caption| caption.rect));
    all
}

/// Returns the occupied part of a strip. Strips fill up from the end nearest to their node.
pub fn used(strip: Rect, look: &NodeLook, layout: &Layout) -> Rect {
    if layout.strips != CellDisplay::Cells {
        return strip;
    }
    let width = strip_width(look, layout);
    let left = strip_grows_left(&strip, look, layout);
    let x = if left { strip.at.x + strip.width - width } else { strip.at.x };
    Rect::new(x, strip.at.y, width, strip.height)
}

/// Returns the width that a node's cells occupy in their strip.
pub fn strip_width(look: &NodeLook, layout: &Layout) -> f64 {
    (look.cells.len() + usize::from(look.more > 0)) as f64 * super::layout::CELL.0 * layout.unit
}

/// Returns whether a node's strip of cells extends to the left of the node.
pub fn strip_grows_left(strip: &Rect, look: &NodeLook, layout: &Layout) -> bool {
    layout.spots.get(look.node.index()).is_some_and(|spot| strip.at.x < spot.at.x)
}

#[cfg(test)]
mod tests {
    use super::*;
    use netsplit_sim::{Countdown, Epoch, NodeView, StagePosition};

    fn node(cells: u64) -> NodeFrame {
        let epoch = Some(Epoch { word: "term", mark: "T", number: 4 });
        let cell = |index| LogCell { index, mark: "", epoch: index, value: String::new(), committed: true };
        let view =
            NodeView { cells: (1..=cells).map(cell).collect(), cells_total: cells, ..NodeView::default() };
        NodeFrame {
            id: NodeId(1),
            kind: "server",
            place: StagePosition::Ring,
            health: Health::Paused,
            fault: None,
            glyph: Glyph {
                role: netsplit_sim::label!("chief"),
                shape: GlyphShape::Crown,
                tone: Tone::Lead,
                epoch,
            },
            countdown: Some(Countdown { due: 5, whole: 10 }),
            skew: (0, 0),
            view,
        }
    }

    #[test]
    fn a_node_is_described_for_screen_readers() {
        static LIE: ByzantineFault =
            ByzantineFault { id: "mute", label: "says nothing", about: "", at: &["server"] };
        let names = ["n1".to_owned(), "n2".to_owned()];
        let look = NodeLook::of(&node(8), &names);
        assert_eq!(look.spoken, "n2, chief, term 4, paused");
        assert_eq!(look.epoch().as_deref(), Some("T4"));
        assert_eq!((look.cells.len(), look.more, look.cells[0].index), (5, 3, 4));
        let liar = NodeLook::of(&NodeFrame { fault: Some(&LIE), ..node(0) }, &names);
        assert_eq!(liar.spoken, "n2, chief, term 4, paused, Byzantine: says nothing");
        assert_eq!(liar.caption.as_deref(), Some("says nothing"));
    }

    #[test]
    fn hues_repeat_after_six() {
        assert_eq!([0, 1, 6, 7, 13].map(hue), ["hue1", "hue1", "hue6", "hue1", "hue1"]);
    }

    #[test]
    fn captions_stay_on_the_stage() {
        let frame = Frame { nodes: vec![node(2); 5], ..Frame::default() };
        let layout = plan(&frame, (390.0, 520.0), false, (50.0, 54.0), Words::All).arrange();
        let says = CaptionText {
            name: Some("the chief".to_owned()),
            told: Some("cannot commit anything".to_owned()),
        };
        for spot in &layout.spots {
            assert!(caption_rect(spot, &says, 3, &layout).inside(layout.size));
        }
    }

    #[test]
    fn captions_overlap_no_node_cell_or_other_caption() {
        let nodes: Vec<NodeFrame> = (0..9).map(|i| NodeFrame { id: NodeId(i), ..node(2) }).collect();
        let frame = Frame { nodes, ..Frame::default() };
        for size in [(390.0, 560.0), (843.0, 560.0)] {
            let layout = plan(&frame, size, false, (50.0, 8.0), Words::All).arrange();
            let caption = Some("candidate, 4 of 9 votes".to_owned());
            let look = |node: &NodeFrame| NodeLook { caption: caption.clone(), ..NodeLook::of(node, &[]) };
            let looks: Vec<NodeLook> = frame.nodes.iter().map(look).collect();
            let captions = captions(&layout, &looks, &[], None);
            let shown: Vec<Rect> = captions.iter().flatten().map(|caption| caption.rect).collect();
            assert!(shown.len() >= 5, "{size:?}: {}", shown.len());
            for (i, rect) in shown.iter().enumerate() {
                assert!(shown[..i].iter().all(|other| !rect.overlaps(other)));
                assert!(layout.spots.iter().all(|spot| !rect.meets_disc(spot.at, spot.radius)));
                assert!(layout.covered().iter().all(|chips| !rect.overlaps(chips)));
            }
        }
    }
}
