//! Reads files and standard input. Nothing is read without a limit, because a device or a pipe might never end.

use std::fs::File;
use std::io::{self, Read};
use std::path::Path;

const MEGABYTE: usize = 1_000_000;
const BYTES_MAX: usize = 100 * MEGABYTE;

/// Reads a file as text.
pub fn text(path: impl AsRef<Path>) -> Result<String, String> {
    let path = path.as_ref();
    String::from_utf8(bytes(path)?)
        .map_err(|_| format!("cannot read {}: it isn't text in UTF-8", path.display()))
}

pub fn bytes(path: &Path) -> Result<Vec<u8>, String> {
    whole(File::open(path), path)
}

/// Reads a file, or standard input for `-`.
pub fn bytes_or_stdin(path: &Path) -> Result<Vec<u8>, String> {
    if path.as_os_str() == "-" { whole(Ok(io::stdin()), path) } else { bytes(path) }
}

/// Reads at most `bytes_max` bytes from the start of `source`.
pub fn head(source: impl Read, bytes_max: usize) -> io::Result<Vec<u8>> {
    let mut bytes = Vec::new();
    source.take(bytes_max as u64).read_to_end(&mut bytes)?;
    Ok(bytes)
}

fn whole(source: io::Result<impl Read>, path: &Path) -> Result<Vec<u8>, String> {
    let name = path.display();
    match source.and_then(|source| head(source, BYTES_MAX + 1)) {
        Ok(bytes) if bytes.len() <= BYTES_MAX => Ok(bytes),
        Ok(_) => Err(format!(
            "cannot read {name}: it is larger than the limit of {} MB. Check the name, or use a smaller file",
            BYTES_MAX / MEGABYTE
        )),
        Err(why) => Err(format!("cannot read {name}: {why}")),
    }
}
