//! Charts of measurements: distributions as step curves, proportions as points with confidence intervals, and
//! published results as dashed lines. This module only draws the data and doesn't interpret it.

mod scale;
mod view;

pub use view::{chart, swatch};

#[derive(Clone, Debug, PartialEq)]
pub struct Axis {
    /// The axis title, including the unit, such as `Time without a leader, ms`.
    pub title: String,
    /// The lowest value that is drawn.
    pub low: f64,
    /// The highest value that is drawn.
    pub high: f64,
}

/// A measured point and its confidence interval.
#[derive(Clone, Copy, Debug, PartialEq)]
pub struct Point {
    pub x: f64,
    pub y: f64,
    pub low: f64,
    pub high: f64,
}

#[derive(Clone, Debug, PartialEq)]
pub enum Shape {
    /// A cumulative distribution, as ascending (x, percentage) pairs. Its marker is drawn at the median.
    Steps(Vec<(f64, f64)>),
    /// A point with its confidence interval.
    Point(Point),
    /// A curve with a marker at its end.
    Curve(Vec<(f64, f64)>),
    /// A labelled position on the x axis.
    Place(f64),
    /// A line from published results.
    Line(Vec<(f64, f64)>),
    /// A published point, drawn as a hollow marker.
    Known(f64, f64),
    /// A published median, drawn as a hollow marker at 50%. The flag is set if the true median is greater
    /// than this value.
    Median(f64, bool),
    /// A published mean, drawn as a full-height vertical line.
    Mean(f64),
}

/// A series or annotation in a chart.
#[derive(Clone, Debug, PartialEq)]
pub struct Item {
    /// The index of the item's colour and marker. Related items share an index.
    pub look: usize,
    /// The item's name, shown as a tooltip.
    pub name: String,
    pub shape: Shape,
}

#[derive(Clone, Debug, PartialEq)]
pub struct Chart {
    pub x: Axis,
    pub y: Axis,
    /// The items, in back-to-front order.
    pub items: Vec<Item>,
}
