//! However a course is typed or saved, it is the same course.

use netsplit_engine::scenario::payload;
use netsplit_practice::course::{Activity, Contents, Course, CourseAddress, Source};
use proptest::prelude::*;
use proptest::sample::select;
use proptest::test_runner::RngSeed;

const PLUS: &str = include_str!("../cases/course-plus.md");

fn original() -> Course {
    Course::read(&PLUS.replace("\n+ ", "\n- ")).unwrap()
}

#[test]
fn plus_signs_start_entries() {
    let course = Course::read(PLUS).unwrap();
    assert_eq!(course.weeks[0].note, "Read sections 1 to 5 of the Raft paper before Tuesday.");
    let assignments = course.assignments(&course.weeks[0]);
    let mut activities: Vec<Activity> = assignments.iter().map(|it| it.activity).collect();
    activities.dedup();
    assert_eq!(activities, Activity::ALL);
    assert_eq!(course, original());
}

proptest! {
    #![proptest_config(ProptestConfig { cases: 64, rng_seed: RngSeed::Fixed(1), ..ProptestConfig::default() })]

    #[test]
    fn every_spelling_gives_the_same_course(
        bullet in select(&["- ", "* ", "+ ", "• ", "– ", "1. ", "12) ", "(a) ", "o ", "-", "1.", "- [ ] ", "> - ", ""][..]),
        space in select(&[" ", "  ", "\t", "\u{a0}", "\u{202f}", "\u{3000}", " \u{200b}"][..]),
        line_end in select(&["\n", "\r\n", "\r", "\n\n", "  \n", "\n    ", "\n\t"][..]),
        quotes in select(&[("", ""), ("\"", "\""), ("'", "'"), ("“", "”")][..]),
        start in select(&["", "\u{feff}", "\n\n"][..]),
        fence in select(&["---", "----", "—"][..]),
        between_ids in select(&[" ", ", ", "; ", "\n  "][..]),
        keyword in 0..4_usize,
    ) {
        let respell = |word: &str| {
            let capital = word[..1].to_uppercase() + &word[1..];
            [word.to_owned(), word.to_uppercase(), capital.clone(), capital + ":"][keyword].clone()
        };
        let line = |line: &str| match (line.strip_prefix("+ "), line.split_once(": ")) {
            (Some(entry), _) => {
                let (word, ids) = entry.split_once(' ').unwrap();
                format!("{bullet}{} {}", respell(word), ids.replace(' ', between_ids))
            }
            (_, Some((name, value))) => {
                format!("{}: {}{value}{}", respell(name).trim_end_matches(':'), quotes.0, quotes.1)
            }
            _ => line.replace("---", fence),
        };
        let lines: Vec<String> = PLUS.lines().map(line).collect();
        let text = start.to_owned() + &lines.join(line_end).replace(' ', space);
        prop_assert_eq!(Course::read(&text), Ok(original()), "{}", text);
    }
}

#[test]
fn other_ways_to_write_headings_and_ids_give_the_same_course() {
    for (usual, other) in [
        ("## Consensus", "##Consensus"),
        ("## Consensus", "## Consensus ##"),
        ("## Consensus", "Consensus\n---------"),
        ("## Consensus", "---\n\n## Consensus"),
        ("# Distributed systems", "Distributed systems\n==="),
        ("lesson leader-election", "**Lessons:** `Leader–election`"),
        ("chapter raft", "chapter “Raft”."),
    ] {
        assert_eq!(Course::read(&PLUS.replace(usual, other)), Ok(original()), "{other}");
    }
}

#[test]
fn every_id_can_be_typed() {
    let contents = Contents::load();
    for entry in Activity::ALL.into_iter().flat_map(|activity| contents.choices(activity)) {
        let is_plain = |c: char| c.is_ascii_lowercase() || c.is_ascii_digit() || "-/:".contains(c);
        assert!(entry.id.chars().all(is_plain), "the reader turns `{}` into something else", entry.id);
    }
}

#[test]
fn a_mistake_is_refused_whatever_the_bullet() {
    for (text, line, said) in [
        ("# T\n## W\n+ lesson leader-elektion", 3, "`leader-elektion` can't follow"),
        ("# T\n## W\n1. chapter rafft", 3, "`rafft` can't follow"),
        ("# T\n## W\n• lesen leader-election", 3, "lesson, chapter, challenge"),
        ("# T\n## W\n+ chapter raft (read it first)", 3, "`(read` can't follow"),
        ("# T\n## W\nchallenge raft/nothing", 3, "raft/two-leaders"),
        ("# T\n## W\n- lesson minority\n  leader-elektion", 4, "can't follow `lesson`"),
        ("# T\n### W", 2, "with `##` and a space"),
        ("---\nseed: 1\nSeed: 2\n---\n# T", 3, "`seed` is given twice"),
        ("---\nseed: 1\n# T", 3, "Add a line of `---`"),
        ("# T\n---\nseed: 1\n---", 3, "to the top of the file"),
    ] {
        let error = Course::read(text).expect_err(text);
        assert!(error.line == line && error.why.contains(said), "{text}: {error}");
    }
}

#[test]
fn prose_that_resembles_an_entry_stays_prose() {
    for note in [
        "1. Chapter 3 of the book",
        "2. Chapter 4",
        "+ Bring a laptop",
        "Homework is due on Friday",
        "1. Read Raft",
    ] {
        let course = Course::read(&format!("# T\n## W\n{note}")).unwrap();
        assert_eq!((&*course.weeks[0].note, course.weeks[0].entries.len()), (note, 0));
    }
}

#[test]
fn a_note_in_a_link_or_a_saved_file_never_becomes_an_entry() {
    for note in ["+ lesson minority", "Chapter Raft", "1. chapter one", "seed: 3", "==="] {
        let older = format!("\u{1}---\nseed: 7\n---\n\n# T\n\n## W\n\n{note}\n\n- chapter paxos\n");
        let link = format!("course/{}", payload::encode_with_checksum(older.into_bytes()));
        let Source::Link(text) = CourseAddress::parse(&link).unwrap().source else { panic!("{link}") };
        let course = Course::read(&text).unwrap();
        assert_eq!((&*course.weeks[0].note, course.weeks[0].entries.len()), (note, 1));
        assert_eq!(Course::read(&course.to_string()), Ok(course));
    }
}
