//! Lays out the stage without overlaps. Nodes go on an ellipse that fills the stage, side nodes go outside
//! the ellipse, and each node's strip of cells goes next to it.

use super::geometry::{Point, Rect};
use super::layout::{BADGE_ROW, BADGES_MAX, CELL, CELLS_MAX, CellDisplay, LOW, Layout, Spot, halo};
use super::places::places;
use netsplit_sim::{NodeId, StagePosition};

/// The input to the stage layout.
#[derive(Clone, Debug, PartialEq)]
pub struct LayoutRequest {
    /// The size of the stage, in CSS pixels.
    pub size: (f64, f64),
    /// Whether to enlarge everything for presenter mode.
    pub big: bool,
    /// The heights of the areas covered by the page's chips and controls at the top and the bottom.
    pub insets: (f64, f64),
    /// The nodes, indexed by ID.
    pub seats: Vec<NodeRequest>,
}

/// A node to be laid out.
#[derive(Clone, Copy, Debug, PartialEq)]
pub struct NodeRequest {
    /// The position that the node's protocol asks for.
    pub place: StagePosition,
    /// Whether to reserve space for the node's cells.
    pub cells: bool,
    /// Whether to reserve space for the node's badges.
    pub badges: bool,
}

impl NodeRequest {
    fn aside(self) -> bool {
        self.place == StagePosition::Side
    }

    /// Returns whether the node has cells or badges.
    fn told(self) -> bool {
        self.cells || self.badges
    }

    /// Returns whether the node's cells and badges go on its left. Normally they go on the side away from the
    /// centre. In a tiered layout, they go on the left only for the first tier.
    fn leans_left(self, at: Point, middle: Point) -> bool {
        match self.place {
            StagePosition::Column(tier) => tier == 0,
            _ => at.x < middle.x - 1.0,
        }
    }
}

/// The margin along the edges of the stage.
const EDGE: f64 = 8.0;
/// The gap between a node and its cells. It leaves room for the selection ring.
const GAP: f64 = 10.0;
/// The height of a line of small text.
const LINE: f64 = 17.0;
/// The width reserved for a cell summary such as `len 12 · commit 9`.
const SUMMARY: f64 = 120.0;
/// The width reserved for a badge such as `lock A 340 ms`.
const BADGE: f64 = 112.0;
/// The number of badges that fit above or below a node on a landscape stage. More fit beside a node.
const BADGES_OUTWARDS: usize = 2;
/// With at least this many nodes on the ring, cells are replaced by a text summary.
const MANY: usize = 8;
/// On a stage narrower than this, cells are replaced by a text summary.
const NARROW: f64 = 700.0;
/// On a stage shorter than this, the page's chips don't get a row to themselves.
const VERY_LOW: f64 = 300.0;

/// The height of the collapsed legend in its corner.
const KEY: f64 = 30.0;

/// The positions of the side nodes, such as clients.
#[derive(Clone, Copy, PartialEq)]
enum Aside {
    /// In the corners outside the ellipse.
    Corners,
    /// To the left and right of the ellipse.
    Columns,
    /// Above and below the ellipse.
    Rows,
}

/// A strategy for making room on the ring.
#[derive(Clone, Copy, PartialEq)]
enum Variant {
    Plain,
    /// Text goes above the topmost nodes, below the bottommost nodes and beside the rest.
    Outwards,
    /// Every second node is moved inwards.
    Staggered,
}

impl LayoutRequest {
    /// Lays out the visible nodes as if the hidden nodes didn't exist. Hidden nodes keep their usual
    /// positions, with a radius of zero.
    pub fn arrange_without(&self, hidden: &[NodeId]) -> Layout {
        let whole = self.arrange();
        if hidden.is_empty() {
            return whole;
        }
        let is_hidden = |node: usize| hidden.iter().any(|hidden| hidden.index() == node);
        let seats =
            self.seats.iter().enumerate().filter(|(node, _)| !is_hidden(*node)).map(|(_, seat)| *seat);
        let mut shown = LayoutRequest { seats: seats.collect(), ..self.clone() }.arrange();
        // Keep a pair of nodes in the left-to-right order that they will have once the other nodes appear.
        if let [one, two] = &mut *shown.spots {
            let mut sides = whole.spots.iter().enumerate().filter(|(node, _)| !is_hidden(*node));
            let (first, second) = (sides.next(), sides.next());
            let turned = first.zip(second).is_some_and(|(first, second)| first.1.at.x > second.1.at.x + 1.0);
            if turned && one.at.x < two.at.x {
                std::mem::swap(one, two);
            }
        }
        let mut places = shown.spots.iter();
        let spot = |(node, spot): (usize, &Spot)| {
            let place = if is_hidden(node) { None } else { places.next() };
            place.copied().unwrap_or(Spot { radius: 0.0, strip: None, badges: None, ..*spot })
        };
        Layout { spots: whole.spots.iter().enumerate().map(spot).collect(), ..shown }
    }

    /// Lays out the stage at the largest size that avoids overlaps.
    pub fn arrange(&self) -> Layout {
        let ring = self.seats.iter().filter(|seat| !seat.aside()).count();
        let small = self.size.0 < NARROW || self.size.1 < 420.0;
        // Zoom in when there are only one or two nodes.
        let near = if self.seats.len() < 3 { 1.4 } else { 1.0 };
        let largest = if small { 26.0 } else { 32.0 } * if self.big { 1.4 * near } else { 1.0 };
        let cells = ring < MANY && self.size.0 >= NARROW;
        let modes = [
            (CellDisplay::Cells, 22.0),
            // With many nodes, putting summaries beside the nodes makes the ellipse narrower, and putting
            // them above and below makes it flatter.
            (CellDisplay::Summary, if ring < MANY { 18.0 } else { largest * 0.8 }),
            (CellDisplay::Summary, 18.0),
            (CellDisplay::Hidden, 7.0),
        ];
        for (strips, smallest) in modes.into_iter().skip(usize::from(!cells)) {
            let mut radius = largest;
            while radius >= smallest {
                if let Some(layout) = self.attempt(strips, radius) {
                    return layout;
                }
                radius -= 1.5;
            }
        }
        self.candidate(CellDisplay::Hidden, 7.0, Aside::Corners, Variant::Staggered)
    }

    /// Returns the first arrangement that has no overlaps at this node radius.
    fn attempt(&self, strips: CellDisplay, radius: f64) -> Option<Layout> {
        let ring = self.seats.iter().filter(|seat| !seat.aside()).count();
        let tall = self.size.0 < self.size.1;
        let asides = if tall {
            [Aside::Corners, Aside::Rows, Aside::Columns]
        } else {
            [Aside::Corners, Aside::Columns, Aside::Rows]
        };
        let second = match strips {
            CellDisplay::Cells => None,
            CellDisplay::Summary => Some(Variant::Outwards),
            CellDisplay::Hidden => Some(Variant::Staggered).filter(|_| radius < 18.0),
        };
        let variants = std::iter::once(Variant::Plain).chain(second);
        let mut all = variants.flat_map(|variant| asides.map(|aside| (aside, variant)));
        all.find_map(|(aside, variant)| {
            let layout = self.candidate(strips, radius, aside, variant);
            // Don't flatten the ellipse into a line just to make room for text.
            let height = self.frame(strips, radius, aside, variant).height;
            let flat = ring > 2 && strips != CellDisplay::Hidden && height < 3.2 * radius;
            (layout.is_clear() && !flat && self.has_room_for_arrows(&layout)).then_some(layout)
        })
    }

    /// Returns whether the nodes on a hash ring are far enough apart for an arrow or an arc to fit between
    /// them.
    fn has_room_for_arrows(&self, layout: &Layout) -> bool {
        let on_ring = self
            .seats
            .iter()
            .zip(&layout.spots)
            .filter(|(seat, _)| matches!(seat.place, StagePosition::At(_)));
        let spots: Vec<&Spot> = on_ring.map(|(_, spot)| spot).collect();
        let is_apart = |a: &Spot, b: &Spot| a.at.distance(b.at) >= a.rim() + b.rim() + 0.7 * a.radius;
        spots.iter().enumerate().all(|(i, a)| spots[..i].iter().all(|b| is_apart(a, b)))
    }

    fn unit(&self) -> f64 {
        if self.big { 20.0 / 12.0 } else { 1.0 }
    }

    /// Returns the number of badges that fit above or below a node.
    fn outwards(&self) -> f64 {
        let tall = self.size.0 < self.size.1;
        (if tall { BADGES_MAX } else { BADGES_OUTWARDS }) as f64
    }

    fn candidate(&self, strips: CellDisplay, radius: f64, aside: Aside, variant: Variant) -> Layout {
        let frame = self.frame(strips, radius, aside, variant);
        let ring = self.seats.iter().filter(|seat| !seat.aside()).count();
        let seats: Vec<StagePosition> =
            self.seats.iter().filter(|seat| !seat.aside()).map(|seat| seat.place).collect();
        let (tall, stagger) = (self.size.0 < self.size.1, variant == Variant::Staggered);
        let mut places = places(&seats, &frame, radius + halo(radius), stagger, tall).into_iter();
        let outside = self.seats.len() - ring;
        let mut corners = self.outside(outside, radius * 0.8, aside).into_iter();
        let middle = frame.middle();
        let spots = self.seats.iter().map(|seat| {
            let at = if seat.aside() { corners.next() } else { places.next() }.unwrap_or(middle);
            let radius = if seat.aside() { radius * 0.8 } else { radius };
            let left = seat.leans_left(at, middle);
            let strip = seat.cells.then(|| self.strip(strips, (at, left), radius, &frame, variant)).flatten();
            let kept = seat.badges && !seat.aside() && strips != CellDisplay::Hidden;
            let badges = kept.then(|| self.badges((at, left), radius, &frame, variant, strip));
            Spot { at, radius, strip, badges, caption_above: is_upper(at, middle) != seat.aside() }
        });
        Layout {
            size: self.size,
            spots: spots.collect(),
            ellipse: frame,
            strips,
            unit: self.unit(),
            floor: self.insets.1,
            ceiling: self.insets.0,
        }
    }

    /// Returns the bounding box of the ellipse.
    fn frame(&self, strips: CellDisplay, radius: f64, aside: Aside, variant: Variant) -> Rect {
        let unit = self.unit();
        let (width, height) = self.size;
        let any_cells = self.seats.iter().any(|seat| seat.cells && !seat.aside());
        let any_badges =
            strips != CellDisplay::Hidden && self.seats.iter().any(|seat| seat.badges && !seat.aside());
        let narrow = width < NARROW;
        let cells = match strips {
            _ if !any_cells => 0.0,
            CellDisplay::Cells => GAP + CELL.0 * CELLS_MAX as f64 * unit,
            CellDisplay::Summary if !narrow => GAP + SUMMARY * unit,
            CellDisplay::Summary | CellDisplay::Hidden => 0.0,
        };
        let beside = if any_badges && !narrow { cells.max(GAP + BADGE * unit) } else { cells };
        let last = self.last_tier();
        // The height of the text above the topmost nodes or below the bottommost ones. When tiers are laid
        // out as rows, only the outer tier's nodes count.
        let outwards = |tier: Option<u8>| {
            let tier = tier.filter(|_| width < height).map(StagePosition::Column);
            let any = |has: fn(&NodeRequest) -> bool| {
                let seats = self.seats.iter().filter(|seat| !seat.aside());
                seats.filter(|seat| tier.is_none_or(|tier| seat.place == tier)).any(has)
            };
            let lines = if any(|seat| seat.cells) && strips == CellDisplay::Summary { LINE } else { 0.0 };
            let badges = strips != CellDisplay::Hidden && any(|seat| seat.badges);
            let rows = if badges { self.outwards() * BADGE_ROW } else { 0.0 };
            if narrow || variant == Variant::Outwards { (lines + rows) * unit } else { 0.0 }
        };
        let client =
            if self.seats.iter().any(|seat| seat.aside()) { radius * 1.6 + halo(radius) * 2.0 } else { 0.0 };
        let (column, row) = match aside {
            Aside::Corners => (0.0, 0.0),
            Aside::Columns => (client + 6.0, 0.0),
            Aside::Rows => (0.0, client + LINE * unit),
        };
        let halo = radius + halo(radius);
        let edge = |beside: f64| EDGE + halo + beside + column;
        let tier = |tier: u8| {
            let any = self.seats.iter().any(|seat| seat.place == StagePosition::Column(tier) && seat.told());
            edge(if any { beside } else { 0.0 })
        };
        let (left, right) = last.map_or((edge(beside), edge(beside)), |last| (tier(0), tier(last)));
        // On a very short stage, the topmost node sits between the chips.
        let (over, under) =
            (if height < VERY_LOW { self.insets.0.min(24.0) } else { self.insets.0 }, self.insets.1);
        let caption = if height < LOW { 4.0 } else { LINE * unit };
        let top = over + halo + caption + outwards(last.map(|_| 0)) + row;
        // On a wide stage, the legend occupies the bottom-left corner, where the first tier ends.
        let ends_there = self.seats.iter().filter(|seat| seat.place == StagePosition::Column(0)).count() > 1;
        let key = if ends_there && width >= NARROW.max(height) && height >= LOW { KEY } else { 0.0 };
        let bottom = under + halo + caption + outwards(last) + row + key;
        let (across, down) = ((width - left - right).max(0.0), (height - top - bottom).max(0.0));
        // A large ellipse that is more than twice as long as it is wide looks like a mistake.
        let (across, down) = if last.is_some() {
            (across, down)
        } else {
            (across.min((down * 2.1 + 40.0).max(440.0)), down.min((across * 2.1 + 40.0).max(440.0)))
        };
        let middle = Point::new(f64::midpoint(left, width - right), f64::midpoint(top, height - bottom));
        Rect::around(middle, across, down)
    }

    /// Returns the index of the last tier, if the nodes are arranged in tiers.
    fn last_tier(&self) -> Option<u8> {
        let tier =
            |seat: &NodeRequest| if let StagePosition::Column(tier) = seat.place { Some(tier) } else { None };
        self.seats.iter().filter_map(tier).max()
    }

    /// Returns positions for `count` side nodes, outside the ring.
    fn outside(&self, count: usize, radius: f64, aside: Aside) -> Vec<Point> {
        let unit = self.unit();
        let (width, height) = self.size;
        let inset = EDGE + radius + halo(radius);
        let (over, under) = self.insets;
        let (top, bottom) = (over - EDGE + inset, height - under + EDGE - inset - LINE * unit);
        let place = |i: usize| {
            let first = i.is_multiple_of(2);
            let (rank, of) = (i / 2, if first { count.div_ceil(2) } else { count / 2 });
            let share = if of == 1 { 0.0 } else { rank as f64 / (of - 1) as f64 };
            match aside {
                Aside::Rows => {
                    let share = if of == 1 { 0.5 } else { share };
                    let x = inset + 6.0 + (width - 2.0 * inset - 12.0) * share;
                    Point::new(x, if first { top } else { bottom })
                }
                Aside::Corners | Aside::Columns => {
                    let x = if first { inset + 6.0 } else { width - inset - 6.0 };
                    // On a wide stage, the legend occupies the bottom-left corner.
                    let bottom = if first && width >= NARROW { bottom - KEY } else { bottom };
                    Point::new(x, top + (bottom - top) * share)
                }
            }
        };
        (0..count).map(place).collect()
    }

    /// Returns the area for a node's cells.
    fn strip(
        &self,
        strips: CellDisplay,
        (at, left): (Point, bool),
        radius: f64,
        frame: &Rect,
        variant: Variant,
    ) -> Option<Rect> {
        let unit = self.unit();
        let width = match strips {
            CellDisplay::Cells => CELL.0 * CELLS_MAX as f64 * unit,
            CellDisplay::Summary => SUMMARY * unit,
            CellDisplay::Hidden => return None,
        };
        let middle = frame.middle();
        let extreme = variant == Variant::Outwards && (at.y - middle.y).abs() > frame.height * 0.38;
        if strips == CellDisplay::Summary && (self.size.0 < NARROW || extreme) {
            let away = radius + halo(radius) + 1.0;
            let y = if is_upper(at, middle) { at.y - away - LINE * unit } else { at.y + away };
            let line = Rect::new(at.x - width / 2.0, y, width, LINE * unit);
            return Some(line.pushed_inside(self.size, 4.0));
        }
        let height = if strips == CellDisplay::Cells { CELL.1 } else { LINE } * unit;
        let gap = radius + halo(radius) + GAP;
        let x = if left { at.x - gap - width } else { at.x + gap };
        Some(Rect::new(x, at.y - height / 2.0, width, height))
    }

    /// Returns the area for a node's badges, which is normally beside the node and under any cells. If space
    /// is tight, the badges go above or below the node, beyond its cell summary.
    fn badges(
        &self,
        (at, left): (Point, bool),
        radius: f64,
        frame: &Rect,
        variant: Variant,
        strip: Option<Rect>,
    ) -> Rect {
        let (unit, middle) = (self.unit(), frame.middle());
        let (width, row) = (BADGE * unit, BADGE_ROW * unit);
        let away = radius + halo(radius);
        let extreme = variant == Variant::Outwards && (at.y - middle.y).abs() > frame.height * 0.38;
        if self.size.0 < NARROW || extreme {
            let height = self.outwards() * row;
            let (above, below) = strip.map_or((at.y - away - 1.0, at.y + away + 1.0), |strip| {
                (strip.at.y, strip.at.y + strip.height)
            });
            let y = if is_upper(at, middle) { above - height } else { below };
            return Rect::new(at.x - width / 2.0, y, width, height).pushed_inside(self.size, 4.0);
        }
        let height = BADGES_MAX as f64 * row;
        let x = if left { at.x - away - GAP - width } else { at.x + away + GAP };
        let y = strip.map_or(at.y - height / 2.0, |strip| strip.at.y + strip.height + 2.0);
        Rect::new(x, y, width, height)
    }
}

/// Returns whether a node's text goes above the node. Text goes on the side away from the centre, to stay
/// clear of the links.
fn is_upper(at: Point, middle: Point) -> bool {
    at.y <= middle.y + 1.0
}

#[cfg(test)]
mod tests {
    use super::*;

    fn plan(size: (f64, f64), servers: usize, clients: usize, big: bool) -> LayoutRequest {
        let server = NodeRequest { place: StagePosition::Ring, cells: true, badges: false };
        let client = NodeRequest { place: StagePosition::Side, cells: false, badges: false };
        let seats = std::iter::repeat_n(server, servers).chain(std::iter::repeat_n(client, clients));
        LayoutRequest {
            size,
            big,
            insets: (50.0, if size.0 < 700.0 { 54.0 } else { 8.0 }),
            seats: seats.collect(),
        }
    }

    #[test]
    fn ring_layouts_have_no_overlaps() {
        let sizes = [
            (320.0, 300.0),
            (390.0, 520.0),
            (640.0, 300.0),
            (876.0, 566.0),
            (1010.0, 520.0),
            (1600.0, 1000.0),
        ];
        for size in sizes {
            for servers in 1..=31 {
                for clients in [0, 1, 2, 8] {
                    // The smallest stage can't show this many nodes distinctly.
                    if size.0 < 350.0 && servers + clients > 22 {
                        continue;
                    }
                    let layout = plan(size, servers, clients, false).arrange();
                    assert!(layout.is_clear(), "{servers} + {clients} on {size:?}: {layout:?}");
                }
            }
        }
    }

    #[test]
    fn column_hash_ring_and_site_layouts_have_no_overlaps() {
        let tiers = [0, 0, 1, 1, 1, 2, 2, 3].map(StagePosition::Column).to_vec();
        let pipeline = (0..5).map(StagePosition::Column).collect();
        let hashed = [40, 210, 300, 480, 610, 905].map(StagePosition::At).to_vec();
        let sites = [0, 0, 0, 1, 1, 1, 2, 2, 2].map(StagePosition::Site).to_vec();
        for places in [tiers, pipeline, hashed, sites] {
            for size in [(390.0, 520.0), (640.0, 300.0), (876.0, 566.0), (1280.0, 600.0)] {
                for cells in [false, true] {
                    let seat = |place: &StagePosition| NodeRequest { place: *place, cells, badges: false };
                    let plan =
                        LayoutRequest { seats: places.iter().map(seat).collect(), ..plan(size, 0, 0, false) };
                    let layout = plan.arrange();
                    assert!(layout.is_clear(), "{places:?} on {size:?}: {layout:?}");
                }
            }
        }
    }

    #[test]
    fn tiers_are_columns_on_a_wide_stage_and_rows_on_a_tall_one() {
        let seats = [0, 1, 1, 2].map(|tier| NodeRequest {
            place: StagePosition::Column(tier),
            cells: false,
            badges: false,
        });
        let at = |size| {
            let layout = LayoutRequest { seats: seats.to_vec(), ..plan(size, 0, 0, false) }.arrange();
            layout.spots.iter().map(|spot| spot.at).collect::<Vec<_>>()
        };
        let (wide, tall) = (at((900.0, 560.0)), at((390.0, 600.0)));
        assert!(wide[0].x < wide[1].x && wide[1].x < wide[3].x && wide[1].y < wide[2].y);
        assert!(tall[0].y < tall[1].y && tall[1].y < tall[3].y && tall[1].x < tall[2].x);
    }

    #[test]
    fn hidden_nodes_take_no_room() {
        let plan = plan((900.0, 640.0), 5, 0, true);
        let hidden: Vec<NodeId> = [0, 1, 3, 4].map(NodeId).to_vec();
        let (all, one) = (plan.arrange_without(&[]), plan.arrange_without(&hidden));
        assert_eq!(all, plan.arrange());
        assert!(one.spots[2].radius > all.spots[2].radius);
        assert!((one.spots[2].at.x - 450.0).abs() < 1.0, "{:?}", one.spots[2]);
        assert!(hidden.iter().all(|node| one.spots[node.index()].radius == 0.0));
    }

    #[test]
    fn thirty_nine_nodes_stay_inside_the_smallest_stage() {
        let layout = plan((320.0, 300.0), 31, 8, false).arrange();
        for spot in &layout.spots {
            assert!(
                Rect::around(spot.at, 2.0 * spot.radius, 2.0 * spot.radius).inside(layout.size),
                "{spot:?}"
            );
        }
    }

    #[test]
    fn five_servers_are_large_and_have_cells_where_there_is_room() {
        for (size, clients) in [((876.0, 566.0), 0), ((876.0, 566.0), 2), ((1010.0, 470.0), 2)] {
            let layout = plan(size, 5, clients, false).arrange();
            assert_eq!(layout.strips, CellDisplay::Cells, "{size:?}");
            assert!(layout.spots[0].radius > 28.0, "{size:?}: {}", layout.spots[0].radius);
        }
        let phone = plan((390.0, 640.0), 5, 1, false).arrange();
        assert_eq!(phone.strips, CellDisplay::Summary);
        assert!(phone.spots[0].radius >= 24.0);
        let (xs, ys) = (phone.spots[1].at.x - phone.spots[4].at.x, phone.spots[2].at.y - phone.spots[0].at.y);
        assert!(ys > xs, "a tall ellipse: {xs} by {ys}");
    }

    #[test]
    fn nodes_are_larger_in_presenter_mode() {
        let (plain, big) =
            (plan((1280.0, 600.0), 5, 1, false).arrange(), plan((1280.0, 600.0), 5, 1, true).arrange());
        assert!(big.spots[0].radius > plain.spots[0].radius && big.is_clear());
    }

    #[test]
    fn a_node_can_be_dragged_but_not_off_the_stage() {
        let layout = plan((876.0, 566.0), 5, 0, false).arrange();
        let moved = layout.moved(&[(0, Point::new(-5000.0, 20.0))].into_iter().collect());
        let spot = moved.spots[0];
        assert!((spot.at.x - spot.radius) > 0.0 && (spot.at.y - layout.spots[0].at.y - 20.0).abs() < 1e-9);
        assert_eq!(moved.spots[1], layout.spots[1]);
        assert_eq!(moved.node_at(spot.at, 0.0), Some(0));
    }
}
