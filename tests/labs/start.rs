//! Takes the invitations in a lab's `start.md` as the page does. The file is read afresh, so trying a change needs
//! no build. A golden file has each sentence beside the picture at which the tour pauses.

use crate::{frames, stage};
use netsplit_catalogue::languages::switch_to_bundled;
use netsplit_catalogue::route::{self, Route};
use netsplit_draw::stage::content::look::Highlights;
use netsplit_draw::stage::primitives::shape::Shapes;
use netsplit_engine::controls::{AdvanceOutcome, Msg, Playback};
use netsplit_engine::lab::Lab;
use netsplit_engine::player::{Player, Side, SpeedMode, StopReason};
use netsplit_engine::scenario::Scenario;
use netsplit_kit::lab::Product;
use netsplit_lab_folders::folder_of;
use netsplit_lab_text::LabText;
use netsplit_lesson_format::Goal;
use netsplit_lesson_format::start::{Instruction, Start};
use netsplit_lessons::tour::{Position, Tour, first_sentence};
use netsplit_sim::{GivenLine, Input, MS, Micros, NodeId, ServiceState, When};
use netsplit_test_kit::live::{a_while, at_opening, wait};
use netsplit_test_support::golden_files;
use netsplit_test_support::runs::lab;

const LINE_CHARACTERS_MAX: usize = 48;
const BUTTON_CHARACTERS_MAX: usize = 28;
const FIRST_SCREEN_WORDS_MAX: usize = 45;
const OUTCOME_WORDS_MAX: usize = 30;
const FRAME_SECONDS: f64 = 0.05;
/// The page aims for six seconds, and adds the time for reading about the faults and the first milestones.
const WATCH_SECONDS_MAX: f64 = 20.0;
/// How long visitors wait before each of their clicks. The first number is in hundredths of the opening scene, and the
/// others are in hundredths of [`a_while`].
const DELAYS: [[u64; 4]; 5] =
    [[0, 3, 0, 11], [9, 41, 7, 19], [47, 2, 59, 5], [88, 11, 1, 97], [431, 73, 29, 2]];

fn read(lab: &Lab) -> Start {
    LabText::read(folder_of(lab.about.id))
        .unwrap_or_else(|why| panic!("{why}"))
        .start
        .expect("the lab has a start.md")
}

struct Visit {
    tour: Tour,
    playback: Playback,
}

impl Visit {
    fn new(scenario: &Scenario) -> Self {
        let lab = lab(&scenario.lab);
        Visit {
            tour: Tour::new(lab, read(lab)).expect("the lab has its opening"),
            playback: Playback::open(lab, scenario).expect("the run is valid"),
        }
    }

    fn at(address: &str) -> Self {
        Visit::new(&scenario_at(address))
    }

    fn position(&self) -> Position {
        self.tour.position(&self.playback.player())
    }

    fn send(&mut self, msg: Msg) {
        self.playback.handle_msg(Side::Left, msg);
        self.tour.follow(&mut self.playback, AdvanceOutcome::Unchanged);
    }

    fn wait(&mut self, time: Micros) {
        wait(&mut self.playback.player_mut(), time);
    }

    /// Takes the invitation on offer, and skips to its end.
    fn skip(&mut self) -> Result<(), String> {
        // A fixed speed saves the tour from timing the invitation.
        self.playback.player_mut().pace.set_mode(SpeedMode::Fixed(0.0));
        let is_on_offer = self.tour.offer(&self.playback.player()).is_some();
        self.tour.take(&mut self.playback)?;
        assert!(is_on_offer);
        while matches!(self.position(), Position::During(_)) {
            let before = self.playback.player().current_instant();
            self.playback.player_mut().skip_to_wait_end(false);
            assert!(self.playback.player().current_instant() > before, "the run is stuck");
            self.tour.follow(&mut self.playback, AdvanceOutcome::Stopped(StopReason::WaitEnded));
        }
        Ok(())
    }

    /// Takes the invitation on offer, and plays it frame by frame.
    fn watch(&mut self) -> Result<(), String> {
        self.tour.take(&mut self.playback)?;
        let mut seconds = 0.0;
        while matches!(self.position(), Position::During(_)) {
            if seconds > WATCH_SECONDS_MAX {
                return Err(format!("it takes more than {WATCH_SECONDS_MAX} s to watch"));
            }
            let outcome = self.playback.advance_by_real_seconds(FRAME_SECONDS, || 0.0);
            self.tour.follow(&mut self.playback, outcome);
            seconds += FRAME_SECONDS;
        }
        Ok(())
    }

    /// Checks that the invitation with this index has kept its promise on the visitor's run.
    fn check(&self, index: usize) -> Result<(), String> {
        if self.position() != Position::After(index + 1) {
            return Err(format!("it ends at {:?}", self.position()));
        }
        if self.playback.is_playing() {
            return Err("the run plays on, and will overtake the outcome".to_owned());
        }
        if let Some(notice) = &self.playback.notice {
            return Err(format!("on a phone, this notice hides the outcome: {}", notice.text()));
        }
        let player = self.playback.player();
        let state = player.clone_with_current_branch_only().status().state.as_str();
        match self.tour.start.invitations[index].script.last() {
            Some(Instruction::Goal { goal: Goal::Status(wanted), .. }) if wanted != state => {
                Err(format!("the page shows the status {state}"))
            }
            _ => Ok(()),
        }
    }

    /// Takes all invitations without waiting, and returns the state at the end of each.
    fn skip_all(&mut self) -> Vec<State> {
        let mut states = Vec::new();
        while self.tour.offer(&self.playback.player()).is_some() {
            self.skip().expect("the invitation reaches its goal");
            states.push(self.state());
        }
        states
    }

    fn state(&self) -> State {
        let player = self.playback.player();
        (player.current_instant(), player.timeline.playhead.digest())
    }

    fn branch(&self) -> usize {
        self.playback.player().timeline.branches.current_index()
    }

    /// Takes `count` invitations without waiting, and returns what is on the screen then.
    fn words_after(&mut self, count: usize) -> String {
        for _ in 0..count {
            self.skip().expect("the invitation reaches its goal");
        }
        words_on_screen(&self.playback.player()).join("\n")
    }
}

/// An instant and the digest of the world at that instant.
type State = (When, u64);

fn scenario_at(address: &str) -> Scenario {
    match route::parse(address) {
        Ok(Route::Lab(scenario)) => *scenario,
        _ => panic!("{address} is no run"),
    }
}

/// Returns the addresses at which the lab must offer a tour: its own, and that of its product.
fn addresses(lab: &Lab) -> Vec<String> {
    let own = format!("#/{}", lab.about.id);
    let product = lab.about.product.filter(|_| lab.param(Product::KEY).is_ok());
    let product = product.map(|product| format!("{own}?like={}", product.name.to_ascii_lowercase()));
    [own].into_iter().chain(product).collect()
}

/// Returns the status, the story's sentence, a line for each card, and the rest of the stage's text.
fn words_on_screen(player: &Player) -> Vec<String> {
    let player = player.clone_with_current_branch_only();
    let status = player.status();
    let layout = stage::layout(&player, stage::SIZES[0]);
    let (drawing, cuts) = stage::draw(&player, &layout, &Highlights::default());
    let mut lines = vec![
        format!("at {} ms, {}: {}", player.current_instant().at / MS, status.state.as_str(), status.text()),
        format!("story: {}", frames::sentence(&player)),
    ];
    for card in drawing.cards.iter().flatten() {
        lines.push(format!("card: {}", joined_texts(&[&card.ground, &card.contents])));
    }
    lines.push(format!("stage: {}", joined_texts(&[&drawing.backdrop, &cuts.shapes])));
    lines.push(format!("messages: {}", joined_texts(&[&drawing.messages])));
    lines.retain(|line| !line.ends_with(": "));
    lines
}

fn joined_texts(groups: &[&Shapes]) -> String {
    let texts = groups.iter().flat_map(|shapes| shapes.texts());
    texts.map(|text| text.text.replace(char::is_whitespace, " ")).collect::<Vec<_>>().join(" | ")
}

pub fn the_texts_are_short(lab: &'static Lab) {
    let Start { title, purpose, invitations } = read(lab);
    assert!((3..=4).contains(&invitations.len()), "write three or four invitations");
    let words = |text: &str| text.split_whitespace().count();
    let characters = |text: &str| text.chars().count();
    let first_screen = format!("{title} {purpose} {}", invitations[0].label);
    let mut lengths = vec![
        (title.as_str(), characters(&title), LINE_CHARACTERS_MAX),
        (first_screen.as_str(), words(&first_screen), FIRST_SCREEN_WORDS_MAX),
    ];
    for invitation in &invitations {
        let label = invitation.label.as_str();
        let outcome = invitation.outcome.as_str();
        lengths.push((label, characters(label), BUTTON_CHARACTERS_MAX));
        lengths.push((outcome, words(outcome), OUTCOME_WORDS_MAX));
        for line in invitation.watch.as_deref().into_iter().chain([first_sentence(outcome)]) {
            lengths.push((line, characters(line), LINE_CHARACTERS_MAX));
        }
    }
    lengths.retain(|(_, length, most)| length > most);
    assert!(lengths.is_empty(), "these texts, with their lengths and limits, are too long: {lengths:#?}");
}

pub fn the_lab_opens_healthy(lab: &'static Lab) {
    let mut player = at_opening(lab);
    for timed in &player.current_branch().inputs {
        let is_fault = matches!(
            timed.input,
            Input::Crash(_)
                | Input::Pause(_)
                | Input::Wipe(_)
                | Input::Stall(_)
                | Input::Cut { .. }
                | Input::Drop(_)
                | Input::Byzantine(..)
        );
        assert!(!is_fault, "the opening has a fault: {timed:?}");
    }
    let script = lab.about.opening.scene.and_then(|id| lab.scene(id)).map_or(0, |scene| scene.until);
    let step = (script + a_while(&player)) / 6;
    let mut states = Vec::new();
    for _ in 0..=6 {
        states.push(player.status().state);
        wait(&mut player, step);
    }
    // A lab can open while it is still starting up.
    let mut settled = states.iter().skip_while(|state| **state == ServiceState::Recovering).peekable();
    let is_healthy = |state: &ServiceState| matches!(state, ServiceState::Working | ServiceState::Finished);
    assert!(settled.peek().is_some() && settled.all(is_healthy), "the states are {states:?}");
}

pub fn each_invitation_plays_within_seconds_to_the_picture_in_its_golden_file(lab: &'static Lab) {
    let start = read(lab);
    let mut lines = Vec::new();
    for (nth, address) in addresses(lab).iter().enumerate() {
        let mut visit = Visit::at(address);
        lines.push(format!("{address}: {}\n{}\n", start.title, start.purpose));
        for (index, invitation) in start.invitations.iter().enumerate() {
            let played = visit.watch().and_then(|()| visit.check(index));
            played.unwrap_or_else(|why| panic!("{address}, {}: {why}", invitation.label));
            let has_jumped = visit.tour.jump(visit.position()).is_some();
            assert!(index == 0 || !has_jumped, "{address}, {}: it jumps needlessly", invitation.label);

            let player = visit.playback.player();
            lines.push(format!("[{}] {}", invitation.label, invitation.watch.as_deref().unwrap_or_default()));
            lines.push(invitation.outcome.clone());
            lines.extend(words_on_screen(&player).iter().map(|line| format!("    {line}")));
            lines.push(String::new());
            frames::save(&player, &format!("start-{}-{}", nth + 1, index + 1));
        }
    }
    let difference = golden_files::difference(folder_of(lab.about.id).transcript("start"), &lines.join("\n"));
    golden_files::assert_unchanged(&Vec::from_iter(difference));
}

pub fn each_invitation_ends_in_the_same_state_whenever_it_is_taken(lab: &'static Lab) {
    let scene = lab.about.opening.scene.and_then(|id| lab.scene(id));
    let opening_length = scene.map_or(1_000 * MS, |scene| scene.until - scene.opens);
    for address in addresses(lab) {
        let expected = Visit::at(&address).skip_all();
        for (nth, delays) in DELAYS.iter().enumerate() {
            // A script must not rely on English labels.
            switch_to_bundled(if nth == DELAYS.len() - 1 { "de" } else { "en" });
            let mut visit = Visit::at(&address);
            for (index, (expected, delay)) in expected.iter().zip(delays).enumerate() {
                let whole = if index == 0 { opening_length } else { a_while(&visit.playback.player()) };
                visit.wait(whole * delay / 100);
                let place = format!("{address}, invitation {}, with the delays {delays:?}", index + 1);
                visit.skip().and_then(|()| visit.check(index)).unwrap_or_else(|why| panic!("{place}: {why}"));
                assert_eq!(visit.state(), *expected, "{place}");
            }
        }
    }
}

pub fn a_run_with_other_settings_only_leads_to_the_tour_and_back(lab: &'static Lab) {
    for address in addresses(lab) {
        let usual = scenario_at(&address);
        let others = variations(lab, &usual);
        for other in &others {
            assert_eq!(Visit::new(other).position(), Position::Elsewhere, "{address}: {:?}", other.settings);
        }

        let mut visit = Visit::new(others.last().expect("a setting can change"));
        let before = visit.state();
        visit.tour.start_again(&mut visit.playback);
        assert_eq!(visit.skip_all(), Visit::new(&usual).skip_all(), "{address}");
        assert_eq!(visit.tour.own_branch(&visit.playback.player()), Some(0), "{address}");
        visit.send(Msg::Branch(0));
        assert_eq!(visit.state(), before, "{address}");
    }
}

/// Returns runs that differ from `usual` in the seed, a given name, a site or one setting.
fn variations(lab: &'static Lab, usual: &Scenario) -> Vec<Scenario> {
    let mut runs = vec![Scenario { seed: usual.seed + 1, ..usual.clone() }];
    let world = lab.build(&usual.settings, usual.seed).expect("the run is valid");
    for field in ["name=Zoe", "site=Oslo"] {
        let mut run = usual.clone();
        run.settings.give([GivenLine::new(&format!("{} {field}", world.node_names()[0]))]);
        runs.push(run);
    }
    for param in lab.params().filter(|param| param.key != Product::KEY) {
        let value = lab.value_of(param, &usual.settings);
        let mut run = usual.clone();
        run.settings.set(param.key, if value < param.max { value + 1 } else { value - 1 });
        runs.push(run);
    }
    runs.retain(|run| run.check(lab).is_ok());
    runs
}

fn visit_to_raft() -> Visit {
    Visit::at("#/raft")
}

#[test]
fn the_products_on_the_home_page_have_a_tour_that_keeps_the_product() {
    let products: Vec<_> = netsplit_catalogue::labs::products().collect();
    assert_eq!(products.len(), 5);
    for product in products {
        let mut visit = Visit::at(&product.address());
        for index in 0..visit.tour.start.invitations.len() {
            assert_eq!(visit.position(), Position::After(index), "{}", product.name);
            visit.skip().expect("the invitation reaches its goal");
            let player = visit.playback.player();
            let followed = player.lab().product(&player.current_branch().setup.settings);
            assert_eq!(followed.map(|followed| followed.name), Some(product.name));
        }
    }
}

#[test]
fn links_with_other_settings_get_neither_the_introduction_nor_an_invitation() {
    for address in ["#/raft?like=etcd&servers=3", "#/pbft?f=2", "#/isr?like=kafka&acks=1"] {
        assert_eq!(Visit::at(address).position(), Position::Elsewhere, "{address}");
    }
}

#[test]
fn the_opening_scenes_second_write_stays_out_of_the_multi_leader_conflict() {
    let words = Visit::at("#/multi-leader").words_after(2);
    assert_eq!(words.matches("leader | x = 9 |").count(), 2, "{words}");
    assert_eq!(words.matches("Conflict: x = 8 is lost").count(), 2, "{words}");
}

#[test]
fn the_stream_has_published_its_sums_and_has_a_checkpoint_when_the_tour_says_so() {
    let words = Visit::at("#/streams").words_after(1);
    assert!(words.contains("| published") && !words.contains("unpublished"), "{words}");
    assert!(words.contains("last snapshot: checkpoint 1"), "{words}");
}

#[test]
fn the_file_systems_master_has_counted_every_replica_when_the_tour_pauses() {
    for count in [1, 2] {
        let words = Visit::at("#/dfs").words_after(count);
        assert!(words.contains("Every chunk has 3 replicas"), "{words}");
        assert_eq!(words.matches(" of 3").count(), words.matches("3 of 3").count(), "{words}");
    }
}

#[test]
fn the_visitors_own_request_is_kept_on_its_branch_and_changes_no_invitation() {
    let expected = visit_to_raft().skip_all();
    let mut visit = visit_to_raft();
    for expected in expected {
        let request = visit.playback.player().world().work().expect("Raft has a main button").input;
        visit.send(Msg::Act(request));
        visit.wait(70 * MS);
        let own_branch = visit.branch();
        let own_state = visit.state();
        visit.skip().expect("the invitation reaches its goal");
        assert_eq!(visit.state(), expected);
        assert!(visit.tour.jump(visit.position()).is_some());
        assert_eq!(visit.tour.own_branch(&visit.playback.player()), Some(own_branch));

        let tours_branch = visit.branch();
        visit.send(Msg::Branch(own_branch));
        assert_eq!(visit.state(), own_state);
        visit.send(Msg::Branch(tours_branch));
    }
}

#[test]
fn the_tour_follows_rewinding_and_undoing() {
    let mut visit = visit_to_raft();
    visit.wait(500 * MS);
    visit.skip().expect("the leader can be killed");
    let clicked = visit.tour.jump(visit.position()).expect("the run has gone back to the end of its scene");
    let end = visit.playback.player().current_instant();
    for (when, position) in [
        (When::after_all_events_at(clicked + MS), Position::During(0)),
        (When::after_all_events_at(clicked - MS), Position::After(0)),
        (end, Position::After(1)),
    ] {
        visit.send(Msg::Seek(when));
        assert_eq!(visit.position(), position);
    }
    visit.skip().expect("two followers can be killed");
    visit.send(Msg::Undo);
    assert_eq!(visit.position(), Position::After(1));

    visit.send(Msg::SeekTime(clicked - MS));
    visit.skip().expect("the first invitation can be taken again");
    assert_eq!(visit.position(), Position::After(1));
}

#[test]
fn the_tour_allows_for_requests_but_not_for_other_faults_or_runs() {
    let mut visit = visit_to_raft();
    let request = visit.playback.player().world().work().expect("Raft has a main button").input;
    visit.send(Msg::Act(request));
    assert_eq!(visit.position(), Position::After(0));

    for msg in [Msg::Act(Input::Crash(NodeId(4))), Msg::Scene("split-vote"), Msg::NewRun] {
        visit.tour.take(&mut visit.playback).expect("the leader can be killed");
        assert_eq!(visit.position(), Position::During(0));
        visit.send(msg);
        assert_eq!(visit.position(), Position::Elsewhere);
        assert_eq!(visit.playback.player().pace.haste(), 1.0);
        visit.tour.start_again(&mut visit.playback);
        assert_eq!(visit.position(), Position::After(0));
    }
}

#[test]
fn the_visitors_own_action_ends_the_pause_after_an_invitation() {
    let mut visit = visit_to_raft();
    visit.skip().expect("the leader can be killed");
    assert!(!visit.playback.is_playing());
    visit.send(Msg::Act(Input::Crash(NodeId(4))));
    assert!(visit.playback.is_playing());
}

#[test]
fn an_invitation_that_would_miss_its_goal_leaves_the_run_alone() {
    let mut visit = visit_to_raft();
    let goal = Instruction::read("goal status blocked within 1 s").expect("it is valid");
    visit.tour.start.invitations[0].script.push(goal);
    assert!(visit.tour.take(&mut visit.playback).is_err());
    assert_eq!(visit.branch(), 0);
    assert!(!visit.playback.player().current_branch().is_readers_own());
}
