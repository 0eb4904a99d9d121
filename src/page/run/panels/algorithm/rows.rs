//! The HTML of a live listing. `xtask/src/algorithm_html.rs` writes the chapters' listings with the same classes.

use netsplit_draw::class::class;
use netsplit_engine::controls::Msg;
use netsplit_engine::player::Player;
use netsplit_lesson_format::algorithm::{Algorithm, Citation, LineKind, all_hold};
use netsplit_lessons::algorithm::{Row, Section, Words, settings_of};
use netsplit_sim::Input;
use netsplit_text::{t, tr};
use yew::prelude::*;

pub struct Listing<'a> {
    pub algorithm: &'a Algorithm<'static>,
    pub player: &'a Player,
    /// Receives the index of the line that the reader chooses.
    pub choose: Callback<usize>,
    pub is_locked: bool,
    pub dispatch: &'a Callback<Msg>,
}

impl Listing<'_> {
    pub fn section_view(&self, section: &Section) -> Html {
        let has_run = section.rows.iter().any(|row| row.has_run);
        let has_rule_off = section.rows.iter().filter_map(|row| row.switch).any(|rule| !self.is_on(rule));
        // Folds that opened and closed during playback would make the listing jump.
        let open = !section.is_folded || has_rule_off || (has_run && !self.player.pace.is_playing());
        html! {
            <details {open} class={class!(has_run.then_some("has-run"))}>
                <summary>{ section.title }</summary>
                <ol>{ for section.rows.iter().map(|row| self.row_view(row)) }</ol>
            </details>
        }
    }

    fn row_view(&self, row: &Row) -> Html {
        let line = &self.algorithm.lines[row.index];
        let index = row.index;
        let words: Html = row
            .words
            .iter()
            .enumerate()
            .map(|(place, words)| words_view(words, place == 0 && line.has_keyword()))
            .collect();
        html! {
            <li key={index} class={class!(row.has_run.then_some("ran"))} data-depth={line.depth.to_string()} data-line={line.id}>
                if line.kind == LineKind::Comment {
                    <span class="code remark">{ words }</span>
                } else {
                    <button type="button" class="code" disabled={self.is_locked} aria-current={row.has_run.then_some("step")} onclick={self.choose.reform(move |_| index)}>
                        { words }if row.is_body_skipped { <var class="skipped">{ " " }{ t!("(body skipped)") }</var> }
                    </button>
                }
                { row.switch.and_then(|rule| self.switch_view(rule)) }
            </li>
        }
    }

    fn is_on(&self, rule: &str) -> bool {
        self.player.world().setting(rule) != Some(0)
    }

    fn switch_view(&self, key: &'static str) -> Option<Html> {
        let rule = self.player.lab().param(key).ok()?;
        let checked = self.is_on(key);
        let onchange = self
            .dispatch
            .reform(move |_| Msg::Act(Input::Set { key: key.to_owned(), value: (!checked).into() }));
        Some(html! {
            <span class="control switch">
                <input type="checkbox" role="switch" disabled={self.is_locked} aria-label={tr(rule.label)} title={format!("{}\n{}", tr(rule.label), tr(rule.about))} {checked} {onchange} />
            </span>
        })
    }
}

fn words_view(words: &Words, has_keyword: bool) -> Html {
    match words {
        Words::Plain(text) => {
            let (keyword, rest) = text.split_at(text.find(' ').filter(|_| has_keyword).unwrap_or(0));
            html! { <>if has_keyword { <b>{ keyword }</b> }{ rest }</> }
        }
        Words::Struck(text) => html! { <del>{ *text }</del> },
        Words::Inserted(text) => html! { <>{ " " }<ins>{ text.trim_start() }</ins></> },
        Words::Value(text) => html! { <var>{ format!("\u{a0}=\u{a0}{text}") }</var> },
    }
}

pub fn sources_view(algorithm: &Algorithm<'static>, player: &Player) -> Html {
    let setting = settings_of(player.lab(), player.world());
    let sources = algorithm.sources.iter().filter(|source| all_hold(&source.conditions, &setting));
    let source = |source: &Citation<'static>| match source.address {
        Some(href) => html! { <a {href} lang="en" target="_blank" rel="noopener">{ source.title }</a> },
        None => html! { <span lang="en">{ source.title }</span> },
    };
    html! { <p class="sources"><span class="unseen">{ t!("Sources") }</span>{ for sources.map(source) }</p> }
}
