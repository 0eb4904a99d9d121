//! What several of the questions say.

use super::levels::{NEW_ROW, blocks};
use crate::kit::transactions::Level as Isolation;
use crate::practice::kinds::schedule::Statement::{Sum, Write};
use crate::practice::kinds::schedule::{Effect, Step, Tx};
use netsplit_text::{t, tr};

pub fn name(level: Isolation) -> &'static str {
    tr(level.name())
}

/// The other one of two transactions.
pub fn other(tx: Tx) -> Tx {
    Tx(3 - tx.0)
}

/// The data, and what the locking levels mean.
pub fn setting(steps: &[Step], balance: u32) -> Vec<String> {
    let locks = t!(
        "Write locks are held until the transaction ends. Reads take no locks under read uncommitted, release them \
         immediately under read committed, and hold them until the end under repeatable read and serializable."
    );
    let mut setting =
        vec![t!("The accounts alice and bob start with €{balance} each.", balance), locks.to_owned()];
    if steps.iter().any(|step| step.statement == Sum) {
        let sums = t!(
            "A sum reads all accounts, and writing carol inserts one. Only serializable holds a sum's predicate lock \
             until the end."
        );
        setting.push(sums.to_owned());
    }
    setting
}

pub fn snapshots() -> String {
    t!("Snapshot isolation uses no locks. Each transaction's first step takes its snapshot, and the first committer wins.")
        .to_owned()
}

/// Why the step at this position has to wait, if it does.
pub fn wait(level: Isolation, steps: &[Step], effects: &[Effect], at: usize) -> Option<String> {
    let (wanted, holder) = (steps[at].statement, effects[at].blocked_by?);
    let held = steps.iter().find(|held| held.tx == holder && blocks(level, held.statement, wanted))?;
    let (level, step, since) = (name(level), steps[at].number, held.number);
    Some(match (held.statement, wanted.row()) {
        (Write(row, _), _) => t!(
            "Under {level}, step {step} has to wait: {holder} has held a write lock on {row} since step {since}.",
            level,
            step,
            holder,
            row,
            since
        ),
        (Sum, Some(NEW_ROW)) => t!(
            "Under {level}, step {step} has to wait: {holder} has held a predicate lock on all accounts since step \
             {since}.",
            level,
            step,
            holder,
            since
        ),
        (_, row) => t!(
            "Under {level}, step {step} has to wait: {holder} has held a read lock on {row} since step {since}.",
            level,
            step,
            holder,
            row = row?,
            since
        ),
    })
}

/// Why the commit at this position fails, if it does.
pub fn rollback(steps: &[Step], effects: &[Effect], at: usize) -> Option<String> {
    let (tx, winner) = (steps[at].tx, effects[at].loses_to?);
    let written = |by: Tx| steps.iter().filter(move |it| it.tx == by).filter_map(|it| it.statement.written());
    let row = written(tx).find(|row| written(winner).any(|other| other == *row))?;
    Some(t!(
        "Under snapshot isolation, {tx} is rolled back in step {step}: it has written {row}, and {winner} has \
         committed a change to that row since {tx} took its snapshot.",
        tx,
        step = steps[at].number,
        row,
        winner
    ))
}
