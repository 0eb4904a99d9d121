//! Plays short scripts of faults, and compares the verdicts and the broken assumptions with the expected ones.

use crate::replay::scripted;
use netsplit_test_support::runs::Played;

/// Plays a script such as `10 wipe n1; 20 restart n1; 500`. Its last entry is the end time, in ms.
pub fn play_script(lab: &str, settings: &str, script: &str) -> Played {
    let ms = |time: &str| time.parse().expect("an entry begins with its time");
    let (inputs, until) = script.rsplit_once("; ").unwrap_or(("", script));
    let entries = inputs.split("; ").filter_map(|entry| entry.split_once(' '));
    let inputs: Vec<_> = entries.map(|(at, input)| (ms(at), input)).collect();
    scripted(lab, settings, 1, &inputs, ms(until))
}

#[track_caller]
pub fn assert_outcome(run: &Played, violated: &[&str], broken_assumptions: &[&str]) {
    let broken: Vec<_> = run.world.broken_assumptions().iter().map(|line| line.id).collect();
    assert_eq!((&run.violated()[..], &broken[..]), (violated, broken_assumptions));
    for verdict in run.world.verdicts() {
        assert_eq!(
            violated.contains(&verdict.property.label.id()),
            !verdict.causes.is_empty(),
            "{verdict:?}"
        );
    }
}
