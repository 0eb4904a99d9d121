//! Commands from a host page. They run in order, and each is answered once the page shows its result.

use super::{Event, LabPage};
use gloo_timers::future::TimeoutFuture;
use netsplit_engine::controls::{AdvanceOutcome, Msg, Notice};
use netsplit_engine::player::{Player, StepSize, look_for_step};
use netsplit_lessons::embed_command::EmbedCommandAction;
use netsplit_text::t;
use std::collections::VecDeque;
use yew::prelude::*;

/// A function that parses a command line into an action on the run.
pub type EmbedCommandInterpreter = fn(&str, &Player) -> EmbedCommandAction;

/// A callback that receives a command's error message, or `None` on success.
pub type Answer = Callback<Option<String>>;

pub struct HostCommand {
    pub line: String,
    pub read: EmbedCommandInterpreter,
    /// Whether to wait until a node has the role that the command names.
    pub waits: bool,
    pub answer: Answer,
}

#[derive(Default)]
pub struct HostQueue {
    commands: VecDeque<HostCommand>,
    /// The reply callback for the command that is waiting for the run to catch up.
    unanswered: Option<Answer>,
    /// The replies to finished commands. Yew can pause between rendering the page and rendering its stage, so
    /// an immediate reply could reach the host while the stage is out of date.
    replies: Vec<(Answer, Option<String>)>,
}

impl HostQueue {
    pub fn is_idle(&self) -> bool {
        self.commands.is_empty() && self.unanswered.is_none()
    }

    pub fn send_replies(&mut self) {
        for (answer, error) in self.replies.drain(..) {
            answer.emit(error);
        }
    }

    /// Rejects all outstanding commands so that the host doesn't wait forever.
    pub fn cancel(&mut self) {
        self.send_replies();
        for answer in
            self.unanswered.take().into_iter().chain(self.commands.drain(..).map(|command| command.answer))
        {
            answer.emit(Some(t!("The lab was closed before this command finished.").to_owned()));
        }
    }
}

impl LabPage {
    pub(super) fn receive_host_command(&mut self, ctx: &Context<Self>, command: HostCommand) {
        let is_idle = self.host_queue.is_idle();
        self.host_queue.commands.push_back(command);
        if is_idle {
            self.run_host_commands(ctx);
        }
    }

    /// Runs as many queued commands as fit in the current time slice.
    pub(super) fn run_host_commands(&mut self, ctx: &Context<Self>) {
        if self.playback.is_catching_up() && self.playback.catch_up(0.0) == AdvanceOutcome::Jumped {
            self.refresh_after_change();
        }
        while !self.playback.is_catching_up() {
            if let Some(answer) = self.host_queue.unanswered.take() {
                self.answer_host(answer);
            }
            let Some(command) = self.host_queue.commands.pop_front() else { return };
            let action = (command.read)(&command.line, &self.player());
            match action {
                // The point at which a step ends must not depend on the speed of the machine.
                EmbedCommandAction::Do(Msg::Forward(step)) if !self.pause_and_look_for(step) => {
                    self.host_queue.commands.push_front(command);
                    break;
                }
                EmbedCommandAction::WaitFor(role) if command.waits => {
                    self.defer_command_until_role_exists(command, &role);
                }
                action => {
                    // Commands with `waits` set come from links in the host page's text, and a reader who
                    // clicks such a link wants to see its effect.
                    let resumes = command.waits
                        && matches!(action, EmbedCommandAction::Do(Msg::Act(_) | Msg::ActAll(_)))
                        && matches!(self.playback.notice, Some(Notice::Violation { .. }));
                    self.perform_host_action(action);
                    if resumes
                        && !matches!(self.playback.notice, Some(Notice::Error(_)))
                        && self.active_lesson.is_none()
                    {
                        self.playback.set_playing(true);
                    }
                    self.host_queue.unanswered = Some(command.answer);
                }
            }
        }
        // Use a timer, because a lab that is out of view gets no animation frames.
        ctx.link().send_future(async {
            TimeoutFuture::new(0).await;
            Event::ResumeHostCommands
        });
    }

    fn pause_and_look_for(&mut self, step: StepSize) -> bool {
        self.playback.set_playing(false);
        look_for_step(&mut self.playback.player_mut().timeline, step)
    }

    /// Performs the action immediately, or shows an error if no node has the required role.
    pub(super) fn perform_host_action(&mut self, action: EmbedCommandAction) {
        // Clear any earlier error so that it isn't attributed to this command.
        self.playback.notice.take_if(|notice| matches!(notice, Notice::Error(_)));
        self.handle_msg(match action {
            EmbedCommandAction::Do(msg) => msg,
            EmbedCommandAction::WaitFor(why) => Msg::ShowError(format!("{why}.")),
        });
        self.refresh_after_change();
    }

    /// Queues the reply to the latest command, with the reason why it failed, if it did.
    pub(super) fn answer_host(&mut self, answer: Answer) {
        let error = match &self.playback.notice {
            Some(Notice::Error(why)) => Some(why.clone()),
            _ => None,
        };
        self.host_queue.replies.push((answer, error));
    }
}
