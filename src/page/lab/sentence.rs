//! The large sentence below the stage, which tells what is happening.

use netsplit_draw::class::class;
use netsplit_engine::controls::{Msg, PlayerHandle, Question};
use netsplit_engine::player::{Player, queries};
use netsplit_sim::SentencePart;
use netsplit_text::t;
use yew::prelude::*;

/// A sentence with more letters than this is set in smaller type, so that it fits the reserved space.
const LONG: usize = 115;

#[derive(Properties, PartialEq)]
pub struct SentenceProps {
    pub player: PlayerHandle,
    /// Receives the request to replay the causes. Without it, there is no *Why?* button.
    pub dispatch: Option<Callback<Msg>>,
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
    let player = props.player.get();
    let Some(record) = player.sentence() else {
        let text = queries::latest_story_line(&player.timeline).is_none().then(|| before_the_story(&player));
        return html! { <div class="latest"><p class="quiet">{ text }</p></div> };
    };
    let letters = record.line.plain_text(player.node_titles()).chars().count();
    // A set of nodes arrives as a value, but its names should look like any others.
    let is_node_set = |text: &str| {
        let titles = || player.node_titles().iter().map(String::as_str);
        titles().any(|title| text.starts_with(title)) && titles().any(|title| text.ends_with(title))
    };
    let part = |part: SentencePart| match part {
        SentencePart::Node(name) => html! { <b>{ name }</b> },
        SentencePart::Value(names) if is_node_set(&names) => html! { <b>{ names }</b> },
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
