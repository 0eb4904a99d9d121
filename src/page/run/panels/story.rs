//! The story panel: one sentence per notable event, newest first.

use super::PanelProps;
use crate::page::widgets::memo::keyed_memo_view;
use crate::page::widgets::prose::sentence_view;
use netsplit_catalogue::labs;
use netsplit_draw::class::class;
use netsplit_draw::numbers::seconds;
use netsplit_engine::controls::{Msg, Question, describe_pruned_history};
use netsplit_engine::player::Player;
use netsplit_engine::words::Glossary;
use netsplit_sim::{SentencePart, StoryRecord, When};
use netsplit_text::t;
use web_sys::HtmlElement;
use yew::prelude::*;

/// The number of lines shown initially, and the number added by each press of *Show earlier*.
const LINES: usize = 120;

/// Shows the story up to the end of the recording. Lines after the playhead are dimmed.
#[component]
pub fn StoryPanel(props: &PanelProps) -> Html {
    let more = use_state_eq(|| 0_usize);
    let list = use_node_ref();
    let player = props.player.get();
    let end = player.trace().story_index_after(player.timeline.recording_end());
    let here = player.trace().story_index_after(player.current_instant());
    {
        let list = list.clone();
        use_effect_with((here, here < end), move |(_, past)| {
            if *past {
                reveal(&list);
            }
        });
    }
    // Count the lines that actually exist, because old lines are pruned in a long run.
    let mut earlier = player.trace().story_lines(0..here.min(end)).rev().skip(LINES + *more);
    let start = earlier.next().map_or(0, |(place, _)| place + 1);
    let onclick = {
        let more = more.clone();
        Callback::from(move |_: MouseEvent| more.set(*more + LINES))
    };
    html! {
        <section class="sect story" aria-label={t!("Story")}>
            if end == 0 {
                <p class="empty">{ t!("Nothing notable yet.") }</p>
            }
            <ol class="say" reversed=true ref={list}>{ for story_line_views(&player, start, end, here, &props.dispatch) }</ol>
            <div>
                if start > 0 {
                    <button type="button" class="btn" {onclick}>{ t!("Show earlier") }</button>
                }
                if let Some(words) = describe_pruned_history(&player) {
                    <p class="empty">{ words }</p>
                }
            </div>
        </section>
    }
}

/// Renders the lines of the story in `start..end`, newest first. Lines from index `here` onwards are after
/// the playhead.
pub fn story_line_views(
    player: &Player,
    start: usize,
    end: usize,
    here: usize,
    dispatch: &Callback<Msg>,
) -> Vec<Html> {
    let names = player.node_titles();
    let glossary = labs::words_of(player.lab());
    let branch = player.timeline.branches.current_index();
    let line = |(i, StoryRecord { when, line, .. }): (usize, &StoryRecord)| {
        let tale = StoryLineProps {
            index: i,
            when: *when,
            milestone: line.milestone.is_some(),
            spans: line.sentence_parts(names),
            glossary,
            later: i >= here,
            now: i + 1 == here,
            dispatch: dispatch.clone(),
        };
        keyed_memo_view(format!("{branch}-{i}"), tale, story_line)
    };
    player.trace().story_lines(start..end).rev().map(line).collect()
}

#[derive(PartialEq)]
struct StoryLineProps {
    index: usize,
    when: When,
    milestone: bool,
    spans: Vec<SentencePart>,
    glossary: Glossary,
    /// Whether the line is after the playhead.
    later: bool,
    /// Whether this is the last line before the playhead.
    now: bool,
    dispatch: Callback<Msg>,
}

fn story_line(props: &StoryLineProps) -> Html {
    let seek = {
        let when = props.when;
        props.dispatch.reform(move |_: MouseEvent| Msg::Seek(when))
    };
    let time = seconds(props.when.at);
    let class = class!(
        "tale",
        props.milestone.then_some("milestone"),
        props.later.then_some("later"),
        props.now.then_some("now")
    );
    html! {
        <li {class} data-story={props.index.to_string()} aria-current={props.now.then_some("step")} onclick={seek.clone()}>
            <button type="button" class="t" aria-label={t!("Go to {time} s", time)} onclick={stop(seek)}>{ &time }</button>
            <span class="what">
                <span class={if props.milestone { "flag" } else { "" }} aria-hidden="true"></span>
                { sentence_view(&props.spans, props.glossary) }
            </span>
            <span class="why">{ why_button(props.index, props.when, &props.dispatch) }</span>
        </li>
    }
}

/// Wraps a click handler so that the click doesn't propagate to enclosing elements.
fn stop(then: Callback<MouseEvent>) -> Callback<MouseEvent> {
    Callback::from(move |event: MouseEvent| {
        event.stop_propagation();
        then.emit(event);
    })
}

/// Renders the *Why?* button for the line of the story with this index. It also shows the line's moment.
pub fn why_button(index: usize, when: When, dispatch: &Callback<Msg>) -> Html {
    let time = seconds(when.at);
    let dispatch = dispatch.clone();
    let onclick = stop(Callback::from(move |_: MouseEvent| {
        dispatch.emit(Msg::Seek(when));
        dispatch.emit(Msg::Why(Question::Sentence(index)));
    }));
    html! { <button type="button" class="ask" aria-label={t!("Why? (at {time} s)", time)} {onclick}>{ t!("Why?") }</button> }
}

/// Scrolls the panel so that the current line of the story is visible.
fn reveal(list: &NodeRef) {
    let Some(list) = list.cast::<HtmlElement>() else { return };
    let line = list.query_selector(".tale.now").ok().flatten();
    let panel = list.closest(".panel").ok().flatten();
    let (Some(line), Some(panel)) = (line, panel) else { return };
    let line = line.get_bounding_client_rect();
    let frame = panel.get_bounding_client_rect();
    let outside = line.top() < frame.top() || line.bottom() > frame.bottom();
    if outside {
        let middle = line.top() - frame.top() - frame.height() / 3.0;
        panel.set_scroll_top(panel.scroll_top() + middle as i32);
    }
}
