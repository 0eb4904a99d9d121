//! Tracks each server's state through the log, and checks Raft's safety properties as far as the log allows
//! (Ongaro and Ousterhout, *In Search of an Understandable Consensus Algorithm*, 2014, Figures 2 and 3).

use super::causes::Causes;
use super::facts::{Fact, Fault, Role};
use super::runner::Report;
use crate::builder::{Builder, printable};
use crate::{Check, CheckStatus, Finding, Format, NodeState, Run};
use netsplit_sim::{Epoch, Glyph, GlyphShape, Health, Tone, label};
use netsplit_text::{msg, t, tn};
use std::collections::{BTreeMap, BTreeSet};

pub const TWO_LEADERS: &str = "two-leaders";
pub const TWO_VOTES: &str = "two-votes";
pub const COMMIT_GOES_BACK: &str = "commit-goes-back";
pub const DIFFERENT_COMMANDS: &str = "different-commands";

#[derive(Default)]
struct Server {
    role: Option<Role>,
    /// The term in which the server last changed its role or voted since it started.
    term: Option<u64>,
    /// The event at which the server last changed its commit index since it started.
    committed_at: Option<u32>,
}

#[derive(Default)]
pub struct Monitor {
    servers: BTreeMap<u16, Server>,
    /// For each term, the event at which its leader was elected.
    leaders: BTreeMap<u64, u32>,
    /// The votes cast, keyed by voter and term. Each value holds the candidate and the event.
    votes: BTreeMap<(u16, u64), (String, u32)>,
    /// The first command applied at each index, with the event that applied it.
    applied: BTreeMap<u64, (String, u32)>,
    /// The pairs of servers known to have diverged. Each pair is reported only once, because one difference
    /// shifts all later commands.
    diverged: BTreeSet<(u16, u16)>,
    causes: Causes,
    commit_lines: u64,
    apply_lines: u64,
    /// The latest event at which a running server's term went down or a test ended. A new cluster might have started there.
    new_cluster: Option<u32>,
    /// For each kind of finding, the first reason why its check can't be decided.
    doubts: BTreeMap<&'static str, String>,
}

impl Monitor {
    /// Processes what a server says about itself.
    pub fn observe(&mut self, builder: &mut Builder, event: u32, fact: &Fact) {
        let lane = builder.run.event(event).lane;
        let state = builder.state(lane);
        if let Some((role, epoch)) = self.servers.entry(lane).or_default().role.zip(state.glyph.epoch) {
            self.causes.observe(lane, event, role, epoch.number, fact);
        }
        match *fact {
            Fact::Term(term) => self.enter_term(builder, event, term),
            Fact::TermZero => self.note_term(lane, event, 0),
            Fact::Became { role, term } => self.became(builder, event, role, term),
            Fact::Voted { ref candidate, term } => {
                self.enter_term(builder, event, term);
                self.note_term(lane, event, term);
                self.voted(builder, event, candidate, term);
            }
            Fact::CommitIndex { before, now } => {
                self.committed(builder, event, before, now);
                builder.set_state(lane, event, NodeState { commit: Some(now), ..state });
            }
            Fact::Applied { index, command } => self.applied(builder, event, index, command),
            Fact::Fault(fault) => self.fault(builder, event, lane, fault),
            _ => {}
        }
    }

    pub fn end_test(&mut self, event: u32) {
        self.new_cluster = Some(event);
    }

    fn note_term(&mut self, lane: u16, event: u32, term: u64) {
        if self.servers.entry(lane).or_default().term.replace(term) > Some(term) {
            self.new_cluster = Some(event);
        }
    }

    pub fn fault(&mut self, builder: &mut Builder, event: u32, lane: u16, fault: Fault) {
        let mut state = builder.state(lane);
        match fault {
            Fault::Crash | Fault::Restart => {
                self.servers.insert(lane, Server { role: Some(Role::Follower), ..Server::default() });
                state.health = if fault == Fault::Crash { Health::Crashed } else { Health::Up };
                state.glyph = glyph(Some(Role::Follower), state.glyph.epoch.map(|epoch| epoch.number));
                state.commit = None;
            }
            Fault::Disconnect | Fault::Reconnect => state.is_disconnected = fault == Fault::Disconnect,
        }
        builder.set_state(lane, event, state);
    }

    /// A role lasts for one term, so a leader or candidate has an unknown role in a later term until it prints one.
    fn enter_term(&mut self, builder: &mut Builder, event: u32, term: u64) {
        let lane = builder.run.event(event).lane;
        let state = builder.state(lane);
        let server = self.servers.entry(lane).or_default();
        if state.glyph.epoch.is_some_and(|epoch| epoch.number < term) {
            server.role = server.role.filter(|role| *role == Role::Follower);
        }
        builder.set_state(lane, event, NodeState { glyph: glyph(server.role, Some(term)), ..state });
    }

    fn became(&mut self, builder: &mut Builder, event: u32, role: Role, term: Option<u64>) {
        let lane = builder.run.event(event).lane;
        if let Some(term) = term {
            self.note_term(lane, event, term);
        }
        self.servers.entry(lane).or_default().role = Some(role);
        let state = NodeState { glyph: glyph(Some(role), term), health: Health::Up, ..builder.state(lane) };
        builder.set_state(lane, event, state);
        match (role, term) {
            (Role::Leader, Some(term)) => self.elected(builder, event, term),
            (Role::Leader, None) => {
                let line = builder.run.event(event).line;
                let doubt =
                    || t!("Line {line} doesn't say in which term the server became the leader.", line);
                self.doubts.entry(TWO_LEADERS).or_insert_with(doubt);
            }
            _ => {}
        }
    }

    fn elected(&mut self, builder: &mut Builder, event: u32, term: u64) {
        let earlier = self.leaders.insert(term, event).unwrap_or(event);
        let [first, second] = [earlier, event].map(|event| node(builder, event));
        if first != second {
            let message = t!("Two leaders in term {term}: {first} and {second}.", term, first, second);
            let hint = t!(
                "This usually means that a server voted twice, perhaps because it didn't persist votedFor \
                before replying. A candidate might also have counted a vote from an earlier term, or \
                counted the same vote twice (Raft paper, §5.2)."
            );
            let cause = [event, earlier]
                .into_iter()
                .find_map(|won| self.causes.of_election(builder, builder.run.event(won).lane, term));
            let finding = Finding { cause, ..Finding::new(TWO_LEADERS, vec![earlier, event], message, hint) };
            self.report(builder, finding);
        }
    }

    fn voted(&mut self, builder: &mut Builder, event: u32, candidate: &str, term: u64) {
        let voter = builder.run.event(event).lane;
        if let Some((other, earlier)) = self.votes.insert((voter, term), (candidate.to_owned(), event))
            && other != candidate
        {
            let node = node(builder, event);
            let [first, second] = [other.as_str(), candidate].map(|name| printable(name, 40));
            let message = t!(
                "{node} votes twice in term {term}: for {first}, then for {second}.",
                node,
                term,
                first,
                second
            );
            let hint = t!(
                "Did the server lose votedFor between these two lines? It must persist votedFor, and reset it \
                    only when it sees a higher term (Raft paper, Figure 2)."
            );
            self.report(builder, Finding::new(TWO_VOTES, vec![earlier, event], message, hint));
        }
    }

    fn committed(&mut self, builder: &mut Builder, event: u32, before: u64, now: u64) {
        self.commit_lines += 1;
        let lane = builder.run.event(event).lane;
        let earlier = self.servers.entry(lane).or_default().committed_at.replace(event);
        if now < before {
            let node = node(builder, event);
            let message =
                t!("The commit index of {node} goes back from {before} to {now}.", node, before, now);
            let hint =
                t!("This is fine if the server restarted without logging it. If it didn't restart, a stale \
                AppendEntries probably lowered commitIndex, which must only ever increase (Raft paper, \
                Figure 2).");
            let events = earlier.into_iter().chain([event]).collect();
            builder.report(Finding::new(COMMIT_GOES_BACK, events, message, hint));
        } else if let Some(earlier) = earlier.filter(|_| Some(before) < builder.state(lane).commit) {
            let doubt = t!(
                "A commit index can decrease when a server restarts. Print a line like “S0 restarted” whenever a server starts."
            );
            self.doubts
                .entry(COMMIT_GOES_BACK)
                .or_insert_with(|| question(&builder.run, earlier, event, doubt));
        }
    }

    fn applied(&mut self, builder: &mut Builder, event: u32, index: u64, command: &str) {
        self.apply_lines += 1;
        let (stored, earlier) = self.applied.entry(index).or_insert_with(|| (command.to_owned(), event));
        let pair = (builder.run.event(*earlier).lane, builder.run.event(event).lane);
        if stored == command || !self.diverged.insert(pair) {
            return;
        }
        let [first, second] = [*earlier, event].map(|event| node(builder, event));
        let [one, other] = [stored.as_str(), command].map(|command| printable(command, 40));
        let message = t!(
            "Different commands at index {index}: {first} applies {one}, but {second} applies {other}.",
            index,
            first,
            one,
            second,
            other
        );
        let hint = t!(
            "Find where the committed entry was lost. Did a delayed AppendEntries truncate a log without \
             a conflict (Raft paper, Figure 2)? Did a leader commit an earlier term's entry by counting \
             replicas (§5.4.2), or win with an outdated log (§5.4.1)? Did a follower commit beyond what \
             the leader had sent?"
        );
        let cause = self.causes.of_lost_entry(builder, index);
        let finding =
            Finding { cause, ..Finding::new(DIFFERENT_COMMANDS, vec![*earlier, event], message, hint) };
        self.report(builder, finding);
    }

    /// Reports a conflict between two lines, unless a new cluster might have started between them.
    fn report(&mut self, builder: &mut Builder, finding: Finding) {
        let first = finding.events[0];
        if self.new_cluster > Some(first) {
            let doubt = t!("They might belong to different tests or different Raft groups.");
            self.doubts
                .entry(finding.kind)
                .or_insert_with(|| question(&builder.run, first, finding.at, doubt));
        } else {
            builder.report(finding);
        }
    }

    /// Returns the result of each check that the format allows.
    pub fn checks(&self, run: &Run, format: Format, reports: &[(Report, u32)]) -> Vec<Check> {
        let is_library = matches!(format, Format::Etcd | Format::Hashicorp);
        let check = |kind: &str, name: &str, basis: Option<String>, example: &str| {
            let is_reported = run.findings.iter().any(|finding| finding.kind == kind);
            let (status, detail) = match (testers_result(run, reports, kind), self.doubts.get(kind), basis) {
                (Some(result), ..) if result.0 == CheckStatus::Violated || !is_reported => result,
                (.., basis) if is_reported => (CheckStatus::Violated, basis.unwrap_or_default()),
                (_, Some(doubt), _) => (CheckStatus::Unknown, doubt.clone()),
                (.., Some(basis)) => (
                    CheckStatus::Unproven,
                    t!("No violation in the lines that were understood. {basis}", basis),
                ),
                _ if is_library => {
                    (CheckStatus::Unknown, t!("No server in this log becomes the leader.").to_owned())
                }
                _ => (
                    CheckStatus::Unknown,
                    t!("Your log doesn't say enough for this check. Print lines like “{example}”.", example),
                ),
            };
            Check { name: name.to_owned(), status, detail }
        };
        let terms = self.leaders.len() as u64;
        let basis = (terms > 0).then(|| tn!(terms, "{n} term with a leader.", "{n} terms with a leader."));
        let mut checks = vec![check(TWO_LEADERS, t!("One leader per term"), basis, "S0 became leader in T3")];
        if !is_library {
            checks.extend([
                check(
                    COMMIT_GOES_BACK,
                    t!("Commit index never decreases"),
                    lines(self.commit_lines),
                    "S0 commitIndex 4 -> 5",
                ),
                check(
                    DIFFERENT_COMMANDS,
                    t!("Same command at each index"),
                    lines(self.apply_lines),
                    "S0 applied index=5 command=101",
                ),
            ]);
        }
        if self.doubts.contains_key(TWO_VOTES) {
            checks.push(check(TWO_VOTES, t!("One vote per term"), None, ""));
        }
        checks
    }
}

/// Returns a check's status and detail according to the tester, if one of its failures concerns that check.
fn testers_result(run: &Run, reports: &[(Report, u32)], kind: &str) -> Option<(CheckStatus, String)> {
    let relevant = reports.iter().filter(|(report, _)| report.kind == kind);
    let (report, event) = relevant.min_by_key(|(report, _)| !report.is_violation)?;
    let event = run.event(*event);
    let line = event.line;
    let said = printable(event.text.trim(), 200);
    Some(if report.is_violation {
        (CheckStatus::Violated, t!("The tester reports a violation on line {line}: “{said}”.", line, said))
    } else {
        (
            CheckStatus::Unknown,
            t!("The tester reports a related failure on line {line}: “{said}”.", line, said),
        )
    })
}

/// Asks the reader to look at an apparent violation that the log doesn't prove.
fn question(run: &Run, earlier: u32, later: u32, doubt: &str) -> String {
    let [first, last] = [earlier, later].map(|event| run.event(event).line);
    format!("{} {doubt}", t!("Do lines {first} and {last} show a violation?", first, last))
}

fn lines(count: u64) -> Option<String> {
    (count > 0).then(|| tn!(count, "Checked on {n} line.", "Checked on {n} lines."))
}

fn node(builder: &Builder, event: u32) -> &str {
    builder.run.lane(builder.run.event(event).lane)
}

fn glyph(role: Option<Role>, term: Option<u64>) -> Glyph {
    let (role, shape, tone) = match role {
        None => (NodeState::UNKNOWN_ROLE, GlyphShape::Plain, Tone::Follow),
        Some(Role::Follower) => (label!("follower"), GlyphShape::Plain, Tone::Follow),
        Some(Role::Candidate) => (label!("candidate"), GlyphShape::Hand, Tone::Candidate),
        Some(Role::Leader) => (label!("leader"), GlyphShape::Crown, Tone::Lead),
    };
    Glyph { role, shape, tone, epoch: term.map(|number| Epoch { word: msg!("term"), mark: "T", number }) }
}
