//! Loads a lab's pseudocode, with its translations and its styles.

use crate::platform;
use netsplit_catalogue::languages;
use netsplit_catalogue::lazy::LoadError;
use netsplit_lesson_format::algorithm::Algorithm;
use std::cell::RefCell;

thread_local! {
    /// Each lab's id and its text. A listing borrows from the text, which therefore stays for the whole visit.
    static TEXTS: RefCell<Vec<(&'static str, &'static str)>> = const { RefCell::new(Vec::new()) };
}

/// Returns the pseudocode of the lab with this id, if it has been loaded.
pub fn loaded(lab: &str) -> Option<Algorithm<'static>> {
    let text = TEXTS.with_borrow(|texts| texts.iter().find(|(id, _)| *id == lab).map(|(_, text)| *text));
    Algorithm::read(text?).ok()
}

/// # Errors
/// Fails if a download fails.
pub async fn load(lab: &'static str) -> Result<Algorithm<'static>, LoadError> {
    let styles = platform::load_style_sheet("algorithm.css");
    let text = platform::load_text(&format!("algorithms/{lab}.txt")).await.ok_or(LoadError)?;
    // Without the translations, the listing is in English.
    let _ = languages::load_texts(&languages::ALGORITHM).await;
    styles.await.ok_or(LoadError)?;
    let text = &*text.leak();
    let algorithm = Algorithm::read(text).map_err(|_| LoadError)?;
    TEXTS.with_borrow_mut(|texts| texts.push((lab, text)));
    Ok(algorithm)
}
