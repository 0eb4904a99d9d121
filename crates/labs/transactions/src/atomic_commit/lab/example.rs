//! People's own examples: whether a transaction can commit, abort or block.

use crate::atomic_commit::given::{IN_DOUBT, KEY, Progress, WORDS};
use crate::atomic_commit::{Body, Commit, Config, Decision, Disk, Event, Phase, Stage, State, Tx, param};
use netsplit_kit::lab::{Candidate, ExampleCode, Question, Schedule};
use netsplit_kit::quorum::Tally;
use netsplit_kit::script::{kill, restart, run_command};
use netsplit_sim::{Cut, Health, Input, Micros, NodeId, NodeState, Sim, Value, World};
use netsplit_text::t;

/// A gap between messages would leave all but the first request unsent while the run is paused or played by hand.
pub static CODE: ExampleCode = ExampleCode {
    state,
    objections,
    questions,
    blank: &[param::accounts.off(), param::send_gap.ms(0), param::rate.per_second(0)],
};

/// The transaction that an instant is about: one that is undecided, or else the newest.
struct Transaction<'a> {
    world: &'a World<Commit>,
    config: &'a Config,
    tx: Tx,
    banks: Tally,
    titles: Vec<String>,
}

fn progress_after(event: Event) -> Option<Progress> {
    Some(match event {
        Event::Start(_) => Progress::Wait,
        Event::Yes(_) => Progress::Ready,
        Event::Ready(Decision::Commit) => Progress::PreCommit,
        Event::Ready(Decision::Abort) => Progress::PreAbort,
        Event::Decided(Decision::Commit) | Event::End => Progress::Commit,
        Event::Decided(Decision::Abort) => Progress::Abort,
        Event::Acceptor(_) => return None,
    })
}

fn logged(disk: &Disk, tx: Tx) -> Option<Progress> {
    progress_after(disk.latest(tx)?)
}

impl<'a> Transaction<'a> {
    fn of(sim: &'a dyn Sim) -> Option<Self> {
        let world = sim.downcast::<Commit>();
        let disks = || world.nodes().iter().map(|node| &node.disk);
        let open = disks().rev().find_map(|disk| Some(disk.open().first()?.0));
        let mut newest =
            (0..).zip(disks()).map(|(id, disk)| Tx { coordinator: NodeId(id), number: disk.begun });
        let tx = open.or_else(|| newest.find(|tx| tx.number > 0))?;
        let banks = world.monitors().transfer(tx)?.participants();
        Some(Transaction { world, config: world.config(), tx, banks, titles: sim.node_titles() })
    }

    fn title(&self, node: NodeId) -> &str {
        &self.titles[node.index()]
    }

    /// Returns the progress that would survive a crash.
    fn durable(&self, node: NodeId) -> Option<Progress> {
        let log = &self.world.nodes()[node.index()].disk.log;
        let forced = log.iter().rev().skip((log.len() - log.forced()) as usize);
        forced.filter(|record| record.tx == self.tx).find_map(|record| progress_after(record.event))
    }

    /// Returns the phase that a running coordinator is in.
    fn phase(&self, node: NodeId) -> Option<&Phase> {
        let Some(Commit::Coordinator(coordinator)) = &self.world.nodes()[node.index()].state else {
            return None;
        };
        coordinator.active.iter().find(|run| run.tx == self.tx).map(|run| &run.phase)
    }

    fn progress(&self, node: NodeId) -> Progress {
        let slot = &self.world.nodes()[node.index()];
        let part = match &slot.state {
            Some(Commit::Participant(bank)) => bank.parts.iter().find(|part| part.tx == self.tx),
            _ => None,
        };
        let on_disk = if slot.state.is_some() { logged(&slot.disk, self.tx) } else { self.durable(node) };
        match (part, self.phase(node)) {
            (Some(part), _) if part.stage == Stage::Committable => Progress::PreCommit,
            (Some(part), _) if self.config.is_three_phase() && !part.operational => Progress::Recovered,
            (_, Some(Phase::PreCommitting { .. })) => Progress::PreCommit,
            (_, Some(Phase::Asking { .. })) => Progress::Recovered,
            _ if self.banks.contains(node) => on_disk.unwrap_or(Progress::Init),
            // A coordinator without a record presumes an abort.
            _ if node == self.tx.coordinator && !self.config.replicated => on_disk.unwrap_or(Progress::Abort),
            _ => on_disk.unwrap_or(Progress::Uninvolved),
        }
    }

    fn first(&self, nodes: Tally, wanted: &[Progress]) -> Option<&str> {
        nodes.iter().find(|node| wanted.contains(&self.progress(*node))).map(|node| self.title(node))
    }

    fn all(&self) -> Tally {
        self.banks.union(Tally::first(self.config.coordinators))
    }
}

fn state(world: &dyn Sim, node: NodeId) -> Vec<(&'static str, Value)> {
    let is_shown = |it: &Transaction| {
        !it.config.replicated && (node == it.tx.coordinator || u64::from(node.0) >= it.config.coordinators)
    };
    let progress = Transaction::of(world).filter(is_shown).map(|it| it.progress(node));
    let words = WORDS.into_iter().filter(|(meaning, _)| Some(*meaning) == progress);
    words.map(|(_, word)| (KEY, word.into())).collect()
}

fn objections(world: &dyn Sim) -> Vec<String> {
    let has_rules = |it: &Transaction| it.config.force_vote && it.config.force_decision && it.config.all_yes;
    let Some(it) = Transaction::of(world).filter(has_rules) else { return Vec::new() };
    let config = it.config;
    let past_votes = [Progress::PreCommit, Progress::Commit];
    let mut objections = Vec::new();
    if let Some((node, bank)) = it.first(it.all(), &past_votes).zip(it.first(it.banks, &[Progress::Init])) {
        objections.push(t!("{node} knows that every vote was Yes, but {bank} hasn't voted", node, bank));
    }
    // Three-phase commit doesn't log its PRE-COMMIT, so a crashed coordinator might have sent one.
    let coordinator = it.tx.coordinator;
    let is_waiting = it.progress(coordinator) == Progress::Wait
        && (!config.is_three_phase() || it.phase(coordinator).is_some());
    if let Some(bank) = it.first(it.banks, &past_votes).filter(|_| is_waiting && !config.replicated) {
        objections.push(t!(
            "{bank} knows that every vote was Yes, but the coordinator is still waiting for votes",
            bank
        ));
    }
    // Without quorums, a partition can make three-phase commit decide both ways.
    let is_atomic =
        config.wait_in_doubt && config.decide_once && config.precommit && !config.trusts_timeouts();
    let split = it.first(it.all(), &[Progress::Commit]).zip(it.first(it.all(), &[Progress::Abort]));
    if let Some((node, other)) = split.filter(|_| is_atomic) {
        objections.push(t!("{node} has committed, but {other} has aborted", node, other));
    }
    objections
}

fn questions(world: &dyn Sim) -> Vec<Question> {
    let Some(it) = Transaction::of(world) else {
        let config = world.downcast::<Commit>().config();
        let banks = &world.node_names()[config.coordinators as usize..];
        let to = banks[1..].join(",");
        let begin = if config.accounts {
            run_command(NodeId(0), "transfer", &[("from", &banks[0]), ("to", &to), ("amount", "10")])
        } else {
            run_command(NodeId(0), "begin", &[])
        };
        let text = t!("If a transaction among all participants begins now, how can it end?").to_owned();
        return Vec::from_iter(question(world, "decision", text, Some(begin), false));
    };
    let tx = it.tx;
    let frame = world.frame();
    let is_up = |node: NodeId| frame.nodes[node.index()].health == Health::Up;
    let mut questions = vec![question(
        world,
        "decision",
        t!("How can {tx} end for the participants that are running?", tx),
        None,
        false,
    )];
    if is_up(tx.coordinator) {
        let text =
            t!("If {coordinator} crashes now, how can {tx} end?", coordinator = it.title(tx.coordinator), tx);
        questions.push(question(
            world,
            "decision without the coordinator",
            text,
            Some(kill(tx.coordinator)),
            false,
        ));
    }
    if !frame.cuts.is_empty() || !it.all().iter().all(is_up) {
        let text = t!("If the failures are repaired sooner or later, how can {tx} end?", tx);
        questions.push(question(world, "decision after recovery", text, None, true));
    }
    questions.into_iter().flatten().collect()
}

/// A transaction's prospects, once a question's premise has been applied.
struct Outlook<'a> {
    now: Transaction<'a>,
    /// The processes that are running, or can come back.
    active: Tally,
    /// The partitions that last.
    cuts: Vec<Cut>,
    /// The inputs that end the faults in force, if the question allows that.
    repairs: Vec<Input>,
    /// Enough time without new faults for every bank to decide that ever will.
    patience: Micros,
}

fn question(
    before: &dyn Sim,
    id: &str,
    text: String,
    premise: Option<Input>,
    allows_repairs: bool,
) -> Option<Question> {
    let mut world = before.fork();
    if let Some(input) = &premise {
        world.apply_input(input, None).ok()?;
    }
    let outlook = Outlook::of(&*world, allows_repairs)?;
    let Outlook { active, patience, now: Transaction { tx, config, banks, .. }, .. } = outlook;
    let is_stuck = outlook.is_stuck();
    // The search ends its own faults half-way to the horizon, and a bank in doubt asks once per decision timeout.
    let horizon = 2 * (patience + config.decision_timeout);
    let deadline = world.when().at + horizon - config.decision_timeout;
    let answer = move |world: &dyn Sim| {
        let nodes = world.downcast::<Commit>().nodes();
        let has = |among: Tally, it: Progress| {
            among.iter().any(|node| logged(&nodes[node.index()].disk, tx) == Some(it))
        };
        let all = Tally::first(nodes.len() as u64);
        if has(all, Progress::Commit) && has(all, Progress::Abort) {
            return Some(t!("split decision").into());
        }
        let decisions = [(Progress::Commit, t!("commit")), (Progress::Abort, t!("abort"))];
        let decision =
            |among| decisions.iter().find(|(progress, _)| has(among, *progress)).map(|(_, word)| *word);
        if !IN_DOUBT.iter().any(|it| has(active, *it)) {
            return decision(active).map(Value::from);
        }
        let has_asked_in_vain = |node: &NodeState<Commit>| match &node.state {
            Some(Commit::Participant(bank)) => bank.parts.iter().any(|it| it.tx == tx && it.is_blocked),
            _ => false,
        };
        let is_late = !allows_repairs && world.when().at >= deadline;
        (is_late || (is_stuck && nodes.iter().any(has_asked_in_vain))).then(|| {
            match decision(active.among(banks)) {
                Some(decision) => t!("{decision}, but a participant is blocked", decision).into(),
                None => t!("blocked").into(),
            }
        })
    };
    Some(Question {
        id: id.to_owned(),
        text,
        premise: Vec::from_iter(premise),
        allows_repairs,
        candidates: outlook.candidates(),
        answer: Box::new(answer),
        horizon,
    })
}

impl<'a> Outlook<'a> {
    fn of(world: &'a dyn Sim, allows_repairs: bool) -> Option<Self> {
        let now = Transaction::of(world)?;
        let config = now.config;
        let rounds = if config.replicated { 2 * (config.coordinators + 1) } else { config.participants + 1 };
        let round = config.decision_timeout + config.round_trip(world.network_config().delay_max);
        let patience = config.vote_timeout.max(config.lock_timeout) + rounds * round + 2 * config.ack_timeout;
        let frame = world.frame();
        let down = now.all().iter().filter(|node| frame.nodes[node.index()].health != Health::Up);
        let down = down.fold(Tally::default(), Tally::with);
        if !allows_repairs {
            return Some(Outlook {
                active: now.all().except(down),
                cuts: frame.cuts,
                repairs: Vec::new(),
                patience,
                now,
            });
        }
        let repairs =
            down.iter().flat_map(|node| [Input::Resume(node), restart(node)]).chain([Input::HealAll]);
        Some(Outlook { active: now.all(), cuts: Vec::new(), repairs: repairs.collect(), patience, now })
    }

    fn is_in_flight(&self, is_wanted: impl Fn(NodeId, Body) -> bool) -> bool {
        self.now
            .world
            .messages_in_flight()
            .any(|(id, message)| message.tx == self.now.tx && is_wanted(id.from, message.body))
    }

    /// Whether two-phase commit is blocked for good: the running banks are uncertain and hear only each other.
    fn is_stuck(&self) -> bool {
        let now = &self.now;
        let coordinator = now.tx.coordinator;
        let banks = now.banks.among(self.active);
        let is_helpless = |bank| {
            let is_cut_off = !self.active.contains(coordinator)
                || self.cuts.iter().any(|cut| cut.blocks(coordinator, bank));
            is_cut_off && now.progress(bank) == Progress::Ready && now.durable(bank) == Some(Progress::Ready)
        };
        (!now.config.is_three_phase() && !now.config.replicated && now.config.wait_in_doubt)
            && banks.count() > 0
            && banks.iter().all(is_helpless)
            && !self.is_in_flight(|_, body| matches!(body, Body::Decision(_)))
    }

    /// Whether a process knows, or can still learn, that every vote was Yes. If in doubt, this says that one can.
    fn can_learn_of_all_yes(&self) -> bool {
        let now = &self.now;
        let knows = |node: NodeId| {
            let slot = &now.world.nodes()[node.index()];
            let is_busy = match &slot.state {
                Some(Commit::Coordinator(it)) => {
                    it.outbox.backlog() > 0 && now.progress(node) == Progress::Recovered && now.config.quorum
                }
                Some(Commit::Participant(it)) => {
                    it.parts.iter().filter_map(|part| part.leading).any(|it| it.committable.count() > 0)
                }
                None => false,
            };
            is_busy
                || now.progress(node) == Progress::PreCommit
                || logged(&slot.disk, now.tx) == Some(Progress::Commit)
        };
        let can_count = |yes: Tally| {
            let mut silent = now.banks.except(self.active).except(yes).iter();
            !now.config.all_yes
                || silent.all(|bank| self.is_in_flight(|from, body| from == bank && body == Body::Vote(true)))
        };
        let coordinator = Some(now.tx.coordinator).filter(|it| self.active.contains(*it));
        now.config.replicated
            || self.active.iter().any(knows)
            || matches!(coordinator.and_then(|it| now.phase(it)), Some(Phase::Voting { yes }) if can_count(*yes))
            || self.is_in_flight(|_, body| {
                matches!(
                    body,
                    Body::PreCommit
                        | Body::Ack
                        | Body::Decision(Decision::Commit)
                        | Body::State(State::Committable | State::Committed)
                )
            })
    }

    /// Returns a process that has made this decision for good.
    fn decided(&self, decision: Progress) -> Option<&str> {
        let now = &self.now;
        let node =
            now.all().iter().find(|node| now.config.decide_once && now.durable(*node) == Some(decision))?;
        Some(now.title(node))
    }

    fn repaired_at(&self, at: Micros) -> Schedule {
        self.repairs.iter().map(|input| (at, input.clone())).collect()
    }

    fn commit(&self) -> Candidate {
        let now = &self.now;
        if let Some(node) = self.decided(Progress::Abort) {
            return Candidate::impossible(
                t!("commit"),
                t!("{node} has aborted, and a decision is final.", node),
            );
        }
        if !self.can_learn_of_all_yes() {
            return Candidate::impossible(
                t!("commit"),
                t!("No process can still collect a Yes from every participant."),
            );
        }
        let reason = if let Some(node) = now.first(self.active, &[Progress::Commit]) {
            t!("{node} has committed, and the other processes adopt its decision.", node)
        } else if let Some(node) = now.first(self.active, &[Progress::PreCommit]) {
            t!("{node} has reached PRE-COMMIT, so every vote was Yes.", node)
        } else {
            t!("Every participant's Yes arrives in time.").to_owned()
        };
        Candidate::possible(t!("commit"), reason, vec![self.repaired_at(0), self.repaired_at(self.patience)])
    }

    fn abort(&self) -> Candidate {
        let now = &self.now;
        if let Some(node) = self.decided(Progress::Commit) {
            return Candidate::impossible(
                t!("abort"),
                t!("{node} has committed, and a decision is final.", node),
            );
        }
        let reason = if let Some(node) = now.first(self.active, &[Progress::Abort]) {
            t!("{node} has aborted, and the other processes adopt its decision.", node)
        } else if let Some(node) = self.decided(Progress::Abort) {
            t!("{node} has aborted, and a decision is final.", node)
        } else if let Some(bank) = now.first(self.active, &[Progress::Init]) {
            t!("{bank} hasn't voted, so the transaction can still abort.", bank)
        } else if let Some(node) = now.first(self.active, &[Progress::PreCommit]) {
            t!("Only if {node} fails or is cut off too: the others then decide without its PRE-COMMIT.", node)
        } else if now.config.is_three_phase() {
            t!("No process that takes part in the decision has a PRE-COMMIT.").to_owned()
        } else {
            t!("A coordinator aborts if it times out or restarts before it has logged a decision.").to_owned()
        };

        // The processes that would commit are down until the others have decided, or just long enough to forget.
        let is_hopeful = |node: &NodeId| matches!(now.progress(*node), Progress::Wait | Progress::PreCommit);
        let hopeful: Vec<NodeId> = self.active.iter().filter(is_hopeful).collect();
        let outage = |length| {
            let crashes = hopeful.iter().map(|node| (0, kill(*node)));
            let restarts = hopeful.iter().map(|node| (length, restart(*node)));
            crashes.chain(restarts).chain(self.repaired_at(length)).collect::<Schedule>()
        };
        let schedules = vec![self.repaired_at(0), outage(now.config.vote_timeout / 3), outage(self.patience)];
        Candidate::possible(t!("abort"), reason, schedules)
    }

    fn candidates(&self) -> Vec<Candidate> {
        let config = self.now.config;
        if self.is_stuck() {
            let reason = t!(
                "Every running participant has voted Yes, and can't hear from any process that knows the decision."
            );
            let impossible = |answer: &str| {
                Candidate::impossible(answer, t!("A participant that has voted Yes must not decide alone."))
            };
            return vec![
                impossible(t!("commit")),
                impossible(t!("abort")),
                Candidate::possible(t!("blocked"), reason, Vec::new()),
            ];
        }
        let mut candidates = vec![self.commit(), self.abort()];
        if self.active != self.now.all() || !self.cuts.is_empty() {
            let reason = if config.trusts_timeouts() && config.elect {
                t!("Only if a participant crashes and restarts in doubt: it then takes no part \
                     in the termination protocol.")
            } else {
                t!("A participant that has voted Yes can't reach enough processes to get a decision.")
            };
            candidates.push(Candidate::possible(t!("blocked"), reason, Vec::new()));
        }
        if config.trusts_timeouts() && !self.cuts.is_empty() {
            let reason =
                t!("Each side of the partition assumes that the other has crashed, and decides alone.");
            candidates.push(Candidate::possible(t!("split decision"), reason, Vec::new()));
        }
        candidates
    }
}
