//! Checks that exported figures are well formed, self-contained, structurally identical in both themes and
//! within the page bounds.

use crate::command_line::netsplit;
use netsplit_catalogue::file;
use netsplit_draw::export::{FigureContent, FigureOptions, svg};
use netsplit_test_support::golden_files;
use netsplit_test_support::runs::player_of;
use netsplit_test_support::wordless::speak_without_words;
use std::collections::BTreeMap;
use std::path::PathBuf;
use std::sync::atomic::{AtomicU32, Ordering};

fn figure(args: &[&str]) -> String {
    let output = netsplit(&[&["render"], args].concat());
    assert!(output.status.success(), "{}", String::from_utf8_lossy(&output.stderr));
    without_font(&String::from_utf8(output.stdout).expect("UTF-8"))
}

/// Returns a figure as a program sees it that ignores the style sheet with the font.
pub fn without_font(svg: &str) -> String {
    let (figure, _) = svg.rsplit_once("<style>\n/* Inter").expect("it has our font");
    format!("{figure}</svg>\n")
}

/// A scenario with a network partition, a crashed node, a paused node, a one-way cut and messages in flight.
const SPLIT: &str = r#"{ "version": 1, "lab": "raft", "config": { "servers": "7" }, "seed": 3, "inputs": [
  { "at_ms": 1000, "do": "c1 write to=n1 key=x value=<5>" }, { "at_ms": 1400, "do": "cut n1 n2 n3 c1 | n4 n5 n6 n7 c2" },
  { "at_ms": 1500, "do": "kill n2" }, { "at_ms": 1600, "do": "pause n5" },
  { "at_ms": 1605, "do": "c1 write to=n1 key=y value=6" }, { "at_ms": 1700, "do": "cut-one-way n6 | n7" } ],
  "show": { "at_ms": 1740 } }"#;

fn split(args: &[&str]) -> String {
    // Use a separate file for each call, because tests run in parallel.
    static CALLS: AtomicU32 = AtomicU32::new(0);
    let name = format!("split-{}.json", CALLS.fetch_add(1, Ordering::Relaxed));
    let path = PathBuf::from(env!("CARGO_TARGET_TMPDIR")).join(name);
    std::fs::write(&path, SPLIT).expect("the directory for temporary files can be written");
    figure(&[&[path.to_str().expect("a name in UTF-8")], args].concat())
}

/// Summarises an SVG by counting each combination of element name and attribute names, then appending all of
/// its text.
fn structure(svg: &str) -> String {
    let document = roxmltree::Document::parse(svg).expect("well formed");
    let mut counts: BTreeMap<String, u32> = BTreeMap::new();
    let mut texts = Vec::new();
    for node in document.descendants().filter(roxmltree::Node::is_element) {
        let attributes: Vec<&str> = node.attributes().map(|attribute| attribute.name()).collect();
        *counts.entry(format!("{} [{}]", node.tag_name().name(), attributes.join(" "))).or_default() += 1;
        if let (true, Some(text)) = (node.attribute("stroke").is_none(), node.text()) {
            texts.extend((!text.trim().is_empty()).then(|| text.to_owned()));
        }
    }
    let lines: Vec<String> = counts.iter().map(|(kind, count)| format!("{count:>4} {kind}")).collect();
    format!("{}\n\n{}\n", lines.join("\n"), texts.join("\n"))
}

#[test]
fn the_figure_of_a_partition_matches_its_golden_structure() {
    speak_without_words();
    let scenario = file::read(SPLIT).expect("a scenario");
    let player = player_of(&scenario);
    let size = (960.0, 640.0);
    let how = FigureOptions {
        what: FigureContent::Stage,
        size,
        scale: 1.0,
        dark: false,
        big: false,
        is_outline: false,
        span: None,
    };
    let drawn = svg(&player, &how).expect("a stage can be drawn").svg;
    let differs = golden_files::difference("tests/golden/figure-split.txt", &structure(&drawn));
    golden_files::assert_unchanged(differs.as_slice());
}

/// Figures must display correctly in programs that don't support style sheets or scripts and don't have the
/// page's fonts.
#[test]
fn a_stage_figure_is_self_contained_and_has_a_title_and_description() {
    for theme in ["light", "dark"] {
        for svg in [split(&["--theme", theme]), figure(&["raft", "--at", "3.2s", "--theme", theme, "--big"])]
        {
            for foreign in [
                "var(",
                "calc(",
                "<style",
                "<script",
                "class=",
                "style=",
                "px\"",
                "data-",
                "href",
                "paint-order",
            ] {
                assert!(!svg.contains(foreign), "{theme}: {foreign}");
            }
            let document = roxmltree::Document::parse(&svg).expect("well formed");
            let root = document.root_element();
            let said =
                |name| root.children().find(|node| node.has_tag_name(("http://www.w3.org/2000/svg", name)));
            assert!(
                said("title").and_then(|node| node.text()).is_some_and(|text| text.starts_with("Raft: "))
            );
            assert!(said("desc").and_then(|node| node.text()).is_some_and(|text| text.contains("n1, ")));
            for node in document.descendants().filter(|node| node.has_tag_name("text")) {
                for needed in ["fill", "font-family", "font-size", "text-anchor"] {
                    assert!(node.has_attribute(needed), "{theme}: {needed} of {:?}", node.text());
                }
            }
        }
    }
}

#[test]
fn themes_differ_in_their_colours_alone() {
    let light = split(&[]);
    let dark = split(&["--theme", "dark"]);
    assert_ne!(light, dark);
    assert_eq!(without_colours(&light), without_colours(&dark));
    let shared = colours(&light).into_iter().filter(|colour| colours(&dark).contains(colour));
    assert_eq!(shared.collect::<Vec<_>>(), Vec::<String>::new(), "no colour fits both themes");
}

fn colours(svg: &str) -> Vec<String> {
    svg.split("\"#").skip(1).filter_map(|rest| Some(rest.split_once('"')?.0.to_owned())).collect()
}

fn without_colours(svg: &str) -> String {
    colours(svg).iter().fold(svg.to_owned(), |svg, colour| svg.replace(&format!("\"#{colour}\""), "\"#\""))
}

/// Computes each text element's position by adding up its ancestors' transforms, which are
/// translations within one overall scale.
#[test]
fn every_text_anchor_lies_inside_the_figure_and_every_server_is_named() {
    for (servers, width, height) in [("3", 240, 240), ("5", 390, 520), ("7", 1280, 720), ("31", 960, 640)] {
        let w = width.to_string();
        let h = height.to_string();
        let set = format!("servers={servers}");
        let svg = figure(&["raft", "--set", &set, "--at", "1.0s", "--width", &w, "--height", &h]);
        let document = roxmltree::Document::parse(&svg).expect("well formed");
        let mut names = 0;
        for text in document.descendants().filter(|node| node.has_tag_name("text")) {
            let mut x = number(&text, "x");
            let mut y = number(&text, "y");
            for moved in text.ancestors().filter_map(|node| node.attribute("transform")) {
                if let Some(scale) = moved.strip_prefix("scale(").and_then(|rest| rest.strip_suffix(')')) {
                    let scale = scale.parse::<f64>().expect("a number");
                    x *= scale;
                    y *= scale;
                }
                let Some(inside) = moved.strip_prefix("translate(") else { continue };
                let (dx, dy) =
                    inside.split_once(')').and_then(|(at, _)| at.split_once(' ')).expect("two numbers");
                x += dx.parse::<f64>().expect("a number");
                y += dy.parse::<f64>().expect("a number");
            }
            let fits = (0.0..=f64::from(width)).contains(&x) && (0.0..=f64::from(height)).contains(&y);
            assert!(fits, "{servers} servers: {:?} at {x} {y}", text.text());
            let is_in_tally = text.prev_sibling_element().is_some_and(|dot| dot.has_tag_name("circle"));
            let is_name = text.text().is_some_and(|text| text.starts_with('n') && text != "noop");
            names += u32::from(is_name && !is_in_tally);
        }
        assert_eq!(names.to_string(), servers, "every server is named");
    }
}

fn number(node: &roxmltree::Node, name: &str) -> f64 {
    node.attribute(name).map_or(0.0, |value| value.parse().expect("a number"))
}

#[test]
fn invalid_render_arguments_are_refused_with_a_reason() {
    for (args, said) in [
        (&["raft", "--at", "soon"][..], "--at soon: should be a time such as `60s`"),
        (&["poxas", "--at", "1s"], "there is no lab called `poxas`"),
        (&["raft", "--width", "10"], "10 is not in 240..=8000"),
        (&["raft", "--scale", "9"], "should be a number from 0.5 to 8"),
        (&["raft", "--show", "diagram", "--from", "2s", "--until", "1s"], "must end after it starts"),
        (&["no-such-file.json"], "cannot read no-such-file.json"),
        (&["#/m/AAAA"], "the link is damaged"),
    ] {
        let output = netsplit(&[&["render"], args].concat());
        let text = String::from_utf8_lossy(&output.stderr);
        assert_eq!((output.status.code(), text.contains(said)), (Some(2), true), "{args:?}: {text}");
    }
}

fn diagram(args: &[&str]) -> String {
    figure(&[&["raft", "--at", "3.14s", "--show", "diagram"], args].concat())
}

/// A diagram must be self-contained, with its appearance fully specified by attributes in the file.
#[test]
fn a_diagram_is_self_contained_in_both_themes() {
    for theme in ["light", "dark"] {
        let svg = diagram(&["--theme", theme]);
        for foreign in ["var(", "calc(", "<style", "<script", "class=", "style=", "data-", "paint-order"] {
            assert!(!svg.contains(foreign), "{theme}: {foreign}");
        }
        let document = roxmltree::Document::parse(&svg).expect("well formed");
        let texts: Vec<_> = document.descendants().filter(|node| node.has_tag_name("text")).collect();
        for node in &texts {
            for needed in ["fill", "font-family", "font-size"] {
                assert!(node.has_attribute(needed), "{theme}: {needed} of {:?}", node.text());
            }
        }
        for name in ["n1", "n5", "follower"] {
            assert!(texts.iter().any(|node| node.text() == Some(name)), "{theme}: {name}");
        }
        // Every referenced ID must be defined.
        for id in svg.split("url(#").skip(1).filter_map(|rest| rest.split(')').next()) {
            assert!(svg.contains(&format!("id=\"{id}\"")), "{theme}: {id}");
        }
    }
    assert_eq!(without_colours(&diagram(&[])), without_colours(&diagram(&["--theme", "dark"])));
}

#[test]
fn a_diagram_draws_more_for_a_longer_span_and_omits_the_future() {
    let sends = |args: &[&str]| diagram(args).matches(" sends ").count();
    let early = sends(&["--from", "0s", "--until", "175ms"]);
    let all = sends(&["--from", "0s", "--until", "600ms"]);
    assert!(all > early && all > 3, "{early} {all}");
    assert_eq!(sends(&["--from", "4s", "--until", "5s"]), 0);
}

#[test]
fn a_diagram_says_what_it_has_no_room_for() {
    let low = figure(&["raft", "--scenario", "leader-dies", "--show", "diagram", "--height", "300"]);
    assert!(low.contains("is left out") && low.contains("restarts"), "{low}");
    let swarm = figure(&["gossip", "--set", "nodes=1000", "--at", "900ms", "--show", "diagram"]);
    assert!(swarm.contains("other nodes"), "{swarm}");
}

#[test]
fn an_animated_diagram_grows_row_by_row() {
    let svg = figure(&["two-phase-commit", "--scenario", "transfer", "--animate", "--show", "diagram"]);
    assert!(svg.contains("<set ") && ["VOTE-REQ T1", "COMMIT T1"].iter().all(|it| svg.contains(it)));
}

#[test]
fn adding_the_diagram_makes_the_figure_taller_and_scale_multiplies_its_size() {
    let height = |args: &[&str]| {
        let svg = figure(&[&["raft", "--at", "3.14s"], args].concat());
        let document = roxmltree::Document::parse(&svg).expect("well formed");
        let root = document.root_element();
        let size = |name| root.attribute(name).and_then(|size| size.parse::<f64>().ok()).expect("a size");
        (size("width"), size("height"))
    };
    let both = height(&["--show", "both"]);
    assert_eq!(height(&["--show", "stage"]), (960.0, 640.0));
    assert!(both.0 == 960.0 && both.1 > 640.0 + 150.0, "{both:?}");
    assert_eq!(height(&["--show", "both", "--scale", "2.5"]), (both.0 * 2.5, both.1 * 2.5));
}

/// As on the page, swarm nodes that look alike are drawn as a single path.
#[test]
fn a_figure_of_1000_nodes_has_a_description_and_stays_under_400_kb() {
    let svg = figure(&["gossip", "--set", "nodes=1000", "--at", "400ms"]);
    let document = roxmltree::Document::parse(&svg).expect("well formed");
    let said = document.descendants().find(|node| node.has_tag_name("desc")).and_then(|node| node.text());
    assert!(said.is_some_and(|text| text.starts_with("1,000 nodes: ")), "{said:?}");
    let drawn = svg.matches('a').count();
    assert!(!svg.contains("var(") && drawn > 1_000 && svg.len() < 400_000, "{drawn} {}", svg.len());
}
