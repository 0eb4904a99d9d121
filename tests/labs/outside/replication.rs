//! The outside judges of the replication labs.

use super::judge::{Judge, Ruling, STEPS_MAX, linearizability};
use super::schedule::Run;
use netsplit_checkers::history::History;
use netsplit_checkers::linearizability::Judged;
use netsplit_checkers::sequential;
use netsplit_checkers::sessions::{self, Guarantee, GuaranteeVerdict};
use netsplit_kit::lab::Participants;
use netsplit_kit::model::Model;
use netsplit_kit::script::run_command;
use netsplit_sim::{Input, NodeId, Operation, Outcome, StoryRecord};

/// Without a workload, no later write hides a loss from the final reads.
const IDLE: (&str, i64) = ("rate", 0);

const STORE: Judge = Judge { clients: &["client"], final_reads: every_client_reads, ..Judge::NONE };

pub const JUDGES: &[Judge] = &[
    Judge {
        lab: "chain",
        variants: &[
            &[IDLE],
            &[("servers", 4), ("clients", 1)],
            &[("update_time", 20_000), ("apply_time", 10_000)],
        ],
        rule: Some(|run| Vec::from_iter(linearizability(run, &["Strong Consistency"]))),
        ..STORE
    },
    Judge {
        lab: "consistency",
        variants: &[
            &[IDLE, ("promise", 0)],
            &[IDLE],
            &[IDLE, ("promise", 2)],
            &[IDLE, ("promise", 3)],
            &[("tokens", 1)],
            &[("tokens", 1), ("promise", 2)],
        ],
        reads_trace: true,
        rule: Some(consistency),
        ..STORE
    },
    Judge {
        lab: "crdt",
        variants: &[
            &[IDLE],
            &[IDLE, ("sends", 1)],
            &[IDLE, ("devices", 2)],
            &[IDLE, ("seats", 4)],
            &[IDLE, ("seats", 4), ("sends", 1)],
        ],
        reads_trace: true,
        rule: Some(crdt),
        ..Judge::NONE
    },
    Judge {
        lab: "isr",
        clients: &["producer", "consumer"],
        variants: &[
            &[IDLE],
            &[("acks", 0)],
            &[("acks", 1)],
            &[("min_insync_replicas", 2)],
            &[("brokers", 1)],
            &[("flush_interval", 500_000)],
            &[("flush_interval", 500_000), ("min_insync_replicas", 2)],
        ],
        final_reads: |cast| vec![run_command(cast.with("producer")[0], "produce", &[("value", "last")])],
        reads_trace: true,
        rule: Some(isr),
    },
    Judge {
        lab: "multi-leader",
        variants: &[&[IDLE], &[IDLE, ("links", 1)], &[IDLE, ("conflicts", 1)], &[IDLE, ("conflicts", 2)]],
        rule: Some(|run| Vec::from_iter(vanished(run, &["Acknowledged Writes Survive"]))),
        ..STORE
    },
    Judge {
        lab: "partitions",
        variants: &[&[IDLE], &[("servers", 5)], &[("strategy", 2)], &[("strategy", 3)]],
        rule: Some(|run| {
            linearizability(run, &["Linearizability"])
                .into_iter()
                .chain(vanished(run, &["Durability"]))
                .collect()
        }),
        ..STORE
    },
    Judge {
        lab: "primary-backup",
        variants: &[
            &[IDLE],
            &[IDLE, ("servers", 2)],
            &[("reads", 1)],
            &[("fallback", 100_000)],
            &[("update_time", 20_000), ("apply_time", 10_000)],
        ],
        rule: Some(primary_backup),
        ..STORE
    },
    Judge {
        lab: "quorum",
        variants: &[
            &[],
            &[IDLE, ("sloppy", 1)],
            &[IDLE, ("r", 1), ("w", 1), ("session", 1)],
            &[IDLE, ("r", 3), ("w", 1)],
            &[IDLE, ("merge", 0), ("session", 1)],
        ],
        reads_trace: true,
        rule: Some(quorum),
        ..STORE
    },
    Judge {
        lab: "split-brain",
        clients: &["worker"],
        variants: &[&[("conditional", 1)], &[("asks", 0)]],
        reads_trace: true,
        rule: Some(split_brain),
        ..Judge::NONE
    },
];

fn every_client_reads(cast: &Participants) -> Vec<Input> {
    let clients = cast.with("client");
    let reads = |key| clients.iter().map(move |client| run_command(*client, "read", &[("key", key)]));
    ["x", "y"].into_iter().flat_map(reads).collect()
}

fn has_succeeded(operation: &Operation) -> bool {
    matches!(operation.ended, Some((_, Outcome::Ok(_))))
}

fn result(operation: &Operation) -> Option<&str> {
    let Some((_, Outcome::Ok(value))) = &operation.ended else { return None };
    value.as_deref()
}

fn precedes(first: &Operation, second: &Operation) -> bool {
    has_succeeded(first) && first.events.1 <= second.events.0
}

fn reads(run: &Run) -> impl Iterator<Item = &Operation> {
    run.world.client_operations().iter().filter(|it| it.f == "read" && has_succeeded(it))
}

/// Returns the writes to the same key that began before `read` ended.
fn writes_for<'a>(run: &'a Run, read: &'a Operation) -> impl Iterator<Item = &'a Operation> {
    let all = run.world.client_operations().iter();
    all.filter(|it| it.f == "write" && it.key == read.key && it.events.0 < read.events.1)
}

/// Whether `first` succeeded while there were faults, and `second` began long after they had ended.
fn has_settled(run: &Run, first: &Operation, second: &Operation) -> bool {
    let length = run.lab.about.fault_model.length;
    matches!(first.ended, Some((at, Outcome::Ok(_))) if at <= length) && second.invoked > length + length / 4
}

/// Whether one client sent both requests, without a crash in between.
fn is_same_session(run: &Run, first: &Operation, second: &Operation) -> bool {
    let is_between = |told: &StoryRecord| {
        told.line.args[0] == first.client.into() && (first.invoked..=second.invoked).contains(&told.when.at)
    };
    first.client == second.client && !run.told("world.restarted").any(is_between)
}

/// Finds a read that `must_see` a write, although every write that can explain the result `is_older` than that.
fn missed_write(
    run: &Run,
    properties: &'static [&'static str],
    must_see: impl Fn(&Operation, &Operation) -> bool,
    is_older: impl Fn(&Operation, &Operation) -> bool,
) -> Option<Ruling> {
    reads(run).filter(|_| run.claims(properties[0])).find_map(|read| {
        let found: Vec<_> =
            result(read).into_iter().flat_map(|text| text.split([',', '|'])).map(str::trim).collect();
        // Reads don't show tombstones, so any delete can be part of the result.
        let is_source =
            |write: &&Operation| write.value.as_deref().is_none_or(|value| found.contains(&value));
        let sources: Vec<_> = writes_for(run, read).filter(is_source).collect();
        let missed = writes_for(run, read).find(|write| {
            precedes(write, read)
                && sources.iter().all(|source| is_older(source, write))
                && must_see(write, read)
        })?;
        Some(Ruling::Broken(properties, format!("{read:?} misses {missed:?}")))
    })
}

/// Finds a key that was written, but has no value after anti-entropy has had time to spread any copy.
fn vanished(run: &Run, properties: &'static [&'static str]) -> Option<Ruling> {
    let must_see =
        |write: &Operation, read: &Operation| run.setting("repair") == 1 && has_settled(run, write, read);
    missed_write(run, properties, must_see, |_, _| false)
}

/// Finds a read that returns nothing, although it `must_see` what an earlier read has returned.
fn unread(
    run: &Run,
    properties: &'static [&'static str],
    must_see: fn(&Run, &Operation, &Operation) -> bool,
) -> Option<Ruling> {
    reads(run).filter(|read| result(read).is_none()).find_map(|read| {
        let mut earlier =
            reads(run).filter(|it| it.key == read.key && result(it).is_some() && precedes(it, read));
        let earlier = earlier.find(|earlier| must_see(run, earlier, read))?;
        Some(Ruling::Broken(properties, format!("{read:?} follows {earlier:?}")))
    })
}

fn own_writes(run: &Run) -> Option<Ruling> {
    let follows = |first: &Operation, second: &Operation| {
        precedes(first, second) && is_same_session(run, first, second)
    };
    missed_write(run, &["Read Your Writes"], follows, follows)
}

fn consistency(run: &Run) -> Vec<Ruling> {
    let rulings = [
        linearizability(run, &["Linearizability"]),
        own_writes(run),
        unread(run, &["Monotonic Reads"], is_same_session),
        vanished(run, &["Every Write Everywhere"]),
    ];
    rulings.into_iter().flatten().chain(weaker_models(run)).collect()
}

/// Asks the offline checkers, to which each session is a client of its own.
fn weaker_models(run: &Run) -> Vec<Ruling> {
    let by_session = run.world.client_operations().iter().map(|operation| {
        let restarts = run
            .told("world.restarted")
            .filter(|told| told.line.args[0] == operation.client.into() && told.when.at <= operation.invoked);
        Operation { client: NodeId(operation.client.0 + 16 * restarts.count() as u16), ..operation.clone() }
    });
    let history =
        History::of_run(&by_session.collect(), Model::KeyValue).expect("clients only read and write");
    let is_violated = |verdict| matches!(verdict, GuaranteeVerdict::Violated(_));
    let checks: [(&'static [&'static str], &dyn Fn() -> bool); 3] = [
        // One Order is about the updates that servers apply, which needn't include a write that was acknowledged early.
        (&["One Order"], &|| {
            run.setting("wait_for_turn") == 1
                && matches!(sequential::judge(&history, STEPS_MAX / 10), Judged::Not { .. })
        }),
        (&["Cause Before Effect"], &|| is_violated(sessions::causal(&history, STEPS_MAX))),
        (&["Monotonic Reads"], &|| {
            is_violated(sessions::judge_one(&history, Guarantee::MonotonicReads, STEPS_MAX))
        }),
    ];
    let failed = checks.into_iter().filter(|(property, fails)| run.claims(property[0]) && fails());
    failed.map(|(property, _)| Ruling::Broken(property, "no order explains the history".to_owned())).collect()
}

fn primary_backup(run: &Run) -> Vec<Ruling> {
    // The properties are about the primary's log. If logs can differ, a read doesn't show what is in it.
    if run.setting("in_order") == 0 || run.setting("reads") == 1 && run.setting("stable") == 0 {
        return Vec::new();
    }
    let lost = missed_write(
        run,
        &["No Acknowledged Write Lost"],
        |write, read| has_settled(run, write, read),
        precedes,
    );
    lost.into_iter().chain(unread(run, &["No Dirty Read"], has_settled)).collect()
}

fn quorum(run: &Run) -> Vec<Ruling> {
    missed_write(run, &["Fresh Reads"], precedes, precedes).into_iter().chain(own_writes(run)).collect()
}

/// A new record's offset is the length of the log, which must hold all the records acknowledged before.
fn isr(run: &Run) -> Vec<Ruling> {
    let acknowledged = || run.world.client_operations().iter().filter(|it| result(it).is_some());
    let too_short = acknowledged().find_map(|record| {
        let offset: usize = result(record)?.parse().expect("an offset is a number");
        let before = acknowledged().filter(|earlier| has_settled(run, earlier, record)).count();
        let why = format!("offset {offset} follows {before} acknowledged records");
        (offset < before).then_some(Ruling::Broken(&["No Acknowledged Record Lost"], why))
    });
    // Without fencing, a former leader can send a consumer back although nothing is lost.
    let is_telling = run.claims("No Committed Record Lost") && run.setting("fencing") == 1;
    let gone = run.told("isr.read-is-gone").find(|_| is_telling).map(|told| {
        Ruling::Broken(&["No Committed Record Lost"], told.line.plain_text(run.world.node_names()))
    });
    too_short.into_iter().chain(gone).collect()
}

/// Every balance that the bank sends to a worker must be the sum of the deposits that it has acknowledged.
fn split_brain(run: &Run) -> Vec<Ruling> {
    let mut sum = 0;
    for told in run.trace.story.iter() {
        match told.line.id {
            "split.done" => sum += run.setting("amount"),
            "split.reads" if told.line.args[3].display_text(&[]) != sum.to_string() => {
                return vec![Ruling::Broken(
                    &["Balance"],
                    format!("the read at {} should find €{sum}", told.when),
                )];
            }
            _ => {}
        }
    }
    Vec::new()
}

/// Once the edits have stopped, all users must see the same note, with all the guests that they have added.
fn crdt(run: &Run) -> Vec<Ruling> {
    if run.setting("rate") > 0 {
        return Vec::new();
    }
    let on_screens = |name: &'static str| {
        (0..run.world.node_names().len()).map(move |device| {
            let mut fields = run.world.inspect_node(NodeId::from(device)).fields.into_iter();
            fields.find(|field| field.name == name).expect("the note has this part").value.display_text(&[])
        })
    };
    let number =
        |text: String| text.replace("guests ", "").replace('−', "-").parse::<i64>().expect("a number");
    let added: i64 = run.told("crdt.counts").map(|told| number(told.line.args[1].display_text(&[]))).sum();
    let mut rulings = Vec::new();
    if on_screens("guests").map(number).any(|guests| guests != added) {
        let why = format!("users have added {added} guests");
        rulings.push(Ruling::Broken(&["Every Guest Once", "Eventual Delivery"], why.clone()));
        if run.setting("repair") == 1 {
            rulings.push(Ruling::Broken(&["Every Guest Once", "Durability"], why));
        }
    }
    if run.claims("No Overbooking")
        && on_screens("guests").map(number).any(|guests| guests > run.setting("seats"))
    {
        rulings.push(Ruling::Broken(&["No Overbooking"], "a device shows too many guests".to_owned()));
    }
    for part in ["text", "guests", "title", "list"] {
        if on_screens(part).min() != on_screens(part).max() {
            rulings.push(Ruling::Broken(
                &["Strong Convergence", "Eventual Delivery"],
                format!("{part} differs"),
            ));
        }
    }
    rulings
}
