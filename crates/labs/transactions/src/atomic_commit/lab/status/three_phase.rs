//! What three-phase commit adds to the status: banks that decide without the coordinator, rightly or wrongly.

use super::fate::Fate;
use crate::atomic_commit::lab::processes::{World, doubt};
use crate::atomic_commit::{Config, Decision};
use netsplit_kit::status_words::names;
use netsplit_sim::Description;
use netsplit_sim::sentences;
use netsplit_text::{t, tn};

fn has_elections(config: &Config) -> bool {
    config.is_three_phase() && config.elect && config.wait_in_doubt
}

/// Says what a fault would do to a healthy system.
pub fn risk(config: &Config) -> Option<&'static str> {
    has_elections(config).then(|| match (config.precommit, config.quorum) {
        (false, _) => t!("Without PRE-COMMIT, crashes can break atomicity."),
        (true, true) => t!("If the coordinator crashes, a quorum of participants decides."),
        (true, false) => t!("If the coordinator crashes, the participants decide."),
    })
}

/// Warns that a bank is going to contradict another process's decision.
pub fn disagreement(world: &World, fate: &Fate) -> Option<Description> {
    let (tx, [committer, aborter]) = fate.disagreement.filter(|_| has_elections(world.config))?;
    let has_committed = world.node(committer).disk.decision(tx) == Some(Decision::Commit);
    let committer = world.title(committer);
    let aborter = world.title(aborter);
    let detail = if has_committed {
        t!("{committer} has committed {tx}, but {aborter} will abort it.", committer, tx, aborter)
    } else {
        t!("{tx} will be committed at {committer} but aborted at {aborter}.", tx, committer, aborter)
    };
    Some(Description::new(t!("Atomicity is at risk."), detail))
}

/// Says why two processes decide differently.
pub fn why_divided(world: &World, fate: &Fate) -> Option<String> {
    let (tx, nodes) = fate.disagreement.filter(|_| has_elections(world.config))?;
    let [committer, aborter] = nodes.map(|node| world.title(node));
    let cause = t!(
        "{aborter} doesn't hear in time that {committer} can commit {tx}. The protocol treats silence as a \
         crash, so each decides without the other.",
        aborter,
        committer,
        tx
    );
    // A remedy is only known to restore service, so it mustn't seem to prevent the disagreement.
    Some(sentences(&[&cause, &t!("A repair might be too late for {tx}.", tx)]))
}

/// Says why the termination protocol can't free the banks that are stuck.
pub fn why_stuck(world: &World, fate: &Fate) -> Option<String> {
    let count = fate.stuck.len() as u64;
    let banks = names(world, fate.stuck.iter());
    let has_crashed = |bank| doubt(world, bank).is_some_and(|part| !part.operational);
    if !has_elections(world.config) {
        None
    } else if world.config.quorum {
        Some(tn!(
            count,
            "{banks} can't form a quorum, so it has to wait.",
            "{banks} can't form a quorum, so they have to wait.",
            banks
        ))
    } else {
        fate.stuck.iter().all(has_crashed).then(|| {
            tn!(
                count,
                "{banks} restarted in doubt, so it can't decide.",
                "{banks} restarted in doubt, so they can't decide.",
                banks
            )
        })
    }
}

/// Says how the banks that have missed a decision will end their transaction.
pub fn termination(world: &World, fate: &Fate) -> Option<String> {
    let (tx, decision) = fate.late_outcome.filter(|_| has_elections(world.config))?;
    Some(match decision {
        Decision::Commit => t!("The termination protocol will commit {tx}.", tx),
        Decision::Abort => t!("The termination protocol will abort {tx}.", tx),
    })
}
