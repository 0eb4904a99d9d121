//! What an animation plays. The picture and the link below it are both made from this one value.

use super::{AnimationError, run, unplayable};
use crate::example::{link, read_lesson};
use netsplit_catalogue::route::{self, LessonSource};
use netsplit_catalogue::{lessons, resolve};
use netsplit_engine::player::Setup;
use netsplit_engine::scenario::Scenario;
use netsplit_lesson_format::Lesson;
use netsplit_sim::{Micros, When};
use netsplit_text::t;

#[derive(Clone)]
pub enum Source {
    /// A run, which the story narrates.
    Run {
        scenario: Box<Scenario>,
        /// The simulated time at which to begin. By default, that is where the page opens the run.
        from: Option<Micros>,
        /// By default, a scene plays to its end, and any other run for about twenty seconds.
        until: Option<When>,
    },
    /// An example or a lesson, with its own captions. Unless it holds its text, it must have been loaded.
    Lesson(LessonSource),
}

impl Source {
    pub fn example(text: &str) -> Self {
        Source::Lesson(LessonSource::Text(link::encode(text)))
    }

    /// Returns the address at which the page plays the same run.
    pub fn address(&self) -> String {
        match self {
            Source::Run { scenario, from, .. } => run::address(scenario, *from),
            Source::Lesson(LessonSource::From { path, .. }) => {
                route::lesson_source_address(&LessonSource::From { path: path.clone(), watch: false }, 0)
            }
            Source::Lesson(which) => route::lesson_source_address(which, 0),
        }
    }

    /// Returns the initial conditions of the run, or of a lesson's first run.
    ///
    /// # Errors
    /// Fails if the source can't be played.
    pub fn setup(&self) -> Result<Setup, AnimationError> {
        Ok(match self {
            Source::Run { scenario, .. } => {
                Setup::from_scenario(resolve::check(scenario).map_err(unplayable)?, scenario)
            }
            Source::Lesson(which) => {
                crate::player(&lesson_of(which)?).map_err(unplayable)?.current_branch().setup.clone()
            }
        })
    }
}

/// # Errors
/// Fails if the text has a mistake, or the lesson hasn't been loaded.
pub fn lesson_of(which: &LessonSource) -> Result<Lesson, AnimationError> {
    let LessonSource::Text(payload) = which else {
        return lessons::of(which).ok_or_else(|| unplayable(t!("the lesson hasn't loaded. Reload the page")));
    };
    read_lesson(&link::decode(payload).map_err(unplayable)?).map_err(|mistakes| unplayable(&mistakes[0].why))
}
