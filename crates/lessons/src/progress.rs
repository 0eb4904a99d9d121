//! The reader's progress in each lesson, stored as space-separated entries such as `leader-election:3` or
//! `leader-election:done`.

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Progress {
    New,
    /// The reader has started this many steps.
    Begun(usize),
    Done,
}

/// Looks up the progress for lesson `id` in the stored string.
pub fn of(stored: &str, id: &str) -> Progress {
    let entry = stored.split(' ').filter_map(|word| word.split_once(':')).find(|(key, _)| *key == id);
    match entry {
        None => Progress::New,
        Some((_, "done")) => Progress::Done,
        Some((_, steps)) => steps.parse().map_or(Progress::New, Progress::Begun),
    }
}

/// Returns the most recent unfinished lesson and the number of steps started in it.
pub fn latest(stored: &str) -> Option<(&str, usize)> {
    stored.split(' ').rev().find_map(|word| {
        let (id, steps) = word.split_once(':')?;
        Some((id, steps.parse().ok()?))
    })
}

/// Returns the stored string updated with the new progress, or `None` if the reader had already got this far.
/// Progress never goes backwards.
pub fn with(stored: &str, id: &str, now: Progress) -> Option<String> {
    let word = match (of(stored, id), now) {
        (Progress::Done, _) | (_, Progress::New) => return None,
        (Progress::Begun(before), Progress::Begun(steps)) if steps <= before => return None,
        (_, Progress::Begun(steps)) => format!("{id}:{steps}"),
        (_, Progress::Done) => format!("{id}:done"),
    };
    let others = stored.split(' ').filter(|word| !word.is_empty() && word.split(':').next() != Some(id));
    Some(others.chain([&*word]).collect::<Vec<_>>().join(" "))
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn stored_progress_never_goes_backwards() {
        let mut stored = String::new();
        for (id, now, then) in [
            ("a", Progress::Begun(1), "a:1"),
            ("b", Progress::Begun(4), "a:1 b:4"),
            ("b", Progress::Begun(2), "a:1 b:4"),
            ("a", Progress::Begun(2), "b:4 a:2"),
            ("b", Progress::Done, "a:2 b:done"),
            ("b", Progress::Begun(5), "a:2 b:done"),
        ] {
            stored = with(&stored, id, now).unwrap_or(stored);
            assert_eq!(stored, then);
        }
        assert_eq!(
            [of(&stored, "a"), of(&stored, "b"), of(&stored, "c")],
            [Progress::Begun(2), Progress::Done, Progress::New]
        );
        assert_eq!(of("a:x b", "a"), Progress::New);
        assert_eq!([latest("b:2 a:3 c:done"), latest("c:done"), latest("")], [Some(("a", 3)), None, None]);
    }
}
