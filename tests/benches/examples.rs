//! Benchmarks `netsplit check` and `netsplit run` on long examples: `cargo bench --bench examples`.

#[path = "../../crates/lessons/tests/long_examples/texts.rs"]
mod texts;

use criterion::{Criterion, criterion_group, criterion_main};
use netsplit_draw::stage::static_figure;
use netsplit_lessons::check::findings;
use netsplit_lessons::example::run_of;

fn benches(c: &mut Criterion) {
    for steps in [100, 1_000] {
        let mut group = c.benchmark_group(format!("{steps} steps"));
        group.sample_size(10);
        for (kind, lab, scripts) in texts::KINDS {
            let text = texts::example(lab, scripts, steps);
            group.bench_function(format!("check {kind}"), |b| {
                b.iter(|| assert_eq!(findings(&text, static_figure::texts), []));
            });
            group.bench_function(format!("run {kind}"), |b| b.iter(|| run_of(&text).unwrap()));
        }
        group.finish();
    }
}

criterion_group!(examples, benches);
criterion_main!(examples);
