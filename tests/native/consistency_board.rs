//! Compares the board's checker with the checkers for long histories and with brute-force enumeration of all
//! orders.

use netsplit_checkers::consistency_board::{
    Board, Consistency, EDGES, Edge, Judged, Step, UnknownReason, judge, read, smallest_forbidden_part, write,
};
use netsplit_checkers::history::{History, Op};
use netsplit_checkers::sessions::{self, Guarantee, GuaranteeVerdict};
use netsplit_checkers::{linearizability, sequential};
use netsplit_kit::model::{Answer, Call, Model};
use proptest::prelude::*;

/// The search limit for the board's checker.
const LIMIT: u32 = 100_000;

fn board(text: &str) -> Board {
    read(text).unwrap_or_else(|why| panic!("{text}: {why}"))
}

fn allows(board: &Board, model: Consistency) -> Option<bool> {
    match judge(board, model, LIMIT) {
        Judged::Allowed(_) => Some(true),
        Judged::Forbidden(_) => Some(false),
        Judged::Unknown(_) => None,
    }
}

fn kept(verdict: &GuaranteeVerdict) -> Option<bool> {
    match verdict {
        GuaranteeVerdict::Holds => Some(true),
        GuaranteeVerdict::Violated(_) => Some(false),
        GuaranteeVerdict::Unknown(_) => None,
    }
}

/// Returns whether every read ended after all writes of its value had begun. The other checkers don't require
/// this.
fn is_timely(board: &Board) -> bool {
    let writers = |wanted: &Step| -> Vec<usize> {
        let writes =
            |step: &Step| step.writes() && (step.key(), step.value()) == (wanted.key(), wanted.value());
        (0..board.bars.len()).filter(|bar| board.bars[*bar].steps.iter().any(writes)).collect()
    };
    board.bars.iter().all(|bar| {
        let reads = bar.steps.iter().filter(|step| !step.writes());
        reads.flat_map(writers).all(|writer| !bar.is_before(&board.bars[writer]))
    })
}

/// Converts a board into a history for the other checkers.
fn history(board: &Board) -> History {
    let mut history = History::new(Model::Register);
    for place in netsplit_sim::sorted_indices(board.bars.iter().map(|bar| bar.from.into())) {
        let bar = &board.bars[place];
        for step in &bar.steps {
            let key = history.key(step.key());
            let value = step.value().map(|value| &**value).into();
            let (call, answer) = match step {
                Step::Read(..) => (Call::Read, Answer::Value(value)),
                Step::Write(..) => (Call::Write(value), Answer::Done),
            };
            let answer = bar.to.map(|_| answer);
            // A bar that ends at a tick precedes a bar that starts at the same tick.
            let invoked = 2 * u64::from(bar.from) + 1;
            let completed = bar.to.map_or(u64::MAX, |to| 2 * u64::from(to));
            let number = place as u32;
            let process = bar.client as u32;
            history.operations.push(Op { number, process, key, call, answer, invoked, completed });
        }
    }
    history
}

/// Generates boards of single operations by a few clients. Each value is written only once.
fn singles() -> impl Strategy<Value = Board> {
    let step = (0..3_usize, 1..4_u32, 1..5_u32, 0..2_usize, any::<bool>(), 0..6_usize);
    prop::collection::vec(step, 1..9).prop_map(|steps| {
        let mut at = [0_u32; 3];
        let mut bars = Vec::new();
        let written: Vec<(usize, usize)> = steps
            .iter()
            .enumerate()
            .filter(|(_, step)| step.4)
            .map(|(value, step)| (step.3, value + 1))
            .collect();
        for (place, (client, wait, length, key, writes, which)) in steps.into_iter().enumerate() {
            let from = at[client] + wait - 1;
            let name = ["x", "y"][key];
            at[client] = from + length;
            let values: Vec<usize> =
                written.iter().filter(|(on, _)| *on == key).map(|(_, value)| *value).collect();
            let what = match values.get(which) {
                _ if writes => format!("{name}={}", place + 1),
                Some(value) => format!("{name}?{value}"),
                None => format!("{name}?"),
            };
            bars.push(format!("c{client}:{from}-{}:{what}", at[client]));
        }
        board(&bars.join(";"))
    })
}

/// Generates boards of transactions. A value can be written more than once.
fn transactions() -> impl Strategy<Value = Board> {
    let step = (0..2_usize, any::<bool>(), 0..3_usize);
    let bar = (0..3_usize, 1..3_u32, 1..5_u32, prop::collection::vec(step, 1..4));
    prop::collection::vec(bar, 1..5).prop_map(|bars| {
        let mut at = [0_u32; 3];
        let mut texts = Vec::new();
        for (client, wait, length, steps) in bars {
            let from = at[client] + wait - 1;
            at[client] = from + length;
            let step = |(key, writes, value): (usize, bool, usize)| match (writes, value) {
                (true, value) => format!("{}={}", ["x", "y"][key], value + 1),
                (false, 0) => format!("{}?", ["x", "y"][key]),
                (false, value) => format!("{}?{value}", ["x", "y"][key]),
            };
            let steps: Vec<String> = steps.into_iter().map(step).collect();
            texts.push(format!("c{client}:{from}-{}:{}", at[client], steps.join(",")));
        }
        board(&texts.join(";"))
    })
}

/// Returns all permutations of `0..count`.
fn orders(count: usize) -> Vec<Vec<usize>> {
    if count == 0 {
        return vec![Vec::new()];
    }
    let longer = |order: Vec<usize>| {
        (0..count).map(move |place| {
            let mut order = order.clone();
            order.insert(place, count - 1);
            order
        })
    };
    orders(count - 1).into_iter().flat_map(longer).collect()
}

type Store = std::collections::BTreeMap<String, String>;

/// Runs a transaction on `store` and returns the new store, or `None` if a read doesn't match.
fn run(steps: &[Step], store: &Store) -> Option<Store> {
    let mut store = store.clone();
    for step in steps {
        match step {
            Step::Write(key, value) => drop(store.insert(key.to_string(), value.to_string())),
            Step::Read(key, found) if store.get(&**key).map(String::as_str) == found.as_deref() => {}
            Step::Read(..) => return None,
        }
    }
    Some(store)
}

/// Checks serializability by trying every order.
fn serialisable(board: &Board, in_time: bool) -> bool {
    let fits = |order: &Vec<usize>| {
        let bars: Vec<_> = order.iter().map(|bar| &board.bars[*bar]).collect();
        let timely = (0..bars.len()).all(|later| !bars[..later].iter().any(|bar| bars[later].is_before(bar)));
        let end = bars.iter().try_fold(Store::new(), |store, bar| run(&bar.steps, &store));
        (!in_time || timely) && end.is_some()
    };
    orders(board.bars.len()).iter().any(fits)
}

/// Checks snapshot isolation by brute force over all timestamps, following Berenson et al. (1995, §4.2). A
/// transaction reads the data that was committed before it started, and commits only if no other transaction
/// has since written the same keys.
fn has_snapshots(board: &Board) -> bool {
    fn go(
        board: &Board,
        open: &[(usize, Store, usize)],
        done: &mut Vec<usize>,
        log: &[(usize, Store)],
    ) -> bool {
        let latest = log.last().map_or_else(Store::new, |(_, store)| store.clone());
        if open.is_empty() && done.len() == board.bars.len() {
            return true;
        }
        let writes = |bar: usize| board.bars[bar].steps.iter().filter(|step| step.writes()).map(Step::key);
        for bar in 0..board.bars.len() {
            if done.contains(&bar) {
                continue;
            }
            let mut open = open.to_vec();
            done.push(bar);
            open.push((bar, latest.clone(), log.len()));
            let found = run(&board.bars[bar].steps, &latest).is_some() && go(board, &open, done, log);
            done.pop();
            if found {
                return true;
            }
        }
        open.iter().enumerate().any(|(place, (bar, _, since))| {
            let rival = log[*since..]
                .iter()
                .any(|(other, _)| writes(*other).any(|key| writes(*bar).any(|mine| mine == key)));
            let mut left = open.to_vec();
            left.remove(place);
            let mut log = log.to_vec();
            let mut store = latest.clone();
            for step in &board.bars[*bar].steps {
                if let Step::Write(key, value) = step {
                    store.insert(key.to_string(), value.to_string());
                }
            }
            log.push((*bar, store));
            !rival && go(board, &left, done, &log)
        })
    }
    go(board, &[], &mut Vec::new(), &[])
}

proptest! {
    #![proptest_config(ProptestConfig::with_cases(3_000))]

    #[test]
    fn verdicts_on_single_operations_match_the_history_checkers(board in singles().prop_filter("the future", is_timely)) {
        let history = history(&board);
        let other = |judged: &linearizability::Judged| matches!(judged, linearizability::Judged::Linearizable(_));
        let linearizable = linearizability::judge(&history, 1_000_000).iter().all(other);
        prop_assert_eq!(allows(&board, Consistency::Linearizable), Some(linearizable), "{}", write(&board));
        let sequential = other(&sequential::judge(&history, 1_000_000));
        prop_assert_eq!(allows(&board, Consistency::Sequential), Some(sequential), "{}", write(&board));
        // The session checkers let a read return a value that is written later, but the board never does.
        if allows(&board, Consistency::Eventual) == Some(true) {
            for (guarantee, verdict) in sessions::judge(&history, 1_000_000) {
                prop_assert_eq!(allows(&board, Consistency::Session(guarantee)), kept(&verdict), "{:?} {}", guarantee, write(&board));
            }
        }
    }

    #[test]
    fn causal_and_eventual_verdicts_match_the_history_checkers(board in singles()) {
        let history = history(&board);
        prop_assert_eq!(allows(&board, Consistency::Causal), kept(&sessions::causal(&history, 1_000_000)), "{}", write(&board));
        prop_assert_eq!(allows(&board, Consistency::Eventual), kept(&sessions::eventual(&history)), "{}", write(&board));
    }

    #[test]
    fn verdicts_on_transactions_match_brute_force(board in transactions().prop_filter("the future", is_timely)) {
        let text = write(&board);
        prop_assert_eq!(allows(&board, Consistency::StrictSerializable), Some(serialisable(&board, true)), "{}", text);
        prop_assert_eq!(allows(&board, Consistency::Serializable), Some(serialisable(&board, false)), "{}", text);
        prop_assert_eq!(allows(&board, Consistency::SnapshotIsolation), Some(has_snapshots(&board)), "{}", text);
    }

    #[test]
    fn a_stronger_model_allows_no_more_than_a_weaker(one in singles(), two in transactions()) {
        for board in [one, two] {
            for (strong, weak) in EDGES.map(|edge| (edge.stronger, edge.weaker)) {
                let unsure = matches!(judge(&board, weak, LIMIT), Judged::Unknown(UnknownReason::Company(_)));
                let fits = allows(&board, strong) != Some(true) || allows(&board, weak) == Some(true);
                prop_assert!(fits && !(unsure && allows(&board, strong) == Some(true)), "{:?} → {:?}: {}", strong, weak, write(&board));
            }
        }
    }

    #[test]
    fn a_counterexample_is_forbidden_and_cites_only_its_own_bars(board in singles()) {
        for model in Consistency::ALL {
            let Some(part) = smallest_forbidden_part(&board, model, LIMIT) else { continue };
            prop_assert_eq!(allows(&board.only(&part.bars), model), Some(false));
            let mut bars: Vec<usize> = part.bars.clone();
            bars.extend(part.reasons.iter().flat_map(|reason| [reason.earlier.bar, reason.later.bar]));
            prop_assert!(bars.iter().all(|bar| part.bars.contains(bar) || *bar == usize::MAX), "{part:?}");
        }
    }

    #[test]
    fn a_board_survives_writing_and_reading(one in singles(), two in transactions()) {
        for board in [one, two] {
            let text = write(&board);
            let again = read(&text).unwrap();
            prop_assert_eq!((write(&again), again.bars.len()), (text, board.bars.len()));
        }
    }
}

/// Parses the expected verdicts from a line of `litmus.txt`. Any word that isn't a verdict for one of the
/// board's models is ignored.
fn expected(verdicts: &str) -> Vec<(Consistency, bool)> {
    let codes = ["SSER", "SER", "SI", "RC", "LIN", "SEQ", "CAU", "RYW", "MR", "MW", "WFR"];
    let verdict = |word: &str| {
        let place = codes.iter().position(|code| word.strip_suffix(['+', '-']) == Some(code))?;
        Some((Consistency::ALL[place], word.ends_with('+')))
    };
    match verdicts {
        "all +" | "all -" => Consistency::ALL.map(|model| (model, verdicts == "all +")).into(),
        _ => verdicts.split(' ').filter_map(verdict).collect(),
    }
}

/// Runs the litmus tests from the literature on memory models and isolation levels.
#[test]
fn litmus_tests_get_their_expected_verdicts() {
    for line in include_str!("../cases/litmus.txt").lines() {
        let [name, bars, verdicts] = line.split(" | ").collect::<Vec<_>>()[..] else { panic!("{line}") };
        let expected = expected(verdicts.trim());
        assert!(!expected.is_empty(), "{line}");
        for (model, allowed) in expected {
            assert_eq!(allows(&board(bars), model), Some(allowed), "{name}: {model:?}");
        }
    }
}

#[test]
fn no_model_allows_reading_a_value_before_it_is_written() {
    for model in Consistency::ALL {
        assert_eq!(allows(&board("a:0-3:x?1;b:4-7:x=1"), model), Some(false), "{model:?}");
        assert_eq!(allows(&board("a:0-3:x?1;b:2-7:x=1"), model), Some(true), "{model:?}");
    }
}

#[test]
fn an_effect_before_its_cause_breaks_causal_but_not_read_your_writes() {
    // Client c sees an effect without its cause, yet each session is consistent with its own past.
    let answer_first = board("a:0-2:x=1;b:3-5:x?1;b:6-8:y=2;c:9-10:y?2;c:11-12:x?");
    assert_eq!(allows(&answer_first, Consistency::Causal), Some(false));
    assert_eq!(allows(&answer_first, Consistency::Session(Guarantee::ReadYourWrites)), Some(true));
    assert_eq!(allows(&answer_first, Consistency::Eventual), Some(true));
}
/// Returns all boards of `steps` sequential single operations by up to three clients on two keys. No value is
/// written twice.
fn boards(steps: usize) -> Vec<String> {
    if steps == 0 {
        return vec![String::new()];
    }
    let whats = |before: &str| {
        let written = |key: char| {
            let value = move |bar: &str| {
                bar.split_once(&format!("{key}=")).map(|(_, value)| format!("{key}?{value}"))
            };
            before.split(';').filter_map(value).chain([format!("{key}?")]).collect::<Vec<_>>()
        };
        [written('x'), written('y'), vec![format!("x={steps}"), format!("y={steps}")]].concat()
    };
    let longer = |before: String| {
        let bars =
            whats(&before).into_iter().flat_map(|what| (1..4).map(move |client| (client, what.clone())));
        let bar = |(client, what)| format!("{before}c{client}:{}-{}:{what};", 2 * steps, 2 * steps + 1);
        bars.map(bar).collect::<Vec<_>>()
    };
    boards(steps - 1).into_iter().flat_map(longer).collect()
}

#[test]
fn each_edge_has_a_small_history_that_separates_its_two_models() {
    let tells = |edge: &Edge, board: &Board| {
        allows(board, edge.weaker) == Some(true) && allows(board, edge.stronger) == Some(false)
    };
    for edge in &EDGES {
        let board = board(edge.board);
        assert!(tells(edge, &board), "{edge:?}");
        let steps: usize = board.bars.iter().map(|bar| bar.steps.len()).sum();
        if steps == board.bars.len() {
            let smaller = boards(steps.min(4) - 1).into_iter().find(|text| tells(edge, &read(text).unwrap()));
            assert_eq!(smaller, None, "{edge:?}");
        }
    }
}
