//! Isolation levels: what each of them does with a schedule, and which anomalies it lets through.

mod anomaly;
mod apply;
mod construct;
mod levels;
mod programs;
mod recognise;
mod sentences;

use crate::labs::Lab;
use crate::practice::dice::Dice;
use crate::practice::{Exercise, Kind, Level};
use netsplit_text::msg;

pub static KIND: Kind = Kind {
    id: "isolation",
    title: msg!("Isolation levels"),
    levels: [
        msg!("Name the anomaly in a run, and find the isolation levels that allow that run."),
        msg!(
            "Work out what reads return, which step waits and which transaction is rolled back at each level."
        ),
        msg!("Interleave two transactions to cause an anomaly, and to cause or avoid waiting."),
    ],
    rules: &[
        msg!(
            "With locks, a write waits for other transactions' read and write locks on its row. A read waits for \
             their write locks, except under read uncommitted."
        ),
        msg!(
            "Write locks are held until the transaction ends. So are read locks under repeatable read and \
             serializable. Only serializable also holds predicate locks that long, which block inserts."
        ),
        msg!(
            "Under snapshot isolation, a transaction sees its own writes and what was committed before it began. \
             If two concurrent transactions write the same row, only the first to commit succeeds."
        ),
        msg!(
            "A dirty read returns an uncommitted value. A non-repeatable read finds that a row has changed since \
             it was last read. A phantom is a new row that appears when a query is repeated."
        ),
        msg!(
            "In a lost update, a transaction reads a row and then overwrites a change that it hasn't seen. In read \
             skew, it sees one of another transaction's changes but has missed another. In write skew, two \
             transactions write different rows, and each misses the other's change to a row that it reads."
        ),
    ],
    labs: &["acid"],
    lessons: &["acid"],
    generate,
};

fn generate(labs: &[&'static Lab], level: Level, dice: &mut Dice) -> Option<Exercise> {
    let balance = 50 * dice.number(2..=10);
    match level {
        Level::Recognise => recognise::exercise(labs[0], balance, dice),
        Level::Apply => apply::exercise(labs[0], balance, dice),
        Level::Construct => construct::exercise(labs[0], balance, dice),
    }
}
