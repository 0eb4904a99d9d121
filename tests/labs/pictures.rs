//! Checks the pictures in `static/generated`, all of which the page ships. `cargo xtask pictures` redraws them.

use crate::chapters::chapter_of;
use netsplit_catalogue::route::{self, Route};
use netsplit_catalogue::{file, resolve};
use netsplit_draw::export::{FigureContent, FigureOptions, still, svg};
use netsplit_draw::stage::primitives::geometry::Insets;
use netsplit_engine::lab::Lab;
use netsplit_engine::player::Player;
use netsplit_engine::scenario::preset;
use netsplit_lab_folders::{PICTURES, chapter_still};
use netsplit_sim::{MS, When};
use netsplit_test_support::golden_files;
use netsplit_test_support::runs::player_of;

const THEMES: [(&str, bool); 2] = [("light", false), ("dark", true)];

fn stage(player: &Player, size: (f64, f64), dark: bool) -> String {
    drawn(player, FigureContent::Stage, size, dark)
}

/// Draws a diagram that fits on a printed page.
fn diagram(player: &Player) -> String {
    drawn(player, FigureContent::Diagram, (860.0, 900.0), false)
}

fn drawn(player: &Player, what: FigureContent, size: (f64, f64), dark: bool) -> String {
    let how = FigureOptions { what, size, scale: 1.0, dark, big: false, is_outline: false, span: None };
    svg(player, &how).expect("it has no span").svg
}

/// Compares the stage in both themes with the files whose paths begin with `name`.
fn differences_in_both_themes(name: &str, player: &Player, size: (f64, f64)) -> Vec<String> {
    let differs = |(theme, dark): (&str, bool)| {
        golden_files::difference(format!("{PICTURES}/{name}-{theme}.svg"), &stage(player, size, dark))
    };
    THEMES.into_iter().filter_map(differs).collect()
}

pub fn the_stills_of_the_chapter_are_up_to_date(lab: &'static Lab) {
    let mut differences = Vec::new();
    let chapter = chapter_of(lab);
    for (figure, number) in chapter.figures().zip(1..) {
        let address = format!("#/{}?scenario={}&at={}", chapter.lab, figure.scenario, figure.at / 1_000);
        let scenario = match route::parse(&address) {
            Ok(Route::Lab(scenario)) => scenario,
            other => panic!("{address}: {other:?}"),
        };
        let player = player_of(&scenario);
        let still = if figure.is_diagram { diagram(&player) } else { stage(&player, (860.0, 480.0), false) };
        differences.extend(golden_files::difference(chapter_still(lab.about.id, number), &still));
    }
    golden_files::assert_unchanged(&differences);
}

/// Checks the placeholder images that an embed shows until it starts (`static/scripts/netsplit.js`).
pub fn the_embed_placeholders_are_up_to_date(lab: &'static Lab) {
    let id = lab.about.id;
    let Ok(Route::Lab(mut scenario)) = route::parse(&format!("#/{id}")) else { panic!("{id} doesn't open") };
    scenario.shown = When::after_all_events_at(1_000 * MS);
    scenario.run_check = None;
    let player = player_of(&scenario);
    let wide = differences_in_both_themes(&format!("figures/{id}"), &player, (720.0, 330.0));
    let narrow = differences_in_both_themes(&format!("figures/{id}-narrow"), &player, (360.0, 520.0));
    golden_files::assert_unchanged(&[wide, narrow].concat());
}

/// Checks the placeholder images of the stage that the page shows while it loads (`static/scripts/boot.js`).
pub fn the_page_placeholders_are_up_to_date(lab: &'static Lab) {
    // The stage's size on a 1440 × 900 desktop and a 390 × 844 phone, with the insets that the page's
    // controls cover.
    let shapes = [("wide", (1108.0, 704.0), Insets::both(8.0)), ("tall", (390.0, 596.0), Insets::both(8.0))];
    let mut differ = Vec::new();
    let opening = preset::from_opening(lab).expect("it opens on a scene that it has");
    let playback = resolve::playback(&opening).expect("it can be opened");
    let player = playback.player();
    for (shape, size, insets) in shapes {
        let path = format!("{PICTURES}/stills/{}-{shape}.svg", lab.about.id);
        differ.extend(golden_files::difference(&path, &still(&player, size, insets)));
    }
    golden_files::assert_unchanged(&differ);
}

/// The topics whose thumbnail would look like another's if it showed the lab's opening. Each has a scenario
/// and a time in ms to show instead.
const OWN_THUMBNAILS: [(&str, &str, u64); 2] = [
    (
        "distributed-systems",
        r#"{"version": 1, "lab": "quorum", "seed": 1,
            "config": {"rate": "0", "nodes": "2", "clients": "2", "n": "2", "r": "1", "w": "1",
                "read_first": "off", "anti_entropy": "off"},
            "inputs": [{"at_ms": 0, "do": "cut c1 n1 | c2 n2"},
                {"at_ms": 10, "do": "c1 write to=n1 key=plan value=Zoo"},
                {"at_ms": 20, "do": "c2 write to=n2 key=plan value=Bar"}]}"#,
        300,
    ),
    (
        "three-phase-commit",
        r#"{"version": 1, "lab": "three-phase-commit", "seed": 1,
            "config": {"rate": "0", "delay_min": "20", "delay_max": "20"},
            "inputs": [{"at_ms": 100, "do": "tm transfer from=p1 to=p2 amount=30"}]}"#,
        173,
    ),
];

/// Checks the thumbnails on the home page (`src/page/home/catalogue/thumbnail.rs`).
#[test]
#[ignore = "slow: `cargo xtask test --full` runs it"]
fn the_thumbnails_with_their_own_scenarios_are_up_to_date() {
    let mut differ = Vec::new();
    for (topic, written, at_ms) in OWN_THUMBNAILS {
        let mut scenario = file::read(written).expect("the scenario can be read");
        scenario.shown = When::after_all_events_at(at_ms * MS);
        let player = player_of(&scenario);
        differ.extend(thumbnail_differences(topic, &player));
    }
    golden_files::assert_unchanged(&differ);
}

pub fn the_thumbnail_is_up_to_date(lab: &'static Lab) {
    if OWN_THUMBNAILS.iter().any(|(topic, ..)| *topic == lab.about.id) {
        return;
    }
    let opening = preset::from_opening(lab).expect("it opens on a scene that it has");
    let playback = resolve::playback(&opening).expect("it can be opened");
    let mut player = playback.player_mut();
    play_to_a_telling_instant(&mut player, lab.about.opening.subject);
    golden_files::assert_unchanged(&thumbnail_differences(lab.about.id, &player));
}

fn thumbnail_differences(topic: &str, player: &Player) -> Vec<String> {
    // The proportions are those of `.thumbnail` in `static/styles/map.css`.
    differences_in_both_themes(&format!("thumbnails/{topic}"), player, (720.0, 450.0))
}

/// Plays a lab's opening until its subject has happened, but for at least five seconds, so that the picture
/// has filled up.
fn play_to_a_telling_instant(player: &mut Player, subject: &str) {
    const FRAMES_PER_SECOND: u32 = 30;
    let first = player.timeline.story_line_count_at_playhead();
    for frame in 1..=10 * FRAMES_PER_SECOND {
        // A violation pauses playback, so resume it.
        player.pace.set_playing(true);
        player.advance_by_real_seconds(1.0 / f64::from(FRAMES_PER_SECOND));
        let count = player.timeline.story_line_count_at_playhead() - first;
        let has_happened = player
            .trace()
            .story
            .iter_from(first)
            .take(count)
            .any(|told| told.line.has_id_or_milestone(subject));
        if has_happened && frame >= 5 * FRAMES_PER_SECOND {
            return;
        }
    }
}
