//! A single token goes round a ring, and only its holder can enter (Le Lann 1977).

use super::{Body, Context, Phase, Process};

impl Process {
    /// Keeps the token for one visit to the critical section, or passes it on immediately.
    pub(super) fn on_token(&mut self, cx: &mut Context) {
        match self.phase {
            Phase::Waiting(_) => self.enter(cx),
            Phase::Idle | Phase::Printing(_) => self.pass_token(cx),
        }
    }

    pub(super) fn pass_token(&mut self, cx: &mut Context) {
        self.send(cx.config.successor(cx.me), Body::Token, cx);
    }
}
