//! Tests the tables and charts of the labs' experiments.

use netsplit_catalogue::labs;
use netsplit_draw::chart::Shape;
use netsplit_draw::experiments::numbers::{Row, csv, head, rows};
use netsplit_draw::experiments::picture::picture;
use netsplit_kit::experiment::{Plan, Tally};

/// Returns the results of every experiment before any trials have run. For the first experiment of each
/// shape, also returns the results after two trials per point. Running all the experiments would take
/// too long.
fn measured() -> impl Iterator<Item = (Plan, Vec<Row>)> {
    let mut shapes = Vec::new();
    let plans = labs::all().into_iter().flat_map(|lab| lab.about.experiments).map(Plan::new);
    plans.flat_map(move |plan| {
        let mut shape: Vec<_> = plan.measures().iter().map(|one| std::mem::discriminant(&one.kind)).collect();
        shape.dedup();
        let some = (!shapes.contains(&shape)).then(|| 2 * plan.points().len() as u64);
        shapes.push(shape);
        [0].into_iter().chain(some).map(move |trials| {
            let mut tallies = plan.tallies();
            (0..trials).for_each(|number| plan.add(number, &mut tallies));
            tallies.iter_mut().flatten().for_each(Tally::sort);
            (plan.clone(), rows(&plan, &tallies))
        })
    })
}

/// Tables and charts share one test, because running the trials is the slow part.
#[test]
fn tables_have_every_column_and_charts_stay_within_their_axes() {
    for (plan, rows) in measured() {
        has_as_many_cells_as_heads(&plan, &rows);
        let charts = if plan.is_table() { 0 } else { plan.measures().len() };
        (0..charts).for_each(|place| shows_everything(&plan, &rows, place));
    }
}

fn has_as_many_cells_as_heads(plan: &Plan, rows: &[Row]) {
    let id = plan.experiment.about.id;
    assert!(rows.iter().all(|row| row.cells.len() == head(plan).len()), "{id}");
    let csv = csv(plan, rows);
    let columns: Vec<usize> = csv.lines().map(|line| line.split(',').count()).collect();
    assert_eq!(columns.len(), 1 + plan.points().len(), "{csv}");
    assert!(columns.iter().all(|count| *count == columns[0]), "{csv}");
}

fn shows_everything(plan: &Plan, rows: &[Row], place: usize) {
    let chart = picture(plan, rows, place);
    let x = &chart.x;
    let y = &chart.y;
    let seen = |(at, up): (f64, f64)| (x.low..=x.high).contains(&at) && (y.low..=y.high).contains(&up);
    let id = plan.experiment.about.id;
    assert!(x.high.is_finite() && y.high >= y.low, "{id}: {x:?} {y:?}");
    let measured = rows.iter().any(|row| row.drawn[place].said != "–");
    assert!(!measured || !chart.items.is_empty(), "{id}: nothing is drawn");
    for item in &chart.items {
        let within = match &item.shape {
            Shape::Steps(points) | Shape::Line(points) | Shape::Curve(points) => {
                points.iter().copied().all(seen)
            }
            Shape::Point(point) => seen((point.x, point.low)) && seen((point.x, point.high)),
            Shape::Known(at, up) => seen((*at, *up)),
            Shape::Median(at, _) | Shape::Mean(at) | Shape::Place(at) => seen((*at, 50.0)),
        };
        assert!(within, "{id}: {} is outside of {x:?} {y:?}", item.name);
    }
}
