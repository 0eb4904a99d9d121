//! The *Clients* panel, which draws each operation and its result as a bar on a timeline, and shows whether
//! the history is linearizable.

use super::PanelProps;
use super::checks::status_symbol_and_css_class;
use crate::platform;
use netsplit_checkers::clients::whole_history;
use netsplit_checkers::consistency_board;
use netsplit_draw::class::class;
use netsplit_draw::clients::bars::{
    HEAD, HistoryChart, LinearizationPoint, PlacedBar, SHOWN_MAX, answer_text, call_text, chart, orders,
    short_call_text,
};
use netsplit_draw::clients::verdict::{
    JUDGED_MAX, Judgement, WeakerVerdict, fingerprint, in_words, judgement_of_run,
};
use netsplit_draw::describe::name;
use netsplit_draw::numbers::tick_step;
use netsplit_draw::numbers::{capital, px, seconds};
use netsplit_draw::stage::primitives::geometry::path;
use netsplit_engine::controls::{Msg, PlayerHandle};
use netsplit_engine::moment::NodeNames;
use netsplit_sim::{Operation, Outcome, PropertyStatus, SharedVec, When};
use netsplit_text::{t, tn, tr};
use web_sys::Element;
use yew::prelude::*;

/// The minimum width of the chart, in pixels. This is what remains of a 348 px panel after subtracting the
/// margins and the column of client names.
const WIDTH: f64 = 284.0;
const NAME_COLUMN_PX: f64 = 28.0;
/// The width of one character in a bar's label.
const LETTER_PX: f64 = 7.2;
/// The name of the property that a lab declares if it guarantees linearizability.
const LINEARIZABILITY: &str = "Linearizability";
/// The space reserved to the right of the current time, so that the labels of the last bars fit.
const TAIL_PX: f64 = 90.0;

/// Shows the operations of all clients as a chart and as a table.
#[component]
pub fn ClientOperationsPanel(props: &PanelProps) -> Html {
    let player = props.player.get();
    let history = &with_titles(player.world().client_operations(), player.names());
    let names = player.node_titles();
    let now = player.current_instant().at;
    let scroll = use_node_ref();
    {
        let scroll = scroll.clone();
        use_effect_with(history.len(), move |_| {
            if let Some(scroll) = scroll.cast::<Element>() {
                scroll.set_scroll_left(scroll.scroll_width());
            }
        });
    }

    let model = player.lab().about.judged;
    let judged = use_memo((fingerprint(history), model.is_some()), |_| {
        model.and_then(|model| judgement_of_run(player.world(), model))
    });
    if history.is_empty() {
        return html! { <section class="sect"><p class="empty">{ t!("No client has sent a request yet.") }</p></section> };
    }

    let chart = chart(history, now, WIDTH - TAIL_PX);
    let judged = judged.as_ref().as_ref();
    let marks = Marks::of(judged);
    let client = |node| name(names, node).to_owned();
    let words = judged.map(|judged| (judged.verdict.standing, in_words(&judged.verdict, history, client)));
    let promised =
        player.world().verdicts().iter().any(|verdict| verdict.property.label.id() == LINEARIZABILITY);
    let open = history.iter().filter(|operation| operation.ended.is_none()).count();
    let all = history.len();
    html! {
        <section class="sect" aria-label={t!("Clients")}>
            <div class="ops-head">
                <h3>{ tn!(all as u64, "{n} operation, {open} pending", "{n} operations, {open} pending", open) }</h3>
                if model.is_some() && !platform::saved_file::is_open() { { open_board_button(&props.player) } }
            </div>
            if model.is_some() { { headline(words, all, promised) } }
            <div class="ops-row">
                { lane_names(&chart, names) }
                <div class="ops" ref={scroll} tabindex="0" role="group" aria-label={t!("Operations over time. The table below has the details.")}>
                    { picture(&chart, history, &marks, &props.dispatch) }
                </div>
            </div>
            { table(history, names, model.is_some().then_some(&marks), &props.dispatch) }
            if let Some(judged) = judged { { weaker(judged) } }
        </section>
    }
}

/// Returns the history with each node that a lookup has found under the name that it has on the stage.
fn with_titles(history: &SharedVec<Operation>, names: NodeNames) -> SharedVec<Operation> {
    let mut titled = history.clone();
    for number in history.len().saturating_sub(SHOWN_MAX)..history.len() {
        if history.get(number).is_some_and(|operation| operation.f == Operation::LOOKUP)
            && let Some(Operation { ended: Some((_, Outcome::Ok(Some(node)))), .. }) = titled.get_mut(number)
        {
            *node = names.with_titles(node);
        }
    }
    titled
}

/// Renders a button that opens the history on the consistency board. There, the reader can edit the history
/// and see which models allow it.
fn open_board_button(player: &PlayerHandle) -> Html {
    let player = player.clone();
    let onclick = Callback::from(move |_: MouseEvent| {
        let player = player.get();
        let (history, mut names) = whole_history(player.world());
        let titles = player.node_titles();
        names[..titles.len()].clone_from_slice(titles);
        if let Ok(board) = consistency_board::of_run(&history, &names) {
            platform::go(&format!("#/board?bars={}", consistency_board::write(&board)));
        }
    });
    html! { <button class="btn" {onclick}>{ t!("Open the board") }</button> }
}

/// The linearizability checker's results for each operation.
struct Marks {
    /// Each operation's linearization point: its time in µs, and its 1-based rank among the operations on the
    /// same key.
    points: Vec<Option<(f64, usize)>>,
    /// The indices of the operations that don't fit anywhere in the linearization.
    unplaced: Vec<u32>,
}

impl Marks {
    fn of(judged: Option<&Judgement>) -> Self {
        let Some(Judgement { verdict, places, .. }) = judged else {
            return Marks { points: Vec::new(), unplaced: Vec::new() };
        };
        let points = verdict.points.iter().zip(places).map(|(point, place)| point.zip(*place));
        Marks { points: points.collect(), unplaced: verdict.unplaced.clone() }
    }

    fn point(&self, number: usize) -> Option<(f64, usize)> {
        self.points.get(number).copied().flatten()
    }

    fn is_unplaced(&self, number: usize) -> bool {
        self.unplaced.contains(&(number as u32))
    }
}

/// Renders the verdict as a sentence. For a violation, adds a note if the lab never promised linearizability.
fn headline(words: Option<(PropertyStatus, String)>, all: usize, promised: bool) -> Html {
    let (standing, words) = words.unwrap_or_else(|| {
        let most = JUDGED_MAX;
        let why = tn!(
            all as u64,
            "This run has {all} operation, too many to check here (the limit is {most}).",
            "This run has {all} operations, too many to check here (the limit is {most}).",
            all,
            most
        );
        (PropertyStatus::Unknown, why)
    });
    let more = match (promised, standing) {
        (true, PropertyStatus::Unknown) => Some(t!("See the “Break it” tab.")),
        (false, PropertyStatus::Violated) => Some(t!("Linearizability isn't promised here.")),
        _ => None,
    };
    let (mark, class) = status_symbol_and_css_class(standing);
    html! {
        <p class="judged" data-check={LINEARIZABILITY} data-verdict={standing.as_str()}>
            <span class={class!("sign", class)} aria-hidden="true">{ mark }</span><span>{ words }{ for more.map(|more| format!(" {more}")) }</span>
        </p>
    }
}

/// Lists the weaker consistency guarantees and the status of each.
fn weaker(judged: &Judgement) -> Html {
    let item = |WeakerVerdict { name, about, status: standing, why }: &WeakerVerdict| {
        let (mark, class) = status_symbol_and_css_class(*standing);
        html! {
            <li key={*name} class="law" data-check={*name} data-verdict={standing.as_str()}>
                <div class="inv"><span class={class} aria-hidden="true">{ mark }</span>
                    <b>{ capital(tr(name)) }</b><span class={class!("verdict", class)}>{ tr(standing.as_str()) }</span></div>
                <p class="statement">{ tr(about) }{ for why.iter().map(|why| html! { <>{ " " }{ why }</> }) }</p>
            </li>
        }
    };
    html! {
        <>
            <h3 class="weaker">{ t!("Weaker guarantees") }</h3>
            <ul class="checks">{ for judged.weaker.iter().map(item) }</ul>
        </>
    }
}

/// Returns a click handler that seeks to the instant at which `operation` was invoked.
fn seek(operation: &Operation, dispatch: &Callback<Msg>) -> Callback<MouseEvent> {
    let when = When { at: operation.invoked, events: operation.began_in() };
    dispatch.reform(move |_: MouseEvent| Msg::Seek(when))
}

/// Draws the client names, which stay in place while the bars scroll.
fn lane_names(chart: &HistoryChart, names: &[String]) -> Html {
    html! {
        <svg width={px(NAME_COLUMN_PX)} height={px(chart.size.1 + 18.0)} aria-hidden="true">
            { for chart.clients.iter().map(|(client, top)| html! {
                <text key={client.0.to_string()} class="ops-client" x="0" y={px(top + HEAD + 14.0)}>{ name(names, *client) }</text>
            }) }
        </svg>
    }
}

fn picture(
    chart: &HistoryChart,
    history: &SharedVec<Operation>,
    marks: &Marks,
    dispatch: &Callback<Msg>,
) -> Html {
    let width = chart.size.0 + TAIL_PX;
    let height = chart.size.1 + 18.0;
    let bar = |bar: &PlacedBar| {
        let onclick = seek(history.get(bar.number)?, dispatch);
        let unplaced = marks.is_unplaced(bar.number);
        Some(bar_view(bar, width, history.get(bar.number)?, unplaced, onclick))
    };
    let orders = orders(chart, history, |number| marks.point(number).map(|(at, _)| at));
    html! {
        <svg width={px(width)} height={px(height)} aria-hidden="true">
            <defs>
                <pattern id="ops-open" class="ops-open" width="6" height="6" patternUnits="userSpaceOnUse">
                    <rect width="6" height="6" /><path d="M0 6L6 0" />
                </pattern>
            </defs>
            { ticks(chart, height) }
            <path class="ops-now" d={format!("M{} 0V{}", px(chart.size.0), px(height - 16.0))} />
            <g>{ for chart.bars.iter().filter_map(bar) }</g>
            <g>{ for orders.iter().map(|order| order_line(order, marks)) }</g>
        </svg>
    }
}

/// Draws the linearization points for one key, with a line that connects them in order.
fn order_line(order: &[LinearizationPoint], marks: &Marks) -> Html {
    let line = path(&order.iter().map(|(_, at)| *at).collect::<Vec<_>>(), false);
    let diamond = |(number, at): &LinearizationPoint| {
        let place = marks.point(*number).map_or(0, |(_, place)| place);
        html! {
            <path key={*number} class="op-point" data-point={place.to_string()} d={format!("M{} {}l4.5 4.5-4.5 4.5-4.5-4.5z", px(at.x), px(at.y - 4.5))}>
                <title>{ t!("Linearization point {place} for this key", place) }</title>
            </path>
        }
    };
    html! { <g key={order.first().map_or(0, |(number, ..)| *number)}><path class="op-order" d={line} />{ for order.iter().map(diamond) }</g> }
}

fn ticks(chart: &HistoryChart, height: f64) -> Html {
    let HistoryChart { start, scale, .. } = *chart;
    let step = tick_step(scale);
    let until = start + (chart.size.0 / scale) as u64;
    let ticks = (start.div_ceil(step)..=until / step).map(|i| {
        let x = px((i * step - start) as f64 * scale);
        html! {
            <g key={i.to_string()}>
                <path class="st-tick" d={format!("M{x} 0V{}", px(height - 16.0))} />
                <text class="st-time" x={x} y={px(height - 3.0)}>{ netsplit_sim::FormattedMs(i * step).to_string() }</text>
            </g>
        }
    });
    html! { <g>{ for ticks }</g> }
}

fn outcome_class(operation: &Operation) -> &'static str {
    match &operation.ended {
        None => "open",
        Some((_, Outcome::Ok(_))) => "done",
        Some((_, Outcome::Fail(_))) => "failed",
        Some((_, Outcome::Unknown)) => "unknown",
    }
}

/// Returns two labels for a bar: the full request and reply, and a short form for when space is tight.
fn bar_labels(operation: &Operation, unplaced: bool) -> [String; 2] {
    let (before, after) = match &operation.ended {
        _ if unplaced => ("✖ ", String::new()),
        Some((_, Outcome::Fail(_))) => ("", " ✖".to_owned()),
        Some((_, Outcome::Unknown)) => ("", " ?".to_owned()),
        Some((_, Outcome::Ok(_))) | None => ("", String::new()),
    };
    let answer = match &operation.ended {
        Some((_, Outcome::Ok(Some(_)))) => format!(" {}", answer_text(operation)),
        _ => String::new(),
    };
    [call_text(operation) + &answer, short_call_text(operation)].map(|text| format!("{before}{text}{after}"))
}

fn bar_view(
    bar: &PlacedBar,
    edge: f64,
    operation: &Operation,
    unplaced: bool,
    onclick: Callback<MouseEvent>,
) -> Html {
    let PlacedBar { left: x, top: y, width, .. } = *bar;
    let room = bar.room.min(edge - x - width);
    let place = |text: String| {
        let length = text.chars().count() as f64 * LETTER_PX + 8.0;
        let at = if length <= width { x + 4.0 } else { x + width + 4.0 };
        (length <= width.max(room)).then_some((at, text))
    };
    let text = bar_labels(operation, unplaced).into_iter().find_map(place);
    let open = operation.ended.is_none().then_some("url(#ops-open)");
    html! {
        <g key={bar.number} class={class!("op", outcome_class(operation), unplaced.then_some("unplaced"))} data-operation={bar.number.to_string()}
            data-unplaced={unplaced.to_string()} {onclick}>
            <title>{ t!("{asked}: {answered}", asked = call_text(operation), answered = answer_text(operation)) }</title>
            <rect x={px(x)} y={px(y)} width={px(width)} height="20" rx="4" fill={open} />
            if let Some((at, text)) = text {
                <text x={px(at)} y={px(y + 14.5)}>{ text }</text>
            }
        </g>
    }
}

/// Formats an operation's linearization point for the table.
fn effect(number: usize, marks: &Marks) -> String {
    match marks.point(number) {
        _ if marks.is_unplaced(number) => t!("fits nowhere").to_owned(),
        Some((at, _)) => seconds(at as u64),
        None => "–".to_owned(),
    }
}

fn table(
    history: &SharedVec<Operation>,
    names: &[String],
    marks: Option<&Marks>,
    dispatch: &Callback<Msg>,
) -> Html {
    let first = history.len().saturating_sub(SHOWN_MAX);
    let row = |(number, operation): (usize, &Operation)| {
        let ended = operation.ended.as_ref().map_or_else(|| "–".to_owned(), |(at, _)| seconds(*at));
        html! {
            <tr key={number}>
                <th scope="row">{ name(names, operation.client) }</th>
                <td><button type="button" class="textlink" onclick={seek(operation, dispatch)}>{ call_text(operation) }</button></td>
                <td class="num">{ seconds(operation.invoked) }</td><td class="num">{ ended }</td>
                <td class={outcome_class(operation)}>{ answer_text(operation) }</td>
                if let Some(marks) = marks {
                    <td class={class!("num", marks.is_unplaced(number).then_some("bad"))}>{ effect(number, marks) }</td>
                }
            </tr>
        }
    };
    let mut rows: Vec<Html> = (first..).zip(history.iter_from(first)).map(row).collect();
    rows.reverse();
    html! {
        <div class="scroll-x" tabindex="0" role="group" aria-label={t!("Table of operations")}>
            <table class="ledger">
                <thead><tr><th scope="col">{ t!("Client") }</th><th scope="col">{ t!("Request") }</th><th scope="col">{ t!("Start (s)") }</th>
                    <th scope="col">{ t!("End (s)") }</th><th scope="col">{ t!("Reply") }</th>
                    if marks.is_some() { <th scope="col">{ t!("Effect (s)") }</th> }</tr></thead>
                <tbody>{ for rows }</tbody>
            </table>
        </div>
    }
}
