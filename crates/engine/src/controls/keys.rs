//! The keyboard shortcuts.

use super::{Dialog, Msg, PlayerHandle, Selection, Tool, next_by_hand, primary_protocol_command};
use crate::player::StepSize;
use netsplit_sim::{CommandCall, Health, Input, NodeId};
use netsplit_text::t;

/// A key press, independent of the browser's event types.
pub struct KeyPress {
    /// The key's value, such as `ArrowLeft` or `k`.
    pub key: String,
    /// The physical key, such as `Digit1`.
    pub code: String,
    /// Alt, or `AltGr`.
    pub alt: bool,
    pub shift: bool,
    /// Ctrl, or Cmd on a Mac.
    pub control: bool,
}

impl KeyPress {
    /// Returns the key by which shortcuts know this press, with letters in lower case.
    ///
    /// That is the character which the key types, wherever the layout puts it. Only keys that can't type their
    /// shortcut go by their place: the letters of other alphabets, and a row of digits that needs Shift, as in
    /// French.
    pub fn shortcut(&self) -> String {
        /// Greek is the first alphabet after Latin in Unicode.
        const FIRST_NON_LATIN: char = '\u{370}';
        let is_non_latin = !self.alt && self.key.starts_with(|first| first >= FIRST_NON_LATIN);
        let is_shortcut = matches!(&*self.key, "/" | "?" | ".")
            || self.key.starts_with(|first: char| first.is_ascii_alphanumeric());
        let key = match (self.code.strip_prefix("Key"), self.code.strip_prefix("Digit"), &*self.code) {
            (Some(letter), ..) if is_non_latin => letter,
            (_, Some(digit), _) if !(is_shortcut || self.shift || self.alt) => digit,
            (.., "Period") if is_non_latin && !self.shift => ".",
            (.., "Slash") if is_non_latin && self.shift => "?",
            (.., "Slash") if is_non_latin => "/",
            _ => &self.key,
        };
        if key.len() == 1 { key.to_ascii_lowercase() } else { key.to_owned() }
    }

    /// Whether Ctrl or Cmd is held for a command. Windows also reports it for `AltGr`, together with Alt.
    pub fn is_command(&self) -> bool {
        self.control && !self.alt
    }

    pub fn is_undo(&self) -> bool {
        self.is_command() && !self.shift && self.shortcut() == "z"
    }
}

/// Maps a key press to a message, given the current selection.
pub fn msg_for_key(press: &KeyPress, player: &PlayerHandle, selection: Option<Selection>) -> Option<Msg> {
    if press.is_command() {
        return press.is_undo().then_some(Msg::Undo);
    }
    let step = match (press.alt, press.shift) {
        (true, _) => StepSize::Event,
        (_, true) => StepSize::Milestone,
        _ => StepSize::Story,
    };
    let key = press.shortcut();
    match &*key {
        // Some layouts type this with AltGr.
        "?" => return Some(Msg::Dialog(Some(Dialog::Help))),
        _ if press.control => return None,
        "ArrowLeft" => return Some(Msg::Back(step)),
        "ArrowRight" => return Some(Msg::Forward(step)),
        _ if press.alt => return None,
        _ => {}
    }
    if let Ok(digit) = key.parse::<u16>() {
        let known = digit > 0 && usize::from(digit) <= player.get().node_names().len();
        return known.then(|| Msg::Select(Some(Selection::Node(NodeId(digit - 1)))));
    }
    let msg = match &*key {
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
        key => return letter(key, player, selection),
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
