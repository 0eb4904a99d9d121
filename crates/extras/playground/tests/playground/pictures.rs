//! Checks the cards, figures and message contents that a program describes.

use super::{lab, run};
use netsplit_draw::stage::primitives::geometry::Insets;
use netsplit_playground::{Mistake, Program};
use netsplit_sim::{CellState, Figure, Icon, Part, PayloadContent, Picture, Row, Settings, Votes};

const EVERY_PART: &str = include_str!("every-part.js");

fn picture(source: &str, ms: u64) -> Picture {
    run(source, ms).picture().expect("the program describes a picture")
}

fn hint(source: &str) -> Option<&'static Mistake> {
    Program::of(lab(source)).and_then(Program::picture_mistake)
}

#[test]
fn a_look_fills_its_card() {
    let picture = picture(EVERY_PART, 200);
    assert_eq!(hint(EVERY_PART), None);
    let [a, b, d, c] = &picture.cards[..] else { panic!("there are four nodes") };
    let Part::Log(log) = &a.parts[0] else { panic!("the log comes first") };
    let cells: Vec<_> = log.cells.iter().map(|cell| (cell.text.as_str(), cell.state)).collect();
    assert_eq!(cells, [("x=1", CellState::Solid), ("x=2", CellState::Pending)]);
    assert_eq!(a.parts[1], Part::Row(Row::new("entries", "2")));
    let votes = Votes::new("votes: 2".to_owned(), 2, 1, 5, 3);
    assert_eq!(votes.label, "votes: 2, needs 3");
    assert_eq!(a.footer, Some(Part::Tally(votes)));
    assert_eq!((b.icon, b.status.as_str(), b.timeout.is_some()), (Icon::Database, "in sync", true));
    assert_eq!(d.queue.as_ref().map(|queue| queue.arrivals.len()), Some(2));
    let [
        Part::Value(..),
        Part::Note(_),
        Part::Gauge(gauge),
        Part::ClockFace(Some(dial)),
        Part::Pieces(_),
        ..,
    ] = &d.parts[..]
    else {
        panic!("the parts are in the order in which they were written: {:?}", d.parts)
    };
    assert_eq!((gauge.filled, dial.reading_at(200_000)), (750, 320_000));
    assert!(matches!(&d.parts[5], Part::VectorClock { entries, .. } if *entries == [2, 0, 7, 0]));
    assert!(c.bubble.as_ref().is_some_and(|bubble| bubble.is_bad));
    assert_eq!(picture.groups.len(), 2);
    assert!(matches!(&picture.figures[..], [Figure::Note(_), Figure::Plot(_)]));
    let carried = &picture.payloads[0].1.content;
    assert!(matches!(carried, PayloadContent::Cells(cells) if cells[0].index == Some(2)), "{carried:?}");
}

#[test]
fn cards_have_their_parts_before_the_nodes_have_booted() {
    let shape = |picture: Picture| {
        let cards = picture.cards.iter().map(|card| (card.width, card.parts.len(), card.footer.is_some()));
        (cards.collect::<Vec<_>>(), picture.arrangements.clone())
    };
    let unbooted = lab(EVERY_PART).build(&Settings::new(), 1).expect("the default settings are valid");
    assert_eq!(unbooted.picture().map(shape), Some(shape(picture(EVERY_PART, 500))));
}

#[test]
fn a_chart_spans_its_points_and_names_its_scale() {
    let source = "export const nodes = 1;
        export const figure = () => ({ chart: { x: 'ms', y: 'requests', curves: { sent: [[5, 0], [10, 3]] } } });";
    let [Figure::Plot(plot)] = &picture(source, 10).figures[..] else { panic!("a chart is a plot") };
    assert_eq!(plot.x, netsplit_sim::PlotAxis::Range { name: "10 ms".to_owned(), start: 5.0, end: 10.0 });
    assert_eq!((plot.title.as_str(), plot.levels[0].1.text.as_str()), ("requests", "3"));
}

#[test]
fn a_bus_runs_between_two_rows_of_cards() {
    use netsplit_draw::stage::arrange::{LayoutRequest, Viewport};
    let picture = picture("export const nodes = 4; export const figure = () => ({ bus: true });", 10);
    let viewport = Viewport { size: (800.0, 500.0), insets: Insets::both(0.0), big: false };
    let layout = LayoutRequest::new(&picture, viewport, &[]).arrange();
    let bus = layout.figure(0).expect("the bus is on the stage");
    let is_above: Vec<bool> = layout.spots.iter().map(|spot| spot.middle().y < bus.middle().y).collect();
    assert_eq!(is_above, [true, true, false, false]);
}

#[test]
fn a_look_without_parts_keeps_simple_cards() {
    for look in ["() => ({ role: 'leader', badge: 1 })", "(node) => node", "(node) => ({ ...node })"] {
        let source = format!(
            "export const nodes = 1; export const look = {look};
             export function start(node) {{ node.log = [1]; node.count = 0; }}"
        );
        let card = &picture(&source, 10).cards[0];
        assert!(card.parts.is_empty() && matches!(card.footer, Some(Part::Tags { .. })), "{look}: {card:?}");
    }
}

#[test]
fn simple_cards_show_badges_below_them_and_are_joined_by_lines() {
    let picture = picture("export const nodes = 3; export const look = () => ({ badge: ['a', 0] });", 10);
    let Some(Part::Tags { tags, .. }) = &picture.cards[2].footer else { panic!("the badges are missing") };
    assert_eq!(tags.iter().map(|tag| tag.text.as_str()).collect::<Vec<_>>(), ["a", "0"]);
    assert_eq!(picture.links.len(), 3);
}

#[test]
fn a_mistake_in_the_picture_is_a_hint_and_the_run_goes_on() {
    for (code, words) in [
        ("look = () => ({ logs: [] })", "doesn't know the field `look.logs`"),
        ("look = () => ({ log: 5 })", "can't draw `5` as `look.log`"),
        ("look = () => ({ tally: { yes: 9, of: 5 } })", "`look.tally.yes` is `9`"),
        ("look = () => ({ tally: { of: 1e300 } })", "a whole number from 0 to 1000"),
        ("look = () => ({ icon: 'cat' })", "one of these: none, server"),
        ("look = () => ({ dial: NaN })", "as `look.dial`"),
        ("look = () => ({ bubble: 'hello' })", "Use `note` instead"),
        ("look = () => ({ note: 'x'.repeat(100001) })", "more than 100 KB"),
        ("figure = () => ({ blocks: [{}] })", "as `figure.blocks[0]`"),
        ("figure = () => { for (;;); }", "ran for too long"),
        (
            "figure = () => ({ links: [['n1', 'n9']] })",
            "`figure.links[0][1]` is `n9`, but it must be one of these: n1",
        ),
        (
            "figure = () => ({ bus: true, spaceTime: true })",
            "can't show both `figure.bus` and `figure.spaceTime`",
        ),
        ("figure = () => ({ history: [{ node: 'n1', from: 0 }] })", "`n1` has no lane"),
        (
            "figure = () => ({ spans: [{ node: 'n1', from: 5, until: 2 }] })",
            "`figure.spans[0].until` must be greater",
        ),
        ("figure = () => ({ ring: { size: 8, nodes: { n1: 8 } } })", "a whole number from 0 to 7"),
        ("figure = () => ({ groups: { Rack: {} } })", "no group for `figure.groups.Rack`"),
        (
            "figure = () => ({ cards: { file: { dial: 5 } } })",
            "doesn't know the field `figure.cards.file.dial`",
        ),
        ("look = () => ({ ring: {} })", "doesn't know the field `look.ring`"),
        ("carries = {}", "`carries` must be a function"),
    ] {
        let source = format!("export const nodes = 1;\nexport const {code};");
        let world = run(&source, 10);
        _ = world.picture();
        assert_eq!(Mistake::halting(&*world), None, "{code}");
        let hint = hint(&source).expect(code);
        assert!(hint.line == 2 && hint.explanation().contains(words), "{code}: {hint}");
    }
}
