//! Tests what a reader can do with an example that was recorded by hand.

use netsplit_catalogue::resolve;
use netsplit_engine::controls::{Msg, Playback};
use netsplit_engine::player::{Side, SpeedMode};
use netsplit_engine::scenario::text::InputFormat;
use netsplit_lessons::example::{read_lesson, run_of};
use netsplit_lessons::{Guide, State};
use netsplit_sim::Outcome;
use std::rc::Rc;

const PROPOSAL: &str = include_str!("../cases/examples/paxos-by-hand.md");
const WRITE: &str = include_str!("../cases/examples/quorum-given-version.md");
const FRAME: f64 = 0.05;

struct Talk {
    playback: Playback,
    guide: Option<Guide>,
}

impl Talk {
    fn lesson(text: &str) -> Self {
        let lesson = read_lesson(text).unwrap();
        let mut player = netsplit_lessons::player(&lesson).unwrap();
        let guide = Guide::begin_on_page(Rc::new(lesson), &mut player, false);
        Talk { playback: Playback::from_player(player), guide: Some(guide) }
    }

    /// A link, or an embed whose example has no captions.
    fn plain_run() -> Self {
        Talk { playback: resolve::playback(&run_of(PROPOSAL).unwrap()).unwrap(), guide: None }
    }

    fn send(&mut self, msg: Msg) {
        self.playback.handle_msg(Side::Left, msg);
    }

    fn act(&mut self, line: &str) {
        let player = self.playback.player();
        let input = InputFormat { lab: player.lab(), nodes: player.node_names() }.parse(line).unwrap();
        drop(player);
        self.send(Msg::Act(input));
    }

    fn frame(&mut self) {
        self.playback.advance_by_real_seconds(FRAME, || 0.0);
        if let Some(guide) = &mut self.guide {
            guide.pass_seconds(FRAME);
            guide.follow(&mut self.playback.player_mut());
            guide.fit_pace(&mut self.playback.player_mut());
        }
    }

    /// Plays until the lesson rests, and returns the number of frames.
    fn finish_step(&mut self) -> usize {
        let mut frames = 0;
        while self.guide.as_ref().is_some_and(|guide| matches!(guide.state(), State::Moving(_))) {
            self.frame();
            frames += 1;
        }
        frames
    }

    fn press(&mut self) {
        self.guide.as_mut().unwrap().press(&mut self.playback.player_mut());
    }

    fn is_held(&self) -> bool {
        self.playback.player().world().holds_messages()
    }

    fn chooses_a_value(&mut self) -> bool {
        (0..600).any(|_| {
            self.frame();
            self.playback.player().status().text().starts_with("X ")
        })
    }
}

#[test]
fn after_a_crash_and_play_messages_flow_again() {
    for mut talk in [Talk::lesson(PROPOSAL), Talk::plain_run()] {
        talk.finish_step();
        talk.send(Msg::SetRunning(false));
        talk.act("kill a1");
        talk.frame();
        assert!(talk.is_held(), "the lecturer can go on by hand");
        talk.send(Msg::TogglePlay);
        assert!(talk.chooses_a_value());
    }
}

#[test]
fn a_request_of_the_lecturers_own_is_delivered_without_pressing_play() {
    let mut talk = Talk::lesson(WRITE);
    talk.finish_step();
    talk.act("kill n1");
    talk.act("c1 read to=n2 key=x");
    let has_read = |talk: &Talk| {
        let player = talk.playback.player();
        let read = player.world().client_operations().last().filter(|it| it.f == "read");
        read.and_then(|it| it.ended.clone()).map(|(_, outcome)| outcome)
    };
    let outcome = (0..600).find_map(|_| {
        talk.frame();
        has_read(&talk)
    });
    assert_eq!(outcome, Some(Outcome::Ok(Some("v1".to_owned()))));
}

#[test]
fn a_run_that_is_playing_lets_messages_flow_once_the_reader_acts() {
    let mut talk = Talk::plain_run();
    talk.playback.set_playing(true);
    assert!(!talk.chooses_a_value());
    talk.act("kill a1");
    assert!(talk.chooses_a_value());
}

#[test]
fn the_script_holds_its_messages_when_it_is_resumed_or_returned_to() {
    let mut talk = Talk::lesson(PROPOSAL);
    talk.finish_step();
    talk.send(Msg::TogglePlay);
    talk.frame();
    assert!(!talk.is_held());
    talk.guide.as_mut().unwrap().return_to_lesson(&mut talk.playback.player_mut());
    assert!(talk.is_held());

    talk.press();
    talk.send(Msg::TogglePlay);
    talk.send(Msg::TogglePlay);
    talk.finish_step();
    assert!(talk.is_held() && talk.guide.unwrap().state() == &State::Over);
}

#[test]
fn the_slowest_speed_slows_a_step_whether_or_not_time_passes_in_it() {
    let frames = |speed| {
        let mut talk = Talk::lesson(&PROPOSAL.replacen("```", "Start.\n\n---\n\n```", 1));
        talk.send(Msg::Pace(speed));
        [(); 2].map(|()| {
            talk.press();
            talk.finish_step()
        })
    };
    let usual = frames(SpeedMode::Automatic);
    let slow = frames(SpeedMode::Fixed(-3.0));
    assert!(slow[0] > 3 * usual[0] && slow[1] > 3 * usual[1], "{usual:?} {slow:?}");
}
