//! Tests the PNG and GIF files that `netsplit render` writes.

use crate::command_line::run_cli;
use std::path::Path;

fn rendered(name: &str, arguments: &[&str]) -> Vec<u8> {
    let file = Path::new(env!("CARGO_TARGET_TMPDIR")).join(name);
    let (code, _, complaint) = run_cli(&[&["render", "-o", &file.to_string_lossy()], arguments].concat());
    assert_eq!(code, Some(0), "{complaint}");
    std::fs::read(file).expect("it has been written")
}

#[test]
fn a_png_has_the_scaled_size_and_shows_its_words() {
    let png = |names| {
        rendered(
            "still.png",
            &["raft", "--at", "300ms", "--width", "400", "--scale", "1.5", "--names", names],
        )
    };
    let oslo = png("Oslo");
    let side = |at: usize| u32::from_be_bytes(oslo[at..at + 4].try_into().expect("four bytes"));
    assert_eq!((&oslo[1..4], side(16), side(20)), (&b"PNG"[..], 600, 960));
    assert!(oslo != png("Olso"), "the text is missing");
}

#[test]
fn a_gif_always_moves_holds_its_end_and_is_the_same_each_time() {
    let gif = || rendered("moving.gif", &["rpc", "--width", "320", "--height", "400", "--scale", "0.5"]);
    let file = gif();
    let mut decoder = gif::DecodeOptions::new().read_info(&file[..]).expect("it is a GIF");
    let mut delays = Vec::new();
    while let Some(frame) = decoder.read_next_frame().expect("it is whole") {
        delays.push(frame.delay);
    }
    assert!(delays.len() > 20 && delays.last() >= Some(&300), "{delays:?}");
    assert_eq!((decoder.width(), decoder.repeat()), (160, gif::Repeat::Infinite));
    assert!(file == gif());
}

#[test]
fn a_character_that_no_font_has_gets_a_warning() {
    let complaint = |name: &str, names| {
        let file = Path::new(env!("CARGO_TARGET_TMPDIR")).join(name);
        let options =
            ["--until", "5ms", "--from", "0ms", "--scale", "0.5", "--width", "400", "--names", names];
        let (code, _, complaint) = run_cli(
            &[&["render", "raft", "--seed", "1", "-o", &file.to_string_lossy()], &options[..]].concat(),
        );
        assert_eq!(code, Some(0), "{complaint}");
        complaint
    };
    // Unicode has no character with this number.
    for (name, title) in [("missing.png", "\u{50000}"), ("missing.gif", "A\u{50000}")] {
        assert!(complaint(name, title).contains("no font was found for them: \u{50000}\n"), "{name}");
    }
    assert_eq!(complaint("missing.png", "Zürich"), "");
}
