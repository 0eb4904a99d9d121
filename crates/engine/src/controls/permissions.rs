//! What the author of an embed lets its readers do to the run.

use super::{Dialog, Msg, Selection, Tool};
use netsplit_sim::Input;

/// A set of the kinds of action.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Permissions(u8);

impl Default for Permissions {
    fn default() -> Self {
        Permissions::ALL
    }
}

impl Permissions {
    pub const NOTHING: Self = Permissions(0);
    /// Killing and restarting nodes.
    pub const KILL: Self = Permissions(1);
    /// Splitting and healing the network.
    pub const SPLIT: Self = Permissions(2);
    /// The lab's own commands.
    pub const WORK: Self = Permissions(4);
    /// These three, and every other way to change a run.
    pub const ALL: Self = Permissions(u8::MAX);

    #[must_use]
    pub fn with(self, other: Self) -> Self {
        Permissions(self.0 | other.0)
    }

    pub fn has(self, other: Self) -> bool {
        self.with(other) == self
    }

    /// Whether a reader can send `msg`. Playing, seeking, asking why and starting over are always allowed.
    pub fn allows(self, msg: &Msg) -> bool {
        match msg {
            Msg::Act(input) => self.allows_input(input),
            Msg::ActAll(inputs) => inputs.iter().all(|input| self.allows_input(input)),
            Msg::Tool(Tool::Kill) => self.has(Self::KILL),
            Msg::Tool(Tool::Cut | Tool::Links) | Msg::Dialog(Some(Dialog::Split)) => self.has(Self::SPLIT),
            Msg::Dialog(Some(Dialog::Command(..))) => self.has(Self::WORK),
            Msg::Select(Some(Selection::Node(_))) => self.has(Self::KILL) || self.has(Self::WORK),
            Msg::Select(Some(Selection::Site(_))) => self.has(Self::KILL) || self.has(Self::SPLIT),
            Msg::Undo => self != Self::NOTHING,
            Msg::Select(Some(Selection::Message(_)))
            | Msg::Dialog(Some(Dialog::Skew(_)))
            | Msg::ByHand(_)
            | Msg::NewRun
            | Msg::RestartWithSeed(_)
            | Msg::RestartWithSetting(..)
            | Msg::Resized(_)
            | Msg::Opening
            | Msg::Scene(_) => self == Self::ALL,
            _ => true,
        }
    }

    pub fn allows_input(self, input: &Input) -> bool {
        self.has(match input {
            Input::Crash(_) | Input::Restart(_) => Self::KILL,
            Input::Cut { .. } | Input::Heal(_) | Input::HealAll => Self::SPLIT,
            Input::Command { .. } => Self::WORK,
            _ => Self::ALL,
        })
    }
}
