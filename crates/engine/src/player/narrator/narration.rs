//! Chooses the beats. The sentence, the emphasis and the speed all follow from the present one.
//!
//! A beat is stretched over the time that its sentence takes to read, and the run hurries between beats to win that
//! time back. [`News`] is always told. Any other line is told only if the time for it has been saved.

use super::beat::{Beat, Line};
use super::news::News;
use crate::player::pace::{Pace, Speed, StopReason, is_flowing};
use crate::player::timeline::Timeline;
use netsplit_kit::lab::Aim;
use netsplit_sim::{Micros, StoryRecord, When};
use netsplit_text::word_count;
use std::cell::Cell;

/// The usual limit for subtitles.
pub const WORDS_PER_SECOND: f64 = 3.0;
/// The time that the eye needs to find a new sentence, in seconds.
const FINDING_SECONDS: f64 = 0.15;
/// The least time for which a sentence stays, in seconds.
const READING_SECONDS_MIN: f64 = 1.0;
/// Where playback doesn't wait for the reader, a beat that is shorter than this many seconds would only flicker.
const GLIMPSE_SECONDS: f64 = 0.2;
/// A flowing picture stutters if it is slowed down by more than this factor.
const STRETCH_MAX: f64 = 4.0;
/// Lines that are no news make a run at most this many times as long.
const LENGTHENING_MAX: f64 = 1.2;
/// The most seconds that can be saved up for such lines, and the most that have to be won back.
const SPARE_SECONDS_MAX: f64 = 3.0;
const DEBT_SECONDS_MAX: f64 = 6.0;
/// A kind of line that the reader hasn't had yet can cost this many seconds more than have been saved.
const CREDIT_SECONDS: f64 = 1.0;
/// The speed between beats, as a multiple of the usual one, until enough has been saved.
const HURRY: f64 = 2.5;
/// The time constant with which playback approaches a consequence, in seconds.
const APPROACH_SECONDS: f64 = 0.4;
/// How many lines that are no news are tried in one tick, which bounds a frame's work.
const TRIES_MAX: usize = 2;

/// Where the playhead was after a tick. Any difference means that it has jumped, or that somebody has acted.
#[derive(Clone, Copy, PartialEq)]
struct Place {
    jumps: u64,
    at: Micros,
    inputs: u64,
}

impl Place {
    fn of(timeline: &Timeline) -> Self {
        let inputs = timeline.applied_inputs().len() as u64;
        Place { jumps: timeline.playhead.jump_count(), at: timeline.current_instant().at, inputs }
    }

    fn has_been_left(self, timeline: &Timeline) -> bool {
        Place { inputs: self.inputs, ..Place::of(timeline) } != self
    }
}

/// What the reader has been told since the playhead last jumped.
#[derive(Default)]
pub struct Narration {
    /// Increases whenever a sentence comes or goes in a tick.
    pub revision: u64,
    /// The index of the line that the last tick has left on the screen.
    shown: Option<usize>,
    place: Option<Place>,
    /// The latest beat, which might not have begun yet.
    beat: Option<Beat>,
    unread_seconds: f64,
    is_consequence: bool,
    /// The index of the first line that has been neither told nor skipped.
    next: usize,
    news: News,
    /// The time of the consequence that playback is hurrying to.
    destination: Option<Micros>,
    spare_seconds: f64,
    /// The beat of a still picture, with the timeline's revision and the instant for which it was cut.
    still: Cell<Option<(u64, When, Option<Beat>)>>,
}

fn reading_seconds(timeline: &Timeline, told: &StoryRecord) -> f64 {
    let words = word_count(&told.line.plain_text(&timeline.current_branch().titles)) as f64;
    (FINDING_SECONDS + words / WORDS_PER_SECOND).max(READING_SECONDS_MIN)
}

fn line_at(timeline: &Timeline, index: usize) -> Option<Line<'_>> {
    timeline.trace().story_lines(index..index + 1).next()
}

fn latest_line(timeline: &Timeline) -> Option<Line<'_>> {
    line_at(timeline, timeline.story_line_count_at_playhead().checked_sub(1)?)
}

/// What is shown.
impl Narration {
    /// Returns the line of the present beat. In a still picture, that can be the latest line, even if it was skipped.
    pub fn sentence<'a>(&self, timeline: &'a Timeline, pace: &Pace) -> Option<&'a StoryRecord> {
        // The next tick begins with the fault, even if the same action has already led to other lines.
        let answer =
            self.first_answer(timeline).filter(|(_, told)| told.event.is_none() && pace.is_playing());
        if let Some((_, fault)) = answer {
            return Some(fault);
        }
        let is_still = !pace.is_playing() || self.place != Some(Place::of(timeline));
        let beat = self.present(timeline).or_else(|| is_still.then(|| self.still(timeline))?)?;
        line_at(timeline, beat.index).map(|(_, told)| told)
    }

    pub fn tells_consequence(&self, timeline: &Timeline) -> bool {
        self.is_consequence && self.present(timeline).is_some()
    }

    fn present(&self, timeline: &Timeline) -> Option<Beat> {
        let is_undisturbed = self.place == Some(Place::of(timeline));
        self.beat.filter(|beat| is_undisturbed && beat.contains(timeline.current_instant()))
    }

    /// Returns the first line that the actions since the last tick have led to.
    fn first_answer<'a>(&self, timeline: &'a Timeline) -> Option<Line<'a>> {
        let before = self.place.filter(|place| !place.has_been_left(timeline))?;
        let index = timeline.trace().story.first_index_where(|told| told.inputs > before.inputs);
        line_at(timeline, index).filter(|_| index < timeline.story_line_count_at_playhead())
    }

    fn still(&self, timeline: &Timeline) -> Option<Beat> {
        let now = timeline.current_instant();
        let beat = match self.still.get() {
            Some((revision, when, beat)) if revision == timeline.revision() && when == now => beat,
            _ => latest_line(timeline).and_then(|line| Beat::cut(timeline, line, now.at + 1, 0)),
        };
        self.still.set(Some((timeline.revision(), now, beat)));
        beat
    }
}

/// What happens between ticks.
impl Narration {
    /// Begins with no sentence. The first tick can still tell a fault, or a line whose messages are just leaving.
    pub fn begin_in_silence(&mut self, timeline: &Timeline) {
        let is_fresh = |(_, told): &Line| {
            let has_sent = |event| timeline.trace().messages_sent_by(event).any(|(_, it)| !it.style.routine);
            told.event.is_none_or(|event| told.when.at == timeline.current_instant().at && has_sent(event))
        };
        let latest = latest_line(timeline).filter(is_fresh);
        let next = latest.map_or(timeline.story_line_count_at_playhead(), |(index, _)| index);
        self.start_afresh(timeline, None, next);
    }

    fn start_afresh(&mut self, timeline: &Timeline, beat: Option<Beat>, next: usize) {
        let place = Some(Place::of(timeline));
        *self = Narration { revision: self.revision, place, beat, next, ..Narration::default() };
    }

    /// Starts afresh if the playhead has jumped. The reader has then had the latest line in front of them.
    pub fn notice_jump(&mut self, timeline: &Timeline) {
        if self.place.is_none_or(|place| place.has_been_left(timeline)) {
            let beat = latest_line(timeline).and_then(|line| Beat::cut(timeline, line, Micros::MAX, 0));
            self.start_afresh(timeline, beat, timeline.story_line_count_at_playhead());
        }
    }

    /// Turns to the actions since the last tick. Their outcome is worth reading, even if a request is only queued.
    fn notice_actions(&mut self, timeline: &Timeline) {
        let Some(before) = self.place.filter(|place| *place != Place::of(timeline)) else { return };
        let count = timeline.story_line_count_at_playhead();
        self.next = self.first_answer(timeline).map_or(count, |(index, _)| index);
        self.place = Some(Place::of(timeline));
        self.beat = None;
        self.unread_seconds = 0.0;
        self.spare_seconds = SPARE_SECONDS_MAX;
        let actions = timeline.applied_inputs().get(before.inputs as usize..).unwrap_or_default();
        self.news.note_actions(timeline, actions, self.next);
    }

    /// Drops all plans, as after a jump.
    pub fn forget(&mut self) {
        self.place = None;
    }

    /// Makes way for the latest line where playback has paused by itself, unless the sentence is still being read.
    /// What a scene has left untold ends with it.
    pub fn after_stop(&mut self, pace: &Pace, why: StopReason) {
        if why == StopReason::SceneEnd {
            self.forget();
        } else if self.unread_seconds <= 0.0 || !pace.waits_for_reader() {
            self.beat = None;
            self.unread_seconds = 0.0;
        }
    }
}

/// The steps of a tick, in order.
impl Narration {
    /// Returns the speed that follows from the present beat, or from the lack of one.
    pub fn speed(&mut self, timeline: &mut Timeline, pace: &Pace, usual: Speed) -> Speed {
        self.notice_jump(timeline);
        self.notice_actions(timeline);
        // Whoever has asked for a pause is waiting for it.
        self.news.is_late = pace.pause_condition().is_some() && self.spare_seconds < 0.0;
        self.news.point = match timeline.current_branch().untouched_scene().map(|scene| &scene.point) {
            Some(Aim::Reach(name)) => Some(name),
            _ => None,
        };
        if !pace.waits_for_reader() {
            return usual;
        }
        self.destination =
            self.news.consequences.next_time(timeline).filter(|_| pace.can_skip_ahead(timeline));
        let now = timeline.playhead.time_us();
        let speed = self.destination.map_or(usual, |at| usual.towards(now, at, APPROACH_SECONDS));
        // The calm at the start of a scene shows what its fault is going to change.
        let has_begun = self.beat.is_some() || timeline.current_branch().setup.is_opening;
        match self.present(timeline) {
            Some(beat) if self.unread_seconds > 0.0 => {
                let stretched = (beat.last().at as f64 - now).max(0.0) / 1e6 / self.unread_seconds;
                Speed { factor: speed.factor.min(stretched), ..speed }
            }
            _ if has_begun && self.spare_seconds < SPARE_SECONDS_MAX && Pace::can_hurry(timeline) => {
                Speed { factor: speed.factor.max(usual.factor * HURRY), ..speed }
            }
            _ => speed,
        }
    }

    /// Chooses the next beat if one can begin by the time `until` (µs). Returns the instant that the playhead must not
    /// pass, if there is one.
    pub fn plan(&mut self, timeline: &mut Timeline, pace: &Pace, until: Micros) -> Option<When> {
        let is_being_read = self.unread_seconds > 0.0
            && self.beat.is_some_and(|beat| pace.waits_for_reader() || until < beat.end);
        if !is_being_read && !self.choose(timeline, pace, until) {
            return None;
        }
        let beat = self.beat.filter(|_| pace.waits_for_reader())?;
        Some(if timeline.current_instant() < beat.start { beat.start } else { beat.last() })
    }

    /// Notes that a tick has taken `seconds`, and has covered what usually takes `usual_seconds`.
    pub fn after_tick(&mut self, timeline: &Timeline, seconds: f64, usual_seconds: f64) {
        self.place = Some(Place::of(timeline));
        let now = timeline.current_instant();
        let earned = usual_seconds.min(seconds * HURRY) * LENGTHENING_MAX - seconds;
        self.spare_seconds = (self.spare_seconds + earned).clamp(-DEBT_SECONDS_MAX, SPARE_SECONDS_MAX);
        match &mut self.beat {
            // A pause, or an input that is an event itself, can take the playhead further at the very same time.
            Some(beat) if now > beat.last() && now.at == beat.start.at => beat.start = now,
            Some(beat) if now > beat.last() => self.unread_seconds = 0.0,
            _ => {}
        }
        let shown = self.present(timeline).map(|beat| beat.index);
        if std::mem::replace(&mut self.shown, shown) != shown {
            self.revision += 1;
        } else if shown.is_some() {
            self.unread_seconds -= seconds;
        }
    }
}

/// Which lines become beats.
impl Narration {
    /// Returns whether it has chosen a new beat.
    fn choose(&mut self, timeline: &mut Timeline, pace: &Pace, until: Micros) -> bool {
        let end = timeline.trace().story_index_after(When::after_all_events_at(until)).max(self.next);
        // Nothing else comes between a fault and its consequences.
        let tries = if self.destination.is_some() && pace.waits_for_reader() { 0 } else { TRIES_MAX };
        loop {
            let lines = || timeline.trace().story_lines(self.next..end);
            let news = pace
                .waits_for_reader()
                .then(|| lines().find(|it| self.news.include(timeline, *it)))
                .flatten();
            let others = lines().take_while(|(index, _)| news.is_none_or(|(first, _)| *index < first));
            let mut beat = others
                .filter(|(_, told)| told.when.at >= timeline.current_instant().at)
                .take(tries)
                .find_map(|line| self.cut(timeline, line, self.least_time(timeline, pace, line.1)));
            if beat.is_none() {
                let Some((index, told)) = news else {
                    self.next = end;
                    return false;
                };
                if told.event.is_none() {
                    self.news.note_fault(timeline, index);
                }
                self.next = index + 1;
                beat = line_at(timeline, index).and_then(|line| self.cut(timeline, line, 0));
            }
            if let Some((index, told)) = beat.and_then(|beat| line_at(timeline, beat.index)) {
                self.beat = beat;
                self.next = index + 1;
                self.unread_seconds = reading_seconds(timeline, told);
                self.is_consequence = self.news.note_line(told);
                return true;
            }
        }
    }

    fn cut(&self, timeline: &Timeline, line: Line<'_>, least: Micros) -> Option<Beat> {
        Beat::cut(timeline, line, self.news.next_time_after(timeline, line).unwrap_or(Micros::MAX), least)
    }

    /// Returns the time (µs) that the beat of a line must cover if it is no news. A shorter one would make the picture
    /// stutter, or cost more seconds than have been saved.
    fn least_time(&self, timeline: &Timeline, pace: &Pace, told: &StoryRecord) -> Micros {
        let mut seconds = GLIMPSE_SECONDS;
        if pace.waits_for_reader() {
            let reading = reading_seconds(timeline, told);
            let allowance = match () {
                () if pace.pause_condition().is_some() => 0.0,
                () if self.news.has_read(told) => self.spare_seconds,
                () => self.spare_seconds + CREDIT_SECONDS,
            };
            seconds = (reading - allowance.max(0.0)) / LENGTHENING_MAX;
            if is_flowing(timeline.trace(), told.when.at) {
                seconds = seconds.max(reading / STRETCH_MAX);
            }
        }
        (seconds * pace.speed_at(timeline, told.when.at) * 1e6) as Micros
    }
}
