//! Turns the bytes of somebody's file into text. Both programs read every such file through this.

use crate::lazy::{Lazy, lazy};
use netsplit_text::t;

#[derive(Debug, thiserror::Error)]
#[error("{}", t!("line {line} isn't text in UTF-8. Open the file in an editor, and save it as UTF-8", line))]
pub struct NotText {
    line: usize,
    /// The text with U+FFFD for whatever is malformed. It can be searched, but must not be shown.
    pub readable: String,
}

/// Decodes UTF-8, or whatever a byte order mark announces, such as the UTF-16 that PowerShell's `>` writes.
///
/// # Errors
/// Fails if the text is malformed. No other encoding is guessed.
pub fn decode(bytes: &[u8]) -> Result<String, NotText> {
    let (text, _, is_malformed) = encoding_rs::UTF_8.decode(bytes);
    // Without its mark, UTF-16 would pass for UTF-8 in which every other character is a zero.
    let is_wide = text.chars().take(2).filter(|letter| *letter == '\0').count() == 1;
    if !is_malformed && !is_wide {
        return Ok(with_line_feeds(text.into_owned()));
    }
    let readable_lines = text.split('\n').take_while(|line| !line.contains(['\u{fffd}', '\0'])).count();
    Err(NotText { line: readable_lines + 1, readable: text.into_owned() })
}

/// Mends a file whose lines all end in a carriage return. In any other file, that might only redraw a progress bar.
fn with_line_feeds(text: String) -> String {
    if text.contains('\n') { text } else { text.replace('\r', "\n") }
}

type Decode = fn(&[u8]) -> Result<String, String>;

static DECODE: Lazy<Decode> = lazy!(encodings: Decode = |bytes| decode(bytes).map_err(|why| why.to_string()));

/// Like [`decode`], for the page. The library's tables are a large download, which plain UTF-8 doesn't need.
///
/// # Errors
/// Says why the text is malformed, or that the download has failed.
pub async fn load(bytes: Vec<u8>) -> Result<String, String> {
    let bytes = match String::from_utf8(bytes) {
        Ok(text) if !text.starts_with('\u{feff}') && !text.contains('\0') => {
            return Ok(with_line_feeds(text));
        }
        Ok(text) => text.into_bytes(),
        Err(malformed) => malformed.into_bytes(),
    };
    DECODE.load().await.map_err(|why| why.to_string())?(&bytes)
}
