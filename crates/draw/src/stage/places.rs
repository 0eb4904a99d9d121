//! Positions nodes whose protocol asks for a specific arrangement: in tiers, on a hash ring or in sites.

use super::geometry::{Point, Rect, length, point_at};
use netsplit_sim::{StagePosition, float_sort_key, sorted_indices};

/// The number of straight segments used to measure an ellipse.
const STEPS: usize = 360;
/// The maximum number of nodes in a straight column. Longer columns are curved, so that messages between the
/// outer nodes don't pass over the inner ones.
const LINE_MAX: usize = 2;

/// The minimum gap that leaves room for an arrow between two nodes, as a fraction of the hash ring.
const GAP_MIN: f64 = 0.075;

/// Returns the positions of `seats`, which must not include side nodes. `rim` is a node's radius including
/// its countdown ring, in px. `stagger` moves every second node on a ring inwards, and `tall` lays columns
/// out as rows.
pub fn places(seats: &[StagePosition], frame: &Rect, rim: f64, stagger: bool, tall: bool) -> Vec<Point> {
    match seats.first() {
        Some(StagePosition::Column(_)) => tiers(seats, frame, rim, tall),
        Some(StagePosition::At(_)) => {
            let turn = |place: &StagePosition| {
                if let StagePosition::At(turn) = place { f64::from(*turn) / 1000.0 } else { 0.0 }
            };
            let turns: Vec<f64> = seats.iter().map(turn).collect();
            let scale = RingScale::new(&turns);
            round(frame, -0.5, turns.iter().map(|turn| scale.share(*turn)))
        }
        Some(StagePosition::Site(_)) => sites(seats, frame, rim),
        _ => around(frame, seats.len(), stagger),
    }
}

/// Maps positions on a hash ring to fractions of the ellipse's length. The mapping is the identity unless
/// hashing has put two nodes too close together to draw. In that case, the gaps are evened out just enough to
/// separate them, preserving the order of nodes and keys.
pub struct RingScale {
    /// The position of each node on the ring and the corresponding fraction of the ellipse, sorted by
    /// position.
    nodes: Vec<(f64, f64)>,
}

impl RingScale {
    /// Creates the scale for nodes at the given positions, which are fractions of a turn.
    pub fn new(turns: &[f64]) -> Self {
        let order = sorted_indices(turns.iter().map(|turn| float_sort_key(*turn)));
        let turns: Vec<f64> = order.into_iter().map(|i| turns[i]).collect();
        let (Some(first), Some(last)) = (turns.first(), turns.last()) else {
            return RingScale { nodes: Vec::new() };
        };
        let even = 1.0 / turns.len() as f64;
        let narrowest = turns.windows(2).map(|pair| pair[1] - pair[0]).fold(first + 1.0 - last, f64::min);
        let wanted = (even * 0.7).min(GAP_MIN);
        let evened = if narrowest < wanted { (wanted - narrowest) / (even - narrowest) } else { 0.0 };
        let node = |(i, turn): (usize, &f64)| (*turn, turn + (first + i as f64 * even - turn) * evened);
        RingScale { nodes: turns.iter().enumerate().map(node).collect() }
    }

    /// Returns the fraction of the ellipse at which a position is drawn. Near the top, the result can fall
    /// slightly below 0 or above 1.
    pub fn share(&self, turn: f64) -> f64 {
        let (Some(first), Some(last)) = (self.nodes.first(), self.nodes.last()) else { return turn };
        let next = self.nodes.partition_point(|(at, _)| *at <= turn);
        let before = next.checked_sub(1).map_or((last.0 - 1.0, last.1 - 1.0), |i| self.nodes[i]);
        let after = self.nodes.get(next).copied().unwrap_or((first.0 + 1.0, first.1 + 1.0));
        before.1 + (after.1 - before.1) * (turn - before.0) / (after.0 - before.0)
    }
}

/// Returns `count` evenly spaced points on the ellipse inscribed in `frame`, clockwise from the top. If
/// `stagger` is true, every second point is moved inwards.
pub fn around(frame: &Rect, count: usize, stagger: bool) -> Vec<Point> {
    let middle = frame.middle();
    if count == 1 {
        return vec![middle];
    }
    // Two nodes sit side by side if the frame is wider than it is tall.
    let start = if count == 2 && frame.width > frame.height { -1.0 } else { -0.5 };
    let points = round(frame, start, (0..count).map(|i| i as f64 / count as f64));
    let drawn_in =
        |(i, at): (usize, Point)| middle + (at - middle) * if stagger && i % 2 == 1 { 0.66 } else { 1.0 };
    points.into_iter().enumerate().map(drawn_in).collect()
}

/// Returns points on the ellipse inscribed in `frame`, one for each fraction of its length in `shares`. The
/// fractions are measured from a starting angle, which `start` gives in half turns clockwise from the
/// rightmost point.
pub fn round(frame: &Rect, start: f64, shares: impl Iterator<Item = f64>) -> Vec<Point> {
    let (middle, across, down) = (frame.middle(), frame.width / 2.0, frame.height / 2.0);
    let on = |step: usize| {
        let angle = (start + 2.0 * step as f64 / STEPS as f64) * std::f64::consts::PI;
        let (sin, cos) = libm::sincos(angle);
        Point::new(across * cos, down * sin)
    };
    let outline: Vec<Point> = (0..=STEPS).map(on).collect();
    let whole = length(&outline);
    shares.map(|share| middle + point_at(&outline, whole * (share - libm::floor(share)))).collect()
}

/// Lays out tiers as columns from left to right, each filled from the top. If `tall` is true, the tiers are
/// rows instead.
fn tiers(seats: &[StagePosition], frame: &Rect, rim: f64, tall: bool) -> Vec<Point> {
    let tier =
        |place: &StagePosition| if let StagePosition::Column(tier) = place { usize::from(*tier) } else { 0 };
    let count = seats.iter().map(tier).max().unwrap_or(0) + 1;
    let sizes: Vec<usize> =
        (0..count).map(|one| seats.iter().filter(|seat| tier(seat) == one).count()).collect();
    let mut next = vec![0; count];
    let (along, across) = if tall { (frame.height, frame.width) } else { (frame.width, frame.height) };
    let place = |seat: &StagePosition| {
        let tier = tier(seat);
        let (i, of) = (next[tier], sizes[tier]);
        next[tier] += 1;
        // The first column is at the frame's edge, so curve it by moving its ends inwards.
        let reach = if tier == 0 && count > 1 { 0.0 } else { 1.0 };
        let bow = if of > LINE_MAX { rim * 1.3 * (reach - share(i, of, 1.0).abs()) } else { 0.0 };
        let x = along * share(tier, count, 0.5) - bow;
        let y = across * share(i, of, 0.5);
        frame.middle() + if tall { Point::new(y, x) } else { Point::new(x, y) }
    };
    seats.iter().map(place).collect()
}

/// Returns the position of item `i` when items are spread evenly from `-reach` to `reach`. `of` is the number
/// of items. A single item is centred.
fn share(i: usize, of: usize, reach: f64) -> f64 {
    if of < 2 { 0.0 } else { (2.0 * i as f64 / (of - 1) as f64 - 1.0) * reach }
}

/// Lays out each site as a small ring of nodes, and arranges the sites around a larger ring.
fn sites(seats: &[StagePosition], frame: &Rect, rim: f64) -> Vec<Point> {
    let site =
        |place: &StagePosition| if let StagePosition::Site(site) = place { usize::from(*site) } else { 0 };
    let count = seats.iter().map(site).max().unwrap_or(0) + 1;
    let sizes: Vec<usize> =
        (0..count).map(|one| seats.iter().filter(|seat| site(seat) == one).count()).collect();
    let most = sizes.iter().copied().max().unwrap_or(1).max(2);
    // The radius is large enough that neighbouring nodes don't touch.
    let radius = rim * 1.2 / libm::sin(std::f64::consts::PI / most as f64);
    let inner = Rect::around(
        frame.middle(),
        (frame.width - 2.0 * radius).max(0.0),
        (frame.height - 2.0 * radius).max(0.0),
    );
    let middles = around(&inner, count, false);
    let mut next = vec![0; count];
    let place = |seat: &StagePosition| {
        let site = site(seat);
        let i = next[site];
        next[site] += 1;
        let at = around(&Rect::around(middles[site], 2.0 * radius, 2.0 * radius), sizes[site], false)[i];
        // Put each site's first node nearest to the other sites, so that links between sites don't cross any
        // nodes.
        let above = middles[site].y < frame.middle().y - 1.0;
        if above { Point::new(at.x, 2.0 * middles[site].y - at.y) } else { at }
    };
    seats.iter().map(place).collect()
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn close_nodes_move_apart_and_keys_stay_between_them() {
        let scale = RingScale::new(&[0.5, 0.1, 0.102, 0.9]);
        let shares = [0.05, 0.1, 0.101, 0.102, 0.5, 0.9, 0.95].map(|turn| scale.share(turn));
        assert!(shares.is_sorted() && shares[3] - shares[1] > 0.07, "{shares:?}");
        assert!((RingScale::new(&[0.1, 0.4, 0.9]).share(0.3) - 0.3).abs() < 1e-9);
    }
}
