//! Writes files.

use std::path::Path;

/// Writes a file under another name first, so that a full disk or an interruption never leaves half of it.
pub fn write_whole(path: &Path, bytes: &[u8]) -> Result<(), String> {
    // A symbolic link stays one.
    let target = path.canonicalize().unwrap_or_else(|_| path.to_owned());
    let partial = target.with_extension(format!("{}.partial", std::process::id()));
    std::fs::write(&partial, bytes).and_then(|()| std::fs::rename(&partial, &target)).map_err(|why| {
        let _ = std::fs::remove_file(&partial);
        format!("cannot write {}: {why}", path.display())
    })
}
