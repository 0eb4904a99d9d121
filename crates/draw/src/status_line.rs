//! What the status line says on its button, and how much of its text fits on a phone.

use crate::stage::primitives::text::Font;
use netsplit_sim::{Input, Status};
use netsplit_text::t;

/// A remedy whose instruction has more letters than this gets a general label.
const LABEL_LETTERS_MAX: usize = 26;
const PHONE_LINES: usize = 2;

// The widths that `static/styles/lab/status.css` gives on a screen of 390 px, each with its gap.
const PHONE_ROOM: f64 = 358.0;
const ICON: f64 = 19.0;
const BADGE: f64 = 34.0;
const WHY_PADDING: f64 = 10.0;
const REMEDY_PADDING: f64 = 9.0;

pub fn remedy_label(status: &Status, titles: &[String]) -> String {
    let heals = status.remedy.contains(&Input::HealAll);
    let restarts = status.remedy.iter().filter(|input| matches!(input, Input::Restart(_))).count();
    let does_more = status.remedy.len() > usize::from(heals) + restarts;
    let general = match (does_more, heals) {
        (true, _) => t!("Repair the system"),
        (false, true) => t!("Heal and restart"),
        (false, false) => t!("Restart nodes"),
    };
    let exact = match status.remedy[..] {
        [Input::HealAll] => t!("Heal").to_owned(),
        [Input::HealAll, Input::Restart(node)] | [Input::Restart(node), Input::HealAll] => {
            t!("Heal and restart {node}", node = &titles[node.index()])
        }
        _ => status.instruction.trim_end_matches('.').to_owned(),
    };
    let is_short = exact.chars().count() <= LABEL_LETTERS_MAX && !exact.contains(". ");
    if is_short { exact } else { general.to_owned() }
}

/// Returns the one word that a phone has room for.
pub fn short_remedy_label(remedy: &[Input]) -> &'static str {
    match remedy {
        [Input::HealAll] => t!("Heal"),
        _ if remedy.iter().all(|input| matches!(input, Input::Restart(_))) => t!("Restart"),
        _ => t!(button: "Repair"),
    }
}

/// Returns the width that a phone has for the text beside its buttons, in px.
pub fn phone_room(remedy: &[Input], has_badge: bool) -> f64 {
    let why = Font::Body.width(t!("Why?")) + WHY_PADDING;
    let other = match remedy {
        _ if has_badge => BADGE,
        [] => ICON,
        _ => Font::Body.width(short_remedy_label(remedy)) + REMEDY_PADDING,
    };
    PHONE_ROOM - why - other
}

/// Whether a headline and its detail fit in a phone's lines, which are `room` px wide.
pub fn fits(headline: &str, detail: &str, room: f64) -> bool {
    let bold = headline.split_whitespace().map(|word| Font::Bold.width(word));
    let plain = detail.split_whitespace().map(|word| Font::Body.width(word));
    let mut lines = 0;
    let mut left = 0.0;
    for width in bold.chain(plain) {
        if width > left {
            lines += 1;
            left = room;
        }
        left -= width + Font::Body.width(" ");
    }
    lines <= PHONE_LINES
}

/// Splits a status's detail into the whole sentences that fit on a phone, and the rest.
pub fn split_detail(status: &Status, room: f64) -> (&str, &str) {
    let detail = &status.detail;
    let ends = detail.rmatch_indices(". ").map(|(at, _)| at + 1);
    let end =
        [detail.len()].into_iter().chain(ends).find(|end| fits(&status.headline, &detail[..*end], room));
    let (first, rest) = detail.split_at(end.unwrap_or(0));
    (first, rest.trim_start())
}
