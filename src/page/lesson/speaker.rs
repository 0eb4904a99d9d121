//! The presenter's view of a lesson: the visible text, the speaker notes and the next step.

use super::card::continue_button_label_and_disabled;
use netsplit_engine::controls::presentation_messages::{LessonStatus, QuizAnswerOption};
use netsplit_engine::player::Player;
use netsplit_lesson_format::{Action, Answers, Block, Choice, Inline, Section, Step};
use netsplit_lessons::{Guide, Said, plain, section_text};
use netsplit_sim::NodeId;

pub fn lesson_status_for_notes_window(guide: &Guide, player: &Player) -> LessonStatus {
    let lesson = guide.lesson();
    let step = guide.step();
    let question = guide.question().map(|question| &question.text);
    let (before, after) = guide.around_question();
    let next_section =
        guide.next_section().map(|section| (section.heading.clone(), lines(section).join(" ")));
    let status = LessonStatus {
        step: step as u32 + 1,
        steps: lesson.steps.len() as u32,
        heading: guide.heading().unwrap_or(&lesson.title).to_owned(),
        said: before.iter().flat_map(Said::lines).collect(),
        then: after.iter().flat_map(Said::lines).collect(),
        question: question.map(|words| plain(&guide.asked(words, player))),
        answers: answers(guide, player),
        notes: guide.notes().map(|words| plain(&guide.line(words, player))).collect(),
        next: lesson.steps.get(step + 1).map(|next| step_preview(next, guide, player)).or(next_section),
        button: continue_button_label_and_disabled(guide).0.to_owned(),
        off_script: guide.off_script(player).is_some(),
    };
    let Some(section) = guide.summary().last() else { return status };
    LessonStatus {
        heading: section.heading.clone(),
        said: lines(section),
        then: Vec::new(),
        question: None,
        answers: Vec::new(),
        notes: Vec::new(),
        ..status
    }
}

fn lines(section: &Section) -> Vec<String> {
    section_text(section).iter().flat_map(Said::lines).collect()
}

/// Returns the answer options. For a question that asks for a node, returns only the correct answer.
fn answers(guide: &Guide, player: &Player) -> Vec<QuizAnswerOption> {
    let words = |words: &Vec<Inline>| plain(&guide.asked(words, player));
    match guide.question().map(|question| &question.answers) {
        Some(Answers::Choose(choices)) => {
            let option = |choice: &Choice| QuizAnswerOption {
                right: choice.right,
                text: words(&choice.text),
                feedback: words(&choice.feedback),
            };
            choices.iter().map(option).collect()
        }
        Some(Answers::Node { .. }) => {
            let name = |node: &NodeId| player.node_titles()[node.index()].clone();
            let text = guide.right_nodes().iter().map(name).collect::<Vec<_>>().join(", ");
            vec![QuizAnswerOption { right: true, text, feedback: String::new() }]
        }
        None => Vec::new(),
    }
}

/// Returns a step's heading and its first paragraph or question.
fn step_preview(step: &Step, guide: &Guide, player: &Player) -> (String, String) {
    let words = |words: &Vec<Inline>| plain(&guide.line(words, player));
    let first = step.moves.iter().find_map(|step_move| match &step_move.what {
        Action::Say(Block::Paragraph(line)) => Some(words(line)),
        Action::Ask(question) => Some(words(&question.text)),
        _ => None,
    });
    (step.heading.clone().unwrap_or_default(), first.unwrap_or_default())
}
