//! The workbench: the code editor beside the stage. Every edit replays the run with the new code.

use super::drafts::{self, Draft};
use super::editor::{Editor, Marks};
use super::event::{event_view, shown_event};
use super::toolbar::{Action, Menu, search_button_view, toolbar_view};
use crate::page::plugins::WorkbenchProps;
use crate::page::widgets::error_text::text_with_code_view;
use crate::page::widgets::memo::memo_view_by_version;
use crate::platform::{self, Listener};
use gloo_timers::callback::Timeout;
use netsplit_catalogue::labs;
use netsplit_draw::numbers::clock;
use netsplit_engine::controls::Msg;
use netsplit_engine::controls::search::SearchCardAction;
use netsplit_engine::player::{EditReplayer, start_slice};
use netsplit_playground::{Mistake, Program, program_id};
use netsplit_text::{t, tr};
use wasm_bindgen::JsCast;
use web_sys::Element;
use yew::prelude::*;

/// How long typing must pause before the code is run.
const TYPING_PAUSE_MS: u32 = 150;

pub enum Event {
    Edited(String),
    TypingPaused,
    Toolbar(Action),
    CloseMenu,
    GoToLine(u32),
}

pub struct Workbench {
    draft: Draft,
    /// `None` until there is something to save.
    is_saved: Option<bool>,
    /// The error that prevents the code in the editor from loading. The last working version keeps running in
    /// the meantime.
    load_mistake: Option<&'static Mistake>,
    replayer: EditReplayer,
    /// How many branches and actions the run had when the last edit was replayed.
    replayed: Option<RunSize>,
    pause: Option<Timeout>,
    menu: Option<Menu>,
    element: NodeRef,
    editor: Option<Editor>,
    are_marks_stale: bool,
    _closers: [Listener; 2],
}

/// Changes when the reader performs an action or starts another run.
#[derive(PartialEq)]
struct RunSize {
    branches: usize,
    inputs: usize,
}

fn run_size(ctx: &Context<Workbench>) -> RunSize {
    let player = ctx.props().player.get();
    RunSize { branches: player.timeline.branches.all().len(), inputs: player.current_branch().inputs.len() }
}

fn program(ctx: &Context<Workbench>) -> &'static Program {
    Program::of(ctx.props().player.get().lab()).expect("only a program's lab has a workbench")
}

impl Component for Workbench {
    type Message = Event;
    type Properties = WorkbenchProps;

    fn create(ctx: &Context<Self>) -> Self {
        let draft = Draft::of(program(ctx));
        if draft.text != program(ctx).source {
            ctx.link().send_message(Event::TypingPaused);
        }
        let closer = |name: &'static str| {
            let link = ctx.link().clone();
            platform::listen(name, move |event| {
                if closes_menu(event) {
                    link.send_message(Event::CloseMenu);
                }
            })
        };
        Workbench {
            is_saved: draft.number.map(|_| true),
            draft,
            load_mistake: None,
            replayer: EditReplayer::default(),
            replayed: None,
            pause: None,
            menu: None,
            element: NodeRef::default(),
            editor: None,
            are_marks_stale: false,
            _closers: ["pointerdown", "keydown"].map(closer),
        }
    }

    fn update(&mut self, ctx: &Context<Self>, event: Event) -> bool {
        match event {
            Event::Edited(text) => {
                // Save before running, so that the edit survives even if the code breaks the page.
                self.draft.text = text;
                self.is_saved = Some(self.draft.save());
                let link = ctx.link().clone();
                self.pause =
                    Some(Timeout::new(TYPING_PAUSE_MS, move || link.send_message(Event::TypingPaused)));
                return false;
            }
            Event::TypingPaused => self.run_draft(ctx),
            Event::GoToLine(line) => self.editor.iter().for_each(|editor| editor.go_to_line(line)),
            Event::CloseMenu => return self.menu.take().is_some(),
            Event::Toolbar(Action::Toggle(menu)) => self.menu = (self.menu != Some(menu)).then_some(menu),
            Event::Toolbar(Action::Search) => {
                // The last edit might not have run yet, because edits run only after a pause in typing.
                if self.pause.is_some() {
                    self.run_draft(ctx);
                }
                if self.load_mistake.is_none() {
                    ctx.props().dispatch.emit(Msg::Search(SearchCardAction::OpenAndStart));
                }
            }
            Event::Toolbar(Action::SaveFile) => self.save_file(ctx),
            Event::Toolbar(Action::Delete(number)) => {
                if platform::confirm(t!("Delete this code from the browser? This can't be undone.")) {
                    drafts::delete(number);
                    if self.draft.number == Some(number) {
                        self.draft.number = None;
                        self.is_saved = None;
                    }
                }
            }
        }
        true
    }

    fn rendered(&mut self, ctx: &Context<Self>, first: bool) {
        if first {
            let edited = ctx.link().callback(Event::Edited);
            self.editor = self.element.cast().map(|element| Editor::open(element, &self.draft.text, edited));
        }
        let player = ctx.props().player.get();
        let event = shown_event(&player, ctx.props().selection).filter(|_| self.load_mistake.is_none());
        let handler = event.and_then(|event| program(ctx).handler_of_event(player.trace(), event));
        let marks = Marks {
            mistake: self.mistake(ctx).map_or(0, |(line, _)| line),
            handler: handler.map_or((0, 0), |handler| (handler.line, handler.line_count)),
        };
        // Until the edit has run, the line numbers still refer to the old text.
        if self.pause.is_none()
            && let Some(editor) = &mut self.editor
        {
            editor.mark(marks, std::mem::take(&mut self.are_marks_stale));
        }
    }

    fn view(&self, ctx: &Context<Self>) -> Html {
        let WorkbenchProps { player, selection, dispatch } = ctx.props();
        let mistake = self.mistake(ctx);
        let event = shown_event(&player.get(), *selection).filter(|_| mistake.is_none()).map(|event| {
            let player = player.clone();
            let version = if player.get().pace.is_playing() {
                program(ctx).source.as_ptr() as u64
            } else {
                player.revision()
            };
            memo_view_by_version((version, event), move || event_view(&player.get(), event))
        });
        // A mistake in the picture is noticed when the picture is made, and the stage might be rendered later.
        _ = player.get().timeline.playhead.picture();
        let hint = program(ctx).missing_field().or_else(|| program(ctx).picture_mistake());
        let hint = hint.map(|hint| ("code-hint", (hint.line, hint.explanation())));
        let remark = mistake.map(|mistake| ("code-mistake", mistake)).or(hint);
        html! {
            <section class="workbench" aria-label={t!("Playground")}>
                <h2 class="unseen">{ t!("Code") }</h2>
                { toolbar_view(self.menu, &self.draft, self.can_search(ctx), &ctx.link().callback(Event::Toolbar), dispatch) }
                if let Some(exercise) = program(ctx).exercise {
                    <details class="task" open=true>
                        <summary>{ t!("Your task") }<span class="task-title">{ ": " }{ tr(program(ctx).about.title) }</span></summary>
                        <p>{ text_with_code_view(tr(exercise.task)) }</p>
                        <p class="hint">{ t!("Press “Try to break it” to check your solution. It always uses the original faults and properties.") }</p>
                    </details>
                }
                <netsplit-editor ref={self.element.clone()}></netsplit-editor>
                <div role="status">{ for remark.map(|(class, (line, text))| self.remark_view(ctx, class, line, &text)) }</div>
                // Always render exactly one child here. Otherwise Yew would mismatch the siblings and replace
                // the editor.
                { event.unwrap_or_default() }
                { self.status_view(ctx) }
            </section>
        }
    }
}

/// Returns whether `event` should close the open menu: Escape, or a press outside the menus.
fn closes_menu(event: &web_sys::Event) -> bool {
    if let Some(key) = event.dyn_ref::<KeyboardEvent>() {
        return key.key() == "Escape";
    }
    let target = event.target().and_then(|target| target.dyn_into::<Element>().ok());
    target.and_then(|target| target.closest(".code-tools details").ok()?).is_none()
}

impl Workbench {
    /// Replays the run with the editor's code, provided that the code loads.
    fn run_draft(&mut self, ctx: &Context<Self>) {
        self.pause = None;
        self.are_marks_stale = true;
        let WorkbenchProps { player, dispatch, .. } = ctx.props();
        let Some(lab) = labs::find(&program_id(&self.draft.text, Some(&self.draft.exercise))) else { return };
        self.load_mistake = Program::of(lab).and_then(|program| program.load_mistake.as_ref());
        if self.load_mistake.is_some() {
            return;
        }

        self.draft.running.clone_from(&self.draft.text);
        lab.about.title.clone_into(&mut self.draft.title);
        self.is_saved = Some(self.draft.save());
        platform::set_title(&format!("{} · Netsplit", tr(lab.about.title)));

        start_slice(platform::now);
        let replayed = self.replayer.replay(&mut player.get_mut(), lab);
        self.replayed = replayed.is_ok().then(|| run_size(ctx));
        dispatch.emit(replayed.map_or_else(|why| Msg::ShowError(format!("{why}.")), |()| Msg::CodeChanged));
    }

    /// Whether the code in the editor is the code that runs. A link can carry code that has never loaded.
    fn can_search(&self, ctx: &Context<Self>) -> bool {
        self.draft.text == self.draft.running && program(ctx).load_mistake.is_none()
    }

    /// Returns the line number and explanation for the load error. If there is no load error, uses the error
    /// that halted the run.
    fn mistake(&self, ctx: &Context<Self>) -> Option<(u32, String)> {
        let loading = self.load_mistake.map(|mistake| (mistake.line, mistake.explanation()));
        loading.or_else(|| Mistake::halting(ctx.props().player.get().world()))
    }

    fn save_file(&mut self, ctx: &Context<Self>) {
        let title = self.draft.title.to_ascii_lowercase();
        let words: Vec<&str> =
            title.split(|c: char| !c.is_ascii_alphanumeric()).filter(|word| !word.is_empty()).collect();
        let stem = if self.draft.exercise.is_empty() { words.join("-") } else { self.draft.exercise.clone() };
        let name = format!("{}.js", if stem.is_empty() { "protocol" } else { stem.as_str() });
        if platform::save_text(&name, "text/javascript", &self.draft.text).is_err() {
            ctx.props().dispatch.emit(Msg::ShowError(
                t!("Your browser couldn't save the file. Copy the code instead.").into(),
            ));
        }
        self.menu = None;
    }

    fn remark_view(&self, ctx: &Context<Self>, class: &'static str, line: u32, explanation: &str) -> Html {
        html! {
            <div {class} data-line={line.to_string()}>
                <p>
                    if line > 0 {
                        <button type="button" class="textlink" onclick={ctx.link().callback(move |_| Event::GoToLine(line))}>{ t!("Line {line}:", line) }</button>{ " " }
                    }
                    { text_with_code_view(explanation) }
                </p>
                if self.load_mistake.is_some() && program(ctx).load_mistake.is_none() { <p>{ t!("Until you fix this, the picture shows the last version that loaded successfully.") }</p> }
            </div>
        }
    }

    fn outcome_text(&self, ctx: &Context<Self>) -> Option<String> {
        let player = ctx.props().player.get();
        if player.timeline.is_catching_up() {
            return Some(t!("Computing the run…").to_owned());
        }
        let outcome = self.replayer.outcome()?;
        if self.replayed != Some(run_size(ctx)) || self.mistake(ctx).is_some() {
            return None;
        }
        let time = clock(outcome.until as f64);
        Some(match outcome.violated {
            None => t!("Nothing is violated in the replay up to {time}.", time),
            Some(property) => t!("“{property}” is violated in the replay up to {time}.", property, time),
        })
    }

    fn status_view(&self, ctx: &Context<Self>) -> Html {
        html! {
            <p class="code-status">
                { match self.is_saved {
                    None => Html::default(),
                    Some(true) => html! { <span class="chip">{ t!("Saved in this browser") }</span> },
                    Some(false) => html! { <span class="chip unsaved">{ t!("This browser can't store your code. Save it as a file.") }</span> },
                } }
                <span class="replay-outcome" role="status">{ self.outcome_text(ctx) }</span>
                <span class="replay-hint">{ t!("Every edit replays the same run with the new code.") }</span>
                <span class="typing-hint">{ t!("To leave the editor, press Escape and then Tab.") }</span>
                { search_button_view("btn primary narrow-only", self.can_search(ctx), &ctx.link().callback(Event::Toolbar)) }
            </p>
        }
    }
}
