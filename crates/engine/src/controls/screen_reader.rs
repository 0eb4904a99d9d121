//! The wording of screen reader announcements during a run.

use super::notice::describe_violation;
use crate::player::{Fate, Player, queries};
use netsplit_sim::When;
use netsplit_text::{clock, shown, t};

/// Summarises the events since line `since` of the story in one sentence. Reports a violation if there was
/// one, or else the latest milestone and the number of other lines. Returns `None` if there was no violation
/// or milestone.
pub fn describe_events_since(player: &Player, since: usize) -> Option<String> {
    let story = &player.trace().story;
    let names = player.node_titles();
    let end = player.trace().story_index_after(player.current_instant());
    let from =
        since.checked_sub(1).and_then(|last| story.get(last)).map_or(When::default(), |line| line.when);
    let violation = player.world().verdicts().into_iter().find_map(|verdict| {
        let violation = verdict.violation.filter(|violation| violation.when > from)?;
        Some(describe_violation(verdict.property.label.text(), &violation, player))
    });
    violation.or_else(|| {
        let new = || (since..end).filter_map(|i| story.get(i));
        let milestone = new().rfind(|line| line.line.milestone.is_some())?;
        Some(and_more(milestone.line.plain_text(names), new().count() - 1))
    })
}

/// Returns the outcome of the reader's request. A violation is more important, and is left to the usual announcements.
pub fn describe_outcome(player: &Player) -> Option<String> {
    let ended = player.own_action().filter(|own| own.fate != Fate::UnderWay)?;
    (player.world().violation_count() == 0).then(|| ended.text(player.node_titles()))
}

/// Describes the current time and the latest line of the story.
pub fn describe_current_moment(player: &Player) -> String {
    let time = clock(player.current_instant().at as f64);
    match queries::latest_story_line(&player.timeline) {
        Some(newest) => {
            t!("{time}: {sentence}", time, sentence = newest.line.plain_text(player.node_titles()))
        }
        None => t!("{time}: nothing has happened yet.", time),
    }
}

/// Explains that the early part of a long run has been pruned to just its milestones. Returns `None` if
/// nothing has been pruned.
pub fn describe_pruned_history(player: &Player) -> Option<String> {
    let time = shown(player.current_branch().whole_run_trace().details_start_time()? as f64 / 1e6, 0);
    Some(t!(
        "Only milestones are kept from before {time} s. Go back to that part of the run to see it in full.",
        time
    ))
}

/// Appends the number of omitted events to a sentence.
fn and_more(sentence: String, more: usize) -> String {
    match more {
        0 => sentence,
        more => t!("{sentence}. Other events: {more}.", sentence = sentence.trim_end_matches('.'), more),
    }
}

#[cfg(test)]
mod tests {
    use super::and_more;

    #[test]
    fn an_announcement_says_how_many_events_were_left_out() {
        assert_eq!(and_more("n3 leads.".to_owned(), 0), "n3 leads.");
        assert_eq!(and_more("n3 leads.".to_owned(), 14), "n3 leads. Other events: 14.");
    }
}
