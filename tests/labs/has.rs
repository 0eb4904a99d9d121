//! What a lab has so far. `every.rs` spares an unfinished lab the checks of the parts that it lacks.

use netsplit_catalogue::starts;
use netsplit_engine::lab::Lab;
use netsplit_lab_folders::folder_of;
use netsplit_lab_text::missing_files;
use netsplit_test_support::golden_files;
use netsplit_test_support::runs::world;

/// Whether the lab gets the checks of a part.
pub fn applies(lab: &Lab, has_part: fn(&Lab) -> bool) -> bool {
    all_files(lab) || has_part(lab)
}

pub fn all_files(lab: &Lab) -> bool {
    missing_files(folder_of(lab.about.id)).is_empty()
}

pub fn transcripts(lab: &Lab) -> bool {
    golden_files::is_updating() || folder_of(lab.about.id).path.join("golden").exists()
}

pub fn start(lab: &Lab) -> bool {
    starts::of(lab.about.id).is_some()
}

pub fn subject(lab: &Lab) -> bool {
    !lab.about.opening.subject.is_empty()
}

pub fn pseudocode(lab: &Lab) -> bool {
    lab.about.has_pseudocode
}

pub fn chapter(lab: &Lab) -> bool {
    lab.about.has_chapter
}

pub fn challenges(lab: &Lab) -> bool {
    !lab.about.challenges.is_empty()
}

pub fn own_status(lab: &Lab) -> bool {
    world(lab, &[], 1).status().is_some()
}

pub fn own_work(lab: &Lab) -> bool {
    world(lab, &[], 1).work().is_some()
}

/// A lab that passes this check is spared no other.
pub fn the_lab_has_all_files_and_a_full_description(lab: &'static Lab) {
    let missing = missing_files(folder_of(lab.about.id));
    assert!(missing.is_empty(), "write these files (docs/contributing/writing-a-lab.md): {missing:#?}");
    let about = lab.about;
    for (key, value) in [("also", about.also), ("source", about.source), ("subject", about.opening.subject)] {
        assert!(!value.is_empty(), "add a line `{key}: …` to about.md");
    }
    assert!(!about.simplifications.is_empty(), "list the simplifications in about.md");
    assert!(!about.scenes.is_empty(), "add a scene to scenes.md");
    let trial = folder_of(about.id).tests().join("status.rs");
    assert!(trial.exists(), "write a `StatusTrial` in {}, and pass it to `standard_tests!`", trial.display());
    assert!(about.has_pseudocode && about.has_chapter, "the build has missed a file");
}
