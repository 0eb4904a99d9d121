//! The lesson card, with the lesson's text, questions and buttons.

use super::auto_scroll::ScrollToNewestText;
use super::rich_text::{inline_text_view, text_block_view};
use super::{poll, summaries, task};
use crate::platform::saved_file;
use netsplit_catalogue::labs;
use netsplit_catalogue::route::{self, LessonSource};
use netsplit_draw::class::class;
use netsplit_engine::controls::{LessonAction, Msg};
use netsplit_engine::player::Player;
use netsplit_engine::words::Glossary;
use netsplit_lesson_format::{Answers, Choice, Question, Section};
use netsplit_lessons::example::link;
use netsplit_lessons::{Answer, Guide, OffScript, PollPhase, Preview, State, TaskProgress, section_text};
use netsplit_text::{t, tr};
use yew::prelude::*;

pub struct LessonCardProps<'a> {
    pub id: &'a str,
    /// Tracks the reader's progress through the lesson.
    pub guide: &'a Guide,
    pub player: &'a Player,
    pub source: &'a LessonSource,
    /// The reason the lesson couldn't continue from the reader's position, if any.
    pub refused: Option<&'a str>,
    /// The id and title of the next lesson, if any.
    pub next: Option<(&'a str, &'a str)>,
    /// Whether the lesson is skipping ahead, and needs several frames for it.
    pub is_skipping: bool,
}

impl LessonCardProps<'_> {
    fn glossary(&self) -> Glossary {
        labs::words_of(self.player.lab())
    }

    /// Whether this is somebody's example, which leads on to none of our lessons.
    fn is_in_link(&self) -> bool {
        matches!(self.source, LessonSource::Text(_))
    }

    /// Returns the line at which an example is stuck. Its number would be wrong inside an element, which adds a header.
    fn stuck_line(&self) -> Option<String> {
        let (LessonSource::Text(payload), "stuck") = (self.source, self.word()) else { return None };
        let index = self.guide.place().line.saturating_sub(1) as usize;
        Some(link::decode(payload).ok()?.lines().nth(index)?.trim().to_owned())
    }

    /// Whether the answer has been given, and can be marked beside the run that is shown.
    fn is_marked(&self) -> bool {
        let guide = self.guide;
        guide.answer().is_some() && !guide.is_answer_untested() && guide.does_answer_hold(self.player)
    }

    /// Whether every choice shows its mark and its reason. In an example, the wrong ones are the interesting ones.
    fn explains_choices(&self) -> bool {
        let is_choice = |question: &Question| matches!(question.answers, Answers::Choose(_));
        self.is_in_link() && self.is_marked() && self.guide.question().is_some_and(is_choice)
    }

    fn stray(&self) -> Option<OffScript> {
        self.guide.off_script(self.player)
    }

    /// Returns the lesson's state as a single word, for tests and style sheets.
    fn word(&self) -> &'static str {
        match (self.stray(), self.guide.state()) {
            (Some(_), _) => "stray",
            (None, State::Moving(_)) => "moving",
            (None, State::Asking) => "asking",
            (None, State::Tasked) => "task",
            (None, State::Resting) => "resting",
            (None, State::Stuck(_)) => "stuck",
            (None, State::Over) => "over",
        }
    }
}

/// Renders the lesson's text with the navigation buttons below it.
pub fn lesson_card_view(lesson: &LessonCardProps, dispatch: &Callback<Msg>) -> Html {
    let guide = lesson.guide;
    let steps = guide.lesson().steps.len();
    html! {
        <section class="lesson" aria-label={t!("Lesson")} data-lesson={lesson.id.to_owned()} data-step={(guide.step() + 1).to_string()}
            data-steps={steps.to_string()} data-state={lesson.word()}>
            <div class="lesson-text" aria-live="polite">
                if guide.summary().is_empty() { { step(lesson, dispatch) } } else { { summary(lesson) } }
                <ScrollToNewestText shown={(guide.step(), guide.texts_shown() + guide.summary().len(), lesson.word())} />
                if *guide.state() == State::Over { { end(lesson) } }
            </div>
            <div class="lesson-foot">
                { (lesson.word() == "asking").then(|| poll::switch_view(guide, dispatch)) }
                { dots(guide.step(), steps) }
                <span class="unseen">{ t!("Step {step} of {steps}", step = guide.step() + 1, steps) }</span>
                <span class="grow"></span>
                if let LessonSource::Text(payload) = lesson.source {
                    <a class="btn ghost to-editor" href={format!("#/edit?text={payload}")}>{ t!("Edit") }</a>
                }
                { buttons(lesson, dispatch) }
            </div>
        </section>
    }
}

/// Renders the text and question that the current step has revealed so far.
fn step(lesson: &LessonCardProps, dispatch: &Callback<Msg>) -> Html {
    let guide = lesson.guide;
    let glossary = lesson.glossary();
    // Between two captions, an example's title would only repeat the page's.
    let is_repeated = lesson.is_in_link() && guide.heading().is_none();
    let heading = html! { <h2 class={class!(is_repeated.then_some("unseen"))}>{ guide.heading().unwrap_or(&guide.lesson().title).to_owned() }</h2> };
    if *guide.state() == State::Tasked {
        return html! { <>{ heading }{ task::open_task_view(guide, lesson.player, glossary) }</> };
    }
    // Once a task is done, its instruction would only take up room.
    let text = |block| (Some(block) != guide.instruction()).then(|| text_block_view(block, glossary));
    let (before, after) = guide.around_question();
    let (first, question) = match guide.preview() {
        Some(Preview::Said(said)) => (Some(said), None),
        Some(Preview::Question(words)) => (
            None,
            Some(html! { <p class="question"><strong>{ inline_text_view(words, glossary) }</strong></p> }),
        ),
        None => (None, guide.question().map(|question| ask(question, lesson, dispatch))),
    };
    // Keep the previous step's last block of text visible while there is little else to read.
    let earlier =
        guide.earlier().filter(|_| question.is_none() && guide.step() + 1 < guide.lesson().steps.len());
    html! {
        <>
            <div class="earlier">{ for earlier.map(|words| text_block_view(words, glossary)) }</div>
            { heading }
            { for before.iter().chain(first).filter_map(text) }
            { task::progress_view(guide, lesson.player) }
            { question }
            { feedback(lesson) }
            { for after.iter().filter_map(text) }
            if let State::Stuck(why) = guide.state() { <p class="stuck">{ inline_text_view(why, glossary) }</p> }
            if let Some(line) = lesson.stuck_line() {
                <p class="stuck">{ t!("To fix this, edit the example's line “{line}”.", line) }</p>
            }
            { stray_words(lesson) }
            if lesson.is_skipping { <p class="hint">{ t!("Computing the run…") }</p> }
        </>
    }
}

/// Renders the summary sections revealed so far. They get no glossary tooltips because the summary defines
/// its own terms.
fn summary(lesson: &LessonCardProps) -> Html {
    let part = |(i, section): (usize, &Section)| {
        html! {
            <div key={i} class="recap" data-summary={["terms", "question", "answer"][i]}>
                <h2>{ &section.heading }</h2>
                { for section_text(section).iter().map(|block| text_block_view(block, &[])) }
            </div>
        }
    };
    lesson.guide.summary().iter().enumerate().map(part).collect()
}

fn dots(step: usize, steps: usize) -> Html {
    let dot = |i: usize| html! { <i key={i} class={class!("dot", (i == step).then_some("on"), (i < step).then_some("past"))}></i> };
    html! { <span class="dots" aria-hidden="true">{ for (0..steps).map(dot) }</span> }
}

/// Renders a question. Once it is answered, both the reader's answer and the correct answer stay marked.
fn ask(question: &Question, lesson: &LessonCardProps, dispatch: &Callback<Msg>) -> Html {
    let guide = lesson.guide;
    let player = lesson.player;
    let open = *guide.state() == State::Asking && lesson.stray().is_none();
    let text = inline_text_view(&guide.asked(&question.text, player), lesson.glossary());
    let Answers::Choose(choices) = &question.answers else {
        let mark = guide.feedback(player).map(|(right, _)| mark_of(right));
        return html! {
            <p class="question" data-answer={mark}>
                <strong>{ text }</strong>
                if open { <span class="hint">{ " " }{ t!("Click a node to answer.") }</span> }
                { poll::instruction_view(guide) }
            </p>
        };
    };
    // While the class votes, a slip of the teacher's hand must not reveal the answer.
    let can_choose = open && guide.poll().is_none();
    let option = |(i, choice)| {
        html! { <>{ option(i, choice, can_choose, lesson, dispatch) }{ poll::hands_view(guide, i, dispatch) }</> }
    };
    let class =
        class!("options", guide.poll().map(|_| "poll"), lesson.explains_choices().then_some("explained"));
    html! {
        <div class="question" role="group" aria-label={t!("Question")}>
            <p>
                <strong>{ text }</strong>
                if open && question.has_several_right_choices() { <span class="hint several">{ " " }{ t!("More than one answer is right.") }</span> }
            </p>
            <div {class}>{ for choices.iter().enumerate().map(option) }</div>
            { poll::instruction_view(guide) }
        </div>
    }
}

fn mark_of(right: bool) -> &'static str {
    if right { "right" } else { "wrong" }
}

/// Returns the letter that labels an answer, so that an audience can vote by letter.
pub fn answer_letter(place: usize) -> char {
    char::from(b'a' + place.min(25) as u8)
}

/// Renders one answer button. After the reader answers, the chosen and correct options are marked with both a
/// symbol and text.
fn option(i: usize, choice: &Choice, open: bool, lesson: &LessonCardProps, dispatch: &Callback<Msg>) -> Html {
    let guide = lesson.guide;
    let player = lesson.player;
    let chosen = guide.answer() == Some(&Answer::Choice(i));
    let mark =
        (lesson.is_marked() && (chosen || choice.right || lesson.explains_choices())).then_some(choice.right);
    let reason = guide.reason_for(choice, player).filter(|_| lesson.explains_choices());
    let onclick = dispatch.reform(move |_: MouseEvent| Msg::Lesson(LessonAction::Choose(i)));
    html! {
        <button class="btn" data-letter={answer_letter(i).to_string()} aria-pressed={chosen.to_string()} data-answer={mark.map(mark_of)} disabled={!open} {onclick}>
            // No glossary tooltips here, so that a click anywhere on the text chooses this answer.
            <span>{ inline_text_view(&guide.asked(&choice.text, player), &[]) }</span>
            if let Some(right) = mark {
                <span class="mark" aria-hidden="true">{ if right { "✓" } else { "✕" } }</span>
                <span class="unseen">{ if right { t!("(right)") } else { t!("(wrong)") } }</span>
            }
            if let Some(words) = reason { <span class="choice-reason">{ " " }{ inline_text_view(&words, &[]) }</span> }
        </button>
    }
}

fn feedback(lesson: &LessonCardProps) -> Html {
    if lesson.guide.answer().is_some() && !lesson.guide.does_answer_hold(lesson.player) {
        return unmarked_answer(lesson).unwrap_or_default();
    }
    let Some((right, words)) = lesson.guide.feedback(lesson.player) else { return Html::default() };
    let words = if lesson.explains_choices() { Vec::new() } else { words };
    let correction = lesson.guide.correction(lesson.player).filter(|_| !lesson.explains_choices());
    let was_revealed = lesson.guide.answer() == Some(&Answer::Shown);
    if was_revealed && words.is_empty() {
        return Html::default();
    }
    // After a task, a bare verdict would seem to be about the reader's actions.
    let verdict = match (lesson.guide.task_progress(), right) {
        (None, true) => t!("Right."),
        (None, false) => t!("Not quite."),
        (Some(_), true) => t!("As you predicted."),
        (Some(_), false) => t!("Not what you predicted."),
    };
    let class = class!("feedback", if was_revealed { "shown" } else { mark_of(right) });
    html! {
        <>
            <p {class} data-right={right.to_string()}>
                if !was_revealed { <strong>{ verdict }{ " " }</strong> }
                { inline_text_view(&words, lesson.glossary()) }
            </p>
            // After a wrong answer, also explain why the correct answer is right.
            { for correction.map(|words| html! { <p class="feedback right">{ inline_text_view(&words, lesson.glossary()) }</p> }) }
        </>
    }
}

/// Names the author's choices without marking them, once the lesson has continued from the reader's branch.
fn unmarked_answer(lesson: &LessonCardProps) -> Option<Html> {
    let guide = lesson.guide;
    let question = guide.question().filter(|_| lesson.stray().is_none() && !guide.is_answer_untested())?;
    let Answers::Choose(choices) = &question.answers else { return None };
    let text = |choice: &Choice| netsplit_lessons::plain(&guide.asked(&choice.text, lesson.player));
    let answer = choices.iter().filter(|choice| choice.right).map(text).collect::<Vec<_>>().join(" / ");
    let words =
        t!("Your run can end differently. In the lesson's own run, the answer is “{answer}”.", answer);
    Some(html! { <p class="stray">{ words }</p> })
}

fn stray_words(lesson: &LessonCardProps) -> Html {
    let words = match lesson.stray() {
        Some(OffScript::Branch) => t!("You've left the lesson and started your own branch."),
        Some(OffScript::Instant) => t!("You've moved to a different moment in the run."),
        None if lesson.guide.sliders().is_empty() && lesson.guide.is_trying_slider(lesson.player) => {
            t!("You've changed a setting. The text describes the lesson's own run.")
        }
        None => return Html::default(),
    };
    html! { <p class="stray">{ lesson.refused.unwrap_or(words).to_owned() }</p> }
}

/// Renders the end of a lesson: the rule that the lesson teaches and a link to the lab. If the summary is
/// shown, renders links to the printable pages instead.
fn end(lesson: &LessonCardProps) -> Html {
    if !lesson.guide.summary().is_empty() {
        return html! {
            <p class="buttons to-print">
                <a class="btn" href={summaries::address_for(lesson.id)}>{ t!("More summaries") }</a>
                <a class="btn" href={route::handout_address(lesson.source)}>{ t!("Print") }</a>
            </p>
        };
    }
    let lab = lesson.player.lab();
    let rule = lab.params().find(|param| Some(param.key) == lesson.guide.lesson().rule.as_deref());
    html! {
        <div class="end">
            if let Some(rule) = rule {
                <p class="rule"><strong>{ tr(rule.label) }</strong><span>{ ". " }{ tr(rule.about) }</span></p>
            }
            <p class="buttons">
                if let Some(rule) = rule {
                    <a class="btn" href={format!("#/{}?{}=off", lab.about.id, rule.key)}>{ t!("Run without this rule") }</a>
                } else if !saved_file::is_open() && !lesson.is_in_link() {
                    <a class="btn" href={format!("#/{}", lab.about.id)}>{ t!("Open the lab") }</a>
                }
                if !lesson.is_in_link() { <a class="btn ghost" href="#/lessons">{ t!("All lessons") }</a> }
                <a class="btn ghost" href={route::handout_address(lesson.source)}>{ t!("Print") }</a>
            </p>
        </div>
    }
}

/// Renders a link to the next lesson or, if this is the last one, to the list of lessons. A saved file has
/// only the lab to offer.
fn onwards(lesson: &LessonCardProps) -> Html {
    match lesson.next.filter(|_| !saved_file::is_open()) {
        Some((id, title)) => {
            html! { <a key="next" class="btn primary next" href={route::lesson_address(id, 0)}>{ t!("Next: {title}", title) }</a> }
        }
        None if saved_file::is_open() => {
            html! { <a key="next" class="btn primary next" href={format!("#/{}", lesson.player.lab().about.id)}>{ t!("Open the lab") }</a> }
        }
        None => html! { <a key="next" class="btn primary next" href="#/lessons">{ t!("All lessons") }</a> },
    }
}

/// Returns the label of the continue button, along with a flag that is true if the button is disabled.
pub fn continue_button_label_and_disabled(guide: &Guide) -> (&str, bool) {
    let phase = guide.poll().map(|poll| poll.phase);
    match (guide.state(), guide.next_section()) {
        (State::Over, Some(section)) => (&section.heading, false),
        (State::Asking, _) if phase == Some(PollPhase::FirstVote) => (t!("Discuss"), false),
        (State::Asking, _) if phase == Some(PollPhase::Discussion) => (t!("Vote again"), false),
        (State::Asking, _) if guide.is_answer_untested() => (t!("Find out"), false),
        (State::Asking, _) => (t!("Show answer"), false),
        (State::Tasked, _) if guide.task_progress() != Some(TaskProgress::Showing) => (t!("Show me"), false),
        (State::Moving(_) | State::Tasked, _) => (t!("Skip ahead"), false),
        (State::Resting, _) => (t!("Continue"), false),
        (State::Stuck(_) | State::Over, _) => (t!("Continue"), true),
    }
}

fn buttons(lesson: &LessonCardProps, dispatch: &Callback<Msg>) -> Html {
    let button = |label: &'static str, class: &'static str, turn: LessonAction, off: bool| {
        let onclick = dispatch.reform(move |_: MouseEvent| Msg::Lesson(turn));
        html! { <button key={label} class={class!("btn", class)} disabled={off} {onclick}>{ label }</button> }
    };
    if lesson.stray().is_some() {
        return html! {
            <>
                { button(t!("Continue from here"), "", LessonAction::ContinueFromHere, lesson.refused.is_some()) }
                { button(t!("Back to the lesson"), "primary", LessonAction::ReturnToLesson, false) }
            </>
        };
    }
    let (label, off) = if lesson.is_skipping {
        (t!("Stop here"), false)
    } else {
        continue_button_label_and_disabled(lesson.guide)
    };
    let onclick = dispatch.reform(|_: MouseEvent| Msg::Lesson(LessonAction::Continue));
    let finished = *lesson.guide.state() == State::Over && lesson.guide.next_section().is_none();
    let has_left =
        lesson.guide.is_on_own_branch(lesson.player) && !lesson.guide.is_trying_slider(lesson.player);
    let back = if matches!(
        lesson.guide.task_progress(),
        Some(TaskProgress::Trying | TaskProgress::Missed | TaskProgress::Forbidden(_))
    ) {
        button(t!("Try again"), "", LessonAction::RestartTask, false)
    } else if lesson.guide.summary().is_empty() && has_left {
        button(t!("Back to the lesson"), "", LessonAction::ReturnToLesson, false)
    } else {
        let is_at_start = lesson.guide.step() == 0 && lesson.guide.summary().is_empty();
        button(t!("Back"), "ghost", LessonAction::Back, is_at_start)
    };
    html! {
        <>
            { back }
            // Keep the same element when the label changes, so that keyboard users don't lose focus.
            if !finished { <button key="on" class="btn primary" disabled={off} {onclick}>{ label.to_owned() }</button> }
            if finished && !lesson.is_in_link() { { onwards(lesson) } }
        </>
    }
}
