//! Who can win a Raft election, given the servers' logs (§5.4.1).

mod construct;
mod predict;

use super::logs::cluster::Cluster;
use super::logs::history::History;
use super::logs::options::except;
use super::logs::raft::{Logs, MAJORITY, SERVERS, Server};
use crate::labs::Lab;
use crate::practice::dice::Dice;
use crate::practice::words::list;
use crate::practice::{Exercise, Kind, Level, Part};
use netsplit_text::{msg, t};

pub static KIND: Kind = Kind {
    id: "elections",
    title: msg!("Who can win the election?"),
    levels: [
        msg!("Compare logs and decide which servers vote for a candidate."),
        msg!("Find every server that can become the leader, before and after a crash."),
        msg!("Crash servers or replicate an entry so that only certain servers can win."),
    ],
    rules: &[
        msg!(
            "The log whose last entry has the higher term is more up to date. If the terms are equal, the \
             longer log is."
        ),
        msg!(
            "A server votes for a candidate only if the candidate's log is at least as up to date as its own."
        ),
        msg!(
            "A candidate votes for itself and needs a majority of all servers, including those that are down."
        ),
    ],
    labs: &["raft"],
    lessons: &["log-replication", "leader-election", "minority"],
    generate,
};

fn generate(labs: &[&'static Lab], level: Level, dice: &mut Dice) -> Option<Exercise> {
    let (terms, longest) = if level == Level::Recognise { (2..=3, 5) } else { (3..=4, 7) };
    let terms = dice.number(terms);
    let history = History::random(dice, terms);
    let sketch = &history.logs;
    if sketch.longest() > longest || sketch.winners(&[]) == sketch.without_terms().winners(&[]) {
        return None;
    }
    let questions = match level {
        Level::Recognise => recognise(sketch, dice),
        Level::Apply => apply(sketch, dice),
        Level::Construct => construct(sketch, history.term() + 1, dice),
    }?;
    let (mut cluster, _) = history.play(labs[0]);
    cluster.crash(&[history.leader()]);
    cluster.restart(history.leader());
    let setting = t!(
        "The five servers of a Raft cluster have the logs below. All of them are in term {term}, and there \
         is no leader at the moment. Each question starts from this state. In every election, there is only \
         one candidate, and it reaches every server that is running.",
        term = history.term()
    );
    Some(Exercise { setting: vec![setting], figures: vec![cluster.figure()], parts: questions(&cluster) })
}

/// Questions that suit a sketch, waiting for the run that they will be asked about.
type Questions = Box<dyn FnOnce(&Cluster) -> Vec<Part>>;

fn recognise(sketch: &Logs, dice: &mut Dice) -> Option<Questions> {
    let candidate = misleading_candidate(sketch, dice)?;
    let (best, winners, wins) = (sketch.most_up_to_date(), sketch.winners(&[]), dice.chance(50));
    if best.len() >= MAJORITY {
        return None;
    }
    let others = dice.shuffled(except(&candidate.others(), &best));
    let other = others.into_iter().find(|other| winners.contains(other) == wins)?;
    Some(Box::new(move |cluster| {
        vec![
            predict::most_up_to_date(cluster),
            predict::voters(cluster, candidate),
            predict::outcome(cluster, other),
        ]
    }))
}

fn apply(sketch: &Logs, dice: &mut Dice) -> Option<Questions> {
    let (candidate, winners) = (misleading_candidate(sketch, dice)?, sketch.winners(&[]));
    let costs_a_majority = |down: &Server| sketch.winners(&[*down]) != except(&winners, &[*down]);
    let is_decisive = dice.chance(75);
    let down = dice.shuffled(SERVERS).into_iter().find(|down| costs_a_majority(down) == is_decisive)?;
    Some(Box::new(move |cluster| {
        vec![
            predict::voters(cluster, candidate),
            predict::winners(cluster, None),
            predict::winners(cluster, Some(down)),
        ]
    }))
}

fn construct(sketch: &Logs, term: u32, dice: &mut Dice) -> Option<Questions> {
    let crashes = construct::Crashes::random(sketch, dice)?;
    let replication = construct::Replication::random(sketch, term, dice)?;
    Some(Box::new(move |cluster| vec![crashes.part(cluster), replication.part(cluster)]))
}

/// A candidate whose voters a reader gets wrong by comparing lengths, and that doesn't get every vote.
fn misleading_candidate(logs: &Logs, dice: &mut Dice) -> Option<Server> {
    let lengths = logs.without_terms();
    dice.shuffled(SERVERS).into_iter().find(|candidate| {
        let voters = || logs.voters(*candidate, &[]);
        (2..SERVERS.len()).contains(&voters().count()) && voters().ne(lengths.voters(*candidate, &[]))
    })
}

/// The step of a solution that orders the logs.
fn rank(logs: &Logs, down: &[Server]) -> String {
    t!("By last term and then by length, the logs rank {ranking}.", ranking = logs.ranking(down))
}

/// The step of a solution that counts each candidate's votes.
fn count_votes(logs: &Logs, down: &[Server]) -> String {
    let votes = |server| t!("{server} gets {votes}", server, votes = logs.voters(server, down).count());
    t!(
        "A candidate gets the vote of every running server that doesn't rank above it, including its own: \
         {votes}.",
        votes = list(except(&SERVERS, down).into_iter().map(votes))
    )
}
