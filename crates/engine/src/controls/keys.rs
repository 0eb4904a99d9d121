//! The keyboard shortcuts.

use super::{Dialog, Msg, PlayerHandle, Selection, Tool, next_by_hand, primary_protocol_command};
use crate::player::StepSize;
use netsplit_sim::{CommandCall, Health, Input, NodeId};
use netsplit_text::t;

/// A key press, independent of the browser's event types.
pub struct KeyPress<'a> {
    /// The key's value, such as `ArrowLeft` or `k`.
    pub key: &'a str,
    /// The physical key, such as `Digit1`.
    pub code: &'a str,
    pub alt: bool,
    pub shift: bool,
    /// Ctrl, or Cmd on a Mac.
    pub control: bool,
}

/// Maps a key press to a message, given the current selection.
pub fn msg_for_key(press: &KeyPress, player: &PlayerHandle, selection: Option<Selection>) -> Option<Msg> {
    if press.control {
        return (press.key.eq_ignore_ascii_case("z") && !press.shift).then_some(Msg::Undo);
    }
    let step = match (press.alt, press.shift) {
        (true, _) => StepSize::Event,
        (_, true) => StepSize::Milestone,
        _ => StepSize::Story,
    };
    match press.key {
        "ArrowLeft" => return Some(Msg::Back(step)),
        "ArrowRight" => return Some(Msg::Forward(step)),
        _ if press.alt => return None,
        _ => {}
    }
    if let Some(digit) = press.code.strip_prefix("Digit").and_then(|digit| digit.parse::<u16>().ok()) {
        let known = digit > 0 && usize::from(digit) <= player.get().node_names().len();
        return known.then(|| Msg::Select(Some(Selection::Node(NodeId(digit - 1)))));
    }
    let msg = match press.key {
        " " => Msg::TogglePlay,
        "PageUp" => Msg::Back(StepSize::Mark),
        "PageDown" => Msg::Forward(StepSize::Mark),
        // Steps by hand take no time, so the start comes before the first of them.
        "Home" => match player.get().trace().inputs.iter().find(|it| it.is_by_hand && it.when.at == 0) {
            Some(first) => Msg::Seek(first.when),
            None => Msg::SeekTime(0),
        },
        "End" => Msg::SeekToEnd,
        "Escape" => Msg::Select(None),
        "?" => Msg::Dialog(Some(Dialog::Help)),
        key => return letter(&key.to_ascii_lowercase(), player, selection),
    };
    Some(msg)
}

fn letter(key: &str, player: &PlayerHandle, selection: Option<Selection>) -> Option<Msg> {
    let player = player.get();
    let frame = player.frame();
    let node = match selection {
        Some(Selection::Node(node)) => Some(node),
        _ => None,
    };
    let health = node.and_then(|node| frame.nodes.get(node.index())).map(|node| node.health);
    Some(match key {
        "v" => Msg::Tool(Tool::Select),
        "x" => Msg::Tool(Tool::Kill),
        "c" => Msg::Tool(Tool::Cut),
        "l" => Msg::Tool(Tool::Links),
        "k" if let Some(Selection::Site(nth)) = selection => {
            Msg::ActAll(super::sites::kill_or_restart(player.world().sites().get(nth)?, &frame))
        }
        "k" => match (node?, health?) {
            (node, Health::Crashed) => Msg::Act(Input::Restart(node)),
            (node, _) => Msg::Act(Input::Crash(node)),
        },
        "u" => match (node?, health?) {
            (node, Health::Paused) => Msg::Act(Input::Resume(node)),
            (node, _) => Msg::Act(Input::Pause(node)),
        },
        "p" => Msg::Dialog(Some(Dialog::Split)),
        "h" => Msg::Act(Input::HealAll),
        "w" => Msg::Dialog(Some(Dialog::Command(primary_protocol_command(player.world())?.name, node))),
        "m" => Msg::ByHand(!frame.held),
        "d" => Msg::Act(Input::Deliver(next_by_hand(&player, selection)?.0)),
        "t" => Msg::Forward(StepSize::Timeout),
        "e" => {
            let command = player.world().command_gestures().key?;
            let Some(node) = node else {
                let why = t!("Select a node first, then press E again.");
                return Some(Msg::ShowError(why.to_owned()));
            };
            Msg::Act(Input::Command { node, command: CommandCall::new(command, &[]) })
        }
        "s" => Msg::Dialog(Some(Dialog::Share)),
        "f" => Msg::Present,
        "b" | "." => Msg::Blackout,
        "o" => node.map_or(Msg::Select(None), Msg::Spotlight),
        _ => return None,
    })
}
