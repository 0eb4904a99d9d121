//! The outside judges of the transactions labs.

use super::judge::{Judge, Ruling, STEPS_MAX};
use super::schedule::Run;
use netsplit_kit::lab::Participants;
use netsplit_kit::script::run_command;
use netsplit_sim::{Input, NodeId, Operation, Outcome, StoryRecord, Value};
use netsplit_test_support::runs::set;
use std::collections::{BTreeMap, BTreeSet};

pub const JUDGES: &[Judge] = &[
    Judge {
        lab: "acid",
        clients: &["client"],
        variants: &[
            &[("isolation", 0)],
            &[("isolation", 1)],
            &[("isolation", 2)],
            &[("isolation", 3)],
            &[("isolation", 4)],
            &[("keeps", 1)],
            &[("keeps", 1), ("isolation", 1)],
            &[("keeps", 1), ("isolation", 3)],
            &[("keeps", 1), ("isolation", 4)],
        ],
        final_reads: read_every_row,
        reads_trace: false,
        rule: Some(reads_return_committed_values),
    },
    Judge {
        lab: "two-phase-commit",
        variants: &[
            &[("presumed_abort", 1)],
            &[("cooperative", 0)],
            &[("vote_timeout", 35_000)],
            &[("replicated", 1), ("coordinators", 3)],
            &[("replicated", 1), ("coordinators", 3), ("decision_timeout", 100_000)],
        ],
        ..COMMIT
    },
    Judge {
        lab: "three-phase-commit",
        variants: &[
            &[("quorum", 1)],
            &[("quorum", 1), ("participants", 3)],
            &[("ack_timeout", 10_000)],
            &[("decision_timeout", 60_000)],
            &[("send_gap", 25_000)],
        ],
        ..COMMIT
    },
    Judge {
        lab: "saga",
        clients: &["customer"],
        variants: &[&[("way", 1), ("irreversible", 1)], &[("tries", 1), ("money", 100)]],
        final_reads: stop_workload,
        reads_trace: false,
        rule: Some(customers_pay_for_what_they_get),
    },
    Judge {
        lab: "spanner",
        clients: &["client"],
        variants: &[
            &[("rate", 0)],
            &[("rate", 0), ("epsilon", 50_000), ("delay_min", 1_000), ("delay_max", 3_000)],
        ],
        final_reads: read_both_accounts,
        reads_trace: true,
        rule: Some(|run| {
            strict_serializability(
                run,
                [100, 100],
                &["External Consistency", "Serializable in Timestamp Order"],
            )
        }),
    },
    Judge {
        lab: "optimistic",
        clients: &["client"],
        variants: &[&[("rate", 0), ("delay_min", 1_000), ("delay_max", 8_000)]],
        final_reads: read_both_accounts,
        reads_trace: true,
        rule: Some(|run| strict_serializability(run, [10, 2], &["Snapshot Reads", "Serializability"])),
    },
];

const COMMIT: Judge =
    Judge { final_reads: stop_workload, rule: Some(balances_match_the_replies), ..Judge::NONE };

fn stop_workload(_: &Participants) -> Vec<Input> {
    vec![set("rate", 0)]
}

fn read_both_accounts(cast: &Participants) -> Vec<Input> {
    cast.with("client").into_iter().map(|client| run_command(client, "read", &[])).collect()
}

fn read_every_row(cast: &Participants) -> Vec<Input> {
    let clients = cast.with("client");
    let aborts = clients.iter().map(|client| run_command(*client, "abort", &[]));
    let reads = ["alice", "bob", "carol"].map(|row| run_command(clients[0], "read", &[("row", row)]));
    stop_workload(cast).into_iter().chain(aborts).chain(reads).collect()
}

/// Parses the amount in a text such as `−€8` or `3 shipped`.
fn amount(text: &str) -> i64 {
    let digits: String = text.chars().filter(char::is_ascii_digit).collect();
    digits.parse::<i64>().expect("the text has an amount") * if text.contains(['-', '−']) { -1 } else { 1 }
}

/// Stands in for an account statement in the labs whose clients can't read.
fn statement(run: &Run, node: NodeId, name: &str) -> Vec<i64> {
    let field = run.world.inspect_node(node).fields.into_iter().find(|field| field.name == name);
    let lines = match field.expect("the node shows its accounts").value {
        Value::List(lines) => lines,
        line => vec![line],
    };
    lines.iter().map(|line| amount(&line.display_text(&[]))).collect()
}

/// Returns whether an operation has succeeded, if its client knows.
fn has_succeeded(operation: &Operation) -> Option<bool> {
    match operation.ended {
        Some((_, Outcome::Ok(_))) => Some(true),
        Some((_, Outcome::Fail(_))) => Some(false),
        _ => None,
    }
}

fn balances_match_the_replies(run: &Run) -> Vec<Ruling> {
    let banks = Participants::of(&*run.world).with("participant");
    let changes: Vec<_> =
        banks.iter().map(|bank| statement(run, *bank, "balance")[0] - run.setting("balance")).collect();
    if changes.iter().sum::<i64>() != 0 {
        return vec![Ruling::Broken(
            &["Money Conserved", "Termination"],
            format!("the balances changed by {changes:?}"),
        )];
    }
    let mut due = vec![0; banks.len()];
    for transfer in run.world.client_operations().iter() {
        let Some(is_committed) = has_succeeded(transfer) else { return Vec::new() };
        // A transfer reads `p1 → p2 p3, €30`.
        let words = transfer.value.iter().flat_map(|text| text.split(' ')).filter(|word| *word != "→");
        let numbers: Vec<_> = words.map(amount).collect();
        let [from, recipients @ .., euros] = &numbers[..] else { panic!("{transfer:?} isn't a transfer") };
        for to in recipients.iter().filter(|_| is_committed) {
            due[*from as usize - 1] -= euros;
            due[*to as usize - 1] += euros;
        }
    }
    // If a transfer is committed before any bank has heard of it, only AC2 is false.
    let properties = &["AC1 Agreement", "AC2 Commit Needs All Yes", "Money Conserved", "Termination"];
    let why = format!("the balances changed by {changes:?} instead of {due:?}");
    Vec::from_iter((changes != due).then_some(Ruling::Broken(properties, why)))
}

fn customers_pay_for_what_they_get(run: &Run) -> Vec<Ruling> {
    let cast = Participants::of(&*run.world);
    let (services, customers) = (cast.with("service"), cast.with("customer"));
    let judge = |buyers: &[NodeId], booked: i64| {
        let orders = || run.world.client_operations().iter().filter(|order| buyers.contains(&order.client));
        let count = |outcome| orders().filter(|order| has_succeeded(order) == outcome).count() as i64;
        let (confirmed, unknown) = (count(Some(true)), count(None));
        let properties: &[&str] = if booked < confirmed {
            &["Nothing Half Done"]
        } else {
            &["Nothing Half Done", "Done Once", "Completed Or Compensated"]
        };
        let why = format!(
            "{booked} lamps are booked for {confirmed} confirmed and {unknown} open orders of {buyers:?}"
        );
        (!(confirmed..=confirmed + unknown).contains(&booked)).then_some(Ruling::Broken(properties, why))
    };
    let mut rulings = Vec::from_iter(judge(&customers, statement(run, services[2], "books")[0]));
    // Until an order is confirmed, the shop has promised nothing about the opening balances.
    if run.world.client_operations().iter().any(|order| has_succeeded(order) == Some(true)) {
        for (customer, left) in customers.iter().zip(&statement(run, services[0], "books")[1..]) {
            rulings.extend(judge(&[*customer], (run.setting("money") - left) / run.setting("price")));
        }
    }
    rulings
}

fn result(operation: &Operation) -> Option<&str> {
    if let Some((_, Outcome::Ok(value))) = &operation.ended { value.as_deref() } else { None }
}

fn is_write(operation: &Operation) -> bool {
    matches!(operation.f, "write" | "add") && result(operation).is_some()
}

/// Groups the clients' statements into transactions.
fn transactions(run: &Run) -> Vec<Vec<&Operation>> {
    let (mut ended, mut open) = (Vec::new(), BTreeMap::<_, Vec<_>>::new());
    for operation in run.world.client_operations().iter() {
        if operation.f == "begin" {
            ended.extend(open.remove(&operation.client));
        }
        open.entry(operation.client).or_default().push(operation);
        if matches!(operation.f, "commit" | "abort") || has_succeeded(operation) != Some(true) {
            ended.extend(open.remove(&operation.client));
        }
    }
    ended.into_iter().chain(open.into_values()).collect()
}

/// A read must return a value that might have been committed, and that hadn't certainly been replaced. An idle
/// client isn't told of a rollback, so a commit vouches only for the statement just before it.
fn reads_return_committed_values(run: &Run) -> Vec<Ruling> {
    let transactions = transactions(run);
    let end = |operation: &Operation| has_succeeded(operation).map_or(u64::MAX, |_| operation.events.1);
    let opening = if run.setting("keeps") == 0 { "100" } else { "1" };
    let judge = |own: &Vec<&Operation>, read: &Operation| {
        let writes_row = |write: &Operation| is_write(write) && write.key == read.key;
        // The latest event at which the value can have been committed.
        let mut source = result(read).is_none_or(|value| value == opening).then_some(0);
        let mut replaced = None;
        for other in &transactions {
            let last = other[other.len() - 1];
            if other.iter().any(|write| writes_row(write) && result(write) == result(read)) {
                let might_commit =
                    last.f == "commit" && has_succeeded(last) != Some(false) && last.events.0 < end(read);
                if might_commit || other == own {
                    source = source.max(Some(end(last)));
                }
            }
            if let [.., write, commit] = other[..]
                && writes_row(write)
                && result(commit) == Some("committed")
                && end(commit) < own[0].events.0
            {
                replaced = replaced.max(Some(write.events.0));
            }
        }
        match source {
            // At read uncommitted, the value can come from a write whose reply was lost.
            _ if run.setting("isolation") == 0 && result(read).is_some() => None,
            None => Some(Ruling::Broken(&["Atomic", "Isolated"], format!("{read:?} is uncommitted"))),
            _ if source >= replaced => None,
            _ if result(read).is_none() => {
                Some(Ruling::Broken(&["Durable"], format!("{read:?} finds no row")))
            }
            _ => Some(Ruling::Broken(&["Durable", "Atomic", "Isolated"], format!("{read:?} is stale"))),
        }
    };
    let statements = transactions.iter().flat_map(|own| own.iter().map(move |read| (own, *read)));
    let reads = statements
        .filter(|(_, read)| matches!(read.f, "read" | "fetch") && has_succeeded(read) == Some(true));
    reads.filter_map(|(own, read)| judge(own, read)).collect()
}

type Balances = [i64; 2];

/// A transaction on two accounts, as its client's sentences describe it.
#[derive(Debug)]
struct Job {
    sentence: &'static str,
    account: usize,
    euros: i64,
    /// `None` if the client never learnt the outcome.
    has_written: Option<bool>,
    seen: Option<Balances>,
}

impl Job {
    /// Returns the balances after the job, unless its client would have seen something else.
    fn apply(&self, before: Balances) -> Option<Balances> {
        let (euros, own) = (self.euros, before[self.account]);
        let changes = match self.sentence {
            "spanner.deposits" | "optimistic.deposits" => Some((euros, 0)),
            "spanner.transfers" => Some((-euros.min(own), euros.min(own))),
            "optimistic.transfers" if euros <= own => Some((-euros, euros)),
            "optimistic.withdraws" if euros <= before[0] + before[1] => Some((-euros, 0)),
            _ => None,
        };
        let (mut after, (here, there)) = (before, changes.unwrap_or_default());
        after[self.account] += here;
        after[1 - self.account] += there;
        let fits = self.has_written.unwrap_or(true) == changes.is_some()
            && self.seen.is_none_or(|seen| seen == before);
        fits.then_some(after)
    }
}

/// Returns the jobs, and the order in which they began (`true`) and ended (`false`).
fn jobs(run: &Run) -> (Vec<Job>, Vec<(usize, bool)>) {
    let clients = Participants::of(&*run.world).with("client");
    let (mut jobs, mut timeline, mut open) = (Vec::<Job>::new(), Vec::new(), BTreeMap::new());
    for StoryRecord { node, line, .. } in run.trace.story.iter() {
        let Some(client) = node.filter(|node| clients.contains(node)) else { continue };
        let text = |index: usize| line.args[index].display_text(&[]);
        let (account, euros) = match line.id.rsplit('.').next() {
            Some("transfers" | "deposits" | "withdraws") => {
                (matches!(&*text(2), "y" | "Joe").into(), amount(&text(1)))
            }
            Some("reads" | "starts-reading") => (0, 0),
            Some(verb @ ("committed" | "sees" | "declines")) => {
                let number: usize = open[&client];
                jobs[number].has_written = Some(verb == "committed");
                jobs[number].seen = (verb == "sees").then(|| [1, 2].map(|index| amount(&text(index))));
                timeline.push((number, false));
                continue;
            }
            _ => continue,
        };
        open.insert(client, jobs.len());
        timeline.push((jobs.len(), true));
        jobs.push(Job { sentence: line.id, account, euros, has_written: None, seen: None });
    }
    (jobs, timeline)
}

/// Searches for a serial order that respects real time. A job whose client died can take effect late, or never.
fn strict_serializability(run: &Run, opening: Balances, properties: &'static [&'static str]) -> Vec<Ruling> {
    let (jobs, timeline) = jobs(run);
    let (mut stack, mut visited) = (vec![(0, Vec::new(), opening)], BTreeSet::new());
    while let Some(state) = stack.pop() {
        if !visited.insert(state.clone()) {
            continue;
        }
        let (time, mut pending, balances) = state;
        let Some(&(job, begins)) = timeline.get(time).filter(|_| visited.len() < STEPS_MAX as usize) else {
            return Vec::new();
        };
        if pending.contains(&job) {
            for next in &pending {
                let rest = || pending.iter().copied().filter(|other| other != next).collect();
                stack.extend(jobs[*next].apply(balances).map(|after| (time, rest(), after)));
            }
        } else {
            pending.extend(begins.then_some(job));
            stack.push((time + 1, pending, balances));
        }
    }
    let unplaced = visited.last().map(|(time, ..)| &jobs[timeline[*time].0]);
    vec![Ruling::Broken(properties, format!("no serial order explains {unplaced:?}"))]
}
