//! Courses, homework and hand-ins.

use crate::command_line::run_cli;
use crate::stored::samples::{Meaning, assert_meanings_hold, list};
use netsplit_practice::course::{Course, CourseAddress, Source};
use netsplit_practice::homework::Homework;
use serde_json::Value;

#[test]
fn course_files_keep_their_weeks() {
    assert_meanings_hold("courses", describe_course);
}

#[test]
fn course_links_keep_their_weeks() {
    assert_meanings_hold("course-links", |link| {
        let (_, address) = link.trim().split_once("#/").ok_or("it isn't a link")?;
        match CourseAddress::parse(address)?.source {
            Source::Link(text) => describe_course(&text),
            other => Err(format!("it leads to {other:?}").into()),
        }
    });
}

#[test]
fn links_to_homework_and_worksheets_keep_their_tasks() {
    assert_meanings_hold("homework", describe_homework);
}

#[test]
fn hand_ins_keep_their_marks() {
    assert_meanings_hold("hand-ins", describe_marks);
}

fn describe_course(text: &str) -> Meaning {
    let course = Course::read(text)?;
    let mut lines = vec![
        format!("title: {}", course.title),
        format!("about: {}", course.about),
        list("starts", course.starts.clone()),
        format!("seed: {}", course.seed),
    ];
    for week in &course.weeks {
        lines.push(format!("week: {}", week.title));
        lines.push(format!("  note: {}", week.note));
        lines
            .extend(week.entries.iter().map(|entry| format!("  {}: {}", entry.activity.keyword(), entry.id)));
        // The order of a homework's tasks decides which hand-ins fit it.
        if let Some([address, _]) = course.homework_addresses(week) {
            lines.extend(describe_homework(&address)?.iter().map(|line| format!("    {line}")));
        }
    }
    Ok(lines.iter().map(|line| line.trim_end().to_owned()).collect())
}

fn describe_homework(link: &str) -> Meaning {
    let homework = Homework::parse(&Homework::query_in(link)?)?;
    let mut lines = vec![
        format!("title: {}", homework.title).trim_end().to_owned(),
        format!("seed: {}", homework.seed),
        format!("same for all students: {}", homework.is_worksheet),
    ];
    for item in &homework.items {
        lines.push(format!(
            "exercise: {}, level {}, {} points",
            item.kind.id,
            item.level.number(),
            item.worth()
        ));
    }
    for item in &homework.challenges {
        lines.push(format!("challenge: {}, {} points", item.id(), item.worth()));
    }
    Ok(lines)
}

/// Marks a hand-in as a teacher does. The link in it begins with the link that the class was given.
fn describe_marks(text: &str) -> Meaning {
    let link = text.lines().find_map(|line| line.split_once("&hand-in=")).ok_or("it has no answers")?.0;
    let path = format!("{}/stored-hand-in.txt", env!("CARGO_TARGET_TMPDIR"));
    std::fs::write(&path, text)?;
    let (_, report, complaints) = run_cli(&["mark", link, &path, "--json"]);
    let report: Value = serde_json::from_str(&report).map_err(|_| complaints)?;
    let marked = &report["marked"][0];
    let tasks = marked["tasks"].as_array().ok_or_else(|| format!("it is refused: {}", report["refused"]))?;
    let mut lines = describe_homework(link)?;
    lines.push(format!("student: {}", marked["id"]));
    for (number, task) in (1..).zip(tasks) {
        lines.push(format!("task {number}: {} points for {}", task["points"], task["parts"]));
    }
    lines.push(format!("total: {} of {} points", marked["points"], report["points"]));
    Ok(lines)
}
