//! Adapts a scene's script to a different seed. A script refers to nodes by name, but what matters is their
//! roles. With another seed, a different node may be the leader, so inputs aimed at the leader are redirected
//! to that node.

use super::text::InputFormat;
use super::{ScenarioError, preset};
use crate::lab::{Lab, Settings};
use netsplit_kit::lab::Scene;
use netsplit_sim::{Health, Input, MS, Micros, RunOutcome, Sim, TimedInput, When};

/// How long to wait for a node to take on a role. An election can take several rounds.
const TIMEOUT: Micros = 5_000 * MS;
const POLL_INTERVAL: Micros = 10 * MS;

type Role = (&'static str, Health);

/// A scene's script, adapted to another run.
#[derive(Default)]
pub struct RoleBinding {
    /// The script's inputs, redirected to the nodes that hold the matching roles.
    pub inputs: Vec<TimedInput>,
    /// Pairs that map a node's name in the script to the name of its replacement.
    names: Vec<(String, String)>,
}

impl RoleBinding {
    /// Works out which node holds each role under the given seed. If the run's nodes differ from the scene's,
    /// the script's names are taken as they are.
    ///
    /// # Errors
    /// Fails if the script names a node that the run lacks.
    pub fn new(lab: &Lab, scene: &Scene, settings: &Settings, seed: u64) -> Result<Self, ScenarioError> {
        let as_written = || {
            let inputs = preset::parse_actions(lab, scene.script, settings)?;
            Ok(RoleBinding { inputs, names: Vec::new() })
        };
        if seed == scene.seed {
            return as_written();
        }
        let original = preset::settings(lab, scene.script).and_then(|own| lab.build(&own, scene.seed));
        let (Ok(original), Ok(reseeded)) = (original, lab.build(settings, seed)) else {
            return as_written();
        };
        if original.node_names() != reseeded.node_names() || original.frame().is_swarm() {
            return as_written();
        }
        let nodes = original.node_names().to_vec();
        let mut finder =
            RoleFinder { lab, original, reseeded, cast: (0..nodes.len()).collect(), nodes, delay: 0 };
        let script = preset::inputs(lab, scene.script);
        let inputs = script.into_iter().map(|(at, input)| finder.play(at, &input)).collect();
        let pairs =
            finder.nodes.iter().zip(&finder.cast).map(|(name, i)| (name.clone(), finder.nodes[*i].clone()));
        Ok(RoleBinding { inputs, names: pairs.filter(|(old, new)| old != new).collect() })
    }

    /// Rewrites a scene's description to use this run's node names.
    pub fn describe(&self, about: &str) -> String {
        renamed(about, |word| self.names.iter().find(|(name, _)| name == word).map(|(_, new)| new.as_str()))
    }
}

/// Steps the scene's original run and the new run through the script together.
struct RoleFinder<'a> {
    lab: &'a Lab,
    original: Box<dyn Sim>,
    reseeded: Box<dyn Sim>,
    /// For each node in the original run, the index of the node that takes its role in the new run.
    cast: Vec<usize>,
    nodes: Vec<String>,
    /// The delay of the new run's inputs relative to the original script.
    delay: Micros,
}

impl RoleFinder<'_> {
    /// Applies the next input to both runs, and returns the version adapted to the new run.
    fn play(&mut self, at: Micros, input: &Input) -> TimedInput {
        run(&mut *self.original, at);
        run(&mut *self.reseeded, at + self.delay);
        let text = InputFormat { lab: self.lab, nodes: &self.nodes }.print(input);
        let words = text.split(is_separator);
        let targets: Vec<usize> = words.filter_map(|word| self.index_of(word)).collect();
        self.find(at, &targets);

        let text = renamed(&text, |word| Some(self.nodes[self.cast[self.index_of(word)?]].as_str()));
        let format = InputFormat { lab: self.lab, nodes: &self.nodes };
        let adapted = format.parse(&text).unwrap_or_else(|_| input.clone());
        // Invalid inputs are reported later, when the scenario is checked.
        let _ = self.original.apply_input(input, None);
        let _ = self.reseeded.apply_input(&adapted, None);
        TimedInput { when: When::after_all_events_at(at + self.delay), input: adapted }
    }

    fn index_of(&self, name: &str) -> Option<usize> {
        self.nodes.iter().position(|node| node == name)
    }

    /// Advances the new run until every node in `targets` has a counterpart with the same role, and records the
    /// mapping. On timeout, the run is rolled back, so no time is lost.
    fn find(&mut self, at: Micros, targets: &[usize]) {
        let wanted = roles(&*self.original);
        let before = self.reseeded.fork();
        let delay = self.delay;
        while self.delay <= delay + TIMEOUT {
            if let Some(cast) = recast(&self.cast, targets, &wanted, &roles(&*self.reseeded)) {
                self.cast = cast;
                return;
            }
            self.delay += POLL_INTERVAL;
            run(&mut *self.reseeded, at + self.delay);
        }
        self.reseeded = before;
        self.delay = delay;
    }
}

/// Returns a mapping in which every node in `targets` has a counterpart with the wanted role, if possible. A
/// counterpart that already matches is never reassigned.
fn recast(cast: &[usize], targets: &[usize], wanted: &[Role], now: &[Role]) -> Option<Vec<usize>> {
    let mut cast = cast.to_vec();
    for node in targets.iter().copied() {
        if now[cast[node]] == wanted[node] {
            continue;
        }
        let is_free = |i: &usize| now[cast[*i]] == wanted[node] && now[cast[*i]] != wanted[*i];
        let free = (0..cast.len()).find(is_free)?;
        cast.swap(node, free);
    }
    Some(cast)
}

fn roles(world: &dyn Sim) -> Vec<Role> {
    world.frame().nodes.iter().map(|node| (node.glyph.role.id(), node.health)).collect()
}

fn run(world: &mut dyn Sim, at: Micros) {
    while world.run(When::after_all_events_at(at), None) == RunOutcome::Violated {}
}

fn is_separator(c: char) -> bool {
    !c.is_alphanumeric()
}

/// Replaces each word of `text` for which `by` returns a replacement.
fn renamed<'a>(text: &str, mut by: impl FnMut(&str) -> Option<&'a str>) -> String {
    let mut new = String::new();
    for piece in text.split_inclusive(is_separator) {
        let word = piece.trim_end_matches(is_separator);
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
