//! The component that keeps the pseudocode in step with the run, and runs to the line that the reader chooses.

use super::AlgorithmProps;
use super::load::{load, loaded};
use super::rows::{Listing, sources_view};
use crate::page::widgets::lazy_view::load_error_view;
use crate::platform::{self, SizeObserver};
use netsplit_catalogue::lazy::LoadError;
use netsplit_draw::describe;
use netsplit_engine::controls::Msg;
use netsplit_engine::player::Player;
use netsplit_lesson_format::algorithm::Algorithm;
use netsplit_lessons::algorithm::{Follower, Use, find_use, listing};
use netsplit_text::{clock, t};
use web_sys::Element;
use yew::prelude::*;

/// How much of the listing stays visible around the marked lines, in CSS pixels.
const SCROLL_MARGIN: f64 = 30.0;

pub enum Event {
    Load,
    Loaded(Result<Algorithm<'static>, LoadError>),
    /// The reader chose the line with this index.
    Choose {
        line: usize,
    },
    /// The reader has begun to scroll or to click.
    Touched,
    Resized,
    /// The reader wants to leave an example for their own run.
    Return {
        branch: usize,
    },
}

pub struct AlgorithmPanel {
    algorithm: Algorithm<'static>,
    follower: Follower,
    /// `None` while the pseudocode is loading.
    download: Option<Result<(), LoadError>>,
    /// Once the reader has touched the listing, it no longer scrolls by itself during playback.
    is_touched: bool,
    /// The event whose lines were last scrolled into view, and whether the run was playing. Pausing unfolds sections.
    revealed: Option<(u64, bool)>,
    scroller: NodeRef,
    observer: Option<SizeObserver>,
}

impl Component for AlgorithmPanel {
    type Message = Event;
    type Properties = AlgorithmProps;

    fn create(ctx: &Context<Self>) -> Self {
        let algorithm = loaded(ctx.props().player.get().lab().about.id);
        if algorithm.is_none() {
            ctx.link().send_message(Event::Load);
        }
        let mut panel = AlgorithmPanel {
            download: algorithm.is_some().then_some(Ok(())),
            algorithm: algorithm.unwrap_or_default(),
            follower: Follower::default(),
            is_touched: false,
            revealed: None,
            scroller: NodeRef::default(),
            observer: None,
        };
        Component::changed(&mut panel, ctx, ctx.props());
        panel
    }

    fn changed(&mut self, ctx: &Context<Self>, _: &AlgorithmProps) -> bool {
        let player = ctx.props().player.get();
        self.follower.update(&self.algorithm, &player, ctx.props().selection, platform::now() / 1_000.0);
        true
    }

    fn update(&mut self, ctx: &Context<Self>, event: Event) -> bool {
        let is_about_loading = matches!(event, Event::Load | Event::Loaded(_));
        match event {
            Event::Load => {
                self.download = None;
                let lab = ctx.props().player.get().lab().about.id;
                ctx.link().send_future(async move { Event::Loaded(load(lab).await) });
            }
            Event::Loaded(algorithm) => {
                self.download = Some(algorithm.map(|algorithm| self.algorithm = algorithm));
                self.follower = Follower::default();
                Component::changed(self, ctx, ctx.props());
            }
            Event::Choose { line } => self.run_to(line, ctx.props()),
            Event::Touched => self.is_touched = true,
            Event::Resized => drop(self.scroll_to_marks()),
            Event::Return { branch } => ctx.props().dispatch.emit(Msg::Branch(branch)),
        }
        is_about_loading
    }

    fn rendered(&mut self, ctx: &Context<Self>, _: bool) {
        if self.observer.is_none()
            && let Some(scroller) = self.scroller.cast::<Element>()
        {
            let link = ctx.link().clone();
            self.observer = SizeObserver::new(&scroller, move |_, _| link.send_message(Event::Resized));
        }
        let is_playing = ctx.props().player.get().pace.is_playing();
        let execution = self.follower.execution().filter(|_| matches!(self.download, Some(Ok(()))));
        let event = execution.map(|execution| (execution.when.events, is_playing));
        let may_scroll = !(self.is_touched && is_playing);
        if std::mem::replace(&mut self.revealed, event) != event && may_scroll {
            self.scroll_to_marks();
        }
    }

    fn view(&self, ctx: &Context<Self>) -> Html {
        match &self.download {
            None => return html! { <p class="hint loading" role="status">{ t!("Loading…") }</p> },
            Some(Err(why)) => return load_error_view(why, ctx.link().callback(|_| Event::Load)),
            Some(Ok(())) => {}
        }
        let player = &*ctx.props().player.get();
        let algorithm = &self.algorithm;
        let sections = listing(algorithm, player, self.follower.execution());
        let has_marks = sections.iter().flat_map(|section| &section.rows).any(|row| row.has_run);
        let choose = ctx.link().callback(|line| Event::Choose { line });
        let is_locked = ctx.props().is_locked;
        let listing = Listing { algorithm, player, choose, is_locked, dispatch: &ctx.props().dispatch };
        let touched = ctx.link().callback(|()| Event::Touched);
        html! {
            <div class="algorithm">
                { self.event_view(player, has_marks) }
                <div class="listing" ref={self.scroller.clone()} onwheel={touched.reform(drop)} onpointerdown={touched.reform(drop)}>
                    { for sections.iter().map(|section| listing.section_view(section)) }
                    { sources_view(algorithm, player) }
                </div>
                if !is_locked { <div class="algorithm-foot" role="status">{ Self::foot_view(ctx) }</div> }
            </div>
        }
    }
}

impl AlgorithmPanel {
    fn run_to(&mut self, line: usize, AlgorithmProps { player, dispatch, .. }: &AlgorithmProps) {
        let found = find_use(&self.algorithm, line, &mut player.get_mut());
        let when = match found {
            Some(Use::Ahead(when)) => when,
            Some(Use::Elsewhere(run)) if player.get_mut().add_example(&run).is_ok() => {
                let to = player.get().timeline.branches.current_index();
                // This clears whatever the page was saying about the previous run.
                dispatch.emit(Msg::Branch(to));
                run.shown
            }
            _ => return dispatch.emit(Msg::ShowError(t!("This run won't reach that line soon.").to_owned())),
        };
        self.follower.aim_at(when);
        dispatch.emit(Msg::Select(None));
        dispatch.emit(Msg::Seek(when));
    }

    /// Says whose lines are marked, and what made the node run them.
    fn event_view(&self, player: &Player, has_marks: bool) -> Html {
        let trace = player.trace();
        let names = player.node_titles();
        let mut headline = t!("No line is marked").to_owned();
        let mut detail = t!("Step forward to see which lines run next.").to_owned();
        if let Some(event) =
            self.follower.execution().and_then(|execution| trace.event(execution.when.events))
        {
            let node = describe::name(names, event.node);
            headline = if has_marks {
                t!("{node} ran the marked lines", node)
            } else {
                t!("{node} ran none of these lines", node)
            };
            detail = format!("{} · {}", clock(event.at as f64), describe::event(trace, event.kind, names));
        }
        html! { <p class="algorithm-event"><b>{ headline }</b><span title={detail.clone()}>{ detail }</span></p> }
    }

    fn foot_view(ctx: &Context<Self>) -> Html {
        let Some(from) = ctx.props().player.get().current_branch().returns_to else {
            return t!("Choose a line to run until it is used.").into();
        };
        html! {
            <>
                <span>{ t!("That line needed another run.") }</span>
                <button type="button" class="btn small" onclick={ctx.link().callback(move |_| Event::Return { branch: from })}>{ t!("Back to your run") }</button>
            </>
        }
    }

    /// Scrolls only the listing. `scrollIntoView` would also move the page around an embed.
    fn scroll_to_marks(&self) -> Option<()> {
        let scroller = self.scroller.cast::<Element>()?;
        // A step can mark lines in several sections, which might not fit together.
        let sections = scroller.children();
        let marks = |section: &Element| section.get_elements_by_class_name("ran").length();
        let marked =
            (0..sections.length()).filter_map(|i| sections.item(i)).filter(|section| marks(section) > 0);
        let main = marked.max_by_key(|section| (section.has_attribute("open"), marks(section)))?;

        let edges = |within: &Element, selector| {
            Some(within.query_selector(selector).ok()??.get_bounding_client_rect())
        };
        let window = scroller.get_bounding_client_rect();
        let [first, last] =
            if main.has_attribute("open") { [".ran", ".ran:not(:has(~ .ran))"] } else { ["summary"; 2] };
        let first = edges(&main, first)?;
        let last = edges(&main, last)?;

        // The line that the reader has just chosen must not move away.
        let is_chosen = edges(&scroller, ".ran:focus-within")
            .is_some_and(|line| line.top() >= window.top() && line.bottom() <= window.bottom());
        let distance = (last.bottom() + SCROLL_MARGIN - window.bottom())
            .max(0.0)
            .min(first.top() - SCROLL_MARGIN - window.top());
        // Presenter mode zooms the panel, so a pixel of scrolling is more than one on the screen.
        let distance = distance * f64::from(scroller.client_height()) / window.height();
        (!is_chosen).then(|| scroller.set_scroll_top(scroller.scroll_top() + distance as i32))
    }
}
