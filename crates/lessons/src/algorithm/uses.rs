//! Finds a moment at which a line of pseudocode runs.

use super::{has_run, settings_of};
use crate::recipe;
use netsplit_engine::lab::Lab;
use netsplit_engine::player::{Player, queries};
use netsplit_engine::scenario::{Scenario, preset};
use netsplit_lesson_format::algorithm::Algorithm;
use netsplit_sim::{Execution, SWARM_THRESHOLD, Sim, Trace, When};

/// Only this many events of an example are searched, so that the page answers a click quickly.
const EXAMPLE_EVENTS_MAX: u64 = 10_000;

/// A moment at which a line runs.
#[derive(Debug, PartialEq)]
pub enum Use {
    /// The instant after a later event of the player's run.
    Ahead(When),
    /// The instant that another run shows.
    Elsewhere(Box<Scenario>),
}

/// Returns the next use of the line at `index` in the player's run, or else its first use in a scene or an example.
/// Runs that show the same variant with the same rules are preferred. A challenge or a lesson is never left for another run.
pub fn find_use(algorithm: &Algorithm, index: usize, player: &mut Player) -> Option<Use> {
    let lab = player.lab();
    let is_wanted = |execution: &Execution, world: &dyn Sim| {
        has_run(algorithm, index, execution, &settings_of(lab, world))
    };
    if let Some(when) = queries::next_execution(&mut player.timeline, &is_wanted) {
        return Some(Use::Ahead(when));
    }
    if queries::is_guided(&player.timeline) {
        return None;
    }
    let (alike, others): (Vec<_>, Vec<_>) =
        example_runs(algorithm, lab).into_iter().partition(|run| has_same_listing(algorithm, run, player));
    alike.into_iter().chain(others).find_map(|run| {
        let (executions, world) = executions_of(lab, &run)?;
        let found = executions.iter().find(|execution| is_wanted(execution, &*world))?;
        Some(Use::Elsewhere(Box::new(Scenario { shown: found.when, ..run })))
    })
}

fn has_same_listing(algorithm: &Algorithm, run: &Scenario, player: &Player) -> bool {
    let lab = player.lab();
    lab.build(&run.settings, run.seed).is_ok_and(|world| {
        let mut rules = algorithm.lines.iter().filter_map(|line| line.rule);
        rules.all(|rule| world.setting(rule) == player.world().setting(rule))
            && algorithm.shown(&settings_of(lab, &*world))
                == algorithm.shown(&settings_of(lab, player.world()))
    })
}

/// Returns the lab's scenes and the algorithm's examples, each of which shows its end.
pub fn example_runs(algorithm: &Algorithm, lab: &'static Lab) -> Vec<Scenario> {
    let scenes = lab.about.scenes.iter().filter_map(|scene| {
        Some(Scenario {
            shown: When::after_all_events_at(scene.until),
            ..preset::from_scene(lab, scene.id).ok()?
        })
    });
    scenes.chain(algorithm.examples.iter().filter_map(|recipe| recipe::read(lab, recipe).ok())).collect()
}

/// Plays an example, and returns what it executed and its final world. A swarm yields `None`, because a reader
/// couldn't follow one of its nodes.
pub fn executions_of(lab: &Lab, run: &Scenario) -> Option<(Vec<Execution>, Box<dyn Sim>)> {
    let world = lab.build(&run.settings, run.seed).ok();
    let mut world = world.filter(|world| world.node_names().len() <= SWARM_THRESHOLD)?;
    let shown = When { events: EXAMPLE_EVENTS_MAX, ..run.shown };
    let mut trace = Trace::of_pseudocode(0);
    Scenario { shown, ..run.clone() }.play(&mut *world, Some(&mut trace));
    Some((trace.executions, world))
}
