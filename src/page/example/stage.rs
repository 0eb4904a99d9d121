//! Keeps the picture on the stage and the example's text in agreement.

use super::editor::{ExampleEditor, Shown};
use netsplit_draw::stage::content::look::Highlights;
use netsplit_draw::stage::primitives::geometry::Point;
use netsplit_engine::controls::{Msg, Playback};
use netsplit_engine::player::Side;
use netsplit_lesson_format::Staging;
use netsplit_lessons::example::staging;
use std::rc::Rc;

impl ExampleEditor {
    /// Whether the stage shows the example's picture. An editor that only lists objections leaves the lab as it is.
    pub(super) fn owns_stage(&self) -> bool {
        self.has_work() || matches!(self.shown, Shown::Steps | Shown::Text)
    }

    /// Shows what the text says. While the text has a mistake, the picture stays as it was.
    pub(super) fn update_stage(&mut self, playback: &mut Playback) {
        let Some(example) = &self.document.example else { return };
        let step = self.staged_step.filter(|_| self.set_up.is_none());
        let light = step.and_then(|step| self.document.highlights_after(step));
        let light = light.unwrap_or_else(|| staging::highlights(&example.staging()));
        playback.is_outline = light.is_outline;
        playback.shows_vector_clocks = light.vector_clocks;
        // Scaled into the room that the forms leave, the canvas would be too small to read.
        let canvas = light.canvas.clone().filter(|_| self.set_up.is_none());
        self.highlights = Rc::new(Highlights { is_edited: true, canvas, ..light });
    }

    /// Handles a message that changes how the stage looks, and writes the change into the text.
    pub(super) fn restage(&mut self, msg: Msg, playback: &mut Playback) {
        let Some(mut example) = self.document.example.clone() else { return };
        let mut new = example.staging();
        match msg {
            Msg::MoveCard { node, x, y } => {
                let to = Point::new(f64::from(x), f64::from(y));
                staging::move_card(&mut new, &self.highlights, &playback.player(), node, to);
            }
            Msg::ToggleOutline => new.is_outline = !new.is_outline,
            _ => {
                playback.handle_msg(Side::Left, msg);
                new.has_vector_clocks = playback.shows_vector_clocks;
            }
        }
        example.set_staging(new);
        if self.is_written {
            self.history.note_run(&playback.player());
            self.change("", example.text());
        } else {
            self.load(example.text());
        }
    }

    pub(super) fn sort_sides(&self, msg: &mut Msg, playback: &Playback) {
        let inputs = match msg {
            Msg::Act(input) => std::slice::from_mut(input),
            Msg::ActAll(inputs) => inputs.as_mut_slice(),
            _ => return,
        };
        let Some(example) = self.document.example.as_ref().filter(|_| self.owns_stage()) else { return };
        for input in inputs {
            staging::sort_sides(&example.staging(), &self.highlights, &playback.player(), input);
        }
    }
}

pub fn staging_on_screen(playback: &Playback) -> Staging {
    Staging {
        is_outline: playback.is_outline,
        has_vector_clocks: playback.shows_vector_clocks,
        ..Staging::default()
    }
}
