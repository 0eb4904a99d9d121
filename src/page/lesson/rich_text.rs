//! What a lesson says, as the page shows it: always text, never markup from outside.

use crate::page::prose::text_with_glossary_tooltips_view;
use netsplit_core::lesson::{Said, Speech};
use netsplit_draw::words::Glossary;
use yew::prelude::*;

/// What is said at once.
pub fn text_block_view(said: &Said, glossary: Glossary) -> Html {
    match said {
        Said::Paragraph(words) => html! { <p>{ inline_text_view(words, glossary) }</p> },
        Said::List(items) => {
            html! { <ul>{ for items.iter().map(|item| html! { <li>{ inline_text_view(item, glossary) }</li> }) }</ul> }
        }
        Said::Code(text) => html! { <pre>{ text }</pre> },
    }
}

/// A line, its words of the field explained.
pub fn inline_text_view(said: &[Speech], glossary: Glossary) -> Html {
    let piece = |(i, piece): (usize, &Speech)| {
        let set = match piece {
            Speech::Words(text) => text_with_glossary_tooltips_view(text, glossary),
            Speech::Emphasis(text) => html! { <em>{ text_with_glossary_tooltips_view(text, glossary) }</em> },
            Speech::Strong(text) => {
                html! { <strong>{ text_with_glossary_tooltips_view(text, glossary) }</strong> }
            }
            Speech::Code(text) => html! { <code>{ text }</code> },
            Speech::Link(to, text) => html! { <a href={to.clone()}>{ text }</a> },
            Speech::Node(name) => html! { <b>{ name }</b> },
        };
        html! { <span key={i}>{ set }</span> }
    };
    html! { <>{ for said.iter().enumerate().map(piece) }</> }
}
