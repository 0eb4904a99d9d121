//! Decides what a file holds, for the page and for every command.

use super::text::decode;

/// WebAssembly, and also ELF, Mach-O and PE: if you forget `GOOS=wasip1`, you should learn what is missing.
const MAGIC_NUMBERS: [&[u8]; 4] = [b"\0asm", b"\x7fELF", b"\xcf\xfa\xed\xfe", b"MZ\x90\0"];

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum FileKind {
    /// An example or a lesson.
    Example,
    Scenario,
    /// A protocol in JavaScript.
    Protocol,
    /// A compiled program.
    Module,
    /// A failure that a program's test has saved.
    Failure,
    /// A trace, a history, or a scenario file that lacks something.
    OtherJson,
    /// A log, or a list of links.
    OtherText,
}

impl FileKind {
    /// How much of a file's start decides its kind. A log can be far larger than any scenario.
    pub const HEAD_BYTES: usize = 16 << 20;

    /// Returns the kind of the file with this name, which starts with `head`.
    pub fn of(name: &str, head: &[u8]) -> Self {
        let extension = name.rsplit_once('.').map_or_default(|(_, extension)| extension.to_lowercase());
        if extension == "wasm" || MAGIC_NUMBERS.iter().any(|magic| head.starts_with(magic)) {
            return FileKind::Module;
        }
        // Whoever reads the whole file reports malformed text.
        let text = decode(head).unwrap_or_else(|why| why.readable);
        match extension.as_str() {
            "js" | "mjs" => FileKind::Protocol,
            _ if text.trim_start().starts_with('{') => of_json(&text),
            _ if has_front_matter(&text) => FileKind::Example,
            "md" | "markdown" => FileKind::Example,
            "json" => FileKind::OtherJson,
            _ => FileKind::OtherText,
        }
    }
}

fn of_json(text: &str) -> FileKind {
    let has = |key: &str| text.split(key).skip(1).any(|after| after.trim_start().starts_with(':'));
    let start: String = text.chars().take(200).filter(char::is_ascii_graphic).collect();
    if start.starts_with(r#"{"version":"#) && start.contains(r#""options":{"workload":"#) {
        return FileKind::Failure;
    }
    // A trace also names its version and its lab, but has Lamport clocks.
    let is_scenario = has(r#""version""#) && has(r#""lab""#) && !has(r#""lamport""#);
    if is_scenario { FileKind::Scenario } else { FileKind::OtherJson }
}

/// Mail programs and Notepad add `.txt` to a file's name.
fn has_front_matter(text: &str) -> bool {
    let mut lines = text.split(['\n', '\r']).map(str::trim).filter(|line| !line.is_empty());
    let is_lab =
        |line: &str| line.split_once(':').is_some_and(|(name, _)| name.trim().eq_ignore_ascii_case("lab"));
    lines.next() == Some("---") && lines.take_while(|line| *line != "---").any(is_lab)
}
