//! The component that keeps the table in step with the setup, and plays the row that the reader chooses.

use super::job::Job;
use super::mover::mover_view;
use super::report::{Change, Grade, Report, Row, Section};
use super::{SurvivalProps, setup};
use crate::platform;
use netsplit_catalogue::{languages, link, route};
use netsplit_engine::controls::Msg;
use netsplit_engine::player::Player;
use netsplit_engine::scenario::Scenario;
use netsplit_sim::When;
use netsplit_text::{t, tr};
use web_sys::Element;
use yew::prelude::*;

pub enum Event {
    /// The styles and the translations have arrived, or have failed to, which leaves the table plain or in English.
    Loaded,
    Report(Option<Report>),
    Stop,
    Restart,
    Copy,
    Copied,
    Watch {
        section: usize,
        row: usize,
    },
}

pub struct SurvivalPanel {
    state: State,
    job: Option<Job>,
    is_copied: bool,
    /// The name of the branch on the stage, if that is a row's run.
    watched: Option<String>,
    root: NodeRef,
    /// Whether the reader has just chosen a row, which makes a phone's sheet shrink.
    wants_scroll: bool,
}

/// What outlasts the component.
#[derive(Default)]
struct State {
    is_loaded: bool,
    setup: Scenario,
    /// The setup of the rows' runs, which can have longer timeouts.
    setup_of_rows: Option<Scenario>,
    report: Report,
    /// The latest complete table of another setup.
    earlier: Option<Report>,
    is_stopped: bool,
    /// The names of the branches that play this table's rows.
    row_runs: Vec<String>,
    /// The index of the branch that the reader left for a row's run.
    own_branch: usize,
}

impl Component for SurvivalPanel {
    type Message = Event;
    type Properties = SurvivalProps;

    fn create(ctx: &Context<Self>) -> Self {
        let remembered =
            ctx.props().memory.as_ref().and_then(|memory| memory.0.take()?.downcast::<State>().ok());
        let state = remembered.map_or_default(|state| *state);
        if !state.is_loaded {
            let styles = platform::load_style_sheet("survival.css");
            ctx.link().send_future(async {
                let _ = languages::load_texts(&languages::SURVIVAL).await;
                let _ = styles.await;
                Event::Loaded
            });
        }
        let mut panel = SurvivalPanel {
            state,
            job: None,
            is_copied: false,
            watched: None,
            root: NodeRef::default(),
            wants_scroll: false,
        };
        panel.follow_run(ctx);
        if panel.job.is_none() && !panel.state.report.is_complete && !panel.state.is_stopped {
            panel.start(ctx);
        }
        panel
    }

    fn changed(&mut self, ctx: &Context<Self>, _: &SurvivalProps) -> bool {
        self.follow_run(ctx)
    }

    fn rendered(&mut self, _: &Context<Self>, _: bool) {
        if self.wants_scroll && self.watched.is_some() {
            self.wants_scroll = false;
            self.keep_watched_row_in_view();
        }
    }

    fn destroy(&mut self, ctx: &Context<Self>) {
        if let Some(memory) = &ctx.props().memory {
            memory.0.replace(Some(Box::new(std::mem::take(&mut self.state))));
        }
    }

    fn update(&mut self, ctx: &Context<Self>, event: Event) -> bool {
        match event {
            Event::Loaded => self.state.is_loaded = true,
            Event::Report(Some(report)) => {
                self.job.take_if(|_| report.is_complete);
                self.state.report = report;
            }
            Event::Report(None) if self.job.as_ref().is_some_and(Job::has_worker) => {
                let on_report = ctx.link().callback(Event::Report);
                self.job = Some(Job::start_on_main_thread(&self.state.setup, on_report));
            }
            Event::Report(None) | Event::Stop => {
                self.job = None;
                self.state.is_stopped = true;
            }
            Event::Restart => self.start(ctx),
            Event::Copy => {
                let link = ctx.link().clone();
                let text = self.markdown(&ctx.props().player.get());
                platform::copy_then(&text, move || link.send_message(Event::Copied));
            }
            Event::Copied => self.is_copied = true,
            Event::Watch { section, row } => self.watch(section, row, ctx.props()),
        }
        true
    }

    fn view(&self, ctx: &Context<Self>) -> Html {
        if !self.state.is_loaded {
            return html! { <p class="hint loading" role="status">{ t!("Loading…") }</p> };
        }
        let SurvivalProps { player, memory, spare_sites, dispatch } = ctx.props();
        let report = &self.state.report;
        let product = player.get().lab().product(&self.state.setup.settings);
        // Only the lab's own page has other panels to remember the table for, and only it has *Set up*.
        let has_table = player.get().lab().about.no_table.is_empty();
        let offers_sites = has_table && memory.is_some() && player.get().world().sites().is_empty();
        let phase = match self.job {
            Some(_) => "running",
            None if report.is_complete => "complete",
            None => "stopped",
        };
        html! {
            <div class="survival" ref={self.root.clone()} data-survival={phase}>
                { spare_sites.as_ref().map(|sites| mover_view(player, sites, dispatch)) }
                if let Some(product) = product { <p class="survival-product">{ t!("Modelled on {product}", product = product.title()) }</p> }
                if !has_table { <p class="survival-hint">{ t!("This lab has no table.") }</p> }
                { self.summary_view() }
                if offers_sites { <p class="survival-hint">{ t!("To add data centres, use “Set up”.") }</p> }
                if has_table { { self.buttons_view(ctx) } }
                { for report.sections.iter().enumerate().map(|(index, section)| self.section_view(index, section, ctx)) }
                if self.job.is_none() && !report.sections.is_empty() { <p class="survival-footnote">{ &report.footnote }</p> }
            </div>
        }
    }
}

impl SurvivalPanel {
    /// Starts a new table if the setup has changed. Returns whether there is anything new to show.
    fn follow_run(&mut self, ctx: &Context<Self>) -> bool {
        let player = ctx.props().player.get();
        let name = &player.current_branch().name;
        let setup = setup::of(&player);
        let is_of_row = self.state.setup_of_rows.as_ref().is_some_and(|rows| setup::are_alike(rows, &setup));
        let is_new = setup != self.state.setup && !(is_of_row && self.state.row_runs.contains(name));
        if is_new {
            let old = std::mem::take(&mut self.state.report);
            if old.is_complete {
                self.state.earlier = Some(old);
            }
            self.state.setup_of_rows = netsplit_survival::prepared(player.lab(), &setup).ok();
            self.state.setup = setup;
            self.state.row_runs.clear();
            self.start(ctx);
        }
        let watched = self.state.row_runs.contains(name).then(|| name.clone());
        let has_switched = self.watched != watched;
        self.watched = watched;
        is_new || has_switched
    }

    fn start(&mut self, ctx: &Context<Self>) {
        self.state.report = Report::default();
        self.state.is_stopped = false;
        self.is_copied = false;
        self.job = Some(Job::start(&self.state.setup, ctx.link().callback(Event::Report)));
    }

    fn watch(&mut self, section: usize, row: usize, props: &SurvivalProps) {
        let Some(section) = self.state.report.sections.get(section) else { return };
        let Some(row) = section.rows.get(row) else { return };
        let Ok(run) = link::decode(&row.run) else { return };
        let player = props.player.get();
        // Playback is slow enough to follow a message, so one message's delay takes a few seconds.
        let lead_in = player.world().network_config().delay_max;
        let from = When::after_all_events_at(run.first_fault_at().unwrap_or(0).saturating_sub(lead_in));
        if self.watched.is_none() {
            self.state.own_branch = player.timeline.branches.current_index();
        }
        drop(player);
        let name = branch_name(section, row);
        self.state.row_runs.push(name.clone());
        self.wants_scroll = true;
        props.dispatch.emit(Msg::Watch { run: Box::new(run), name, from });
    }

    /// Scrolls only the panel, so that the page and the stage stay where they are. A narrow embed has its stage
    /// above the table, and so goes back to the stage instead.
    fn keep_watched_row_in_view(&self) -> Option<()> {
        let root = self.root.cast::<Element>()?;
        if let Ok(Some(embed)) = root.closest("[data-stacked] .embed") {
            embed.first_element_child()?.scroll_into_view();
        }
        let panel = root.closest(".panel").ok()??;
        let row = root.query_selector("[aria-current]").ok()??;
        let hidden = row.get_bounding_client_rect().bottom() - panel.get_bounding_client_rect().bottom();
        panel.set_scroll_top(panel.scroll_top() + hidden.max(0.0).ceil() as i32);
        Some(())
    }

    fn markdown(&self, player: &Player) -> String {
        let title = t!("{lab}: what can it survive?", lab = tr(player.lab().about.title));
        let address = platform::full_address(&route::address(&self.state.setup));
        format!("**{title}** [{}]({address})\n\n{}", t!("Open this setup"), self.state.report.markdown)
    }

    fn summary_view(&self) -> Html {
        let State { report, earlier, .. } = &self.state;
        html! {
            <div class="survival-summary" role="status">
                if report.is_complete {
                    <p>{ &report.summary }</p>
                    if let Some(earlier) = earlier { <p class="survival-changes">{ earlier.describe_changes_to(report) }</p> }
                } else if self.job.is_some() {
                    <p>{ t!("Netsplit is trying each failure in several runs…") }</p>
                    if earlier.is_some() { <p class="survival-changes">{ t!("Rows that change are marked.") }</p> }
                } else {
                    <p>{ t!("This table is incomplete, because not all failures have been tried.") }</p>
                }
            </div>
        }
    }

    /// One button serves all phases, so that it keeps the keyboard's focus.
    fn buttons_view(&self, ctx: &Context<Self>) -> Html {
        let report = &self.state.report;
        let link = ctx.link();
        let (label, onclick) = match self.job {
            Some(_) => (t!("Stop"), link.callback(|_: MouseEvent| Event::Stop)),
            None if report.is_complete => (t!("Copy as Markdown"), link.callback(|_| Event::Copy)),
            None => (t!("Try again"), link.callback(|_| Event::Restart)),
        };
        let (tried, all) = report.progress;
        let own_branch = self.state.own_branch;
        let back = ctx.props().dispatch.reform(move |_| Msg::Branch(own_branch));
        html! {
            <div class="survival-buttons">
                if self.watched.is_some() {
                    <button type="button" class="survival-back" onclick={back}>{ t!("Back to your run") }</button>
                } else if self.job.is_some() {
                    <progress aria-label={t!("Failures tried")} value={tried.to_string()} max={all.max(1).to_string()} />
                } else if !report.sections.is_empty() {
                    <span>{ t!("Choose a row to watch it.") }</span>
                }
                <button type="button" class="btn small survival-action" {onclick}>{ label }</button>
                <span class="survival-copied" role="status">if self.is_copied { { t!("Copied.") } }</span>
            </div>
        }
    }

    fn section_view(&self, index: usize, section: &Section, ctx: &Context<Self>) -> Html {
        let row_view = |(place, row): (usize, &Row)| {
            let onclick = ctx.link().callback(move |_| Event::Watch { section: index, row: place });
            let is_watched = self.watched.as_ref() == Some(&branch_name(section, row));
            let (grade, sign) = match row.grade {
                Grade::Survived => ("survived", "✓\u{a0}"),
                Grade::Impaired => ("impaired", ""),
                Grade::Failed => ("failed", "✕\u{a0}"),
            };
            let change = self.state.earlier.as_ref().and_then(|earlier| earlier.change_to(section, row));
            let mark = change.map(|change| match change {
                Change::New => ("new", t!("New row").to_owned()),
                Change::Was(verdict) => ("changed", t!("Changed. Previously: {verdict}", verdict)),
            });
            html! {
                <li>
                    <button type="button" {onclick} aria-current={is_watched.then_some("true")} data-grade={grade}>
                        <span class="survival-failure">{ &row.label }</span>{ " " }
                        <b><span aria-hidden="true">{ sign }</span>{ &row.verdict }</b>
                        if let Some(reason) = &row.reason { { " " }<small>{ reason }</small> }
                        if let Some((kind, words)) = mark { { " " }<small data-change={kind}>{ words }</small> }
                    </button>
                </li>
            }
        };
        html! {
            <>
                <h3>{ &section.heading }</h3>
                <ul aria-label={section.heading.clone()}>{ for section.rows.iter().enumerate().map(row_view) }</ul>
            </>
        }
    }
}

fn branch_name(section: &Section, row: &Row) -> String {
    format!("{}: {}", section.heading, row.label)
}
