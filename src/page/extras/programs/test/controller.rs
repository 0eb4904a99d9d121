//! Starts and stops tests, and acts on their results.

use super::card::{Card, State, card_view};
use super::form::Form;
use super::job::{Job, Outcome, Update};
use super::runner::Runner;
use super::saved::{SavedFailure, Standing};
use super::{Event, outcome, stage};
use crate::page::extras::programs::open;
use crate::page::plugins::{Tester, TesterCallbacks, TesterEvent};
use crate::page::run::search::panel;
use crate::page::widgets::toast;
use crate::platform;
use netsplit_engine::controls::{Msg, Playback, Tab};
use netsplit_programs::lab::{LabId, Module};
use netsplit_programs::{Finding, Options, Phase, Plan, Plans, Session, Verdict};
use std::cell::RefCell;
use std::rc::Rc;
use yew::{Callback, Html};

const RUNS: u64 = 10;
const SEARCH_SECONDS: u32 = 30;

thread_local! {
    /// Reaches the latest lab's card. It has no effect once that lab is closed.
    static OPEN_CARD: RefCell<Callback<Event>> = RefCell::default();
}

/// Makes `text` the latest failure, which the open or the next lab of its workload then tries.
pub fn offer_failure(text: &str) {
    SavedFailure { file: text.to_owned(), standing: Standing::Untried }.store();
    OPEN_CARD.with_borrow(Clone::clone).emit(Event::TrySavedFailure);
}

struct Controller {
    callbacks: TesterCallbacks<Event>,
    card: Card,
    /// The card as of the last event, because the page renders in every frame.
    view: Html,
    runner: Option<Rc<Runner>>,
    /// A test that started by itself leaves the stage alone.
    is_automatic: bool,
    wants_scroll: bool,
    /// Whether the card had the focus, which must not vanish with a button.
    had_focus: bool,
}

pub fn create(panels: TesterCallbacks<TesterEvent>, playback: &Playback) -> Option<Box<dyn Tester>> {
    let lab = LabId::of(playback.player().lab())?;
    let callbacks = TesterCallbacks {
        send: panels.send.reform(|event: Event| -> TesterEvent { Rc::new(event) }),
        dispatch: panels.dispatch,
        close_panels: panels.close_panels,
    };
    OPEN_CARD.set(callbacks.send.clone());
    let saved = SavedFailure::latest().filter(|saved| saved.plan_for(lab).is_some());
    let card = Card {
        lab,
        form: Form::new(lab),
        session: None,
        state: State::Idle,
        has_saved_failure: saved.is_some(),
        is_copied: false,
        has_other_settings: false,
    };
    let mut controller = Controller {
        callbacks,
        card,
        view: Html::default(),
        runner: None,
        is_automatic: false,
        wants_scroll: false,
        had_focus: false,
    };
    if saved.is_some_and(|saved| saved.is_due_in(lab)) {
        controller.try_saved_failure();
        controller.is_automatic = true;
    }
    controller.render();
    Some(Box::new(controller))
}

impl Tester for Controller {
    fn view(&self) -> Html {
        self.view.clone()
    }

    fn start_test(&self) {
        self.callbacks.send.emit(Event::Start);
    }

    fn on_event(&mut self, event: TesterEvent, playback: &mut Playback) {
        let event: Event = event.downcast_ref().cloned().expect("the panels hand back the card's own events");
        self.had_focus = platform::exists(".hunt :focus-visible");
        if matches!(event, Event::Start | Event::TrySavedFailure) {
            let player = playback.player();
            self.card.has_other_settings =
                player.lab().params().any(|param| player.world().setting(param.key) != Some(param.default));
            self.callbacks.dispatch.emit(Msg::Tab(Tab::BreakIt));
        }
        match (event, &self.card.state) {
            (Event::Start, _) => self.search(),
            (Event::Continue, State::Ended(outcome)) => {
                self.card.form.seed = outcome.summary.seed.wrapping_add(1);
                self.search();
            }
            (Event::TryFinding, State::Ended(outcome)) => {
                if let Some(Finding { options, seed, .. }) = outcome.summary.beyond.finding.clone() {
                    self.start(Session::new(Plans::Generated { options, first_seed: seed }));
                }
            }
            (Event::Cancel, _) => self.cancel(playback),
            (Event::Close, _) => {
                self.runner = None;
                self.card.state = State::Idle;
            }
            (Event::Toggle(nemesis), _) => self.card.form.toggle(nemesis),
            (Event::Seed(seed), _) => self.card.form.seed = seed,
            (Event::TrySavedFailure, _) => self.try_saved_failure(),
            (Event::Updated, _) => self.read_updates(playback),
            (Event::Play, State::Ended(outcome)) => {
                stage::play(outcome, playback);
                self.callbacks.close_panels.emit(());
            }
            (Event::Seek(at), State::Ended(outcome)) => stage::seek(outcome, at, playback),
            (Event::CopyLink, State::Ended(Outcome { replay: Some(link), .. })) => {
                panel::copy_link(link);
                self.card.is_copied = true;
            }
            (Event::Save, State::Ended(Outcome { file: Some(file), .. })) => {
                panel::save(Plan::FILE_NAME, Some(file), playback);
            }
            _ => {}
        }
        self.render();
    }

    fn after_render(&mut self) {
        if std::mem::take(&mut self.had_focus) && !platform::exists(".hunt :focus") {
            platform::focus_first(&["#hunt-play", ".hunt-start"]);
        }
        self.wants_scroll = self.wants_scroll && !panel::scroll_into_view();
    }
}

impl Controller {
    fn render(&mut self) {
        self.view = card_view(&self.card, &self.callbacks.send);
    }

    fn search(&mut self) {
        let Card { lab, form, .. } = &self.card;
        let options = Options { nemeses: form.nemeses.clone(), ..lab.options.clone() };
        let plans = Plans::Generated { options, first_seed: form.seed };
        self.start(Session {
            runs: RUNS,
            search_seconds: Some(SEARCH_SECONDS),
            looks_further: true,
            ..Session::new(plans)
        });
    }

    fn try_saved_failure(&mut self) {
        let plan = SavedFailure::latest().and_then(|saved| saved.plan_for(self.card.lab));
        self.card.has_saved_failure = plan.is_some();
        if let Some(plan) = plan {
            self.start(Session::new(Plans::Saved(plan)));
        }
    }

    fn start(&mut self, session: Session) {
        let hash = self.card.lab.module;
        let Some((module, bytes)) = Module::find(hash).zip(open::bytes(hash)) else { return };
        let job = Job::new(self.card.lab.clone(), session.clone(), module.program.clone());
        self.runner = Some(Runner::start(job, &bytes, self.callbacks.send.reform(|()| Event::Updated)));
        self.card.session = Some(session);
        self.card.state = State::Searching(None);
        self.card.is_copied = false;
        self.is_automatic = false;
        self.wants_scroll = true;
    }

    fn cancel(&mut self, playback: &mut Playback) {
        let passed = self.card.run_count();
        self.runner = None;
        if let State::Decided(found, _) = std::mem::replace(&mut self.card.state, State::Stopped { passed }) {
            self.finish(found, playback);
        }
    }

    fn read_updates(&mut self, playback: &mut Playback) {
        for update in self.runner.as_deref().map_or_default(Runner::take_updates) {
            match (update, &mut self.card.state) {
                // The smallest run is played once more to record it, which the reader needn't know.
                (Update::Progress(progress), State::Decided(_, shown)) => {
                    if matches!(progress.phase, Phase::Shrinking | Phase::LookingFurther) {
                        *shown = Some(progress);
                    }
                }
                (Update::Progress(progress), state) => *state = State::Searching(Some(progress)),
                (Update::Decided(found), state) => *state = State::Decided(found, None),
                (Update::Ended(Ok(outcome)), _) => self.finish(outcome, playback),
                (Update::Ended(Err(_)), State::Decided(..)) => self.cancel(playback),
                (Update::Ended(Err(why)), state) => {
                    self.runner = None;
                    *state = State::Refused(why);
                }
            }
        }
    }

    fn finish(&mut self, outcome: Outcome, playback: &mut Playback) {
        let is_saved = self.card.session.as_ref().is_some_and(|session| session.plans.is_saved());
        let file =
            if is_saved { SavedFailure::latest().map(|saved| saved.file) } else { outcome.file.clone() };
        if let Some(file) = file {
            let has_passed = outcome.summary.verdict == Verdict::Pass;
            let standing =
                if has_passed { Standing::Fixed } else { Standing::FailedIn(self.card.lab.to_string()) };
            SavedFailure { file, standing }.store();
            self.card.has_saved_failure = true;
        }

        let headline = outcome::headline(&outcome.summary, is_saved);
        if self.is_automatic {
            // The card might be out of sight.
            toast::note(headline);
        } else {
            stage::play(&outcome, playback);
            let summary = &outcome.summary;
            let violation = summary.failure.as_ref().map(|failure| failure.message.clone());
            let detail = violation.or_else(|| summary.beyond.describe(&summary.options)).unwrap_or_default();
            playback.announce_to_screen_reader(format!("{headline} {detail}"));
        }
        self.runner = None;
        self.card.state = State::Ended(outcome);
        self.wants_scroll = true;
    }
}
