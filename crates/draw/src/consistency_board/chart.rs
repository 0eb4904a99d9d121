//! Computes the layout of the bars on a consistency board.

use super::words::label;
use netsplit_checkers::clients::effect_times;
use netsplit_checkers::consistency_board::{Board, BoardOperation, Spot};
use netsplit_sim::Micros;

/// The height of a client's lane, in px.
pub const LANE: f64 = 52.0;
/// The height of a bar, in px.
pub const BAR: f64 = 30.0;
/// The width of a character in a bar's label, in px.
const LETTER: f64 = 7.9;
/// The minimum and maximum width of a tick, in px.
const TICK: (f64, f64) = (9.0, 120.0);
/// The maximum width of a board that has been widened to fit its labels, in px.
const WIDTH_MAX: f64 = 2_400.0;
/// The minimum number of ticks, and the number of empty ticks after the last bar.
const TICKS: (u32, u32) = (16, 4);
/// The margin before the first tick, in px.
const EDGE: f64 = 12.0;
/// The width of the drag handle at each end of a bar, in px.
const GRIP: f64 = 9.0;

/// The scale and size of a board.
#[derive(Clone, Copy, Debug, PartialEq)]
pub struct BoardChart {
    /// The width of a tick, in px.
    pub tick: f64,
    /// Width and height, in px.
    pub size: (f64, f64),
}

/// The part of the board under the pointer.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Hit {
    /// The body of a bar.
    Bar(usize),
    /// The start (`false`) or end (`true`) of a bar.
    End(usize, bool),
    /// An empty spot in a client's lane.
    Lane(usize),
}

impl BoardChart {
    /// Lays out a board at least `width` px wide, so that every bar has room for its label.
    pub fn of(board: &Board, width: f64) -> Self {
        let last = board.bars.iter().map(BoardOperation::end).max().unwrap_or(0);
        let ticks = f64::from((last + TICKS.1).max(TICKS.0));
        let wanted = board.bars.iter().map(|bar| {
            let letters = label(&bar.steps).chars().count() as f64;
            (letters * LETTER + 18.0) / f64::from(bar.end() - bar.from)
        });
        let tick = wanted
            .fold((width - EDGE) / ticks, f64::max)
            .min(WIDTH_MAX.max(width) / ticks)
            .clamp(TICK.0, TICK.1);
        BoardChart { tick, size: (width.max(EDGE + tick * ticks), LANE * board.clients.len() as f64) }
    }

    /// Returns how many characters fit in a bar that is `width` px wide.
    pub fn room(width: f64) -> usize {
        ((width - 8.0) / LETTER).max(1.0) as usize
    }

    /// Returns a bar's left edge, top edge and width, in px. If an operation never got a reply, its bar
    /// extends to the same client's next operation.
    pub fn bar(&self, board: &Board, place: usize) -> (f64, f64, f64) {
        let bar = &board.bars[place];
        let top = LANE * bar.client as f64 + (LANE - BAR) / 2.0 + 4.0;
        let next = || {
            let next = board.bars.iter().filter(|next| next.client == bar.client && next.from > bar.from);
            next.map(|next| self.x(f64::from(next.from))).fold(self.size.0, f64::min)
        };
        let left = self.x(f64::from(bar.from));
        (left, top, bar.to.map_or_else(next, |to| self.x(f64::from(to))) - left - 2.0)
    }

    /// Converts a tick to an x coordinate in px.
    pub fn x(&self, tick: f64) -> f64 {
        EDGE + tick * self.tick
    }

    /// Converts an x coordinate in px to a tick.
    pub fn tick_at(&self, x: f64) -> f64 {
        ((x - EDGE) / self.tick).max(0.0)
    }

    /// Returns the index of the lane at `y` px.
    pub fn lane_at(&self, board: &Board, y: f64) -> usize {
        ((y / LANE).max(0.0) as usize).min(board.clients.len().saturating_sub(1))
    }

    /// Hit-tests a point given in px. A bar's ends can be grabbed from up to `reach` px outside the bar.
    pub fn hit(&self, board: &Board, (x, y): (f64, f64), reach: f64) -> Hit {
        let inside = |place: &usize| {
            let (left, top, width) = self.bar(board, *place);
            left - reach <= x && x <= left + width + reach && top - 6.0 <= y && y <= top + BAR + 6.0
        };
        let Some(place) = (0..board.bars.len()).rev().find(inside) else {
            return Hit::Lane(self.lane_at(board, y));
        };
        let (left, _, width) = self.bar(board, place);
        let grip = (GRIP + reach).min(width / 4.0 + reach);
        match () {
            () if x < left + grip - reach => Hit::End(place, false),
            () if x > left + width - grip + reach => Hit::End(place, true),
            () => Hit::Bar(place),
        }
    }
}

/// Returns the tick at which each entry of `order` takes effect. If `in_time` is set, the ticks are
/// consistent with `order` and each lies within its bar. Otherwise, each tick is the midpoint of its bar.
pub fn effects(board: &Board, order: &[Spot], in_time: bool) -> Vec<f64> {
    let bars = || order.iter().map(|spot| &board.bars[spot.bar]);
    if !in_time {
        return bars().map(|bar| f64::from(bar.from + bar.end()) / 2.0).collect();
    }
    let end = |to: Option<u32>| to.map_or(Micros::MAX, u64::from);
    effect_times(&bars().map(|bar| (u64::from(bar.from), end(bar.to))).collect::<Vec<_>>())
}

#[cfg(test)]
mod tests {
    use super::*;
    use netsplit_checkers::consistency_board::read;

    #[test]
    fn hit_testing_finds_a_bar_its_ends_or_its_lane() {
        let board = read("a:0-4:x=1;b:2-8:x?1").expect("a board");
        let chart = BoardChart::of(&board, 640.0);
        let (left, top, width) = chart.bar(&board, 1);
        let hit = |x, y| chart.hit(&board, (x, y), 4.0);
        assert_eq!(hit(left + width / 2.0, top + 5.0), Hit::Bar(1));
        assert_eq!(hit(left - 3.0, top + 5.0), Hit::End(1, false));
        assert_eq!(hit(left + width + 3.0, top + 5.0), Hit::End(1, true));
        assert_eq!(hit(left + width + 30.0, top + 5.0), Hit::Lane(1));
        assert_eq!(chart.tick_at(left), 2.0);
    }
}
