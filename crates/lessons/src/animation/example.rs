//! Plays an example as if its reader pressed *Next* as soon as they had read each caption.

use super::{AnimationError, Playback, unplayable};
use crate::figure::Figure;
use crate::{Guide, Preview, Said, Speech, State, plain, slides};
use netsplit_draw::export::animation::Span;
use netsplit_draw::stage::content::look::Highlights;
use netsplit_engine::player::{Player, WORDS_PER_SECOND};
use netsplit_lesson_format::{Answers, Lesson};
use netsplit_text::word_count;
use std::rc::Rc;

/// The time that the eye needs to find a new caption, and to take in the picture at the end of a step, in seconds.
const FINDING_SECONDS: f64 = 0.6;
const LOOKING_SECONDS: f64 = 1.5;

pub struct ExamplePlayback {
    guide: Guide,
    player: Player,
    caption: Vec<Span>,
    /// How many of the step's captions have been shown.
    captions_shown: usize,
    /// The seconds until the caption has been read.
    reading: f64,
    /// The seconds for which the guide has been waiting for a press.
    resting: f64,
}

impl ExamplePlayback {
    pub fn new(lesson: Rc<Lesson>, figure: &Figure) -> Result<Self, AnimationError> {
        let mut player = crate::player(&lesson).map_err(unplayable)?;
        figure.apply_to_player(&mut player);
        player.narrator.omit_remedy();
        let guide = Guide::begin_on_page(lesson, &mut player, false);
        let mut playback = ExamplePlayback {
            guide,
            player,
            caption: Vec::new(),
            captions_shown: 0,
            reading: 0.0,
            resting: 0.0,
        };
        playback.catch_up();
        Ok(playback)
    }

    /// Shows the next caption once the previous one has been read, and hides a status that would give an answer away.
    fn catch_up(&mut self) {
        if let Some(next) = self.next_caption().filter(|_| self.reading <= 0.0) {
            let text: String = next.iter().map(|span| span.text.as_str()).collect();
            self.reading = FINDING_SECONDS + word_count(&text) as f64 / WORDS_PER_SECOND;
            self.caption = next;
            self.captions_shown += 1;
        }
        let hides_status = self.guide.hides_status(&self.player);
        self.player.narrator.set_status_hidden(hides_status);
    }

    fn next_caption(&self) -> Option<Vec<Span>> {
        let mut caption = captions(&self.guide, &self.player).into_iter().nth(self.captions_shown)?;
        let heading = self.guide.lesson().steps[self.guide.step()].heading.as_ref();
        if let Some(heading) = heading.filter(|_| self.captions_shown == 0) {
            caption.insert(0, Span { text: format!("{heading} · "), is_bold: true });
        }
        Some(caption)
    }

    fn play(&mut self, seconds: f64) {
        if self.guide.is_between_actions() {
            self.guide.pass_seconds(seconds);
        } else {
            self.guide.fit_pace(&mut self.player);
            self.player.advance_by_real_seconds(seconds);
        }
        self.guide.follow(&mut self.player);
    }

    fn press(&mut self) {
        let step = self.guide.step();
        self.guide.press(&mut self.player);
        self.resting = 0.0;
        if self.guide.step() != step {
            self.caption.clear();
            self.captions_shown = 0;
        }
    }
}

impl Playback for ExamplePlayback {
    fn player(&self) -> &Player {
        &self.player
    }

    fn advance(&mut self, seconds: f64) {
        self.reading -= seconds;
        if self.next_caption().is_some() {
            // The run waits for the reader.
        } else if self.guide.is_under_way() {
            self.play(seconds);
        } else if self.reading > 0.0 || self.resting < LOOKING_SECONDS {
            // Pausing counts as a change, after which the frame would have to be drawn again.
            if self.player.pace.is_playing() {
                self.player.pace.set_playing(false);
            }
            self.resting += seconds;
        } else if *self.guide.state() != State::Over {
            self.press();
        }
        self.catch_up();
    }

    fn has_ended(&self) -> Result<bool, AnimationError> {
        match self.guide.state() {
            State::Stuck(why) => Err(unplayable(plain(why).trim_end_matches('.'))),
            State::Over => Ok(self.reading <= 0.0 && self.next_caption().is_none()),
            _ => Ok(false),
        }
    }

    fn caption(&self) -> Vec<Span> {
        self.caption.clone()
    }

    fn highlights(&self, chosen: &Highlights) -> Highlights {
        slides::highlights(&self.guide).with_choices_of(chosen)
    }

    fn title(&self) -> String {
        self.guide.lesson().title.clone()
    }

    fn too_long(&self) -> AnimationError {
        AnimationError::ExampleTooLong(self.guide.step() + 1)
    }
}

/// Returns the captions of the step so far: one for each paragraph, for its question and for the answer.
fn captions(guide: &Guide, player: &Player) -> Vec<Vec<Span>> {
    match guide.preview() {
        Some(Preview::Said(block)) => return paragraphs(block).into_iter().take(1).collect(),
        Some(Preview::Question(words)) => return vec![spans(words)],
        None => {}
    }
    let (before, after) = guide.around_question();
    let mut all: Vec<Vec<Span>> = before.iter().flat_map(paragraphs).collect();
    all.extend(guide.question().map(|question| spans(&guide.asked(&question.text, player))));
    all.extend(answer(guide, player));
    all.extend(after.iter().flat_map(paragraphs));
    all
}

/// Returns the right choices and the reason, once they are known. The wrong ones would only take time to read.
fn answer(guide: &Guide, player: &Player) -> Option<Vec<Span>> {
    let (_, reason) = guide.feedback(player).filter(|_| !guide.is_answer_untested())?;
    let mut caption = Vec::new();
    if let Answers::Choose(choices) = &guide.question()?.answers {
        for choice in choices.iter().filter(|choice| choice.right) {
            let text = plain(&guide.asked(&choice.text, player));
            caption.push(Span { text: format!("{}. ", text.trim_end_matches('.')), is_bold: true });
        }
    }
    caption.extend(spans(&reason));
    Some(caption)
}

fn paragraphs(block: &Said) -> Vec<Vec<Span>> {
    match block {
        Said::Paragraph(words) => vec![spans(words)],
        Said::List(items) => items.iter().map(|item| spans(item)).collect(),
        Said::Code(text) => vec![vec![Span { text: text.clone(), is_bold: false }]],
    }
}

fn spans(words: &[Speech]) -> Vec<Span> {
    let span = |piece: &Speech| Span {
        text: plain(std::slice::from_ref(piece)),
        is_bold: matches!(piece, Speech::Strong(_) | Speech::Emphasis(_) | Speech::Node(_)),
    };
    words.iter().map(span).collect()
}
