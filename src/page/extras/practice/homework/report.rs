//! The results of marking: what needs the teacher's attention, the most common mistakes, and the marks.

use netsplit_practice::Points;
use netsplit_practice::draw::{mistake_counts, mistake_heading};
use netsplit_practice::homework::{CommonMistake, Homework, Marked, Marking, Marks, Mistake, Outcome};
use netsplit_text::{marked, t, tn};
use yew::prelude::*;

const MISTAKES_SHOWN: usize = 5;

/// Renders the results. Links open in a new tab, because coming back would mark every hand-in again.
pub fn view(marking: &Marking, on_choose: &Callback<String>) -> Html {
    let homework = marking.homework();
    let mistakes = marking.common_mistakes();
    let problems = marking.remarks();
    let conflicts = marking.conflicts();
    let warnings = marking.gradebook_warnings();
    html! {
        <>
            <div role="status" data-report="gradebook">
                if !warnings.is_empty() {
                    <p class="homework-notice">{ warnings.join(" ") }</p>
                } else if !marking.marked().is_empty() {
                    <p class="homework-notice complete">{ t!("Every student ID in these hand-ins is in the gradebook.") }</p>
                }
            </div>
            if !conflicts.is_empty() {
                <section class="homework-card" data-report="conflicts">
                    <h2>{ t!("Choose which hand-in counts") }</h2>
                    <p class="hint">{ t!("These hand-ins have the same student ID but different answers. Anyone can type any ID, so check who sent each file.") }</p>
                    { for conflicts.iter().map(|conflict| conflict_view(homework, conflict, on_choose)) }
                </section>
            }
            if !problems.is_empty() {
                <section class="homework-card" data-report="problems">
                    <h2>{ t!("Hand-ins to look at") }</h2>
                    <ul>{ for problems.into_iter().map(|(file, why)| html! { <li><b>{ file }</b><p>{ why }</p></li> }) }</ul>
                </section>
            }
            if !mistakes.is_empty() {
                <section class="homework-card" data-report="mistakes">
                    <h2>{ t!("The most common mistakes") }</h2>
                    <ul>{ for mistakes.iter().take(MISTAKES_SHOWN).map(|mistake| mistake_view(homework, mistake)) }</ul>
                </section>
            }
            if !marking.marked().is_empty() { { table_view(marking) } }
        </>
    }
}

fn conflict_view(homework: &Homework, conflict: &[&Marked], on_choose: &Callback<String>) -> Html {
    let id = conflict[0].hand_in.student.as_str();
    let option = |entry: &Marked| {
        let source = entry.sources[0].clone();
        html! {
            <p>
                <label>
                    <input type="radio" name={format!("counts-{id}")} checked={entry.status.counts()}
                        onchange={on_choose.reform(move |_| source.clone())} />
                    { format!("{} · {}", entry.sources.join(", "), entry.marks.total()) }
                </label>
                <a href={homework.hand_in_address(&entry.hand_in)} target="_blank">{ t!("See the answers") }</a>
            </p>
        }
    };
    html! {
        <fieldset key={id} class="conflict">
            <legend>{ t!("Student ID: {id}", id) }</legend>
            { for conflict.iter().copied().map(option) }
        </fieldset>
    }
}

fn mistake_view(homework: &Homework, common: &CommonMistake) -> Html {
    html! {
        <li>
            <b>{ mistake_heading(homework, common) }</b>{ " · " }{ mistake_counts(common) }
            if let Some((id, mistake)) = common.typical {
                <details>
                    <summary>{ t!("A typical mistake, from student {id}", id) }</summary>
                    { explanation_view(mistake) }
                </details>
            }
        </li>
    }
}

fn explanation_view(mistake: &Mistake) -> Html {
    html! {
        <>
            <p>{ &mistake.question }</p>
            { for mistake.answer.as_ref().map(|answer| html! { <p>{ t!("The student's answer: {answer}", answer) }</p> }) }
            <p>
                { &mistake.explanation }{ " " }
                { for mistake.link.clone().map(|href| html! { <a {href} target="_blank">{ t!("See where it goes wrong") }</a> }) }
            </p>
        </>
    }
}

/// Renders one student's wrong answers, so that the teacher can give them feedback.
fn feedback_view(marks: &Marks, task_titles: &[String]) -> Html {
    let mut mistakes = Vec::new();
    for ((parts, title), number) in marks.0.iter().zip(task_titles).zip(1..) {
        for part in parts {
            if let Outcome::Wrong(mistake) = &part.outcome {
                mistakes.push(
                    html! { <li><b>{ format!("{number}. {title}") }</b>{ explanation_view(mistake) }</li> },
                );
            }
        }
    }
    html! {
        if !mistakes.is_empty() {
            <Folded summary={tn!(mistakes.len() as u64, "{n} wrong answer", "{n} wrong answers")}><ul>{ for mistakes }</ul></Folded>
        }
    }
}

#[derive(Properties, PartialEq)]
struct FoldedProps {
    summary: String,
    children: Html,
}

/// A fold whose contents join the page only once it is opened. A class has thousands of wrong answers.
#[component]
fn Folded(FoldedProps { summary, children }: &FoldedProps) -> Html {
    let was_opened = use_state_eq(|| false);
    let contents = was_opened.then(|| children.clone());
    html! { <details ontoggle={move |_| was_opened.set(true)}><summary>{ summary }</summary>{ contents }</details> }
}

fn table_view(marking: &Marking) -> Html {
    let homework = marking.homework();
    let titles = homework.task_titles();
    let task = |(index, title): (usize, String)| html! { <th scope="col" class="num">{ format!("{}.\u{a0}{title}", index + 1) }</th> };
    let cell = |points: Points| html! { <td class="num">{ marked(points.number()) }</td> };
    let row = |entry: &Marked| {
        html! {
            <tr class={classes!((!entry.status.counts()).then_some("duplicate"))}>
                <th scope="row"><a href={homework.hand_in_address(&entry.hand_in)} target="_blank">{ entry.hand_in.student.as_str() }</a></th>
                { cell(entry.marks.total()) }
                { for entry.marks.by_task().into_iter().map(cell) }
                <td>{ entry.sources.join(", ") }{ feedback_view(&entry.marks, &titles) }</td>
            </tr>
        }
    };
    html! {
        <section class="homework-card" data-report="marks">
            <h2 id="marks">{ t!("Marks") }</h2>
            // A wide table scrolls, so it must be focusable for keyboard users.
            <div class="marks" tabindex="0" role="region" aria-labelledby="marks">
                <table>
                    <thead>
                        <tr>
                            <th scope="col">{ t!("Student ID") }</th>
                            <th scope="col" class="num">{ t!("Points out of {worth}", worth = homework.worth().number()) }</th>
                            { for titles.iter().cloned().enumerate().map(task) }
                            <th scope="col">{ t!("File") }</th>
                        </tr>
                    </thead>
                    <tbody>{ for marking.marked().iter().filter(|entry| !entry.status.is_superseded()).map(row) }</tbody>
                </table>
            </div>
        </section>
    }
}
