//! Tests `like`, and what the products add to their labs. `real_servers` compares them with recordings.

use super::command::{failure, failures};
use super::rows::check_rows;
use super::{placed_in, setup, survey_until};
use crate::command_line::stdout;
use netsplit_catalogue::labs::{self, NOT_MODELLED};
use netsplit_catalogue::route::{self, Route};
use netsplit_engine::player::Player;
use netsplit_engine::player::queries::offered_params;
use netsplit_engine::scenario::Scenario;
use netsplit_engine::scenario::verdict::explanations;
use netsplit_sim::{Health, Outcome, ServiceState};
use netsplit_survival::{Kind, Table};
use netsplit_test_kit::inspect::violated;
use netsplit_test_kit::replay::typed;
use netsplit_test_support::runs::{Played, assert_says, lab};

fn opened(address: &str) -> Scenario {
    let Ok(Route::Lab(scenario)) = route::parse(address) else { panic!("{address} doesn't open a lab") };
    *scenario
}

fn setting(address: &str, key: &str) -> Option<i64> {
    let run = opened(address);
    lab(&run.lab).build(&run.settings, run.seed).expect("the settings are valid").setting(key)
}

fn last_outcome(run: &Played) -> Option<Outcome> {
    Some(run.world.client_operations().iter().next_back()?.ended.clone()?.1)
}

#[test]
fn every_product_opens_from_its_card_and_refers_only_to_what_its_lab_has() {
    let mut names: Vec<_> = labs::products().map(|card| card.name).collect();
    names.sort_unstable();
    assert_eq!(names, ["Cassandra", "Kafka", "MongoDB", "ZooKeeper", "etcd"]);
    for card in labs::products() {
        let run = opened(&card.address());
        let lab = lab(&run.lab);
        let product = lab.product(&run.settings).expect("the address chooses the product");
        lab.build(&run.settings, run.seed).expect("the defaults are valid");
        assert_eq!(product.name, card.name);
        for (key, _) in product.names {
            assert!(lab.param(key).is_ok(), "{} names `{key}`", product.name);
        }
        for lacking in product.lacks {
            let (key, choice) = lacking.split_once('=').map_or((*lacking, None), |(key, it)| (key, Some(it)));
            let param = lab.param(key).expect("the lab has what its product lacks");
            assert!(choice.is_none_or(|choice| param.parse(choice).is_ok()), "{lacking}");
        }
    }
    assert!(NOT_MODELLED.iter().all(|(_, nearest)| labs::find(nearest).is_some()));
}

#[test]
fn a_setting_overrides_the_products_default_in_either_order_and_stays_in_the_address() {
    assert_eq!(setting("#/raft?seed=1", "prevote"), Some(0));
    assert_eq!(setting("#/raft?like=etcd", "prevote"), Some(1));
    assert_eq!(setting("#/raft?prevote=off&like=etcd", "prevote"), Some(0));
    let address = route::start_address(&opened("#/raft?like=etcd&prevote=off")).expect("the lab exists");
    assert!(address.ends_with("&like=etcd&prevote=off"), "{address}");
}

#[test]
fn an_unknown_product_gets_a_list_of_the_known_ones() {
    let error = route::parse("#/raft?like=consul").expect_err("there is no such product");
    assert_says(&error.to_string(), &["`consul`", "etcd"]);
}

#[test]
fn a_wiped_etcd_member_runs_again_only_after_it_was_removed_and_added() {
    let wiped = "0 n1 timeout-now; 500 wipe n3; 1000 restart n3";
    let play = |inputs: &str| typed(lab("raft"), "like=etcd servers=3", inputs, 5_000);
    let health = |run: &Played| run.world.frame().nodes[2].health;
    assert_eq!(health(&play(wiped)), Health::Crashed);
    let repair = "1500 n1 remove-server server=n3; 2000 n1 add-server server=n3; 2500 restart n3";
    let repaired = play(&format!("{wiped}; {repair}; 3000 kill n2; 3500 c1 write to=n1 key=x value=1"));
    assert_eq!(health(&repaired), Health::Up);
    assert!(matches!(last_outcome(&repaired), Some(Outcome::Ok(_))));
}

#[test]
fn a_learner_that_is_behind_is_not_promoted() {
    let inputs = "0 n1 timeout-now; 0 kill n2; 500 n1 add-learner server=n2; 1000 n1 promote server=n2; \
        2000 c1 write to=n1 key=x value=1";
    let run = typed(lab("raft"), "like=etcd servers=1 spares=1", inputs, 3_000);
    assert!(matches!(last_outcome(&run), Some(Outcome::Ok(_))), "n1 alone is still a majority");
}

/// Returns the state of Cassandra after an action, with one level for both reads and writes.
fn cassandra_after(sites: &[&str], placement: &str, level: &str, action: &str) -> String {
    let nodes = sites.len().to_string();
    let settings = [("like", "cassandra"), ("nodes", &nodes), ("placement", placement)];
    let levels = [("read_level", level), ("write_level", level)];
    let settings: Vec<_> =
        settings.iter().chain(&levels).map(|(key, value)| (*key, (*value).to_owned())).collect();
    let failures = failures(&[&route::address(&setup("quorum", &settings, &placed_in(sites)))]);
    assert!(failures.iter().all(|it| it["data_lost"] == false), "{level} loses data");
    failure(&failures, action)["state"].as_str().expect("a state is a word").to_owned()
}

#[test]
fn cassandra_survives_the_loss_of_one_of_two_data_centres_with_local_quorum_but_not_with_quorum() {
    let sites = ["East", "East", "West", "West"];
    assert_eq!(cassandra_after(&sites, "per-site", "LOCAL_QUORUM", "kill East"), "working");
    assert_eq!(cassandra_after(&sites, "per-site", "QUORUM", "kill East"), "blocked");
}

#[test]
fn cassandra_loses_access_to_some_keys_with_any_node_if_the_replication_factor_is_1() {
    for nodes in [3, 4] {
        let failures = failures(&[&format!("#/quorum?like=cassandra&nodes={nodes}&n=1")]);
        for node in 1..=nodes {
            assert_eq!(
                failure(&failures, &format!("kill n{node}"))["state"],
                "partial",
                "n{node} of {nodes}"
            );
        }
    }
}

#[test]
fn cassandras_quorum_is_based_on_the_replication_factor_even_if_a_data_centre_is_too_small_for_it() {
    // Only five of the six replicas exist, and three of them remain, but a quorum of six is four.
    let sites = ["East", "East", "East", "West", "West"];
    assert_eq!(cassandra_after(&sites, "per-site", "QUORUM", "kill West"), "blocked");
}

#[test]
#[ignore = "slow: `cargo xtask test --full` runs it"]
fn cassandra_survives_the_loss_of_a_rack_if_replicas_are_spread_across_racks() {
    // On the plain ring, three of the five ranges have at least two of their replicas in rack A.
    let racks = ["A", "A", "A", "B", "C"];
    assert_eq!(cassandra_after(&racks, "spread", "QUORUM", "kill A"), "working");
    assert_eq!(cassandra_after(&racks, "ring", "QUORUM", "kill A"), "partial");
}

#[test]
fn cassandras_coordinator_keeps_the_hint_and_hands_it_over() {
    let inputs = "0 kill n3; 100 c1 write to=n1 key=x value=1; 1000 restart n3; 2500 kill n1; 2500 kill n2; \
        2600 c1 read to=n3 key=x";
    let read = |settings| last_outcome(&typed(lab("quorum"), settings, inputs, 3_500));
    assert_eq!(read("like=cassandra nodes=3 rate=0"), Some(Outcome::Ok(Some("1".to_owned()))));
    assert_eq!(read("like=cassandra nodes=3 rate=0 handoff=off"), Some(Outcome::Ok(None)));
}

#[test]
fn cassandra_refuses_a_write_and_stores_nothing_once_it_knows_that_too_few_replicas_are_up() {
    let outcomes = |write_at: u64| {
        let inputs = format!("50 kill n3; {write_at} c1 write to=n1 key=x value=1; 2000 c1 read to=n1 key=x");
        let run = typed(lab("quorum"), "like=cassandra nodes=3 rate=0 write_level=ALL", &inputs, 2_500);
        let operations = run.world.client_operations().iter();
        operations.filter_map(|it| Some(it.ended.clone()?.1)).collect::<Vec<_>>()
    };
    assert_eq!(outcomes(100), [Outcome::Unknown, Outcome::Ok(Some("1".to_owned()))]);
    assert_eq!(outcomes(1000), [Outcome::Fail("unavailable".to_owned()), Outcome::Ok(None)]);
}

#[test]
fn in_cassandra_a_later_write_replaces_an_earlier_one_but_a_slow_clock_loses_it() {
    let writes = "100 c1 write to=n1 key=x value=1; 300 c2 write to=n2 key=x value=2";
    let broken =
        |inputs: &str| violated(&*typed(lab("quorum"), "like=cassandra nodes=3 rate=0", inputs, 1_000).world);
    assert_eq!(broken(writes), [""; 0]);
    assert_eq!(broken(&format!("0 skew n1 offset=5000 drift=0; {writes}")), ["No Lost Write"]);
}

const DATA_AT_RISK: &str = "acknowledged data can be lost";

fn case(name: &str) -> String {
    format!("{}/tests/cases/survive/{name}.md", env!("CARGO_MANIFEST_DIR"))
}

fn summary(source: &str) -> String {
    stdout(&["survive", source]).lines().next().expect("a table has a summary").to_owned()
}

/// Returns the finding for a crash of several nodes.
fn crash_of<'a>(failures: &'a [serde_json::Value], nodes: &[&str]) -> &'a serde_json::Value {
    let actions: Vec<String> = nodes.iter().map(|node| format!("kill {node}")).collect();
    failures.iter().find(|it| it["actions"] == serde_json::json!(actions)).expect("the crash was tried")
}

#[test]
fn cassandra_in_three_regions_survives_any_one_crash_and_any_one_site() {
    let summary = summary(&case("cassandra-three-regions"));
    assert_says(&summary, &["any one crash", "loss of any one site"]);
    assert!(!summary.contains("single point"), "{summary}");
}

#[test]
#[ignore = "slow: `cargo xtask test --full` runs it"]
fn cassandras_driver_stays_in_its_data_centre_so_two_crashes_there_stop_its_client() {
    let failures = failures(&[&case("cassandra-local-quorum")]);
    assert_eq!(crash_of(&failures, &["n1", "n2"])["state"], "partial");
    assert_eq!(crash_of(&failures, &["n1", "n4"])["state"], "working");
    assert_eq!(failure(&failures, "kill East")["state"], "working", "East's client is lost with it");
    assert_eq!(failure(&failures, "cut East | West")["only_degraded"], true);
    for split in ["cut n1 n3 | n2 n4 n5 n6", "cut n4 n5 | n1 n2 n3 n6", "cut n1 n4 n5 | n2 n3 n6"] {
        assert_ne!(failure(&failures, split)["only_degraded"], true, "{split} divides a data centre");
    }
}

#[test]
#[ignore = "slow: `cargo xtask test --full` runs it"]
fn with_virtual_nodes_any_two_crashes_in_different_racks_cost_some_keys_their_quorum() {
    let failures = failures(&[&case("cassandra-racks")]);
    for one in 1..=6_u32 {
        for other in one + 1..=6 {
            let state = if one.div_ceil(2) == other.div_ceil(2) { "working" } else { "partial" };
            assert_eq!(crash_of(&failures, &[&format!("n{one}"), &format!("n{other}")])["state"], state);
        }
    }
}

#[test]
fn anti_entropy_repairs_a_key_between_virtual_nodes_on_its_own_replicas() {
    // The key's replicas are n2, n3 and n5.
    let inputs = "0 kill n5; 100 c1 write to=n2 key=k22 value=1; 1000 restart n5; 9000 kill n2; 9000 kill n3; \
        9100 c1 read to=n1 key=k22";
    let read = |repairs: &str| {
        let settings = format!("like=cassandra rate=0 handoff=off anti_entropy={repairs}");
        last_outcome(&typed(lab("quorum"), &settings, inputs, 10_000))
    };
    assert_eq!(read("on"), Some(Outcome::Ok(Some("1".to_owned()))));
    assert_eq!(read("off"), Some(Outcome::Ok(None)));
}

#[test]
fn load_does_not_change_what_cassandra_survives() {
    assert_says(&summary("#/quorum?like=cassandra&nodes=3&rate=5"), &["any 2 crashes"]);
    let run = typed(lab("quorum"), "like=cassandra nodes=3 rate=5", "500 kill n1; 500 kill n2", 20_000);
    let status = netsplit_engine::status::service_status_without_remedy(&*run.world);
    assert_eq!(status.state, ServiceState::Working, "on the stage: {}", status.text());
}

#[test]
fn the_summary_warns_of_unclean_elections_and_of_last_write_wins() {
    assert_says(
        &summary("#/isr?like=kafka&brokers=2&clean_election=off"),
        &[DATA_AT_RISK, "unclean.leader.election.enable=true"],
    );
    assert_says(&summary("#/quorum?like=cassandra&nodes=3"), &[DATA_AT_RISK, "The last write wins"]);
    assert_says(&summary("#/quorum?nodes=3&siblings=off"), &[DATA_AT_RISK]);
    assert!(!summary("#/quorum?nodes=3").contains(DATA_AT_RISK));
}

#[test]
fn a_products_table_begins_with_its_cluster() {
    for (address, cluster) in [
        (
            "#/raft?like=etcd&servers=2&learners=1",
            "This etcd cluster has 3 members, including the learner n3, which doesn't vote.",
        ),
        ("#/zab?like=zookeeper&servers=3", "This ZooKeeper ensemble has 3 servers."),
        ("#/replica-sets?seed=1", "This MongoDB replica set has 3 members, and uses w: majority."),
        (
            "#/replica-sets?arbiters=1",
            "This MongoDB replica set has 3 members, including 1 arbiter, and uses w: 1.",
        ),
        (
            "#/isr?like=kafka",
            "This Kafka partition has replication.factor=3, min.insync.replicas=1 and acks=all.",
        ),
        (
            "#/quorum?like=cassandra&nodes=3&write_level=QUORUM",
            "This Cassandra cluster has 3 nodes and a replication factor of 3, and it reads at ONE and writes at QUORUM.",
        ),
    ] {
        let summary = Table::of(&survey_until(&opened(address), |_, _| true)).summary;
        assert!(summary.starts_with(cluster), "{summary}");
    }
}

#[test]
fn cassandras_table_at_one_has_no_quorum_and_no_siblings() {
    let table = stdout(&["survive", "#/quorum?like=cassandra&nodes=3"]);
    assert_says(&table, &["Each side can write at ONE."]);
    for word in ["quorum", "sibling", "r + w"] {
        assert!(!table.to_lowercase().contains(word), "{table}");
    }
}

#[test]
fn with_acks_0_kafka_warns_of_lost_records_and_its_leaders_crash_loses_some() {
    let survey = survey_until(&opened("#/isr?like=kafka&acks=0"), |_, size| size == 2);
    check_rows(&survey);
    let table = Table::of(&survey);
    assert_says(
        &table.summary,
        &["It keeps running after any one crash.", "With acks=0, records can be lost"],
    );
    let leader = &table.sections[0].rows[0];
    assert_eq!((&*leader.label, leader.outcome.is_data_lost()), ("The leader", true));
}

#[test]
fn an_unclean_election_loses_nothing_if_a_commit_needs_every_broker() {
    let link = "#/isr?brokers=3&min_insync_replicas=3&clean_election=off&acks=all";
    assert!(!summary(link).contains(DATA_AT_RISK));
}

#[test]
fn the_crash_of_any_two_brokers_is_explained_by_min_insync_replicas() {
    let failures = failures(&[&case("kafka-two-brokers-reason")]);
    for brokers in [["b1", "b2"], ["b1", "b3"], ["b2", "b3"]] {
        let status = crash_of(&failures, &brokers)["status"].as_str().expect("it has a status");
        assert_says(status, &["min.insync.replicas"]);
    }
}

#[test]
fn with_an_arbiter_majority_writes_need_the_link_to_the_secondary_but_not_that_to_the_arbiter() {
    let failures = failures(&["#/replica-sets?arbiters=1&w=majority"]);
    assert_eq!(failure(&failures, "cut n1 | n2")["state"], "blocked");
    assert_eq!(failure(&failures, "cut n1 | n3")["state"], "working");
    assert_eq!(failure(&failures, "cut n2 | n3")["state"], "working");
}

#[test]
fn an_etcd_follower_forwards_requests_and_replies_for_a_client_that_cannot_reach_the_leader() {
    let inputs =
        "0 n1 timeout-now; 300 cut c1 | n1; 400 c1 write to=n2 key=x value=1; 600 c1 read to=n3 key=x";
    let read = |settings| last_outcome(&typed(lab("raft"), settings, inputs, 900));
    assert_eq!(read("like=etcd servers=3"), Some(Outcome::Ok(Some("1".to_owned()))));
    assert_eq!(read("servers=3"), None);
}

#[test]
fn running_learners_are_not_overlooked_when_every_voter_is_down() {
    let survey = survey_until(&opened("#/raft?like=etcd&servers=1&learners=1"), |_, _| true);
    assert_says(survey.findings()[0].outcome.status(), &["No voting member is working."]);
}

#[test]
fn a_learner_does_not_count_towards_a_quorum_and_a_spare_is_not_among_the_nodes_that_crash() {
    let survey = survey_until(&opened("#/raft?like=etcd&servers=2&learners=1&spares=2"), |_, size| size > 1);
    let crashes = survey.findings().iter().filter(|it| it.failure.kind == Kind::Crash);
    let singles = crashes.filter(|it| it.failure.actions.len() == 1);
    let survived: Vec<_> =
        singles.map(|it| (it.failure.actions[0].as_str(), it.outcome.is_survived())).collect();
    assert_eq!(survived, [("kill n1", false), ("kill n2", false), ("kill n3", true)]);
}

#[test]
fn a_setting_that_the_product_lacks_is_offered_only_in_a_run_that_sets_it() {
    let offers_siblings = |run: Scenario| {
        let (player, _) = Player::from_scenario(lab("quorum"), &run).expect("the run is valid");
        offered_params(&player.timeline).any(|param| param.key == "siblings")
    };
    assert!(offers_siblings(opened("#/quorum?seed=1")));
    assert!(!offers_siblings(opened("#/quorum?like=cassandra")));
    assert!(offers_siblings(opened("#/quorum?like=cassandra&siblings=on")));
    assert!(offers_siblings(setup("quorum", &[("like", "cassandra".into())], &["set siblings on".into()])));
}

#[test]
fn cassandras_lost_write_is_blamed_on_the_product_and_not_on_siblings() {
    let inputs =
        "0 skew n1 offset=5000 drift=0; 100 c1 write to=n1 key=x value=1; 300 c2 write to=n2 key=x value=2";
    let run = typed(lab("quorum"), "like=cassandra nodes=3 rate=0", inputs, 1_000);
    let verdicts = run.world.verdicts();
    let texts = verdicts.iter().flat_map(|it| explanations(lab("quorum"), it, run.world.node_names()));
    let text = texts.collect::<Vec<_>>().join(" ");
    assert_says(&text, &["“Product” set to Cassandra"]);
    assert!(!text.contains("sibling"), "{text}");
}

#[test]
fn cassandra_with_too_few_nodes_for_all_says_why_and_claims_to_survive_nothing() {
    let settings = [("like", "cassandra".into()), ("nodes", "4".into()), ("write_level", "ALL".into())];
    let cluster = setup("quorum", &settings, &placed_in(&["East", "West", "East", "West"]));
    let summary = Table::of(&survey_until(&cluster, |kind, _| kind == Kind::SiteSplit)).summary;
    assert_says(&summary, &["only 4 of a key's 6 replicas exist", "Read-only.", "ALL needs 6"]);
    assert!(!summary.contains("survives"), "{summary}");
}

#[test]
fn with_acks_0_kafka_is_back_after_its_session_timeout_and_a_site_takes_as_long_as_its_only_broker() {
    let settings = [("like", "kafka".into()), ("brokers", "2".into()), ("acks", "0".into())];
    let cluster = setup("isr", &settings, &["given b1 site=East".into(), "given b2 site=West".into()]);
    let table = Table::of(&survey_until(&cluster, |kind, _| kind == Kind::SiteSplit));
    let verdicts = |kind| {
        let sections = table.sections.iter().filter(|section| section.kind == kind);
        sections.flat_map(|section| &section.rows).map(|row| row.verdict.as_str()).collect::<Vec<_>>()
    };
    assert_eq!(verdicts(Kind::Crash)[0], "back in about 15 s, and loses data");
    assert_eq!(verdicts(Kind::SiteLoss), verdicts(Kind::Crash));
    assert_says(&table.summary, &["the leader is in East"]);
}

#[test]
fn a_running_learner_is_not_counted_among_the_voting_members() {
    let survey = survey_until(&opened("#/raft?like=etcd&servers=2&learners=1"), |_, _| true);
    assert_says(survey.findings()[0].outcome.status(), &["Only 1 of the 2 voting members is working"]);
}
