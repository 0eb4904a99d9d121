//! The selected model's verdict and its explanation.

use super::{BoardPage, Judgements};
use netsplit_checkers::consistency_board::Judged;
use netsplit_draw::class::class;
use netsplit_draw::consistency_board::words::{allowed, doubt, sentences};
use netsplit_draw::numbers::capital;
use netsplit_text::{t, tr};
use yew::prelude::*;

impl BoardPage {
    pub(super) fn verdict_view(&self) -> Html {
        let name = capital(tr(self.model.full_name()));
        let about = html! { <p class="hint">{ tr(self.model.about()) }</p> };
        let Some(Judgements { verdict, part, .. }) = &self.judgements else {
            return html! { <section class="board-verdict"><h2>{ name }</h2>{ about }</section> };
        };
        let (sign, says, head) = match verdict {
            Judged::Allowed(_) => ("✔", "allows", t!("{name}: allowed", name)),
            Judged::Forbidden(_) => ("✖", "forbids", t!("{name}: forbidden", name)),
            Judged::Unknown(_) => ("?", "unsure", name),
        };
        let why = match (verdict, part) {
            (Judged::Allowed(_), _) => html! { <p>{ allowed(self.model) }</p> },
            (Judged::Unknown(why), _) => html! { <p>{ doubt(*why) }</p> },
            (_, Some(part)) if !part.reasons.is_empty() => {
                let sentences = sentences(&self.board, part);
                html! { <ol>{ for sentences.into_iter().map(|sentence| html! { <li key={sentence.clone()}>{ sentence }</li> }) }</ol> }
            }
            _ => {
                html! { <p>{ t!("No order of the operations fits this model. There's no short explanation, \
                but every possible order has been ruled out.") }</p> }
            }
        };
        html! {
            <section class={class!("board-verdict", says)} data-verdict={verdict.standing().as_str()}>
                <div role="status"><h2><span aria-hidden="true">{ sign }{ " " }</span>{ head }</h2></div>
                { about }
                { why }
            </section>
        }
    }
}
