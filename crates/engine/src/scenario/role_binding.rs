//! Adapts a scene's script to a different seed. A script refers to nodes by name, but what matters is their
//! roles. With another seed, a different node may be the leader, so inputs aimed at the leader are redirected
//! to that node.

use super::preset;
use super::text::InputFormat;
use crate::lab::{Lab, Settings};
use netsplit_kit::lab::Scene;
use netsplit_sim::{Health, Input, MS, Micros, RunOutcome, Setting, Sim, TimedInput, When};

/// How long to wait for a node to take on a role. An election can take several rounds.
const PATIENCE: Micros = 5_000 * MS;
/// The polling interval while waiting for a role.
const LOOK: Micros = 10 * MS;

/// A node's role and health at a given instant.
type Part = (&'static str, Health);

/// A scene's script, adapted to another run.
pub struct RoleBinding {
    /// The script's inputs, redirected to the nodes that hold the matching roles.
    pub inputs: Vec<TimedInput>,
    /// Pairs that map a node's name in the script to the name of its replacement.
    names: Vec<(String, String)>,
}

impl RoleBinding {
    /// Works out which node holds each role under the given seed. If the run's nodes differ from the scene's,
    /// the script is used unchanged.
    pub fn new(lab: &Lab, scene: &Scene, settings: &Settings, seed: u64) -> Self {
        let as_written = || RoleBinding { inputs: preset::timed(lab, scene.script), names: Vec::new() };
        if seed == scene.seed {
            return as_written();
        }
        let given: Settings = scene.settings.iter().map(Setting::to_pair).collect();
        let (Ok(own), Ok(other)) = (lab.build(&given, scene.seed), lab.build(settings, seed)) else {
            return as_written();
        };
        if own.node_names() != other.node_names() || own.frame().is_swarm() {
            return as_written();
        }
        let nodes = own.node_names().to_vec();
        let mut casting = RoleFinder { lab, own, other, cast: (0..nodes.len()).collect(), nodes, late: 0 };
        let script = preset::inputs(lab, scene.script);
        let inputs = script.into_iter().map(|(at, input)| casting.play(at, &input)).collect();
        let RoleFinder { cast, nodes, .. } = casting;
        let names = cast.iter().enumerate().filter(|(node, other)| node != *other);
        RoleBinding {
            inputs,
            names: names.map(|(node, other)| (nodes[node].clone(), nodes[*other].clone())).collect(),
        }
    }

    /// Rewrites a scene's description to use this run's node names.
    pub fn describe(&self, about: &str) -> String {
        renamed(about, |word| self.names.iter().find(|(name, _)| name == word).map(|(_, other)| &**other))
    }
}

/// Steps the scene's original run and the new run through the script together.
struct RoleFinder<'a> {
    lab: &'a Lab,
    own: Box<dyn Sim>,
    other: Box<dyn Sim>,
    /// For each node in the original run, the index of the node that takes its role in the new run.
    cast: Vec<usize>,
    nodes: Vec<String>,
    /// The delay of the new run's inputs relative to the original script.
    late: Micros,
}

impl RoleFinder<'_> {
    /// Applies the next input to both runs, and returns the version adapted to the new run.
    fn play(&mut self, at: Micros, input: &Input) -> TimedInput {
        run(&mut *self.own, at);
        run(&mut *self.other, at + self.late);
        let text = InputFormat { lab: self.lab, nodes: &self.nodes }.print(input);
        let mut meant = Vec::new();
        renamed(&text, |word| {
            meant.extend(self.nodes.iter().position(|name| name == word));
            None
        });
        self.find(at, &meant);
        let of = |word: &str| Some(&*self.nodes[self.cast[self.nodes.iter().position(|name| name == word)?]]);
        let there = InputFormat { lab: self.lab, nodes: &self.nodes }.parse(&renamed(&text, of));
        let there = there.unwrap_or_else(|_| input.clone());
        // Invalid inputs are reported later, when the scenario is checked.
        let _ = (self.own.apply_input(input, None), self.other.apply_input(&there, None));
        TimedInput { when: When::after_all_events_at(at + self.late), input: there }
    }

    /// Advances the new run until every node in `meant` has a counterpart with the same role, and records the
    /// mapping. On timeout, the run is rolled back, so no time is lost.
    fn find(&mut self, at: Micros, meant: &[usize]) {
        let wanted = parts(&*self.own);
        let before = self.other.fork();
        let late = self.late;
        while self.late <= late + PATIENCE {
            if let Some(cast) = recast(&self.cast, meant, &wanted, &parts(&*self.other)) {
                self.cast = cast;
                return;
            }
            self.late += LOOK;
            run(&mut *self.other, at + self.late);
        }
        self.other = before;
        self.late = late;
    }
}

/// Returns a mapping in which every node in `meant` has a counterpart with the wanted role, if possible. A
/// counterpart that already matches is never reassigned.
fn recast(cast: &[usize], meant: &[usize], wanted: &[Part], now: &[Part]) -> Option<Vec<usize>> {
    let mut cast = cast.to_vec();
    for node in meant.iter().copied() {
        if now[cast[node]] == wanted[node] {
            continue;
        }
        let free = |other: &usize| now[cast[*other]] == wanted[node] && now[cast[*other]] != wanted[*other];
        let other = (0..cast.len()).find(free)?;
        cast.swap(node, other);
    }
    Some(cast)
}

fn parts(world: &dyn Sim) -> Vec<Part> {
    world.frame().nodes.iter().map(|node| (node.glyph.role.id(), node.health)).collect()
}

fn run(world: &mut dyn Sim, at: Micros) {
    while world.run(When::after_all_events_at(at), None) == RunOutcome::Violated {}
}

/// Replaces each word of `text` for which `by` returns a replacement.
fn renamed<'a>(text: &str, mut by: impl FnMut(&str) -> Option<&'a str>) -> String {
    let mut new = String::new();
    for piece in text.split_inclusive(|c: char| !c.is_alphanumeric()) {
        let word = piece.trim_end_matches(|c: char| !c.is_alphanumeric());
        new.push_str(by(word).unwrap_or(word));
        new.push_str(&piece[word.len()..]);
    }
    new
}

#[cfg(test)]
mod tests {
    use super::{recast, renamed};
    use netsplit_sim::Health;

    #[test]
    fn recasting_never_reuses_a_node_that_already_has_a_role() {
        let leads = ("leader", Health::Up);
        let follows = ("follower", Health::Up);
        let down = ("follower", Health::Crashed);
        let wanted = [leads, follows, follows];
        assert_eq!(recast(&[0, 1, 2], &[0], &wanted, &[follows, follows, leads]), Some(vec![2, 1, 0]));
        assert_eq!(recast(&[0, 1, 2], &[0], &wanted, &[down, follows, follows]), None);
        // The node that plays the script's first leader must not be reused as its second leader.
        assert_eq!(recast(&[2, 1, 0], &[1], &[leads, leads, follows], &[follows, follows, leads]), None);
    }

    #[test]
    fn only_whole_node_names_are_replaced() {
        let new = renamed("n1, n10 and n1's log: (n1)", |word| (word == "n1").then_some("n3"));
        assert_eq!(new, "n3, n10 and n3's log: (n3)");
    }
}
