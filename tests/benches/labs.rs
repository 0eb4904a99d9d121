//! Benchmarks a player that records the first minute of a lab's opening scenario: `cargo bench --bench labs`.

use criterion::{Criterion, Throughput, criterion_group, criterion_main};
use netsplit_catalogue::{labs, resolve};
use netsplit_engine::player::Player;
use netsplit_engine::scenario::{Scenario, preset};
use netsplit_sim::{MS, When};

/// Raft, and the labs whose opening scenarios cost the most.
const LABS: [&str; 6] = ["raft", "proof-of-stake", "chord", "load-balancing", "replica-sets", "pbft"];

fn first_minute(scenario: &Scenario) -> Player {
    let (mut player, _) = resolve::player(scenario).unwrap();
    player.timeline.start_work();
    player.seek(When::after_all_events_at(60_000 * MS));
    player
}

fn openings(c: &mut Criterion) {
    let mut group = c.benchmark_group("the first minute");
    group.sample_size(20);
    for id in LABS {
        let scenario = preset::from_opening(labs::find_lab(id).unwrap()).unwrap();
        group.throughput(Throughput::Elements(first_minute(&scenario).current_instant().events));
        group.bench_function(id, |b| b.iter(|| first_minute(&scenario)));
    }
    group.finish();
}

criterion_group!(benches, openings);
criterion_main!(benches);
