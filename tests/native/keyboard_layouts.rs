//! Tests that the shortcuts work with keyboard layouts other than the American one.

use netsplit_catalogue::resolve;
use netsplit_catalogue::route::{self, Route};
use netsplit_engine::controls::keys::{KeyPress, msg_for_key};
use netsplit_engine::controls::{Dialog, Msg, Selection, Tool};
use netsplit_engine::player::{Side, StepSize};
use netsplit_sim::{Input, NodeId};

fn press(key: &str, code: &str, modifiers: &str) -> KeyPress {
    let [alt, shift, control] = ["alt", "shift", "control"].map(|name| modifiers.contains(name));
    KeyPress { key: key.to_owned(), code: code.to_owned(), alt, shift, control }
}

#[test]
fn a_shortcut_is_the_key_that_the_reader_sees() {
    let Ok(Route::Lab(run)) = route::parse("#/raft") else { panic!("Raft is a lab") };
    let playback = resolve::playback(&run).expect("it opens");
    let kill = Some(Msg::Act(Input::Crash(NodeId(0))));
    let second = Some(Msg::Select(Some(Selection::Node(NodeId(1)))));
    let help = Some(Msg::Dialog(Some(Dialog::Help)));
    for (layout, key, code, modifiers, wanted) in [
        ("American", "K", "KeyK", "shift", kill.clone()),
        ("American", "2", "Numpad2", "", second.clone()),
        ("American", "@", "Digit2", "shift", None),
        ("American", "ArrowRight", "ArrowRight", "alt", Some(Msg::Forward(StepSize::Event))),
        ("Russian", "л", "KeyK", "", kill.clone()),
        ("Russian", "я", "KeyZ", "control", Some(Msg::Undo)),
        ("Russian", "ю", "Period", "", Some(Msg::Blackout)),
        ("Russian", "?", "Digit7", "shift", help.clone()),
        ("Greek", "κ", "KeyK", "", kill.clone()),
        ("Arabic", "؟", "Slash", "shift", help.clone()),
        ("Persian", "۲", "Digit2", "", second.clone()),
        ("German", "/", "Digit7", "shift", None),
        ("German", "z", "KeyY", "control", Some(Msg::Undo)),
        ("German", "y", "KeyZ", "control", None),
        ("German", "{", "Digit7", "alt", None),
        ("German", "€", "KeyE", "alt", None),
        ("French", "é", "Digit2", "", second.clone()),
        ("French", "2", "Digit2", "shift", second),
        ("French", ",", "KeyM", "", None),
        ("Dvorak", "k", "KeyV", "", kill),
        ("Dvorak", "v", "Period", "", Some(Msg::Tool(Tool::Select))),
        ("Bépo", "é", "KeyW", "", None),
        ("Brazilian", "?", "KeyW", "control alt", help),
        ("Polish", "ż", "KeyZ", "control alt", None),
    ] {
        let selected = Some(Selection::Node(NodeId(0)));
        let msg = msg_for_key(&press(key, code, modifiers), playback.current_player(Side::Left), selected);
        assert_eq!(msg, wanted, "{layout}: {modifiers} {key}");
    }
}
