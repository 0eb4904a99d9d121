//! The speed *By hand*: time stands still, and messages wait until the reader delivers or drops them.

use super::{Playback, Selection};
use crate::player::{Player, Side, SpeedMode};
use netsplit_sim::{Frame, Health, Input, MessageId};

/// The setting with which some labs hold messages by themselves.
const OWN_SETTING: &str = "by_hand";

/// Whether a message waits for a partition to heal, as it does on a reliable channel.
pub(super) fn is_cut_off(frame: &Frame, message: MessageId) -> bool {
    frame.cuts.iter().any(|cut| cut.blocks(message.from, message.to))
}

pub(super) fn can_arrive(player: &Player, message: MessageId) -> bool {
    let frame = player.timeline.frame();
    frame.nodes[message.to.index()].health != Health::Paused
        && !is_cut_off(frame, message)
        && player.world().message_fields(message).is_some()
}

/// Returns the message that the reader can deliver next: the selected one, or else the oldest. The flag is set
/// if it is the selected one.
pub fn next_by_hand(player: &Player, selection: Option<Selection>) -> Option<(MessageId, bool)> {
    let flights = player.world().holds_messages().then(|| player.timeline.messages_in_flight(0))?;
    let all = flights.iter().map(|(number, it)| (it.name, selection == Some(Selection::Message(*number))));
    all.clone().filter(|(_, is_selected)| *is_selected).chain(all).find(|(name, _)| can_arrive(player, *name))
}

/// Returns the input that starts or stops holding messages. It uses the lab's own setting if that can change
/// now, so that the setting never contradicts the speed.
fn switch_input(player: &Player, is_on: bool) -> Input {
    let is_live = player.lab().params().any(|param| param.key == OWN_SETTING && param.live);
    if is_live && player.world().setting(OWN_SETTING) != Some(is_on.into()) {
        Input::Set { key: OWN_SETTING.to_owned(), value: is_on.into() }
    } else {
        Input::Hold(is_on)
    }
}

/// Whether `input` changes a lab's own setting for holding messages.
pub(super) fn is_own_setting(input: &Input) -> bool {
    matches!(input, Input::Set { key, .. } if key == OWN_SETTING)
}

/// If a run no longer holds messages, delivers those that still wait, as part of the last action.
pub(super) fn release_held_messages(player: &mut Player) {
    if !player.world().holds_messages() {
        let mut held = player.world().held_messages();
        held.retain(|message| !is_cut_off(player.timeline.frame(), *message));
        player.timeline.deliver_with_last_action(&held);
    }
}

/// Whether nothing that is still to come would deliver the messages that a script holds.
fn is_script_used_up(player: &Player) -> bool {
    let timeline = &player.timeline;
    let later = &player.current_branch().inputs[timeline.applied_inputs().len()..];
    let is_lesson_waiting =
        timeline.branches.is_current_read_only() && player.pace.pause_condition().is_some();
    !is_lesson_waiting
        && !timeline.is_rewound()
        && !later.iter().any(|timed| is_step_by_hand(&timed.input) || is_own_setting(&timed.input))
}

fn is_step_by_hand(input: &Input) -> bool {
    matches!(
        input,
        Input::Hold(_) | Input::Deliver(_) | Input::Drop(_) | Input::Duplicate(_) | Input::Timeout(_)
    )
}

fn holds_by_own_setting(player: &Player) -> bool {
    player.world().setting(OWN_SETTING) == Some(1)
}

/// Plays the run, which ends a script by hand once it is used up. A lab's own setting is the very point of its
/// scene, so it gives way only in a lesson.
pub(super) fn play(playback: &mut Playback) {
    let player = playback.player();
    let is_lesson = player.timeline.branches.read_only_index().is_some();
    let wants_flow = player.world().holds_messages() && (is_lesson || !holds_by_own_setting(&player));
    drop(player);
    playback.wants_flow = wants_flow;
    playback.set_playing(true);
}

/// Notes whether the reader's action goes on by hand, or leaves the script that holds the messages.
pub(super) fn note_action(playback: &mut Playback, input: &Input) {
    let is_held = playback.player().world().holds_messages() && !holds_by_own_setting(&playback.player());
    playback.wants_flow = !is_step_by_hand(input) && (playback.wants_flow || is_held);
}

/// Whether the reader has just made a request in a lesson whose script holds the messages. It would wait for ever,
/// because a lesson at rest is paused, and its script knows nothing of this request.
pub(super) fn is_request_stranded(playback: &Playback, inputs: &[Input]) -> bool {
    playback.wants_flow
        && !playback.has_chosen_by_hand
        && playback.player().timeline.branches.read_only_index().is_some()
        && inputs.iter().any(|input| matches!(input, Input::Command { .. }))
}

/// Lets messages flow again once the reader has left a script that was recorded by hand. Otherwise the protocol
/// would seem to be stuck. Returns whether it has done so.
pub(super) fn release_if_script_is_left(playback: &mut Playback) -> bool {
    let is_due = playback.wants_flow && {
        let player = playback.player();
        player.world().holds_messages()
            && player.current_branch().setup.goal.is_none()
            && is_script_used_up(&player)
    };
    if is_due {
        let notice = playback.notice.take();
        playback.set_by_hand(Side::Left, false);
        playback.notice = notice;
        playback.wants_flow = false;
    }
    is_due
}

impl Playback {
    pub(super) fn set_by_hand(&mut self, side: Side, is_on: bool) {
        let input = switch_input(&self.current_player(side).get(), is_on);
        self.has_chosen_by_hand |= is_on;
        self.set_playing(!is_on);
        self.act(side, &[input]);
        self.for_each_player(release_held_messages);
    }

    pub(super) fn choose_speed(&mut self, side: Side, pace: SpeedMode) {
        if self.is_time_stopped() {
            self.set_by_hand(side, false);
        }
        self.for_each_player(|player| {
            // A lesson or a clicker would otherwise make up for the speed that the reader has chosen.
            player.pace.lock_mode(matches!(pace, SpeedMode::Fixed(_)).then_some(pace));
            player.pace.set_mode(pace);
        });
    }

    /// Whether the reader has stopped time. Scenes, lessons and replays can hold messages too, but they need time
    /// to pass.
    pub(super) fn is_time_stopped(&self) -> bool {
        let player = self.player();
        self.has_chosen_by_hand
            && player.world().holds_messages()
            && !player.timeline.is_rewound()
            && !player.timeline.branches.is_current_read_only()
    }
}
