//! Checks the parts of the labs' text files that the build can't (docs/lab-text.md).

use netsplit_engine::lab::Lab;
use netsplit_engine::scenario::text::ACTIONS;
use netsplit_lab_folders::folder_of;
use netsplit_lab_text::{Document, LabText};
use netsplit_test_support::lab_text::problems;
use netsplit_test_support::runs::{assert_says, lab};
use std::path::Path;

pub fn the_lab_accepts_every_setting_and_action_in_its_text(lab: &'static Lab) {
    let text = LabText::read(folder_of(lab.about.id)).expect("the build has read it");
    let problems: Vec<String> = problems(lab, &text).iter().map(ToString::to_string).collect();
    assert!(problems.is_empty(), "\n{}\n", problems.join("\n"));
}

#[test]
fn the_build_knows_the_same_actions_as_the_engine() {
    assert_eq!(netsplit_lab_text::ACTIONS, ACTIONS.join(", "));
}

#[test]
fn a_mistake_that_needs_a_running_lab_is_reported_with_its_file_and_line() {
    for (settings, action, report) in [
        ("servers=5", "kill n9", "planted.md:12: there is no node called `n9`"),
        ("servers=5", "c1 write to=n1 key=x", "planted.md:12: `write` needs `value`"),
        ("delay_min=30 delay_max=20", "heal", "planted.md:5: the minimum delay must not be greater"),
    ] {
        let source = format!(
            "# Challenges\n## Title\nid: a\nreaches: committed\nsettings: {settings}\n\nCaption.\n\n\
             ### Solution\n\n```netsplit\ndo {action}\n```\n"
        );
        let open = |file: &Path| match file.file_name() {
            Some(name) if name == "challenges.md" => Document::parse("planted.md", &source),
            _ => Document::open(file),
        };
        let text = LabText::read_with(folder_of("raft"), &open).expect("the build would accept it");
        assert_says(&problems(lab("raft"), &text)[0].to_string(), &[report]);
    }
}
