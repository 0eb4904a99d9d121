//! Feeds mutated input to every parser that handles external data. This is a short run of the targets in
//! `tests/fuzz`, on stable Rust and therefore without coverage guidance.
//!
//! `NETSPLIT_FUZZ_SECONDS` sets the time for each target. Once you have fixed a failure, add its input to
//! `tests/fuzz/regressions/<target>`. The test also leaves its examples in `target/tmp/fuzz-corpus`, as seeds
//! for `cargo fuzz`.

#![expect(clippy::disallowed_types, reason = "real time bounds how much is tried, not what")]

#[path = "../fuzz/bodies.rs"]
mod bodies;

use netsplit_checkers::events;
use netsplit_kit::model::Model;
use netsplit_sim::{NodeId, RandomStream};
use netsplit_test_support::effort::effort;
use std::panic::{AssertUnwindSafe, catch_unwind};
use std::path::PathBuf;
use std::time::{Duration, Instant};

/// The number of examples to run unmodified. A thorough run uses all of them.
const EXAMPLES: usize = 40;

/// The maximum input length, in bytes.
const LENGTH_MAX: usize = 4_096;

/// Generates the target's valid examples, and saves them for `cargo fuzz`.
fn examples(target: &str) -> Vec<Vec<u8>> {
    let folder = PathBuf::from(env!("CARGO_TARGET_TMPDIR")).join("fuzz-corpus").join(target);
    std::fs::create_dir_all(&folder).expect("the folder can be made");
    let save = |(name, data): (String, Vec<u8>)| {
        std::fs::write(folder.join(name), &data).expect("an example can be written");
        data
    };
    bodies::examples(target).into_iter().map(save).collect()
}

/// Returns the inputs that have made the target fail in the past.
fn regressions(target: &str) -> Vec<Vec<u8>> {
    let folder = PathBuf::from(env!("CARGO_MANIFEST_DIR")).join("tests/fuzz/regressions").join(target);
    let files = std::fs::read_dir(folder).into_iter().flatten();
    let mut files: Vec<PathBuf> = files.map(|file| file.expect("a file").path()).collect();
    files.sort();
    files.iter().map(|file| std::fs::read(file).expect("a file can be read")).collect()
}

fn seconds() -> Duration {
    let given = std::env::var("NETSPLIT_FUZZ_SECONDS").ok();
    Duration::from_secs(
        given.map_or(effort(2, 30), |text| {
            text.parse().expect("NETSPLIT_FUZZ_SECONDS is a number of seconds")
        }),
    )
}

/// Runs `body` on the corpus, then on mutations of the corpus until time runs out.
fn fuzz(target: &str, body: fn(&[u8])) {
    let examples = examples(target);
    let regressions = regressions(target);
    assert!(examples.len() >= 5, "{target}: {} examples", examples.len());
    // Other tests play every scenario, so a sample of the examples is enough.
    let stride = effort(examples.len().div_ceil(EXAMPLES), 1);
    for data in regressions.iter().chain(examples.iter().step_by(stride)) {
        body(data);
    }
    let corpus = [examples, regressions].concat();
    let began = Instant::now();
    let mut tried = 0;
    while began.elapsed() < seconds() {
        let data = mutated(&corpus, &mut RandomStream::new(tried, NodeId(0)));
        if catch_unwind(AssertUnwindSafe(|| body(&data))).is_err() {
            let path = PathBuf::from(env!("CARGO_TARGET_TMPDIR")).join(format!("fuzz-{target}-{tried}"));
            std::fs::write(&path, &data).expect("what failed can be written");
            panic!("{target}: mutation {tried} fails (the panic is above); it is in {}", path.display());
        }
        tried += 1;
    }
    println!("{target}: {tried} mutations of {} examples", corpus.len());
    assert!(tried > 0);
}

/// Returns a random corpus entry with one to eight mutations applied.
fn mutated(corpus: &[Vec<u8>], rng: &mut RandomStream) -> Vec<u8> {
    let mut data = pick(corpus, rng).clone();
    for _ in 0..=rng.random_in_range(0, 7) {
        mutate(&mut data, corpus, rng);
    }
    data.truncate(LENGTH_MAX);
    data
}

fn pick<'a, T>(all: &'a [T], rng: &mut RandomStream) -> &'a T {
    &all[rng.random_in_range(0, all.len() as u64 - 1) as usize]
}

/// Returns a random range within `data`, at most 64 bytes long.
fn piece(data: &[u8], rng: &mut RandomStream) -> std::ops::Range<usize> {
    let start = rng.random_in_range(0, data.len() as u64) as usize;
    let length = rng.random_in_range(0, ((data.len() - start) as u64).min(64)) as usize;
    start..start + length
}

/// Byte sequences that are likely to hit edge cases: boundary values as varints, numbers and punctuation.
const TELLING: [&[u8]; 14] = [
    &[0],
    &[1],
    &[0x7f],
    &[0xff, 0x7f],
    &[0xff, 0xff, 0xff, 0xff, 0x0f],
    &[0xff, 0xff, 0xff, 0xff, 0xff, 0xff, 0xff, 0xff, 0xff, 0x01],
    b"0",
    b"-1",
    b"99999999999999999999",
    b"1e300",
    b"0.0005",
    b"\xef\xbf\xbd",
    b"\"",
    b" ",
];

fn mutate(data: &mut Vec<u8>, corpus: &[Vec<u8>], rng: &mut RandomStream) {
    let place = rng.random_in_range(0, data.len().max(1) as u64 - 1) as usize;
    match rng.random_in_range(0, 7) {
        0 if !data.is_empty() => data[place] ^= 1 << rng.random_in_range(0, 7),
        1 if !data.is_empty() => data[place] = rng.random_in_range(0, 255) as u8,
        2 => data.truncate(place),
        3 => {
            data.drain(piece(data, rng));
        }
        4 => {
            let copy = data[piece(data, rng)].to_vec();
            data.splice(place..place, copy);
        }
        5 => {
            let other = pick(corpus, rng);
            let from = piece(other, rng);
            let to = piece(data, rng);
            data.splice(to, other[from].to_vec());
        }
        6 => {
            let to = piece(data, rng);
            data.splice(to.start..to.end.min(to.start + 4), pick(&TELLING, rng).to_vec());
        }
        // Change one byte by at most 1.
        _ if !data.is_empty() => {
            data[place] = data[place].wrapping_add_signed(rng.random_in_range(0, 2) as i8 - 1);
        }
        _ => data.push(0),
    }
}

#[test]
#[ignore = "slow: `cargo xtask test --full` runs it"]
fn mutated_links_cause_no_panic() {
    fuzz("link", bodies::link);
}

#[test]
#[ignore = "slow: `cargo xtask test --full` runs it"]
fn mutated_scenario_files_cause_no_panic() {
    fuzz("scenario", bodies::scenario);
}

#[test]
fn mutated_input_lines_cause_no_panic() {
    fuzz("input_line", bodies::input_line);
}

#[test]
fn mutated_histories_cause_no_panic() {
    for (name, data) in bodies::examples("history") {
        let read = |model: &Model| events::read(&data, *model).is_ok();
        assert!(Model::ALL.iter().any(read), "no model reads {name}");
    }
    fuzz("history", bodies::history);
}
