//! What of a node is drawn, apart from what changes with every frame.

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

/// A node as it is drawn.
#[derive(Clone, Debug, PartialEq)]
pub struct NodeLook {
    /// Which.
    pub node: NodeId,
    /// What people call it.
    pub name: String,
    /// Its accessible name: `n3, leader, term 4, up`.
    pub spoken: String,
    /// Its shape, colour, role and epoch.
    pub glyph: Glyph,
    /// Whether it runs.
    pub health: Health,
    /// How it lies, if it does.
    pub lie: Option<&'static ByzantineFault>,
    /// Whether a timer runs down.
    pub timed: bool,
    /// What stands above or below it.
    pub caption: Option<String>,
    /// Its plain name in a lesson, which stands there, too: `your bank`.
    pub label: Option<String>,
    /// Tags at it.
    pub badges: Vec<Badge>,
    /// How many of them, from the first, are left out where there is no room for all: older cells.
    pub spare: usize,
    /// How many cells come before those that the first tags tell of, if they tell of any.
    pub untold: Option<u64>,
    /// Its last cells.
    pub cells: Vec<LogCell>,
    /// How many more there are before those.
    pub more: u64,
    /// The same in words.
    pub summary: String,
    /// What a lesson makes of it.
    pub lit: Emphasis,
}

/// What a lesson makes of a node.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub enum Emphasis {
    /// Nothing in particular.
    #[default]
    Plain,
    /// It points at it.
    Pointed,
    /// It hides it.
    Hidden,
    /// Something else is in the spotlight.
    Dimmed,
}

/// What a lesson shows of the nodes, and what whoever presents puts a spotlight on.
#[derive(Clone, Debug, Default, PartialEq)]
pub struct Highlights {
    /// Nodes that are not drawn, nor what concerns them.
    pub hidden: Vec<NodeId>,
    /// Nodes that are pointed at.
    pub pointed: Vec<NodeId>,
    /// Groups of nodes with a ring round them.
    pub rings: Vec<Ring>,
    /// The node in the spotlight: everything but it and its links is dimmed.
    pub spot: Option<NodeId>,
    /// How much stands beside the nodes.
    pub words: Words,
}

/// How much stands beside the nodes: captions, badges, cells, labels of messages.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub enum Words {
    /// Everything; there is room for cells before the first one comes.
    #[default]
    All,
    /// What the last cells hold, in words: `ticket←Ann` says more than `1` to somebody who has never heard of a log.
    Told,
    /// No cells.
    NoCells,
    /// Nothing that needs the lab to be understood.
    None,
}

/// Whether a node has cells, or says that it has none yet.
fn has_cells(node: &NodeView) -> bool {
    !node.cells.is_empty() || !node.cells_summary.is_empty()
}

impl Highlights {
    /// Whether a node is not drawn.
    pub fn hides(&self, node: NodeId) -> bool {
        self.hidden.contains(&node)
    }

    /// Whether a node is dimmed.
    pub fn dims(&self, node: NodeId) -> bool {
        self.spot.is_some_and(|spot| spot != node)
    }

    /// Whether a link, or what is on it, is dimmed.
    pub fn dims_link(&self, (a, b): (NodeId, NodeId)) -> bool {
        self.dims(a) && self.dims(b)
    }

    /// Whether a node at one of the ends is not drawn.
    pub fn hides_link(&self, (a, b): (NodeId, NodeId)) -> bool {
        self.hides(a) || self.hides(b)
    }
}

impl NodeLook {
    /// How a node looks.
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

    /// How a node looks on a player's stage.
    pub fn on_stage(node: &NodeFrame, player: &Player, light: &Highlights) -> Self {
        let mut look = NodeLook::of(node, player.node_names());
        look.label = player.node_label(node.id).map(str::to_owned);
        // A lesson has no list of what clients were told, and its reader may have missed the reply.
        let in_lesson = matches!(light.words, Words::Told | Words::NoCells);
        if in_lesson && look.caption.is_none() && look.badges.is_empty() {
            look.caption = last_reply(node.id, player);
        }
        look.in_light(light)
    }

    /// How it looks to the reader of a lesson, or under a spotlight: what is hidden or dimmed has no words beside it.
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

    /// The epoch as it is printed: `T4`.
    pub fn epoch(&self) -> Option<String> {
        self.glyph.epoch.map(|epoch| format!("{}{}", epoch.mark, epoch.number))
    }
}

/// Among so many of the newest operations a client's last one is looked for.
const RECENT: usize = 64;

/// How the newest operation of a client has ended, if it has.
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

/// So many cells are told in words.
const TOLD: usize = 2;

/// What a cell holds; with a tick once it is committed.
fn tell(cell: &LogCell) -> Badge {
    let (tick, tone) = if cell.committed { (" ✓", Tone::Good) } else { ("", Tone::Follow) };
    Badge { text: format!("{}{tick}", cell.value), tone, since: None, until: None, dial: None }
}

/// A node in words: id, role, epoch, status.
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

/// What is written at a node: how it lies, and what the protocol says of it.
fn caption(node: &NodeFrame) -> Option<String> {
    let lie = node.fault.map(|lie| tr(lie.label).to_owned());
    let told = node.view.caption.clone();
    match (lie, told) {
        (Some(lie), Some(told)) => Some(format!("{lie} · {told}")),
        (lie, told) => lie.or(told),
    }
}

/// The class of a colour family.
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

/// The sign inside a node, drawn around its own origin, 28 px wide: crown or hand.
pub fn sign(shape: GlyphShape) -> Option<&'static str> {
    match shape {
        GlyphShape::Crown => Some("M-9 -7l4 5 5 -8 5 8 4 -5 -2 10h-14z"),
        GlyphShape::Hand => Some("M-5 0v-7m3.5 7v-9m3.5 9v-9m3.5 9v-7m-10.5 7q0 8 5.5 8t5.5 -8l3.5 -4.5"),
        GlyphShape::Star => Some("M0 -10L3 -3L10 0L3 3L0 10L-3 3L-10 0L-3 -3Z"),
        GlyphShape::Tick => Some("M-9 0l3 -3 4 4 8 -8 3 3 -11 11z"),
        GlyphShape::Plain | GlyphShape::Square => None,
    }
}

/// The fill class of a cell: six hues in turn.
pub fn hue(epoch: u64) -> &'static str {
    ["hue1", "hue2", "hue3", "hue4", "hue5", "hue6"][(epoch.saturating_sub(1) % 6) as usize]
}

/// What is to be laid out for a frame. Room is kept for cells and badges before there are any, so that nothing moves when a
/// node gets its first one.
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

/// Where a caption stands at a node with so many badges.
fn caption_rect(spot: &Spot, says: &CaptionText, badges: usize, layout: &Layout) -> Rect {
    let (width, height) = (says.width(layout.unit), TEXT_HEIGHT * layout.unit);
    // Beyond the cells in words and the badges, where those stand above or below.
    let outwards = |rect: &Rect| (rect.middle().x - spot.at.x).abs() < spot.radius;
    let rows = BADGE_ROW * layout.unit * badges as f64;
    let tags = spot.badges.filter(outwards).map_or(0.0, |room| room.height.min(rows));
    let cells = spot.strip.filter(outwards).map_or(0.0, |strip| strip.height - 2.0);
    let away = spot.rim() + 4.0 + height / 2.0 + cells + tags;
    let y = if spot.caption_above { spot.at.y - away } else { spot.at.y + away };
    let x = spot.at.x - width / 2.0;
    Rect::new(x, y - height / 2.0, width, height).pushed_inside(layout.size, 4.0)
}

/// Where the cells of the selected node are told when there is no room for all.
pub fn summary_rect(spot: &Spot, text: &str, layout: &Layout) -> Rect {
    let (width, height) = (text_width(text, layout.unit), TEXT_HEIGHT * layout.unit);
    let away = spot.rim() + 4.0 + height / 2.0;
    let y = if spot.caption_above { spot.at.y + away } else { spot.at.y - away };
    Rect::new(spot.at.x - width / 2.0, y - height / 2.0, width, height).pushed_inside(layout.size, 4.0)
}

/// What stands at a node.
#[derive(Clone, Debug, Default, PartialEq)]
pub struct CaptionText {
    /// Its plain name in a lesson.
    pub name: Option<String>,
    /// How things stand there.
    pub told: Option<String>,
}

/// How much wider letters are where they are bold.
const BOLD: f64 = 1.17;

impl CaptionText {
    /// What stands between the two.
    pub fn gap(&self) -> &'static str {
        if self.name.is_some() && self.told.is_some() { " · " } else { "" }
    }

    fn width(&self, unit: f64) -> f64 {
        let width = |text: &Option<String>| text.as_deref().map_or(0.0, |text| text_width(text, unit));
        width(&self.name) * BOLD + text_width(self.gap(), unit) + width(&self.told)
    }
}

/// A caption in its place.
#[derive(Clone, Debug, PartialEq)]
pub struct Caption {
    /// What it says.
    pub says: CaptionText,
    /// Where.
    pub rect: Rect,
}

/// What may stand at a node, the best first: a plain name stays when there is no room for more.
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

/// The captions, by node. One that would cover a node, its cells or another caption wherever it stands is left out.
/// `hint` says what a click on a crashed node does.
pub fn captions(
    layout: &Layout,
    looks: &[NodeLook],
    tags: &[Rect],
    hint: Option<&str>,
) -> Vec<Option<Caption>> {
    // The last first: clients stand in the corners, where there is the least choice.
    let mut order: Vec<usize> = (0..looks.len().min(layout.spots.len())).rev().collect();
    let placed = captions_in(&order, layout, looks, tags, hint);
    // Whom a lesson calls by a name must have it: those that found no room choose before all others.
    let is_nameless = |place: &usize| placed[*place].is_none() && looks[*place].label.is_some();
    if !order.iter().any(is_nameless) {
        return placed;
    }
    order.sort_by_key(|place| !is_nameless(place));
    captions_in(&order, layout, looks, tags, hint)
}

/// The captions, by node, when nodes choose their places in this order.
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

/// Where a caption may stand: above or below its node, there to one side, or on the other side.
fn caption_places(base: Rect, spot: &Spot, layout: &Layout) -> [Rect; 5] {
    let shifted =
        |x: f64, y: f64| Rect { at: base.at + Point::new(x, y), ..base }.pushed_inside(layout.size, 4.0);
    let side = base.width / 2.0 - spot.radius;
    let line = base.height * if spot.caption_above { -1.0 } else { 1.0 };
    // There is nothing between it and the node on the other side.
    let away = spot.rim() + 4.0 + base.height / 2.0;
    let across = spot.at.y + if base.middle().y < spot.at.y { away } else { -away } - base.middle().y;
    [base, shifted(-side, 0.0), shifted(side, 0.0), shifted(0.0, line), shifted(0.0, across)]
}

/// What neither labels nor buttons may cover: nodes, cells, badges (`tags`), captions.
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

/// The part of a strip that is in use: it grows away from its node.
pub fn used(strip: Rect, look: &NodeLook, layout: &Layout) -> Rect {
    if layout.strips != CellDisplay::Cells {
        return strip;
    }
    let width = strip_width(look, layout);
    let left = strip_grows_left(&strip, look, layout);
    let x = if left { strip.at.x + strip.width - width } else { strip.at.x };
    Rect::new(x, strip.at.y, width, strip.height)
}

/// How much of its strip a node's cells take.
pub fn strip_width(look: &NodeLook, layout: &Layout) -> f64 {
    (look.cells.len() + usize::from(look.more > 0)) as f64 * super::layout::CELL.0 * layout.unit
}

/// Whether the cells of a node end at it rather than begin there.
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
    fn a_node_in_words() {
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
    fn hues_come_round() {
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
    fn captions_cover_nothing() {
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
