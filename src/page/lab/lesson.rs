//! The lesson that is given on this page, if one is.

use super::LabPage;
use netsplit_core::controls::{LessonAction, Selection};
use netsplit_core::player::Side;
use yew::prelude::*;

impl LabPage {
    /// Does what the reader asks of the lesson.
    pub(super) fn handle_lesson_msg(&mut self, turn: LessonAction) {
        if let Some(active_lesson) = &mut self.active_lesson {
            active_lesson.handle_msg(turn, &mut self.playback.player_mut());
            self.playback.notice = None;
        }
    }

    /// Answers the open question with what was clicked, if there is one that asks for a node.
    pub(super) fn try_answer_question_with_node(&mut self, clicked: Selection) -> bool {
        let active_lesson = self.active_lesson.as_mut();
        active_lesson.is_some_and(|active_lesson| {
            active_lesson.try_answer_question_with_node(clicked, &mut self.playback.player_mut())
        })
    }

    /// Lets the lesson see what has become of the run.
    pub(super) fn sync_lesson_with_run(&mut self) {
        if let Some(active_lesson) = &mut self.active_lesson {
            active_lesson.sync_with_run(&mut self.playback.player_mut());
        }
    }

    /// The card of the lesson.
    pub(super) fn lesson_card_view(&self) -> Html {
        let player = self.playback.player_at_last_panel_refresh(Side::Left);
        let card =
            self.active_lesson.as_ref().map(|active_lesson| active_lesson.card_view(player, &self.dispatch));
        html! { <div class="lesson-place">{ for card }</div> }
    }
}
