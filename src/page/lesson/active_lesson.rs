//! A lesson and its reader.

use super::card::{LessonCardProps, lesson_card_view};
use super::progress::save_progress;
use super::speaker;
use crate::page::memo::memo_view_by_version;
use netsplit_core::controls::presentation_messages::LessonStatus;
use netsplit_core::controls::{LessonAction, Msg, PlayerHandle, Selection};
use netsplit_core::lazy::{Lazy, lazy};
use netsplit_core::lesson::progress::Progress;
use netsplit_core::lesson::{self, Answer, Guide, State};
use netsplit_core::player::Player;
use netsplit_core::scenario::route::{self, LessonSource};
use netsplit_draw::stage::look::{Highlights, Words};
use netsplit_lesson_format::Answers;
use netsplit_text::t;
use std::rc::Rc;
use yew::prelude::*;

/// What the page of a lab knows of a lesson that is given on it. What does it is loaded with the lessons.
pub trait ActiveLesson {
    /// Its title.
    fn title(&self) -> &str;
    /// Its address, at the step where it stands.
    fn current_step_url(&self) -> String;
    /// What the stage shows of the nodes.
    fn stage_highlights(&self) -> Rc<Highlights>;
    /// The classes of the page: which parts of it are shown.
    fn css_classes(&self) -> String;
    /// Whether there are tools on the stage, and all other controls.
    fn has_tools(&self) -> bool;
    /// Whether there is the space-time diagram.
    fn has_diagram(&self) -> bool;
    /// Does what the reader asks of it.
    fn handle_msg(&mut self, turn: LessonAction, player: &mut Player);
    /// Answers the open question with a node, or one of its events, if it asks for a node.
    fn try_answer_question_with_node(&mut self, clicked: Selection, player: &mut Player) -> bool;
    /// Sees what has become of the run.
    fn sync_with_run(&mut self, player: &mut Player);
    /// How it stands, for whoever teaches.
    fn status_for_notes_window(&self, player: &Player) -> LessonStatus;
    /// Its card.
    fn card_view(&self, player: &PlayerHandle, dispatch: &Callback<Msg>) -> Html;
}

/// Opens a lesson at one of its steps, with its run.
type Open = fn(&LessonSource, usize) -> Result<(Box<dyn ActiveLesson>, Player), String>;

/// What opens a lesson.
pub static OPEN_LESSON: Lazy<Open> = lazy!(lessons: Open = open);

struct GuidedLesson {
    /// Shared with the card, which is asked for in every frame.
    guide: Rc<Guide>,
    which: LessonSource,
    /// Why it could not go on from where the reader was.
    refused: Option<String>,
    light: Rc<Highlights>,
    /// Whether the reader wants all controls, or only what the lesson needs; none as long as the lesson decides.
    controls: Option<bool>,
    /// Changes with everything that the card shows.
    version: u64,
}

fn open(which: &LessonSource, step: usize) -> Result<(Box<dyn ActiveLesson>, Player), String> {
    let lesson = lesson::of(which).ok_or(t!("the lesson hasn't loaded. Reload the page"))?;
    let mut player = lesson::player(&lesson).map_err(|why| why.to_string())?;
    let last = lesson.steps.len() - 1;
    let mut guide = Guide::begin(Rc::new(lesson), &mut player);
    while guide.step() < step.min(last) && !matches!(guide.state(), State::Stuck(_)) {
        guide.press(&mut player);
    }
    // The summary is the step after the last.
    if step > last && guide.next_section().is_some() {
        while guide.summary().is_empty() && !matches!(guide.state(), State::Stuck(_)) {
            guide.press(&mut player);
        }
    }
    guide.fit_pace(&mut player);
    let mut active_lesson = GuidedLesson {
        guide: Rc::new(guide),
        which: which.clone(),
        refused: None,
        light: Rc::default(),
        controls: None,
        version: 0,
    };
    active_lesson.look();
    Ok((Box::new(active_lesson), player))
}

/// The stage as a guide wants it, with cells beside the nodes or without.
pub(super) fn stage_highlights_for_guide(guide: &Guide, cells: bool) -> Highlights {
    let words = if cells { Words::Told } else { Words::NoCells };
    Highlights {
        hidden: guide.hidden().to_vec(),
        pointed: guide.focus().to_vec(),
        rings: guide.rings().to_vec(),
        spot: None,
        words,
    }
}

impl GuidedLesson {
    fn guide(&mut self) -> &mut Guide {
        Rc::make_mut(&mut self.guide)
    }

    /// Its id, or the path of its file.
    fn id(&self) -> &str {
        match &self.which {
            LessonSource::Ours(id) => id,
            LessonSource::From { path, .. } => path,
        }
    }

    /// Sees what the guide shows now.
    fn look(&mut self) {
        let light = stage_highlights_for_guide(&self.guide, self.shows("cells"));
        if *self.light != light {
            self.light = Rc::new(light);
        }
        self.version += 1;
    }

    /// Whether the summary has the page to itself.
    fn is_summing_up(&self) -> bool {
        !self.guide.summary().is_empty()
    }

    /// Whether a part of the page is there.
    fn shows(&self, part: &str) -> bool {
        match self.controls {
            _ if self.is_summing_up() => false,
            Some(true) => true,
            // What the lesson shows to begin with: its picture may be the diagram.
            Some(false) => self.guide.shows(part) && !self.guide.shows("tools"),
            None => self.guide.shows(part),
        }
    }

    /// Whether the next click on a node is an answer.
    fn asks_for_a_node(&self) -> bool {
        let asked = self.guide.question().map(|question| &question.answers);
        *self.guide.state() == State::Asking && matches!(asked, Some(Answers::Node { .. }))
    }

    /// Goes on from where the reader is, if the rest of the lesson can be given there.
    fn continue_from_here(&mut self, player: &mut Player) {
        match self.guide.can_continue_from_here(player) {
            Ok(()) => self.guide().continue_from_here(player),
            Err(why) => {
                let why = lesson::plain(&why);
                self.refused = Some(t!("The lesson can't continue from here: {why}", why));
            }
        }
    }
}

impl ActiveLesson for GuidedLesson {
    fn title(&self) -> &str {
        &self.guide.lesson().title
    }

    fn current_step_url(&self) -> String {
        route::lesson_source_address(&self.which, self.guide.step() + usize::from(self.is_summing_up()))
    }

    fn stage_highlights(&self) -> Rc<Highlights> {
        self.light.clone()
    }

    fn css_classes(&self) -> String {
        let mut classes = if self.is_summing_up() { "teaching summing-up" } else { "teaching" }.to_owned();
        for part in netsplit_lesson_format::PARTS.iter().filter(|part| self.shows(part)) {
            classes += " with-";
            classes += part;
        }
        classes
    }

    fn has_tools(&self) -> bool {
        self.shows("tools")
    }

    fn has_diagram(&self) -> bool {
        self.shows("diagram")
    }

    fn handle_msg(&mut self, turn: LessonAction, player: &mut Player) {
        self.refused = None;
        match turn {
            LessonAction::ContinueByClicker if self.guide.off_script(player).is_some() => {
                self.guide().return_to_lesson(player);
            }
            LessonAction::Continue | LessonAction::ContinueByClicker => self.guide().press(player),
            LessonAction::Back => self.guide().back(player),
            LessonAction::Start => self.guide().go_to_step(0, player),
            LessonAction::Choose(place) => self.guide().reply(Answer::Choice(place), player),
            LessonAction::ReturnToLesson => self.guide().return_to_lesson(player),
            LessonAction::ContinueFromHere => self.continue_from_here(player),
            LessonAction::ToggleControls => {
                self.controls = Some(!self.has_tools());
                self.guide().close_summary(player);
            }
        }
    }

    fn try_answer_question_with_node(&mut self, clicked: Selection, player: &mut Player) -> bool {
        let node = match clicked {
            Selection::Node(node) => Some(node),
            // With all controls, a click on an event goes to its instant, as in a lab.
            Selection::Event(n) if !self.has_tools() => player.trace().event(n).map(|event| event.node),
            _ => None,
        };
        let Some(node) = node.filter(|_| self.asks_for_a_node()) else { return false };
        self.guide().reply(Answer::Node(node), player);
        true
    }

    fn sync_with_run(&mut self, player: &mut Player) {
        self.guide().follow(player);
        // With all controls, the speed is the reader's to choose.
        if self.has_tools() {
            player.set_haste(1.0);
        } else {
            self.guide().fit_pace(player);
        }
        self.look();
        let now = match self.guide.state() {
            State::Over => Progress::Done,
            _ => Progress::Begun(self.guide.step() + 1),
        };
        if let LessonSource::Ours(id) = &self.which {
            save_progress(id, now);
        }
    }

    fn status_for_notes_window(&self, player: &Player) -> LessonStatus {
        speaker::lesson_status_for_notes_window(&self.guide, player)
    }

    fn card_view(&self, player: &PlayerHandle, dispatch: &Callback<Msg>) -> Html {
        let (player, dispatch) = (player.clone(), dispatch.clone());
        let (guide, refused, id) = (self.guide.clone(), self.refused.clone(), self.id().to_owned());
        let print = route::handout_address(&self.which);
        let strayed = guide.off_script(&player.get()).is_some();
        let view = move || {
            let player = player.get();
            let next = if *guide.state() == State::Over { next(&id) } else { None };
            let next = next.as_ref().map(|(id, title)| (*id, &**title));
            let (refused, print) = (refused.as_deref(), print.clone());
            let stands = LessonCardProps { id: &id, guide: &guide, player: &player, print, refused, next };
            lesson_card_view(&stands, &dispatch)
        };
        memo_view_by_version((self.version, strayed.into()), view)
    }
}

/// The lesson after one: its id and title.
fn next(id: &str) -> Option<(&'static str, String)> {
    let next = lesson::ids().skip_while(|known| *known != id).nth(1)?;
    Some((next, lesson::find(next)?.title))
}
