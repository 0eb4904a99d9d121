//! Plays short scripts of faults, and compares the verdicts and the broken assumptions with the expected ones.

use crate::replay::typed;
use netsplit_test_support::runs::Played;

/// Plays a script such as `10 wipe n1; 20 restart n1; 500`. Its last entry is the end time, in ms.
pub fn play_script(lab: &str, settings: &str, script: &str) -> Played {
    let (inputs, until) = script.rsplit_once("; ").unwrap_or(("", script));
    typed(&format!("{lab} {settings}"), inputs, until.parse().expect("a script ends with a time"))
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
