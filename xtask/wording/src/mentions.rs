//! Finds unmarked copies of user-facing strings in tests, scripts and documentation.

use crate::change::Change;
use crate::holes::pieces;
use crate::layout::escape;
use std::collections::BTreeSet;

/// Returns whether `text` is clearly prose, as opposed to a possible identifier such as `leader`.
fn is_for_people(text: &str) -> bool {
    text.contains(' ') || text.starts_with(char::is_uppercase)
}

/// Updates the string literals in a test that exactly match a change's old text, since tests find elements by
/// their wording. Returns `None` if nothing changed.
pub fn replace_quoted(code: &str, changes: &[Change]) -> Option<String> {
    let mut carried = code.to_owned();
    for Change { old, new } in changes.iter().filter(|change| is_for_people(&change.old)) {
        for quote in ['"', '\'', '`'] {
            let [old, new] = [old, new].map(|text| format!("{quote}{}{quote}", escape(text)));
            // A quotation mark in the new text would end the string.
            if new.matches(quote).count() == 2 || quote == '"' {
                carried = carried.replace(&old, &new);
            }
        }
    }
    (carried != code).then_some(carried)
}

/// Returns the lines of a file that still mention the old wording of a change, with their line numbers. A
/// mention is either the longest piece between the old wording's placeholders, or a quoted fragment of the
/// old wording that the new wording lacks. Fragments of fewer than three words are too common to count,
/// unless they are quoted and in `ids`.
pub fn mentions<'t>(text: &'t str, changes: &[Change], ids: &BTreeSet<String>) -> Vec<(usize, &'t str)> {
    let is_telling = |piece: &&str| piece.split_whitespace().count() > 2;
    let longest = changes.iter().filter_map(|change| pieces(&change.old).max_by_key(|piece| piece.len()));
    let longest: Vec<&str> = longest.map(str::trim).filter(is_telling).collect();
    let is_old =
        |part: &str| changes.iter().any(|Change { old, new }| old.contains(part) && !new.contains(part));
    let mentions_one = |(_, line): &(usize, &str)| {
        let mut quoted = line.split(['"', '\'', '`', '/']).skip(1);
        longest.iter().any(|piece| line.contains(piece))
            || quoted.any(|part| ids.contains(part) || is_telling(&part) && is_old(part))
    };
    (1..).zip(text.lines()).filter(mentions_one).collect()
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn quoted_texts_in_tests_are_reworded_and_other_mentions_are_reported() {
        let changes = [
            ("Add \"x\"", "Add “x”"),
            ("leader", "boss"),
            ("Cut", "Split"),
            ("{0} asks for the lock", "{0} wants the lock"),
        ]
        .map(|(old, new)| Change { old: old.into(), new: new.into() });
        let code = "button(page, 'Cut'); node.role === \"leader\"; name(\"Add \\\"x\\\"\"); // Cut\nn1 asks for the lock";
        let carried = "button(page, 'Split'); node.role === \"leader\"; name(\"Add “x”\"); // Cut\nn1 asks for the lock";
        assert_eq!(replace_quoted(code, &changes).as_deref(), Some(carried));
        assert_eq!(replace_quoted(carried, &changes), None);
        let ids = BTreeSet::new();
        assert_eq!(mentions(carried, &changes, &ids), [(2, "n1 asks for the lock")]);
        let tests = "/the lock/\n/asks for the/\nasks for the";
        assert_eq!(mentions(tests, &changes, &ids), [(2, "/asks for the/")]);
        let ids = BTreeSet::from(["leader".to_owned()]);
        assert_eq!(mentions("the leader\nrole(\"leader\")", &changes, &ids), [(2, "role(\"leader\")")]);
    }
}
