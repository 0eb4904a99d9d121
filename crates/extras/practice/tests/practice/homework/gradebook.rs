//! No student drops out of the gradebook without being named.

use super::class::{file, hand_in, mark};
use super::files::zip;
use super::homework;
use netsplit_practice::Form;
use netsplit_practice::homework::{Marking, Refusal, csv};
use std::fs;

/// The homework that the files in `tests/cases/homework` belong to. All of them are from student 00123.
pub const ELECTIONS: &str = "kinds=elections:2&seed=7";

pub fn case(name: &str) -> (String, Vec<u8>) {
    (name.to_owned(), fs::read(format!("tests/cases/homework/{name}")).unwrap())
}

fn mark_cases(names: &[&str]) -> Marking {
    mark(&homework(ELECTIONS), names.iter().copied().map(case))
}

fn left_out(marking: &Marking) -> Vec<String> {
    marking.left_out().iter().map(ToString::to_string).collect()
}

fn refused(marking: &Marking) -> Vec<&str> {
    marking.refused().iter().map(|it| it.source.as_str()).collect()
}

#[test]
fn a_blank_never_conflicts_and_counts_only_if_it_is_alone() {
    let alone = mark_cases(&["real.txt"]);
    for names in [["real.txt", "blank.txt"], ["blank.txt", "real.txt"]] {
        let marking = mark_cases(&names);
        assert_eq!(csv::gradebook(&marking), csv::gradebook(&alone));
        assert!(marking.conflicts().is_empty() && marking.gradebook_warnings().is_empty());
        assert_eq!(marking.remarks()[0].0, "blank.txt, from student 00123");
        assert!(marking.common_mistakes().iter().all(|it| it.unanswered == 0));
    }
    assert_eq!(csv::gradebook(&mark_cases(&["blank.txt"])), "id,points\r\n\"00123\",0\r\n");
}

#[test]
fn in_any_order_a_conflict_names_the_student_until_the_teacher_chooses() {
    let names = ["real.txt", "one-answer.txt", "blank.txt"];
    for order in Form::Order(names.map(String::from).into()).answers() {
        let mut marking = mark_cases(&order.iter().map(|it| names[*it as usize]).collect::<Vec<_>>());
        assert_eq!(marking.gradebook_warnings(), ["1 student is missing from the gradebook: 00123."]);
        assert_eq!(csv::gradebook(&marking), "id,points\r\n");
        assert_eq!(marking.choose("blank.txt"), None);
        for name in ["real.txt", "one-answer.txt"] {
            marking.choose(name).unwrap();
            assert_eq!(csv::gradebook(&marking), csv::gradebook(&mark_cases(&[name])));
            assert!(marking.left_out().is_empty());
        }
    }
}

#[test]
fn only_new_answers_undo_a_choice() {
    let it = homework(ELECTIONS);
    let mut marking = mark_cases(&["real.txt", "one-answer.txt"]);
    marking.choose("real.txt").unwrap();
    let third = file(&it, &hand_in(&it, "00123", |_, _| false));
    for ((_, bytes), missing) in [(case("blank.txt"), 0), (case("one-answer.txt"), 0), (third, 1)] {
        marking.add("late.txt", Ok(bytes));
        while marking.step() {}
        assert_eq!(marking.left_out().len(), missing);
    }
}

#[test]
fn a_student_whose_only_hand_in_is_refused_is_named() {
    let other = homework("kinds=elections:2&seed=8");
    let stray = |id| file(&other, &hand_in(&other, id, |_, _| true));
    let marking = mark(&homework(ELECTIONS), [stray("ann"), stray("00123"), case("real.txt")]);
    assert_eq!(left_out(&marking), ["ann"]);
}

#[test]
fn files_with_the_same_name_are_told_apart_unless_they_are_the_same_file() {
    let twins = zip(&[("a.pdf", vec![1]), ("a.pdf", vec![2])]);
    let files = [
        ("a.pdf", vec![1]),
        ("a.pdf", vec![2]),
        ("a.pdf", vec![1]),
        ("a.pdf [2]", vec![3]),
        ("x.zip", twins),
        ("y.zip", zip(&[("a.pdf", vec![1])])),
        ("b.txt", case("one-answer.txt").1),
        ("b.txt", case("real.txt").1),
    ];
    let mut marking = mark(&homework(ELECTIONS), files.map(|(name, bytes)| (name.to_owned(), bytes)));
    assert_eq!(
        refused(&marking),
        ["a.pdf", "a.pdf [2]", "a.pdf [2] [2]", "x.zip/a.pdf", "x.zip/a.pdf [2]", "y.zip/a.pdf"]
    );
    marking.choose("b.txt [2]").unwrap();
    assert_eq!(csv::gradebook(&marking), csv::gradebook(&mark_cases(&["real.txt"])));
}

#[test]
fn hidden_files_are_marked_and_long_paths_and_inner_archives_keep_the_students_name() {
    let long = format!("Bob/{}.pdf", "x".repeat(300));
    let inner = zip(&[("a.txt", vec![1]), ("b.txt", case("one-answer.txt").1)]);
    let archive = zip(&[
        ("Ann/.txt", case("real.txt").1),
        (&long, vec![1]),
        ("Cyd/a.zip", inner.clone()),
        ("Dan/renamed", inner),
    ]);
    let marking = mark(&homework(ELECTIONS), [("x.zip".to_owned(), archive)]);
    assert_eq!(marking.marked()[0].sources, ["x.zip/Ann/.txt"]);
    assert_eq!(refused(&marking).iter().map(|it| &it[6..9]).collect::<Vec<_>>(), ["Bob", "Cyd", "Dan"]);
}

#[test]
fn only_the_empty_folders_of_an_archive_are_listed() {
    let mut archive = rawzip::ZipArchiveWriter::new(Vec::new());
    for folder in ["class/", "class/Ann/", "class/Bob/"] {
        archive.new_dir(folder).create().unwrap();
    }
    let marking = mark(&homework(ELECTIONS), [("x.zip".to_owned(), archive.finish().unwrap())]);
    assert_eq!(refused(&marking), ["x.zip/class/Ann/", "x.zip/class/Bob/"]);
}

#[test]
fn a_link_without_answers_in_a_list_is_reported_with_its_line() {
    let it = homework(ELECTIONS);
    let real = String::from_utf8(case("real.txt").1).unwrap();
    let list =
        format!("Ann {}\nBob {}\nCy {}", real.trim(), it.address(), &real[..real.find("-in=").unwrap()]);
    let marking = mark(&it, [("list".to_owned(), list.into_bytes())]);
    let reasons: Vec<_> = marking.refused().iter().map(|it| it.why.clone()).collect();
    assert_eq!(reasons, [Refusal::NoAnswers(2), Refusal::NoAnswers(3)]);
}

#[test]
fn stopping_lists_what_was_waiting_and_it_can_be_added_again() {
    let mut marking = mark_cases(&[]);
    let real = case("real.txt").1;
    marking.add("a.txt", Ok(real.clone()));
    marking.add("b.zip", Ok(zip(&[("b.txt", real.clone())])));
    marking.step();
    marking.stop();
    while marking.step() {}
    assert_eq!(refused(&marking), ["a.txt", "b.zip"]);
    assert_eq!(left_out(&marking), ["00123"]);
    marking.add("a.txt", Ok(real));
    while marking.step() {}
    assert!(marking.left_out().is_empty());
}

#[test]
fn a_resumed_marking_has_the_same_marks_choices_and_refusals() {
    let mut marking = mark_cases(&["one-answer.txt", "real.txt", "course.md"]);
    marking.choose("real.txt").unwrap();
    let mut resumed = Marking::resume(marking.homework().clone(), &marking.saved().unwrap());
    assert_eq!(resumed.saved(), None, "a partial record must not replace the whole one");
    resumed.add("real.txt", Ok(case("real.txt").1));
    while resumed.step() {}
    assert_eq!(csv::gradebook(&resumed), "id,points\r\n\"00123\",6\r\n");
    assert_eq!(csv::spreadsheet(&resumed), csv::spreadsheet(&marking));
    assert_eq!(resumed.saved(), marking.saved());
}
