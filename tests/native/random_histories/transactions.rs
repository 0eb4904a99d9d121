//! Generates list-append histories by simulating a small database with many clients. They are used to test
//! and benchmark the transaction checker. As in Jepsen's tests, each list is used for a while and then
//! replaced.

use netsplit_checkers::transactions::{End, History, Objects, Step, Transaction};
use netsplit_sim::{NodeId, RandomStream, sorted_indices};

/// The isolation level of the simulated database.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Isolation {
    /// The whole transaction takes effect at its commit time.
    Serial,
    /// Reads see a snapshot from the start of the transaction. If two transactions write the same list, the
    /// first to commit wins.
    Snapshot,
    /// Each read sees the committed state at a different instant.
    Committed,
}

/// The number of lists in use at any one time.
const LISTS: u64 = 10;

/// Generates a history with the given numbers of transactions and clients.
pub fn history(seed: u64, transactions: u32, clients: u64, isolation: Isolation) -> History {
    let mut rng = RandomStream::new(seed, NodeId(0));
    let mut free = vec![0; clients as usize];
    let mut all = Vec::new();
    let mut times = Vec::new();
    let mut value = 0;
    for number in 0..transactions {
        let process = rng.random_in_range(0, clients - 1) as usize;
        let invoked = free[process] + rng.random_in_range(1, 100);
        let begun = invoked + rng.random_in_range(1, 100);
        let commit = begun + rng.random_in_range(10, 500);
        let completed = commit + rng.random_in_range(1, 100);
        free[process] = completed;
        let mut steps: Vec<Step> = Vec::new();
        for _ in 0..rng.random_in_range(1, 4) {
            let key = number / 50 + rng.random_in_range(0, LISTS - 1) as u32;
            let own = steps.iter().any(|step| matches!(step, Step::Write(other, _) if *other == key));
            if own || rng.random_in_range(0, 1) == 0 {
                steps.push(Step::Write(key, value));
                value += 1;
            } else {
                steps.push(Step::Read(key, Vec::new()));
            }
        }
        times.push((begun, commit));
        all.push(Transaction { process: process as u32, end: End::Committed, invoked, completed, steps });
    }
    let keys = transactions / 50 + LISTS as u32 + 1;
    // The appends to each list, as (commit time, value).
    let mut lists: Vec<Vec<(u64, u32)>> = vec![Vec::new(); keys as usize];
    for place in sorted_indices(times.iter().map(|(_, commit)| *commit)) {
        let (begun, commit) = times[place];
        let transaction = &mut all[place];
        let newer = |key: u32| lists[key as usize].last().is_some_and(|(at, _)| *at > begun);
        let late = transaction.steps.iter().any(|step| matches!(step, Step::Write(key, _) if newer(*key)));
        if isolation == Isolation::Snapshot && late {
            transaction.end = End::Aborted;
            transaction.steps.retain(|step| matches!(step, Step::Write(..)));
            continue;
        }
        for step in &mut transaction.steps {
            let at = match isolation {
                Isolation::Serial => commit,
                Isolation::Snapshot => begun,
                Isolation::Committed => rng.random_in_range(begun, commit - 1),
            };
            match step {
                Step::Write(key, value) => lists[*key as usize].push((commit, *value)),
                Step::Read(key, seen) => {
                    let there = lists[*key as usize].iter().take_while(|(written, _)| *written <= at);
                    seen.extend(there.map(|(_, value)| *value));
                }
            }
        }
    }
    let calls = sorted_indices(all.iter().map(|transaction| transaction.invoked));
    let transactions = calls.into_iter().map(|place| all[place].clone()).collect();
    History { objects: Objects::Lists, keys: (0..keys).map(|key| key.to_string()).collect(), transactions }
}
