//! Host page commands that are waiting for a node to take a role, such as `kill leader` during an election.
//! Each command runs as soon as a node has the role that it names.

use super::LabPage;
use super::host_commands::HostCommand;
use netsplit_engine::player::Cues;
use netsplit_lessons::embed_command::EmbedCommandAction;
use netsplit_lessons::{RoleNotHeld, word};
use netsplit_sim::{MS, Micros};
use netsplit_text::t;
use yew::Callback;

/// How long a command waits for a node to take the named role, in µs of simulated time.
const TIMEOUT: Micros = 10_000 * MS;

pub struct CommandWaitingForRole {
    command: HostCommand,
    /// The display name of the awaited role.
    role: String,
    /// The simulated time at which the command times out.
    until: Micros,
}

impl CommandWaitingForRole {
    /// Returns the status message shown while the command waits.
    pub fn waiting_text(&self) -> String {
        t!("{line}: waiting, no {role} yet", line = self.command.line, role = self.role)
    }
}

impl LabPage {
    /// Queues the command and plays the run until the command can be executed. A repeated command is queued
    /// only once.
    pub(super) fn defer_command_until_role_exists(&mut self, command: HostCommand, role: &RoleNotHeld) {
        if let Some(same) = self.pending_commands.iter_mut().find(|other| other.command.line == command.line)
        {
            let first = same.command.answer.clone();
            let second = command.answer;
            same.command.answer = Callback::from(move |why: Option<String>| {
                first.emit(why.clone());
                second.emit(why);
            });
            return;
        }
        let until = self.player().current_instant().at + TIMEOUT;
        let awaited = CommandWaitingForRole { command, role: word(&role.0), until };
        self.playback.announce_to_screen_reader(awaited.waiting_text());
        self.playback.player_mut().pace.set_cues(Cues::Pace);
        self.playback.set_playing(true);
        self.pending_commands.push(awaited);
    }

    /// Rejects all pending commands because a new run is starting.
    pub(super) fn cancel_pending_commands(&mut self) {
        for awaited in self.pending_commands.drain(..) {
            awaited
                .command
                .answer
                .emit(Some(t!("A new run began before this command ran. Try again.").to_owned()));
        }
    }

    /// Runs the oldest pending command if a node now has the role that it names, or rejects the command if it
    /// has timed out. Returns whether it did either.
    pub(super) fn run_next_pending_command(&mut self) -> bool {
        let Some(CommandWaitingForRole { command, until, .. }) = self.pending_commands.first() else {
            return false;
        };
        if !self.host_queue.is_idle() || self.playback.is_catching_up() {
            return false;
        }
        let action = (command.read)(&command.line, &self.player());
        if matches!(action, EmbedCommandAction::WaitFor(_)) && self.player().current_instant().at < *until {
            return false;
        }
        let first = self.pending_commands.remove(0);
        self.perform_host_action(action);
        self.answer_host(first.command.answer);
        true
    }
}
