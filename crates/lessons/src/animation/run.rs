//! Plays a run as the page does, with the story's sentences as captions.

use super::{AnimationError, Playback, unplayable};
use crate::figure::Figure;
use netsplit_catalogue::{resolve, route};
use netsplit_draw::export::animation::Span;
use netsplit_draw::stage::content::look::Highlights;
use netsplit_engine::player::{Cues, Player, Setup, StopReason};
use netsplit_engine::scenario::Scenario;
use netsplit_sim::{Micros, SentencePart, When};
use netsplit_text::tr;

/// A run that has no end plays for at least this long, and for this long after its last input, in seconds.
const OPEN_END_SECONDS: f64 = 17.0;
const AFTERMATH_SECONDS: f64 = 8.0;
/// The page pauses at a violation. An animation waits there for this many seconds.
const VIOLATION_SECONDS: f64 = 3.0;

/// Returns the address at which the page plays a run from the time `from`, or else from its opening.
pub fn address(scenario: &Scenario, from: Option<Micros>) -> String {
    let shown = from.map_or_default(When::after_all_events_at);
    let run = Scenario { shown, run_check: None, ..scenario.clone() };
    // A scene has a short address, which says what it is.
    let is_same = |address: &String| {
        let Ok(route::Route::Lab(opened)) = route::parse(address) else { return false };
        opened.seed == run.seed
            && opened.inputs == run.inputs
            && opened.settings.given().eq(run.settings.given())
    };
    route::start_address(&run).ok().filter(is_same).unwrap_or_else(|| route::address(&run))
}

pub struct RunPlayback {
    player: Player,
    until: Option<When>,
    /// The simulated time of the run's last input.
    last_input: Micros,
    /// The seconds for which a run without an end goes on.
    seconds_left: f64,
    /// The seconds for which the run stays where it is.
    pause: f64,
    has_ended: bool,
    has_captions: bool,
}

impl RunPlayback {
    pub fn new(
        scenario: &Scenario,
        from: Option<Micros>,
        until: Option<When>,
        figure: &Figure,
    ) -> Result<Self, AnimationError> {
        let mut scenario = Scenario { run_check: None, ..scenario.clone() };
        let lab = resolve::check(&scenario).map_err(unplayable)?;
        let opening = Setup::from_scenario(lab, &scenario).opening_for_reader(&scenario.inputs);
        scenario.shown = from.map_or(opening, When::after_all_events_at);
        let last_input = scenario.inputs.last().map_or(0, |input| input.when.at);
        let scene = scenario.scene.as_deref().and_then(|id| lab.scene(id));
        let scene_end = scene.map(|scene| scene.until).filter(|end| *end >= last_input);
        let until = until.or(scene_end.map(When::after_all_events_at));
        if until.is_some_and(|until| until.at <= scenario.shown.at) {
            return Err(AnimationError::Empty);
        }
        let (mut player, _) = resolve::player(&scenario).map_err(unplayable)?;
        figure.apply_to_player(&mut player);
        player.narrator.omit_remedy();
        player.pace.set_cues(Cues::Pace);
        player.pace.set_follows_reader(true);
        player.pace.set_playing(true);
        player.narrator.begin_in_silence(&player.timeline);
        Ok(RunPlayback {
            player,
            until,
            last_input,
            seconds_left: OPEN_END_SECONDS,
            pause: 0.0,
            has_ended: false,
            has_captions: !figure.hides("sentence"),
        })
    }

    fn end(&mut self) {
        self.has_ended = true;
        self.player.pace.set_playing(false);
    }
}

impl Playback for RunPlayback {
    fn player(&self) -> &Player {
        &self.player
    }

    fn advance(&mut self, seconds: f64) {
        self.pause -= seconds;
        if self.has_ended || self.pause > 0.0 {
            return;
        }
        self.player.pace.set_playing(true);
        let stop = self.player.advance_by_real_seconds(seconds);
        let now = self.player.current_instant().at;
        self.seconds_left -= seconds;
        if now < self.last_input {
            self.seconds_left = self.seconds_left.max(AFTERMATH_SECONDS);
        }
        match (self.until, stop) {
            (Some(until), _) if now >= until.at => {
                // The last step can have gone beyond the end.
                self.player.seek(until);
                self.end();
            }
            (_, StopReason::Stuck | StopReason::RecordingFull) => self.end(),
            (_, StopReason::Violation) => self.pause = VIOLATION_SECONDS,
            (None, _) if self.seconds_left <= 0.0 => self.end(),
            _ => {}
        }
    }

    fn has_ended(&self) -> Result<bool, AnimationError> {
        self.player.world().stuck_explanation().map_or(Ok(self.has_ended), |why| Err(unplayable(why)))
    }

    fn caption(&self) -> Vec<Span> {
        let span = |part| match part {
            SentencePart::Node(text) => Span { text, is_bold: true },
            SentencePart::Value(text) => Span { text, is_bold: false },
            SentencePart::Words(text) => Span { text: text.to_string(), is_bold: false },
        };
        let parts = self.player.sentence().map(|told| told.line.sentence_parts(self.player.node_titles()));
        parts.into_iter().flatten().map(span).collect()
    }

    fn highlights(&self, chosen: &Highlights) -> Highlights {
        Highlights {
            subject: self.player.subject(),
            is_narrated: self.has_captions && self.player.is_narrated(),
            sentence: self.player.sentence_about_events(),
            ..chosen.clone()
        }
    }

    fn title(&self) -> String {
        let lab = self.player.lab();
        let setup = &self.player.current_branch().setup;
        let scene = setup.scene.and_then(|id| lab.titled(id)).map(|(_, title)| tr(title));
        let detail = Some(setup.caption.as_str()).filter(|caption| !caption.is_empty()).or(scene);
        let lab = tr(lab.about.title);
        detail.map_or_else(|| lab.to_owned(), |detail| format!("{lab}: {detail}"))
    }

    fn too_long(&self) -> AnimationError {
        AnimationError::RunTooLong(self.player.current_instant().at)
    }
}
