//! Shows a few typical lines of a log, in which the reader clicks the name of the node that printed them.

use netsplit_own_runs::{ExampleLine, example_lines, expression_for};
use netsplit_text::t;
use std::rc::Rc;
use yew::prelude::*;

#[derive(Properties, PartialEq)]
pub struct Props {
    pub text: Rc<str>,
    /// Whether a regular expression is in use.
    pub has_pattern: bool,
    /// Receives the regular expression that finds the nodes, or an empty string to infer them.
    pub apply: Callback<String>,
}

#[component]
pub fn NodePicker(props: &Props) -> Html {
    let lines = example_lines(&props.text);
    html! {
        if !lines.is_empty() {
            <div class="own-pattern">
                <p>{ t!("In one of these lines, click the name or number of the node that printed it. Netsplit then \
                    looks in the same place in every other line.") }</p>
                <ol class="own-picker" aria-label={t!("Typical lines")}>
                    { for lines.into_iter().map(|line| line_view(props, &Rc::new(line))) }
                </ol>
                if props.has_pattern {
                    <div><button class="btn" onclick={props.apply.reform(|_| String::new())}>{ t!("Let Netsplit find the nodes") }</button></div>
                }
            </div>
        }
    }
}

fn line_view(props: &Props, line: &Rc<ExampleLine>) -> Html {
    let end_before = |word: usize| line.words[..word].last().map_or(0, |range| range.end);
    let word_view = |word: usize| {
        let (text, example, range) = (props.text.clone(), line.clone(), line.words[word].clone());
        let onclick = props.apply.reform(move |_| expression_for(&text, &example, word));
        html! { <>{ &line.text[end_before(word)..range.start] }<button {onclick}>{ &line.text[range] }</button></> }
    };
    html! {
        <li class="mono">
            <b>{ line.number }</b>
            <span>{ for (0..line.words.len()).map(word_view) }{ &line.text[end_before(line.words.len())..] }</span>
        </li>
    }
}
