//! A table that compares how different replication strategies handle the same network partition. Each row
//! links to the corresponding run.

use crate::page::header::page_header;
use crate::page::widgets::error_text::error_text_view;
use crate::platform;
use netsplit_catalogue::labs;
use netsplit_catalogue::lazy::{Lazy, lazy};
use netsplit_catalogue::partition_comparison::{
    Answer, BEFORE, ONE, PartitionResult, STRATEGIES, Strategy, TWO, WritesOutcome,
};
use netsplit_catalogue::route::{self, Route};
use netsplit_text::{t, tr};
use std::rc::Rc;
use yew::platform::spawn_local;
use yew::prelude::*;

type Draw = fn(u32, &Rc<Route>) -> Html;

pub static SPLIT: Lazy<Draw> =
    lazy!(split: Draw = |key, route| html! { <PartitionComparisonPage {key} {route} /> });

#[derive(Properties, PartialEq)]
pub struct Props {
    route: Rc<Route>,
}

/// The comparison page. Its rows are filled in one by one as their labs load.
pub struct PartitionComparisonPage {
    seed: u64,
    /// Each strategy's result and the URL of its run.
    rows: [Option<(PartitionResult, String)>; STRATEGIES.len()],
    load_error: Option<String>,
}

pub enum Event {
    Loaded,
    Failed(String),
}

impl Component for PartitionComparisonPage {
    type Message = Event;
    type Properties = Props;

    fn create(ctx: &Context<Self>) -> Self {
        platform::set_title(t!("One network partition, eleven ways to handle it · Netsplit"));
        let Route::Split(seed) = *ctx.props().route else { unreachable!("only its own address leads here") };
        let link = ctx.link().clone();
        spawn_local(async move {
            for strategy in &STRATEGIES {
                let loaded = labs::load(strategy.lab).await;
                link.send_message(
                    loaded.map_or_else(|why| Event::Failed(why.to_string()), |()| Event::Loaded),
                );
            }
        });
        PartitionComparisonPage { seed, rows: std::array::from_fn(|_| None), load_error: None }
    }

    fn update(&mut self, _: &Context<Self>, event: Event) -> bool {
        match event {
            Event::Loaded => {
                for (row, strategy) in self.rows.iter_mut().zip(&STRATEGIES).filter(|(row, _)| row.is_none())
                {
                    let address = strategy.scenario(self.seed).map(|scenario| route::address(&scenario));
                    *row = strategy.run(self.seed).zip(address);
                }
            }
            Event::Failed(why) => self.load_error = Some(why),
        }
        true
    }

    fn view(&self, _: &Context<Self>) -> Html {
        let rows = STRATEGIES.iter().zip(&self.rows);
        let busy = self.load_error.is_none() && self.rows.iter().any(Option::is_none);
        html! {
            <div class="catalogue bearing">
                { page_header() }
                <main>
                    <h1>{ t!("One network partition, eleven ways to handle it") }</h1>
                    <p class="lede">
                        { t!("A network partition cuts off one of three servers, together with a client. \
                            Clients on both sides write to the same key. Do they get a reply, and what is \
                            left once the partition has healed? Each row is a run that you can open.") }
                        { " " }{ t!("Before the partition, the key holds “{value}”.", value = BEFORE) }
                    </p>
                    <table class="figures" aria-busy={busy.to_string()}>
                        <thead><tr>{ for heads().iter().map(|head| html! { <th scope="col">{ head }</th> }) }</tr></thead>
                        <tbody>{ for rows.map(|(strategy, result)| row(strategy, result.as_ref())) }</tbody>
                    </table>
                    if let Some(why) = &self.load_error { <p role="alert">{ error_text_view(why) }</p> }
                    <p class="hint">
                        { t!("Linearizability must hold in every run, so the last column also tries other \
                            partitions. For Kafka, a read returns the last record in the log.") }
                    </p>
                    <p class="moral">
                        { t!("No strategy is linearizable and also replies on both sides of the partition. \
                            That's the CAP theorem: during a partition, choose between availability and \
                            consistency.") }
                    </p>
                    <p class="buttons"><a class="btn" href={format!("#/split?seed={}", self.seed.wrapping_add(1))}>{ t!("Repeat with a new seed") }</a></p>
                </main>
            </div>
        }
    }
}

fn heads() -> [String; 6] {
    [
        t!("Strategy").to_owned(),
        t!("No partition").to_owned(),
        t!("“{value}” on the minority side", value = ONE),
        t!("“{value}” on the majority side", value = TWO),
        t!("After healing").to_owned(),
        t!("Linearizable").to_owned(),
    ]
}

fn row(strategy: &'static Strategy, result: Option<&(PartitionResult, String)>) -> Html {
    let lab = labs::cards().find(|card| card.id == strategy.lab).map_or("", |card| tr(card.title));
    let href = result.map(|(_, address)| address.clone());
    let cells =
        result.map_or_else(|| std::array::from_fn(|_| ("", Html::from("…"))), |(result, _)| cells(result));
    let cell = |((class, words), head): ((&'static str, Html), &String)| {
        html! { <td {class} data-head={head.clone()}>{ words }</td> }
    };
    html! {
        <tr data-way={strategy.lab}>
            <th scope="row"><a {href}>{ tr(strategy.name) }</a><small>{ lab }</small></th>
            { for cells.into_iter().zip(&heads()[1..]).map(cell) }
        </tr>
    }
}

/// Returns a row's result cells, each with a CSS class that marks the result as good or bad.
fn cells(result: &PartitionResult) -> [(&'static str, Html); 5] {
    let answer = |answer: Answer| {
        let class = match answer {
            Answer::Done(_) => "good",
            Answer::DoneAfterwards(_) => "late",
            Answer::Refused(_) | Answer::Never => "bad",
        };
        (class, Html::from(answer.words()))
    };
    let left = match result.left {
        WritesOutcome::Lost(_) => "bad",
        WritesOutcome::Versions | WritesOutcome::Merged => "good",
        WritesOutcome::InOrder => "",
    };
    [
        ("", Html::from(result.calm.words())),
        answer(result.alone),
        answer(result.others),
        (left, result.afterwards().into()),
        linearizable(result),
    ]
}

fn linearizable(result: &PartitionResult) -> (&'static str, Html) {
    match &result.counterexample {
        Some(address) => ("bad", html! { <a href={address.clone()}>{ t!("no (see why)") }</a> }),
        None => ("good", t!("no violation found").into()),
    }
}
