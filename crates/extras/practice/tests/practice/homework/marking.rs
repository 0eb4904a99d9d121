//! Marks, and the reasons for refusing a hand-in.

use super::class::{file, hand_in, mark};
use super::{WEEK_3, homework};
use base64::{Engine, engine::general_purpose::URL_SAFE_NO_PAD};
use miniz_oxide::{deflate, inflate};
use netsplit_catalogue::languages;
use netsplit_engine::scenario::payload;
use netsplit_practice::homework::{HandIn, Homework, Marking, Outcome, Refusal, csv};
use netsplit_practice::{Level, kinds};
use serde_json::{Value, json};

fn totals(marking: &Marking) -> Vec<String> {
    marking
        .marked()
        .iter()
        .map(|it| format!("{} {}", it.hand_in.student, it.marks.total().number()))
        .collect()
}

/// Encodes JSON as a hand-in with a valid checksum, as a dishonest student could.
fn packed(json: &[u8]) -> Vec<u8> {
    let bytes = [vec![1], deflate::compress_to_vec(json, 6)].concat();
    format!("hand-in={}", payload::encode_with_checksum(bytes)).into_bytes()
}

fn forged(honest: &HandIn, forge: impl FnOnce(&mut Value)) -> Vec<u8> {
    let bytes = URL_SAFE_NO_PAD.decode(honest.encode().strip_prefix("hand-in=").unwrap()).unwrap();
    let mut json = serde_json::from_slice(&inflate::decompress_to_vec(&bytes[1..]).unwrap()).unwrap();
    forge(&mut json);
    packed(json.to_string().as_bytes())
}

#[test]
fn each_task_earns_its_points_and_the_hardest_part_comes_first() {
    let it = homework(WEEK_3);
    let mut blank = hand_in(&it, "dan", |_, _| true);
    blank.answers.iter_mut().flatten().for_each(|answer| *answer = None);
    blank.runs[0].clear();
    let class = [
        blank,
        hand_in(&it, "cy", |task, _| task == 1),
        hand_in(&it, "ann", |_, _| true),
        hand_in(&it, "bob", |task, _| task != 2),
    ];
    let marking = mark(&it, class.iter().map(|student| file(&it, student)));
    assert_eq!(totals(&marking), ["ann 22", "bob 16", "cy 10", "dan 0"]);
    let mistakes = marking.common_mistakes();
    let counts = |index: usize| {
        (mistakes[index].task, mistakes[index].part, mistakes[index].wrong, mistakes[index].unanswered)
    };
    assert_eq!([counts(0), counts(1)], [(2, None, 2, 1), (0, Some(0), 1, 1)]);
    assert_eq!(mistakes[0].typical.unwrap().1.explanation, "This run doesn't reach the goal.");

    let reweighted =
        homework("kinds=elections:2:3,ring:1:3&challenges=raft/same-term:50&seed=7&title=Renamed");
    assert_eq!(totals(&mark(&reweighted, [file(&it, &class[3])])), ["bob 6"]);
}

#[test]
#[ignore = "slow: `cargo xtask test --extras` runs it"]
fn marks_depend_on_neither_the_students_language_nor_the_teachers() {
    for level in Level::ALL {
        for kind in kinds::ALL.iter().copied().chain(kinds::find("safety-raft")) {
            let it = homework(&format!("kinds={}:{}&challenges=raft/vanish&seed=3", kind.id, level.number()));
            let in_language = |code: &'static str| {
                let it = it.clone();
                let work = move || {
                    languages::switch_to_bundled(code);
                    let mine = hand_in(&it, "ann", |_, part| part % 2 == 0);
                    let marking = mark(&it, [file(&it, &mine)]);
                    let rights =
                        marking.marked()[0].marks.0[0].iter().map(|part| part.outcome == Outcome::Right);
                    assert!(rights.enumerate().all(|(part, is_right)| is_right == (part % 2 == 0)));
                    (mine.encode(), csv::gradebook(&marking))
                };
                std::thread::spawn(work).join().unwrap()
            };
            // The hand-ins are identical, so either teacher gives either student the same marks.
            assert_eq!(in_language("de"), in_language("en"), "{} {level:?}", kind.id);
        }
    }
}

#[test]
fn a_bad_file_is_listed_with_its_reason_and_spoils_nothing() {
    let it = homework(WEEK_3);
    let good = hand_in(&it, "ann", |_, _| true);
    let from = |other: &Homework| file(other, &hand_in(other, "ann", |_, _| true)).1;
    let text = good.encode();
    let cases = [
        (b"%PDF-1.7 \xff\xfe".to_vec(), Refusal::NotText),
        (text.as_bytes()[..text.len() - 9].to_vec(), Refusal::Damaged),
        (packed(b"[1, 2]"), Refusal::Damaged),
        (packed(&vec![b' '; 2 << 20]), Refusal::Damaged),
        (forged(&good, |json| json["id"] = json!(" ")), Refusal::Damaged),
        (format!("hand-in={}", payload::encode_with_checksum(vec![2, 0])).into_bytes(), Refusal::Newer),
        (from(&homework("kinds=elections:2&seed=7&title=Week%202")), Refusal::Foreign("Week 2".to_owned())),
        (from(&Homework { seed: 8, title: String::new(), ..it.clone() }), Refusal::ForeignUntitled),
        (from(&Homework { is_worksheet: true, ..it.clone() }), Refusal::FromWorksheet),
        (forged(&good, |json| json["f"][1] = json!(1)), Refusal::OtherVersion(2)),
        (forged(&good, |json| json["f"][2] = json!(1)), Refusal::OtherVersion(3)),
        (vec![b'a'; 6 << 20], Refusal::TooLarge(5)),
    ];
    let files = cases.iter().enumerate().map(|(index, (bytes, _))| (format!("{index}.txt"), bytes.clone()));
    let marking = mark(&it, files.chain([file(&it, &good)]));
    let reasons: Vec<_> = marking.refused().iter().map(|refused| &refused.why).collect();
    assert_eq!(reasons, cases.iter().map(|(_, why)| why).collect::<Vec<_>>());
    assert_eq!(totals(&marking), ["ann 22"]);
    assert_eq!(marking.marked()[0].note(), None);
}

#[test]
fn forged_answers_earn_nothing() {
    let it = homework(WEEK_3);
    let ann = hand_in(&it, "ann", |_, _| true);
    let bob = hand_in(&it, "bob", |_, _| false);
    let total = |bytes| totals(&mark(&it, [("forged.txt".to_owned(), bytes)]));
    assert_eq!(total(forged(&bob, |json| json["points"] = json!(22))), ["bob 0"]);
    assert_eq!(
        total(forged(&bob, |json| json["a"] = json!([[[4_000_000_000_u32], [], null], [], [[1]]]))),
        ["bob 0"]
    );
    assert_eq!(total(forged(&bob, |json| json["r"] = json!(["#/m/AAAA", ann.runs[0]]))), ["bob 0"]);
    assert!(total(forged(&ann, |json| json["id"] = json!("bob"))).is_empty(), "Bob has other questions");
}

#[test]
fn different_hand_ins_with_one_id_are_both_kept_and_copies_count_once() {
    let it = homework(WEEK_3);
    let named = |name: &str, id, is_right| (name.to_owned(), file(&it, &hand_in(&it, id, |_, _| is_right)).1);
    let files = [
        named("a", "ann", true),
        named("b", "007", true),
        named("c", "A NN", false),
        named("d", "007", true),
    ];
    let marking = mark(&it, files);
    assert_eq!(totals(&marking), ["007 22", "ann 22", "ann 0"]);
    assert_eq!(
        marking.marked().iter().map(|it| it.status.is_conflict()).collect::<Vec<_>>(),
        [false, true, true]
    );
    assert_eq!(marking.marked()[0].sources, ["b", "d"]);
    assert_eq!(csv::gradebook(&marking), "id,points\r\n\"007\",22\r\n");
}

/// If this test fails, hand-ins that students have already made can no longer be marked.
#[test]
fn a_published_hand_in_keeps_its_marks() {
    let it = homework(WEEK_3);
    let path = "tests/cases/homework-hand-in.txt";
    let published = || totals(&mark(&it, [(path.to_owned(), std::fs::read(path).unwrap())]));
    if std::env::var_os("UPDATE_GOLDEN").is_some() && published().is_empty() {
        std::fs::write(path, file(&it, &hand_in(&it, "00123", |_, _| true)).1).unwrap();
    }
    assert_eq!(published(), ["00123 22"], "if you meant to change these exercises, run with UPDATE_GOLDEN=1");
}
