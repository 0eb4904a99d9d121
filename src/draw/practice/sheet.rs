//! An exam's sheets, for printing.

use super::figure::{Marks, WIDE, figure_view};
use super::wording::{
    alternatives, blanks, boxes, instruction, part_letter, problem_name, total, variant_name,
};
use crate::practice::{Address, Exam, Form, Part, Points, Problem};
use netsplit_text::t;
use yew::prelude::*;

/// Which sheets of an exam.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Sheets {
    /// Those for the students.
    Questions,
    /// Those for whoever marks the answers.
    Solutions,
}

/// The sheets of the first `count` variants. Solutions link to their exercises at `site`, the address of Netsplit.
pub fn sheets_view(exam: &Exam, count: usize, sheets: Sheets, site: &str) -> Html {
    let sheet = |(index, problems): (usize, &Vec<Problem>)| {
        let variant = variant_name(index);
        let problem = |(index, problem): (usize, &Problem)| {
            html! {
                <section class="problem">
                    <h3>
                        { problem_name(index, problem) }
                        // On every problem, so that a loose page can be matched to its solutions.
                        <small>{ format!("{variant} · {}", Points::total(&problem.points)) }</small>
                    </h3>
                    { if sheets == Sheets::Questions { questions(problem) } else { solutions(problem, site) } }
                </section>
            }
        };
        html! {
            <article class="exam-sheet" data-variant={(index + 1).to_string()}>
                <header>
                    <h2>{ if sheets == Sheets::Questions { exam.title.clone() } else { t!("Solutions: {title}", title = exam.title) } }</h2>
                    <p>{ format!("{variant} · {}", total(problems)) }</p>
                    if sheets == Sheets::Questions {
                        <p class="student"><span>{ t!(person: "Name") }</span><span>{ t!("Student number") }</span></p>
                    }
                </header>
                { for problems.iter().enumerate().map(problem) }
            </article>
        }
    };
    exam.variants.iter().take(count).enumerate().map(sheet).collect()
}

fn parts(problem: &Problem, body: impl Fn(&Part) -> Html) -> Html {
    let part = |(index, (part, points)): (usize, (&Part, &Points))| {
        html! { <div class="part"><b>{ part_letter(index) }</b><div>{ body(part) }</div><small>{ points.to_string() }</small></div> }
    };
    problem.exercise.parts.iter().zip(&problem.points).enumerate().map(part).collect()
}

fn questions(problem: &Problem) -> Html {
    let (exercise, level) = (&problem.exercise, problem.task.level);
    let question = |part: &Part| {
        let class = match part.form {
            Form::One(_) => "tick-box one",
            Form::Order(_) => "tick-box rank",
            _ => "tick-box",
        };
        html! {
            <>
                <p>{ &part.question }{ " " }{ for instruction(&part.form, level).map(|text| html! { <i>{ text }</i> }) }</p>
                <p class="boxes">
                    { for boxes(&part.form, level).iter().map(|option| html! { <span {class}>{ option }</span> }) }
                    { for blanks(&part.form).iter().map(|label| html! { <span class="blank">{ label }</span> }) }
                </p>
            </>
        }
    };
    html! {
        <>
            { for exercise.setting.iter().map(|text| html! { <p>{ text }</p> }) }
            <div class="exercise-figures">{ for exercise.figures.iter().map(|figure| figure_view(figure, &Marks::default(), WIDE)) }</div>
            { parts(problem, question) }
        </>
    }
}

fn solutions(problem: &Problem, site: &str) -> Html {
    let solution = |part: &Part| {
        html! {
            <>
                <p class="asked">{ &part.question }</p>
                <p><strong>{ part.form.describe(part.model_answer()) }</strong></p>
                { for alternatives(part).map(|text| html! { <p>{ text }</p> }) }
                <ul>{ for part.reasoning.iter().map(|step| html! { <li>{ step }</li> }) }</ul>
            </>
        }
    };
    let address = format!("{site}{}", Address::from(problem.task));
    html! {
        <>
            { parts(problem, solution) }
            <p class="online">{ t!("Online exercise:") }{ " " }<a href={address.clone()}>{ address }</a></p>
        </>
    }
}
