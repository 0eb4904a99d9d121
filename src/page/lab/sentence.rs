//! The large sentence below the stage, which tells what is happening, and the line above it about the reader's
//! own request.

use netsplit_draw::class::class;
use netsplit_draw::stage::content::look::Highlights;
use netsplit_draw::stage::primitives::shape::{Style, card_tone, hue, tone_class};
use netsplit_engine::controls::{Msg, PlayerHandle, Question};
use netsplit_engine::player::{OwnAction, Player, queries};
use netsplit_sim::{Card, Health, MS, NodeFrame, SentencePart, StoryRecord, Tone, format_decimal};
use netsplit_text::{marked, t};
use yew::prelude::*;

/// A sentence with more letters than this is set in smaller type, so that it fits the reserved space.
const LONG: usize = 115;
/// About this many letters fit on the line about the reader's request on a small laptop, apart from the time.
const ONE_LINE: usize = 125;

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

/// Marks what the sentence is about, the events that it names, and the reader's request.
pub fn highlight_sentence(player: &Player, light: &mut Highlights) {
    light.subject = player.subject();
    light.sentence = player.sentence_about_events();
    if let Some(own) = player.own_action() {
        light.requester = own.requester;
        light.own_messages = own.messages;
    }
}

#[component]
pub fn Sentence(props: &SentenceProps) -> Html {
    let player = props.player.get();
    let titles = player.node_titles();
    let own = player.own_action();
    let record = player.sentence();
    let label = record.and_then(|record| label_of(&player, own.as_ref(), record));
    let letters = record.map_or(0, |record| record.line.plain_text(titles).chars().count());
    let letters = letters + label.as_ref().map_or(0, String::len);
    let is_long = letters > LONG || own.as_ref().is_some_and(|own| own.text(titles).len() > ONE_LINE);
    let sentence = if let Some(record) = record {
        line_view(&player, record, label, props.dispatch.as_ref())
    } else {
        let is_quiet = own.is_none() && queries::latest_story_line(&player.timeline).is_none();
        let text = is_quiet.then(|| before_the_story(&player));
        html! { <p class="quiet">{ text }</p> }
    };
    let yours = own.as_ref().map_or_default(|own| own_action_view(own, record, titles));
    html! {
        <div class={class!("latest", is_long.then_some("long"), own.is_some().then_some("with-yours"))}>
            { yours }
            { sentence }
        </div>
    }
}

/// Leaves out the outcome for as long as it is the `sentence`. Afterwards it might no longer be true, so its time
/// comes first, where a narrow window can't cut it off.
fn own_action_view(own: &OwnAction<'_>, sentence: Option<&StoryRecord>, titles: &[String]) -> Html {
    let outcome = own.outcome.filter(|told| sentence.is_none_or(|it| !std::ptr::eq(it, *told)));
    let outcome = outcome.map(|told| {
        let text = told.line.plain_text(titles);
        let text = whole_sentences(&text, ONE_LINE.saturating_sub(own.headline.len()));
        html! { <><small class="quiet">{ time_label(told) }{ " " }</small>{ text }</> }
    });
    // Several nodes can have requests of the same name.
    let requester = own.requester.map(|node| titles[node.index()].as_str());
    let unnamed = requester.filter(|node| !own.headline.contains(*node));
    let requester = unnamed.map(|node| t!("You gave it to {node}.", node));
    html! {
        <div class="yours" data-yours={own.fate.as_str()} title={own.text(titles)}>
            <b>{ own.headline.clone() }</b>{ " " }{ requester }{ outcome }
        </div>
    }
}

/// Drops the sentences after the first that go beyond `room` bytes, since they would be cut off in the middle.
fn whole_sentences(mut text: &str, room: usize) -> &str {
    while text.len() > room
        && let Some(end) = text.rfind(". ")
    {
        text = &text[..=end];
    }
    text
}

fn time_label(told: &StoryRecord) -> String {
    t!("At {seconds} s:", seconds = marked(format_decimal((told.when.at / MS) as i64, 3)))
}

/// Labels a line that could be mistaken for a part of the reader's request.
fn label_of(player: &Player, own: Option<&OwnAction<'_>>, record: &StoryRecord) -> Option<String> {
    let mut own_lines = own.iter().flat_map(|own| own.step.into_iter().chain(own.outcome));
    let is_about_fault = record.event.is_none() || player.narrator.tells_consequence(&player.timeline);
    if is_about_fault || own_lines.any(|told| std::ptr::eq(told, record)) {
        None
    } else if queries::is_about_automatic_request(&player.timeline, record)
        || own?.is_about_another_request(&player.timeline, record)
    {
        Some(t!("Meanwhile:").to_owned())
    } else {
        // The line can still be about the reader's request, so this label is neutral.
        Some(time_label(record))
    }
}

/// Writes each node's name in `text` in the colours of its card, so that the eye finds it on the stage.
fn names_view(player: &Player, text: &str) -> Html {
    let picture = player.timeline.playhead.picture();
    let frame = player.frame();
    let titles = player.node_titles();
    let mut pieces = Vec::new();
    let mut rest = text;
    while !rest.is_empty() {
        // `n1` is also the start of `n12`.
        let named =
            (0..titles.len()).filter(|node| !titles[*node].is_empty() && rest.starts_with(&titles[*node]));
        let node = named.max_by_key(|node| titles[*node].len());
        let word = || rest.find(' ').map_or(rest.len(), |space| space + 1);
        let (piece, after) = rest.split_at(node.map_or_else(word, |node| titles[node].len()));
        let card = node.zip(picture.as_ref()).and_then(|(node, picture)| picture.cards.get(node));
        let colours =
            card.zip(node.and_then(|node| frame.nodes.get(node))).map(|(card, node)| colours(card, node));
        pieces.push(match (node, colours) {
            (_, Some((kind, colour))) => html! { <b class={class!("node-chip", kind, colour)}>{ piece }</b> },
            (Some(_), None) => html! { <b>{ piece }</b> },
            (None, None) => html! { piece },
        });
        rest = after;
    }
    pieces.into_iter().collect()
}

fn colours(card: &Card, node: &NodeFrame) -> Style {
    match card.hue {
        _ if node.health == Health::Crashed => ("", card_tone(None, node.health)),
        _ if node.fault.is_some() => ("", tone_class(Tone::Byzantine)),
        Some(number) => ("hued", hue(number)),
        None => ("", card_tone(card.tone, node.health)),
    }
}

fn line_view(
    player: &Player,
    record: &StoryRecord,
    label: Option<String>,
    dispatch: Option<&Callback<Msg>>,
) -> Html {
    // A set of nodes arrives as a value, but its names should look like any others.
    let is_node_set = |text: &str| {
        let titles = || player.node_titles().iter().map(String::as_str);
        titles().any(|title| text.starts_with(title)) && titles().any(|title| text.ends_with(title))
    };
    let part = |part: SentencePart| match part {
        SentencePart::Node(name) => names_view(player, &name),
        SentencePart::Value(names) if is_node_set(&names) => names_view(player, &names),
        SentencePart::Value(value) if value.starts_with(char::is_alphabetic) => html! { <i>{ value }</i> },
        SentencePart::Value(value) => html! { value },
        SentencePart::Words(text) => html! { text },
    };
    let mut story = player.trace().story_lines(0..player.trace().story_index_after(record.when));
    let shown = story.rfind(|(_, other)| other.line.id == record.line.id);
    let why = dispatch.zip(shown).map(|(dispatch, (index, _))| {
        let onclick = dispatch.reform(move |_: MouseEvent| Msg::Why(Question::Sentence(index)));
        html! { <button type="button" class="ask" {onclick}>{ t!("Why?") }</button> }
    });
    let parts = record.line.sentence_parts(player.node_titles());
    let aside = label.map(|label| html! { <small class="quiet">{ label }{ " " }</small> });
    html! {
        <p><span>{ aside }<span data-sentence="">{ for parts.into_iter().map(part) }</span></span>{ " " }{ why }</p>
    }
}
