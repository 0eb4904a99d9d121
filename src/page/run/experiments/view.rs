//! The experiments dialog: the form, the progress bar, the chart and the table of results.

use super::form::{ExperimentFormProps, experiment_form_view};
use super::matrix::outcome_table_view;
use super::run::ExperimentRun;
use crate::page::widgets::error_text::error_text_view;
use crate::page::widgets::markup::element_view;
use crate::page::widgets::memo::memo_view;
use crate::platform::{self, FrameLoop, SizeObserver};
use netsplit_draw::chart::{chart, swatch};
use netsplit_draw::experiments::numbers::{self, Row};
use netsplit_draw::experiments::picture::picture;
use netsplit_draw::numbers::thousands;
use netsplit_engine::lab::Lab;
use netsplit_kit::experiment::{Kind, Measure, Plan};
use netsplit_sim::Param;
use netsplit_text::{t, tn, tr};
use std::rc::Rc;
use web_sys::HtmlSelectElement;
use yew::prelude::*;

#[derive(Properties)]
pub struct Props {
    /// The lab, which has at least one experiment.
    pub lab: &'static Lab,
}

impl PartialEq for Props {
    fn eq(&self, other: &Self) -> bool {
        std::ptr::eq(self.lab, other.lab)
    }
}

pub enum Event {
    /// Selects the experiment with this index.
    Choose {
        experiment: usize,
    },
    /// Sets a parameter from the text in its field.
    Set(&'static Param, String),
    Run,
    Cancel,
    /// Plots the measure with this index.
    Show {
        measure: usize,
    },
    /// An animation frame has elapsed.
    Frame,
    /// The width available to the chart changed. It is measured in pixels.
    Size {
        width: f64,
    },
    /// Copies the table to the clipboard as CSV.
    Copy,
}

pub struct ExperimentsDialog {
    plan: Plan,
    problem: Option<String>,
    /// The index of the plotted measure.
    shown: usize,
    run: Option<ExperimentRun>,
    copied: bool,
    /// Created once, because a new callback on every frame would re-render the form each time.
    to: Callback<Event>,
    width: f64,
    place: NodeRef,
    observer: Option<SizeObserver>,
    frames: Option<FrameLoop>,
}

impl Component for ExperimentsDialog {
    type Message = Event;
    type Properties = Props;

    fn create(ctx: &Context<Self>) -> Self {
        ExperimentsDialog {
            plan: Plan::new(&ctx.props().lab.about.experiments[0]),
            problem: None,
            shown: 0,
            run: None,
            copied: false,
            to: ctx.link().callback(|event| event),
            width: 0.0,
            place: NodeRef::default(),
            observer: None,
            frames: None,
        }
    }

    fn rendered(&mut self, ctx: &Context<Self>, first: bool) {
        if let (true, Some(place)) = (first, self.place.cast::<web_sys::Element>()) {
            let link = ctx.link().clone();
            self.observer =
                SizeObserver::new(&place, move |width, _| link.send_message(Event::Size { width }));
        }
    }

    fn update(&mut self, ctx: &Context<Self>, event: Event) -> bool {
        match event {
            Event::Choose { experiment: place } => {
                if let Some(experiment) = ctx.props().lab.about.experiments.get(place) {
                    self.plan = Plan::new(experiment);
                    self.run = None;
                    self.problem = None;
                    self.shown = 0;
                }
            }
            Event::Set(param, text) => {
                self.problem = self.plan.set(param.key, &text).err().map(|why| format!("{why}."));
            }
            Event::Run => self.begin(ctx),
            Event::Cancel => {
                if let Some(run) = &mut self.run {
                    run.cancel();
                }
            }
            Event::Show { measure } => self.shown = measure,
            Event::Frame => {
                let Some(run) = self.run.as_mut().filter(|run| run.is_running()) else { return false };
                run.run_trials_for_one_frame();
            }
            Event::Size { width } => self.width = width,
            Event::Copy => {
                if let Some(run) = &self.run {
                    platform::copy(&numbers::csv(&run.plan, &run.rows));
                    self.copied = true;
                }
            }
        }
        if self.run.as_ref().is_none_or(|run| !run.is_running()) {
            self.frames = None;
        }
        true
    }

    fn view(&self, ctx: &Context<Self>) -> Html {
        let form_props = ExperimentFormProps {
            all: ctx.props().lab.about.experiments,
            plan: self.plan.clone(),
            running: self.run.as_ref().is_some_and(ExperimentRun::is_running),
            to: self.to.clone(),
        };
        let plan = self.run.as_ref().map_or_else(|| Rc::new(self.plan.clone()), |run| run.plan.clone());
        let rows = self.run.as_ref().map_or_else(Rc::default, |run| run.rows.clone());
        let seen = Seen { plan, rows, shown: self.shown, width: self.width };
        html! {
            <div class="experiments">
                { memo_view(form_props, experiment_form_view) }
                <div class="experiment-result">
                    { self.buttons(ctx) }
                    { self.progress() }
                    { self.chooser() }
                    // Drawing the chart must not resize the element that is observed, so an empty one gives the width.
                    <div class="chart-place"><div ref={self.place.clone()} />{ memo_view(seen.clone(), draw) }</div>
                    { memo_view(seen, table) }
                    { self.copy(ctx) }
                </div>
            </div>
        }
    }
}

impl ExperimentsDialog {
    fn begin(&mut self, ctx: &Context<Self>) {
        self.copied = false;
        if let Err(why) = self.plan.check() {
            self.problem = Some(format!("{why}."));
            return;
        }
        self.problem = None;
        self.run = Some(ExperimentRun::new(self.plan.clone()));
        let link = ctx.link().clone();
        self.frames = Some(FrameLoop::new(move |_| link.send_message(Event::Frame)));
    }

    fn buttons(&self, ctx: &Context<Self>) -> Html {
        let running = self.run.as_ref().is_some_and(ExperimentRun::is_running);
        let ask = |event: fn() -> Event| ctx.link().callback(move |_: MouseEvent| event());
        html! {
            <div class="experiment-buttons">
                <p class="buttons">
                    <button class="btn primary" onclick={ask(|| Event::Run)} disabled={running}>{ t!("Run") }</button>
                    <button class="btn" onclick={ask(|| Event::Cancel)} disabled={!running}>{ t!("Cancel") }</button>
                </p>
                <div role="alert">{ for self.problem.iter().map(|problem| html! { <p class="problem">{ error_text_view(problem) }</p> }) }</div>
            </div>
        }
    }

    fn progress(&self) -> Html {
        let total = self.plan.total();
        let (percent, words) = match &self.run {
            None => (0, tn!(total, "{n} trial to run", "{n} trials to run")),
            Some(run) => (run.progress_percent(), progress(run)),
        };
        html! {
            <div class="progress">
                <div role="progressbar" aria-label={t!("Progress")} aria-valuemin="0" aria-valuemax="100" aria-valuenow={percent.to_string()} aria-valuetext={words.clone()}>
                    <svg viewBox="0 0 100 4" preserveAspectRatio="none" aria-hidden="true"><rect class="whole" width="100" height="4" /><rect class="played" width={percent.to_string()} height="4" /></svg>
                </div>
                <p class="hint num">{ words }</p>
            </div>
        }
    }

    /// Renders a drop-down for choosing the plotted measure, if there are several.
    fn chooser(&self) -> Html {
        let measures = self.plan.measures();
        if measures.len() < 2 || self.plan.is_table() {
            return html! {};
        }
        let show = self.to.reform(|event: yew::Event| {
            let place = event.target_unchecked_into::<HtmlSelectElement>().selected_index();
            Event::Show { measure: place.max(0) as usize }
        });
        let option = |(place, measure): (usize, &Measure)| {
            html! { <option key={measure.key} selected={place == self.shown}>{ tr(measure.label) }</option> }
        };
        html! {
            <div class="line">
                <label for="experiment-shown">{ t!("Show in chart") }</label>
                <select class="field" id="experiment-shown" onchange={show}>{ for measures.iter().enumerate().map(option) }</select>
            </div>
        }
    }

    fn copy(&self, ctx: &Context<Self>) -> Html {
        let copy = ctx.link().callback(|_: MouseEvent| Event::Copy);
        let none = self.run.as_ref().is_none_or(|run| run.rows.is_empty());
        html! {
            <p class="buttons">
                <button class="btn small" onclick={copy} disabled={none}>{ t!("Copy as CSV") }</button>
                <span role="status">{ if self.copied { t!("Copied.") } else { "" } }</span>
            </p>
        }
    }
}

fn progress(run: &ExperimentRun) -> String {
    let total = run.plan.total();
    let done = thousands(run.done);
    let rate = thousands(run.trials_per_second());
    if run.is_cancelled() {
        tn!(
            total,
            "Cancelled after {done} of {n} trial, {rate} per second",
            "Cancelled after {done} of {n} trials, {rate} per second",
            done,
            rate
        )
    } else {
        tn!(
            total,
            "{done} of {n} trial, {rate} per second",
            "{done} of {n} trials, {rate} per second",
            done,
            rate
        )
    }
}

/// The inputs for the chart and the table.
#[derive(Clone)]
struct Seen {
    plan: Rc<Plan>,
    rows: Rc<Vec<Row>>,
    /// The index of the plotted measure.
    shown: usize,
    width: f64,
}

impl PartialEq for Seen {
    fn eq(&self, other: &Self) -> bool {
        // The rows are always replaced as a whole, so comparing pointers is enough.
        Rc::ptr_eq(&self.rows, &other.rows)
            && (self.shown, self.width) == (other.shown, other.width)
            && self.plan == other.plan
    }
}

fn draw(seen: &Seen) -> Html {
    if seen.width < 1.0 {
        return html! {};
    }
    let rows = if seen.rows.is_empty() {
        numbers::rows(&seen.plan, &seen.plan.tallies())
    } else {
        seen.rows.to_vec()
    };
    if seen.plan.is_table() {
        return outcome_table_view(&seen.plan, &rows);
    }
    let height = (seen.width * 0.46).clamp(240.0, 340.0);
    let about = seen.plan.experiment.about;
    let experiment = tr(about.title);
    let measured = tr(about.measures[seen.shown].label);
    let spoken =
        t!("Chart: {experiment}, {measured}. The table below has the numbers.", experiment, measured);
    element_view(chart(&picture(&seen.plan, &rows, seen.shown), (seen.width, height), &spoken))
}

fn table(seen: &Seen) -> Html {
    let plan = &seen.plan;
    let rows = &seen.rows;
    // This experiment's results are already shown as a table.
    if plan.is_table() {
        return html! {};
    }
    let about = plan.experiment.about;
    let name = tr(about.heading.unwrap_or(plan.axis().label));
    let row = |(i, row): (usize, &Row)| {
        let look = if plan.measures()[seen.shown].kind == Kind::Times { i } else { 0 };
        html! {
            <tr key={i} data-point={row.label.clone()}>
                <th scope="row" class="num">{ element_view(swatch(look)) }{ &row.label }</th>
                { for row.cells.iter().enumerate().map(|(i, cell)| html! { <td key={i} class="num">{ cell }</td> }) }
            </tr>
        }
    };
    let dashed = if plan.measures().len() > 1 {
        t!("Dashed in the chart, in brackets in the table: {source}", source = about.source)
    } else {
        t!("Dashed in the chart: {source}", source = about.source)
    };
    html! {
        <div class="experiment-numbers">
            // Focusable, so that a table that overflows can be scrolled with the keyboard.
            <div class="scroll-x" tabindex="0" role="group" aria-label={t!("Table of the results")}>
                <table class="ledger" aria-label={t!("Results")}>
                    <thead><tr><th scope="col">{ name }</th>{ for numbers::head(plan).into_iter().enumerate().map(|(i, head)| html! { <th key={i} scope="col">{ head }</th> }) }</tr></thead>
                    <tbody>{ for rows.iter().enumerate().map(row) }</tbody>
                </table>
            </div>
            <p class="hint">{ dashed }</p>
        </div>
    }
}
