//! Actions that consist of several inputs, which *Undo* reverts together.

use super::Player;
use netsplit_sim::{Input, MessageId, TimedInput};

impl Player {
    /// Makes one action out of the last two, and names it after the second.
    pub(crate) fn join_last_two_actions(&mut self) {
        if let [.., first, second] = &mut self.undo[..] {
            first.action = std::mem::take(&mut second.action);
            self.undo.pop();
        }
    }

    /// Adds deliveries to the last action. Acting once per message would copy the world thousands of times in
    /// a swarm.
    pub(crate) fn deliver_with_last_action(&mut self, messages: &[MessageId]) {
        if messages.is_empty() {
            return;
        }
        let when = self.current_instant();
        let place = self.inputs_at_playhead;
        self.truncate_branch();
        let inputs = &mut self.branches[self.active].inputs;
        let mut later = inputs.split_off(place);
        inputs.extend(messages.iter().map(|message| TimedInput { when, input: Input::Deliver(*message) }));
        inputs.append(&mut later);
        self.apply_due_inputs();
        self.rebuild_frame();
    }
}
