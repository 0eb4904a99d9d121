//! `netsplit split`.

use crate::table::table;
use netsplit_catalogue::partition_comparison::{Answer, PartitionResult, STRATEGIES, Strategy};
use netsplit_catalogue::route;
use netsplit_engine::scenario::preset;
use netsplit_text::{t, tr};
use serde_json::{Value, json};

const EXAMPLES: &str = "\
Examples:
  # Compare the strategies in a table
  netsplit split

  # Use a different random seed and print JSON, which includes links that replay the runs
  netsplit split --seed 2 --json";

#[derive(clap::Args)]
#[command(after_help = EXAMPLES)]
pub struct Args {
    /// Random seed for the simulated runs.
    #[arg(long, value_name = "SEED", default_value_t = preset::DEFAULT_SEED)]
    seed: u64,
    /// Print the results as JSON, with a link to each run.
    #[arg(long)]
    json: bool,
}

/// Runs every replication strategy through the same network partition and returns the text to print.
pub fn split(args: &Args) -> String {
    let results = STRATEGIES.iter().filter_map(|strategy| Some((strategy, strategy.run(args.seed)?)));
    if args.json {
        let json: Value = results.map(|(strategy, result)| to_json(strategy, &result, args.seed)).collect();
        return format!("{json:#}\n");
    }

    let heads = [
        t!("lab"),
        t!("strategy"),
        t!("no split"),
        t!("alone with one server"),
        t!("with two servers"),
        t!("x afterwards"),
        t!("linearizable"),
    ];
    let mut rows = vec![heads.map(str::to_owned).to_vec()];
    for (strategy, result) in results {
        let linearizable = if result.counterexample.is_none() { t!("no violation found") } else { t!("no") };
        let mut row = vec![strategy.lab.to_owned(), tr(strategy.name).to_owned()];
        row.extend([result.calm, result.alone, result.others].map(Answer::words));
        row.extend([result.afterwards(), linearizable.to_owned()]);
        rows.push(row);
    }
    table(&rows, 0..0)
}

fn to_json(strategy: &Strategy, result: &PartitionResult, seed: u64) -> Value {
    json!({
        "lab": strategy.lab, "strategy": strategy.name, "no_split": result.calm, "alone": result.alone, "others": result.others,
        "value": result.value, "left": result.left, "counterexample": result.counterexample,
        "link": strategy.scenario(seed).map(|scenario| route::address(&scenario)),
    })
}
