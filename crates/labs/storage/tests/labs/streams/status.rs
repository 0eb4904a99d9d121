//! Tests the job's status, and the stream that follows the running example.

use super::LAB;
use netsplit_kit::script::{cut, run_command};
use netsplit_sim::ServiceState::{Blocked, Partial, Recovering, Working};
use netsplit_sim::{Input, MS, Micros, NodeId, Part, Settings, Sim};
use netsplit_storage::streams::lab::FACTORY;
use netsplit_storage::streams::parameters::Order;
use netsplit_storage::streams::{OPERATOR, SINK, SOURCES, param};
use netsplit_test_kit::inspect::{field_value, responsive, violated};
use netsplit_test_kit::live::{after_opening, wait};
use netsplit_test_kit::status::{
    Experience, StatusTrial, after_scene, apply, assert_status, run_for, wait_until, work_for,
};

pub static TRIAL: StatusTrial = StatusTrial {
    settings: &[
        &[],
        &[param::every.ms(0), param::lag.is(4)],
        &[param::order.is(Order::Reversed), param::late.off()],
        &[param::transactional.off()],
        &[param::align.off(), param::event_time.off()],
    ],
    gap: 700 * MS,
    judge,
    prompt: 300 * MS,
    patience: 8_000 * MS,
    states: &[Working, Partial, Blocked],
};

/// Returns how many sums the sink's card shows as published.
fn published(world: &dyn Sim) -> u64 {
    let picture = world.picture().expect("the lab has a picture");
    let Part::Log(log) = &picture.cards[SINK.index()].parts[0] else { panic!("the sink shows a log") };
    let last = log.cells.iter().rfind(|cell| cell.state == netsplit_sim::CellState::Solid);
    last.and_then(|cell| cell.index).unwrap_or(0)
}

/// Gives a source another event, and returns whether it reads the event immediately.
fn feed(world: &mut dyn Sim, source: NodeId) -> bool {
    let before = field_value(world, source, "offset");
    apply(world, &run_command(source, "next", &[]));
    field_value(world, source, "offset") != before
}

/// Keeps feeding both sources, and sees whether a sum comes out and a checkpoint completes.
fn judge(world: &mut dyn Sim, time: Micros) -> Experience {
    let sources = responsive(world, "source");
    let checkpoint = |world: &dyn Sim| field_value(world, SINK, "checkpoint");
    let old_sums = published(world);
    let old_checkpoint = checkpoint(world);
    let rules = ["event_time", "late", "align", "transactional"];
    let mut was_impaired = rules.iter().any(|rule| world.setting(rule) == Some(0));
    let works = wait_until(world, time, |world| {
        for source in SOURCES.repeat(3) {
            was_impaired |= !feed(world, source);
        }
        apply(world, &run_command(SINK, "checkpoint", &[]));
        published(world) > old_sums && checkpoint(world) != old_checkpoint
    });
    let mut experience = Experience { was_impaired, ..Experience::default() };
    for source in sources {
        experience.record(source, works);
        experience.record(source, published(world) > old_sums);
    }
    experience
}

#[test]
fn a_silent_source_is_named_as_the_one_that_holds_the_watermark_back() {
    let world = &mut *after_scene(&LAB, "windows");
    apply(world, &Input::Crash(SOURCES[1]));
    assert_status(world, Blocked, "Source 2 holds back the watermark");
    apply(world, &Input::Restart(SOURCES[1]));
    assert_status(world, Recovering, "roll back to checkpoint 1");
    // Random runs hardly ever end during a rollback.
    assert!(judge(&mut *world.fork(), TRIAL.prompt).was_impaired);
    work_for(world, 2_000 * MS);
    assert_status(world, Working, "The job is running.");
    let later = judge(world, TRIAL.prompt);
    assert!(later.unserved.is_empty() && !later.was_impaired);
}

#[test]
fn the_endless_stream_survives_a_long_outage_of_each_task_at_any_lag() {
    for lag in [0, 3, 8] {
        let world =
            &mut *(FACTORY.build)(&Settings::from([("lag", lag)]), 1).expect("the settings are valid");
        work_for(world, 100 * MS);
        for task in [SOURCES[0], OPERATOR, SINK, SOURCES[1]] {
            let before = published(world);
            for input in [Input::Crash(task), Input::Restart(task)] {
                apply(world, &input);
                work_for(world, 4_000 * MS);
            }
            assert!(published(world) > before + 8 && violated(world).is_empty(), "{task:?}, lag {lag}");
        }
    }
}

#[test]
fn a_job_whose_source_missed_its_start_can_be_restarted() {
    let world = &mut *(FACTORY.build)(&Settings::new(), 1).expect("the settings are valid");
    for input in [Input::Crash(SOURCES[0]), Input::Restart(SOURCES[0])] {
        apply(world, &input);
        run_for(world, 2_000 * MS);
    }
    assert_status(world, Blocked, "Restart the job.");
}

#[test]
fn the_readers_event_is_held_up_at_a_partition_and_followed_until_it_is_counted() {
    let mut player = after_opening(&LAB);
    let [first, second] = SOURCES;
    let steps = [
        (cut(&[&[first], &[second, OPERATOR, SINK]]), 0, ""),
        (run_command(first, "next", &[]), 500, "unlikely to finish"),
        (Input::HealAll, 1_000, "Source 1's event from"),
    ];
    for (input, ms, words) in steps {
        player.act(&input).expect("the input is valid");
        wait(&mut player, ms * MS);
        let text = player.own_action().map_or_default(|own| own.text(player.node_titles()));
        assert!(text.contains(words), "{text}");
    }
}
