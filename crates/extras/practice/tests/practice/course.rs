//! Tests for course files, course links and the built-in courses.

use netsplit_catalogue::labs;
use netsplit_catalogue::route::{self, Route};
use netsplit_practice::Address;
use netsplit_practice::course::{Activity, Contents, Course, CourseAddress, Entry, SHIPPED, Source, Week};
use netsplit_practice::homework::Homework;
use proptest::prelude::*;

const FILE: &str = "---\nstarts: 2028-02-29\nseed: 7\n---\n# Systems\nFor the\nsecond year.\n\n## Raft & co\nRead §5.\n\
                    - worksheet elections:1\n- lesson leader-election, minority\n- chapter raft\n\
                    - challenge raft/two-leaders\n- worksheet ring\n- homework raft/vanish elections:2:10\n## Holiday\n";

fn opened(address: &str) -> Result<Course, String> {
    let Ok(Route::Course(rest)) = route::parse(address) else { panic!("{address} isn't a course's address") };
    match CourseAddress::parse(&rest)?.source {
        Source::Link(text) => Course::read(&text).map_err(|why| why.to_string()),
        other => panic!("{other:?}"),
    }
}

#[test]
fn a_week_becomes_links_with_the_worksheet_and_the_homework_last() {
    let course = Course::read(FILE).expect("it has no mistakes");
    assert_eq!((&*course.about, &*course.weeks[0].note), ("For the second year.", "Read §5."));
    let addresses: Vec<String> =
        course.assignments(&course.weeks[0]).into_iter().map(|one| one.address).collect();
    assert_eq!(
        addresses,
        [
            "#/lesson/leader-election",
            "#/lesson/minority",
            "chapters/raft.html",
            "#/raft?challenge=two-leaders",
            "#/practice?check=184a52&kinds=elections:1,ring&seed=7",
            "#/homework?check=184a52&kinds=elections:2:10&challenges=raft/vanish&title=Raft%20%26%20co&seed=7",
        ]
    );
    assert_eq!(
        (course.assignments(&course.weeks[1]), course.homework_addresses(&course.weeks[1])),
        (vec![], None)
    );
}

#[test]
fn a_tick_under_a_link_without_a_check_still_counts() {
    let course = Course::read(FILE).expect("it has no mistakes");
    let homework = course.assignments(&course.weeks[0]).pop().expect("the week has homework");
    let ticked = "#/homework?kinds=elections:2:10&challenges=raft/vanish&seed=7&title=Raft%20%26%20co";
    assert!(homework.is_at(ticked) && !homework.is_at(&ticked.replace("seed=7", "seed=8")));
}

#[test]
fn moving_entries_does_not_change_the_homework_that_students_have_started() {
    let course = Course::read("# T\n## W\n- homework ring:1 raft/vanish elections:2 raft/same-term")
        .expect("it has no mistakes");
    let mut moved = course.weeks[0].clone();
    moved.entries.reverse();
    assert_eq!(course.homework_addresses(&moved), course.homework_addresses(&course.weeks[0]));
}

#[test]
fn a_week_has_no_more_challenges_than_its_homework_can_hold() {
    let all = labs::all();
    let names = all
        .iter()
        .flat_map(|lab| lab.about.challenges.iter().map(|it| format!("{}/{}", lab.about.id, it.id)));
    let week = |count| {
        Course::read(&format!(
            "# T\n## W\n-\thomework {}",
            names.clone().take(count).collect::<Vec<_>>().join(" ")
        ))
    };
    assert_eq!(week(20).unwrap().weeks[0].entries.len(), 20);
    assert!(week(21).unwrap_err().to_string().contains("at most 20 challenges"));
}

#[test]
fn a_day_belongs_to_a_week_only_while_the_course_runs() {
    let course = Course::read(FILE).expect("it has no mistakes");
    assert_eq!(
        [-1, 0, 6, 7, 13, 14].map(|day| course.week_on_day(day)),
        [None, Some(0), Some(0), Some(1), Some(1), None]
    );
}

#[test]
fn a_mistake_in_a_file_is_reported_with_its_line_and_a_remedy() {
    let many_weeks = format!("# T\n{}", "## W\n".repeat(53));
    let many_entries = format!("# T\n## W\n- worksheet {}", "ring ".repeat(41));
    for (text, line, said) in [
        ("", 1, "starts with its title"),
        ("Hello\n# T", 1, "starts with its title"),
        ("---\nstarts: 2027-02-29\n---\n# T", 2, "Write `starts: 2027-01-31`"),
        ("---\nseed: x\n---\n# T", 2, "Use a whole number"),
        ("# T\n- lesson paxos", 2, "isn't in a week"),
        ("# T\n# Week", 2, "with `##` and a space"),
        ("# T\n## W\n- video paxos", 3, "lesson, chapter, challenge"),
        ("# T\n## W\n- lesson", 3, "and then an ID"),
        ("# T\n## W\n- lesson raft", 3, "leader-election"),
        ("# T\n## W\n- chapter ../x", 3, "paxos"),
        ("# T\n## W\n\n- challenge raft/nothing", 4, "Use one of these: raft/two-leaders"),
        ("# T\n## W\n- worksheet ring:4", 3, "ring:1, ring:2, ring:3"),
        ("# T\n## W\n- worksheet all", 3, "can't follow `worksheet`"),
        (&many_weeks, 54, "at most 52 weeks"),
        (&many_entries, 3, "at most 40 entries"),
    ] {
        let error = Course::read(text).expect_err(text);
        assert!(error.line == line && error.why.contains(said), "{text}: {error}");
    }
}

#[test]
fn a_link_that_was_cut_short_is_refused_instead_of_losing_weeks() {
    let address = Course::read(FILE).expect("it has no mistakes").address();
    for end in [40, 41, 42, 43, address.len() - 1] {
        assert!(
            opened(&address[..end]).expect_err("it is incomplete").contains("Copy the whole link"),
            "{end}"
        );
    }
}

proptest! {
    #[test]
    fn whatever_a_teacher_types_survives_the_link(title in "[#*\\\\a-zß-]{0,9}", note in "([#*\\\\a-z<-]{1,3} ){0,2}[a-z#-]") {
        let mut course = Course::read(FILE).expect("it has no mistakes");
        course.weeks[1].title = title.clone();
        course.weeks[1].note = note.clone();
        course.title = title;
        course.about = note;
        prop_assert_eq!(opened(&course.editor_address()), Ok(course));
    }
}

/// Checks that the link of every assignment opens.
fn assert_links_open(course: &Course) {
    for assignment in course.weeks.iter().flat_map(|week| course.assignments(week)) {
        let address = &assignment.address;
        match route::parse(address) {
            _ if assignment.activity == Activity::Chapter => {}
            Ok(Route::Practice(rest)) => assert!(Address::parse(&rest).is_ok(), "{address}"),
            Ok(Route::Homework(query)) => assert!(Homework::parse(&query).is_ok(), "{address}"),
            other => assert!(other.is_ok(), "{address}: {other:?}"),
        }
    }
}

#[test]
fn the_built_in_courses_name_only_things_that_exist() {
    for shipped in &SHIPPED {
        let course = shipped.course();
        assert_eq!(Course::read(&course.to_string()).as_ref(), Ok(&course), "{}", shipped.id);
        for week in &course.weeks {
            for activity in [Activity::Lesson, Activity::Chapter, Activity::Challenge] {
                assert!(
                    week.entries.iter().any(|entry| entry.activity == activity),
                    "{}: {activity:?}",
                    week.title
                );
            }
        }
        assert_links_open(&course);
    }
}

#[test]
#[ignore = "only needed to ship a lab: `cargo xtask test --extras` runs it"]
fn every_topic_fills_a_week_and_suggests_homework_that_was_not_practised() {
    let contents = Contents::load();
    for card in labs::cards() {
        let mut week = Week::default();
        week.add(contents.topic_entries(card.id));
        assert!(!week.entries.contains(&Entry::new(Activity::Lesson, "distributed-systems")));
        let homework = contents.homework_for(&week);
        assert!(!homework.is_empty(), "{}", card.id);
        assert!(
            homework.iter().all(|set| week.entries.iter().all(|entry| entry.id != set.id)),
            "{}",
            card.id
        );
        week.add(homework);
        let course = Course { weeks: vec![week], ..Course::default() };
        assert_eq!(opened(&course.address()).as_ref(), Ok(&course));
        assert_links_open(&course);
    }
}
