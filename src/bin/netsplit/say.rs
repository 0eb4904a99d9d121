//! Standard output and standard error. No other module writes to them.

use std::fmt::{Display, Write as _};
use std::io::{self, ErrorKind, Write};
use std::process::ExitCode;
use std::sync::atomic::{AtomicBool, Ordering};

/// The exit code that a shell reports for a program killed by a broken pipe: 128 plus the number of
/// `SIGPIPE`.
const BROKEN_PIPE: u8 = 128 + 13;

/// Prints a command's output and returns `code`, or another exit code if writing fails. A broken pipe isn't
/// reported, because programs such as `head` close the pipe on purpose.
pub fn print(output: &str, code: ExitCode) -> ExitCode {
    let mut out = io::stdout().lock();
    match out.write_all(escaped(output).as_bytes()).and_then(|()| out.flush()) {
        Ok(()) => code,
        Err(why) if why.kind() == ErrorKind::BrokenPipe => ExitCode::from(BROKEN_PIPE),
        Err(why) => {
            complain(format_args!("netsplit: cannot write: {why}"));
            ExitCode::from(2)
        }
    }
}

/// Prints a message to standard error. If that fails, there is nowhere left to report the failure.
pub fn complain(why: impl Display) {
    clear_status();
    let _ = writeln!(io::stderr(), "{}", escaped(&why.to_string()));
}

/// Spells out the control characters that a terminal would obey, since much of what we print quotes a file.
/// The spelling is JSON's, so that JSON keeps its meaning.
fn escaped(text: &str) -> String {
    let mut out = String::with_capacity(text.len());
    for (at, character) in text.char_indices() {
        let is_layout = matches!(character, '\n' | '\t') || text[at..].starts_with("\r\n");
        if character.is_control() && !is_layout {
            let _ = write!(out, "\\u{:04x}", u32::from(character));
        } else {
            out.push(character);
        }
    }
    out
}

static HAS_STATUS: AtomicBool = AtomicBool::new(false);

/// Moves a terminal's cursor to the start of the line, and erases the line.
const ERASE_LINE: &str = "\r\x1b[K";

/// Shows a line on a terminal until the next message replaces it.
pub fn status(line: impl Display) {
    HAS_STATUS.store(true, Ordering::Relaxed);
    let _ = write!(io::stderr(), "{ERASE_LINE}{}", escaped(&line.to_string()));
}

pub fn clear_status() {
    if HAS_STATUS.swap(false, Ordering::Relaxed) {
        let _ = write!(io::stderr(), "{ERASE_LINE}");
    }
}
