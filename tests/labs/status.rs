//! Checks a lab's status against what its clients go on to experience.
//!
//! The lab's judge must share no code with the status, send other requests, and wait for longer.

use netsplit_engine::lab::Lab;
use netsplit_engine::scenario::preset;
use netsplit_kit::lab::Settings;
use netsplit_sim::{
    Health, Input, MS, Margin, Micros, NodeId, NodeSet, RunOutcome, ServiceState, Setting, Sim, Status, When,
    scramble_bits,
};
use netsplit_test_support::effort::effort;
use netsplit_test_support::inspect::has_succeeded;
use netsplit_test_support::runs::{self, schedules_or};

/// What happened when a copy of the world was given work and left alone. A node that got only a part of the
/// service is in both sets.
#[derive(Debug, Default)]
pub struct Experience {
    pub served: NodeSet,
    pub unserved: NodeSet,
    /// Whether the protocol had already done its one job.
    pub was_finished: bool,
}

impl Experience {
    /// Sorts `nodes` into the served and the unserved.
    pub fn of(nodes: impl IntoIterator<Item = NodeId>, is_served: impl FnMut(&NodeId) -> bool) -> Self {
        let (served, unserved): (Vec<_>, Vec<_>) = nodes.into_iter().partition(is_served);
        Experience { served: served.into(), unserved: unserved.into(), was_finished: false }
    }

    pub fn record(&mut self, node: NodeId, is_served: bool) {
        if is_served {
            self.served.insert(node);
        } else {
            self.unserved.insert(node);
        }
    }
}

pub struct StatusTrial {
    /// The runs take turns with these settings.
    pub settings: &'static [Settings],
    /// The longest time between two faults, in µs.
    pub gap: Micros,
    pub judge: fn(&mut dyn Sim) -> Experience,
    /// The states that the runs must reach, so that the trial can't pass by testing nothing.
    pub states: &'static [ServiceState],
    /// Whether the status may withhold its verdict in this world.
    pub can_depend_on_luck: fn(&dyn Sim) -> bool,
}

impl StatusTrial {
    /// Judges the status at the end of 60 random runs, or of as many as `NETSPLIT_SCHEDULES` says.
    pub fn check(&self, lab: &Lab) {
        let runs = schedules_or(effort(60, 1_000));
        let mut states = Vec::new();
        let mut complaints = Vec::new();
        for seed in 0..runs {
            let mut dice = Dice(seed);
            let (world, faults) = self.random_run(lab, seed, &mut dice);
            let status = world.status().expect("the lab has its own status");
            states.push(status.state);
            if status.state == ServiceState::Unknown && (self.can_depend_on_luck)(&*world) {
                continue;
            }
            if let Err(why) = self.compare(&*world, &status, &mut dice) {
                complaints.push(format!(
                    "seed {seed}, {faults:?}: “{}” ({:?}), but {why}",
                    status.text(),
                    status.state
                ));
            }
        }
        assert!(
            complaints.is_empty(),
            "{} of {runs} are wrong:\n{}",
            complaints.len(),
            complaints.join("\n")
        );
        assert!(self.states.iter().all(|state| states.contains(state)), "the runs reached only {states:?}");
    }

    fn random_run(&self, lab: &Lab, seed: u64, dice: &mut Dice) -> (Box<dyn Sim>, Vec<(Micros, Input)>) {
        let settings: Vec<_> =
            self.settings[seed as usize % self.settings.len()].iter().map(Setting::to_pair).collect();
        let mut world = lab.build(&settings, seed).expect("the settings are valid");
        let mut faults = Vec::new();
        work_for(&mut *world, self.gap);
        for _ in 0..dice.below(7) {
            let fault = random_fault(&*world, dice);
            apply(&mut *world, &fault);
            faults.push((world.when().at, fault));
            work_for(&mut *world, dice.below(self.gap) >> dice.below(4));
        }
        (world, faults)
    }

    fn experience_after(&self, world: &dyn Sim, inputs: &[Input]) -> Experience {
        let mut future = world.future();
        for input in inputs {
            apply(&mut *future, input);
        }
        (self.judge)(&mut *future)
    }

    fn compare(&self, world: &dyn Sim, status: &Status, dice: &mut Dice) -> Result<(), String> {
        let truth = self.experience_after(world, &[]);
        let has_clients = !truth.served.is_empty() || !truth.unserved.is_empty();
        let agrees = match status.state {
            ServiceState::Working => truth.unserved.is_empty(),
            ServiceState::Recovering | ServiceState::Partial => {
                truth.unserved == status.unserved && (!truth.served.is_empty() || !has_clients)
            }
            ServiceState::Blocked => truth.served.is_empty(),
            ServiceState::Finished => truth.was_finished,
            ServiceState::Violated | ServiceState::Unknown => false,
        };
        if !agrees {
            return Err(format!("what happens is {truth:?}"));
        }
        if !status.remedy.is_empty() && !truth.unserved.is_empty() {
            let after = self.experience_after(world, &status.remedy);
            if after.served.len() <= truth.served.len() && after.unserved.len() >= truth.unserved.len() {
                return Err(format!("after the remedy, what happens is {after:?}"));
            }
        } else if status.state == ServiceState::Blocked
            && !truth.unserved.is_empty()
            && self.experience_after(world, &all_repairs(world)).unserved.is_empty()
        {
            return Err("it names no remedy, although there is one".to_owned());
        }
        status
            .margin
            .as_ref()
            .filter(|_| has_clients)
            .map_or(Ok(()), |margin| self.try_margin(world, margin, dice))
    }

    fn try_margin(&self, world: &dyn Sim, margin: &Margin, dice: &mut Dice) -> Result<(), String> {
        let crashes: Vec<Input> = margin.among.iter().map(Input::Crash).collect();
        let survives = |first: u64, count: u64| {
            let some: Vec<_> =
                crashes.iter().cycle().skip(first as usize).take(count as usize).cloned().collect();
            self.experience_after(world, &some).unserved.is_empty()
        };
        if !survives(dice.below(crashes.len() as u64), margin.crashes) {
            return Err(format!("it doesn't survive {margin:?}"));
        }
        if (0..crashes.len() as u64).all(|first| survives(first, margin.crashes + 1)) {
            return Err(format!("it survives more than {margin:?}"));
        }
        Ok(())
    }
}

fn all_repairs(world: &dyn Sim) -> Vec<Input> {
    let revivals = world.frame().nodes.into_iter().filter_map(|node| match node.health {
        Health::Crashed => Some(Input::Restart(node.id)),
        Health::Paused => Some(Input::Resume(node.id)),
        Health::Up => None,
    });
    revivals.chain([Input::HealAll]).collect()
}

pub struct Dice(pub u64);

impl Dice {
    pub fn below(&mut self, end: u64) -> u64 {
        self.0 = scramble_bits(self.0.wrapping_add(0x9e37_79b9_7f4a_7c15));
        self.0 % end
    }
}

pub fn random_fault(world: &dyn Sim, dice: &mut Dice) -> Input {
    let count = world.node_names().len();
    let node = NodeId(dice.below(count as u64) as u16);
    match (world.frame().nodes[node.index()].health, dice.below(10)) {
        (Health::Crashed, _) => Input::Restart(node),
        (Health::Paused, _) => Input::Resume(node),
        (_, 0) => Input::Pause(node),
        (_, 1) => Input::HealAll,
        (_, 2..=4) => {
            let next = NodeId::from((node.index() + 1) % count);
            let is_inside = |other: &NodeId| *other == node || *other != next && dice.below(3) == 0;
            let (inside, outside): (Vec<_>, Vec<_>) = (0..count).map(NodeId::from).partition(is_inside);
            Input::Cut { sides: vec![inside.into(), outside.into()], one_way: dice.below(5) == 0 }
        }
        _ => Input::Crash(node),
    }
}

pub fn apply(world: &mut dyn Sim, input: &Input) {
    world.apply_input(input, None).expect("the input is valid");
}

pub fn run_for(world: &mut dyn Sim, time: Micros) {
    let until = When::after_all_events_at(world.when().at + time);
    while world.run(until, None) == RunOutcome::Violated {}
}

/// Returns the world at the end of a scene.
pub fn after_scene(lab_id: &str, id: &str) -> Box<dyn Sim> {
    let lab = runs::lab(lab_id);
    let scene = lab.scene(id).expect("the scene exists");
    let settings: Vec<_> = scene.settings.iter().map(Setting::to_pair).collect();
    let mut world = lab.build(&settings, scene.seed).expect("the settings are valid");
    let mut now = 0;
    for (at, input) in preset::inputs(lab, scene.script) {
        run_for(&mut *world, at - now);
        apply(&mut *world, &input);
        now = at;
    }
    run_for(&mut *world, scene.until - now);
    world
}

#[track_caller]
pub fn assert_status(world: &dyn Sim, state: ServiceState, words: &str) {
    let status = world.status().expect("the lab has its own status");
    assert!(status.state == state && status.text().contains(words), "{status:?}");
}

/// Runs the world with the lab's ongoing work, as the player does.
pub fn work_for(world: &mut dyn Sim, time: Micros) {
    let end = world.when().at + time;
    while let Some(every) = world.work_interval()
        && (world.when().at / every + 1) * every <= end
    {
        let wait = every - world.when().at % every;
        run_for(world, wait);
        for work in world.ongoing_work() {
            apply(world, &work);
        }
    }
    let rest = end - world.when().at;
    run_for(world, rest);
}

/// Lets the ongoing work go on for `looks` intervals, and asserts the status after each.
#[track_caller]
pub fn assert_status_lasts(
    world: &mut dyn Sim,
    state: ServiceState,
    words: &str,
    looks: u32,
    interval: Micros,
) {
    for _ in 0..looks {
        work_for(world, interval);
        assert_status(world, state, words);
    }
}

/// Asserts that the status reports diverging replicas during `cut`, and their convergence once it has healed.
pub fn assert_diverges_and_converges(world: &mut dyn Sim, cut: &Input) {
    apply(world, cut);
    work_for(world, 1_500 * MS);
    assert_status(world, ServiceState::Partial, "diverging");

    apply(world, &Input::HealAll);
    assert_status(world, ServiceState::Recovering, "Converging");
    work_for(world, 1_500 * MS);
    assert_status(world, ServiceState::Working, "Available");
}

/// Returns the nodes of one kind that are neither crashed nor paused.
pub fn running(world: &dyn Sim, kind: &str) -> Vec<NodeId> {
    let nodes = world.frame().nodes.into_iter();
    nodes.filter(|node| node.kind == kind && node.health == Health::Up).map(|node| node.id).collect()
}

/// Like [`running`], for nodes of any kind.
pub fn all_running(world: &dyn Sim) -> Vec<NodeId> {
    let nodes = world.frame().nodes.into_iter();
    nodes.filter(|node| node.health == Health::Up).map(|node| node.id).collect()
}

/// Gives each running client a request, and sees whose latest operation has succeeded after `horizon` µs.
pub fn ask_every_client(world: &mut dyn Sim, request: fn(NodeId) -> Input, horizon: Micros) -> Experience {
    let clients = running(world, "client");
    let since = world.when().at;
    for client in &clients {
        apply(world, &request(*client));
    }
    run_for(world, horizon);
    Experience::of(clients, |client| {
        let latest = world.client_operations().iter().rev().find(|operation| operation.client == *client);
        latest.is_some_and(|latest| latest.invoked >= since && has_succeeded(latest))
    })
}
