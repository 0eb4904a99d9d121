//! The sources of *Find*'s results, which load when the search field first gets focus.

use super::search_index::{SearchResult, entries};
use crate::platform;
use netsplit_catalogue::labs::find::{SearchEntry, answer, find};
use netsplit_catalogue::labs::{self, full_text};
use netsplit_catalogue::languages;
use netsplit_catalogue::lazy::{Lazy, lazy};
use netsplit_text::{t, tr};
use std::rc::Rc;
use yew::Callback;
use yew::platform::spawn_local;

/// The maximum number of results shown.
const SHOWN: usize = 9;
/// The number of places that each source can claim, however much the earlier sources have found.
const RESERVED: usize = 2;

/// The best results for a query, and the number of all matches.
#[derive(Default)]
pub struct Found {
    pub best: Vec<SearchResult>,
    pub count: usize,
}

type Source = Rc<dyn Fn(&str) -> Found>;

/// Searches the sources that have arrived so far.
pub struct Finder {
    pub find: Source,
    pub is_loading: bool,
    /// Whether every source has arrived.
    pub is_complete: bool,
}

/// Loads the sources, and reports a finder both before and after the slow ones arrive.
pub static LOAD_FINDER: Lazy<fn(Callback<Finder>)> =
    lazy!(find: fn(Callback<Finder>) = |report| spawn_local(load(report)));

async fn load(report: Callback<Finder>) {
    report.emit(Finder {
        find: merged(vec![listed(entries(), find_or_answer), listed(rules(), find)]),
        is_loading: true,
        is_complete: false,
    });
    let has_words = labs::load_words().await.is_ok();
    let _ = languages::load_texts(&languages::RULES).await;
    let index = platform::fetch_long_text("chapters/search.txt").await;
    let is_complete = has_words && index.is_ok();
    let sources = vec![
        listed(entries(), find_or_answer),
        listed(rules(), find),
        chapters_and_guides(&index.unwrap_or_default()),
    ];
    report.emit(Finder { find: merged(sources), is_loading: false, is_complete });
}

/// Lists the results source by source.
fn merged(sources: Vec<Source>) -> Source {
    Rc::new(move |query| {
        let found: Vec<Found> = sources.iter().map(|source| source(query)).collect();
        let mut reserved: usize = found.iter().map(|one| one.count.min(RESERVED)).sum();
        let mut all = Found::default();
        for Found { best, count } in found {
            reserved -= count.min(RESERVED);
            let room = SHOWN.saturating_sub(all.best.len() + reserved);
            all.best.extend(best.into_iter().take(room));
            all.count += count;
        }
        all
    })
}

fn find_or_answer(query: &str, entries: &[SearchEntry]) -> Vec<usize> {
    let found = find(query, entries);
    if found.is_empty() { answer(query, entries) } else { found }
}

/// Makes a source of entries that are found by their titles and keywords.
fn listed(entries: Vec<(SearchEntry, SearchResult)>, find: fn(&str, &[SearchEntry]) -> Vec<usize>) -> Source {
    let (sought, results): (Vec<SearchEntry>, Vec<SearchResult>) = entries.into_iter().unzip();
    Rc::new(move |query| {
        let places = find(query, &sought);
        Found {
            best: places.iter().take(SHOWN).map(|place| results[*place].clone()).collect(),
            count: places.len(),
        }
    })
}

fn rules() -> Vec<(SearchEntry, SearchResult)> {
    let mut entries = Vec::new();
    for (card, rules) in labs::cards().zip(labs::rules()) {
        for rule in rules {
            let lab = tr(card.title);
            let label = tr(rule.label);
            let about = tr(rule.about);
            let sought = SearchEntry {
                title: format!("{label} {}", rule.label),
                also: format!("{lab} {about}"),
                ..SearchEntry::default()
            };
            let about = format!("{} · {about}", t!("Rule in {lab}", lab));
            let href = format!("#/{}?rule={}", card.id, rule.key);
            entries.push((sought, SearchResult { title: label.to_owned(), about, href }));
        }
    }
    entries
}

fn chapters_and_guides(index: &str) -> Source {
    let sections = full_text::read(index);
    Rc::new(move |query| {
        let found = full_text::find(query, &sections);
        let kind = |address: &str| if address.starts_with("guides/") { t!("Guide") } else { t!("Chapter") };
        let best = found.iter().take(SHOWN).map(|section| SearchResult {
            title: section.title.clone(),
            about: format!("{} · {}", kind(&section.address), section.snippet(query)),
            href: section.address.replace(".html", &format!(".html{}", platform::query_string())),
        });
        Found { best: best.collect(), count: found.len() }
    })
}
