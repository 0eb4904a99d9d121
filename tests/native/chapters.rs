//! Checks the chapters in `static/chapters` against the labs that they describe.

use crate::golden_files;
use netsplit_catalogue::route::{self, Route};
use netsplit_catalogue::{labs, resolve};
use netsplit_draw::export::{FigureContent, FigureOptions, svg};
use netsplit_lesson_format::{Chapter, Element, Inline, read_chapter};

/// Returns every lab's chapter.
fn chapters() -> Vec<Chapter> {
    let chapter = |card: &labs::Card| {
        let path = format!("static/chapters/{}.md", card.id);
        let text = std::fs::read_to_string(&path)
            .unwrap_or_else(|why| panic!("every lab needs a chapter: {path}: {why}"));
        read_chapter(&text).unwrap_or_else(|problems| panic!("{path}: {problems:?}"))
    };
    labs::cards().map(chapter).collect()
}

#[test]
fn every_chapter_has_the_agreed_length_and_sections() {
    let mut complaints = Vec::new();
    for ((chapter, card), summary) in chapters().iter().zip(labs::cards()).zip(labs::summaries()) {
        assert_eq!((&*chapter.lab, &*chapter.topic), (card.id, summary.group));
        let headings = chapter.elements.iter().filter_map(|element| match element {
            Element::Heading(heading) => Some(heading.as_str()),
            _ => None,
        });
        let headings: Vec<&str> = headings.collect();
        let requirements = [
            ((600..=1_000).contains(&chapter.words()), "600 to 1,000 words"),
            (chapter.figures().next().is_some(), "a figure"),
            (headings.iter().any(|heading| heading.starts_with("Why")), "a heading that starts with Why"),
            (
                headings.ends_with(&["What it costs", "Who uses it", "Further reading"]),
                "the three closing sections",
            ),
        ];
        let missing = requirements.into_iter().filter(|(is_met, _)| !is_met);
        complaints
            .extend(missing.map(|(_, what)| format!("{} ({} words) needs {what}", card.id, chapter.words())));
    }
    assert!(complaints.is_empty(), "\n{}", complaints.join("\n"));
}

#[test]
fn every_link_within_netsplit_leads_to_a_chapter_or_a_page() {
    for chapter in chapters() {
        for piece in chapter.elements.iter().flat_map(Element::lines).flatten() {
            let Inline::Link(target, _) = piece else { continue };
            let works = match target.strip_prefix("#/chapter/") {
                Some(id) => labs::cards().any(|card| card.id == id),
                None => !target.starts_with('#') || route::parse(target).is_ok(),
            };
            assert!(works, "{}: {target}", chapter.lab);
        }
    }
}

/// `UPDATE_GOLDEN=1 cargo test --test all chapters` regenerates the stills.
#[test]
fn the_stills_of_all_figures_are_up_to_date() {
    let options = FigureOptions {
        what: FigureContent::Stage,
        size: (860.0, 480.0),
        scale: 1.0,
        dark: false,
        big: false,
        span: None,
    };
    let mut differences = Vec::new();
    for chapter in chapters() {
        for (figure, number) in chapter.figures().zip(1..) {
            let address = format!("#/{}?scenario={}&at={}", chapter.lab, figure.scenario, figure.at / 1_000);
            let scenario = match route::parse(&address) {
                Ok(Route::Lab(scenario)) => scenario,
                other => panic!("{address}: {other:?}"),
            };
            let (player, _) = resolve::player(&scenario).expect("the route has checked the scenario");
            let still = svg(&player, &options).expect("a stage can be drawn").svg;
            differences.extend(golden_files::difference(&chapter.still_path(number), &still));
        }
    }
    golden_files::assert_unchanged(&differences, "chapters");
}
