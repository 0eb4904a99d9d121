//! Takes the invitations in a lab's `start.md` as the page does. The file is read afresh, so trying a change needs
//! no build. With `--nocapture`, this prints what the visitor would read.

use crate::frames;
use netsplit_catalogue::languages::switch_to_bundled;
use netsplit_engine::controls::{AdvanceOutcome, Msg, Playback};
use netsplit_engine::lab::Lab;
use netsplit_engine::player::{Side, SpeedMode, StopReason};
use netsplit_engine::scenario::preset;
use netsplit_lab_folders::folder_of;
use netsplit_lab_text::LabText;
use netsplit_lesson_format::Goal;
use netsplit_lesson_format::start::{Instruction, Start};
use netsplit_lessons::tour::{Position, Tour, first_sentence};
use netsplit_sim::{Input, MS, Micros, NodeId, ServiceState, When};
use netsplit_test_kit::live::{a_while, at_opening, wait};
use netsplit_test_support::runs::lab;

const LINE_CHARACTERS_MAX: usize = 48;
const BUTTON_CHARACTERS_MAX: usize = 28;
const FIRST_SCREEN_WORDS_MAX: usize = 45;
const OUTCOME_WORDS_MAX: usize = 30;
const FRAME_SECONDS: f64 = 0.05;
/// The page aims for six seconds, but can only estimate them.
const WATCH_SECONDS_MAX: f64 = 10.0;
/// How long visitors wait before each of their clicks, in hundredths of [`a_while`].
const DELAYS: [[u64; 4]; 5] =
    [[0, 0, 0, 0], [3, 41, 7, 19], [17, 2, 59, 5], [53, 11, 1, 97], [131, 73, 29, 2]];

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
    fn new(lab: &'static Lab, start: &Start) -> Self {
        let opening = preset::from_opening(lab).expect("the lab has its opening");
        Visit {
            tour: Tour::new(lab, start.clone()).expect("the lab has its opening"),
            playback: Playback::open(lab, &opening).expect("the opening is valid"),
        }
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

    /// Takes the invitation on offer, and returns how many seconds it plays for.
    fn watch(&mut self) -> Result<f64, String> {
        self.tour.take(&mut self.playback)?;
        let haste = |playback: &Playback| playback.player().pace.haste();
        println!("    sped up {:.1} times", haste(&self.playback));
        let mut seconds = 0.0;
        while matches!(self.position(), Position::During(_)) {
            if seconds > WATCH_SECONDS_MAX {
                return Err(format!("it takes more than {WATCH_SECONDS_MAX} s to watch"));
            }
            let outcome = self.playback.advance_by_real_seconds(FRAME_SECONDS, || 0.0);
            self.tour.follow(&mut self.playback, outcome);
            seconds += FRAME_SECONDS;
        }
        Ok(seconds)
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

    fn print(&self, when: &str) {
        let player = self.playback.player();
        let status = player.clone_with_current_branch_only().status();
        let time = player.current_instant().at / MS;
        println!("    {when}, at {time} ms: [{}] {}", status.state.as_str(), status.text());
        println!("      sentence: {}", frames::sentence(&player));
    }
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

pub fn each_invitation_plays_to_its_goal_within_seconds(lab: &'static Lab) {
    let start = read(lab);
    println!("\n{}\n{}", start.title, start.purpose);
    let mut visit = Visit::new(lab, &start);
    for (index, invitation) in start.invitations.iter().enumerate() {
        let pause = a_while(&visit.playback.player()) / 4;
        visit.wait(pause);
        visit.print("before the click");
        println!("  [{}] {}", invitation.label, invitation.watch.as_deref().unwrap_or_default());
        let seconds = visit.watch().and_then(|seconds| visit.check(index).map(|()| seconds));
        let seconds = seconds.unwrap_or_else(|why| panic!("{}: {why}", invitation.label));
        visit.print(&format!("after {seconds:.1} s"));
        println!("  {}", invitation.outcome);
        frames::save(&visit.playback.player(), &format!("start-{}", index + 1));
    }
}

pub fn each_invitation_reaches_its_goal_whenever_it_is_taken(lab: &'static Lab) {
    let start = read(lab);
    let mut wrong = Vec::new();
    for (nth, delays) in DELAYS.iter().enumerate() {
        // A script must not rely on English labels.
        if nth == DELAYS.len() - 1 {
            switch_to_bundled("de");
        }
        let mut visit = Visit::new(lab, &start);
        for (index, (invitation, delay)) in start.invitations.iter().zip(delays).enumerate() {
            let pause = a_while(&visit.playback.player()) * delay / 100;
            visit.wait(pause);
            let at = visit.playback.player().current_instant().at / MS;
            if let Err(why) = visit.skip().and_then(|()| visit.check(index)) {
                wrong.push(format!(
                    "{}, taken at {at} ms with the delays {delays:?}: {why}",
                    invitation.label
                ));
                break;
            }
        }
    }
    assert!(wrong.is_empty(), "{wrong:#?}");
}

fn visit_to_raft() -> Visit {
    let raft = lab("raft");
    Visit::new(raft, &read(raft))
}

#[test]
fn the_tour_follows_rewinding_and_undoing() {
    let mut visit = visit_to_raft();
    visit.wait(500 * MS);
    let clicked = visit.playback.player().current_instant().at;
    visit.skip().expect("the leader can be killed");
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
fn an_invitation_that_would_miss_its_goal_is_withdrawn_and_leaves_the_run_alone() {
    let mut visit = visit_to_raft();
    let goal = Instruction::read("goal status blocked within 1 s").expect("it is valid");
    visit.tour.start.invitations[0].script.push(goal);
    assert!(visit.tour.take(&mut visit.playback).is_err());
    assert!(visit.tour.offer(&visit.playback.player()).is_none());
    assert!(!visit.playback.player().current_branch().is_readers_own());
}
