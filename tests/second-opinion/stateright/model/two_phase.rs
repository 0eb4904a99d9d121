//! Two-phase commit, transcribed from Lamport and Gray's specification in the TLA+ examples
//! (`transaction_commit/TwoPhase.tla`). Node 0 is the transaction manager, and the others are resource
//! managers. This test fixture models the specification's actions as commands and message deliveries, each of
//! which is a no-op unless its action is enabled.

use netsplit_sim::config;
use netsplit_sim::*;
use serde::Serialize;

config! {
    /// The number of participants.
    pub struct Parties {
        managers: u64 = 3, 1..=5, Unit::Count, restart, "Resource managers", "RM";
    }
}

/// The specification's `Message` set.
#[derive(Clone, Debug, PartialEq, Serialize)]
pub enum Word {
    Prepared,
    Commit,
    Abort,
}

impl Message for Word {
    fn style(&self) -> MessageStyle {
        MessageStyle {
            kind: Label::untranslated("Word"),
            form: MessageRole::Request,
            tone: Tone::Follow,
            routine: false,
        }
    }
    fn label(&self) -> String {
        format!("{self:?}")
    }
    fn fields(&self) -> Vec<InspectorField> {
        Vec::new()
    }
}

/// `rmState` and `tmState`.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize)]
pub enum State {
    /// Also stands for the transaction manager's *init* state.
    Working,
    Prepared,
    Committed,
    Aborted,
}

#[derive(Clone, Debug, Serialize)]
pub enum TwoPhase {
    /// The transaction manager. `prepared` is `tmPrepared`, the resource managers from which it has received
    /// *Prepared*.
    Transaction {
        state: State,
        prepared: Vec<NodeId>,
    },
    Resource {
        state: State,
    },
}

/// The specification's actions that aren't triggered by a message.
#[derive(Clone, Copy, Debug, PartialEq)]
pub enum Act {
    TmCommit,
    TmAbort,
    RmPrepare,
    RmChooseToAbort,
}

const TM: NodeId = NodeId(0);

fn tell_all(word: &Word, cx: &mut Context<TwoPhase>) {
    for manager in 1..=cx.config.managers {
        cx.send(NodeId(manager as u16), word.clone());
    }
}

impl Protocol for TwoPhase {
    type Kind = bool;
    type Message = Word;
    type Timer = ();
    type Command = Act;
    type Config = Parties;
    type Disk = ();

    fn roster(config: &Parties) -> Vec<NodeSpec<Self>> {
        let spec = |i| NodeSpec {
            name: format!("r{i}"),
            kind: i == 0,
            role: "party",
            place: StagePosition::Ring,
            disk: (),
        };
        (0..=config.managers).map(spec).collect()
    }

    fn start(is_tm: bool, _: &mut Context<Self>) -> Self {
        let state = State::Working;
        if is_tm {
            TwoPhase::Transaction { state, prepared: Vec::new() }
        } else {
            TwoPhase::Resource { state }
        }
    }

    fn on_message(&mut self, from: NodeId, word: Word, _: &mut Context<Self>) {
        match (self, word) {
            // TMRcvPrepared
            (TwoPhase::Transaction { state: State::Working, prepared }, Word::Prepared) => {
                if let Err(place) = prepared.binary_search(&from) {
                    prepared.insert(place, from);
                }
            }
            // RMRcvCommitMsg
            (TwoPhase::Resource { state }, Word::Commit) => *state = State::Committed,
            // RMRcvAbortMsg
            (TwoPhase::Resource { state }, Word::Abort) => *state = State::Aborted,
            _ => {}
        }
    }

    fn on_timer(&mut self, (): (), _: &mut Context<Self>) {}

    fn on_command(&mut self, act: Act, cx: &mut Context<Self>) {
        match (self, act) {
            (TwoPhase::Transaction { state, prepared }, Act::TmCommit)
                if *state == State::Working && prepared.len() as u64 == cx.config.managers =>
            {
                *state = State::Committed;
                tell_all(&Word::Commit, cx);
            }
            (TwoPhase::Transaction { state, .. }, Act::TmAbort) if *state == State::Working => {
                *state = State::Aborted;
                tell_all(&Word::Abort, cx);
            }
            (TwoPhase::Resource { state }, Act::RmPrepare) if *state == State::Working => {
                *state = State::Prepared;
                cx.send(TM, Word::Prepared);
            }
            (TwoPhase::Resource { state }, Act::RmChooseToAbort) if *state == State::Working => {
                *state = State::Aborted;
            }
            _ => {}
        }
    }
}
