//! Benchmarks the history checkers: `cargo bench --bench judge`.

#[path = "../native/random_histories/mod.rs"]
mod random_histories;

use criterion::{Criterion, criterion_group, criterion_main};
use netsplit_checkers::consistency_board::{self, Consistency};
use netsplit_checkers::history::History;
use netsplit_checkers::linearizability::{self, Judged};
use netsplit_checkers::{sequential, sessions, transactions};
use netsplit_kit::model::{Answer, Call, Datum};
use netsplit_sim::PropertyStatus;
use random_histories::transactions::Isolation;
use random_histories::{Shape, spoilt};

const LIMIT: u64 = 100_000_000;
const NAMES: [&str; 10] = ["0", "1", "2", "3", "4", "5", "6", "7", "8", "9"];
/// The search limit that the page uses for the consistency board.
const TRIES: u32 = 20_000;

fn benches(c: &mut Criterion) {
    let mut group = c.benchmark_group("10,000 operations over 10 keys");
    group.sample_size(10);
    let good = |history: &History| {
        let judged = linearizability::judge(history, LIMIT);
        judged.iter().all(|judged| matches!(judged, Judged::Linearizable(_)))
    };
    let of = |clients| Shape { operations: 10_000, clients, keys: 10, unknown: 0, distinct: false };
    for (name, shape) in [
        ("10 clients", of(10)),
        ("50 clients", of(50)),
        ("50 clients, every value written once", Shape { distinct: true, ..of(50) }),
        ("10 clients, 1 in 100 of unknown outcome", Shape { unknown: 100, ..of(10) }),
    ] {
        let history = random_histories::history(7, shape);
        assert!(good(&history));
        group.bench_function(format!("linearizable, {name}"), |b| b.iter(|| good(&history)));
        let spoilt = spoilt(history, 500);
        assert!(!good(&spoilt));
        group.bench_function(format!("not linearizable, {name}"), |b| b.iter(|| good(&spoilt)));
    }
    let history = random_histories::history(7, of(10));
    group.bench_function("sequentially consistent, 10 clients", |b| {
        b.iter(|| sequential::judge(&history, LIMIT));
    });
    let mut distinct = history.clone();
    distinct.operations.retain(|op| !matches!(op.call, Call::Cas(..)));
    relabel(&mut distinct);
    group.bench_function("session guarantees, 10 clients", |b| b.iter(|| sessions::judge(&distinct, LIMIT)));
    group.finish();
}

/// Benchmarks the isolation checker on serializable histories and on histories with many anomalies.
fn isolation(c: &mut Criterion) {
    let mut group = c.benchmark_group("10,000 transactions");
    group.sample_size(10);
    for isolation in [Isolation::Serial, Isolation::Snapshot, Isolation::Committed] {
        for clients in [10, 50] {
            let history = random_histories::transactions::history(7, 10_000, clients, isolation);
            let judged = transactions::judge(&history);
            assert_eq!(judged.anomalies.is_empty(), isolation == Isolation::Serial);
            let name = format!("{isolation:?}, {clients} clients");
            group.bench_function(name, |b| b.iter(|| transactions::judge(&history)));
        }
    }
    group.finish();
}

/// Benchmarks two operations on the board: checking every model, and finding the smallest non-linearizable
/// part after one read is changed to return nothing.
fn board(c: &mut Criterion) {
    let mut group = c.benchmark_group("the board");
    group.sample_size(10);
    for operations in [100, 1_000] {
        let shape = Shape { operations, clients: 10, keys: 3, unknown: 0, distinct: false };
        let mut history = random_histories::history(7, shape);
        history.operations.retain(|op| !matches!(op.call, Call::Cas(..)));
        relabel(&mut history);
        let drawn = |history: &History| {
            consistency_board::of_history(history, |client| NAMES[client as usize])
                .expect("they read and write")
        };
        let good = drawn(&history);
        assert_eq!(
            consistency_board::judge_all(&good, TRIES),
            [PropertyStatus::Holds; Consistency::ALL.len()]
        );
        group.bench_function(format!("{operations} operations, all fine"), |b| {
            b.iter(|| consistency_board::judge_all(&good, TRIES));
        });
        let last = history.operations.iter().rposition(|op| op.call == Call::Read).expect("somebody reads");
        history.operations[last].answer = Some(Answer::Value(Datum::Null));
        let wrong = drawn(&history);
        group.bench_function(format!("{operations} operations, one too old"), |b| {
            b.iter(|| consistency_board::judge_all(&wrong, TRIES));
        });
        group.bench_function(format!("{operations} operations, why"), |b| {
            b.iter(|| consistency_board::smallest_forbidden_part(&wrong, Consistency::Linearizable, TRIES));
        });
    }
    group.finish();
}

/// Gives every write a unique value, and makes each read return the value of the preceding write to its key.
fn relabel(history: &mut History) {
    let mut newest = vec![Datum::Null; history.keys.len()];
    for op in &mut history.operations {
        match op.call {
            Call::Write(_) => {
                newest[op.key] = Datum::Int(op.number.into());
                op.call = Call::Write(newest[op.key].clone());
            }
            _ => op.answer = Some(Answer::Value(newest[op.key].clone())),
        }
    }
}

criterion_group!(judges, benches, isolation, board);
criterion_main!(judges);
