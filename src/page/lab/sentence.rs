//! The large sentence below the stage, which tells what is happening.

use crate::platform;
use netsplit_draw::class::class;
use netsplit_engine::controls::{Msg, PlayerHandle, Question};
use netsplit_engine::player::Player;
use netsplit_sim::{Micros, SentencePart, StoryRecord};
use netsplit_text::t;
use yew::prelude::*;

/// How long a sentence stays while the run plays, in ms: a fixed time, plus some for each letter.
const READING_MS: (f64, f64) = (900.0, 25.0);
/// How many of the lines that went by in the meantime are considered for the next sentence.
const BACKLOG_MAX: usize = 40;
/// A sentence with more letters than this is set in smaller type, so that it fits the reserved space.
const LONG: usize = 115;

#[derive(Properties, PartialEq)]
pub struct SentenceProps {
    pub player: PlayerHandle,
    /// The time shown. It advances between events too, which lets a waiting sentence take its turn.
    pub time: Micros,
    pub is_playing: bool,
    /// Receives the request to replay the causes. Without it, there is no *Why?* button.
    pub dispatch: Option<Callback<Msg>>,
}

/// The line of the story that is on the screen.
#[derive(Clone, Copy)]
struct Held {
    branch: usize,
    index: usize,
    /// The real time until which the line stays, in ms.
    until_ms: f64,
}

/// Returns the index of the line to show during playback. Faults appear immediately. Other lines wait until
/// the held line has been read, and then milestones come first.
fn next_line(player: &Player, held: Held, count: usize) -> usize {
    let newest = |is_wanted: fn(&StoryRecord) -> bool| {
        let lines = player.trace().story_lines(held.index + 1..count).rev().take(BACKLOG_MAX);
        lines.filter(|(_, line)| is_wanted(line)).map(|(index, _)| index).next()
    };
    if platform::now() < held.until_ms {
        return newest(|line| line.event.is_none()).unwrap_or(held.index);
    }
    newest(|line| line.line.milestone.is_some()).unwrap_or(count - 1)
}

/// Returns what to say until the story has its first line.
fn before_the_story(player: &Player) -> &'static str {
    if player.current_branch().violations.is_empty() {
        t!("Nothing notable has happened yet. Let the run continue, or kill a node.")
    } else {
        t!("This is a replay of the run that goes wrong. Watch what happens next.")
    }
}

#[component]
pub fn Sentence(props: &SentenceProps) -> Html {
    let held = use_mut_ref(|| None::<Held>);
    let mut held = held.borrow_mut();
    let player = props.player.get();
    let (branch, count) = (player.current_branch_index(), player.story_line_count_at_playhead());
    *held = held.filter(|held| props.is_playing && held.branch == branch && held.index < count);
    let end = held.map_or(count, |held| next_line(&player, held, count) + 1);
    let Some((index, record)) = player.trace().story_lines(0..end).next_back() else {
        return html! { <div class="latest"><p class="quiet">{ before_the_story(&player) }</p></div> };
    };
    let letters = record.line.plain_text(player.node_titles()).chars().count();
    if held.is_none_or(|held| held.index != index) {
        let until_ms = platform::now() + READING_MS.0 + READING_MS.1 * letters as f64;
        *held = Some(Held { branch, index, until_ms });
    }
    let part = |part: SentencePart| match part {
        SentencePart::Node(name) => html! { <b>{ name }</b> },
        SentencePart::Value(value) if value.starts_with(char::is_alphabetic) => html! { <i>{ value }</i> },
        SentencePart::Value(value) => html! { value },
        SentencePart::Words(text) => html! { text },
    };
    let mut story = player.trace().story_lines(0..player.trace().story_index_after(record.when));
    let shown = story.rfind(|(_, other)| other.line.id == record.line.id);
    let why = props.dispatch.as_ref().zip(shown).map(|(dispatch, (index, _))| {
        let onclick = dispatch.reform(move |_: MouseEvent| Msg::Why(Question::Sentence(index)));
        html! { <button type="button" class="ask" {onclick}>{ t!("Why?") }</button> }
    });
    html! {
        <div class={class!("latest", (letters > LONG).then_some("long"))}>
            <p><span>{ for record.line.sentence_parts(player.node_titles()).into_iter().map(part) }</span>{ " " }{ why }</p>
        </div>
    }
}
