//! Renders lesson text. Content is always inserted as text, never as raw markup.

use crate::page::widgets::prose::text_with_glossary_tooltips_view;
use crate::platform::saved_file;
use netsplit_engine::words::Glossary;
use netsplit_lessons::{Said, Speech, plain};
use netsplit_text::is_right_to_left;
use yew::prelude::*;

/// Renders a paragraph, list or code block.
pub fn text_block_view(said: &Said, glossary: Glossary) -> Html {
    match said {
        Said::Paragraph(words) => {
            html! { <p dir={direction(words)}>{ inline_text_view(words, glossary) }</p> }
        }
        Said::List(items) => {
            html! { <ul dir={direction(&items.concat())}>{ for items.iter().map(|item| html! { <li>{ inline_text_view(item, glossary) }</li> }) }</ul> }
        }
        Said::Code(text) => html! { <pre>{ text }</pre> },
    }
}

/// Renders a line of text, with glossary tooltips on technical terms.
pub fn inline_text_view(said: &[Speech], glossary: Glossary) -> Html {
    let piece = |(i, piece): (usize, &Speech)| {
        let set = match piece {
            Speech::Words(text) => text_with_glossary_tooltips_view(text, glossary),
            Speech::Emphasis(text) => html! { <em>{ text_with_glossary_tooltips_view(text, glossary) }</em> },
            Speech::Strong(text) => {
                html! { <strong>{ text_with_glossary_tooltips_view(text, glossary) }</strong> }
            }
            Speech::Code(text) => html! { <code>{ text }</code> },
            Speech::Link { target, text } if saved_file::lacks(target) => html! { { text } },
            Speech::Link { target, text } => html! { <a href={target.clone()}>{ text }</a> },
            Speech::Node(name) => html! { <b>{ name }</b> },
        };
        html! { <span key={i}>{ set }</span> }
    };
    in_direction(said, html! { <>{ for said.iter().enumerate().map(piece) }</> })
}

/// Returns the attribute `dir` for a block of text, unless the text runs from left to right.
pub fn direction(said: &[Speech]) -> Option<&'static str> {
    is_right_to_left(&plain(said)).then_some("rtl")
}

/// Keeps the pieces of a line in their order, whatever the direction of the element around them.
pub fn in_direction(said: &[Speech], line: Html) -> Html {
    match direction(said) {
        Some(dir) => html! { <span {dir}>{ line }</span> },
        None => line,
    }
}
