//! Deployment: which requests fail under each strategy, and what a canary analysis concludes.

mod incident;
mod judge;
mod status;

use crate::every::TestPlan;
use crate::replay;
use crate::replay::{broken, causes, typed};
use netsplit_kit::script::{delay, kill, run_command};
use netsplit_sim::{MS, NodeId, PropertyStatus, Sim, Trace};
use netsplit_test_support::inspect::standing;
use netsplit_test_support::runs::{
    Played, lab, measured, pairs, plan, played, run, schedule, scripted, set, told_in_file, world,
};

pub const PLAN: TestPlan =
    TestPlan { judge: judge::JUDGE, status: Some(&status::TRIAL), ..TestPlan::DEFAULT };

fn scene(id: &str) -> Played {
    played(lab("deployment"), id)
}

/// Rolling out a good version causes no failed requests, unless all servers restart at the same time.
#[test]
fn rolling_and_blue_green_fail_no_requests_but_restarting_all_does() {
    let failed = |id: &str| scene(id).field(0, "failed");
    assert_eq!(["one-by-one", "blue-green"].map(failed), ["0", "0"]);
    assert_ne!(failed("all-at-once"), "0");
}

/// The number of failed requests is the product of the canary's share of the traffic, its error rate and its
/// time in service.
#[test]
fn a_bad_canary_fails_requests_in_proportion_to_its_traffic() {
    for row in measured(lab("deployment"), "hurt", &[("servers", "2,5"), ("trials", "40")]) {
        let published = row.published_mean();
        let mean = row.mean();
        // Allow some slack: the canary doesn't serve while it starts, and the balancer checks it only ten
        // times a second.
        let allowed = 0.03 * published + 3.0 * row.tallies[0].error().unwrap_or(0.0);
        assert!((mean - published).abs() <= allowed, "{}: {mean}, not {published}", row.label);
    }
}

const CANARY: (&str, i64) = ("strategy", 3);
const PROMOTED: &str = "A Bad Version Reaches Few";

#[test]
fn a_canary_with_too_little_traffic_is_not_promoted() {
    let played = scene("too-little-traffic");
    assert_eq!(played.facts("deployment.too-few"), [["balancer", "0", "20"]]);
    assert_eq!((played.milestones("does well"), played.milestones("does badly")), (0, 1));
    let hasty = [&pairs(played.scene.settings)[..], &[("sample", 0)]].concat();
    assert_eq!(scripted(lab("deployment"), &hasty, played.scene.seed, &[], 4_000).violated(), [PROMOTED]);
}

#[test]
fn a_control_group_clears_a_good_version() {
    let played = scene("control-group");
    let facts = &played.facts("deployment.does-well")[0];
    assert!(facts[1] != "0" && facts[3] != "0", "both groups have failures: {facts:?}");
    let alone = [&pairs(played.scene.settings)[..], &[("control", 0)]].concat();
    let alone = scripted(lab("deployment"), &alone, played.scene.seed, &[], 4_000);
    assert_eq!((alone.milestones("does well"), alone.milestones("does badly")), (0, 1));
}

#[test]
fn a_control_group_doesnt_excuse_a_bad_version() {
    let settings = [CANARY, ("noise", 2_000), ("bad", 5_000), ("rate", 6_000)];
    assert_eq!(scripted(lab("deployment"), &settings, 1, &[], 4_000).milestones("does badly"), 1);
}

/// Without the database, both groups fail every request.
#[test]
fn an_outage_is_inconclusive() {
    let settings = [CANARY, ("bad", 10_000), ("rate", 6_000)];
    let played = scripted(lab("deployment"), &settings, 1, &[(100, kill(NodeId(2)))], 5_000);
    assert_eq!(["inconclusive", "does well", "does badly"].map(|name| played.milestones(name)), [1, 0, 0]);
}

#[test]
fn waiting_before_shutdown_saves_an_overtaken_request() {
    let lost = scene("overtaken-bug");
    assert_eq!((lost.violated(), lost.milestones("no answer")), (vec!["Nothing Is Broken Off"], 1));
    let saved = scripted(lab("deployment"), &[("rate", 3_000)], lost.scene.seed, &[], 2_000);
    assert_eq!((saved.violated(), saved.field(0, "failed")), (vec![], "0".to_owned()));
}

/// The first command to install version 2 arrives only after the rollback.
#[test]
fn a_delayed_command_doesnt_undo_a_rollback() {
    let balancer = NodeId(1);
    let shop1 = NodeId(3);
    let inputs = [(201, delay(balancer, shop1, 1, 4_000_000)), (1_000, run_command(balancer, "back", &[]))];
    let played = scripted(lab("deployment"), &[("rate", 0)], 1, &inputs, 6_000);
    assert_eq!(played.facts("deployment.is-out"), [["balancer", "1"]]);
    assert_eq!(played.world.frame().nodes[shop1.index()].glyph.epoch.map(|epoch| epoch.number), Some(1));
}

/// The traffic moves to green at about 900 ms.
#[test]
fn a_blue_green_rollback_switches_traffic_only_if_it_was_on_green() {
    let switches = |at| {
        let inputs = [(at, run_command(NodeId(1), "back", &[]))];
        scripted(lab("deployment"), &[("strategy", 2)], 1, &inputs, 2_000).milestones("switched over")
    };
    assert_eq!([400, 1_500].map(switches), [0, 2]);
}

#[test]
fn a_feature_that_was_switched_off_can_be_released_again() {
    let inputs = [(4_000, set("bad", 0)), (4_100, run_command(NodeId(1), "release", &[]))];
    let settings = [("strategy", 4), ("bad", 10_000), ("rate", 6_000)];
    let played = scripted(lab("deployment"), &settings, 1, &inputs, 7_000);
    assert_eq!(["switched off", "does well"].map(|name| played.milestones(name)), [1, 1]);
    played.assert_nothing_violated();
}

/// If 30% of requests fail anyway, a bug that affects 6% adds only 4.2 percentage points, which is within the
/// tolerance of 5.
#[test]
fn only_added_errors_make_a_version_bad() {
    let is_bad = |noise| {
        let settings = [CANARY, ("bad", 600), ("noise", noise), ("judge", 0)];
        !scripted(lab("deployment"), &settings, 1, &[], 4_000).violated().is_empty()
    };
    assert_eq!([0, 3_000].map(is_bad), [true, false]);
}

const RECREATE: (&str, i64) = ("strategy", 0);

#[test]
fn recreate_waits_for_a_paused_server() {
    let case = include_str!("cases/deployment-recreate-paused-server.json");
    let (world, starts) = told_in_file(case, 5_000, "deployment.starts-all");
    assert!(matches!(starts[..], [(1_300.., _)]), "{starts:?}");
    assert_eq!(world.violation_count(), 0);
}

/// Slow requests make the servers stop at different times; the schedules add faults and rollbacks.
#[test]
fn recreate_never_runs_both_versions() {
    let runs = |world: &dyn Sim, version| {
        world.frame().nodes.iter().any(|node| {
            node.glyph.role.id() != "terminated"
                && node.glyph.epoch.is_some_and(|epoch| epoch.number == version)
        })
    };
    let mut upgraded = 0;
    for seed in 1..=30 {
        let mut world = world(lab("deployment"), &[RECREATE, ("work", 2_000_000)], seed);
        let inputs = schedule(&plan(lab("deployment"), &*world, 6_000 * MS, 600 * MS), seed);
        let mut inputs = inputs.into_iter().peekable();
        let mut trace = Trace::default();
        for now in (1..=200).map(|step| step * 50 * MS) {
            run(&mut *world, now, &mut trace);
            while let Some((_, input)) = inputs.next_if(|(at, _)| *at <= now) {
                world.apply_input(&input, Some(&mut trace)).expect("the input is valid");
            }
            assert!(!(runs(&*world, 1) && runs(&*world, 2)), "seed {seed} at {now} µs");
        }
        upgraded += u32::from(runs(&*world, 2));
    }
    assert!(upgraded > 0);
}

#[test]
fn a_slow_network_is_not_blamed_on_the_rollout() {
    let played = typed("deployment servers=12 delay_min=1000 delay_max=1000", "", 31_000);
    assert_eq!(standing(&*played.world, "The Roll-out Ends"), PropertyStatus::Unknown);
}

#[test]
fn a_request_is_not_dropped_if_its_duplicate_is_served() {
    let settings = "work=1 grace=1 sample=40 noise=2 duplicate=40";
    let violated = replay::scripted("deployment", settings, 88, &[], 3_500).violated();
    assert_eq!(violated, [""; 0]);
}

#[test]
fn rolling_back_with_a_feature_flag_reinstalls_no_old_version() {
    let inputs = [(7_000, "balancer back")];
    let played = replay::scripted("deployment", "strategy=a-feature-flag rate=30", 1, &inputs, 12_000);
    assert_eq!(played.milestones("switched off"), 1);
    assert!(played.facts("deployment.replaces").iter().all(|facts| facts[2] == "2"));
}

#[test]
fn a_promotion_without_a_control_group_mentions_no_comparison() {
    let played = typed("deployment strategy=a-feature-flag first=100", "", 8_000);
    let told = |id| played.told(id).len();
    assert_eq!(["deployment.within-tolerance", "deployment.does-well"].map(told), [1, 0]);
}

#[test]
fn losing_the_records_or_the_rollout_is_reported_at_the_wipe() {
    for node in ["records", "balancer"] {
        let [wiped, crashed] =
            ["wipe", "kill"].map(|fault| typed("deployment", &format!("1000 {fault} {node}"), 1_001));
        assert_eq!((wiped.violated(), broken(&wiped)), (vec!["Durability"], vec!["assumption.disk"]));
        assert_eq!((crashed.violated(), broken(&crashed)), (vec![], vec![]));
    }
}

#[test]
fn a_rollout_that_the_balancer_has_forgotten_never_ends() {
    let inputs = "100 balancer release; 1000 wipe balancer; 2000 restart balancer";
    assert_eq!(
        causes(&typed("deployment by_itself=off", inputs, 33_000), "The Roll-out Ends"),
        ["assumption"]
    );
}

#[test]
fn a_wiped_server_does_not_bring_the_old_version_back() {
    let played =
        typed("deployment strategy=all-at-once careful=off", "3000 wipe shop1; 3010 restart shop1", 6_000);
    assert_eq!((played.violated(), broken(&played)), (vec![], vec![]));
}
