//! The action bar of a node or a site covers part of the stage, so it closes when the reader turns to something else.

use super::{Msg, Playback, Question, Selection, sites};
use crate::player::Player;
use crate::player::network_links::isolate_node_input;
use netsplit_sim::Input;

impl Playback {
    /// Returns the selection that the stage shows and that the buttons above the stage act on.
    pub fn stage_selection(&self) -> Option<Selection> {
        self.selection.filter(|_| self.selection != self.dismissed)
    }

    pub(super) fn close_action_bar(&mut self) {
        self.dismissed = self.selection;
    }

    /// The bar's own buttons don't close it here, because one of them might have the keyboard's focus.
    pub(super) fn close_action_bar_if_done(&mut self, msg: &Msg) {
        let Some(selection @ (Selection::Node(_) | Selection::Site(_))) = self.selection else { return };
        let is_done = match msg {
            Msg::Act(cut @ Input::Cut { .. }) => {
                isolation_of(selection, &self.current_player(self.side).get()).as_ref() != Some(cut)
            }
            Msg::Why(question) => !matches!(question, Question::Waiting(_)),
            Msg::Act(Input::Heal(_) | Input::HealAll) | Msg::ActAll(_) | Msg::Tool(_) => true,
            _ => false,
        };
        if is_done {
            self.close_action_bar();
        }
    }
}

fn isolation_of(selection: Selection, player: &Player) -> Option<Input> {
    match selection {
        Selection::Node(node) => isolate_node_input(node, player.node_names().len()),
        Selection::Site(nth) => sites::isolate(player.world().sites().get(nth)?, player.world()),
        _ => None,
    }
}
