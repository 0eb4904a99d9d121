//! Level 2: one schedule of three transactions under read committed, snapshot isolation and repeatable read.

use super::levels::{execute, first_blocked};
use super::programs::any_row;
use super::sentences::{self, name};
use crate::dice::Dice;
use crate::kinds::schedule::Statement::{self, Commit, Read, Write};
use crate::kinds::schedule::{Effect, Setup, Step, Tx, interleave, names, search, table, transactions};
use crate::kinds::selection::select;
use crate::words::list;
use crate::{Answer, Exercise, Form, Part};
use netsplit_engine::lab::Lab;
use netsplit_kit::transactions::Level as Isolation;
use netsplit_text::t;
use std::rc::Rc;

pub fn exercise(lab: &'static Lab, balance: u32, dice: &mut Dice) -> Option<Exercise> {
    let has_rollback = dice.chance(65);
    let steps = search(dice, |dice| {
        schedule(balance, dice).filter(|steps| is_instructive(steps, balance, has_rollback, dice))
    })?;
    let under = |level| Setup { lab, level, balance };
    Some(Exercise {
        setting: [sentences::setting(&steps, balance), vec![sentences::waiting(), sentences::snapshots()]]
            .concat(),
        figures: vec![table(t!("The steps, in the order in which they are submitted"), &steps, |step| {
            step.statement.to_string()
        })],
        parts: vec![
            values(under(Isolation::ReadCommitted), &steps),
            values(under(Isolation::SnapshotIsolation), &steps),
            rollback(under(Isolation::SnapshotIsolation), &steps),
            first_wait(under(Isolation::RepeatableRead), &steps)?,
        ],
    })
}

/// Generates a schedule with four reads and three writes, in which no transaction writes a row twice or reads
/// it three times.
fn schedule(balance: u32, dice: &mut Dice) -> Option<Vec<Step>> {
    let values = [
        balance - 10 * dice.number(1..=9),
        balance + 10 * dice.number(1..=4),
        balance + 10 * dice.number(5..=9),
    ];
    let mut statements = values.map(|value| Write(any_row(dice), value)).to_vec();
    statements.extend([(); 4].map(|()| Read(any_row(dice))));
    let statements = dice.shuffled(statements);
    let programs = [&statements[..2], &statements[2..4], &statements[4..]];
    let is_odd = |program: &&[Statement]| {
        let rows: Vec<_> = program.iter().filter_map(|statement| statement.written()).collect();
        (1..rows.len()).any(|at| rows[..at].contains(&rows[at]))
            || matches!(program, [a, b, c] if a == b && b == c)
    };
    (!programs.iter().any(is_odd)).then(|| interleave(&programs.map(|it| [it, &[Commit]].concat()), dice))
}

/// Returns whether the schedule is worth asking about: the reads depend on the isolation level, at most one
/// read is trivial, and some snapshot differs from the initial state.
fn is_instructive(steps: &[Step], balance: u32, has_rollback: bool, dice: &mut Dice) -> bool {
    let under = |level| execute(steps, level, balance).effects;
    let reads = last_reads(steps);
    let snapshot = under(Isolation::SnapshotIsolation);
    let sees_commit = |at: &usize| snapshot[*at].value != Some(balance) && !reads_own_write(steps, *at);
    let rollbacks = snapshot.iter().filter(|it| it.loses_to.is_some()).count();
    if !reads.iter().any(sees_commit) || rollbacks != usize::from(has_rollback) {
        return false;
    }
    let committed = under(Isolation::ReadCommitted);
    let is_untouched = |at: &&usize| [&committed, &snapshot].iter().all(|it| it[**at].value == Some(balance));
    // If two steps were waiting, the values could depend on which step got its lock first.
    committed.iter().filter(|effect| effect.blocked_by.is_some()).count() <= 1
        && reads.iter().any(|at| committed[*at].value != snapshot[*at].value)
        && reads.iter().filter(|at| reads_own_write(steps, **at) || is_untouched(at)).count() <= 1
// Prefer schedules whose first wait occurs only under repeatable read.
&& (first_blocked(&under(Isolation::RepeatableRead)) != first_blocked(&committed) || dice.chance(30))
}

/// Returns the indices of the reads that the questions ask about.
fn last_reads(steps: &[Step]) -> Vec<usize> {
    (0..steps.len()).filter(|at| matches!(steps[*at].statement, Read(_))).skip(1).collect()
}

fn reads_own_write(steps: &[Step], at: usize) -> bool {
    steps[..at].iter().any(|it| it.tx == steps[at].tx && it.statement.written() == steps[at].statement.row())
}

fn values(setup: Setup, steps: &[Step]) -> Part {
    let level = setup.level;
    let reads = last_reads(steps);
    let effects = execute(steps, level, setup.balance).effects;
    let played = setup.play(steps);
    let focus = names(reads.iter().map(|at| steps[*at].number));
    let wait = first_blocked(&effects).and_then(|at| sentences::wait(level, steps, &effects, at));
    Part {
        question: t!(
            "Under {level}, what balances do the reads in steps {steps} return?",
            level = name(level),
            steps = list(&focus)
        ),
        form: Form::Numbers {
            labels: focus.iter().map(|step| t!("step {step}", step)).collect(),
            range: 0..=999,
        },
        focus,
        points: 2,
        accepted: vec![reads.iter().filter_map(|at| effects[*at].value).collect()],
        reasoning: wait
            .into_iter()
            .chain(reads.iter().map(|at| why_value(level, steps, &effects, *at)))
            .collect(),
        judge: Rc::new(move |answer: &Answer| {
            let why = |at: &usize| why_value(level, &played.steps, &played.effects, *at);
            match reads.iter().zip(answer).find(|(at, value)| played.effects[**at].value != Some(**value)) {
                Some((at, _)) => played.verdict(false, why(at), played.answered(*at)),
                None => played.verdict(true, reads.iter().map(why).collect::<Vec<_>>().join(" "), None),
            }
        }),
    }
}

fn why_value(level: Isolation, steps: &[Step], effects: &[Effect], at: usize) -> String {
    let Step { number: step, tx, statement } = steps[at];
    let row = statement.row().unwrap_or_default();
    let value = effects[at].value.unwrap_or_default();
    let own = || (0..=at).filter(|at| steps[*at].tx == tx);
    if reads_own_write(steps, at) {
        t!("Step {step} returns €{value}, because {tx} sees its own write.", step, value, tx)
    } else if level == Isolation::SnapshotIsolation {
        t!(
            "Step {step} returns €{value}, the value of {row} in the snapshot that {tx} took in step \
             {start}.",
            step,
            value,
            row,
            tx,
            start = own().next().map_or(step, |at| steps[at].number)
        )
    } else if let Some(holder) =
        own().find_map(|at| effects[at].blocked_by.filter(|it| is_open(steps, *it, step)))
    {
        t!(
            "{tx} is waiting for {holder}, so step {step} runs only after {holder} has committed, and \
             returns €{value}.",
            tx,
            holder,
            step,
            value
        )
    } else {
        t!(
            "Step {step} returns €{value}, the latest committed value of {row} at that point.",
            step,
            value,
            row
        )
    }
}

/// Returns whether `tx` has any steps after step `number`.
fn is_open(steps: &[Step], tx: Tx, number: u32) -> bool {
    steps.iter().any(|step| step.tx == tx && step.number > number)
}

fn rollback(setup: Setup, steps: &[Step]) -> Part {
    let transactions = transactions(steps);
    let commits: Vec<usize> =
        transactions.iter().filter_map(|tx| steps.iter().rposition(|it| it.tx == *tx)).collect();
    let effects = execute(steps, setup.level, setup.balance).effects;
    let played = setup.play(steps);
    let loser = |effects: &[Effect]| commits.iter().take_while(|at| effects[**at].loses_to.is_none()).count();
    let by_rule = loser(&effects);
    let in_lab = loser(&played.effects);
    Part {
        question: t!("Under snapshot isolation, which transaction, if any, is rolled back?").to_owned(),
        form: Form::One([names(transactions), names([t!("none of them")])].concat()),
        focus: Vec::new(),
        points: 1,
        accepted: vec![vec![by_rule as u32]],
        reasoning: commits.iter().map(|at| why_outcome(steps, &effects, *at)).collect(),
        judge: Rc::new(move |answer: &Answer| {
            let chosen = answer[0] as usize;
            let Some(&at) = commits.get(chosen).or(commits.get(in_lab)) else {
                let why = t!("No two overlapping transactions write the same row, so all three commit.");
                return played.verdict(true, why.to_owned(), None);
            };
            played.verdict(
                chosen == in_lab,
                why_outcome(&played.steps, &played.effects, at),
                played.answered(at),
            )
        }),
    }
}

fn why_outcome(steps: &[Step], effects: &[Effect], commit: usize) -> String {
    let tx = steps[commit].tx;
    sentences::rollback(steps, effects, commit).unwrap_or_else(|| {
        if steps.iter().any(|it| it.tx == tx && it.statement.written().is_some()) {
            t!(
                "{tx} commits: since it took its snapshot, no other transaction has committed a change to \
                 a row that {tx} writes.",
                tx
            )
        } else {
            t!("{tx} commits: it writes nothing, and only writes can conflict.", tx)
        }
    })
}

fn first_wait(setup: Setup, steps: &[Step]) -> Option<Part> {
    let level = setup.level;
    let options: Vec<usize> = (0..steps.len()).filter(|at| steps[*at].statement != Commit).collect();
    let effects = execute(steps, level, setup.balance).effects;
    let played = setup.play(steps);
    let by_rule = first_blocked(&effects)?;
    let in_lab = first_blocked(&played.effects);
    let earlier = t!("No earlier step runs into a conflicting lock.");
    Some(Part {
        question: t!("Under repeatable read, which is the first step that has to wait?").to_owned(),
        form: Form::One(names(options.iter().map(|at| steps[*at].number))),
        focus: Vec::new(),
        points: 1,
        accepted: vec![select(&options, |at| *at == by_rule)],
        reasoning: vec![sentences::wait(level, steps, &effects, by_rule)?, earlier.to_owned()],
        judge: Rc::new(move |answer: &Answer| {
            let at = options[answer[0] as usize];
            let row = |at: usize| played.steps[at].statement.row().unwrap_or_default();
            let step = played.steps[at].number;
            if let Some(first) = in_lab.filter(|first| *first < at) {
                let why = t!(
                    "A step before step {step} already has to wait. Check which locks are held on {row}.",
                    step,
                    row = row(first)
                );
                return played.verdict(false, why, played.first_wait());
            }
            if let Some(why) = sentences::wait(level, &played.steps, &played.effects, at) {
                return played.verdict(true, why, played.first_wait());
            }
            let why = t!(
                "Step {step} doesn't wait: at that point, no other transaction holds a conflicting lock \
                 on {row}.",
                step,
                row = row(at)
            );
            played.verdict(false, why, played.answered(at))
        }),
    })
}
