//! Benchmarks *What can it survive?* for nine Cassandra nodes in three data centres that are 150 ms apart:
//! `cargo bench --bench survival`. The table should be complete within ten seconds.

use criterion::{Criterion, SamplingMode, criterion_group, criterion_main};
use netsplit_catalogue::{file, labs};
use netsplit_engine::scenario::Scenario;
use netsplit_survival::{Survey, Table};
use serde_json::json;

const SITES: [&str; 3] = ["Dublin", "Mumbai", "Oregon"];

fn cluster() -> Scenario {
    let mut lines: Vec<_> =
        (0..9).map(|node| format!("given n{} site={}", node + 1, SITES[node / 3])).collect();
    for from in SITES {
        let others = SITES.iter().filter(|to| **to != from);
        lines.extend(others.map(|to| format!("slow from={from} to={to} min=150 max=150")));
    }
    let inputs: Vec<_> = lines.iter().map(|line| json!({ "at_ms": 0, "do": line })).collect();
    let config = json!({ "like": "cassandra", "nodes": "9" });
    let text = json!({ "version": 1, "lab": "quorum", "config": config, "seed": 1, "inputs": inputs });
    file::read(&text.to_string()).unwrap()
}

fn table_of(cluster: &Scenario) -> Table {
    let mut survey = Survey::new(labs::find_lab(&cluster.lab).unwrap(), cluster).unwrap();
    while survey.advance().is_some() {}
    Table::of(&survey)
}

fn tables(c: &mut Criterion) {
    let cluster = cluster();
    let mut group = c.benchmark_group("the whole table");
    group.sample_size(10).sampling_mode(SamplingMode::Flat);
    group.bench_function("nine Cassandra nodes", |b| b.iter(|| table_of(&cluster)));
    group.finish();
}

criterion_group!(benches, tables);
criterion_main!(benches);
