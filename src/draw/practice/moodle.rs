//! An exam as Moodle XML: a category for each exercise, with a cloze question for each variant, so that a quiz can pick one at random.

use super::figure::{Marks, WIDE, figure_view, svg};
use super::html::markup;
use super::wording::{blanks, part_letter, problem_name, variant_name};
use crate::draw::export::escaped;
use crate::practice::{Answer, Exam, Figure, Form, Part, Points, Problem};
use base64::{Engine, engine::general_purpose::STANDARD};
use netsplit_text::t;
use yew::html;

/// A file for Moodle's question bank.
pub fn moodle(exam: &Exam) -> String {
    let mut out = "<?xml version=\"1.0\" encoding=\"UTF-8\"?>\n<quiz>\n".to_owned();
    for (index, first) in exam.variants.first().into_iter().flatten().enumerate() {
        let name = problem_name(index, first);
        // In the path of a category, two slashes stand for one in a name.
        let [exam_name, own_name] = [&exam.title, &name].map(|name| escaped(&name.replace('/', "//")));
        out += &format!(
            "<question type=\"category\"><category><text>$course$/top/{exam_name}/{own_name}</text></category></question>\n"
        );
        for (variant, problems) in exam.variants.iter().enumerate() {
            out += &question(&format!("{name}, {}", variant_name(variant)), &problems[index]);
        }
    }
    out + "</quiz>\n"
}

fn question(name: &str, Problem { exercise, points, .. }: &Problem) -> String {
    let mut files = String::new();
    let mut figure = |(index, figure): (usize, &Figure)| {
        let Some(svg) = svg(figure) else {
            // Moodle styles a table by these classes.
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
    // Weights are whole numbers, so half points double them all.
    let unit = if points.iter().all(|points| points.halves.is_multiple_of(2)) { 2 } else { 1 };
    let mut feedback = String::new();
    for (index, (part, Points { halves })) in exercise.parts.iter().zip(points).enumerate() {
        text += &paragraph(&format!("{} {}", part_letter(index), part.question));
        text += &field(part, halves / unit);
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

/// Where a part is answered. Moodle's tick boxes know only one right answer and it can't order things here, so such answers are typed.
fn field(part: &Part, weight: u32) -> String {
    let options = part.form.options();
    let embedded =
        |kind: &str, answers: Vec<String>| format!("<p>{{{weight}:{kind}:{}}}</p>", answers.join("~"));
    let choices = |is_right: &dyn Fn(u32) -> bool| {
        (0..)
            .zip(&options)
            .map(|(index, option)| {
                format!("{}{}", if is_right(index) { "=" } else { "" }, cloze_text(option))
            })
            .collect()
    };
    let typed = |instruction: &str, first: u32| {
        let list = options.iter().map(|option| html! { <li>{ option }</li> });
        let list = if options.is_empty() { String::new() } else { markup(&html! { <ol>{ for list }</ol> }) };
        let answers = part
            .accepted
            .iter()
            .flat_map(|answer| [",", ", "].map(|comma| format!("={}", spelled(answer, first, comma))));
        let mut answers: Vec<String> = answers.collect();
        answers.dedup();
        list + &paragraph(instruction) + &embedded("SHORTANSWER", answers)
    };
    match (&part.form, &part.accepted[..]) {
        (Form::One(_), accepted) => {
            embedded("MULTICHOICE_V", choices(&|index| accepted.contains(&vec![index])))
        }
        (Form::Many(_) | Form::Arrows(_), [only]) if !only.is_empty() => {
            embedded("MULTIRESPONSE", choices(&|index| only.contains(&index)))
        }
        (Form::Many(_) | Form::Arrows(_), _) => typed(
            t!("Type the numbers of your choices in ascending order, separated by commas. Type 0 for none."),
            1,
        ),
        (Form::Order(_), _) => {
            typed(t!("Type the numbers of the items in your order, separated by commas."), 1)
        }
        (form, accepted) => match &blanks(form)[..] {
            [label] => {
                let numbers = accepted.iter().map(|answer| format!("={}:0", answer[0]));
                paragraph(label) + &embedded("NUMERICAL", numbers.collect())
            }
            labels => {
                typed(&t!("Type these numbers, separated by commas: {labels}", labels = labels.join(", ")), 0)
            }
        },
    }
}

/// An answer as it is typed, with indices counted from `first`.
fn spelled(answer: &Answer, first: u32, comma: &str) -> String {
    let numbers: Vec<String> = answer.iter().map(|number| (number + first).to_string()).collect();
    if numbers.is_empty() { "0".to_owned() } else { numbers.join(comma) }
}

/// An option inside a cloze field, where a few characters have a meaning.
fn cloze_text(text: &str) -> String {
    escaped(text).replace('}', "\\}").replace('#', "\\#").replace('~', "\\~")
}
