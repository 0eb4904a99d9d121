//! Converts edits in a text field into commands for a node. The document can change while the field still
//! shows older text, so positions are tracked by character ids, which are stable.

use netsplit_sim::{CommandCall, DocumentCharacter, NodeId, SortedMap, SortedSet};

/// Iterates over the visible characters.
fn shown(letters: &[DocumentCharacter]) -> impl Iterator<Item = &DocumentCharacter> {
    letters.iter().filter(|letter| letter.shown)
}

pub fn visible_text(letters: &[DocumentCharacter]) -> String {
    shown(letters).map(|letter| letter.letter).collect()
}

/// Maps a caret position in `old` to the corresponding position in `new`. The caret stays after the same
/// character. If that character was deleted, the caret goes where the character used to be.
pub fn caret_position_after_change(
    old: &[DocumentCharacter],
    new: &[DocumentCharacter],
    place: usize,
) -> usize {
    let Some(left) = place.checked_sub(1).and_then(|left| shown(old).nth(left)) else { return 0 };
    match new.iter().position(|letter| letter.name == left.name) {
        Some(at) => shown(&new[..=at]).count(),
        // A deleted character might have been removed from the document entirely.
        None => place.min(shown(new).count()),
    }
}

/// Converts the edit from `old` to `text` into commands for the document, whose current state is `now`.
/// `caret` is an offset in characters. Also returns the ids of the deleted characters.
pub fn diff_to_edit_commands(
    old: &[DocumentCharacter],
    now: &[DocumentCharacter],
    text: &str,
    caret: usize,
) -> (Vec<CommandCall>, SortedSet<u64>) {
    let before: Vec<&DocumentCharacter> = shown(old).collect();
    let after: Vec<char> = text.chars().collect();
    // When repeated characters make the edit ambiguous, assume that it happened at the caret.
    let same = |(one, other): &(&&DocumentCharacter, &char)| one.letter == **other;
    let right = before.iter().rev().zip(after.iter().rev()).take_while(same).count();
    let right = right.min(after.len().saturating_sub(caret));
    let left =
        before[..before.len() - right].iter().zip(&after[..after.len() - right]).take_while(same).count();
    let deleted: SortedSet<u64> =
        before[left..before.len() - right].iter().map(|letter| letter.name).collect();
    let inserted: String = after[left..after.len() - right].iter().collect();

    let places =
        shown(now).enumerate().filter(|(_, letter)| deleted.contains(&letter.name)).map(|(place, _)| place);
    // Other users' insertions can split the deleted range. Delete the last piece first, so that earlier
    // positions stay valid.
    let parts = together(places).into_iter().rev();
    let mut commands: Vec<CommandCall> =
        parts.map(|(from, count)| command("delete", from, ("letters", count.to_string()))).collect();
    if !inserted.is_empty() {
        commands.push(command("insert", caret_position_after_change(old, now, left), ("text", inserted)));
    }
    (commands, deleted)
}

/// Returns the field's characters after the local edit has been applied to the document. Characters that were
/// inserted by `node` and aren't in `old` count as newly typed. Characters in `deleted` are hidden.
/// Concurrent edits by other nodes aren't visible in the field yet.
pub fn text_field_letters_after_edit(
    old: &[DocumentCharacter],
    deleted: &SortedSet<u64>,
    now: &[DocumentCharacter],
    node: NodeId,
) -> Vec<DocumentCharacter> {
    let before: SortedMap<u64, bool> = old.iter().map(|letter| (letter.name, letter.shown)).collect();
    let stood = |letter: &DocumentCharacter| match before.get(&letter.name) {
        Some(shown) => *shown && !deleted.contains(&letter.name),
        None => letter.by == node,
    };
    now.iter().map(|letter| DocumentCharacter { shown: stood(letter), ..*letter }).collect()
}

fn command(name: &str, at: usize, (key, value): (&str, String)) -> CommandCall {
    CommandCall::new(name, &[("at", &at.to_string()), (key, &value)])
}

/// Groups ascending positions into contiguous ranges, as (start, length) pairs.
fn together(places: impl Iterator<Item = usize>) -> Vec<(usize, usize)> {
    let mut stretches: Vec<(usize, usize)> = Vec::new();
    for place in places {
        match stretches.last_mut() {
            Some((from, count)) if *from + *count == place => *count += 1,
            _ => stretches.push((place, 1)),
        }
    }
    stretches
}

#[cfg(test)]
mod tests {
    use super::*;
    use netsplit_sim::NodeId;

    /// Builds a document in which each character's id is the code point of its lowercase form. Capitals stand
    /// for deleted characters.
    fn letters(text: &str) -> Vec<DocumentCharacter> {
        let name = |letter: char| u64::from(letter.to_ascii_lowercase());
        let letter = |letter: char| DocumentCharacter {
            name: name(letter),
            letter,
            by: NodeId(0),
            shown: !letter.is_uppercase(),
        };
        text.chars().map(letter).collect()
    }

    fn said(old: &str, now: &str, text: &str, caret: usize) -> Vec<String> {
        let words = |command: &CommandCall| {
            let args = command.args.iter().map(|(_, value)| value.as_str()).collect::<Vec<_>>();
            format!("{} {}", command.name, args.join(" "))
        };
        diff_to_edit_commands(&letters(old), &letters(now), text, caret).0.iter().map(words).collect()
    }

    #[test]
    fn an_edit_is_located_by_the_caret() {
        assert_eq!(said("abc", "abc", "abxc", 3), ["insert 2 x"]);
        assert_eq!(said("abc", "abc", "abbc", 2), ["insert 1 b"], "the first of two that are equal");
        assert_eq!(said("abc", "abc", "ac", 1), ["delete 1 1"]);
        assert_eq!(said("abcd", "abcd", "axd", 2), ["delete 1 2", "insert 1 x"]);
        assert_eq!(said("", "", "é😀", 2), ["insert 0 é😀"]);
        assert!(said("abc", "abc", "abc", 3).is_empty());
    }

    #[test]
    fn edit_positions_are_adjusted_for_remote_edits() {
        assert_eq!(said("abc", "zyabc", "abxc", 3), ["insert 4 x"]);
        assert_eq!(said("abcd", "abzcd", "ad", 1), ["delete 3 1", "delete 1 1"]);
        assert_eq!(said("abc", "aBc", "abxc", 3), ["insert 1 x"], "behind a letter that is gone");
    }

    /// The user can type faster than the page re-renders.
    #[test]
    fn typing_before_a_redraw_does_not_repeat_the_previous_edit() {
        let old = letters("abc");
        let node = NodeId(0);
        let (_, deleted) = diff_to_edit_commands(&old, &old, "axc", 2);
        // The document now contains this user's `x` and another user's `y`. This user then types `e` in the
        // field.
        let mut now = letters("yaBxc");
        now[0].by = NodeId(1);
        let field = text_field_letters_after_edit(&old, &deleted, &now, node);
        assert_eq!(visible_text(&field), "axc");
        assert_eq!(
            diff_to_edit_commands(&field, &now, "axec", 3).0,
            [command("insert", 3, ("text", "e".into()))]
        );
    }

    #[test]
    fn a_caret_stays_at_its_letter() {
        let moved = |old, new, place| caret_position_after_change(&letters(old), &letters(new), place);
        assert_eq!((moved("abc", "xabyc", 2), moved("abc", "xabyc", 0), moved("abc", "xabyc", 3)), (3, 0, 5));
        assert_eq!((moved("abc", "aBc", 2), moved("abc", "c", 2)), (1, 1));
    }
}
