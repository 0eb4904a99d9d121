//! Exports an exam as Moodle XML. Each exercise becomes a category with one cloze question per variant, so
//! that a quiz can pick a variant at random.

use super::figure::{Marks, WIDE, figure_view, svg};
use super::html::markup;
use super::wording::{blanks, boxes, named_options, part_letter, problem_name, short_answer, variant_name};
use crate::export::escaped;
use base64::{Engine, engine::general_purpose::STANDARD};
use netsplit_practice::{Exam, Figure, Form, Level, Part, Points, Problem};
use netsplit_text::t;
use yew::html;

/// The Moodle weight that corresponds to half a point. Weights must be integers and only set the proportions
/// within a question. The value 12 is used because it divides evenly among up to four fields.
const WEIGHT: u32 = 12;

/// Renders an exam as a file for Moodle's question bank.
pub fn moodle(exam: &Exam) -> String {
    let mut out = "<?xml version=\"1.0\" encoding=\"UTF-8\"?>\n<quiz>\n".to_owned();
    for (index, first) in exam.variants.first().into_iter().flatten().enumerate() {
        let name = format!("{} ({})", problem_name(index, first), Points::total(&first.points));
        // This is decided for all variants at once, because the kind of field must not hint at the answer.
        let is_unique = |part: usize| {
            exam.variants.iter().all(|problems| problems[index].exercise.parts[part].accepted.len() == 1)
        };
        let unique: Vec<bool> = (0..first.points.len()).map(is_unique).collect();
        // In a category path, a literal slash is escaped by doubling it.
        let [exam_name, own_name] = [&exam.title, &name].map(|name| escaped(&name.replace('/', "//")));
        out += &format!(
            "<question type=\"category\"><category><text>$course$/top/{exam_name}/{own_name}</text></category></question>\n"
        );
        for (variant, problems) in exam.variants.iter().enumerate() {
            out += &question(&format!("{name}, {}", variant_name(variant)), &problems[index], &unique);
        }
    }
    out + "</quiz>\n"
}

fn question(name: &str, Problem { task, exercise, points }: &Problem, unique: &[bool]) -> String {
    let mut files = String::new();
    let mut figure = |(index, figure): (usize, &Figure)| {
        let Some(svg) = svg(figure) else {
            // Moodle uses these classes to style tables.
            return markup(&figure_view(figure, &Marks::default(), WIDE))
                .replace("exercise-table", "table table-bordered w-auto");
        };
        let name = format!("figure-{}.svg", index + 1);
        files +=
            &format!("<file name=\"{name}\" path=\"/\" encoding=\"base64\">{}</file>", STANDARD.encode(svg));
        markup(
            &html! { <p><img src={format!("@@PLUGINFILE@@/{name}")} alt={figure.description().join(" ")} /></p> },
        )
    };
    let mut text: String = exercise.setting.iter().map(|text| paragraph(text)).collect();
    text.extend(exercise.figures.iter().enumerate().map(&mut figure));
    let mut feedback = String::new();
    for (index, (part, Points { halves })) in exercise.parts.iter().zip(points).enumerate() {
        text += &paragraph(&format!("{} {}", part_letter(index), part.question));
        text += &field(part, task.level, unique[index], halves * WEIGHT);
        feedback += &paragraph(&format!("{} {}", part_letter(index), part.reasoning.join(" ")));
    }
    format!(
        "<question type=\"cloze\">\n<name><text>{}</text></name>\n\
         <questiontext format=\"html\"><text>{}</text>{files}</questiontext>\n\
         <generalfeedback format=\"html\"><text>{}</text></generalfeedback>\n</question>\n",
        escaped(name),
        escaped(&text),
        escaped(&feedback)
    )
}

fn paragraph(text: &str) -> String {
    format!("<p>{}</p>", escaped(text))
}

/// Renders the answer field for a part. Moodle's tick boxes and number fields accept only one correct
/// combination, so if a part has several correct answers, the student types a list instead.
fn field(part: &Part, level: Level, is_unique: bool, weight: u32) -> String {
    let Part { form, accepted, .. } = part;
    let choices = |options: Vec<String>, right: &[u32]| {
        let choice = |(index, option): (u32, String)| {
            format!("{}{}", if right.contains(&index) { "=" } else { "" }, cloze_text(&option))
        };
        (0..).zip(options).map(choice).collect::<Vec<_>>()
    };
    let labels = blanks(form);
    match form {
        Form::One(options) => cloze(weight, "MULTICHOICE_V", choices(options.clone(), &accepted.concat())),
        Form::Arrows(_) if is_unique => cloze(weight, "MULTIRESPONSE", choices(form.options(), &accepted[0])),
        Form::Many(options) if is_unique && level.allows_none() => {
            let none = [options.len() as u32];
            cloze(
                weight,
                "MULTIRESPONSE",
                choices(boxes(form, level), if accepted[0].is_empty() { &none } else { &accepted[0] }),
            )
        }
        Form::Numbers { .. } | Form::Drag(_) if is_unique || labels.len() == 1 => {
            let number = |(index, label): (usize, &String)| {
                let right = accepted.iter().map(|answer| format!("={}:0", answer[index]));
                paragraph(label) + &cloze(weight / labels.len() as u32, "NUMERICAL", right)
            };
            labels.iter().enumerate().map(number).collect()
        }
        Form::Numbers { .. } | Form::Drag(_) => {
            let instruction = t!(
                "Type one number for each of these, separated by commas: {labels}",
                labels = labels.join(", ")
            );
            paragraph(&instruction)
                + &typed(weight, accepted.iter().map(|answer| answer.iter().map(u32::to_string).collect()))
        }
        Form::Many(_) | Form::Arrows(_) | Form::Order(_) => {
            let instruction = match form {
                Form::Order(_) => {
                    t!(
                        "Type the items in the order you choose, separated by commas. If they are numbered, type only their numbers."
                    )
                }
                _ => t!(
                    "Type the items you choose in the order listed below, separated by commas. If they are numbered, type only their numbers."
                ),
            };
            let list = html! { <ul>{ for named_options(form).into_iter().map(|option| html! { <li>{ option }</li> }) }</ul> };
            paragraph(instruction)
                + &markup(&list)
                + &typed(weight, accepted.iter().map(|answer| short_answer(form, answer)))
        }
    }
}

fn cloze(weight: u32, kind: &str, answers: impl IntoIterator<Item = String>) -> String {
    format!("<p>{{{weight}:{kind}:{}}}</p>", answers.into_iter().collect::<Vec<_>>().join("~"))
}

/// Renders a text field that accepts any of `lists`, with the items separated by commas, spaces or both.
fn typed(weight: u32, lists: impl Iterator<Item = Vec<String>>) -> String {
    let mut answers: Vec<String> =
        lists.flat_map(|list| [",", ", ", " "].map(|comma| format!("={}", list.join(comma)))).collect();
    answers.dedup();
    cloze(weight, "SHORTANSWER", answers)
}

/// Escapes the characters that have a special meaning inside a cloze field.
fn cloze_text(text: &str) -> String {
    escaped(text).replace('}', "\\}").replace('#', "\\#").replace('~', "\\~")
}
