//! Plays an example from start to finish, to find the instant at which each step ends.

use super::{Ends, read_lesson, run_so_far};
use crate::check::Finding;
use crate::{Guide, State, open, plain, slides};
use netsplit_draw::stage::content::look::Highlights;
use netsplit_engine::player::{Player, is_slice_over};
use netsplit_engine::scenario::{EVENTS_MAX, Scenario};
use netsplit_lesson_format::Lesson;
use netsplit_text::t;
use std::rc::Rc;

/// An example that is being played without a reader. On the page, this takes as many time slices as it needs.
pub struct Playthrough {
    guide: Guide,
    player: Player,
    start: Scenario,
    ends: Ends,
    highlights: Vec<Highlights>,
    is_over: bool,
}

impl Playthrough {
    /// Starts to play. The lesson's lab must be loaded.
    ///
    /// # Errors
    /// Fails if the lab, a setting or a `given` line is wrong.
    pub fn new(lesson: Lesson) -> Result<Self, Finding> {
        let player = open::player(&lesson).map_err(|why| Finding::error(why.place, why.to_string()))?;
        Ok(Playthrough::of(lesson, player))
    }

    /// `player` must be at the start of the lesson's run.
    pub(crate) fn of(lesson: Lesson, mut player: Player) -> Self {
        let start = run_so_far(&player);
        let guide = Guide::begin_unattended(Rc::new(lesson), &mut player);
        Playthrough { guide, player, start, ends: Ends::default(), highlights: Vec::new(), is_over: false }
    }

    /// Plays until the time slice is over. Returns whether the example has ended.
    ///
    /// # Errors
    /// Says where the example gets stuck. The steps before that place have their [ends](Playthrough::ends).
    pub fn advance(&mut self) -> Result<bool, Finding> {
        while !self.is_over {
            let error = |why| Err(Finding::error(self.guide.place(), why));
            match self.guide.state() {
                State::Stuck(why) => return error(plain(why).trim_end_matches('.').to_owned()),
                _ if self.player.current_instant().events > EVENTS_MAX => {
                    return error(
                        t!("the run has too many events by now. Wait for a shorter time").to_owned(),
                    );
                }
                State::Resting | State::Over => {
                    self.ends.push(&self.player);
                    self.highlights.push(slides::highlights(&self.guide));
                    self.is_over = *self.guide.state() == State::Over;
                }
                _ => {}
            }
            if !self.is_over {
                self.guide.press(&mut self.player);
            }
            if is_slice_over() {
                break;
            }
        }
        Ok(self.is_over)
    }

    /// Returns how the stage looks at the end of each step that has been played.
    pub fn highlights(&self) -> &[Highlights] {
        &self.highlights
    }

    /// Returns the short name of each node, and the name that readers see.
    pub fn nodes(&self) -> impl Iterator<Item = (&String, &String)> {
        self.player.node_names().iter().zip(self.player.node_titles())
    }

    /// Returns the run before the first step.
    pub fn start(&self) -> &Scenario {
        &self.start
    }

    /// Returns the run at the end of each step that has been played.
    pub fn ends(&self) -> &Ends {
        &self.ends
    }

    /// Returns the run as far as it has been played.
    pub fn run(&self) -> Scenario {
        run_so_far(&self.player)
    }
}

/// Returns the run at the end of an example. Use this only where there are no time slices.
///
/// # Errors
/// Returns the example's mistakes.
pub fn run_of(text: &str) -> Result<Scenario, Vec<Finding>> {
    run_of_lesson(read_lesson(text)?).map_err(|why| vec![why])
}

/// Like [`run_of`], for an example that has been read.
///
/// # Errors
/// Says where the example gets stuck.
pub fn run_of_lesson(lesson: Lesson) -> Result<Scenario, Finding> {
    let mut playthrough = Playthrough::new(lesson)?;
    while !playthrough.advance()? {}
    Ok(playthrough.run())
}
