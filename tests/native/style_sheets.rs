//! Keeps the sizes in our style sheets on the scales of `crates/draw/styles/style.css`.
//!
//! Biome puts each declaration on a line of its own, so these tests read line by line.

use crate::tidy_support::{files_in, read, sources_in};
use netsplit_draw::breakpoints::{HEIGHTS, WIDTHS};

const FOLDERS: [&str; 2] = ["static", "crates/draw/styles"];

/// Fails with each line of a style sheet for which `is_wrong` holds.
fn check(why: &str, is_wrong: impl Fn(&str) -> bool) {
    let mut complaints = Vec::new();
    for path in files_in(&FOLDERS, "css") {
        let text = read(&path);
        let wrong = (1..).zip(text.lines()).filter(|(_, line)| is_wrong(line.trim()));
        complaints.extend(wrong.map(|(number, line)| format!("{path}:{number}: {}", line.trim())));
    }
    assert!(complaints.is_empty(), "{why}:\n{}", complaints.join("\n"));
}

/// Iterates over the numbers in `value` that have a unit, each with that unit.
fn lengths(value: &str) -> impl Iterator<Item = (f64, &str)> {
    value.split([' ', '(', ')', ',', ';']).filter_map(|word| {
        let (number, unit) = word.split_at(word.find(|letter: char| letter.is_ascii_alphabetic())?);
        Some((number.parse::<f64>().ok()?.abs(), unit))
    })
}

fn is_type_off_scale(line: &str) -> bool {
    let size = match line.split_once(": ") {
        // The line's height follows the slash.
        Some(("font", value)) => value.split(" / ").next().unwrap_or(value),
        Some(("font-size" | "--text" | "--sentence" | "--status-text", value)) => value,
        _ => return false,
    };
    // Type can grow with the window between two steps of the scale.
    lengths(size).any(|length| length != (1.0, "em") && length.1 != "vw")
}

fn is_spacing_off_scale(line: &str) -> bool {
    let Some((name, value)) = line.split_once(": ") else { return false };
    let is_spacing = name.starts_with("margin") || name.starts_with("padding") || name.ends_with("gap");
    let is_allowed = |(number, unit): (f64, &str)| match unit {
        // This makes up for a border.
        "px" => number <= 1.0,
        // This follows the size of the type, in quarters.
        "em" => (number * 4.0).fract() == 0.0,
        // This is the margin of a sheet of paper.
        "mm" => true,
        _ => false,
    };
    is_spacing && !name.starts_with("--") && !lengths(value).all(is_allowed)
}

/// A minimum is one pixel above the breakpoint, so that no size belongs to both sides of it.
fn has_unknown_breakpoint(line: &str) -> bool {
    line.split('(').skip(1).any(|rest| {
        let condition = rest.split(')').next().unwrap_or(rest);
        let (scale, step): (&[f64], f64) = match condition.split([':', ' ']).next() {
            Some("max-width") => (&WIDTHS, 0.0),
            Some("min-width") => (&WIDTHS, 1.0),
            Some("max-height") => (&HEIGHTS, 0.0),
            Some("min-height") => (&HEIGHTS, 1.0),
            _ if line.starts_with("@media") || line.starts_with("@container") => (&[], 0.0),
            _ => return false,
        };
        lengths(condition).any(|(number, unit)| unit == "px" && !scale.contains(&(number - step)))
    })
}

#[test]
fn type_comes_from_the_scale() {
    check("use one of the sizes --text-…", is_type_off_scale);
}

#[test]
fn spacing_comes_from_the_scale() {
    check("use one of the sizes --space-…, a multiple of one, or quarters of an em", is_spacing_off_scale);
}

#[test]
fn layers_come_from_the_scale() {
    check("use one of --layer-…", |line| line.starts_with("z-index") && !line.contains("var(--layer-"));
}

#[test]
fn breakpoints_come_from_the_scale() {
    let why = "use min- or max- with a size from crates/draw/src/breakpoints.rs";
    check(why, has_unknown_breakpoint);
    let programs = sources_in(&["src"]).into_iter().map(|source| source.path);
    for path in programs.chain(files_in(&["static/scripts"], "js")) {
        let text = read(&path);
        assert_eq!(text.lines().find(|line| has_unknown_breakpoint(line)), None, "{path}: {why}");
    }
}

#[test]
fn the_checks_reject_sizes_off_the_scales() {
    assert!(is_type_off_scale("font: 600 12.5px / 1.4 var(--sans);"));
    assert!(!is_type_off_scale("font: var(--text-s) / 20px var(--mono);"));
    assert!(is_spacing_off_scale("margin: 0 calc(var(--space-2) + 3px);"));
    assert!(is_spacing_off_scale("column-gap: 0.3em;"));
    assert!(!is_spacing_off_scale("padding: 1px calc(-2 * var(--space-2));"));
    assert!(has_unknown_breakpoint("@media (min-width: 900px) {"));
    assert!(has_unknown_breakpoint("@media (width < 794px) {"));
    assert!(!has_unknown_breakpoint("@media (min-width: 901px) and (max-height: 560px) {"));
}
