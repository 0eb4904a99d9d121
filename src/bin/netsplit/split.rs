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
    let rows = STRATEGIES.iter().filter_map(|way| Some((way, way.run(args.seed)?)));
    if args.json {
        return format!(
            "{:#}\n",
            rows.map(|(way, borne)| to_json(way, &borne, args.seed)).collect::<Value>()
        );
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
    let row = |(way, borne): (&Strategy, PartitionResult)| {
        let linearizable = if borne.counterexample.is_none() { t!("no violation found") } else { t!("no") };
        let answers = [borne.calm, borne.alone, borne.others].map(Answer::words);
        [way.lab.to_owned(), tr(way.name).to_owned()]
            .into_iter()
            .chain(answers)
            .chain([borne.afterwards(), linearizable.to_owned()])
            .collect()
    };
    table(&std::iter::once(heads.map(str::to_owned).to_vec()).chain(rows.map(row)).collect::<Vec<_>>(), 0..0)
}

fn to_json(way: &Strategy, borne: &PartitionResult, seed: u64) -> Value {
    json!({
        "lab": way.lab, "strategy": way.name, "no_split": borne.calm, "alone": borne.alone, "others": borne.others,
        "value": borne.value, "left": borne.left, "counterexample": borne.counterexample,
        "link": way.scenario(seed).map(|scenario| route::address(&scenario)),
    })
}
