//! The outside judges of the consensus labs.

use super::judge::{Judge, Ruling, STEPS_MAX, linearizability};
use super::schedule::Run;
use netsplit_checkers::clients::judge_operations;
use netsplit_kit::lab::Participants;
use netsplit_kit::model::Model;
use netsplit_kit::script::run_command;
use netsplit_sim::{Input, Micros, NodeId, Operation, Outcome, PropertyStatus, StoryRecord};
use std::collections::BTreeSet;

/// The key that a client writes just before its final reads.
const BARRIER: &str = "barrier";

const STORE: Judge =
    Judge { clients: &["client"], final_reads, reads_trace: true, rule: Some(store), ..Judge::NONE };

pub const JUDGES: &[Judge] = &[
    Judge {
        lab: "raft",
        variants: &[
            &[("servers", 1)],
            &[("servers", 3), ("reads", 1)],
            &[("servers", 3), ("reads", 1), ("noop", 0)],
            &[("servers", 3), ("reads", 2)],
            &[("servers", 3), ("reads", 3)],
            &[("servers", 3), ("snapshot_after", 3), ("rate", 200)],
            &[("servers", 3), ("spares", 2), ("heed_leader", 1)],
            &[("servers", 4), ("prevote", 1), ("skip_terms", 1), ("noop", 0)],
        ],
        ..STORE
    },
    Judge {
        lab: "multi-paxos",
        variants: &[
            &[("servers", 1)],
            &[("servers", 3), ("spares", 2)],
            &[("servers", 3), ("fill", 0), ("rate", 0)],
            &[("servers", 4), ("window", 1), ("rate", 0)],
        ],
        ..STORE
    },
    Judge {
        lab: "zab",
        variants: &[
            &[("servers", 1)],
            &[("servers", 3), ("rate", 0)],
            &[("servers", 4), ("sync", 1), ("rate", 0)],
        ],
        rule: Some(zab),
        ..STORE
    },
    Judge {
        lab: "pbft",
        variants: &[&[("rate", 0)], &[("rate", 0), ("checkpoint", 1)], &[("rate", 0), ("f", 2)]],
        ..STORE
    },
    Judge {
        lab: "paxos",
        clients: &["proposer", "learner"],
        variants: &[
            &[("acceptors", 1)],
            &[("proposers", 1)],
            &[("proposers", 3), ("acceptors", 4), ("apart", 0)],
        ],
        reads_trace: true,
        rule: Some(paxos),
        ..Judge::NONE
    },
    Judge {
        lab: "flp",
        variants: &[&[("adversary", 0)], &[("coin", 1), ("ones", 0)], &[("coin", 1), ("faults", 0)]],
        reads_trace: true,
        rule: Some(flp),
        ..Judge::NONE
    },
    Judge {
        lab: "generals",
        variants: &[
            &[("liar", 2)],
            &[("generals", 3)],
            &[("generals", 3), ("signed", 1), ("liar", 0)],
            &[("generals", 7), ("traitors", 2)],
            &[("traitors", 2), ("signed", 1), ("order", 1)],
            &[("traitors", 0), ("liar", 0), ("pause", 1_000)],
        ],
        ..Judge::NONE
    },
    Judge {
        lab: "proof-of-work",
        clients: &["shop"],
        variants: &[
            &[("rate", 8), ("confirmations", 1)],
            &[("rate", 8), ("confirmations", 7), ("interval", 500_000)],
            &[("rate", 8), ("share", 6_000)],
            &[("rate", 8), ("retarget", 8)],
        ],
        reads_trace: true,
        rule: Some(shop),
        ..Judge::NONE
    },
    Judge {
        lab: "proof-of-stake",
        variants: &[
            &[("validators", 5), ("deposit", 2)],
            &[("spacing", 2)],
            &[("slashing", 0)],
            &[("leak", 1), ("leak_rate", 3_000)],
        ],
        reads_trace: true,
        rule: Some(finality),
        ..Judge::NONE
    },
];

fn final_reads(cast: &Participants) -> Vec<Input> {
    let Some(client) = cast.with("client").first().copied() else { return Vec::new() };
    let mut inputs = vec![run_command(client, "write", &[("key", BARRIER), ("value", "1")])];
    inputs.extend(["x", "y", "z"].map(|key| run_command(client, "read", &[("key", key)])));
    inputs
}

fn argument(run: &Run, told: &StoryRecord, place: usize) -> String {
    told.line.args[place].display_text(run.world.node_names())
}

fn first_told(run: &Run, id: &str) -> Option<Micros> {
    run.told(id).next().map(|told| told.when.at)
}

/// Whatever was promised is lost if all the nodes that could store it are later wiped in one instant.
fn total_loss(run: &Run, promised_at: Option<Micros>, roles: &[&str]) -> Option<Ruling> {
    let (cast, promised_at) = (Participants::of(&*run.world), promised_at?);
    let wipes: BTreeSet<_> =
        run.told("world.wiped").map(|told| (told.when.at, argument(run, told, 0))).collect();
    let is_total = |at: Micros| {
        let mut nodes = roles.iter().flat_map(|role| cast.with(role));
        nodes.all(|node| wipes.contains(&(at, cast.name(node).to_owned())))
    };
    let (at, _) = wipes.iter().find(|(at, _)| *at > promised_at && is_total(*at))?;
    Some(Ruling::Broken(&["Durability"], format!("all disks were wiped at {at} µs")))
}

fn store(run: &Run) -> Vec<Ruling> {
    let writes = run.world.client_operations().iter().filter(|operation| operation.value.is_some());
    let acknowledged = writes.filter_map(|write| match write.ended {
        Some((at, Outcome::Ok(_))) => Some(at),
        _ => None,
    });
    let loss = total_loss(run, acknowledged.min(), &["server", "replica"]);
    linearizability(run, &["Linearizability"]).into_iter().chain(loss).collect()
}

/// Even without a sync, a read reflects every write that was acknowledged before the client's own last write.
fn zab(run: &Run) -> Vec<Ruling> {
    let (mut rulings, all) = (store(run), run.world.client_operations());
    let Some(barrier) = all.iter().find(|operation| operation.key == BARRIER) else { return rulings };
    let is_final_read =
        |it: &&Operation| it.value.is_none() && it.client == barrier.client && it.invoked > barrier.invoked;
    let reads = all.iter().filter(is_final_read).zip(100..104).map(|(read, client)| Operation {
        client: NodeId(client),
        invoked: barrier.invoked,
        events: (barrier.events.0, read.events.1),
        ..read.clone()
    });
    let mut history: Vec<_> = all.iter().filter(|it| it.value.is_some()).cloned().chain(reads).collect();
    history.sort_by_key(|operation| operation.events.0);
    if judge_operations(&history.into_iter().collect(), Model::KeyValue, STEPS_MAX).standing
        == PropertyStatus::Violated
    {
        let properties = &["Durability", "Prefix Consistency", "FIFO Client Order"];
        rulings.push(Ruling::Broken(properties, "a final read misses an acknowledged write".to_owned()));
    }
    rulings
}

/// Judges the values that nodes announce in the sentence `id`.
fn disagreement(run: &Run, id: &str, properties: &'static [&'static str]) -> Option<Ruling> {
    let values: BTreeSet<_> = run.told(id).map(|told| argument(run, told, 1)).collect();
    (values.len() > 1).then(|| Ruling::Broken(properties, format!("the outcomes are {values:?}")))
}

fn paxos(run: &Run) -> Vec<Ruling> {
    let rulings = [
        disagreement(run, "paxos.learns", &["Agreement", "Learning"]),
        total_loss(run, first_told(run, "paxos.is-chosen"), &["acceptor"]),
    ];
    rulings.into_iter().flatten().collect()
}

fn flp(run: &Run) -> Vec<Ruling> {
    let agreement = disagreement(run, "flp.decides", &["Agreement"]).unwrap_or(Ruling::Kept("Agreement"));
    total_loss(run, first_told(run, "flp.decides"), &["process"]).into_iter().chain([agreement]).collect()
}

fn shop(run: &Run) -> Vec<Ruling> {
    let Some(sold_at) = first_told(run, "proof-of-work.delivers") else {
        return vec![Ruling::Kept("Persistence"), Ruling::Kept("Durability")];
    };
    let unpaid_at =
        first_told(run, "proof-of-work.is-unpaid").or(first_told(run, "proof-of-work.is-cheated"));
    let unpaid =
        unpaid_at.map(|at| Ruling::Broken(&["Persistence"], format!("the shop is unpaid at {at} µs")));
    total_loss(run, Some(sold_at), &["shop", "miner"]).into_iter().chain(unpaid).collect()
}

/// Users trust the finality that honest validators announce.
fn finality(run: &Run) -> Vec<Ruling> {
    let liars: BTreeSet<_> = run.told("world.byzantine").map(|told| argument(run, told, 0)).collect();
    let first = run.told("proof-of-stake.finalizes").find(|told| !liars.contains(&argument(run, told, 0)));
    Vec::from_iter(total_loss(run, first.map(|told| told.when.at), &["validator"]))
}
