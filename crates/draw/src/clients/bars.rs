//! Computes the layout of the bars that show client operations.

use crate::stage::primitives::geometry::Point;
use netsplit_sim::{Micros, NodeId, NodeSet, Operation, Outcome, SharedVec, float_sort_key, sorted_indices};
use netsplit_text::{t, tr, tr_as};

pub const SHOWN_MAX: usize = 60;
const MEDIAN_BAR_PX: f64 = 24.0;
/// The chart grows up to this width to make room for its bars.
const CHART_PX_MAX: f64 = 6_000.0;
/// The height of a row, including the space around its bar, in px.
pub const ROW: f64 = 26.0;
/// The height of a client's heading, in px.
pub const HEAD: f64 = 6.0;

#[derive(Clone, Debug, PartialEq)]
pub struct PlacedBar {
    /// The operation's index in the history.
    pub number: usize,
    /// The bar's left edge, top edge and width, in px.
    pub left: f64,
    pub top: f64,
    pub width: f64,
    /// The gap to the next bar in the same row, in px.
    pub room: f64,
}

#[derive(Clone, Debug, Default, PartialEq)]
pub struct HistoryChart {
    pub bars: Vec<PlacedBar>,
    /// Each client, paired with the y coordinate of the top of its section, in px.
    pub clients: Vec<(NodeId, f64)>,
    /// Width and height, in px.
    pub size: (f64, f64),
    /// The time at the left edge.
    pub start: Micros,
    /// Pixels per µs.
    pub scale: f64,
}

/// Lays out the most recent operations up to `now`, in a chart at least `width` px wide.
pub fn chart(history: &SharedVec<Operation>, now: Micros, width: f64) -> HistoryChart {
    let first = history.len().saturating_sub(SHOWN_MAX);
    let shown: Vec<(usize, &Operation)> = (first..).zip(history.iter_from(first)).collect();
    let Some(start) = shown.iter().map(|(_, operation)| operation.invoked).min() else {
        return HistoryChart::default();
    };
    let span = now.saturating_sub(start).max(1) as f64;
    let end = |operation: &Operation| operation.ended.as_ref().map_or(now, |(at, _)| *at);
    let lengths: Vec<Micros> =
        shown.iter().map(|(_, operation)| end(operation).saturating_sub(operation.invoked).max(1)).collect();
    let median = lengths[sorted_indices(lengths.iter().copied())[lengths.len() / 2]];
    let scale = (width / span).max((MEDIAN_BAR_PX / median as f64).min(CHART_PX_MAX / span));
    let x = |at: Micros| at.saturating_sub(start) as f64 * scale;

    let clients: NodeSet = shown.iter().map(|(_, operation)| operation.client).collect();
    let mut chart = HistoryChart { start, scale, ..HistoryChart::default() };
    let mut top = 0.0;
    for client in clients.iter() {
        chart.clients.push((client, top));
        let mut row_ends: Vec<f64> = Vec::new();
        let begin = chart.bars.len();
        for (number, operation) in shown.iter().filter(|(_, operation)| operation.client == client) {
            let left = x(operation.invoked);
            let right = x(end(operation));
            let row = row_ends.iter().position(|end| *end <= left + 0.5).unwrap_or(row_ends.len());
            let y = top + HEAD + row as f64 * ROW;
            let bar_width = (right - left).max(3.0);
            if row == row_ends.len() {
                row_ends.push(0.0);
            }
            row_ends[row] = left + bar_width;
            chart.bars.push(PlacedBar {
                number: *number,
                left,
                top: y,
                width: bar_width,
                room: f64::INFINITY,
            });
        }
        give_room(&mut chart.bars[begin..]);
        top += HEAD + row_ends.len() as f64 * ROW + 6.0;
    }
    chart.size = ((span * scale).max(width), top);
    chart
}

/// Computes the gap between each bar and the next one in its row.
fn give_room(bars: &mut [PlacedBar]) {
    for i in 0..bars.len() {
        let PlacedBar { left, top, width, .. } = bars[i];
        let next = bars[i + 1..].iter().find(|other| (other.top - top).abs() < 0.5);
        bars[i].room = next.map_or(f64::INFINITY, |other| other.left - left - width);
    }
}

/// An operation's index, and the place on its bar at which it takes effect.
pub type LinearizationPoint = (usize, Point);

/// Returns the points for each key, sorted by time. `at` returns the time at which an operation takes effect,
/// in µs.
pub fn orders(
    chart: &HistoryChart,
    history: &SharedVec<Operation>,
    at: impl Fn(usize) -> Option<f64>,
) -> Vec<Vec<LinearizationPoint>> {
    let HistoryChart { start, scale, .. } = *chart;
    let mut keys: Vec<(&str, Vec<LinearizationPoint>)> = Vec::new();
    for bar in &chart.bars {
        let Some((operation, at)) = history.get(bar.number).zip(at(bar.number)) else { continue };
        let PlacedBar { left, top, width, .. } = *bar;
        let x = ((at - start as f64) * scale).max(left).min(left + width);
        let point = (bar.number, Point::new(x, top + 20.0));
        match keys.iter_mut().find(|(key, _)| *key == operation.key) {
            Some((_, points)) => points.push(point),
            None => keys.push((&operation.key, vec![point])),
        }
    }
    keys.iter().map(|(_, points)| left_to_right(points)).collect()
}

fn left_to_right(points: &[LinearizationPoint]) -> Vec<LinearizationPoint> {
    let order = sorted_indices(points.iter().map(|(_, at)| float_sort_key(at.x)));
    order.into_iter().map(|i| points[i]).collect()
}

/// Formats an operation's request, such as `write(x, 5)`.
pub fn call_text(operation: &Operation) -> String {
    match &operation.value {
        value if operation.f == Operation::CAS => {
            let [from, to] = [&operation.expected, value].map(|value| value.as_deref().unwrap_or(t!("null")));
            format!("{}({}, {from}→{to})", operation.f, operation.key)
        }
        Some(value) => format!("{}({}, {value})", operation.f, operation.key),
        None => short_call_text(operation),
    }
}

/// Formats an operation's request without its value, such as `write(x)`.
pub fn short_call_text(operation: &Operation) -> String {
    format!("{}({})", operation.f, operation.key)
}

/// Formats an operation's result, such as `ok` or `→ 5`.
pub fn answer_text(operation: &Operation) -> String {
    match &operation.ended {
        None => t!("open").to_owned(),
        Some((_, Outcome::Ok(None))) => t!("ok").to_owned(),
        Some((_, Outcome::Ok(Some(value)))) => format!("→ {}", tr_as(Some("outcome"), value)),
        Some((_, Outcome::Fail(why))) => t!("failed: {why}", why = tr(why)),
        Some((_, Outcome::Unknown)) => t!("unknown: might have taken effect").to_owned(),
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    fn operation(client: u16, invoked: Micros, ended: Option<Micros>) -> Operation {
        Operation {
            expected: None,
            client: NodeId(client),
            f: "write",
            key: "x".into(),
            value: Some("5".into()),
            invoked,
            ended: ended.map(|at| (at, Outcome::Ok(None))),
            events: (0, 0),
        }
    }

    #[test]
    fn bars_of_one_client_share_a_row_unless_they_overlap() {
        let all = [
            operation(5, 0, Some(100)),
            operation(5, 100, Some(250)),
            operation(5, 200, None),
            operation(6, 50, Some(60)),
        ];
        let chart = chart(&all.into_iter().collect(), 400, 400.0);
        let rows: Vec<f64> = chart.bars.iter().map(|bar| bar.top).collect();
        assert_eq!(rows[..3], [HEAD, HEAD, HEAD + ROW]);
        assert_eq!(chart.clients.len(), 2);
        let open = &chart.bars[2];
        assert!((open.left + open.width - chart.size.0).abs() < 1e-6, "an open one reaches to now");
        assert!(chart.bars[0].room < 1e-6 && chart.bars[1].room.is_infinite());
    }

    #[test]
    fn linearization_points_are_joined_in_order_for_each_key() {
        let mut all = [operation(5, 0, Some(100)), operation(6, 50, Some(200)), operation(6, 200, Some(300))];
        all[1].key = "y".into();
        let history = all.into_iter().collect();
        let chart = chart(&history, 400, 400.0);
        let orders = orders(&chart, &history, |number| Some([80.0, 120.0, 250.0][number]));
        let numbers: Vec<Vec<usize>> =
            orders.iter().map(|order| order.iter().map(|(number, ..)| *number).collect()).collect();
        assert_eq!(numbers, [vec![0, 2], vec![1]]);
    }

    #[test]
    fn operations_are_labelled_as_function_calls() {
        let mut write = operation(0, 0, None);
        assert_eq!((call_text(&write), answer_text(&write)), ("write(x, 5)".into(), "open".into()));
        write.ended = Some((9, Outcome::Ok(Some("7".into()))));
        assert_eq!(answer_text(&write), "→ 7");
    }

    #[test]
    fn an_empty_history_gives_an_empty_chart() {
        assert_eq!(chart(&SharedVec::new(), 10, 300.0), HistoryChart::default());
    }
}
