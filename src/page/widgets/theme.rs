//! The light and dark themes. The theme follows the system preference until the reader chooses one.

use crate::platform;
use std::cell::Cell;

const KEY: &str = "netsplit.theme";
/// The media query that the theme follows.
pub const DARK: &str = "(prefers-color-scheme: dark)";

thread_local! {
    /// The reader's choice, if it couldn't be stored, as in a sandboxed frame.
    static UNSTORED: Cell<Option<&'static str>> = const { Cell::new(None) };
}

/// Returns whether the dark theme is active. The reader's choice overrides the system preference.
pub fn is_dark() -> bool {
    match platform::kept(KEY).or_else(|| platform::stored(KEY)).as_deref().or(UNSTORED.get()) {
        Some("dark") => true,
        Some("light") => false,
        _ => platform::media(DARK),
    }
}

pub fn apply_current_theme() {
    platform::set_root_attribute("data-theme", if is_dark() { "dark" } else { "light" });
}

/// Toggles the theme for this window only, until the window is closed.
pub fn toggle_for_this_window() {
    platform::keep(KEY, Some(if is_dark() { "light" } else { "dark" }));
    apply_current_theme();
}

/// Toggles the theme and saves the choice for future visits.
pub fn toggle_and_save() {
    let theme = if is_dark() { "light" } else { "dark" };
    platform::keep(KEY, None);
    platform::store(KEY, theme);
    UNSTORED.set(platform::stored(KEY).is_none().then_some(theme));
    apply_current_theme();
}
