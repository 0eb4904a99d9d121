//! Tests for `netsplit exam` and the files that it writes.

use base64::{Engine, engine::general_purpose::STANDARD};
use netsplit_catalogue::route::{self, Route};
use netsplit_practice::plan::Plan;
use netsplit_practice::{Address, Exam};
use serde_json::Value;
use std::collections::BTreeSet;
use std::process::Command;

/// Runs `netsplit exam`. Returns stdout on success and stderr on failure.
fn exam(arguments: &str) -> Result<String, String> {
    let output =
        Command::new(env!("CARGO_BIN_EXE_netsplit")).arg("exam").args(arguments.split(' ')).output().unwrap();
    let text = |bytes| String::from_utf8(bytes).unwrap();
    if output.status.success() { Ok(text(output.stdout)) } else { Err(text(output.stderr)) }
}

fn json(arguments: &str) -> Value {
    serde_json::from_str(&exam(&format!("{arguments} --json")).unwrap()).unwrap()
}

/// Returns whether the text after an opening brace is a cloze field.
fn is_field(text: &str) -> bool {
    text.split_once(':').is_some_and(|(weight, _)| weight.parse::<u32>().is_ok())
}

fn list(value: &Value) -> &[Value] {
    value.as_array().expect("it is a list")
}

#[test]
fn thirty_variants_differ_and_are_worth_the_same_points() {
    let thirty = json("--kinds vector-clocks,elections:1:5 --variants 30 --seed 2027");
    let variants = list(&thirty["variants"]);
    assert_eq!(variants.len(), 30);
    for index in 0..2 {
        let figures = variants.iter().map(|variant| variant["exercises"][index]["figures"].to_string());
        assert_eq!(figures.collect::<BTreeSet<_>>().len(), 30);
    }
    for variant in variants {
        let parts = list(&variant["exercises"]).iter().flat_map(|exercise| list(&exercise["parts"]));
        assert_eq!(
            (parts.map(|part| part["points"].as_f64().unwrap()).sum::<f64>(), &variant["points"]),
            (11.0, &11.into())
        );
    }
    let two = json("--kinds vector-clocks,elections:1:5 --variants 2 --seed 2027");
    assert_eq!(list(&two["variants"]), &variants[..2], "a student who registers late changes nobody's sheet");
    assert_ne!(
        json("--kinds vector-clocks --seed 2028")["variants"][0]["exercises"][0],
        variants[0]["exercises"][0]
    );
}

#[test]
fn the_linked_exercise_accepts_the_exported_answer_key() {
    for exercise in list(&json("--kinds all --levels 1,2,3")["variants"][0]["exercises"]) {
        let Ok(Route::Practice(rest)) = route::parse(exercise["link"].as_str().unwrap()) else {
            panic!("{exercise}")
        };
        let Ok(Address::Exercise { kind, level, seed: Some(seed), .. }) = Address::parse(&rest) else {
            panic!("{rest}")
        };
        for (part, exported) in kind.exercise(level, seed).unwrap().parts.iter().zip(list(&exercise["parts"]))
        {
            let answer = serde_json::from_value(exported["accepted"][0].clone()).unwrap();
            assert!(part.question == exported["question"] && part.mark(&answer).unwrap().is_right, "{rest}");
        }
    }
}

#[test]
fn question_sheets_give_away_neither_solutions_nor_seeds() {
    let plan = "--kinds all --seed 424242";
    let exercises = json(plan)["variants"][0]["exercises"].clone();
    for format in ["markdown", "html"] {
        let [questions, solutions] = ["questions", "solutions"]
            .map(|only| exam(&format!("{plan} --format {format} --only {only}")).unwrap());
        assert!(!questions.contains("424242") && !questions.contains("#/practice"));
        for exercise in list(&exercises) {
            let seed = format!("seed={}", exercise["seed"]);
            assert!(solutions.contains(&seed) && !questions.contains(&seed));
            let steps = list(&exercise["parts"]).iter().flat_map(|part| list(&part["marking_points"]));
            let unescaped = |text: &str| text.replace('\\', "").replace("&lt;", "<").replace("&gt;", ">");
            let questions = unescaped(&questions);
            let solutions = unescaped(&solutions);
            for step in steps.filter_map(Value::as_str) {
                assert!(solutions.contains(step) && !questions.contains(step), "{format}: {step}");
            }
        }
    }
}

#[test]
fn markup_in_a_title_is_escaped_in_markdown_html_and_moodle() {
    for format in ["markdown", "html", "moodle"] {
        let text = exam(&format!("--kinds ring --format {format} --title <script>]]>")).unwrap();
        assert!(text.contains("script") && !text.contains("<script>"), "{format}");
    }
}

#[test]
fn the_moodle_file_has_a_field_for_every_part_and_its_pictures() {
    let plan = "--kinds all --levels 1,2,3";
    let xml = exam(&format!("{plan} --format moodle")).unwrap();
    let exported = json(plan);
    let document = roxmltree::Document::parse(&xml).unwrap();
    let questions: Vec<_> =
        document.descendants().filter(|node| node.attribute("type") == Some("cloze")).collect();
    let exercises = list(&exported["variants"][0]["exercises"]);
    assert_eq!(questions.len(), exercises.len());
    for (question, exercise) in questions.into_iter().zip(exercises) {
        let body = question.children().find(|node| node.has_tag_name("questiontext")).unwrap();
        let text = body.first_element_child().unwrap().text().unwrap();
        let weights = text.split('{').skip(1).filter(|it| is_field(it)).map(|field| {
            let [weight, _, answers] = field.splitn(3, ':').collect::<Vec<_>>()[..] else {
                panic!("{field}")
            };
            assert!(answers.starts_with('=') || answers.contains("~="), "no answer is right: {field}");
            weight.parse::<u64>().unwrap()
        });
        assert_eq!(weights.sum::<u64>(), 24 * exercise["points"].as_u64().unwrap(), "{text}");
        let files: Vec<_> = body.children().filter(|node| node.has_tag_name("file")).collect();
        assert_eq!(files.len(), text.matches("@@PLUGINFILE@@").count());
        for file in files {
            let svg = String::from_utf8(STANDARD.decode(file.text().unwrap()).unwrap()).unwrap();
            assert!(roxmltree::Document::parse(&svg).is_ok() && !svg.contains("var("), "{svg}");
        }
    }
}

#[test]
fn all_variants_of_a_moodle_question_use_the_same_field_types() {
    let xml = exam("--kinds high-watermark:2,elections:3 --variants 30 --format moodle").unwrap();
    for category in xml.split("type=\"category\"").skip(1) {
        let fields = |question: &str| {
            ["MULTICHOICE", "MULTIRESPONSE", "NUMERICAL", "SHORTANSWER"].map(|kind| question.contains(kind))
        };
        assert_eq!(category.split("type=\"cloze\"").skip(1).map(fields).collect::<BTreeSet<_>>().len(), 1);
    }
}

#[test]
fn an_exam_address_round_trips_and_the_mock_exam_uses_other_seeds() {
    let plan = Plan::parse(
        "kinds=ring:1:10,elections&variants=3&seed=2027&title=A%20%26%20B%3F&instructions=No%20aids&sides=2",
        0,
    )
    .unwrap();
    assert_eq!(plan.title, "A & B?");
    let Ok(Route::Exam(query)) = route::parse(&plan.address()) else { panic!("{}", plan.address()) };
    assert_eq!(Plan::parse(&query, 0).as_ref(), Ok(&plan));
    let Address::Worksheet { seed, .. } = plan.mock_worksheet() else { panic!("it is a worksheet") };
    let seeds = |plan: &Plan| {
        Exam::of(plan).unwrap().variants.iter().flatten().map(|it| it.task.seed).collect::<BTreeSet<_>>()
    };
    assert!(seeds(&plan).is_disjoint(&seeds(&Plan { seed, ..plan.clone() })));
}

#[test]
fn invalid_arguments_are_refused_with_advice() {
    for (arguments, complaint) in [
        ("--kinds vector", "Available kinds: vector-clocks, "),
        ("--kinds ring:4", "`4` isn't a level"),
        ("--kinds ring --levels 0", "`0` isn't a level"),
        ("--kinds ring:1:2", "from 3 to 100"),
        ("--kinds ring --variants 0", "`--variants`. Use a whole number from 1 to 300"),
        ("--kinds ,", "Choose between 1 and 100"),
        ("--variants 30", "--kinds"),
        ("--kinds ring --format moodle --only questions", "Leave out --only"),
    ] {
        let why = exam(arguments).unwrap_err();
        assert!(why.contains(complaint), "{arguments}: {why}");
    }
}

#[test]
fn without_a_seed_each_exam_is_new_and_can_be_made_again() {
    let folder = crate::files::Folder::with("exam", &[("notes", b"")]);
    let seed_of = |name: &str| {
        let (_, printed) = folder.run(&format!("exam --kinds ring:1 -o {name}"));
        let exam: Value = serde_json::from_str(&folder.read(&format!("{name}/exam.json"))).unwrap();
        let seed = exam["seed"].to_string().replace('"', "");
        assert!(seed.len() == 15 && printed.contains(&format!("`--seed {seed}`")), "{printed}");
        seed
    };
    let seed = seed_of("a");
    assert_ne!(seed, seed_of("b"));
    folder.assert_refused("exam --kinds ring:1 -o a", "already holds an exam");
    assert_eq!(folder.run(&format!("exam --kinds ring:1 -o b --seed {seed}")).0, 0);
    assert_eq!(folder.read("a/solutions.md"), folder.read("b/solutions.md"));
}
