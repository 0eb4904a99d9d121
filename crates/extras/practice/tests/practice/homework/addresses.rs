//! Homework links, and the variants that they lead to.

use super::{WEEK_3, class, homework};
use netsplit_catalogue::route::{self, Route};
use netsplit_practice::homework::{Homework, HomeworkAddress, HomeworkError, StudentId, Variant};
use netsplit_practice::plan::{Plan, PlanError};
use netsplit_practice::{Address, Attempt, Exam, Task};
use std::collections::BTreeSet;

fn opened(address: &str) -> HomeworkAddress {
    let Ok(Route::Homework(query)) = route::parse(address) else { panic!("{address}") };
    HomeworkAddress::parse(&query).unwrap()
}

fn tasks(homework: &Homework, id: &str) -> Vec<Task> {
    let variant = Variant::new(homework, &StudentId::parse(id).unwrap()).unwrap();
    variant.problems.iter().map(|problem| problem.task).collect()
}

#[test]
fn every_address_of_a_homework_leads_back_to_it() {
    assert_eq!(
        homework(WEEK_3).address(),
        "#/homework?check=184a52&kinds=elections:2,ring:1:10&challenges=raft/same-term&title=Week%203&seed=7"
    );
    assert_eq!(opened("#/homework"), HomeworkAddress::Edit(None));
    for query in
        [WEEK_3, "challenges=raft/vanish:12&title=%26%23%3F%C3%A4", "kinds=ring&challenges=&variants=1"]
    {
        let it = homework(query);
        let hand_in = class::hand_in(&it, "ann", |_, _| true);
        assert_eq!(opened(&it.address()), HomeworkAddress::Class(it.clone()));
        assert_eq!(opened(&it.edit_address()), HomeworkAddress::Edit(Some(it.clone())));
        assert_eq!(opened(&it.hand_in_address(&hand_in)), HomeworkAddress::HandIn(it.clone(), hand_in));
        assert_eq!(
            homework(&Homework::query_in(&format!(" https://a.org/{} ", it.mark_address())).unwrap()),
            it
        );
    }
    assert_eq!(Homework::labs_in("challenges=2pc/x,nope/y,raft/z"), ["two-phase-commit", "raft"]);
}

#[test]
fn a_link_that_is_cut_off_anywhere_says_so() {
    let cuts = |address: String| {
        let query = address.split_once('?').unwrap().1.to_owned();
        (1..query.len()).map(move |end| query[..end].to_owned())
    };
    for seed in [1, 11, 482_913_057] {
        let it = Homework { seed, ..homework(WEEK_3) };
        let blank = Variant::new(&it, &StudentId::parse("ann").unwrap()).unwrap().blank();
        let links = [it.address(), it.edit_address(), it.mark_address(), it.hand_in_address(&blank)];
        for cut in links.into_iter().flat_map(cuts) {
            assert_eq!(
                HomeworkAddress::parse(&cut),
                Err(HomeworkError::Plan(PlanError::Incomplete)),
                "{cut}"
            );
        }
        for cut in cuts(it.plan().worksheet().to_string()) {
            assert_eq!(Address::parse(&format!("?{cut}")), Err(PlanError::Incomplete), "{cut}");
        }
        for cut in cuts(it.plan().address()) {
            assert_eq!(Plan::parse(&cut, 0), Err(PlanError::Incomplete), "{cut}");
        }
    }
}

#[test]
fn a_teacher_can_edit_a_checked_link_and_copy_it_from_a_mail() {
    let link = homework(WEEK_3).address();
    let read = |link: &str| Homework::parse(&Homework::query_in(link)?);
    for (old, new) in [("Week%203", "Week 4"), ("ring:1:10", "ring:1:20"), ("same-term", "vanish")] {
        assert_eq!(read(&link.replace(old, new)), Ok(homework(&WEEK_3.replace(old, new))));
    }
    for copied in [format!("{link}."), format!("> <{}\r\n> {}>", &link[..40], &link[40..])] {
        assert_eq!(read(&copied), Ok(homework(WEEK_3)), "{copied}");
    }
    let reseeded = link.replace("seed=7", "seed=8");
    assert!(read(&reseeded).unwrap_err().to_string().contains("delete the part that starts with `check=`"));
    assert_eq!(read(&format!("#/homework?{}", reseeded.split_once('&').unwrap().1)).unwrap().seed, 8);
}

#[test]
fn a_bad_link_says_what_is_wrong() {
    for (query, wanted) in [
        ("seed=7", "no exercises and no challenges"),
        ("kinds=election", "no kind of exercise called `election`"),
        ("challenges=raft", "with a slash between them"),
        ("challenges=rafts/vanish", "there is no lab called `rafts`. Available labs: raft, paxos"),
        ("challenges=raft/nope", "Available challenges: two-leaders, same-term"),
        ("challenges=raft/vanish:0", "from 3 to 100"),
        ("challenges=raft/vanish,raft/vanish:5", "listed twice"),
        ("kinds=ring&sed=1", "unknown setting `sed`"),
        ("kinds=ring&hand-in=AQID", "damaged or incomplete"),
    ] {
        let said = HomeworkAddress::parse(query).unwrap_err().to_string();
        assert!(said.contains(wanted), "{query}: {said}");
    }
    for link in ["", "#/homework", "#/exam?kinds=ring", "#/practice?kinds=ring"] {
        assert!(Homework::query_in(link).is_err(), "{link}");
    }
}

#[test]
fn the_id_decides_the_variant_however_it_is_typed() {
    let it = homework(WEEK_3);
    assert_eq!(tasks(&it, " ÄB 0012\u{200b}\u{a0}"), tasks(&it, "äb0012"));
    let seeds: BTreeSet<u64> = ["äb0012", "äb012", "12", "012"].map(|id| tasks(&it, id)[0].seed).into();
    assert_eq!(seeds.len(), 4);
    assert_ne!(tasks(&Homework { seed: 8, ..it.clone() }, "12"), tasks(&it, "12"));
    assert!(StudentId::parse(" \t").is_err() && StudentId::parse(&"7".repeat(256)).is_err());
}

#[test]
fn a_worksheet_hands_in_the_first_answers_to_its_own_exercises() {
    let it = homework(&Homework::query_in("#/practice?kinds=elections:2&seed=7&exercise=1").unwrap());
    let problem = &Exam::of(&it.plan()).unwrap().variants[0][0];
    assert_eq!([tasks(&it, "ann"), tasks(&it, "bob")], [[problem.task]; 2]);

    let parts = &problem.exercise.parts;
    let mut attempt = Attempt::resume(problem.exercise.clone(), "");
    let wrong = parts[0].form.answers().find(|answer| !parts[0].accepted.contains(answer)).unwrap();
    attempt.submit(wrong.clone());
    attempt.reveal();
    attempt.submit(parts[1].model_answer().clone());
    attempt.reveal();
    let mut wanted = vec![Some(wrong), Some(parts[1].model_answer().clone())];
    wanted.resize(parts.len(), None);
    assert_eq!(attempt.first_answers(), wanted);
}
