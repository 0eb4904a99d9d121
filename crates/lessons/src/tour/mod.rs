//! The invitations of a lab's *Start* panel.
//!
//! Their words are fixed, so their runs are too. Each invitation begins from a state that doesn't depend on when it is
//! taken. If the visitor's run is in any other state, the invitation plays on a new branch.
//!
//! The visitor can also act, rewind, undo or pick another scene at any time. So the tour only remembers what each
//! invitation did, and works out its [`Position`] by comparing that with the run.

mod plan;
mod runs;

use netsplit_engine::controls::{AdvanceOutcome, Msg, Notice, Playback, primary_protocol_command};
use netsplit_engine::lab::Lab;
use netsplit_engine::player::{Player, Setup, Side, SpeedMode, StopReason};
use netsplit_engine::scenario::ScenarioError;
use netsplit_lesson_format::start::{Invitation, Start};
use netsplit_sim::{Input, Micros};
use netsplit_text::tr;
use plan::{Action, Beat, Plan, actions, copy, until};
use runs::Runs;
use std::collections::VecDeque;

/// An invitation that would take longer to watch, apart from reading its sentences, is sped up.
const WATCH_SECONDS_MAX: f64 = 6.0;

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Position {
    /// This many invitations have played to their end, and nothing else has been done to the run.
    After(usize),
    /// The invitation with this index is on its way to its goal.
    During(usize),
    /// The run has taken another course, to which the invitations' texts might not apply.
    Elsewhere,
}

/// What an invitation has done, or is going to do.
struct Taken {
    /// The run at the invitation's end, where the next one can begin.
    result: Player,
    /// How many of `actions` came before the invitation.
    earlier: usize,
    actions: Vec<Action>,
    began: Micros,
    /// Whether the invitation carries on with the visitor's run, but not from the moment that was shown.
    has_jumped: bool,
}

impl Taken {
    fn setup(&self) -> &Setup {
        &self.result.current_branch().setup
    }
}

/// The rest of the latest invitation.
struct Performance {
    beats: VecDeque<Beat>,
    /// How many actions the run has, unless the visitor has interfered.
    done: usize,
    haste: f64,
}

pub struct Tour {
    pub start: Start,
    runs: Runs,
    taken: Vec<Taken>,
    performance: Option<Performance>,
    /// The latest branch that the tour has left although it had the visitor's own actions or settings.
    own_branch: Option<usize>,
}

impl Tour {
    /// Returns `None` if the lab's opening is invalid.
    pub fn new(lab: &'static Lab, start: Start) -> Option<Self> {
        Some(Tour { start, runs: Runs::new(lab)?, taken: Vec::new(), performance: None, own_branch: None })
    }

    pub fn position(&self, player: &Player) -> Position {
        if self.performance.as_ref().is_some_and(|performance| self.is_undisturbed(performance, player)) {
            return Position::During(self.taken.len() - 1);
        }
        let now = player.current_instant().at;
        let past = actions(player, player.timeline.applied_inputs().len());
        let are_requests = |actions: &[Action]| actions.iter().all(|(_, input)| is_request(input, player));
        for (index, taken) in self.taken.iter().enumerate().rev() {
            if !is_run_of(taken.setup(), player) {
                continue;
            }
            let end = taken.result.current_instant().at;
            if let Some(later) = past.strip_prefix(&taken.actions[..])
                && now >= end
                && later.iter().all(|(at, _)| *at >= end)
                && are_requests(later)
            {
                return Position::After(index + 1);
            }
            // The visitor has rewound into the invitation, whose end is still in the recording.
            let has_begun = past.len() > taken.earlier || self.start.invitations[index].new_run.is_some();
            if has_begun
                && taken.actions.starts_with(&past)
                && actions(player, usize::MAX).starts_with(&taken.actions)
            {
                return Position::During(index);
            }
        }
        if is_run_of(&self.runs.opening_setup(player), player) && are_requests(&past) {
            Position::After(0)
        } else {
            Position::Elsewhere
        }
    }

    /// Returns the invitation that can be taken now.
    pub fn offer(&self, player: &Player) -> Option<&Invitation> {
        let Position::After(index) = self.position(player) else { return None };
        self.start.invitations.get(index)
    }

    /// Returns the time to which the run has jumped for the invitation that is playing, or has just played.
    pub fn jump(&self, position: Position) -> Option<Micros> {
        let index = match position {
            Position::During(index) => index,
            Position::After(count) => count.checked_sub(1)?,
            Position::Elsewhere => return None,
        };
        self.taken.get(index).filter(|taken| taken.has_jumped).map(|taken| taken.began)
    }

    /// Returns the branch with the visitor's own run, if the tour has taken them away from it.
    pub fn own_branch(&self, player: &Player) -> Option<usize> {
        self.own_branch.filter(|index| *index < player.timeline.branches.current_index())
    }

    /// Takes the next invitation, and plays the run until it reaches the goal.
    ///
    /// # Errors
    /// Tells the invitation's author why it can't reach its goal. The visitor's run is then left alone.
    pub fn take(&mut self, playback: &mut Playback) -> Result<(), String> {
        let position = self.position(&playback.player());
        let index = match position {
            Position::After(index) if index < self.start.invitations.len() => index,
            _ => return Err(format!("no invitation is on offer at {position:?}")),
        };
        let known = self.known_state(index, &playback.player()).map_err(|why| why.to_string())?;
        let invitation = &self.start.invitations[index];
        let plan = Plan::rehearse(&invitation.script, &known)?;

        let is_new_run = invitation.new_run.is_some();
        let has_jumped = !is_new_run && !is_in_state(&known, &playback.player());
        if is_new_run || has_jumped {
            let name = tr(&invitation.label).to_owned();
            self.switch_to(&known, &name, playback);
        }

        let is_automatic = playback.player().pace.mode() == SpeedMode::Automatic;
        let seconds = if is_automatic { plan.seconds_to_watch(&known) } else { 0.0 };
        let earlier = actions(&known, usize::MAX).len();
        self.taken.truncate(index);
        self.taken.push(Taken {
            result: plan.result,
            earlier,
            actions: plan.actions,
            began: known.current_instant().at,
            has_jumped,
        });
        let haste = (seconds / WATCH_SECONDS_MAX).max(1.0);
        self.performance = Some(Performance { beats: plan.beats.into(), done: earlier, haste });
        playback.set_playing(true);
        self.follow(playback, AdvanceOutcome::Jumped);
        Ok(())
    }

    /// Returns to the opening of the lab, or of the visitor's product, and to the first invitation.
    pub fn start_again(&mut self, playback: &mut Playback) {
        let Ok(opening) = self.runs.opening(&playback.player()) else { return };
        self.end_performance(&mut playback.player_mut());
        self.switch_to(&opening, &opening.current_branch().name, playback);
        self.taken.clear();
        playback.set_playing(true);
    }

    /// Returns the state from which the invitation with this index always begins.
    fn known_state(&self, index: usize, visitor: &Player) -> Result<Player, ScenarioError> {
        match (&self.start.invitations[index].new_run, index.checked_sub(1)) {
            (Some(new_run), _) => self.runs.new_run(new_run, visitor),
            (None, Some(previous)) => Ok(copy(&self.taken[previous].result)),
            (None, None) => self.runs.after_opening(visitor),
        }
    }

    fn switch_to(&mut self, run: &Player, name: &str, playback: &mut Playback) {
        if self.is_visitors_own(&playback.player()) {
            self.own_branch = Some(playback.player().timeline.branches.current_index());
        }
        playback.selection = None;
        playback.notice = None;
        playback.player_mut().add_copy_of(run, name);
    }

    /// Whether the run has anything that the tour can't bring back.
    fn is_visitors_own(&self, player: &Player) -> bool {
        let done = actions(player, usize::MAX);
        let is_ours = done.is_empty() || self.taken.iter().any(|taken| taken.actions.starts_with(&done));
        !is_ours || self.position(player) == Position::Elsewhere
    }

    /// Does what the invitation has planned for this time. Call it after every frame, with that frame's outcome.
    pub fn follow(&mut self, playback: &mut Playback, outcome: AdvanceOutcome) {
        // The notice would cover the invitation's outcome, and the visitor never asked for a scenario.
        if playback.notice == Some(Notice::SceneEnd)
            && self.position(&playback.player()) != Position::Elsewhere
        {
            playback.notice = None;
            playback.pause_until_next_action();
        }
        let Some(mut performance) = self.performance.take() else { return };
        if outcome == AdvanceOutcome::Stopped(StopReason::WaitEnded) {
            playback.set_playing(true);
        }
        if !self.is_undisturbed(&performance, &playback.player()) {
            return self.end_performance(&mut playback.player_mut());
        }

        let now = playback.player().current_instant().at;
        let mut is_held_up = matches!(outcome, AdvanceOutcome::Stopped(_));
        while performance.beats.front().is_some_and(|beat| beat.at == now) {
            if let Some(beat) = performance.beats.pop_front().filter(|beat| !beat.inputs.is_empty()) {
                playback.handle_msg(Side::Left, Msg::ActAll(beat.inputs));
                // The invitation says what its actions do.
                playback.notice.take_if(|notice| matches!(notice, Notice::Explanation(_)));
                performance.done = actions(&playback.player(), usize::MAX).len();
                is_held_up = true;
            }
        }
        // The invitation explains its own violations.
        playback.notice.take_if(|notice| matches!(notice, Notice::Violation { .. }));
        let Some(next) = performance.beats.front() else {
            // Otherwise ongoing work would soon change the picture that the outcome describes.
            playback.pause_until_next_action();
            return self.end_performance(&mut playback.player_mut());
        };
        // A violation or the end of a scene pauses the run, but it can lie on the way to the goal.
        if is_held_up {
            playback.set_playing(true);
        }
        let mut player = playback.player_mut();
        if is_held_up || outcome == AdvanceOutcome::Jumped {
            player.pace.set_pause_condition(Some(until(next.at)));
        }
        let is_automatic = player.pace.mode() == SpeedMode::Automatic;
        player.pace.set_haste(if is_automatic { performance.haste } else { 1.0 });
        self.performance = Some(performance);
    }

    /// Whether the run is still the one that was rehearsed, and hasn't skipped a beat.
    fn is_undisturbed(&self, performance: &Performance, player: &Player) -> bool {
        let (Some(taken), Some(next)) = (self.taken.last(), performance.beats.front()) else { return false };
        is_run_of(taken.setup(), player)
            && (taken.began..=next.at).contains(&player.current_instant().at)
            && taken.actions.get(..performance.done) == Some(&actions(player, usize::MAX)[..])
    }

    fn end_performance(&mut self, player: &mut Player) {
        self.performance = None;
        player.pace.set_pause_condition(None);
        player.pace.set_haste(1.0);
    }
}

/// Returns the first sentence of a text, which the *Start* panel shows as a heading.
pub fn first_sentence(text: &str) -> &str {
    text.find(". ").map_or(text, |stop| &text[..=stop])
}

/// Whether the player shows the same instant of the same run as `known`, with nothing recorded after it.
fn is_in_state(known: &Player, player: &Player) -> bool {
    is_run_of(&known.current_branch().setup, player)
        && player.current_instant() == known.current_instant()
        && player.timeline.applied_inputs() == known.timeline.applied_inputs()
        && actions(player, usize::MAX) == actions(known, usize::MAX)
        && !player.timeline.is_rewound()
}

fn is_run_of(setup: &Setup, player: &Player) -> bool {
    let shown = &player.current_branch().setup;
    shown.scene == setup.scene
        && shown.seed == setup.seed
        && shown.settings == setup.settings
        && shown.goal.is_none()
}

/// Whether an input is an ordinary request, such as the main button makes. The invitations allow for those.
fn is_request(input: &Input, player: &Player) -> bool {
    let Some((_, call)) = input.command() else { return false };
    let is_like = |other: &Input| other.command().is_some_and(|(_, other)| other.name == call.name);
    primary_protocol_command(player.world()).is_some_and(|command| command.name == call.name)
        || player.world().work().is_some_and(|work| is_like(&work.input))
}
