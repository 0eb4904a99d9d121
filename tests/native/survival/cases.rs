//! Tables that were once false, each with what it has to say.

use super::rows::check_rows;
use super::{placed_in, setup, survey_until};
use netsplit_survival::{Kind, Row, Table};
use netsplit_test_support::runs::assert_says;

/// Returns the table up to the first failure that `is_last` accepts, after checking its rows.
fn table_until(lab: &str, settings: &[(&str, &str)], is_last: fn(Kind, usize) -> bool) -> Table {
    let settings: Vec<_> = settings.iter().map(|(key, value)| (*key, (*value).to_owned())).collect();
    let survey = survey_until(&setup(lab, &settings, &[]), is_last);
    check_rows(&survey);
    Table::of(&survey)
}

fn table(lab: &str, settings: &[(&str, &str)]) -> Table {
    table_until(lab, settings, |_, _| false)
}

fn table_of_crashes(lab: &str, settings: &[(&str, &str)]) -> Table {
    table_until(lab, settings, |kind, _| kind != Kind::Crash)
}

/// Returns the row that has the failure with these actions.
fn row<'a>(table: &'a Table, actions: &[&str]) -> &'a Row {
    let mut rows = table.sections.iter().flat_map(|section| &section.rows);
    rows.find(|row| row.failures.iter().any(|it| it.actions == actions)).expect("the failure has a row")
}

fn labelled<'a>(table: &'a Table, label: &str) -> &'a Row {
    let mut rows = table.sections.iter().flat_map(|section| &section.rows);
    rows.find(|row| row.label == label)
        .unwrap_or_else(|| panic!("no row is “{label}”: {}", table.to_markdown()))
}

fn reason(row: &Row) -> &str {
    row.reason.as_deref().expect("the row has a reason")
}

#[test]
fn the_crash_of_an_asynchronous_primary_loses_data() {
    let table = table_of_crashes("primary-backup", &[("copies_first", "off")]);
    assert_says(&labelled(&table, "The primary").verdict, &["loses data"]);
    assert_says(&table.summary, &["acknowledged data can be lost"]);
}

#[test]
fn kafkas_controller_is_not_one_of_the_nodes_that_crash() {
    assert_says(
        &table_of_crashes("isr", &[("like", "kafka")]).summary,
        &["It survives any 2 crashes.", "Controller stands for a replicated service"],
    );
}

#[test]
fn two_crashes_that_can_hit_the_leader_take_as_long_as_its_own() {
    let table = table_of_crashes("zab", &[("like", "zookeeper"), ("servers", "5")]);
    assert_eq!(labelled(&table, "The leader").verdict, "back in about 15 s");
    assert_eq!(labelled(&table, "Any 2 nodes").verdict, "works, or is back in about 15 s");
}

#[test]
fn a_replicated_service_is_no_single_point_of_failure() {
    for (lab, node) in [("spanner", "Shard A"), ("chain", "Master")] {
        let table = table_until(lab, &[], |kind, _| matches!(kind, Kind::Split | Kind::Link));
        assert_says(&table.summary, &[node, "for a replicated service"]);
        assert!(!table.summary.contains("of failure"), "{}", table.summary);
        assert_eq!(labelled(&table, node).verdict, "stops");
    }
}

#[test]
fn a_primary_needs_its_link_to_the_secondary_but_not_that_to_the_arbiter() {
    let table = table("replica-sets", &[("arbiters", "1"), ("w", "majority")]);
    assert_eq!(labelled(&table, "A link between primary and secondary").verdict, "stops");
    assert_eq!(labelled(&table, "A link between primary and arbiter").verdict, "works");
}

#[test]
#[ignore = "slow: `cargo xtask test --full` runs it"]
fn a_row_gives_the_worst_share_of_keys() {
    let table = table_of_crashes("placement", &[]);
    assert_says(reason(row(&table, &["kill n1", "kill n2"])), &["At worst", "17 of 40 keys"]);
}

#[test]
#[ignore = "slow: `cargo xtask test --full` runs it"]
fn a_broken_link_that_deposes_the_leader_is_a_pause() {
    assert_says(&labelled(&table("raft", &[]), "A link to the leader").verdict, &["back in about"]);
}

#[test]
fn requests_that_fail_are_not_said_to_come_back() {
    let table = table_until("quorum", &[], |_, size| size == 2);
    assert_says(&labelled(&table, "Any node").verdict, &["works, or fails some requests for about"]);
}

#[test]
fn failures_that_leave_one_of_two_equal_sides_working_share_a_row() {
    let settings = [("like", "etcd"), ("servers", "3"), ("learners", "1")];
    let table = table_until("raft", &settings, |kind, _| kind == Kind::Link);
    assert_eq!(row(&table, &["cut n1 n4 | n2 n3"]).label, "Any 2 nodes");
}

#[test]
fn paxos_without_proposers_does_not_blame_its_acceptors() {
    let settings = setup("paxos", &[], &[]);
    let survey = survey_until(&settings, |kind, _| kind != Kind::Crash);
    check_rows(&survey);
    let both = survey.findings().iter().find(|it| it.failure.actions == ["kill p1", "kill p2"]);
    assert_says(both.expect("it was tried").outcome.status(), &["No proposer is running."]);
}

#[test]
fn a_split_serves_every_user_of_a_crdt() {
    let table = table("crdt", &[]);
    let split = table.sections.iter().find(|section| section.kind == Kind::Split).expect("there are splits");
    assert_eq!(split.rows[0].verdict, "works on both sides");
}

#[test]
fn the_summary_names_a_site_and_its_only_server_once() {
    let summary = table("consistency", &[]).summary;
    for name in ["London", "Paris", "Sydney"] {
        assert_eq!(summary.matches(name).count(), 1, "{summary}");
    }
}

#[test]
fn equal_sites_get_the_same_time_and_the_footnote_names_the_links_that_are_left_out() {
    let lines = placed_in(&["Paris", "Paris", "Berlin", "Berlin", "Oslo"]);
    let table =
        Table::of(&survey_until(&setup("raft", &[("like", "etcd".to_owned())], &lines), |kind, _| {
            kind == Kind::SiteSplit
        }));
    assert_eq!(labelled(&table, "Paris").verdict, labelled(&table, "Berlin").verdict);
    assert_says(&table.footnote, &["The clients' own links aren't tried."]);
}

/// Returns the table of a replica set whose sites are so close that every secondary would get a write in time.
fn replica_set_in_three_sites(concern: &str) -> Table {
    let settings =
        [("servers", "5"), ("arbiters", "1"), ("w", concern)].map(|(key, it)| (key, it.to_owned()));
    let mut lines = placed_in(&["East", "East", "West", "West", "North"]);
    lines.push("slow from=East to=West min=1 max=1".to_owned());
    let survey = survey_until(&setup("replica-sets", &settings, &lines), |kind, _| kind == Kind::SiteSplit);
    check_rows(&survey);
    Table::of(&survey)
}

#[test]
fn a_failure_loses_data_if_it_takes_every_member_that_an_acknowledgement_needs() {
    let table = replica_set_in_three_sites("2");
    let rows = || table.sections.iter().flat_map(|section| &section.rows);
    let lossy = rows().filter(|row| row.outcome.is_data_lost() && !row.verdict.starts_with("stops"));
    let failures = lossy.flat_map(|row| &row.failures).filter(|it| it.sides.len() == 1);
    assert_eq!(
        failures.map(|it| it.actions.join(", ")).collect::<Vec<_>>(),
        ["kill n1, kill n2", "kill n1, kill n3", "kill n1, kill n4", "kill East"]
    );
    assert_says(
        &table.summary,
        &["It survives any one crash.", "With w: 2, a write is acknowledged before a majority"],
    );
}

#[test]
fn no_failure_loses_a_write_that_a_majority_has_acknowledged() {
    assert_says(&replica_set_in_three_sites("majority").footnote, &["No loss of acknowledged data"]);
}

#[test]
fn one_of_two_crashes_is_not_blamed_for_what_takes_both() {
    let lines = placed_in(&["East", "West", "North"]);
    let survey = survey_until(&setup("raft", &[("servers", "3".to_owned())], &lines), |_, size| size == 2);
    assert_eq!(
        survey.findings().last().expect("two crashes were tried").outcome.status(),
        "Unavailable. Only 1 of the 3 servers is working, and a majority needs 2."
    );
}

#[test]
fn without_its_link_to_the_controller_kafkas_leader_strands_the_consumers() {
    let table = table("isr", &[("like", "kafka"), ("brokers", "2")]);
    let link = labelled(&table, "A link between leader and controller");
    assert_says(reason(link), &["Consumers get no new records.", "Broker 1"]);
}

#[test]
fn a_side_whose_acknowledged_records_are_discarded_is_not_the_one_that_works() {
    let places = [("b1", "East"), ("p1", "East"), ("b2", "West"), ("b3", "West"), ("k1", "West")];
    let lines = places.map(|(node, site)| format!("given {node} site={site}"));
    let settings =
        [("like", "kafka"), ("acks", "1"), ("producers", "1")].map(|(key, it)| (key, it.to_owned()));
    let table = Table::of(&survey_until(&setup("isr", &settings, &lines), |kind, _| kind == Kind::Split));
    assert_eq!(labelled(&table, "East | West").verdict, "works only in part, and loses data");
}

#[test]
fn the_footnote_says_that_a_node_that_joins_is_left_out() {
    let footnote = |spares| table_until("placement", &[("outside", spares)], |_, _| true).footnote;
    assert_says(&footnote("1"), &["joins later"]);
    assert!(!footnote("0").contains("joins later"));
}

#[test]
fn the_only_server_in_the_clients_site_does_not_speak_for_every_leader() {
    let mut lines = placed_in(&["East", "West", "North"]);
    lines.extend(["c1", "c2"].map(|client| format!("given {client} site=West")));
    let settings = [("like", "etcd".to_owned()), ("servers", "3".to_owned())];
    let survey = survey_until(&setup("raft", &settings, &lines), |kind, _| kind == Kind::Link);
    check_rows(&survey);
    let table = Table::of(&survey);
    let cut_off = table.sections.iter().find(|it| it.kind == Kind::Split).expect("there are splits");
    let verdict = |label| &cut_off.rows.iter().find(|row| row.label == label).expect("it has a row").verdict;
    assert_says(verdict("The leader"), &["back in about"]);
    assert_eq!(verdict("n2"), "stops");
}

#[test]
fn two_equal_halves_of_kafkas_brokers_work_only_beside_the_controller() {
    let table = table_until("isr", &[("like", "kafka"), ("brokers", "4")], |kind, _| kind == Kind::Link);
    assert_eq!(row(&table, &["cut b1 b2 | b3 b4 ctrl"]).verdict, "works only on the side with Controller");
}

#[test]
fn a_table_says_if_it_assumes_that_kafkas_controller_survives_every_site() {
    let assumes = |nodes: &[&str]| {
        let sites = nodes.iter().zip(["East", "East", "West", "East"]);
        let lines: Vec<_> = sites.map(|(node, site)| format!("given {node} site={site}")).collect();
        let survey = survey_until(&setup("isr", &[("like", "kafka".to_owned())], &lines), |_, _| true);
        Table::of(&survey).summary.contains("assumes that the loss of a site never stops Controller")
    };
    assert!(assumes(&["b1", "b2", "b3"]));
    assert!(!assumes(&["b1", "b2", "b3", "ctrl"]));
}
