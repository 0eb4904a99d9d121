//! The state that an example can give a server, such as `given n1 term=3 log=1,1,2`.

use super::disk::{Entry, LogCommand};
use super::parameters::InitialLogsPreset;
use super::server::Role;
use super::{Config, Context, NodeKind, PropertyMonitors, Raft, Server, Timer};
use netsplit_kit::starting_values::{self, EntryId};
use netsplit_sim::{
    FieldSyntax, GivenLine, GivenState, NodeId, NodeState, Protocol, StartingState, StateField, Value,
};
use netsplit_text::msg;

pub const STARTING_STATE: StartingState<Raft> = StartingState {
    fields: |_| FIELDS,
    mistake: |given, node, config| starting_values::log_mistake(given, node, &logs(given, config)),
    writes: |given, config| starting_values::logged_writes(given, config.total_servers()),
    prepare,
    start,
    preset,
};

const SERVER: &[&str] = &["server"];
const NUMBER: FieldSyntax = FieldSyntax::Number(999_999);

const FIELDS: &[StateField] = &[
    StateField::new("term", msg!("Current term"), SERVER, NUMBER).derived(),
    StateField::new("log", msg!("Log (the term of each entry)"), SERVER, FieldSyntax::List(&NUMBER, u8::MAX)),
    StateField::new("commit", msg!("Commit index"), SERVER, NUMBER),
    StateField::new("voted", msg!("Voted for"), SERVER, FieldSyntax::Node("server")).derived(),
    StateField::new("role", msg!("Role"), SERVER, FieldSyntax::Choice(&["follower", "leader"])),
    starting_values::LOG_FIELD,
];

fn leads(given: &GivenState, node: NodeId) -> bool {
    given.get(node, "role").as_text() == Some("leader")
}

fn logs(given: &GivenState, config: &Config) -> Vec<Vec<EntryId>> {
    let log =
        |node| given.get(NodeId(node), "log").items().iter().filter_map(Value::as_number).zip(1..).collect();
    let mut logs: Vec<Vec<EntryId>> = (0..config.total_servers() as u16).map(log).collect();
    starting_values::fill_empty_logs(given, &mut logs[..config.servers as usize]);
    logs
}

fn prepare(given: &GivenState, nodes: &mut [NodeState<Raft>], _: &mut PropertyMonitors, config: &Config) {
    let first = |count: u64| (0..count as u16).map(NodeId);
    let logs = logs(given, config);
    let mut newest = 0;
    for node in first(config.total_servers()) {
        let disk = &mut nodes[node.index()].disk;
        for &(term, index) in &logs[node.index()] {
            let mut op = starting_values::logged_op(given, &logs, (term, index));
            // A preset is our own example, whose entries clients can read.
            op.is_placeholder &= config.preset == InitialLogsPreset::Empty;
            disk.append(Entry { term, command: LogCommand::Op { origin: None, op } });
            newest = newest.max(term);
        }
        disk.current_term = given.get(node, "term").as_number().unwrap_or(disk.log.last_term());
        disk.voted_for = given.get(node, "voted").as_node();
        newest = newest.max(disk.current_term).max(leads(given, node).into());
    }

    let mut oldest = newest;
    for node in first(config.servers) {
        let term = given.get(node, "term").as_number().unwrap_or(newest);
        nodes[node.index()].disk.current_term = term;
        oldest = oldest.min(term);
    }

    // If a term has had a leader, its votes must be spent, or a server that lags could win that term again.
    for node in first(config.servers) {
        let disk = |node: NodeId| &nodes[node.index()].disk;
        let term = disk(node).current_term;
        let leader = [node]
            .into_iter()
            .chain(first(config.servers))
            .find(|it| leads(given, *it) && disk(*it).current_term == term);
        let has_entry = |it: &NodeId| {
            term > oldest
                && disk(*it).current_term >= term
                && disk(*it).log.from(1).any(|entry| entry.term == term)
        };
        let vote = disk(node).voted_for.or(leader).or(first(config.servers).find(has_entry));
        nodes[node.index()].disk.voted_for = vote;
    }
}

fn start(kind: NodeKind, given: &GivenState, cx: &mut Context) -> Raft {
    // In old links, a preset's terms are forgotten at the very first boot if they aren't kept on disk.
    if kind == NodeKind::Client || !cx.config.persist && cx.config.preset != InitialLogsPreset::Empty {
        return Raft::start(kind, cx);
    }
    let mut server = Server::boot(cx);
    if let Some(index) = given.get(cx.me, "commit").as_number() {
        server.commit_index = index;
        server.apply_committed(cx);
    }
    if leads(given, cx.me) {
        server.take_leader_role(cx);
        if let Role::Leader(leader) = &mut server.role {
            leader.owes_noop = cx.config.noop && cx.disk.log.last_term() < cx.disk.current_term;
        }
        cx.set_timer(Timer::Heartbeat, cx.config.heartbeat);
    }
    Raft::Server(server)
}

impl Server {
    /// Returns whether a given leader should now append its no-op, without which it can't serve reads or change the
    /// members. It waits for its first heartbeat, so that the run starts with the very logs that were given.
    pub(super) fn take_owed_noop(&mut self, cx: &Context) -> bool {
        let Role::Leader(leader) = &mut self.role else { return false };
        std::mem::take(&mut leader.owes_noop) && cx.disk.log.last_term() < cx.disk.current_term
    }
}

/// The logs of Figure 7: first that of the leader of term 8, then those of followers (a) to (f).
const FIGURE_7: [&str; 7] = [
    "1,1,1,4,4,5,5,6,6,6",
    "1,1,1,4,4,5,5,6,6",
    "1,1,1,4",
    "1,1,1,4,4,5,5,6,6,6,6",
    "1,1,1,4,4,5,5,6,6,6,7,7",
    "1,1,1,4,4,4,4",
    "1,1,1,2,2,2,3,3,3,3,3",
];

/// The logs of Figure 8, between (b) and (c). S3, S4 and S5 have elected S5 in term 3.
const FIGURE_8: [&str; 5] = ["1,2", "1,2", "1", "1", "1,3"];

fn preset(config: &Config) -> Vec<GivenLine> {
    let mut lines = Vec::new();
    for place in 0..config.servers as usize {
        let (term, log) = match config.preset {
            InitialLogsPreset::Empty => break,
            InitialLogsPreset::Figure7 => (7, FIGURE_7.get(place).unwrap_or(&"")),
            InitialLogsPreset::Figure8 => (3, FIGURE_8.get(place).unwrap_or(&"1")),
        };
        let voted = if term == 3 && place >= 2 && config.servers >= 5 { "n5" } else { "" };
        lines.push(GivenLine::new(&format!("n{} term={term} log={log} voted={voted}", place + 1)));
    }
    lines
}
