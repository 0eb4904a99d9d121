//! Reads files and standard input. Nothing is read without a limit, because a device or a pipe might never end.

use netsplit_catalogue::file::FileKind;
use netsplit_catalogue::file::text::decode;
use std::fs::File;
use std::io::{self, Read};
use std::path::{Path, PathBuf};
use std::sync::{Mutex, MutexGuard, PoisonError};

const MEGABYTE: usize = 1_000_000;
const BYTES_MAX: usize = 100 * MEGABYTE;

/// Returns the files and folders that this command has read.
pub fn paths() -> MutexGuard<'static, Vec<PathBuf>> {
    static PATHS: Mutex<Vec<PathBuf>> = Mutex::new(Vec::new());
    PATHS.lock().unwrap_or_else(PoisonError::into_inner)
}

/// Keeps this command from overwriting a file, or any file in a folder. The functions below do that by themselves.
pub fn protect(path: impl Into<PathBuf>) {
    paths().push(path.into());
}

/// Reads a file as text.
pub fn text(path: impl AsRef<Path>) -> Result<String, String> {
    let path = path.as_ref();
    decoded(&bytes(path)?, path)
}

/// Reads a file as text, or standard input for `-`.
pub fn text_or_stdin(path: &Path) -> Result<String, String> {
    if path.as_os_str() != "-" {
        return text(path);
    }
    // The shell might have connected a file to it.
    protect("/dev/stdin");
    decoded(&whole(Ok(io::stdin()), path)?, path)
}

pub fn bytes(path: &Path) -> Result<Vec<u8>, String> {
    protect(path);
    whole(File::open(path), path)
}

/// Returns the kind of a file. A pipe can be read only once, so only its name counts.
pub fn kind(name: &str) -> FileKind {
    let file = Path::new(name).is_file().then(|| head(File::open(name)?, FileKind::HEAD_BYTES));
    FileKind::of(name, &file.and_then(Result::ok).unwrap_or_default())
}

fn decoded(bytes: &[u8], path: &Path) -> Result<String, String> {
    decode(bytes).map_err(|why| format!("cannot read {}: {why}", path.display()))
}

/// Reads at most `bytes_max` bytes from the start of `source`.
fn head(source: impl Read, bytes_max: usize) -> io::Result<Vec<u8>> {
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
