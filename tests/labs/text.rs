//! Checks the names in the labs' text files, which the build doesn't know (docs/contributing/lab-text.md).

use netsplit_engine::lab::Lab;
use netsplit_lab_folders::folder_of;
use netsplit_lab_text::{Document, LabText};
use netsplit_test_kit::scenes_from_text;
use netsplit_test_support::lab_text::{check_comparison, problems};
use netsplit_test_support::runs::{assert_says, lab};
use std::path::Path;

pub fn the_lab_accepts_every_setting_and_action_in_its_text(lab: &'static Lab) {
    let text = LabText::read(folder_of(lab.about.id)).expect("the build has read it");
    let reports = reports(&text);
    assert!(reports.is_empty(), "\n{}\n", reports.join("\n"));
}

fn reports(text: &LabText) -> Vec<String> {
    let mut found = problems(lab(&text.id), text);
    for comparison in &text.comparisons {
        let right = comparison.with.as_ref().map_or(&text.id, |other| &other.value);
        found.extend(check_comparison(lab(right), comparison).err());
    }
    found.iter().map(ToString::to_string).collect()
}

/// In one of Raft's files, replaces the first line that begins with `start`, and expects a report about that line.
fn assert_caught(file: &str, start: &str, wrong: &str, advice: &str) {
    let path = folder_of("raft").path.join(file);
    let source = std::fs::read_to_string(&path).expect("the lab has this file");
    let mut lines: Vec<&str> = source.lines().collect();
    let place = lines.iter().position(|line| line.starts_with(start)).expect(start);
    lines[place] = wrong;
    let open = |wanted: &Path| {
        if wanted == path { Document::parse(file, &lines.join("\n")) } else { Document::open(wanted) }
    };
    let reports = reports(&LabText::read_with(folder_of("raft"), &open).expect("the build would accept it"));
    assert_says(reports.first().expect(wrong), &[&format!("{file}:{}: ", place + 1), advice]);
}

pub fn the_familys_tests_cover_the_lab_and_play_the_same_scenes(lab: &'static Lab) {
    let folder = folder_of(lab.about.id);
    let tests = folder.tests().join("mod.rs");
    let is_covered = std::fs::read_to_string(&tests).is_ok_and(|code| code.contains("standard_tests!"));
    assert!(is_covered, "{} must call `standard_tests!`", tests.display());

    let text = LabText::read(folder).expect("the build has read it");
    assert_eq!(format!("{:?}", scenes_from_text(&text)), format!("{:?}", lab.about.scenes));
}

#[test]
fn a_wrong_action_is_reported_with_its_file_and_line() {
    for (action, advice) in [
        ("kil n1", "`kil` isn't an action"),
        ("kill n99", "no node called `n99`"),
        ("cut n1 | N2", "no node called `N2`"),
        ("drop n1>n99#1", "no node called `n99`"),
        ("drop n1>n2", "can't read `n1>n2`"),
        ("delay n1>n2#1 100 ms", "the delay in ms"),
        ("skew n1 ofset=5", "`skew n1 offset=5"),
        ("slow form=n1 mean=5", "no argument called `form`"),
        ("hold n1", "nothing after the first word"),
        ("set los 1", "no setting called `los`"),
        ("set servers 3", "`servers` can only be set at the start"),
        ("byzantine n1 silent", "doesn't name a Byzantine fault"),
        ("c1 wirte to=n1 key=x value=1", "`wirte` isn't a command"),
        ("c1 write ot=n1 key=x value=1", "no argument called `ot`"),
        ("n1 timeout-now to=n2", "no argument called `to`"),
        ("c1 write to=n99 key=x value=1", "no node called `n99`"),
        ("c1 write to=n1 key=x", "`write` needs `value`"),
        ("c1 write key=\"open", "can't read `c1 write"),
    ] {
        for file in ["scenes.md", "challenges.md"] {
            assert_caught(file, "do ", &format!("do {action}"), advice);
        }
    }
}

#[test]
fn a_wrong_setting_or_starting_state_is_reported_with_its_file_and_line() {
    for (start, rest, advice) in [
        ("settings: ", "heartbeats=50", "no setting called `heartbeats`"),
        ("settings: ", "heartbeat=50ms", "`heartbeat` is `50ms`"),
        ("settings: ", "loss=101", "should be 0 to 100%"),
        ("settings: ", "reads=leases", "`reads` is `leases`"),
        ("settings: ", "delay_min=30 delay_max=20", "the minimum delay must not be greater"),
        ("given ", "n99 term=1", "no node called `n99`"),
        ("given ", "n1 trem=1", "term=…"),
        ("given ", "n1 term", "term=…"),
        ("given ", "n1 term=x", "`term` is `x`"),
    ] {
        for file in ["scenes.md", "challenges.md"] {
            assert_caught(file, start, &format!("{start}{rest}"), advice);
        }
    }
}

#[test]
fn a_wrong_name_in_any_file_is_reported_with_its_line() {
    for (file, start, wrong, advice) in [
        ("about.md", "subject:", "subject: world.cutt", "story sentence called `world.cutt`"),
        ("about.md", "family:", "fixed: nop=on", "no setting called `nop`"),
        ("about.md", "family:", "fixed: noop=of", "`noop` is `of`"),
        ("scenes.md", "reaches:", "reaches: leader electd", "no milestone or story sentence called"),
        ("scenes.md", "violates:", "violates: Election safety", "no property called `Election safety`"),
        ("challenges.md", "reaches:", "reaches: world.cut", "no milestone called `world.cut`"),
        ("challenges.md", "violates:", "violates: Safety", "no property called `Safety`"),
        ("comparisons.md", "right:", "right: nop=off", "no setting called `nop`"),
        ("variants.md", "## ", "## nop=off", "no setting called `nop`"),
        ("variants.md", "keeps:", "keeps: Safety", "no property called `Safety`"),
        ("variants.md", "- ", "- servers: This is a setting.", "no rule called `servers`"),
        ("incidents.md", "violates:", "violates: Safety", "no property called `Safety`"),
    ] {
        assert_caught(file, start, wrong, advice);
    }
}
