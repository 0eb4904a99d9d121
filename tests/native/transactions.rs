//! Tests the transaction checker on histories from the literature, and against brute force on small random
//! histories.

use crate::random_histories::transactions::{self as random_transactions, Isolation};
use netsplit_checkers::transactions::file::{self, File};
use netsplit_checkers::transactions::{End, History, Objects, Step, Transaction, Verdict, judge};
use netsplit_kit::transactions::Level;
use proptest::prelude::*;
use serde_json::{Value, json};

/// The maximum number of steps in the search for an order.
const LIMIT: u64 = 10_000_000;

/// Converts a transaction's steps, such as `r x 1+2, append y 3` or `r x -, w y 3`, to the JSON of a history
/// file.
fn value(steps: &str) -> Value {
    let number = |text: &str| text.parse::<i64>().expect("a number");
    let step = |step: &str| {
        let words: Vec<&str> = step.split(' ').collect();
        match words[..] {
            ["r", key, "-"] => json!(["r", key, null]),
            ["r", key, seen] if seen.contains('+') => {
                let seen: Vec<i64> = seen.split('+').filter(|text| !text.is_empty()).map(number).collect();
                json!(["r", key, seen])
            }
            [f, key, value] => json!([f, key, number(value)]),
            _ => panic!("{step}"),
        }
    };
    steps.split(", ").map(step).collect()
}

fn event(process: usize, kind: &str, steps: &str) -> String {
    json!({ "process": process, "type": kind, "f": "txn", "value": value(steps) }).to_string() + "\n"
}

/// Builds a history in which all the transactions run concurrently. Each is written as `ok …`, `fail …` or
/// `info …`.
fn together(all: &[&str]) -> String {
    let parts: Vec<(&str, &str)> =
        all.iter().map(|text| text.split_once(' ').expect("how it ended")).collect();
    let begin = parts.iter().enumerate().map(|(process, (_, steps))| event(process, "invoke", steps));
    let end = parts.iter().enumerate().map(|(process, (kind, steps))| event(process, kind, steps));
    begin.chain(end).collect()
}

/// Builds a history in which the transactions run one after another, each on the given process.
fn in_turn(all: &[(usize, &str)]) -> String {
    let both = |(process, text): &(usize, &str)| {
        let (kind, steps) = text.split_once(' ').expect("how it ended");
        event(*process, "invoke", steps) + &event(*process, kind, steps)
    };
    all.iter().map(both).collect()
}

fn read(text: &str) -> File {
    file::read(text.as_bytes()).unwrap_or_else(|why| panic!("{why}\n{text}"))
}

/// Returns the short names of the phenomena in a history, and the strongest isolation level that it
/// satisfies.
fn shown(text: &str) -> (String, Option<Level>) {
    let file = read(text);
    let judged = judge(&file.history);
    let names: Vec<&str> = judged.anomalies.iter().map(|anomaly| anomaly.phenomenon.name()).collect();
    (names.join(" "), judged.strongest(LIMIT))
}

/// Returns the description of a history's first anomaly.
fn said(text: &str) -> String {
    judge(&read(text).history).anomalies.first().expect("something is wrong").describe()
}

/// The example from Elle's README: three transactions commit, and each of the first two must precede the
/// other.
#[test]
fn the_example_in_elles_readme_is_a_g1c_anomaly() {
    let text = together(&["ok append x 1, r y 1+", "ok append x 2, append y 1", "ok r x 1+2"]);
    assert_eq!(shown(&text), ("G1c".to_owned(), Some(Level::ReadUncommitted)));
    assert_eq!(said(&text), "T1 read T2's write to y, T2 overwrote T1's write to x");
}

/// Cases from Elle's `list_append_test.clj`.
#[test]
fn elles_list_append_cases_show_the_expected_anomalies() {
    let level = |all: &[&str]| shown(&together(all));
    let names = |all: &[&str]| level(all).0;
    // G0: a write cycle.
    let g0 = ["ok append x 1, append y 1", "ok append x 2, append y 2", "ok r x 1+2, r y 2+1"];
    assert_eq!(level(&g0), ("G0".to_owned(), None));
    // G2: each transaction reads an empty list at the key that the other appends to.
    let skew = ["ok r x -, append y 1", "ok r y -, append x 1", "ok r x 1+, r y 1+"];
    assert_eq!(level(&skew), ("G2-item".to_owned(), Some(Level::SnapshotIsolation)));
    assert_eq!(said(&together(&skew)), "T1 didn't see T2's write to x, T2 didn't see T1's write to y");
    // Elle's cases for appends without reads: an append that no read saw can still be ordered last.
    assert_eq!(names(&["ok r x -", "ok append x 1", "ok append x 2"]), "");
    // A crashed transaction's reads carry no information, because the file always records them as null.
    assert_eq!(names(&["info append x 2, r y -", "ok append x 1, append y 1", "ok r x 1+2, r y 1+"]), "");
    // G1a and G1b.
    assert_eq!(level(&["ok r x 1+", "fail append x 1"]), ("G1a".to_owned(), Some(Level::ReadUncommitted)));
    assert_eq!(
        names(&["ok r x 1+", "ok append x 1, append x 2", "ok r x 1+2+3", "ok append x 3"]),
        "G1b G-single"
    );
    assert_eq!(names(&["ok append x 1, r x 1+, append x 2"]), "", "internal reads are no intermediate ones");
    // Dirty update: a committed write on top of an aborted one.
    let dirty = ["fail append x 1", "ok append x 2", "ok r x 1+2"];
    assert_eq!(names(&dirty), "dirty update G1a");
    // Internal consistency: a stale read, a bad prefix, an extension and a short read, followed by a valid
    // case.
    let before = ["ok append x 1, append x 2", "ok append x 4", "ok append x 0"];
    for seen in ["1+2", "0+2+3", "1+2+3+4", "1+"] {
        let own = format!("ok r x 1+2, append x 3, r x {seen}");
        assert!(
            names(&[before.as_slice(), &[own.as_str()]].concat()).contains("internal inconsistency"),
            "{seen}"
        );
    }
    assert_eq!(names(&["ok append x 1", "ok append x 3, r x 1+3, append x 4, r x 1+3+4"]), "");
    // Elle's FaunaDB example: a transaction doesn't see its own append.
    assert_eq!(names(&["ok append x 6, r x -"]), "internal inconsistency");
    // Future read: a transaction sees a value that it appends only later.
    assert_eq!(said(&together(&["ok r x 1+, append x 1"])), "T1 read its own write to x before making it");
    // Incompatible orders, duplicates, and a read of a value that was never written.
    let both = ["ok append x 1", "ok append x 2", "ok r x 1+", "ok r x 2+1"];
    assert!(names(&both).starts_with("incompatible orders"), "{}", names(&both));
    assert!(names(&["ok append x 1", "ok r x 1+1"]).starts_with("duplicate write"));
    assert_eq!(level(&["ok r x 7+"]), ("garbage read".to_owned(), None));
}

/// Adya, Liskov and O'Neil 2000, *Generalized Isolation Level Definitions*: the histories of §3 to §5.
#[test]
fn adyas_histories_show_the_expected_anomalies_and_levels() {
    let level = |all: &[&str]| shown(&together(all));
    // H_serial (Figure 3), using lists so that the version order is visible.
    let serial = [
        "ok append z 1, append x 1, append y 1",
        "ok r x 1+, append y 2",
        "ok r y 1+2, append z 3",
        "ok r z 1+3",
    ];
    assert_eq!(level(&serial), (String::new(), Some(Level::StrictSerializable)));
    // H_wcycle: `w1(x1,2) w2(x2,5) w2(y2,5) c2 w1(y1,8) c1 [x1 << x2, y2 << y1]`.
    let cycle = ["ok append x 2, append y 8", "ok append x 5, append y 5", "ok r x 2+5, r y 5+8"];
    assert_eq!(level(&cycle), ("G0".to_owned(), None));
    // H1, whose anomaly isn't caused by P1 itself: `r1(x,5) w1(x,1) r2(x,1) r2(y,5) c2 r1(y,5) w1(y,9) c1`.
    let first = "ok w x 5, w y 5";
    let h1 = [first, "ok r x 5, w x 1, r y 5, w y 9", "ok r x 1, r y 5"];
    assert_eq!(level(&h1), ("G-single".to_owned(), Some(Level::ReadCommitted)));
    // H1': `r1(x,5) w1(x,1) r1(y,5) w1(y,9) r2(x,1) r2(y,9) c1 c2` is serializable, although P1 forbids it.
    let h1 = [first, "ok r x 5, w x 1, r y 5, w y 9", "ok r x 1, r y 9"];
    assert_eq!(level(&h1), (String::new(), Some(Level::StrictSerializable)));
    // H2, H2': `r2(x,5) r1(x,5) w1(x,1) r1(y,5) w1(y,9) c1 r2(y,9) c2`, and the same with r2(y,5).
    let h2 = |y: &str| level(&[first, "ok r x 5, w x 1, r y 5, w y 9", &format!("ok r x 5, r y {y}")]).0;
    assert_eq!((h2("9").as_str(), h2("5").as_str()), ("G-single", ""));
    // G1c: `w1(x1) w2(y2) r1(y2) r2(x1) c1 c2`.
    assert_eq!(
        level(&["ok w x 1, r y 2", "ok w y 2, r x 1"]),
        ("G1c".to_owned(), Some(Level::ReadUncommitted))
    );
    // H_phantom: T1 lists the employees in Sales, then T2 inserts z and updates the sum, and then T1 reads
    // the sum. There is a cycle only if T1 records that it looked for z.
    let first = "ok w x 10, w y 11, w sum 21";
    let phantom = |looked: &str| {
        level(&[first, &format!("ok r x 10, r y 11{looked}, r sum 31"), "ok r sum 21, w z 12, w sum 31"]).0
    };
    assert_eq!((phantom("").as_str(), phantom(", r z -").as_str()), ("", "G-single"));
}

/// Berenson et al. 1995, *A Critique of ANSI SQL Isolation Levels*: histories H1 to H5.
#[test]
fn berensons_histories_show_the_expected_anomalies_and_levels() {
    let level = |all: &[&str]| shown(&together(all));
    let first = "ok w x 50, w y 51";
    // H1: `r1[x=50] w1[x=10] r2[x=10] r2[y=50] c2 r1[y=50] w1[y=90] c1`.
    let h1 = [first, "ok r x 50, w x 10, r y 51, w y 90", "ok r x 10, r y 51"];
    assert_eq!(level(&h1), ("G-single".to_owned(), Some(Level::ReadCommitted)));
    // H2: `r1[x=50] r2[x=50] w2[x=10] r2[y=50] w2[y=90] c2 r1[y=90] c1`.
    let h2 = [first, "ok r x 50, r y 90", "ok r x 50, w x 10, r y 51, w y 90"];
    assert_eq!(level(&h2), ("G-single".to_owned(), Some(Level::ReadCommitted)));
    // H3: `r1[P] w2[insert y to P] r2[z] w2[z] c2 r1[z] c1`, with T1 recording that it looked for y.
    let h3 = ["ok w z 3", "ok r y -, r z 4", "ok w y 1, r z 3, w z 4"];
    assert_eq!(level(&h3), ("G-single".to_owned(), Some(Level::ReadCommitted)));
    // H4: `r1[x=100] r2[x=100] w2[x=120] c2 w1[x=130] c1`.
    let h4 = ["ok w x 100", "ok r x 100, w x 130", "ok r x 100, w x 120"];
    assert_eq!(level(&h4), ("P4".to_owned(), Some(Level::ReadCommitted)));
    assert_eq!(said(&together(&h4)), "T2 didn't see T3's write to x, T3 didn't see T2's write to x");
    // H5: `r1[x=50] r1[y=50] r2[x=50] r2[y=50] w1[y=-40] w2[x=-40] c1 c2`.
    let h5 = [first, "ok r x 50, r y 51, w y -40", "ok r x 50, r y 51, w x -41"];
    assert_eq!(level(&h5), ("G2-item".to_owned(), Some(Level::SnapshotIsolation)));
}

/// Two readers see two writes in different orders. Parallel snapshot isolation allows this, but snapshot
/// isolation doesn't. See Sovran et al. 2011, *Transactional Storage for Geo-Replicated Systems* (§4, *long
/// fork*).
#[test]
fn a_long_fork_violates_snapshot_isolation() {
    let fork = ["ok w x 1", "ok w y 1", "ok r x 1, r y -", "ok r x -, r y 1"];
    assert_eq!(shown(&together(&fork)), ("G-nonadjacent".to_owned(), Some(Level::ReadCommitted)));
}

/// These histories are serializable, but violate real-time or client order.
#[test]
fn stale_reads_are_serializable_but_not_strictly_serializable() {
    let stale = [(0, "ok w x 1"), (1, "ok w y 1"), (1, "ok w y 2"), (2, "ok r x -")];
    assert_eq!(shown(&in_turn(&stale)), ("real-time violation".to_owned(), Some(Level::Serializable)));
    assert_eq!(said(&in_turn(&stale)), "T4 didn't see T1's write to x, T1 had ended before T4 began");
    let own = [(0, "ok w x 1"), (0, "ok r x -")];
    assert_eq!(shown(&in_turn(&own)), ("client order violation".to_owned(), Some(Level::Serializable)));
    let unknown = [(0, "info w x 1"), (1, "ok r x -"), (2, "ok r x 1"), (3, "ok r x -")];
    assert_eq!(shown(&in_turn(&unknown)).1, Some(Level::Serializable), "seen once, it is there");
    assert_eq!(shown(&in_turn(&unknown[..3])).1, Some(Level::StrictSerializable), "it took effect late");
}

fn holds(history: &History, level: Level) -> bool {
    matches!(judge(history).verdict(level, LIMIT), Verdict::Holds(_))
}

/// Converts a list history to a register history, treating every append as an overwrite.
fn as_registers(mut history: History) -> History {
    for step in history.transactions.iter_mut().flat_map(|transaction| &mut transaction.steps) {
        if let Step::Read(_, seen) = step {
            *seen = seen.pop().into_iter().collect();
        }
    }
    History { objects: Objects::Registers, ..history }
}

#[test]
fn a_level_holds_only_if_the_checker_finds_a_valid_transaction_order() {
    // Either order of the two writes contradicts one of the reads, but no read reveals the actual order.
    let torn = ["ok w x 1, w y 1", "ok w x 2, w y 2", "ok r x 1, r y 2"];
    assert_eq!(shown(&together(&torn)), (String::new(), Some(Level::ReadCommitted)));
    // Only real time orders the two writes.
    let stale = [(0, "ok w x 1"), (1, "ok w x 2"), (2, "ok r x 1")];
    assert_eq!(shown(&in_turn(&stale)), (String::new(), Some(Level::Serializable)));
    // This is write skew, but both transactions also append to z, so snapshot isolation would have aborted
    // one.
    let skew = ["ok r x -, append y 1, append z 1", "ok r y -, append x 1, append z 2"];
    assert_eq!(shown(&together(&skew)), ("G2-item".to_owned(), Some(Level::ReadCommitted)));
    let swapped = ["ok append x 1, append x 2", "ok append x 3", "ok r x 2+1+3"];
    assert_eq!(shown(&together(&swapped)), ("incompatible orders".to_owned(), Some(Level::ReadUncommitted)));
    let file = read(&in_turn(&[(0, "ok w x 1"), (1, "ok r x 1"), (0, "ok w x 2"), (1, "ok r x 2")]));
    let judged = judge(&file.history);
    assert_eq!(judged.verdict(Level::Serializable, LIMIT), Verdict::Holds(vec![1, 2, 3, 4]));
    assert_eq!(judge(&read(&together(&torn)).history).verdict(Level::Serializable, 1), Verdict::Unknown);
}

/// Regression test: when every read missed every write, the graph grew quadratically with the history's
/// length.
#[test]
fn the_dependency_graph_stays_small_when_every_read_misses_every_write() {
    let transaction = |number: u32| Transaction {
        process: 0,
        end: End::Committed,
        invoked: 2 * u64::from(number),
        completed: 2 * u64::from(number) + 1,
        steps: vec![Step::Read(number % 3, Vec::new()), Step::Write(number / 3 % 3, number)],
    };
    for objects in [Objects::Lists, Objects::Registers] {
        let keys = ["x", "y", "z"].map(str::to_owned).into();
        let history = History { objects, keys, transactions: (0..30_000).map(transaction).collect() };
        let judged = judge(&history);
        assert!(judged.graph.edges().count() <= 200_000);
        assert_eq!(judged.strongest(LIMIT), Some(Level::ReadCommitted));
    }
}

/// Each simulated database shows some anomalies that its isolation level allows, and none that the level
/// forbids.
#[test]
fn simulated_databases_show_only_anomalies_that_their_isolation_level_allows() {
    let shown = |isolation, level: Level| {
        let mut all: Vec<&str> = Vec::new();
        for seed in 0..10 {
            let history = random_transactions::history(seed, 1_000, 10, isolation);
            let judged = judge(&history);
            assert!(holds(&history, level), "{isolation:?}, seed {seed}");
            assert!(holds(&as_registers(history.clone()), level), "{isolation:?}, seed {seed}, on registers");
            for anomaly in judged.anomalies {
                let phenomenon = anomaly.phenomenon;
                assert!(!level.forbids(phenomenon), "{isolation:?}, seed {seed}: {}", anomaly.describe());
                all.push(phenomenon.name());
            }
        }
        all.sort_unstable();
        all.dedup();
        all.join(" ")
    };
    assert_eq!(shown(Isolation::Serial, Level::StrictSerializable), "");
    let skewed = "G2-item client order violation real-time violation";
    assert_eq!(shown(Isolation::Snapshot, Level::SnapshotIsolation), skewed);
    assert!(shown(Isolation::Committed, Level::ReadCommitted).contains("G-single G2-item P4"));
}

#[test]
fn parse_errors_give_the_line_and_the_reason() {
    let wrong = |text: &str| match file::read(text.as_bytes()) {
        Err(why) => why.to_string(),
        Ok(_) => panic!("this should not be readable:\n{text}"),
    };
    let line = |value: &str| format!(r#"{{"process":0,"type":"invoke","f":"txn","value":{value}}}"#);
    let cases = [
        (
            in_turn(&[(0, "ok append x 1"), (0, "ok w y 1")]),
            "line 3: this transaction uses a register, but that of line 1 a list: append",
        ),
        (
            in_turn(&[(0, "ok w x 1"), (1, "ok r x 1+")]),
            "line 4: this transaction uses a list, but that of line 1 a register",
        ),
        (
            in_turn(&[(0, "ok w x 1"), (1, "ok w y 1"), (1, "ok w x 1")]),
            "line 5: 1 is written under x a second time (first in line 1)",
        ),
        (line(r#"{"w":1}"#), "line 1: `value` should be a list of what the transaction does, such as [["),
        (line(r#"[["cas","x",1]]"#), "line 1: `value` should be a list of what the transaction does"),
        (line(r#"[["w","x"]]"#), "line 1: `value` should be a list of what the transaction does"),
        (line(r#"[["w","x",null]]"#), "line 1: `value` should be without null in a write"),
        (
            r#"{"process":0,"type":"invoke","f":"read"}"#.to_owned(),
            "line 1: the model `transactions` has no `read`: it has `txn`",
        ),
        (
            event(0, "invoke", "r x -, w x 1") + &event(0, "ok", "w x 1"),
            r#"line 2: `value` is [["w","x",1]], but the operation that process 0"#,
        ),
        (event(0, "ok", "w x 1"), "line 1: process 0 ends an operation that it never invoked"),
    ];
    for (text, start) in cases {
        let said = wrong(&text);
        assert!(said.starts_with(start), "{said}\nshould begin: {start}");
    }
}

/// The outline of a small history. Each transaction has an outcome and a list of steps, and each step has a
/// key and a flag that marks reads.
type Plan = Vec<(u8, Vec<(u8, bool)>)>;

fn plan(transactions: std::ops::RangeInclusive<usize>) -> impl Strategy<Value = Plan> {
    prop::collection::vec((0_u8..10, prop::collection::vec((0_u8..2, any::<bool>()), 2..5)), transactions)
}

/// Builds the history for `plan`. `reads` supplies each read's result, given the transaction, step and key.
fn history(plan: &Plan, mut reads: impl FnMut(usize, usize, u32) -> Vec<u32>) -> History {
    let mut value = 0;
    let transactions = plan.iter().enumerate().map(|(number, (end, steps))| {
        let number = number as u64;
        let lasts = u64::from(*end / 3);
        let end = match end {
            0 => End::Aborted,
            1 => End::Unknown,
            _ => End::Committed,
        };
        let steps = steps.iter().enumerate().filter_map(|(place, (key, read))| {
            let key = u32::from(*key);
            if *read {
                return (end == End::Committed).then(|| Step::Read(key, reads(number as usize, place, key)));
            }
            value += 1;
            Some(Step::Write(key, value - 1))
        });
        let completed = if end == End::Unknown { u64::MAX } else { 2 * (number + lasts) + 1 };
        Transaction { process: number as u32, end, invoked: 2 * number, completed, steps: steps.collect() }
    });
    let transactions = transactions.collect();
    History { objects: Objects::Lists, keys: vec!["x".to_owned(), "y".to_owned()], transactions }
}

/// The contents of the two keys.
type Store = [Vec<u32>; 2];

/// Applies the transaction at `place` to `store`. If `check` is set, returns `None` when a read doesn't match
/// the store.
fn apply(history: &History, place: usize, mut store: Store, check: bool) -> Option<Store> {
    for step in &history.transactions[place].steps {
        match step {
            Step::Write(key, value) if history.objects == Objects::Lists => store[*key as usize].push(*value),
            Step::Write(key, value) => store[*key as usize] = vec![*value],
            Step::Read(key, seen) if check && *seen != store[*key as usize] => return None,
            Step::Read(..) => {}
        }
    }
    Some(store)
}

/// Applies the transactions in `order` to an empty store.
fn run(history: &History, order: &[usize], check: bool) -> Option<Store> {
    order.iter().try_fold(Store::default(), |store, place| apply(history, *place, store, check))
}

/// Returns whether the commit order `order` can be completed under snapshot isolation: each transaction reads
/// from a snapshot, and no other transaction has written to the same keys since.
fn has_snapshots(history: &History, order: &mut Vec<usize>) -> bool {
    let all = &history.transactions;
    let left: Vec<usize> =
        (0..all.len()).filter(|place| !order.contains(place) && all[*place].end != End::Aborted).collect();
    let writes = |place: usize, key: u32| {
        all[place].steps.iter().any(|step| matches!(step, Step::Write(on, _) if *on == key))
    };
    !left.iter().any(|place| all[*place].end == End::Committed)
        || left.iter().any(|next| {
            let fits = (0..=order.len()).any(|seen| {
                let rival = order[seen..]
                    .iter()
                    .any(|other| (0..2).any(|key| writes(*other, key) && writes(*next, key)));
                !rival
                    && run(history, &order[..seen], false)
                        .and_then(|store| apply(history, *next, store, true))
                        .is_some()
            });
            order.push(*next);
            let found = fits && has_snapshots(history, order);
            order.pop();
            found
        })
}

/// Returns whether `order` extends to a serial order that is consistent with every read. The serial order
/// must include all committed transactions, and can include transactions with an unknown outcome. If `strict`
/// is set, it must also respect real time.
fn explained(history: &History, order: &mut Vec<usize>, strict: bool) -> bool {
    if run(history, order, true).is_none() {
        return false;
    }
    let all = &history.transactions;
    let left: Vec<usize> =
        (0..all.len()).filter(|place| !order.contains(place) && all[*place].end != End::Aborted).collect();
    if !left.iter().any(|place| all[*place].end == End::Committed) {
        return true;
    }
    let first = |next: &&usize| !left.iter().any(|other| all[*other].completed < all[**next].invoked);
    left.iter().filter(|next| !strict || first(next)).any(|next| {
        order.push(*next);
        let found = explained(history, order, strict);
        order.pop();
        found
    })
}

fn compare_with_every_order(history: &History) {
    let judged = judge(history);
    for (level, expected) in [
        (Level::StrictSerializable, explained(history, &mut Vec::new(), true)),
        (Level::Serializable, explained(history, &mut Vec::new(), false)),
        (Level::SnapshotIsolation, has_snapshots(history, &mut Vec::new())),
    ] {
        let verdict = judged.verdict(level, LIMIT);
        let right =
            if expected { matches!(verdict, Verdict::Holds(_)) } else { verdict == Verdict::Violated };
        assert!(right, "{level:?}: {verdict:?} of {history:?}\n{:?}", judged.anomalies);
    }
}

proptest! {
    #![proptest_config(ProptestConfig { cases: 3_000, failure_persistence: None, ..ProptestConfig::default() })]

    /// The checker reports *serializable* exactly when some serial order is consistent with every read. Each
    /// list gets its own order of writers, and a transaction that doesn't append to a list reads a random
    /// prefix of it.
    #[test]
    fn the_checker_agrees_with_brute_force_on_random_small_histories(
        plan in plan(4..=5),
        x in Just([0, 1, 2, 3, 4]).prop_shuffle(),
        y in Just([0, 1, 2, 3, 4]).prop_shuffle(),
        same in any::<bool>(),
        times in prop::collection::vec(any::<prop::sample::Index>(), 10),
    ) {
        let blank = history(&plan, |_, _, _| Vec::new());
        let writes = |writer: usize, key: u32, until: usize| {
            let steps = blank.transactions[writer].steps.iter().take(until);
            steps.filter_map(move |step| match step {
                Step::Write(other, value) if *other == key => Some(*value),
                _ => None,
            }).collect::<Vec<u32>>()
        };
        let there = |writer: &usize| *writer < plan.len() && blank.transactions[*writer].end != End::Aborted;
        let history = history(&plan, |reader, place, key| {
            let order: Vec<usize> = if key == 0 || same { x } else { y }.into_iter().filter(there).collect();
            let own = order.iter().position(|writer| *writer == reader).filter(|_| !writes(reader, key, 9).is_empty());
            let time = own.unwrap_or_else(|| times[2 * reader + key as usize].index(order.len() + 1));
            let before = order[..time].iter().flat_map(|writer| writes(*writer, key, 9));
            before.chain(writes(reader, key, place)).collect()
        });
        let judged = judge(&history);
        for level in [Level::Serializable, Level::StrictSerializable] {
            let fits = !judged.anomalies.iter().any(|anomaly| level.forbids(anomaly.phenomenon));
            let explained = explained(&history, &mut Vec::new(), level == Level::StrictSerializable);
            prop_assert_eq!(fits, explained, "{:#?}\n{:#?}", history, judged.anomalies);
        }
        compare_with_every_order(&history);
        compare_with_every_order(&as_registers(history.clone()));
    }

    /// Uses short transactions, mostly with blind writes, so that the search has to choose an order. A read
    /// can return any write.
    #[test]
    #[ignore = "slow: `cargo xtask test --full` runs it"]
    fn the_checker_agrees_with_brute_force_on_blind_writes(
        plan in prop::collection::vec((1_u8..10, prop::collection::vec((0_u8..2, any::<bool>()), 1..3)), 4..=7),
        choices in prop::collection::vec(any::<prop::sample::Index>(), 14),
    ) {
        let blank = history(&plan, |_, _, _| Vec::new());
        let history = history(&plan, |reader, place, key| {
            let written = blank.transactions.iter().flat_map(|writer| &writer.steps).filter_map(|step| match step {
                Step::Write(on, value) if *on == key => Some(vec![*value]),
                _ => None,
            });
            choices[2 * reader + place].get(&written.chain([Vec::new()]).collect::<Vec<_>>()).clone()
        });
        compare_with_every_order(&History { objects: Objects::Registers, ..history });
    }

    /// Transactions that run one after another show no anomalies, on either lists or registers.
    #[test]
    fn serial_histories_are_strictly_serializable(plan in plan(1..=30), registers in any::<bool>()) {
        let mut history = history(&plan, |_, _, _| Vec::new());
        let mut lists = [Vec::new(), Vec::new()];
        for (place, transaction) in history.transactions.iter_mut().enumerate() {
            transaction.invoked = 2 * place as u64;
            transaction.process = place as u32 % 3;
            transaction.completed = transaction.completed.min(2 * place as u64 + 1).max(if transaction.end == End::Unknown { u64::MAX } else { 0 });
            if transaction.end == End::Aborted { continue }
            for step in &mut transaction.steps {
                match step {
                    Step::Write(key, value) if registers => lists[*key as usize] = vec![*value],
                    Step::Write(key, value) => lists[*key as usize].push(*value),
                    Step::Read(key, seen) => seen.clone_from(&lists[*key as usize]),
                }
            }
        }
        if registers { history.objects = Objects::Registers }
        let judged = judge(&history);
        prop_assert!(holds(&history, Level::StrictSerializable), "{:#?}\n{:#?}", history, judged.anomalies);
        prop_assert!(judged.anomalies.is_empty());
    }

    #[test]
    fn randomly_corrupted_files_cause_no_panic(edits in prop::collection::vec((any::<prop::sample::Index>(), any::<u8>()), 0..6)) {
        let mut bytes = together(&["ok append x 1, r y 1+", "fail append x 2, append y 1", "info r x 1+2"]).into_bytes();
        for (at, byte) in edits {
            let at = at.index(bytes.len());
            bytes[at] = byte;
        }
        if let Ok(file) = file::read(&bytes) {
            let _ = judge(&file.history).strongest(LIMIT);
        }
    }
}
