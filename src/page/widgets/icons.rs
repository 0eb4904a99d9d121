//! Button icons, as SVG paths in a 16 × 16 box.

use yew::prelude::*;

/// Renders an icon that is hidden from screen readers.
pub fn icon(path: &'static str) -> Html {
    html! { <svg viewBox="0 0 16 16" aria-hidden="true"><path d={path} /></svg> }
}

pub fn logo() -> Html {
    html! {
        <svg class="logo" viewBox="0 0 24 24" aria-hidden="true">
            <circle class="lead" cx="6" cy="6" r="3.4" /><circle class="follow" cx="6" cy="18" r="3.4" />
            <circle class="follow" cx="18" cy="12" r="3.4" /><path d="M13.5 2 L10.8 9 L13.6 13 L10.6 22" />
        </svg>
    }
}

pub const PLAY: &str = "M5 3l8 5-8 5z";
pub const PAUSE: &str = "M5.5 3v10M10.5 3v10";
pub const FORWARD: &str = "M6 3l5 5-5 5";
pub const BACK: &str = "M10 3L5 8l5 5";
pub const NEXT: &str = "M4 3l5 5-5 5M12 3v10";
pub const PREVIOUS: &str = "M12 3L7 8l5 5M4 3v10";
pub const KILL: &str = "M3 3l10 10M13 3L3 13";
pub const CUT: &str = "M9 1L7 5l3 3-3 3 2 4";
pub const LINKS: &str = "M2 8h3M11 8h3M6.5 5.5l3 5M9.5 5.5l-3 5";
pub const UNDO: &str = "M6 3L3 6l3 3M3 6h6a4 4 0 010 8H7";
pub const REDO: &str = "M10 3l3 3-3 3M13 6H7a4 4 0 000 8h2";
pub const RESTART: &str = "M13 3v4H9M12.5 7A5 5 0 108 13a5 5 0 004-2";
pub const DICE: &str = "M3 3h10v10H3zM6 6h.01M10 10h.01M10 6h.01M6 10h.01";
pub const THEME: &str = "M13 9.5A5.5 5.5 0 016.5 3 5.5 5.5 0 1013 9.5z";
pub const LANGUAGE: &str = "M2 8a6 6 0 1012 0A6 6 0 002 8zM2 8h12M8 2c-4 4-4 8 0 12M8 2c4 4 4 8 0 12";
pub const HELP: &str = "M6 6a2 2 0 114 0c0 1.5-2 1.5-2 3M8 12h.01";
pub const BRANCH: &str = "M2 11h12M4 11c4 0 2-6 6-6h4M12 3l2 2-2 2";
pub const SHARE: &str = "M8 10V2M5 5l3-3 3 3M3 9v5h10V9";
pub const EMBED: &str = "M5 4L1.5 8 5 12M11 4l3.5 4-3.5 4M9 3L7 13";
pub const COMPARE: &str = "M2 3h5v10H2zM9 3h5v10H9z";
pub const OUTLINE: &str = "M3 8a5 5 0 1010 0A5 5 0 003 8z";
pub const CONTROLS: &str = "M2 5h12M2 11h12M6 3v4M10 9v4";
pub const CLOSE: &str = "M4 4l8 8M12 4l-8 8";
pub const DOWN: &str = "M4 6l4 4 4-4";
pub const UP: &str = "M4 10l4-4 4 4";
pub const MORE: &str = "M2.8 8h.4M7.8 8h.4M12.8 8h.4";
pub const MENU: &str = "M2 4h12M2 8h12M2 12h12";
pub const BOOK: &str = "M3 3h10v10H3zM6 6h4M6 9h3";
