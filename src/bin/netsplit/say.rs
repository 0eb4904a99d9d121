//! Standard output and standard error. No other module writes to them.

use std::fmt::{Display, Write as _};
use std::io::{self, ErrorKind, Write};
use std::process::ExitCode;
use std::sync::atomic::{AtomicUsize, Ordering};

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

/// How many characters the terminal's status line has.
static STATUS_WIDTH: AtomicUsize = AtomicUsize::new(0);

/// Shows a line on a terminal until the next message replaces it.
pub fn status(line: impl Display) {
    let line = escaped(&line.to_string());
    let width = line.chars().count();
    let left_over = STATUS_WIDTH.swap(width, Ordering::Relaxed).saturating_sub(width);
    // Spaces erase the old line, because Windows's older console would print an escape sequence as text.
    let _ = write!(io::stderr(), "\r{line}{}", " ".repeat(left_over));
}

pub fn clear_status() {
    if STATUS_WIDTH.load(Ordering::Relaxed) > 0 {
        status("");
        let _ = write!(io::stderr(), "\r");
    }
}
