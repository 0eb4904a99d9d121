//! Writes files. Every command does that here, so that none can replace its own input or leave half a file.

use crate::input;
use std::fs::{self, File};
use std::io::{self, Write};
use std::path::{Path, PathBuf};

/// How many symbolic links in a row are followed, as on Linux.
const LINKS_MAX: usize = 40;

/// Fails if a path leads to something that the command has read, or to the same file as another path.
pub fn check(paths: &[&Path]) -> Result<(), String> {
    for (place, path) in paths.iter().enumerate().filter(|(_, path)| !is_device(path)) {
        if input::paths().iter().any(|read| is_part_of(path, read)) {
            return Err(cannot_write(path, "this command reads that file. Choose another name"));
        }
        if paths[..place].iter().any(|other| target(other) == target(path) || is_same_file(other, path)) {
            return Err(cannot_write(path, "two options name that file. Give each a file of its own"));
        }
    }
    Ok(())
}

pub fn write_whole(path: &Path, bytes: &[u8]) -> Result<(), String> {
    write_all(&[(path, bytes)])
}

/// Writes the files under other names first, so that a full disk or an interruption leaves the old ones as they are.
pub fn write_all(files: &[(impl AsRef<Path>, impl AsRef<[u8]>)]) -> Result<(), String> {
    check(&files.iter().map(|(path, _)| path.as_ref()).collect::<Vec<_>>())?;
    let mut drafts = Vec::new();
    for (path, bytes) in files {
        let path = path.as_ref();
        if is_device(path) {
            fs::write(path, bytes).map_err(|why| cannot_write(path, why))?;
        } else {
            drafts.push((path, Draft::new(path, bytes.as_ref()).map_err(|why| cannot_write(path, why))?));
        }
    }
    for (path, draft) in drafts {
        fs::rename(&draft.path, &draft.target).map_err(|why| cannot_write(path, why))?;
    }
    Ok(())
}

fn cannot_write(path: &Path, why: impl std::fmt::Display) -> String {
    format!("cannot write {}: {why}", path.display())
}

/// A complete file beside the one that it will replace. It is deleted unless it has been renamed.
struct Draft {
    path: PathBuf,
    target: PathBuf,
}

impl Draft {
    fn new(path: &Path, bytes: &[u8]) -> io::Result<Self> {
        let target = target(path);
        // Renaming would replace even a file that is protected against writing.
        let old = target.exists().then(|| File::options().append(true).open(&target)).transpose()?;
        let path = target.with_added_extension(format!("{}.partial", std::process::id()));
        let mut file = File::create_new(&path)?;
        let draft = Draft { path, target };
        if let Some(old) = old {
            file.set_permissions(old.metadata()?.permissions())?;
        }
        file.write_all(bytes)?;
        Ok(draft)
    }
}

impl Drop for Draft {
    fn drop(&mut self) {
        let _ = fs::remove_file(&self.path);
    }
}

/// Whether the path leads to something like `/dev/null` or a pipe, which must not be replaced by a file.
fn is_device(path: &Path) -> bool {
    path.exists() && !path.is_file() && !path.is_dir()
}

/// Returns the one spelling of the file that `path` leads to, which might not exist yet. A symbolic link stays one.
fn target(path: &Path) -> PathBuf {
    let mut path = std::path::absolute(path).unwrap_or_else(|_| path.to_owned());
    for _ in 0..LINKS_MAX {
        let Ok(next) = fs::read_link(&path) else { break };
        path.pop();
        path.push(next);
    }
    let folder = path.parent().and_then(|folder| folder.canonicalize().ok());
    folder.zip(path.file_name()).map_or_else(|| path.clone(), |(folder, name)| folder.join(name))
}

/// Whether `path` leads to the file `read`, or to an existing file in the folder `read`.
fn is_part_of(path: &Path, read: &Path) -> bool {
    if read.is_dir() {
        return path.is_file() && read.canonicalize().is_ok_and(|folder| target(path).starts_with(folder));
    }
    is_same_file(path, read)
}

fn is_same_file(one: &Path, other: &Path) -> bool {
    // The comparison opens both files, and opening a pipe can wait for ever.
    one.is_file() && other.is_file() && same_file::is_same_file(one, other).unwrap_or(false)
}
