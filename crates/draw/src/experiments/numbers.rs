//! Formats an experiment's current results as a table and as CSV.

use crate::chart::Point;
use crate::numbers::{fixed, number, shown, thousands};
use netsplit_kit::experiment::{Kind, Measure, Plan, Possibility, PublishedFigure, Tally, wilson};
use netsplit_text::{fill, marked, msg, t, tr};

/// The maximum number of steps used to draw a distribution.
const STEPS: usize = 160;
/// The z-score of a two-sided 95% confidence interval.
const Z95: f64 = 1.96;

/// The results at one point of an experiment.
#[derive(Clone, Debug, PartialEq)]
pub struct Row {
    pub label: String,
    pub trials: u64,
    /// The table cells that follow the label.
    pub cells: Vec<String>,
    /// The row's CSV fields, at full precision.
    fields: Vec<String>,
    /// The point's position on the axis, in the axis's unit.
    pub x: f64,
    pub drawn: Vec<Drawn>,
}

/// The chart data for one measure at one point.
#[derive(Clone, Debug, PartialEq)]
pub struct Drawn {
    pub published: Option<PublishedFigure>,
    /// If the measure is a time, its cumulative distribution, in per cent.
    pub steps: Vec<(f64, f64)>,
    /// If the measure is a share (in per cent) or a number, its value and confidence interval.
    pub point: Option<Point>,
    /// For `Kind::Ways`, whether the outcome is possible, as far as the trials show.
    pub found: Option<Possibility>,
    /// The value, formatted for display.
    pub said: String,
}

/// Returns the table's column headings, except for the label column.
pub fn head(plan: &Plan) -> Vec<String> {
    let owned = |words: &[&str]| words.iter().map(|word| (*word).to_owned()).collect();
    match plan.measures() {
        [only] if only.kind == Kind::Shares => {
            owned(&[t!("Trials"), t!(column: "Share of trials"), t!("95% interval"), t!("Published")])
        }
        [_] => owned(&[
            t!("Trials"),
            t!("Mean"),
            t!("Median"),
            t!("95th percentile"),
            t!("Timed out"),
            t!("Published"),
        ]),
        several => {
            let each = several.iter().flat_map(|measure| match measure.kind {
                Kind::Times => {
                    let mean = t!("{measure} (mean)", measure = tr(measure.label));
                    vec![mean, t!("99th percentile").to_owned()]
                }
                Kind::Shares | Kind::Numbers(_) | Kind::Ways(_) => vec![tr(measure.label).to_owned()],
            });
            std::iter::once(t!("Trials").to_owned()).chain(each).collect()
        }
    }
}

/// Builds one row per point. `tallies` must be sorted.
pub fn rows(plan: &Plan, tallies: &[Vec<Tally>]) -> Vec<Row> {
    plan.points().iter().zip(tallies).map(|(point, tallies)| row(plan, *point, tallies)).collect()
}

fn row(plan: &Plan, point: i64, tallies: &[Tally]) -> Row {
    let x = value(plan, point);
    let measures = plan.measures();
    let trials = tallies[0].count;
    let mut cells = vec![thousands(trials)];
    let mut fields = vec![trials.to_string()];
    let cells_of = if measures.len() == 1 { details } else { summary };
    let mut chart_data = Vec::new();
    for (index, (measure, tally)) in measures.iter().zip(tallies).enumerate() {
        let drawn = drawn(measure.kind, tally, x, plan.published(point, index));
        cells.extend(cells_of(measure, tally, &drawn));
        fields.extend(csv_fields(measure.kind, tally));
        fields.push(drawn.published.map_or_default(|figure| csv_figure(figure, measure.kind)));
        chart_data.push(drawn);
    }
    Row { label: plan.label(point), trials, cells, fields, x, drawn: chart_data }
}

fn drawn(kind: Kind, tally: &Tally, x: f64, published: Option<PublishedFigure>) -> Drawn {
    let percent = |share: f64| 100.0 * share;
    let steps = if kind == Kind::Times { tally.steps(STEPS) } else { Vec::new() };
    let point = match kind {
        Kind::Times | Kind::Ways(_) => None,
        Kind::Shares => tally.share().zip(wilson(tally.happened, tally.count)).map(|(share, ci)| Point {
            x,
            y: percent(share),
            low: percent(ci.low),
            high: percent(ci.high),
        }),
        Kind::Numbers(_) => tally.mean().map(|y| {
            let half = Z95 * tally.error().unwrap_or_default();
            Point { x, y, low: (y - half).max(0.0), high: y + half }
        }),
    };
    let found = match kind {
        Kind::Ways(ways) => tally.possibility(ways),
        _ => None,
    };
    let said = match (kind, found) {
        (_, Some(found)) => tr(found.word()).to_owned(),
        (Kind::Shares, None) => value_text(kind, tally.share()),
        (_, None) => value_text(kind, tally.mean()),
    };
    let steps = steps.into_iter().map(|(x, share)| (x, percent(share))).collect();
    Drawn { published, steps, point, found, said }
}

type Quantity = (String, &'static str);

/// Formats a value in its measure's unit.
fn quantity(kind: Kind, value: f64) -> Quantity {
    match kind {
        Kind::Times => (fixed(value, 1), "ms"),
        Kind::Shares => (fixed(100.0 * value, 2), "%"),
        Kind::Numbers(_) | Kind::Ways(_) => (number(value, 4), kind.unit()),
    }
}

/// Formats a quantity for display, such as `12.3 ms` or `5.14%`.
fn with_unit((number, unit): Quantity) -> String {
    let space = if matches!(unit, "" | "%") { "" } else { " " };
    format!("{}{space}{}", marked(number), tr(unit))
}

fn value_text(kind: Kind, value: Option<f64>) -> String {
    value.map_or_else(|| "–".to_owned(), |value| with_unit(quantity(kind, value)))
}

/// Returns the table cells for an experiment that has only one measure.
fn details(measure: &Measure, tally: &Tally, drawn: &Drawn) -> Vec<String> {
    let kind = measure.kind;
    let published = drawn.published.map_or_else(|| "–".to_owned(), |figure| words(figure, kind));
    if kind == Kind::Shares {
        let interval = wilson(tally.happened, tally.count);
        let interval =
            interval.map(|ci| format!("{}–{}%", shown(100.0 * ci.low, 2), shown(100.0 * ci.high, 2)));
        return vec![drawn.said.clone(), interval.unwrap_or_else(|| "–".to_owned()), published];
    }
    // Trials that timed out aren't included in the mean, so it is only a lower bound.
    let is_lower_bound = tally.never() > 0 && tally.happened > 0;
    let mean = if is_lower_bound { t!("above {value}", value = drawn.said) } else { drawn.said.clone() };
    let [median, p95] = [50, 95].map(|at| value_text(kind, tally.quantile(at)));
    vec![mean, median, p95, thousands(tally.never()), published]
}

/// Returns a measure's table cells for an experiment that has several measures. The published result is shown
/// in brackets.
fn summary(measure: &Measure, tally: &Tally, drawn: &Drawn) -> Vec<String> {
    let published = drawn.published.map(|figure| format!(" ({})", words(figure, measure.kind)));
    let first = format!("{}{}", drawn.said, published.unwrap_or_default());
    match measure.kind {
        Kind::Times => vec![first, value_text(Kind::Times, tally.quantile(99))],
        Kind::Shares | Kind::Numbers(_) | Kind::Ways(_) => vec![first],
    }
}

/// The fields are in the order of [`csv_columns`].
fn csv_fields(kind: Kind, tally: &Tally) -> Vec<String> {
    let full = |value: Option<f64>, places| fixed(value.unwrap_or(f64::NAN), places);
    match kind {
        Kind::Shares => {
            let interval = wilson(tally.happened, tally.count);
            let shares = [tally.share(), interval.map(|ci| ci.low), interval.map(|ci| ci.high)];
            let shares = shares.map(|share| full(share, 6));
            std::iter::once(tally.happened.to_string()).chain(shares).collect()
        }
        Kind::Ways(ways) => {
            let found = tally.possibility(ways).map(Possibility::word);
            vec![tally.happened.to_string(), found.unwrap_or_default().to_owned()]
        }
        Kind::Times | Kind::Numbers(_) => {
            let places = if kind == Kind::Times { 3 } else { 6 };
            let values =
                [tally.mean(), tally.quantile(50), tally.quantile(95)].map(|value| full(value, places));
            std::iter::once(tally.never().to_string()).chain(values).collect()
        }
    }
}

fn csv_columns(kind: Kind) -> &'static [&'static str] {
    match kind {
        Kind::Shares => &["happened", "share", "ci_low", "ci_high", "published"],
        Kind::Ways(_) => &["happened", "found", "published"],
        Kind::Times => &["never", "mean_ms", "median_ms", "p95_ms", "published"],
        Kind::Numbers(_) => &["never", "mean", "median", "p95", "published"],
    }
}

/// Returns a point's position on the axis, in the axis's unit.
pub fn value(plan: &Plan, point: i64) -> f64 {
    let places = plan.axis().unit.decimal_places();
    point as f64 / 10_u64.pow(places) as f64
}

/// Returns a published figure as a template with a `{value}` placeholder, along with the value to fill in.
fn published(figure: PublishedFigure, kind: Kind) -> (&'static str, Quantity) {
    let ms = |time: f64| (number(time, 1), "ms");
    match figure {
        PublishedFigure::Mean(mean) if kind == Kind::Times => (msg!("mean {value}"), ms(mean)),
        PublishedFigure::Mean(mean) => ("{value}", quantity(kind, mean)),
        PublishedFigure::Median(time) => (msg!("median {value}"), ms(time)),
        PublishedFigure::MedianOver(time) => (msg!("median above {value}"), ms(time)),
        PublishedFigure::Share(share) => ("{value}", quantity(Kind::Shares, share)),
        PublishedFigure::Can(possibility) => (possibility.word(), (String::new(), "")),
    }
}

/// Formats a published figure for display, such as `median 287 ms`.
pub fn words(figure: PublishedFigure, kind: Kind) -> String {
    let (text, value) = published(figure, kind);
    fill(tr(text), &[("value", &with_unit(value))])
}

/// The text is never translated.
fn csv_figure(figure: PublishedFigure, kind: Kind) -> String {
    let (text, (number, unit)) = published(figure, kind);
    fill(text, &[("value", &format!("{number} {unit}").trim_end())])
}

/// Formats the table as CSV, with times in ms and shares from 0 to 1.
pub fn csv(plan: &Plan, rows: &[Row]) -> String {
    let mut out = format!("{},trials", plan.axis().key);
    let alone = plan.measures().len() == 1;
    for measure in plan.measures() {
        let prefix = if alone { String::new() } else { format!("{}_", measure.key) };
        for column in csv_columns(measure.kind) {
            out += &format!(",{prefix}{column}");
        }
    }
    out += "\n";
    for (point, row) in plan.points().iter().zip(rows) {
        out += &format!("{},{}\n", plan.axis().format_plain(*point), row.fields.join(","));
    }
    out
}
