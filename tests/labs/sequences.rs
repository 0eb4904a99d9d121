//! Applies random sequences of user actions to a run. Undoing, seeking back, sharing and reopening must
//! reproduce the same state, and the displayed settings must be the ones in effect.
//!
//! `NETSPLIT_SEQUENCES` sets the number of sequences per lab.

use netsplit_catalogue::route::{self, Route};
use netsplit_catalogue::{file, link, resolve};
use netsplit_engine::controls::{Msg, Notice, Playback};
use netsplit_engine::lab::{Lab, Settings};
use netsplit_engine::player::{Player, Setup, Side, SpeedMode, queries};
use netsplit_engine::scenario::pair::{counterpart, from_start};
use netsplit_engine::scenario::{Scenario, preset};
use netsplit_engine::search::SearchQuestion;
use netsplit_engine::search::schedule::Plan;
use netsplit_kit::lab::Faults;
use netsplit_kit::lab::Product;
use netsplit_sim::{Input, MS, NodeId, Param, RandomStream, Unit, When};
use netsplit_test_support::runs::player_of;
use proptest::prelude::*;
use proptest::test_runner::{RngAlgorithm, TestRng, TestRunner};
use std::collections::BTreeMap;

type Outcome = Result<(), TestCaseError>;

/// A user action. Numeric arguments select among the options available at that moment.
#[derive(Clone, Debug)]
enum Step {
    /// Plays this many 10 ms frames, simulating a slow machine if the flag is set.
    Play(u64, bool),
    /// Seeks to a position, given in thousandths of the recording.
    Seek(u64),
    /// Steps forwards or backwards by one event.
    Event(bool),
    ToStart,
    /// Returns to an instant that was shown before.
    Return(u64),
    /// Injects a fault or a command.
    Act(u64),
    /// Changes a setting or a rule. The change either takes effect immediately or starts a new run.
    Change(u64),
    Undo,
    Switch(u64),
    NewRun,
    Seed(u64),
    StartOver,
    Scene(u64),
    /// Shares the run and continues with the copy that the recipient opens.
    Reopen(Form),
}

/// A way of sharing a run.
#[derive(Clone, Copy, Debug)]
enum Form {
    Link,
    File,
    Copy,
}

fn step() -> impl Strategy<Value = Step> {
    let form = prop::sample::select(vec![Form::Link, Form::File, Form::Copy]);
    prop_oneof![
        6 => (1..40_u64, any::<bool>()).prop_map(|(time, slow)| Step::Play(time, slow)),
        3 => (0..1_000_u64).prop_map(Step::Seek),
        2 => any::<bool>().prop_map(Step::Event),
        1 => Just(Step::ToStart),
        2 => any::<u64>().prop_map(Step::Return),
        6 => any::<u64>().prop_map(Step::Act),
        6 => any::<u64>().prop_map(Step::Change),
        3 => Just(Step::Undo),
        2 => any::<u64>().prop_map(Step::Switch),
        1 => Just(Step::NewRun),
        1 => (0..9_u64).prop_map(Step::Seed),
        1 => Just(Step::StartOver),
        1 => any::<u64>().prop_map(Step::Scene),
        2 => form.prop_map(Step::Reopen),
    ]
}

/// An instant that was shown, and the world's digest at that instant.
type Seen = (When, u64);

/// The index of the current branch, the number of branches, the instant and the settings.
type State = (usize, usize, Seen, Settings);

/// A simulated user's playback, with the states that it must be able to reproduce.
struct Viewer {
    playback: Playback,
    /// The instants shown so far on each branch.
    seen: Vec<Vec<Seen>>,
    /// The expected state after each undo.
    before: Vec<State>,
}

impl Viewer {
    fn new(player: Player) -> Self {
        let mut playback = Playback::from_player(player);
        playback.handle_msg(Side::Left, Msg::Pace(SpeedMode::Fixed(0.0)));
        Viewer { playback, seen: vec![Vec::new()], before: Vec::new() }
    }

    fn ask(&mut self, msg: Msg) {
        self.playback.handle_msg(Side::Left, msg);
        self.playback.set_playing(false);
        self.playback.refresh_after_change();
    }

    fn refused(&self) -> bool {
        matches!(self.playback.notice, Some(Notice::Error(_)))
    }

    fn here(&self) -> Seen {
        let player = self.playback.player();
        (player.current_instant(), player.timeline.playhead.digest())
    }

    fn lab(&self) -> &'static Lab {
        self.playback.player().lab()
    }

    /// Returns the settings currently in effect.
    fn settings(&self) -> Settings {
        settings_of(&self.playback.player())
    }

    /// Performs an undoable action. Returns false if it was refused.
    fn change(&mut self, msg: Msg) -> bool {
        let before = self.state();
        self.ask(msg);
        if self.refused() {
            return false;
        }
        self.expect_undo_to(before);
        true
    }

    fn state(&self) -> State {
        let player = self.playback.player();
        let branches = &player.timeline.branches;
        (branches.current_index(), branches.all().len(), self.here(), self.settings())
    }

    fn expect_undo_to(&mut self, before: State) {
        let now = self.playback.player().timeline.branches.current_index();
        let (branch, _, (when, _), _) = before;
        if now == branch {
            self.seen[now].retain(|(seen, _)| *seen < when);
        } else {
            self.seen.push(Vec::new());
        }
        self.before.push(before);
    }

    /// Plays one frame. If that lets held messages flow again, it is an action that can be undone.
    fn play_frame(&mut self) {
        let before = self.playback.player().world().holds_messages().then(|| self.state());
        let releases = self.releases();
        self.playback.set_playing(true);
        self.playback.advance_by_real_seconds(0.01, || 0.0);
        if let Some(before) = before.filter(|_| self.releases() > releases) {
            self.expect_undo_to(before);
        }
    }

    fn releases(&self) -> usize {
        let player = self.playback.player();
        player.current_branch().inputs.iter().filter(|timed| timed.input == Input::Hold(false)).count()
    }

    #[expect(clippy::too_many_lines, reason = "an arm for each kind of step")]
    fn carry_out(&mut self, step: &Step) -> Outcome {
        match *step {
            Step::Play(time, slow) => {
                for _ in 0..time {
                    self.playback.player_mut().pace.adapt_event_budget(if slow { 1e9 } else { 0.0 }, 0.01);
                    self.play_frame();
                }
                self.playback.set_playing(false);
                self.playback.refresh_after_change();
            }
            Step::Seek(part) => {
                let edge = self.playback.player().timeline.recording_end().at;
                self.ask(Msg::SeekTime(edge * part / 1_000));
            }
            Step::Event(on) => {
                let step = netsplit_engine::player::StepSize::Event;
                self.ask(if on { Msg::Forward(step) } else { Msg::Back(step) });
            }
            Step::ToStart => self.ask(Msg::Seek(When::default())),
            Step::Return(number) => {
                let seen = &self.seen[self.playback.player().timeline.branches.current_index()];
                if let Some(seen) = pick(seen, number).copied() {
                    self.ask(Msg::Seek(seen.0));
                    prop_assert_eq!(self.here(), seen, "an instant that was shown is as it was");
                }
            }
            Step::Act(number) => {
                let input = fault(&self.playback.player(), number);
                self.change(Msg::Act(input));
            }
            Step::Change(number) => {
                let params: Vec<&'static Param> = self.lab().params().collect();
                let param = pick(&params, number).expect("every network has settings");
                let value = value(param, number / params.len() as u64);
                let mut wanted = self.settings();
                wanted.set(param.key, value);
                let done = self.change(if param.live {
                    Msg::Act(Input::Set { key: param.key.to_owned(), value })
                } else {
                    Msg::RestartWithSetting(param.key, value)
                });
                // A product brings its own defaults.
                if done && param.key != Product::KEY {
                    prop_assert_eq!(self.settings(), wanted, "one setting changes, and no other");
                }
            }
            Step::Undo => self.undo()?,
            Step::Switch(number) => {
                let branch = number as usize % self.playback.player().timeline.branches.all().len();
                self.ask(Msg::Branch(branch));
            }
            Step::NewRun => {
                let seed = self.playback.player().current_branch().setup.seed;
                self.another_run(Msg::NewRun, seed.wrapping_add(1))?;
            }
            Step::Seed(seed) => self.another_run(Msg::RestartWithSeed(seed), seed)?,
            Step::StartOver => {
                self.change(Msg::StartOver);
                let scene = self.playback.player().current_branch().setup.scene;
                prop_assert!(scene.is_none_or(|id| self.is_as_scripted(id)), "{:?} starts over", scene);
            }
            Step::Scene(number) => {
                let about = self.lab().about;
                let scenes = about.scenes.iter().map(|scene| scene.id);
                let ids: Vec<_> =
                    scenes.chain(about.challenges.iter().map(|challenge| challenge.id)).collect();
                if let Some(id) = pick(&ids, number) {
                    self.change(Msg::Scene(id));
                    prop_assert!(self.is_as_scripted(id));
                }
            }
            Step::Reopen(form) => {
                let seen = self.here();
                let settings = self.settings();
                let opened = self.opened(form)?;
                *self = Viewer::new(opened);
                prop_assert_eq!((self.here(), self.settings()), (seen, settings), "opened as {:?}", form);
            }
        }
        self.look()
    }

    /// Returns whether the run still has exactly the settings and inputs of the scene or challenge `id`.
    fn is_as_scripted(&self, id: &str) -> bool {
        let player = self.playback.player();
        let lab = player.lab();
        let scene =
            preset::from_scene(lab, id).or_else(|_| preset::from_challenge(lab, id)).expect("it is there");
        // Sort first, because a file stores the settings in a different order.
        let sorted = |settings: &Settings| {
            let values: BTreeMap<_, _> = settings.values().cloned().collect();
            (values, settings.given().cloned().collect::<Vec<_>>())
        };
        inputs(&scene) == inputs(&queries::to_scenario(&player.timeline))
            && sorted(&scene.settings) == sorted(&player.current_branch().setup.settings)
    }

    fn another_run(&mut self, msg: Msg, seed: u64) -> Outcome {
        let settings = self.settings();
        prop_assert!(self.change(msg), "{:?}", self.playback.notice);
        prop_assert_eq!(self.playback.player().current_branch().setup.seed, seed);
        prop_assert_eq!(self.settings(), settings, "a new run keeps the settings");
        let fresh = self.lab().build(&self.settings(), seed);
        let mut fresh = fresh.map_err(|why| TestCaseError::fail(why.to_string()))?;
        fresh.run(self.here().0, None);
        prop_assert_eq!(fresh.digest(), self.here().1, "it has them from its start");
        Ok(())
    }

    fn undo(&mut self) -> Outcome {
        let undoable = self.playback.player().timeline.history.last_action().is_some();
        prop_assert_eq!(undoable, !self.before.is_empty());
        let Some((branch, branches, seen, settings)) = self.before.pop() else { return Ok(()) };
        self.ask(Msg::Undo);
        let player = self.playback.player();
        prop_assert_eq!(
            (player.timeline.branches.current_index(), player.timeline.branches.all().len()),
            (branch, branches)
        );
        drop(player);
        prop_assert_eq!((self.here(), self.settings()), (seen, settings), "undone");
        self.seen.truncate(branches);
        self.seen[branch].retain(|(when, _)| *when < seen.0);
        Ok(())
    }

    /// Shares the run in the given form and returns the player that the recipient would get.
    fn opened(&self, form: Form) -> Result<Player, TestCaseError> {
        let failed = |why: &dyn std::fmt::Display| TestCaseError::fail(format!("{form:?}: {why}"));
        let player = self.playback.player();
        let scenario = queries::to_scenario(&player.timeline);
        let read = match form {
            Form::Link => match route::parse(&route::address(&scenario)).map_err(|why| failed(&why))? {
                Route::Lab(read) => *read,
                other => return Err(failed(&format!("{other:?}"))),
            },
            Form::File => {
                let text = file::write(&scenario).map_err(|why| failed(&why))?;
                file::read(&text).map_err(|why| failed(&why))?
            }
            Form::Copy => return Ok(player.clone_with_current_branch_only()),
        };
        let (opened, faithful) = resolve::player(&read).map_err(|why| failed(&why))?;
        prop_assert!(faithful, "{:?}: it says that another version recorded it", form);
        Ok(opened)
    }

    /// Checks the invariants that must hold after every step, and records the instant shown.
    fn look(&mut self) -> Outcome {
        let player = self.playback.player();
        let seen = self.here();
        let applied = player.trace().inputs.iter().map(|mark| &mark.input);
        let given = player.current_branch().inputs.iter().map(|stamped| &stamped.input);
        prop_assert!(applied.zip(given).all(|(applied, given)| applied == given), "inputs come in order");
        let scenario = queries::to_scenario(&player.timeline);
        let checked = resolve::check(&scenario).map(|lab| lab.about.id).map_err(|why| why.to_string());
        prop_assert_eq!(checked, Ok(player.lab().about.id), "what was played can be shared");
        self.seen[player.timeline.branches.current_index()].push(seen);
        Ok(())
    }

    /// Checks the features that build on the current run: its start address, a comparison and a search.
    fn use_it(&self) -> Outcome {
        let player = self.playback.player();
        let (when, digest) = self.here();
        let scenario = queries::to_scenario(&player.timeline);
        let lab = player.lab();
        let start = route::start_address(&scenario).and_then(|address| route::parse(&address));
        let Ok(Route::Lab(start)) = start else { return Err(TestCaseError::fail(format!("{start:?}"))) };
        if inputs(&start) == inputs(&scenario) {
            let mut opened = player_of(&start);
            opened.seek(when);
            prop_assert_eq!(
                opened.timeline.playhead.digest(),
                digest,
                "from the start that its address leads to"
            );
        }
        let beside = counterpart(lab, &from_start(&scenario), lab, &[]);
        prop_assert!(matches!(beside, Ok((_, 0))), "all that was done can be done beside it: {:?}", beside);
        for from_shown in [false, true] {
            let run = link::encode(&scenario);
            let search = resolve::search(&SearchQuestion { run, from_shown, any_fault: false, seed: 1 });
            let refused = search.err().map(|why| why.to_string());
            prop_assert_eq!(refused, None, "it can be searched, from the moment shown: {}", from_shown);
        }
        Ok(())
    }
}

fn inputs(run: &Scenario) -> Vec<Input> {
    run.inputs.iter().map(|stamped| stamped.input.clone()).collect()
}

fn settings_of(player: &Player) -> Settings {
    let value = |param: &Param| player.world().setting(param.key).expect("a lab's own parameter");
    player.lab().params().map(|param| (param.key.to_owned(), value(param))).collect()
}

fn pick<T>(all: &[T], number: u64) -> Option<&T> {
    all.get(number.checked_rem(all.len() as u64)? as usize)
}

/// Returns a valid value for `param`, close to its default.
fn value(param: &Param, number: u64) -> i64 {
    let mut rng = RandomStream::new(number, NodeId(0));
    let (least, most) = match param.unit {
        Unit::Switch | Unit::Choice(_) => (param.min, param.max),
        // Keep counts small, because a run with a hundred nodes would be slow.
        Unit::Count => (param.min.max(param.default / 2), param.max.min(2 * param.default + 2)),
        _ => (param.min.max(param.default / 4), param.max.min(4 * param.default + 1_000)),
    };
    least + rng.random_in_range(0, (most - least) as u64) as i64
}

/// Returns a fault or a user command, chosen by `number`.
fn fault(player: &Player, number: u64) -> Input {
    let world = player.world();
    let attack = &player.lab().about.fault_model;
    let mut rng = RandomStream::new(number, NodeId(0));
    let flying = player.timeline.messages_in_flight(0);
    if let Some((_, message)) = pick(&flying, number / 8).filter(|_| number.is_multiple_of(4)) {
        let name = message.name;
        return match rng.random_in_range(0, 3) {
            0 => Input::Drop(name),
            1 => Input::Duplicate(name),
            2 => Input::Postpone(name, rng.random_in_range(0, 100) * MS),
            _ => Input::Deliver(name),
        };
    }
    match rng.random_in_range(0, 20) {
        0 => Input::Hold(true),
        1 => Input::Hold(false),
        2 => Input::Reseed(number),
        _ => {
            let plan = Plan::of(world, attack.targets, Faults::ALL, 10_000 * MS, 100 * MS);
            let inputs = Plan { command: attack.command, ..plan }.draw(&mut rng);
            pick(&inputs, number / 16).map_or(Input::HealAll, |(_, input)| input.clone())
        }
    }
}

fn try_sequence(lab: &'static Lab, steps: &[Step]) -> Outcome {
    let player = Player::new(Setup::new(lab, Settings::new(), 1)).expect("the lab as it is");
    let mut viewer = Viewer::new(player);
    for step in steps {
        viewer.carry_out(step)?;
    }
    viewer.use_it()
}

pub fn random_sequences_of_user_actions_can_be_undone_and_shared(lab: &'static Lab) {
    let cases = std::env::var("NETSPLIT_SEQUENCES").ok();
    let cases = cases.map_or(16, |text| text.parse().expect("NETSPLIT_SEQUENCES is a number"));
    let number = netsplit_catalogue::labs::all()
        .iter()
        .position(|other| other.about.id == lab.about.id)
        .expect("it is listed");
    let failure_persistence = None;
    let max_shrink_iters = 4_000;
    let config = ProptestConfig { cases, failure_persistence, max_shrink_iters, ..ProptestConfig::default() };
    // A fixed seed gives the same sequences on every machine.
    let rng = TestRng::from_seed(RngAlgorithm::ChaCha, &[number as u8; 32]);
    let steps = prop::collection::vec(step(), 1..30);
    let tried = TestRunner::new_with_rng(config, rng).run(&steps, |steps| try_sequence(lab, &steps));
    tried.unwrap_or_else(|failure| panic!("{failure}"));
}
