//! Tests `netsplit render --animate`, the formats of its files, and the options that it shares with an embed.

use crate::command_line::run_cli;
use crate::render::without_font;
use netsplit_test_support::golden_files;
use roxmltree::{Document, Node};
use std::path::{Path, PathBuf};

const BLOCKED: &str = "examples/notes/figures/blocked.md";

/// Returns an empty folder for one test.
pub fn folder(name: &str) -> PathBuf {
    let folder = Path::new(env!("CARGO_TARGET_TMPDIR")).join("animation").join(name);
    let _ = std::fs::remove_dir_all(&folder);
    std::fs::create_dir_all(&folder).expect("the folder for temporary files can be written");
    folder
}

pub fn file_in(folder: &Path, name: &str) -> String {
    folder.join(name).to_string_lossy().into_owned()
}

pub fn rendered(arguments: &[&str]) -> String {
    let (code, output, complaint) = run_cli(&[&["render"], arguments].concat());
    assert_eq!(code, Some(0), "{complaint}");
    output
}

fn text_of(node: Node) -> String {
    node.descendants().filter(Node::is_text).filter_map(|it| it.text()).collect::<String>().replace('\n', "")
}

pub fn texts(svg: &str) -> Vec<String> {
    let document = Document::parse(svg).expect("well formed");
    document.descendants().filter(|node| node.has_tag_name("text")).map(text_of).collect()
}

#[test]
fn each_caption_stays_until_it_has_been_read_and_the_last_three_seconds_longer() {
    let svg = rendered(&[BLOCKED, "--animate"]);
    let document = Document::parse(&svg).expect("well formed");
    let seconds_of = |start: &str| {
        let caption = document
            .descendants()
            .filter(|it| it.has_tag_name("text"))
            .rfind(|it| text_of(*it).starts_with(start));
        let caption = caption.expect("every caption is there");
        let timer = caption.ancestors().find_map(|it| it.children().find(|child| child.has_tag_name("set")));
        let seconds: f64 = timer.and_then(|it| it.attribute("dur")?.parse().ok()).expect("it shows once");
        let words = text_of(caption.parent().expect("it is in a group")).split(' ').count();
        seconds - words as f64 / 3.0
    };
    assert!(seconds_of("The coordinator asks") > 0.0 && seconds_of("The coordinator crashes") > 0.0);
    assert!(seconds_of("It restarts") > 3.0);
    let title = document.descendants().find(|node| node.has_tag_name("title")).map(text_of);
    assert_eq!(title.as_deref(), Some("A crash blocks two-phase commit"));
}

#[test]
fn nothing_in_an_example_becomes_markup() {
    let file = file_in(&folder("hostile"), "hostile.md");
    let text = "---\nlab: raft\n---\n\n# `</title><script>]]>`\n\n```netsplit\ngiven n1 name=\"<b>&\"\nwait 5 ms\n```\n\
                `</text><script>alert(1)</script>` and **\"bold\"**.\n";
    std::fs::write(&file, text).expect("it can be written");
    let svg = rendered(&[&file, "--animate", "--theme", "auto"]);
    let document = Document::parse(&svg).expect("well formed");
    assert!(document.descendants().all(|node| !["script", "b"].contains(&node.tag_name().name())));
    assert!(texts(&svg).iter().any(|text| text.starts_with("</text><script>alert(1)")), "{:?}", texts(&svg));
}

#[test]
fn a_refused_figure_has_a_remedy_and_leaves_the_old_file_alone() {
    let folder = folder("refused");
    let raster = |remedy| if cfg!(feature = "raster") { remedy } else { "--features raster" };
    for (name, arguments, remedy) in [
        ("a.jpg", &["raft"][..], "Use .svg, .png, .gif or .mmd"),
        (
            "a.svg",
            &["rpc", "--seed", "1", "--animate", "--speed", "0.0001", "--until", "9s"],
            "an earlier end, with --from",
        ),
        ("a.svg", &["raft", "--animate", "--from", "2s", "--until", "1s"], "Choose a later end"),
        ("a.mmd", &["raft", "--animate"], "Mermaid can't move"),
        ("a.svg", &[BLOCKED, "--animate", "--width", "240", "--height", "240"], "choose a larger size"),
        ("a.svg", &["raft", "--hide", "tems"], "Choose from these: status"),
        ("a.gif", &["raft", "--scale", "8"], raster("Lower --scale")),
        ("a.gif", &["raft", "--theme", "auto"], raster("--theme light")),
        ("a.png", &["raft", "--animate"], raster("Write an SVG or a GIF")),
    ] {
        let file = file_in(&folder, name);
        std::fs::write(&file, "old").expect("it can be written");
        let (code, _, complaint) = run_cli(&[&["render", "-o", &file], arguments].concat());
        assert!(code == Some(2) && complaint.contains(remedy), "{arguments:?}: {complaint}");
        assert_eq!(std::fs::read_to_string(&file).expect("it is still there"), "old");
    }
    assert_eq!(folder.read_dir().expect("it is there").count(), 5, "a partial file is left");
}

#[test]
fn the_markdown_links_to_the_same_run_only_on_a_public_site() {
    let file = file_in(&folder("markdown"), "rpc.svg");
    let markdown = |site| run_cli(&["render", "rpc", "--animate", "-o", &file, "--site", site]);
    let (_, public, _) = markdown("https://ann.example/netsplit");
    let link =
        public.trim_end().strip_suffix(')').and_then(|it| it.rsplit_once("](")).expect("it has a link").1;
    assert!(link.starts_with("https://ann.example/netsplit/#/rpc?scenario="), "{public}");
    let (_, local, complaint) = markdown("http://127.0.0.1:8080/");
    assert!(local.starts_with("![") && !local.contains("127.0.0.1"), "{local}");
    assert!(complaint.contains("no public address"), "{complaint}");
}

#[test]
fn stills_and_animations_take_an_embeds_words() {
    let words =
        ["raft", "--at", "20ms", "--names", "Oslo Rome", "--sites", "North:3 South:2", "--hide", "clients"];
    for format in [&[][..], &["--animate"]] {
        let all = texts(&rendered(&[&words[..], &["--seed", "1"], format].concat()));
        let has = |word: &str| all.iter().any(|text| text.starts_with(word));
        assert_eq!(
            ["Oslo", "Rome", "North", "n1", "Ann"].map(has),
            [true, true, true, false, false],
            "{all:?}"
        );
    }
    let still = |more: &[&str]| texts(&rendered(&[&["raft", "--at", "300ms"], more].concat())).len();
    assert!(still(&["--show", "clocks"]) > still(&[]) + 20);
}

#[test]
fn the_status_is_in_an_animation_unless_it_is_hidden() {
    let has_status = |hide| {
        let all = texts(&rendered(&[BLOCKED, "--animate", "--hide", hide]));
        all.iter().any(|text| text.starts_with("Transfers can commit"))
    };
    assert_eq!(["", "status"].map(has_status), [true, false]);
}

#[test]
fn an_automatic_theme_has_the_dark_themes_colours() {
    let still =
        |theme| without_font(&rendered(&["raft", "--at", "300ms", "--show", "both", "--theme", theme]));
    let automatic = still("auto");
    let (light, rules) = automatic.split_once("<style>").expect("it has a style sheet");
    let mut darkened = light.to_owned();
    for (selector, declaration) in rules.lines().filter_map(|rule| rule.strip_prefix('[')?.split_once("]{")) {
        let (name, colour) = declaration.trim_end_matches('}').split_once(':').expect("it is a declaration");
        darkened = darkened.replace(selector, &format!("{name}=\"{colour}\""));
    }
    assert_eq!(darkened + "</svg>\n", still("dark"));
}

#[test]
fn a_comparison_is_drawn_with_what_sets_its_runs_apart() {
    let all = texts(&rendered(&["#/compare?left=raft&comparison=prevote"]));
    let captions: Vec<&String> = all.iter().filter(|text| text.starts_with("Raft · ")).collect();
    assert!(captions.len() == 2 && captions[0] != captions[1], "{all:?}");
}

#[test]
fn slides_take_a_size() {
    let folder = folder("slides");
    let paths =
        rendered(&[BLOCKED, "--steps", "--width", "800", "--height", "600", "-o", &file_in(&folder, "")]);
    let first =
        std::fs::read_to_string(paths.lines().next().expect("there is a slide")).expect("it is there");
    assert!(first.contains("viewBox=\"0 0 800 600\""));
}

/// The notes' options are those of `examples/notes/figures.sh`.
#[test]
#[ignore = "draws a thousand frames"]
fn the_animations_in_the_documents_are_up_to_date() {
    let differences = [
        ("examples/notes/figures/blocked", "400", "480"),
        ("examples/notes/figures/vote-no", "400", "480"),
        ("docs/pictures/raft", "900", "580"),
    ]
    .map(|(name, width, height)| {
        let example = format!("{name}.md");
        let svg = rendered(&[&example, "--animate", "--theme", "auto", "--width", width, "--height", height]);
        golden_files::difference(format!("{name}.svg"), &svg)
    });
    golden_files::assert_unchanged(&differences.into_iter().flatten().collect::<Vec<_>>());
}

#[test]
fn the_guide_shows_the_example_of_the_notes() {
    let [guide, example] =
        ["docs/figures.md", BLOCKED].map(|path| std::fs::read_to_string(path).expect("it is there"));
    assert!(guide.contains(&example));
}

#[test]
fn an_example_can_wait_for_a_milestone_as_the_transcript_calls_it() {
    let file = file_in(&folder("milestones"), "dead.md");
    let run = |milestone: &str| {
        let text = format!(
            "---\nlab: dfs\n---\n\n```netsplit\ngiven u1 name=A\nwait 1 s\ndo kill u1\nwait for {milestone} within 9 s\n```\n"
        );
        std::fs::write(&file, text).expect("it can be written");
        run_cli(&["render", &file])
    };
    assert_eq!(run("declared dead"), run("silent"));
    assert_eq!(run("silent").0, Some(0));
    let (_, _, complaint) = run("declared ded");
    assert!(complaint.contains("no milestone or sentence `declared ded`"), "{complaint}");
}
