//! Shows the selected line and a few typical ones, in which the reader clicks the name of the node that printed them.

use super::page::Event;
use super::state::Opened;
use super::viewer::SelectedLine;
use netsplit_own_runs::{Correction, ExampleLine, Run, example_lines, expression_for};
use netsplit_text::t;
use std::rc::Rc;
use yew::prelude::*;

#[derive(Properties, PartialEq)]
pub struct Props {
    pub text: Rc<str>,
    /// The log, unless the text couldn't be read.
    pub opened: Option<Rc<Opened>>,
    /// Whether a regular expression or a correction is in use.
    pub has_hints: bool,
    pub send: Callback<Event>,
}

impl Props {
    /// Returns the run that has the line with this number, and the line's event.
    fn locate(&self, line: u32) -> Option<(&Run, u32)> {
        let log = &self.opened.as_ref()?.log;
        log.locate(line).map(|(run, event)| (&log.runs[run], event))
    }
}

#[component]
pub fn NodePicker(props: &Props) -> Html {
    let typical = use_memo(props.text.as_ptr(), |_| example_lines(&props.text));
    let selected = use_context().and_then(|SelectedLine(line)| {
        let (run, event) = props.locate(line)?;
        Some(ExampleLine::new(line, &run.event(event).text))
    });
    html! {
        if !typical.is_empty() {
            <div class="own-pattern">
                <p>
                    if props.opened.as_ref().is_none_or(|opened| opened.log.is_nameless()) {
                        { t!("In one of these lines, click the name or number of the node that printed it. Netsplit then \
                            looks in the same place in every other line.") }
                    } else {
                        { t!("If a line is on the wrong lane, click the word that names the node that printed it. Netsplit \
                            also corrects lines that start the same way.") }
                    }
                    if selected.is_some() { { " " }{ t!("To correct another line, select it in the log below.") } }
                </p>
                <div class="own-picker">
                    if let Some(line) = selected { <ol class="selected" aria-label={t!("Selected log line")}>{ line_view(props, line) }</ol> }
                    <ol aria-label={t!("Typical lines")}>{ for typical.iter().map(|line| line_view(props, line.clone())) }</ol>
                </div>
                if props.has_hints {
                    <div><button class="btn" onclick={props.send.reform(|_| Event::Pattern(String::new()))}>{ t!("Let Netsplit find the nodes") }</button></div>
                }
            </div>
        }
    }
}

fn line_view(props: &Props, line: ExampleLine) -> Html {
    let line = Rc::new(line);
    let choose = |word: Option<usize>| {
        let text = props.text.clone();
        let opened = props.opened.clone();
        let line = line.clone();
        props.send.reform(move |_| match word {
            Some(word) if !opened.as_ref().is_some_and(|opened| line.is_familiar(word, &opened.log)) => {
                Event::Picked(expression_for(&text, &line, word))
            }
            _ => Event::Corrected(Correction { example: (*line).clone(), word }),
        })
    };
    let end_before = |word: usize| line.words[..word].last().map_or(0, |range| range.end);
    let word_view = |(word, range): (usize, &std::ops::Range<usize>)| {
        html! { <>{ &line.text[end_before(word)..range.start] }<button onclick={choose(Some(word))}>{ &line.text[range.clone()] }</button></> }
    };
    let lane = props.locate(line.number).map(|(run, event)| run.lane(run.event(event).lane));
    html! {
        <li class="mono">
            <b>{ line.number }</b>
            if let Some(lane) = lane { <i title={lane.to_owned()}>{ lane }</i> }
            <span>
                { for line.words.iter().enumerate().map(word_view) }{ &line.text[end_before(line.words.len())..] }
                if lane.is_some() && !line.words.is_empty() { { " " }<button class="none" onclick={choose(None)}>{ t!("Node not named") }</button> }
            </span>
        </li>
    }
}
