//! Tests reading and writing inputs as text.

use netsplit_engine::scenario::text::{ACTIONS, InputFormat};

#[test]
fn every_input_can_be_written_and_read() {
    let nodes = ["n1", "n2", "n3", "c1"].map(str::to_owned);
    let names = InputFormat { lab: netsplit_catalogue::labs::all()[0], nodes: &nodes };
    for line in include_str!("../../fuzz/lines.txt").lines() {
        assert_eq!(names.parse(line).map(|input| names.print(&input)), Ok(line.to_owned()));
    }
    let first =
        |line: &'static str| line.split(' ').next().filter(|word| !nodes.iter().any(|name| name == word));
    let mut actions: Vec<&str> = include_str!("../../fuzz/lines.txt").lines().filter_map(first).collect();
    actions.push("byzantine"); // Only where nodes lie.
    actions.push("isolate"); // It is printed as a cut.
    actions.sort_unstable();
    actions.dedup();
    let mut known = ACTIONS.to_vec();
    known.sort_unstable();
    assert_eq!(actions, known, "what can be read is what is offered");
    let command = "`c1 write to=n3 key=x value=5`";
    for (line, found, remedy) in [
        ("kill n9", "`n9`", "n1, n2, n3, c1"),
        ("n9 write key=x", "`n9`", "n1, n2, n3, c1"),
        ("heel", "`heel`", "`heal`"),
        ("", "empty", "`kill n1`"),
        ("drop n1", "`n1`", "`n1>n2#5`"),
        ("set loss", "`set loss`", "`set loss 2.5`"),
        ("byzantine n1 silent", "`byzantine n1 silent`", "Available faults: none"),
        ("set loss 200", "`loss` is 200%", "0 to 100%"),
        ("n1", "`n1`", command),
        ("c1 write value=\"open", "`c1 write value=\"open`", command),
    ] {
        let why = names.parse(line).unwrap_err().to_string();
        assert!(why.contains(found) && why.contains(remedy), "{line}: {why}");
    }
}

#[test]
fn byzantine_faults_are_parsed_by_the_names_that_the_lab_gives_them() {
    let nodes = ["r0", "r1"].map(str::to_owned);
    let names =
        InputFormat { lab: netsplit_catalogue::labs::find("pbft").expect("its replicas lie"), nodes: &nodes };
    for line in ["byzantine r1 two-faced", "honest r1"] {
        assert_eq!(names.parse(line).map(|input| names.print(&input)), Ok(line.to_owned()));
    }
    let why = names.parse("byzantine r1 rude").unwrap_err().to_string();
    assert!(why.contains("silent, two-faced, other-digest"), "it names the ways: {why}");
}
