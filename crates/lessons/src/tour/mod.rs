//! The invitations of a lab's *Start* panel, which play on the visitor's own run.
//!
//! The visitor can also act, rewind, undo or pick another scene at any time. So the tour only remembers what each
//! invitation did, and works out its [`Position`] by comparing that with the run.

mod plan;

use crate::line::read_with_buttons;
use netsplit_engine::controls::{AdvanceOutcome, Msg, Notice, Playback, primary_protocol_command};
use netsplit_engine::lab::{Lab, Settings};
use netsplit_engine::player::{Player, Setup, Side, SpeedMode, StopReason};
use netsplit_engine::scenario::preset;
use netsplit_lesson_format::start::{Instruction, Invitation, NewRun, Start};
use netsplit_sim::{Input, Micros, SettingError};
use netsplit_text::tr;
use plan::{Action, Beat, Plan, actions, until};
use std::collections::VecDeque;

/// An invitation that would take longer to watch is sped up.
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
    setup: Setup,
    /// How many of `actions` came before the invitation.
    earlier: usize,
    actions: Vec<Action>,
    began: Micros,
    end: Micros,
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
    opening: Setup,
    taken: Vec<Taken>,
    performance: Option<Performance>,
    /// The index of an invitation that has failed its rehearsal in this run.
    refused: Option<usize>,
}

impl Tour {
    /// Returns `None` if the lab's opening is invalid.
    pub fn new(lab: &'static Lab, start: Start) -> Option<Self> {
        let opening = Setup::from_scenario(lab, &preset::from_opening(lab).ok()?);
        Some(Tour { start, opening, taken: Vec::new(), performance: None, refused: None })
    }

    pub fn position(&self, player: &Player) -> Position {
        if self.performance.as_ref().is_some_and(|performance| self.is_undisturbed(performance, player)) {
            return Position::During(self.taken.len() - 1);
        }
        let now = player.current_instant().at;
        let past = actions(player, player.timeline.applied_inputs().len());
        let are_requests = |actions: &[Action]| actions.iter().all(|(_, input)| is_request(input, player));
        for (index, taken) in self.taken.iter().enumerate().rev() {
            if !is_run_of(&taken.setup, player) {
                continue;
            }
            if let Some(later) = past.strip_prefix(&taken.actions[..])
                && now >= taken.end
                && later.iter().all(|(at, _)| *at >= taken.end)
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
        if is_run_of(&self.opening, player) && are_requests(&past) {
            Position::After(0)
        } else {
            Position::Elsewhere
        }
    }

    /// Returns the invitation that can be taken now.
    pub fn offer(&self, player: &Player) -> Option<&Invitation> {
        let Position::After(index) = self.position(player) else { return None };
        let invitation = self.start.invitations.get(index).filter(|_| self.refused != Some(index))?;
        let is_possible = match (&invitation.new_run, invitation.script.first()) {
            (None, Some(Instruction::Do(line))) => read_with_buttons(line, player).is_ok(),
            _ => true,
        };
        is_possible.then_some(invitation)
    }

    /// Takes the next invitation, and plays the run until it reaches the goal.
    ///
    /// # Errors
    /// Tells the invitation's author why it can't reach its goal in this run. It is then no longer on offer.
    pub fn take(&mut self, playback: &mut Playback) -> Result<(), String> {
        let position = self.position(&playback.player());
        let index = match position {
            Position::After(index) if index < self.start.invitations.len() => index,
            _ => return Err(format!("no invitation is on offer at {position:?}")),
        };
        let plan = prepare(&self.start.invitations[index], playback);
        self.refused = plan.is_err().then_some(index);
        let plan = plan?;

        let player = playback.player();
        let is_automatic = player.pace.mode() == SpeedMode::Automatic;
        let seconds = if is_automatic { plan.seconds_to_watch(&player) } else { 0.0 };
        let earlier = actions(&player, usize::MAX).len();
        self.taken.truncate(index);
        self.taken.push(Taken {
            setup: player.current_branch().setup.clone(),
            earlier,
            began: player.current_instant().at,
            end: plan.end(),
            actions: plan.actions,
        });
        drop(player);
        let haste = (seconds / WATCH_SECONDS_MAX).max(1.0);
        self.performance = Some(Performance { beats: plan.beats.into(), done: earlier, haste });
        playback.set_playing(true);
        self.follow(playback, AdvanceOutcome::Jumped);
        Ok(())
    }

    /// Returns to the lab's opening and the first invitation.
    pub fn start_again(&mut self, playback: &mut Playback) {
        self.end_performance(&mut playback.player_mut());
        self.taken.clear();
        self.refused = None;
        playback.handle_msg(Side::Left, Msg::Opening);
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
        is_run_of(&taken.setup, player)
            && (taken.began..=next.at).contains(&player.current_instant().at)
            && taken.actions.get(..performance.done) == Some(&actions(player, usize::MAX)[..])
    }

    fn end_performance(&mut self, player: &mut Player) {
        self.performance = None;
        player.pace.set_pause_condition(None);
        player.pace.set_haste(1.0);
    }
}

/// Returns the first sentence of a text, which is all that a small screen has room for.
pub fn first_sentence(text: &str) -> &str {
    text.find(". ").map_or(text, |stop| &text[..=stop])
}

/// Brings up the run that the invitation acts on, and rehearses its script there.
fn prepare(invitation: &Invitation, playback: &mut Playback) -> Result<Plan, String> {
    let lab = playback.player().lab();
    match &invitation.new_run {
        None => playback.player_mut().timeline.keep_future_as_branch(tr(&invitation.label)),
        Some(NewRun::Scene(id)) => {
            let scene = lab.scene(id).ok_or_else(|| preset::unknown_scene(lab, id).to_string())?;
            playback.handle_msg(Side::Left, Msg::Scene(scene.id));
        }
        Some(NewRun::Settings { settings, seed }) => {
            begin(playback, settings, *seed).map_err(|why| why.to_string())?;
        }
    }
    Plan::rehearse(&invitation.script, &playback.player())
}

fn begin(playback: &mut Playback, written: &[(String, String)], seed: u64) -> Result<(), SettingError> {
    let lab = playback.player().lab();
    let mut settings = Settings::new();
    for (key, value) in written {
        settings.set(key, lab.param(key)?.parse(value)?);
    }
    playback.selection = None;
    playback.notice = None;
    let mut player = playback.player_mut();
    player.add_run(Setup::new(lab, settings, seed), Vec::new())?;
    player.timeline.start_work();
    Ok(())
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
