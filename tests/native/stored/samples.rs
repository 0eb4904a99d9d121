//! Compares the samples in `tests/stored` with the meanings that are recorded beside them.

use netsplit_test_support::golden_files::is_updating;
use std::error::Error;
use std::fs;
use std::path::{Path, PathBuf};

pub type Opened<T> = Result<T, Box<dyn Error>>;
/// What a sample says, as lines such as `seed: 7`. Nothing in it depends on how a run plays.
pub type Meaning = Opened<Vec<String>>;

const EXTENSION: &str = "meaning";
/// These lines can gain words, because a lab can gain settings and nodes.
const GROWING: [&str; 3] = ["defaults:", "settings:", "nodes:"];

pub fn folder(name: &str) -> PathBuf {
    netsplit_lab_folders::root().join("tests/stored").join(name)
}

/// Fails unless `describe` gives every sample in a folder its recorded meaning.
pub fn assert_meanings_hold(name: &str, describe: impl Fn(&str) -> Meaning) {
    let files = folder(name).read_dir().expect("the folder exists").flatten().map(|file| file.path());
    let mut samples: Vec<_> =
        files.filter(|path| path.extension().is_some_and(|extension| extension != EXTENSION)).collect();
    samples.sort();
    assert!(!samples.is_empty(), "tests/stored/{name} has no samples");
    let complain = |path: &PathBuf| Some(format!("{}: {}", path.display(), check(path, &describe).err()?));
    let complaints: Vec<_> = samples.iter().filter_map(complain).collect();
    assert!(complaints.is_empty(), "\n{}\nSee docs/contributing/formats.md.", complaints.join("\n"));
}

fn check(sample: &Path, describe: impl Fn(&str) -> Meaning) -> Opened<()> {
    let now = describe(&fs::read_to_string(sample)?)?;
    let record = sample.with_extension(EXTENSION);
    // Unlike a golden file, a meaning is recorded only once.
    if is_updating() && !record.exists() {
        fs::write(&record, now.iter().fold(String::new(), |text, line| text + line + "\n"))?;
    }
    let then = fs::read_to_string(record).map_err(|_| "record its meaning with UPDATE_GOLDEN=1")?;
    difference(&then, &now).map_or(Ok(()), |difference| Err(difference.into()))
}

fn difference(then: &str, now: &[String]) -> Option<String> {
    let then: Vec<_> = then.lines().collect();
    match then.iter().zip(now).find(|(then, now)| !still_holds(then, now)) {
        Some((then, now)) => Some(format!("its meaning has changed\n  was {then}\n  is  {now}")),
        None if then.len() == now.len() => None,
        None => Some(format!("its meaning had {} lines, and now has {}", then.len(), now.len())),
    }
}

fn still_holds(then: &str, now: &str) -> bool {
    if GROWING.iter().any(|start| then.starts_with(start)) {
        then.split(' ').all(|old| now.split(' ').any(|word| word == old))
    } else {
        then == now
    }
}

/// Returns a line with several values, or with none.
pub fn list(name: &str, values: impl IntoIterator<Item = String>) -> String {
    values.into_iter().fold(format!("{name}:"), |line, value| line + " " + &value)
}

#[test]
fn a_meaning_can_gain_a_node_but_not_renumber_one_or_change_its_actions() {
    let holds = |now: &[&str]| {
        let now: Vec<_> = now.iter().map(ToString::to_string).collect();
        difference("nodes: 0=n1 1=c1\naction: kill n1\n", &now).is_none()
    };
    assert!(holds(&["nodes: 0=n1 1=c1 2=n2", "action: kill n1"]));
    assert!(!holds(&["nodes: 0=n1 1=n2 2=c1", "action: kill n1"]));
    assert!(!holds(&["nodes: 0=n1 1=c1", "action: kill n1 n2"]));
    assert!(!holds(&["nodes: 0=n1 1=c1"]));
    assert!(!holds(&["nodes: 0=n1 1=c1", "action: kill n1", "action: heal"]));
}
