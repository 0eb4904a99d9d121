//! People's own rings: which route a lookup takes, and what a finger table holds.

mod repair;

use super::live::looks_up;
use super::numbers::number;
use crate::chord::given::stable_disk;
use crate::chord::properties::owner;
use crate::chord::ring::BITS;
use crate::chord::{Chord, Config, Disk, Peer, Progress, param};
use netsplit_kit::lab::{Candidate, ExampleCode, Question};
use netsplit_kit::script::set;
use netsplit_sim::{Health, Input, Micros, NodeId, Sim, Value, sentences};
use netsplit_text::t;
use repair::RepairedRing;

/// Textbooks route by the finger table alone.
pub static CODE: ExampleCode = ExampleCode {
    state,
    objections,
    questions,
    blank: &[param::bits.is(6), param::fingers_only.on(), param::rate.per_second(0)],
};

const LOOKUPS_MAX: usize = 4;

fn state(world: &dyn Sim, node: NodeId) -> Vec<(&'static str, Value)> {
    let world = world.downcast::<Chord>();
    let config = world.config();
    let disk = &world.nodes()[node.index()].disk;
    let stable = stable_disk(disk.me, true, world.nodes(), config);
    let ids = |peers: &[Peer]| Value::list(peers.iter().map(|peer| number(peer.id, config)));
    let is_spare = u64::from(node.0) >= config.nodes;

    let mut state =
        vec![("id", number(disk.me.id, config).into()), ("lookup", Value::list(&disk.asked_keys))];
    if is_spare || disk.successors != stable.successors {
        state.push(("successors", ids(&disk.successors)));
    }
    if fingers(disk, config) != fingers(&stable, config) {
        state.push(("fingers", fingers(disk, config)));
    }
    state.retain(|(_, value)| *value != Value::List(Vec::new()));
    state
}

/// Returns the fingers that are shown.
fn fingers(disk: &Disk, config: &Config) -> Value {
    let hidden = (BITS - config.shown_bits()) as usize;
    Value::list(disk.fingers.iter().skip(hidden).map(|peer| number(peer.id, config)))
}

fn fingers_of(world: &dyn Sim, node: NodeId) -> Value {
    let world = world.downcast::<Chord>();
    fingers(&world.nodes()[node.index()].disk, world.config())
}

fn objections(world: &dyn Sim) -> Vec<String> {
    // Two nodes with one identifier have the same title.
    let names = world.node_names();
    let world = world.downcast::<Chord>();
    let ids: Vec<u32> = world.nodes().iter().map(|node| number(node.disk.me.id, world.config())).collect();
    let twins = ids.iter().enumerate().filter_map(|(place, id)| {
        let one = &names[ids[..place].iter().position(|earlier| earlier == id)?];
        Some(t!("{one} and {other} both have the identifier {id}", one, other = names[place], id))
    });
    let unknown = world.monitors().unknown_id.map(|(node, id)| {
        t!("{node} points to {id}, but no node has that identifier", node = names[node.index()], id)
    });
    twins.chain(unknown).collect()
}

fn questions(world: &dyn Sim) -> Vec<Question> {
    let ring = world.downcast::<Chord>();
    let nodes = ring.nodes().iter().filter(|node| node.health == Health::Up && node.disk.is_member());
    let disks: Vec<&Disk> = nodes.map(|node| &node.disk).collect();
    let Some(first) = disks.iter().min_by_key(|disk| disk.asked_keys.is_empty()) else { return Vec::new() };

    let mut lookups = Vec::new();
    for lookup in disks.iter().flat_map(|disk| disk.asked_keys.iter().map(|key| (disk.me.node, *key))) {
        if lookups.len() < LOOKUPS_MAX && !lookups.contains(&lookup) {
            lookups.push(lookup);
        }
    }
    if lookups.is_empty() {
        // Three quarters of the way round, a key takes several hops.
        lookups.push((first.me.node, number(first.me.id.wrapping_add(3 << (BITS - 2)), ring.config())));
    }
    let mut routes = Vec::new();
    let mut tables = Vec::new();
    for own in lookups.chunk_by(|one, other| one.0 == other.0) {
        let asker = Asker::new(world, own[0].0);
        for (_, key) in own {
            routes.extend([asker.route(*key), asker.repaired_route(*key)]);
        }
        let id = if tables.is_empty() {
            "finger table".to_owned()
        } else {
            format!("finger table of {}", asker.name())
        };
        tables.extend([asker.finger_table(&id), asker.repaired_finger_table(&id)]);
    }
    routes.into_iter().chain(tables).flatten().collect()
}

/// Makes the search repeat the run in which the repair was timed.
const REPAIR_SEED: Input = Input::Reseed(0);

/// A node that the questions are about.
struct Asker<'a> {
    world: &'a dyn Sim,
    node: NodeId,
    title: String,
    /// Stops the random lookups, because the trail follows only the latest one.
    calm: Vec<Input>,
    repaired: RepairedRing,
    /// `None` if no table is stale, or if the repair can't be played.
    repair_time: Option<Micros>,
}

impl<'a> Asker<'a> {
    fn new(world: &'a dyn Sim, node: NodeId) -> Self {
        let is_busy = world.downcast::<Chord>().config().rate > 0;
        let calm = if is_busy { vec![set(param::rate.per_second(0))] } else { Vec::new() };
        let repaired = RepairedRing::around(world, node);
        let repair_time = if repaired.stale_nodes(world).is_empty() {
            None
        } else {
            repaired.time_needed(world, &[calm.clone(), vec![REPAIR_SEED]].concat())
        };
        Asker { world, node, title: world.node_titles()[node.index()].clone(), calm, repaired, repair_time }
    }

    fn name(&self) -> &str {
        &self.world.node_names()[self.node.index()]
    }

    fn config(&self) -> &Config {
        self.world.downcast::<Chord>().config()
    }

    fn lookup_time(&self) -> Micros {
        16 * (self.config().patience + 2 * self.world.network_config().delay_max)
    }

    fn route_after_repair(&self, key: u32) -> Option<Value> {
        self.repaired
            .route(self.node, self.config().id_of(key), self.config())
            .map(|route| route_value(self.world, route))
    }

    fn routing_rules(&self, key: u32) -> String {
        let holder = owner(self.config().id_of(key), self.world.downcast::<Chord>().nodes());
        let holder = holder.map_or(self.node, |peer| peer.node);
        let node = &self.world.node_titles()[holder.index()];
        let ownership = if self.repaired.disk(holder).is_some() {
            t!("Key {key} belongs to {node}, the first running node clockwise from it.", key, node)
        } else {
            t!(
                "Key {key} belongs to {node}, but {asker} can't reach that node.",
                key,
                node,
                asker = self.title
            )
        };
        let rule = if self.config().fingers_only || self.config().successors == 1 {
            t!("Each hop goes to the finger that most closely precedes the key.")
        } else {
            t!(
                "Each hop goes to the finger or the entry of the successor list that most closely precedes the key."
            )
        };
        format!("{ownership} {rule}")
    }

    fn route(&self, key: u32) -> Option<Question> {
        let asker = self.node;
        let name = format!("K{key}");
        let question = Question {
            id: format!("route from {} to {key}", self.name()),
            text: t!(
                "If {node} looks up key {key}, which route does it take to the key's node?",
                node = self.title,
                key
            ),
            premise: [self.calm.clone(), vec![looks_up(asker, &name)]].concat(),
            allows_repairs: false,
            candidates: Vec::new(),
            answer: Box::new(move |world| finished_route(world, asker, &name)),
            horizon: self.lookup_time(),
        };
        let titles = self.world.node_titles();
        let stale: Vec<&str> =
            self.repaired.stale_nodes(self.world).iter().map(|node| &*titles[node.index()]).collect();
        let warning = match self.route_after_repair(key) {
            Some(route) if !stale.is_empty() => t!(
                "The tables are stale at {nodes}. With repaired tables, the route is {route}.",
                nodes = stale.join(", "),
                route = route.display_text(&[])
            ),
            _ => String::new(),
        };
        let reason = sentences(&[&warning, &self.routing_rules(key)]);
        question.rehearsed(self.world, vec![Vec::new(); 4], &|_| reason.clone())
    }

    fn repaired_route(&self, key: u32) -> Option<Question> {
        let time = self.repair_time?;
        let asker = self.node;
        let name = format!("K{key}");
        let route = self.route_after_repair(key)?;
        let repaired = self.repaired.clone();
        let schedule = vec![(0, REPAIR_SEED), (time, looks_up(asker, &name))];
        Some(Question {
            id: format!("repaired route from {} to {key}", self.name()),
            text: t!(
                "Once stabilization has repaired the tables, which route does a lookup of key {key} take from {node}?",
                key,
                node = self.title
            ),
            premise: self.calm.clone(),
            allows_repairs: false,
            candidates: vec![Candidate::possible(route.clone(), self.routing_rules(key), vec![schedule])],
            // The trail can still be that of a lookup from before the repair.
            answer: Box::new(move |world| {
                finished_route(world, asker, &name)
                    .filter(|it| *it == route && repaired.stale_nodes(world).is_empty())
            }),
            horizon: time + self.lookup_time(),
        })
    }

    /// Returns the right fingers, if the node's own are stale.
    fn fingers_after_repair(&self) -> Option<Value> {
        let right = fingers(self.repaired.disk(self.node)?, self.config());
        (right != fingers_of(self.world, self.node)).then_some(right)
    }

    fn finger_starts(&self) -> String {
        let id = self.world.downcast::<Chord>().nodes()[self.node.index()].disk.me.id;
        let exponents = BITS - self.config().shown_bits()..BITS;
        let starts = exponents.map(|exponent| number(id.wrapping_add(1 << exponent), self.config()));
        starts.map(|start| start.to_string()).collect::<Vec<_>>().join(", ")
    }

    fn finger_table(&self, id: &str) -> Option<Question> {
        let present = fingers_of(self.world, self.node);
        let question = Question {
            id: id.to_owned(),
            text: t!("What is in the finger table of {node}?", node = self.title),
            premise: Vec::new(),
            allows_repairs: false,
            candidates: Vec::new(),
            answer: Box::new(move |_| Some(present.clone())),
            horizon: self.config().period,
        };
        let starts = self.finger_starts();
        let reason = match self.fingers_after_repair() {
            Some(right) => t!(
                "This table is stale. The repaired one is {fingers}: the successors of {starts}.",
                fingers = right.display_text(&[]),
                starts
            ),
            None => t!("The fingers are the successors of {starts}.", starts),
        };
        question.rehearsed(self.world, vec![Vec::new()], &|_| reason.clone())
    }

    fn repaired_finger_table(&self, id: &str) -> Option<Question> {
        let node = self.node;
        let right = self.fingers_after_repair()?;
        let reason = t!("The fingers are the successors of {starts}.", starts = self.finger_starts());
        Some(Question {
            id: format!("repaired {id}"),
            text: t!(
                "What is in the finger table of {node} once stabilization has repaired it?",
                node = self.title
            ),
            premise: self.calm.clone(),
            allows_repairs: false,
            candidates: vec![Candidate::possible(right.clone(), reason, vec![vec![(0, REPAIR_SEED)]])],
            answer: Box::new(move |world| (fingers_of(world, node) == right).then(|| right.clone())),
            horizon: self.repair_time?,
        })
    }
}

fn finished_route(world: &dyn Sim, asker: NodeId, key: &str) -> Option<Value> {
    let trail = world.downcast::<Chord>().monitors().trail.as_ref();
    let trail = trail.filter(|trail| trail.path[0] == asker && trail.key == key)?;
    match trail.progress {
        Progress::Searching => None,
        Progress::Failed => Some(t!("no route").into()),
        Progress::Found(holder) => Some(route_value(world, [&trail.path[..], &[holder]].concat())),
    }
}

fn route_value(world: &dyn Sim, route: Vec<NodeId>) -> Value {
    let titles = world.node_titles();
    let text = route.iter().map(|node| &*titles[node.index()]).collect::<Vec<_>>().join(" → ");
    Value::list(route).shown_as(text)
}
