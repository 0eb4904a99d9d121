//! File system helpers whose errors include the path.

use crate::{Failure, Outcome};
use std::fs::File;
use std::path::{Path, PathBuf};

pub fn read(file: &Path) -> Outcome<Vec<u8>> {
    std::fs::read(file).map_err(|error| cannot("read", file, &error))
}

pub fn read_text(file: &Path) -> Outcome<String> {
    std::fs::read_to_string(file).map_err(|error| cannot("read", file, &error))
}

pub fn write(file: &Path, text: impl AsRef<[u8]>) -> Outcome {
    std::fs::write(file, text).map_err(|error| cannot("write", file, &error))
}

/// Lists a folder's entries, in no particular order. It skips hidden ones, such as the `.DS_Store` that macOS leaves.
pub fn entries(folder: &Path) -> Outcome<Vec<PathBuf>> {
    let entries = std::fs::read_dir(folder).map_err(|error| cannot("read", folder, &error))?;
    let visible = entries.flatten().filter(|entry| !entry.file_name().to_string_lossy().starts_with('.'));
    Ok(visible.map(|entry| entry.path()).collect())
}

/// Creates a folder and any missing parents.
pub fn make_folder(folder: &Path) -> Outcome {
    std::fs::create_dir_all(folder).map_err(|error| cannot("make", folder, &error))
}

/// Waits for an exclusive lock on a file, which lasts until the result is dropped.
pub fn lock(path: &Path) -> Outcome<File> {
    let file = File::create(path).map_err(|error| cannot("write", path, &error))?;
    file.lock().map_err(|error| cannot("lock", path, &error))?;
    Ok(file)
}

/// Builds the error for a failed file operation. `what` is a verb, such as "read".
pub fn cannot(what: &str, file: &Path, error: &std::io::Error) -> Failure {
    Failure::Step(format!("cannot {what} {}: {error}", file.display()))
}
