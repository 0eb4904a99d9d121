//! Saves the open example after every change, and asks before dropping what can't be saved.

use super::drafts::Work;
use super::editor::{Event, ExampleEditor, Shown};
use super::{Purpose, outcomes, set_up, steps, text};
use crate::platform::{self, records};
use netsplit_catalogue::link as run_link;
use netsplit_engine::controls::Playback;
use netsplit_lessons::example::{TEXT_MAX, link};
use netsplit_text::t;
use yew::prelude::*;

impl ExampleEditor {
    /// Returns the example, once it is more than the run on the screen.
    pub(super) fn work(&self, playback: &Playback) -> Option<Work> {
        self.has_work().then(|| Work {
            text: self.payload.clone(),
            run: self.loose_run(playback).map_or_default(|run| run_link::encode(&run)),
            caption: if self.caption.is_empty() { String::new() } else { link::encode(&self.caption) },
            unfinished: self.unfinished.clone(),
        })
    }

    pub(super) fn has_work(&self) -> bool {
        self.is_written || !self.caption.is_empty() || !self.refused.is_empty()
    }

    pub(super) fn save(&mut self, playback: &Playback) {
        self.unload_warning = self.question_before_leaving().map(|_| records::ask_before_unloading());
        if let Some(set_up) = &self.set_up {
            self.refused = set_up.refused();
        }
        let unfinished = self.encode_unfinished();
        self.needs_saving |= unfinished != self.unfinished;
        self.unfinished = unfinished;
        if std::mem::take(&mut self.needs_saving) {
            self.place.save(self.work(playback));
            // The author has turned to this example, whose steps need the room.
            self.list = None;
        }
    }

    fn question_before_leaving(&self) -> Option<&'static str> {
        (self.document.text.len() > TEXT_MAX)
            .then(|| t!("The text is too long to be saved. Discard your latest changes?"))
    }

    /// Returns whether everything is saved, or else whether the author agrees to lose the rest.
    pub(super) fn may_leave(&self) -> bool {
        self.question_before_leaving().is_none_or(platform::confirm)
    }

    /// Does the same for an event, if that would drop anything.
    pub(super) fn may_handle(&self, event: &Event) -> bool {
        match event {
            // These close the step's form.
            Event::Undo
            | Event::Open(Purpose::SetUp)
            | Event::Show(Shown::Text)
            | Event::Text(text::Event::GoToLine(_))
            | Event::Outcomes(outcomes::Event::AskClass { .. })
            | Event::Steps(
                steps::Event::Add | steps::Event::Visit(_) | steps::Event::MoveTo(_) | steps::Event::Remove,
            ) if self.has_unfinished_question() => {
                platform::confirm(t!("Your question isn't finished. Discard your latest changes to it?"))
            }
            Event::Undo | Event::Show(Shown::Nothing) | Event::SetUp(set_up::Event::Blank) => {
                self.may_leave()
            }
            _ => true,
        }
    }

    /// Returns the click handler for a link that leaves the example.
    pub(super) fn asks_before_leaving(&self) -> Callback<MouseEvent> {
        let question = self.question_before_leaving();
        Callback::from(move |event: MouseEvent| {
            if !question.is_none_or(platform::confirm) {
                event.prevent_default();
            }
        })
    }
}
