//! Tests for moving the lines of one print statement to another node.

use super::{findings, read};
use netsplit_checkers::slices::finish;
use netsplit_own_runs::{Correction, ExampleLine, Pattern, Progress, Run, read_corrected};

const START: &str = "S0 starts\nS1 starts\nS2 starts\n";

/// Clicks `name` in `line`, or says that the line names no node.
fn click(line: &str, name: Option<&str>) -> Correction {
    let example = ExampleLine::new(1, line);
    let place = |name| example.words.iter().rposition(|word| &example.text[word.clone()] == name).unwrap();
    Correction { word: name.map(place), example }
}

fn corrected(text: &str, pattern: Option<&Pattern>, corrections: &[Correction]) -> Run {
    finish(read_corrected(text, pattern, corrections, &Progress::default())).unwrap().runs.remove(0)
}

/// Returns the lanes of `lines` when they follow [`START`].
fn lanes(lines: &[&str], corrections: &[Correction]) -> Vec<String> {
    let run = corrected(&(START.to_owned() + &lines.join("\n")), None, corrections);
    run.events[3..].iter().map(|event| run.lane(event.lane).to_owned()).collect()
}

#[test]
fn a_correction_covers_the_lines_that_start_like_its_example() {
    let lines = ["10:00:01 VOTE leader 0 asks 1", "10:00:02 LEAD candidate 1 asks  2 again", "S1 tells 2"];
    assert_eq!(lanes(&lines, &[]), ["S0", "S1", "S1"]);
    assert_eq!(lanes(&lines, &[click(lines[0], Some("1"))]), ["S1", "S2", "S1"]);
}

#[test]
fn the_most_similar_correction_counts_and_then_the_latest() {
    let lines = ["S0 -> S1 sent", "S0 -> S1 received", "S2 -> S0 sent", "S2 -> S0 received"];
    let sent = click(lines[0], Some("S0"));
    let received = click(lines[1], Some("S1"));
    assert_eq!(lanes(&lines, &[sent.clone(), received.clone()]), ["S0", "S1", "S2", "S0"]);
    assert_eq!(lanes(&lines, &[sent, received, click(lines[1], Some("S0"))]), ["S0", "S0", "S2", "S2"]);
}

#[test]
fn a_line_can_be_taken_off_its_lane() {
    let lines = ["000100 INFO S1 is expected", "000101 INFO S2 is expected soon", "000102 INFO S2 is late"];
    assert_eq!(lanes(&lines, &[click(lines[0], None)]), ["test", "test", "S2"]);
}

#[test]
fn clients_and_groups_keep_their_lanes() {
    let lines = ["C1 puts x", "C2 gets y"];
    assert_eq!(lanes(&lines, &[click(lines[0], Some("C1"))]), ["C1", "C2"]);
    let text = "gid 100 server 0 asks 1\ngid 101 server 0 asks 1\n".repeat(3);
    let correction = click("gid 100 server 0 asks 1", Some("1"));
    assert!(correction.example.is_familiar(5, &read(&text)));
    let run = corrected(&text, None, &[correction]);
    assert_eq!([0, 1].map(|event| run.lane(run.event(event).lane)), ["100-1", "101-1"]);
}

#[test]
fn corrections_refine_an_expression_and_its_names() {
    let text = "ann asks bob\nbob asks cy\ncy waits\n";
    let pattern = Pattern::new(r"^(?<node>\w+)").unwrap();
    let run = corrected(text, Some(&pattern), &[click("ann asks bob", Some("bob"))]);
    assert_eq!(run.events.iter().map(|event| run.lane(event.lane)).collect::<Vec<_>>(), ["bob", "cy", "cy"]);
}

#[test]
fn moved_lines_are_no_evidence() {
    let text = format!("{START}S2 becomes leader in term 3, says S0\nS2 becomes leader in term 3, says S1\n");
    let run = corrected(&text, None, &[click("S2 becomes leader in term 3, says S0", Some("S0"))]);
    assert_eq!((run.events[4].lane, findings(&run)), (1, vec![]));
}

#[test]
fn only_a_new_kind_of_name_needs_an_expression() {
    let log = read(START);
    let line = ExampleLine::new(1, "east 7 node2");
    assert_eq!([0, 1, 2].map(|word| line.is_familiar(word, &log)), [false, true, true]);
}
