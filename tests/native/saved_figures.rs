//! Tests that a saved picture has the run of its link, our font, and captions that can be read in any script.

use crate::animation::{file_in, folder, rendered, texts};
use crate::command_line::run_cli;
use netsplit_catalogue::route::LessonSource;
use netsplit_draw::export::FigureOptions;
use netsplit_draw::export::animation::{AnimatedSvg, FRAME_SECONDS};
use netsplit_draw::stage::content::look::Highlights;
use netsplit_lessons::animation::{Animation, Source};
use netsplit_lessons::example::{read_lesson, rewrite};
use netsplit_lessons::figure::Figure;
use netsplit_lessons::slides::PROJECTOR;
use std::path::Path;

const WHO_WINS: &str = "tests/cases/figures/link-ignores-options.md";
const ENGLISH: &str = "tests/cases/figures/gif-without-our-font.md";
const JAPANESE: &str = "tests/cases/figures/japanese-captions.md";
const OTHER_SCRIPTS: &str = "tests/cases/figures/other-scripts.md";
const TWO_RUNS: &str = "---\nseed: 9\nlab: raft\nsettings: clients=0 servers=3\n---\n\n# Two runs\n\n\
    ```netsplit\ngiven n1 name=Tokyo\nwait for leader elected within 2 s\nnote Ask who wins.\n```\n{leader} wins.\n\n---\n\n\
    ```netsplit\nbegin seed=4 servers=7\nwait for leader elected within 2 s\n```\n{leader} wins.\n";

fn read(path: impl AsRef<Path>) -> String {
    std::fs::read_to_string(path).expect("it is there")
}

fn animation(source: &Source) -> Animation {
    let how = FigureOptions { size: (400.0, 640.0), big: false, ..PROJECTOR };
    Animation::new(source, &Figure::default(), &Highlights::default(), &how).expect("it can be played")
}

/// Returns the transcript of a run, without the lines that name the run's source.
fn story(arguments: &[&str]) -> String {
    let (_, transcript, complaint) =
        run_cli(&[&["run", "--transcript", "--until", "1s"], arguments].concat());
    assert!(transcript.contains("leader"), "{complaint}");
    transcript
}

#[test]
fn the_link_below_a_picture_has_its_seed_settings_names_and_sites() {
    let folder = folder("links");
    let two_runs = file_in(&folder, "two-runs.md");
    std::fs::write(&two_runs, TWO_RUNS).expect("it can be written");
    let file = file_in(&folder, "x.svg");
    let changes = ["--seed", "3", "--set", "servers=5"];
    for source in [&[WHO_WINS][..], &[&two_runs], &["raft", "--until", "300ms"]] {
        let link_with = |look: &[&str]| {
            let output = ["--animate", "--site", "https://example.org/", "-o", &file];
            let markdown = rendered(&[source, &changes, look, &output].concat());
            markdown.trim_end().trim_end_matches(')').rsplit_once("](").expect("it has a link").1.to_owned()
        };
        assert_eq!(story(&[&link_with(&[])]), story(&[&source[..1], &changes].concat()));

        let link = link_with(&["--names", "Oslo Rome", "--sites", "North:3 South:2"]);
        for picture in [read(&file), rendered(&[&link, "--at", "100ms"])] {
            let all = texts(&picture);
            let has = |word: &str| all.iter().any(|text| text.starts_with(word));
            assert_eq!(
                ["Oslo", "South", "n5", "n6", "Tokyo"].map(has),
                [true, true, true, false, false],
                "{all:?}"
            );
        }
    }
}

#[test]
fn an_example_without_its_notes_keeps_every_other_line() {
    let lesson = read_lesson(TWO_RUNS).expect("it has no mistakes");
    let cleaned = rewrite::without_notes(TWO_RUNS, &lesson);
    assert_eq!(cleaned, TWO_RUNS.replace("note Ask who wins.\n", ""));
    assert!(rewrite::has_notes(&lesson) && !rewrite::has_notes(&read_lesson(&cleaned).expect("it is whole")));
}

#[test]
fn a_built_in_lesson_is_animated_with_its_captions() {
    let source = Source::Lesson(LessonSource::Ours("minority".to_owned()));
    assert_eq!(source.address(), "#/lesson/minority");
    let svg = animation(&source).finish_svg(AnimatedSvg::default(), false).svg;
    assert!(
        svg.contains("One ticket is left, for seat A.") && svg.contains("Ben wants the same ticket."),
        "{svg}"
    );
}

#[test]
fn japanese_captions_stay_about_as_long_as_english_ones() {
    let [english, japanese] = [ENGLISH, JAPANESE]
        .map(|path| animation(&Source::example(&read(path))).frame_count() as f64 * FRAME_SECONDS);
    assert!((japanese / english - 1.0).abs() < 0.15, "{japanese} s, but {english} s in English");
}

#[test]
fn slides_wrap_text_without_spaces_and_run_arabic_from_the_right() {
    let paths =
        rendered(&[OTHER_SCRIPTS, "--steps", "--width", "480", "-o", &file_in(&folder("scripts"), "")]);
    let slides: Vec<Vec<String>> = paths.lines().map(|path| texts(&read(path))).collect();
    let chinese =
        read(OTHER_SCRIPTS).lines().find(|line| line.starts_with("北京")).expect("it is there").to_owned();
    assert!(slides[0].concat().contains(&chinese) && !slides[0].contains(&chinese), "{:?}", slides[0]);
    let is_leftward = |line: &String| line.starts_with('\u{202b}') && line.ends_with('\u{202c}');
    assert_eq!(
        slides.iter().map(|lines| lines.iter().any(is_leftward)).collect::<Vec<_>>(),
        [false, false, true, false]
    );
}

#[test]
fn every_kind_of_svg_has_our_font() {
    let slides = rendered(&[WHO_WINS, "--steps", "-o", &file_in(&folder("font"), "")]);
    for svg in [read(slides.trim_end()), rendered(&[WHO_WINS]), rendered(&[WHO_WINS, "--animate"])] {
        assert_eq!(svg.matches("@font-face{font-family:Inter;").count(), 1);
    }
}

#[test]
fn a_shorter_talk_removes_only_our_own_old_slides() {
    let folder = folder("shorter");
    let output = file_in(&folder, "");
    rendered(&[OTHER_SCRIPTS, "--steps", "-o", &output]);
    std::fs::copy(folder.join("step-04.svg"), folder.join("step-04-kept.svg")).expect("it can be copied");
    std::fs::write(folder.join("step-03.svg"), "<svg>by hand</svg>").expect("it can be written");
    rendered(&["raft", "--at", "1ms", "-o", &file_in(&folder, "step-09.svg")]);

    rendered(&[WHO_WINS, "--steps", "-o", &output]);
    let mut names: Vec<_> =
        folder.read_dir().expect("it is there").flatten().map(|it| it.file_name()).collect();
    names.sort();
    assert_eq!(names, ["step-01.svg", "step-03.svg", "step-04-kept.svg", "step-09.svg"]);

    let (code, _, complaint) = run_cli(&["render", OTHER_SCRIPTS, "--steps", "-o", &output]);
    assert!(code == Some(2) && complaint.contains("step-03.svg isn't a slide"), "{complaint}");
    assert_eq!(read(folder.join("step-03.svg")), "<svg>by hand</svg>");
    assert!(!folder.join("step-02.svg").exists());
}
