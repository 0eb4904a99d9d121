//! Plays a run or an example without a reader, at the page's pace, and draws a frame at regular intervals. The page
//! and the command line make every kind of animation from these frames.

mod example;
mod run;
mod source;

pub use source::{Source, lesson_of};

use crate::figure::Figure;
use example::ExamplePlayback;
use netsplit_draw::export::animation::{AnimatedSvg, Bands, FRAME_SECONDS, Frame, Narration, Screen, Span};
use netsplit_draw::export::{FigureOptions, SvgFile};
use netsplit_draw::stage::content::look::Highlights;
use netsplit_draw::stage::static_figure;
use netsplit_engine::player::{Player, stop_slicing};
use netsplit_sim::{FormattedMs, Micros};
use netsplit_text::t;
use run::RunPlayback;

/// The longest that the animation of a run can be, in seconds, and that of a lesson, in minutes.
const SECONDS_MAX: f64 = 120.0;
const LESSON_MINUTES_MAX: f64 = 10.0;
/// How long the last picture stays before the animation starts again, in seconds.
const END_SECONDS: f64 = 3.0;
/// The page advances a run more often than an animation draws it, and its speed eases from one step to the next.
const TICKS_PER_FRAME: u32 = 2;
/// The least height that the status and the captions must leave for the stage, in px.
const STAGE_HEIGHT_MIN: f64 = 120.0;

#[derive(Clone, Debug, PartialEq, Eq, thiserror::Error)]
pub enum AnimationError {
    /// The run or the example can't be played, for this reason.
    #[error("{0}")]
    Unplayable(String),
    #[error("{}", t!("the animation must end after it starts. Choose a later end"))]
    Empty,
    /// A run has got only to this simulated time within the limit.
    #[error("{}", t!(
        "an animation can last at most {most} seconds, and by then this run has only reached {time}. Choose a later \
         start or an earlier end",
        most = SECONDS_MAX,
        time = FormattedMs(*.0)
    ))]
    RunTooLong(Micros),
    /// An example has got only to this step, counted from 1, within the limit.
    #[error("{}", t!(
        "an animation can last at most {most} minutes, and by then this example has only reached step {step}. Shorten \
         its captions, or divide it into two examples",
        most = LESSON_MINUTES_MAX,
        step = .0
    ))]
    ExampleTooLong(usize),
    #[error("{}", t!("the longest caption leaves no room for the stage. Shorten it, or choose a larger size"))]
    NoRoom,
}

/// What a run and an example do differently.
trait Playback {
    fn player(&self) -> &Player;
    /// Lets `seconds` of real time pass.
    fn advance(&mut self, seconds: f64);
    /// Returns whether the picture is the last one.
    fn has_ended(&self) -> Result<bool, AnimationError>;
    fn caption(&self) -> Vec<Span>;
    /// Adds the playback's own emphasis to what the author has chosen.
    fn highlights(&self, chosen: &Highlights) -> Highlights;
    fn title(&self) -> String;
    fn too_long(&self) -> AnimationError;
}

/// The frames of an animation. Each is shown for [`FRAME_SECONDS`].
pub struct Animation {
    playback: Box<dyn Playback>,
    light: Highlights,
    words: Words,
    screen: Screen,
    how: FigureOptions,
    /// The number of frames up to and including the first that shows the last picture.
    moving_frames: usize,
    frames_drawn: usize,
    description: String,
    latest: Option<(Showing, Frame)>,
}

/// What a frame is drawn from. It stays the same while a caption is being read, which is most of an example's time.
#[derive(PartialEq)]
struct Showing {
    changes: u64,
    time_us: f64,
    speed: f64,
    light: Highlights,
    narration: Narration,
}

/// Which words the frames have.
#[derive(Clone, Copy)]
struct Words {
    has_status: bool,
    has_caption: bool,
}

impl Words {
    fn narration(self, playback: &dyn Playback) -> Narration {
        let report = playback.player().status_report().filter(|_| self.has_status);
        let status =
            report.map(|it| if it.is_violation_news { it.status.clone() } else { it.service.clone() });
        Narration { status, caption: if self.has_caption { playback.caption() } else { Vec::new() } }
    }
}

impl Animation {
    /// Plays `source` once without drawing it, to learn how long it takes and how much room its words need. `figure`
    /// and `light` say what the picture shows. Names and sites must be part of `source`, so that its link has them too.
    ///
    /// # Errors
    /// Fails if the source can't be played, takes too long, or has captions that don't fit.
    pub fn new(
        source: &Source,
        figure: &Figure,
        light: &Highlights,
        how: &FigureOptions,
    ) -> Result<Self, AnimationError> {
        // The frames mustn't depend on how fast the machine is.
        stop_slicing();
        let words = Words { has_status: !figure.hides("status"), has_caption: !figure.hides("sentence") };
        let light = figure.highlights(light.clone());
        let mut rehearsal = begin(source, figure)?;
        let mut narrations: Vec<Narration> = Vec::new();
        let mut moving_frames = 0;
        let seconds_max =
            if matches!(source, Source::Lesson(_)) { 60.0 * LESSON_MINUTES_MAX } else { SECONDS_MAX };
        loop {
            narrations.push(words.narration(&*rehearsal));
            moving_frames += 1;
            if rehearsal.has_ended()? {
                break;
            }
            if moving_frames as f64 * FRAME_SECONDS + END_SECONDS > seconds_max {
                return Err(rehearsal.too_long());
            }
            advance_one_frame(&mut *rehearsal);
        }
        narrations.dedup();
        let bands = Bands::for_all(&narrations, how);
        if bands.stage_height(how) < STAGE_HEIGHT_MIN {
            return Err(AnimationError::NoRoom);
        }
        let mut captions: Vec<String> = narrations.iter().map(Narration::caption_text).collect();
        captions.retain(|caption| !caption.is_empty());
        captions.dedup();
        if captions.is_empty() {
            captions.push(static_figure::about(&rehearsal.player().moment(), &light));
        }
        Ok(Animation {
            playback: begin(source, figure)?,
            light,
            words,
            screen: Screen::new(how, bands),
            how: *how,
            moving_frames,
            frames_drawn: 0,
            description: captions.join(" "),
            latest: None,
        })
    }

    pub fn title(&self) -> String {
        self.playback.title()
    }

    /// Returns the number of frames, including those that have been drawn.
    pub fn frame_count(&self) -> usize {
        self.moving_frames + libm::floor(END_SECONDS / FRAME_SECONDS) as usize
    }

    /// Returns the animated SVG, once all frames have been added to `svg`. See [`AnimatedSvg::finish`].
    pub fn finish_svg(&self, svg: AnimatedSvg, follows_scheme: bool) -> SvgFile {
        svg.finish(&self.how, [&self.title(), &self.description], follows_scheme)
    }
}

impl Iterator for Animation {
    type Item = Frame;

    fn next(&mut self) -> Option<Frame> {
        if self.frames_drawn == self.frame_count() {
            return None;
        }
        stop_slicing();
        if (1..self.moving_frames).contains(&self.frames_drawn) {
            advance_one_frame(&mut *self.playback);
        }
        self.frames_drawn += 1;
        let player = self.playback.player();
        let showing = Showing {
            changes: player.change_counter(),
            time_us: player.timeline.playhead.time_us(),
            speed: player.pace.speed(),
            narration: self.words.narration(&*self.playback),
            light: self.playback.highlights(&self.light),
        };
        let frame = match self.latest.take() {
            Some((shown, frame)) if shown == showing && !self.screen.is_settling() => frame,
            _ => self.screen.draw(player, &showing.light, &showing.narration),
        };
        self.latest = Some((showing, frame.clone()));
        Some(frame)
    }
}

fn begin(source: &Source, figure: &Figure) -> Result<Box<dyn Playback>, AnimationError> {
    Ok(match source {
        Source::Run { scenario, from, until } => Box::new(RunPlayback::new(scenario, *from, *until, figure)?),
        Source::Lesson(which) => Box::new(ExamplePlayback::new(lesson_of(which)?.into(), figure)?),
    })
}

fn advance_one_frame(playback: &mut dyn Playback) {
    for _ in 0..TICKS_PER_FRAME {
        playback.advance(FRAME_SECONDS / f64::from(TICKS_PER_FRAME));
    }
}

fn unplayable(why: impl std::fmt::Display) -> AnimationError {
    AnimationError::Unplayable(why.to_string())
}
