//! `netsplit render --steps`, which keeps a folder of slides up to date.

use super::format::FONT;
use super::{Args, first_setup, themed};
use crate::output;
use netsplit_draw::breakpoints::COLUMN_MAX;
use netsplit_draw::export::slide::is_slide;
use netsplit_draw::export::{FigureContent, FigureOptions};
use netsplit_lessons::slides::{SlideMaker, is_slide_name};
use std::path::{Path, PathBuf};

/// Writes a slide for each step, removes those of an earlier version, and returns the new files' paths.
pub fn write(args: &Args, folder: &Path) -> Result<String, String> {
    let slides = draw(args, folder)?;
    std::fs::create_dir_all(folder).map_err(|why| format!("cannot create {}: {why}", folder.display()))?;
    let old = slides_in(folder)?;
    if let Some((path, _)) = slides.iter().find(|(path, _)| path.exists() && !old.contains(path)) {
        return Err(format!(
            "{} isn't a slide that Netsplit drew, and a new slide would replace it. Move it, or choose another folder",
            path.display()
        ));
    }
    output::write_all(&slides)?;
    for path in old.iter().filter(|old| slides.iter().all(|(new, _)| new != *old)) {
        std::fs::remove_file(path).map_err(|why| format!("cannot remove {}: {why}", path.display()))?;
    }
    Ok(slides.iter().map(|(path, _)| path.to_string_lossy() + "\n").collect())
}

/// Returns the path and the SVG of each slide.
fn draw(args: &Args, folder: &Path) -> Result<Vec<(PathBuf, String)>, String> {
    let lesson = args.which.example()?.ok_or("--steps needs an example, such as `my-example.md`")?;
    let figure = args.figure(&mut first_setup(&lesson)?)?;
    let how = args.options(FigureContent::Stage)?;
    let how = FigureOptions { big: how.size.0 > COLUMN_MAX, ..how };
    let mut maker = SlideMaker::new(lesson.into(), &figure, how).map_err(|why| why.to_string())?;
    let mut slides = Vec::new();
    while !maker.is_finished() {
        for (name, picture) in maker.advance() {
            slides.push((folder.join(name + ".svg"), themed(picture, args).with_font(FONT).svg));
        }
    }
    Ok(slides)
}

/// Returns the files that have both the name and the markup of our slides.
fn slides_in(folder: &Path) -> Result<Vec<PathBuf>, String> {
    let entries = folder.read_dir().map_err(|why| format!("cannot read {}: {why}", folder.display()))?;
    let is_ours = |path: &PathBuf| {
        let stem = path.file_name().and_then(|name| name.to_str()?.strip_suffix(".svg"));
        stem.is_some_and(is_slide_name)
            && path.is_file()
            && std::fs::read_to_string(path).is_ok_and(|svg| is_slide(&svg))
    };
    Ok(entries.flatten().map(|entry| entry.path()).filter(is_ours).collect())
}
