//! People's own examples: what a read can return, and whether a write can succeed.

use crate::quorum::cassandra::{OpKind, Requirement};
use crate::quorum::given::{KEY, VERSION_MAX};
use crate::quorum::partitioning::range_of;
use crate::quorum::replication::{preference_list, replicas};
use crate::quorum::tombstones::{is_tombstone, live};
use crate::quorum::versioning::reconciled;
use crate::quorum::{Config, Message, Quorum, param};
use netsplit_kit::dotted_versions::{Siblings, Version};
use netsplit_kit::lab::{Candidate, ExampleCode, Question, Schedule};
use netsplit_kit::quorum::Tally;
use netsplit_kit::script::run_command;
use netsplit_sim::{
    Cut, DelayDistribution, DelayRule, Health, Input, NodeId, Outcome, Sim, Value, World, names_in_words,
    sentences,
};
use netsplit_text::t;

pub static CODE: ExampleCode = ExampleCode {
    state,
    // Replicas can miss any writes, so no combination of versions breaks an invariant.
    objections: |_| Vec::new(),
    questions,
    blank: &[param::rate.per_second(0), param::nodes.is(3)],
};

fn replaces(new: &Version, old: &Version, config: &Config) -> bool {
    if config.siblings { new.past.contains(old.dot) } else { (new.stamp, new.dot) > (old.stamp, old.dot) }
}

/// Numbers can't express every order of versions, so all the versions that nothing replaces get the highest.
fn state(world: &dyn Sim, node: NodeId) -> Vec<(&'static str, Value)> {
    let world = world.downcast::<Quorum>();
    let config = world.config();
    let mut all: Vec<&Version> = Vec::new();
    for version in world.nodes().iter().flat_map(|it| it.disk.copies(KEY)).flat_map(Siblings::iter) {
        if all.iter().all(|other| other.dot != version.dot) {
            all.push(version);
        }
    }
    let given = |version: &Version| Some(version.stamp).filter(|stamp| *stamp <= VERSION_MAX.into());
    let first = all.iter().filter_map(|it| given(it)).max().unwrap_or(0) + 1;
    let rank = |version: &Version| {
        given(version)
            .unwrap_or(first + all.iter().filter(|old| replaces(version, old, config)).count() as u64)
    };
    let highest = all.iter().map(|it| rank(it)).max().unwrap_or(0);
    let number = |version: &Version| {
        if all.iter().any(|new| replaces(new, version, config)) { rank(version) } else { highest }
    };

    let own = world.nodes()[node.index()].disk.all_versions(KEY, config);
    let Some(newest) = own.iter().map(|it| number(it)).max() else { return Vec::new() };
    let kept = own.iter().filter(|it| number(it) == newest);
    let mut values: Vec<String> = kept.map(|it| it.value.replace([',', ' '], "_")).collect();
    values.sort_unstable();
    values.dedup();
    vec![(KEY, Value::list(values.into_iter().map(|value| Value::List(vec![newest.into(), value.into()]))))]
}

/// A request that a client could make now.
struct Request<'a> {
    world: &'a World<Quorum>,
    config: &'a Config,
    key: &'a str,
    client: NodeId,
    cuts: Vec<Cut>,
    titles: Vec<String>,
}

fn questions(sim: &dyn Sim) -> Vec<Question> {
    let world = sim.downcast::<Quorum>();
    let config = world.config();
    let clients = world.nodes().iter().enumerate().filter_map(|(place, node)| match &node.state {
        Some(Quorum::Client(it)) if node.health == Health::Up => {
            Some((it.requests.outstanding().is_some(), place))
        }
        _ => None,
    });
    let Some((_, client)) = clients.min() else { return Vec::new() };
    let key = if config.rate > 0 { KEY } else { &*world.monitors().activity.keys[0] };
    let request = Request {
        world,
        config,
        key,
        client: client.into(),
        cuts: sim.frame().cuts,
        titles: sim.node_titles(),
    };
    vec![request.read(), request.write()]
}

fn found(text: Option<String>) -> Value {
    text.unwrap_or_else(|| t!("no value").to_owned()).into()
}

impl Request<'_> {
    fn is_up(&self, node: NodeId) -> bool {
        self.world.nodes()[node.index()].health == Health::Up
    }

    fn reaches(&self, from: NodeId, to: NodeId) -> bool {
        self.is_up(to) && !self.cuts.iter().any(|cut| cut.blocks(from, to) || cut.blocks(to, from))
    }

    fn servers(&self) -> impl Iterator<Item = NodeId> {
        preference_list(range_of(self.key, self.config), self.config)
    }

    fn coordinators(&self) -> impl Iterator<Item = NodeId> {
        self.servers().filter(|node| self.reaches(self.client, *node))
    }

    fn running_replicas(&self) -> impl Iterator<Item = NodeId> {
        replicas(range_of(self.key, self.config), self.config).filter(|node| self.is_up(*node))
    }

    fn requirement(&self, kind: OpKind, coordinator: NodeId) -> Requirement {
        self.config.requirement(kind, range_of(self.key, self.config), coordinator)
    }

    fn versions(&self, node: NodeId) -> Siblings {
        self.world.nodes()[node.index()].disk.all_versions(self.key, self.config)
    }

    /// Sends the request to a coordinator, which hears late from the `slow` nodes.
    fn schedule(&self, command: &str, coordinator: NodeId, slow: Vec<NodeId>) -> Schedule {
        let late = self.config.client_timeout;
        let rule =
            DelayRule::for_message_kind("Response", DelayDistribution::Uniform { min: late, max: late });
        let delay = (!slow.is_empty()).then(|| Input::Rule(DelayRule { from: slow.into(), ..rule }));
        let to = self.world.node_names()[coordinator.index()].as_str();
        let arguments = [("to", to), ("key", self.key), ("value", "new")];
        let request = run_command(self.client, command, &arguments[..if command == "read" { 2 } else { 3 }]);
        delay.into_iter().chain([request]).map(|input| (0, input)).collect()
    }

    fn plain_schedules(&self, command: &str) -> Vec<Schedule> {
        self.coordinators().map(|coordinator| self.schedule(command, coordinator, Vec::new())).collect()
    }

    /// Returns a question about the client's next request of this kind.
    fn question(&self, kind: &'static str, text: String, candidates: Vec<Candidate>) -> Question {
        let first = self.world.client_operations().len();
        let client = self.client;
        let key = self.key.to_owned();
        let answer = move |world: &dyn Sim| {
            let mut operations = world.client_operations().iter_from(first);
            let operation = operations.find(|it| it.client == client && it.f == kind && it.key == key)?;
            Some(match &operation.ended.as_ref()?.1 {
                Outcome::Ok(text) if kind == "read" => found(text.clone()),
                Outcome::Ok(_) => t!("saved").into(),
                Outcome::Fail(_) | Outcome::Unknown => t!("too few replies").into(),
            })
        };
        // The request is part of each schedule, because its coordinator makes a difference.
        Question {
            id: kind.to_owned(),
            text,
            premise: Vec::new(),
            allows_repairs: false,
            candidates,
            answer: Box::new(answer),
            horizon: 3 * self.config.client_timeout,
        }
    }

    /// Says why no strict quorum of this size can form, if that is so.
    fn shortage(&self, needed: u64) -> Option<String> {
        let running = self.running_replicas().count() as u64;
        (!self.config.sloppy && running < needed).then(|| {
            t!(
                "Too few replicas are running: {running} of the {needed} that the request needs.",
                needed,
                running
            )
        })
    }

    /// Returns the answer that a request fails, unless it would take further faults.
    fn failure(&self, command: &str, phases: &[OpKind]) -> Option<Candidate> {
        let has_quorum = |coordinator| {
            let reached = self.servers().filter(|it| self.reaches(coordinator, *it));
            let reached = reached.fold(Tally::default(), Tally::with);
            phases.iter().all(|kind| self.requirement(*kind, coordinator).is_met_by(reached))
        };
        let coordinator = self.servers().find(|it| self.reaches(self.client, *it) && !has_quorum(*it));
        let coordinator =
            coordinator.or(self.servers().next().filter(|_| self.coordinators().next().is_none()))?;
        let needed = phases.iter().map(|kind| self.requirement(*kind, coordinator).size).max()?;
        let reason = t!("The request reaches fewer replicas than the {needed} that it needs.", needed);
        Some(Candidate::possible(
            t!("too few replies"),
            reason,
            vec![self.schedule(command, coordinator, Vec::new())],
        ))
    }

    fn write(&self) -> Question {
        let w = self.config.smallest_quorum(OpKind::Write);
        let phases: &[_] =
            if self.config.read_first { &[OpKind::Read, OpKind::Write] } else { &[OpKind::Write] };
        let saved = if let Some(reason) = self.shortage(w) {
            Candidate::impossible(t!("saved"), reason)
        } else {
            let reason = t!("Enough replicas acknowledge the write (W = {w}).", w);
            Candidate::possible(t!("saved"), reason, self.plain_schedules("write"))
        };
        let text = t!(
            "If {client} writes {key} now, what can happen?",
            client = self.titles[self.client.index()],
            key = self.key
        );
        self.question("write", text, [saved].into_iter().chain(self.failure("write", phases)).collect())
    }

    fn read(&self) -> Question {
        let mut candidates = self.quorum_results();
        // A reader might also expect any one node's value.
        let voters = if self.config.sloppy { self.config.nodes } else { self.config.replica_count() };
        for node in self.servers().take(voters as usize) {
            let own = live(&self.versions(node));
            let answer = found(own.text());
            if candidates.iter().any(|it| it.answer == answer) {
                continue;
            }
            candidates.push(if let Some(reason) = self.obstacle(&own) {
                Candidate::impossible(answer, reason)
            } else {
                let slow: Vec<_> = self.servers().filter(|it| live(&self.versions(*it)) != own).collect();
                let reason = if self.config.sloppy {
                    t!("In a sloppy quorum, stand-ins reply for slow replicas.")
                } else {
                    ""
                };
                Candidate::possible(
                    answer,
                    reason,
                    self.coordinators().map(|it| self.schedule("read", it, slow.clone())).collect(),
                )
            });
        }
        candidates.extend(self.failure("read", &[OpKind::Read]));
        let text = t!(
            "If {client} reads {key} now, what can the read return?",
            client = self.titles[self.client.index()],
            key = self.key
        );
        self.question("read", text, candidates)
    }

    /// Returns what each read quorum would find, with a schedule for the first quorum that finds it.
    fn quorum_results(&self) -> Vec<Candidate> {
        let mut candidates: Vec<Candidate> = Vec::new();
        for coordinator in self.coordinators() {
            let Requirement { voters, size } = self.requirement(OpKind::Read, coordinator);
            let counts = |node: &NodeId| voters.contains(*node) && self.reaches(coordinator, *node);
            let reached: Vec<NodeId> = self.running_replicas().filter(counts).collect();
            for bits in (0..1_u32 << reached.len()).filter(|bits| u64::from(bits.count_ones()) == size) {
                let members = reached.iter().enumerate().filter(|(place, _)| (bits >> place) & 1 == 1);
                let quorum = members.fold(Tally::default(), |quorum, (_, node)| quorum.with(*node));
                let slow: Vec<NodeId> = reached.iter().copied().filter(|it| !quorum.contains(*it)).collect();
                let replies: Vec<Siblings> = quorum.iter().map(|node| self.versions(node)).collect();
                let result = live(&reconciled(&replies, self.config));
                let answer = found(result.text());
                // A coordinator always has its own reply first.
                if !slow.contains(&coordinator) && candidates.iter().all(|it| it.answer != answer) {
                    let names: Vec<_> = quorum.iter().map(|node| self.titles[node.index()].clone()).collect();
                    let reason =
                        t!("The read can get its replies from {servers}.", servers = names_in_words(&names));
                    candidates.push(Candidate::possible(
                        answer,
                        sentences(&[&reason, &self.caveat(&result).unwrap_or_default()]),
                        vec![self.schedule("read", coordinator, slow)],
                    ));
                }
            }
        }
        candidates
    }

    /// Explains why a read can return a version that never got to a write quorum, if the result has one.
    fn caveat(&self, result: &Siblings) -> Option<String> {
        let w = self.config.smallest_quorum(OpKind::Write);
        let stored: Vec<Siblings> = self.servers().map(|node| self.versions(node)).collect();
        let is_acknowledged =
            |it: &Version| self.world.monitors().acknowledged_writes(self.key).any(|dot| dot == it.dot);
        let version = result.iter().find(|version| {
            let covers = |it: &Version| it.dot == version.dot || replaces(it, version, self.config);
            let holders = stored.iter().filter(|own| own.iter().any(|it| covers(it))).count() as u64;
            holders < w && !stored.iter().flat_map(Siblings::iter).any(|it| covers(it) && is_acknowledged(it))
        })?;
        Some(t!(
            "Fewer than W = {w} replicas have {value}, so its write was never acknowledged. It isn't rolled \
             back, and R + W > N covers only acknowledged writes.",
            w,
            value = version.value
        ))
    }

    /// Whether no new version can appear, and no stored one can vanish without being replaced.
    fn is_quiet(&self) -> bool {
        let is_idle = |state: &Quorum| match state {
            Quorum::Client(client) => client.requests.outstanding().is_none(),
            Quorum::Replica(replica) => replica.open.is_empty(),
        };
        let is_empty = |message: &Message| matches!(message, Message::Hashes { .. } | Message::Ack { .. });
        (self.config.rate == 0 && self.config.keep_tombstones && self.config.persist)
            && self.world.nodes().iter().filter_map(|node| node.state.as_ref()).all(is_idle)
            && self.world.messages_in_flight().all(|(_, message)| is_empty(message))
    }

    /// Says why no read can return exactly these versions.
    fn obstacle(&self, wanted: &Siblings) -> Option<String> {
        let Config { sloppy, newest, .. } = *self.config;
        let r = self.config.smallest_quorum(OpKind::Read);
        if let Some(reason) = self.shortage(r) {
            return Some(reason);
        }
        if sloppy || !newest || !self.is_quiet() {
            return None;
        }
        let stored: Vec<Siblings> =
            self.servers().filter(|it| self.is_up(*it)).map(|it| self.versions(it)).collect();
        let versions = || stored.iter().flat_map(Siblings::iter);
        let is_in_every_quorum = |is_newer: &dyn Fn(&Version) -> bool| {
            let disks = self.running_replicas().map(|node| &self.world.nodes()[node.index()].disk);
            let behind = disks.filter(|disk| {
                !disk.store.get(self.key).is_some_and(|kept| kept.iter().any(|it| is_newer(it)))
            });
            (behind.count() as u64) < r
        };
        let overlap = || t!("With R = {r}, every read hears from a replica with a newer version.", r);
        if wanted.is_empty() {
            return (!versions().any(|it| is_tombstone(it)) && is_in_every_quorum(&|_| true)).then(overlap);
        }
        wanted.iter().find_map(|version| {
            let mut alike = versions().filter(|it| it.value == version.value).peekable();
            if alike.peek().is_none() {
                return Some(t!("No running server has {value}.", value = version.value));
            }
            alike.all(|old| is_in_every_quorum(&|new| replaces(new, old, self.config))).then(overlap)
        })
    }
}
