//! One interface for controlling a single run or a pair. The page chooses which, so a single run doesn't
//! load the code for pairs.

use super::{Msg, Notice, PlayerHandle};
use crate::labs::Settings;
use crate::player::{ActOutcome, Player, Setup, Side, StepSize, StopReason};
use crate::scenario::route;
use netsplit_sim::{Input, Micros, TimedInput, When};

/// A run, or two in step. A run alone is the left one, whatever side is named.
pub trait RunController {
    /// The players as they stand now.
    fn player_handles(&self) -> Vec<PlayerHandle>;
    /// Lets seconds of real time pass; what each has met.
    fn tick(&self, seconds: f64) -> [StopReason; 2];
    /// Shows an instant of one side.
    fn seek(&self, side: Side, when: When);
    /// Shows the end of a time.
    fn seek_time(&self, at: Micros);
    /// Shows the end of what was recorded.
    fn seek_to_end(&self);
    /// Goes to the next stop of this kind; false when there is none in reach.
    fn step_to_next(&self, step: StepSize) -> bool;
    /// Goes to the last stop of this kind.
    fn step_to_previous(&self, step: StepSize);
    /// Does something in the names of one side, and says what there is to say of it.
    ///
    /// # Errors
    /// When it cannot be done: why.
    fn act(&self, side: Side, input: &Input) -> Result<Option<Notice>, String>;
    /// Takes back the last action.
    fn undo(&self);
    /// Shows another branch.
    fn switch_branch(&self, branch: usize);
    /// Starts another run if that is what is asked for, or says why it cannot be; none if something else is.
    fn start_requested_run(&self, asked: &Msg) -> Option<Result<(), String>>;
    /// Where what is shown can be opened again.
    fn url_fragment(&self) -> String;
}

/// A run alone.
pub struct SingleRun(PlayerHandle);

impl SingleRun {
    /// The run of a player.
    pub fn new(player: Player) -> Self {
        SingleRun(PlayerHandle::new(player))
    }
}

impl RunController for SingleRun {
    fn player_handles(&self) -> Vec<PlayerHandle> {
        vec![self.0.with_current_revision()]
    }

    fn tick(&self, seconds: f64) -> [StopReason; 2] {
        [self.0.get_mut().advance_by_real_seconds(seconds), StopReason::NotStopped]
    }

    fn seek(&self, _: Side, when: When) {
        self.0.get_mut().seek(when);
    }

    fn seek_time(&self, at: Micros) {
        self.0.get_mut().seek_time(at);
    }

    fn seek_to_end(&self) {
        self.0.get_mut().seek_to_end();
    }

    fn step_to_next(&self, step: StepSize) -> bool {
        self.0.get_mut().step_forward(step)
    }

    fn step_to_previous(&self, step: StepSize) {
        self.0.get_mut().step_back(step);
    }

    fn act(&self, _: Side, input: &Input) -> Result<Option<Notice>, String> {
        let mut player = self.0.get_mut();
        let first = player.current_branch_index();
        let acted = player.act(input).map_err(|why| why.to_string())?;
        Ok((acted == ActOutcome::Branched).then_some(Notice::Branched(first)))
    }

    fn undo(&self) {
        self.0.get_mut().undo();
    }

    fn switch_branch(&self, branch: usize) {
        self.0.get_mut().switch_branch(branch);
    }

    fn start_requested_run(&self, asked: &Msg) -> Option<Result<(), String>> {
        let (setup, inputs) = requested_run(&self.0.get(), asked)?;
        Some(self.0.get_mut().add_run(setup, inputs).map_err(|why| why.to_string()))
    }

    fn url_fragment(&self) -> String {
        route::address(&self.0.get().to_scenario())
    }
}

/// The run that is asked for beside a player's, if one is.
fn requested_run(player: &Player, asked: &Msg) -> Option<(Setup, Vec<TimedInput>)> {
    let (lab, setup) = (player.lab(), &player.current_branch().setup);
    // The script of a scene would not fit another seed or other settings.
    let another = |settings, seed| Some((Setup::new(lab, settings, seed), Vec::new()));
    match asked {
        Msg::StartOver => Some((setup.clone(), scripted_inputs(player))),
        Msg::NewRun => another(settings_for_new_run(player), setup.seed.wrapping_add(1)),
        Msg::RestartWithSeed(seed) => another(settings_for_new_run(player), *seed),
        Msg::RestartWithSetting(key, value) => {
            let mut settings = settings_for_new_run(player);
            route::set(&mut settings, key, *value);
            another(settings, setup.seed)
        }
        Msg::Scene(id) => {
            let scenario = route::from_scene(lab, id).or_else(|_| route::from_challenge(lab, id)).ok()?;
            Some((Setup::from_scenario(lab, &scenario), scenario.inputs))
        }
        _ => None,
    }
}

/// The reader's settings. An opening scene can keep clients quiet until it ends; the reader didn't ask for that, so a
/// new run also gets the changes that the opening has yet to make.
fn settings_for_new_run(player: &Player) -> Settings {
    let branch = player.current_branch();
    let mut settings = player.scenario_without_injected_faults().settings_at(player.current_instant());
    let now = player.current_instant().at;
    for pending in branch.inputs.iter().filter(|input| branch.setup.is_opening && input.when.at > now) {
        if let Input::Set { key, value } = &pending.input {
            route::set(&mut settings, key, *value);
        }
    }
    settings
}

/// What is done in a run by itself: before a goal counts, else by its scene.
fn scripted_inputs(player: &Player) -> Vec<TimedInput> {
    let branch = player.current_branch();
    if let Some(goal) = &branch.setup.goal {
        return branch.inputs[..goal.given as usize].to_vec();
    }
    let Setup { lab, settings, seed, scene, .. } = &branch.setup;
    route::script(lab, *scene, settings, *seed)
}
