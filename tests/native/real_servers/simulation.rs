//! Plays a case in a lab, and asks it the questions that `tests/real-servers/observer.mjs` asks real servers.

use netsplit_engine::lab::Lab;
use netsplit_engine::scenario::text::InputFormat;
use netsplit_sim::{GlyphShape, Health, Input, MS, Micros, NodeId, Outcome, Sim, Value};
use netsplit_test_kit::inspect::field_value;
use netsplit_test_kit::replay::scripted;
use netsplit_test_kit::status::run_for;
use netsplit_test_support::runs::lab;
use std::cmp::Ordering;

/// As on the recorder's network, messages are far quicker than timeouts. The one client never retries.
const COMMON_SETTINGS: &str = "clients=1 rate=0 client_timeout=60000 delay_min=1 delay_max=3";
/// Like the recorder's timeout for ZooKeeper, this ends before any server notices a fault.
const REQUEST_TIMEOUT_MS: u64 = 40;
/// Followers get this long to apply a write: more than one heartbeat.
const REPLICATION: Micros = 100 * MS;
/// The time before each look: several election timeouts.
const QUIET: Micros = 1000 * MS;
const LOOKS_MAX: usize = 6;

/// How a lab plays a product's cases.
pub struct Model {
    pub product: &'static str,
    pub recordings: &'static str,
    pub lab: &'static str,
    pub settings: &'static str,
    /// The lab's closest setting for each of the product's settings that it lacks.
    pub translations: &'static [(&'static str, &'static str)],
    /// The line that makes n1 win the first election.
    pub head_start: &'static str,
    /// Whether a real follower passes requests on to its leader. If not, a redirect counts as a refusal.
    pub forwards_requests: bool,
}

#[derive(PartialEq)]
struct Look {
    outcome: String,
    term: Option<u64>,
}

pub struct Simulation {
    lab: &'static Lab,
    forwards_requests: bool,
    world: Box<dyn Sim>,
    /// The keys of the acknowledged writes, oldest first.
    acknowledged: Vec<String>,
    /// The term of the leader at the end of the latest step that had one.
    term: u64,
}

impl Simulation {
    /// Starts a healthy cluster that n1 leads.
    pub fn start(model: &Model, case_settings: &[&str], seed: u64) -> Self {
        let mut settings = vec![COMMON_SETTINGS, model.settings];
        for setting in case_settings {
            let translation = model.translations.iter().find(|(theirs, _)| theirs == setting);
            settings.push(translation.map_or(setting, |(_, ours)| ours));
        }
        let lab = lab(model.lab);
        let world = scripted(lab, &settings.join(" "), seed, &[(0, model.head_start)], 0).world;
        let forwards_requests = model.forwards_requests;
        let mut simulation = Simulation { lab, forwards_requests, world, acknowledged: Vec::new(), term: 0 };
        let look = simulation.look("start");
        assert!(look.outcome.contains("leader n1,"), "seed {seed} starts with: {}", look.outcome);
        simulation.term = look.term.expect("a leader has a term");
        simulation
    }

    /// Performs a step's actions and returns the settled outcome, or `None` if the lab lacks one of the actions.
    pub fn play(&mut self, actions: &str, number: usize) -> Option<String> {
        let mut replies = Vec::new();
        for action in actions.split("; ") {
            if let Some(request) = action.strip_prefix("c1 ") {
                replies.push(self.reply_to(request));
            } else {
                self.apply(action)?;
            }
        }
        let settled = self.settle(&format!("step{number}"));
        Some(if replies.is_empty() { settled } else { format!("replies {}, {settled}", replies.join(" ")) })
    }

    fn apply(&mut self, action: &str) -> Option<()> {
        let mut input = InputFormat { lab: self.lab, nodes: self.world.node_names() }.parse(action).ok()?;
        // The recorder's client reaches every server, even an isolated one.
        if let Input::Cut { sides, .. } = &mut input {
            for side in sides {
                *side = side.iter().filter(|node| !self.world.glyph(*node).is_client()).collect();
            }
        }
        self.world.apply_input(&input, None).ok()
    }

    fn reply_to(&mut self, request: &str) -> &'static str {
        let argument = |name: &str| {
            request.split(' ').find_map(|word| word.strip_prefix(name)).expect("a request has `to` and `key`")
        };
        let index = self.world.node_names().iter().position(|name| name == argument("to="));
        let server = NodeId::from(index.expect("the server exists"));
        let key = argument("key=");
        if request.starts_with("write") {
            return if self.write(server, key) { "ok" } else { "failed" };
        }
        match self.has_key(server, key) {
            Some(true) => "found",
            Some(false) => "missing",
            None => "failed",
        }
    }

    /// Sends a request to one server, and returns how it ended, or `None` if there was no reply.
    fn ask(&mut self, server: NodeId, request: &str) -> Option<Outcome> {
        let name = self.world.node_names()[server.index()].clone();
        // A restart makes the client drop its previous request and forget what it has seen.
        for action in ["kill c1", "restart c1", &format!("c1 {request} to={name}")] {
            self.apply(action).expect("the lab has a client");
        }
        for _ in 0..REQUEST_TIMEOUT_MS {
            run_for(&mut *self.world, MS);
            let operation = self.world.client_operations().iter().next_back().expect("the request has begun");
            if let Some((_, outcome)) = &operation.ended {
                return Some(outcome.clone());
            }
            let asked =
                field_value(&*self.world, operation.client, "sent to").and_then(|value| value.as_node());
            if !self.forwards_requests && asked != Some(server) {
                return None;
            }
        }
        None
    }

    fn write(&mut self, server: NodeId, key: &str) -> bool {
        let outcome = self.ask(server, &format!("write key={key} value=1"));
        let is_acknowledged = matches!(outcome, Some(Outcome::Ok(_)));
        if is_acknowledged && !self.acknowledged.iter().any(|known| known == key) {
            self.acknowledged.push(key.to_owned());
        }
        is_acknowledged
    }

    fn has_key(&mut self, server: NodeId, key: &str) -> Option<bool> {
        match self.ask(server, &format!("read key={key}"))? {
            Outcome::Ok(value) => Some(value.is_some()),
            _ => None,
        }
    }

    /// Returns the acknowledged keys that a server's reads lack, or `None` if it serves no reads.
    fn missing_keys(&mut self, server: NodeId) -> Option<Vec<String>> {
        let mut missing = Vec::new();
        for key in self.acknowledged.clone() {
            if !self.has_key(server, &key)? {
                missing.push(key);
            }
        }
        Some(missing)
    }

    /// Returns the `keys` that a server's data lacks. Its reads can lack more, if they show only what is committed.
    fn not_stored(&self, server: NodeId, keys: &[String]) -> Vec<String> {
        let Some(Value::Map(data)) = field_value(&*self.world, server, "data") else { return keys.to_vec() };
        keys.iter()
            .filter(|key| data.iter().all(|(stored, _)| stored.as_text() != Some(key)))
            .cloned()
            .collect()
    }

    fn names<'a>(&self, servers: impl IntoIterator<Item = &'a NodeId>) -> String {
        let name = |server: &NodeId| self.world.node_names()[server.index()].clone();
        list(&servers.into_iter().map(name).collect::<Vec<_>>())
    }

    /// Waits, writes `key` through every server, reads through every server, and describes the result.
    fn look(&mut self, key: &str) -> Look {
        run_for(&mut *self.world, QUIET);
        let nodes = self.world.frame().nodes;
        let running = nodes.iter().filter(|node| node.health == Health::Up && !node.glyph.is_client());
        let servers: Vec<NodeId> = running.map(|node| node.id).collect();
        let writers: Vec<NodeId> = servers.iter().copied().filter(|it| self.write(*it, key)).collect();
        run_for(&mut *self.world, REPLICATION);
        let readers: Vec<_> = servers.iter().filter_map(|it| Some((*it, self.missing_keys(*it)?))).collect();

        let is_leader = |server: &NodeId| self.world.glyph(*server).shape == GlyphShape::Crown;
        let term_of = |server: NodeId| self.world.glyph(server).epoch.map(|epoch| epoch.number);
        let leaders: Vec<NodeId> = servers.iter().copied().filter(is_leader).collect();
        let newest = leaders.iter().copied().max_by_key(|leader| term_of(*leader));
        let term = newest.and_then(term_of);
        let lost = readers.iter().find(|(server, _)| Some(*server) == newest);
        let lost = lost.map(|(leader, missing)| self.not_stored(*leader, missing));
        let is_kept = |key: &String| lost.as_ref().is_none_or(|lost| !lost.contains(key));
        let stale: Vec<_> = readers.iter().filter(|(_, missing)| missing.iter().any(is_kept)).collect();

        let mut facts = vec![format!("writes {}", self.names(&writers))];
        facts.push(format!("reads {}", self.names(readers.iter().map(|(server, _)| server))));
        if !stale.is_empty() {
            facts.push(format!("stale {}", self.names(stale.iter().map(|(server, _)| server))));
        }
        facts.push(format!("leader {}", self.names(&leaders)));
        facts.extend(term.map(|term| format!("term {}", change(self.term, term))));
        facts.extend(lost.map(|lost| format!("lost {}", list(&lost))));
        Look { outcome: facts.join(", "), term }
    }

    /// Looks until the outcome stops changing, and returns it.
    fn settle(&mut self, key: &str) -> String {
        let mut previous = self.look(key);
        for _ in 1..LOOKS_MAX {
            let look = self.look(key);
            if look == previous {
                self.term = look.term.unwrap_or(self.term);
                return look.outcome;
            }
            previous = look;
        }
        "never settles".to_owned()
    }
}

fn list(words: &[String]) -> String {
    if words.is_empty() { "none".to_owned() } else { words.join(" ") }
}

fn change(before: u64, after: u64) -> &'static str {
    match after.cmp(&before) {
        Ordering::Less => "fell",
        Ordering::Equal => "same",
        Ordering::Greater => "rose",
    }
}
