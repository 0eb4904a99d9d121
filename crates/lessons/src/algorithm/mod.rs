//! A lab's pseudocode beside a live run: what it looks like at one moment, and where each line is used.

mod follower;
mod listing;
mod uses;

pub use follower::Follower;
pub use listing::{Row, Section, Words, listing};
pub use uses::{Use, example_runs, executions_of, find_use};

use netsplit_engine::lab::Lab;
use netsplit_lesson_format::algorithm::{Algorithm, Line, SettingLookup, all_hold};
use netsplit_sim::{Execution, Sim};

/// Returns a function that writes a setting of `world` as a link would.
pub fn settings_of(lab: &Lab, world: &dyn Sim) -> impl Fn(&str) -> String {
    move |key| {
        let found = lab.param(key).ok().zip(world.setting(key));
        found.map_or_default(|(param, value)| param.format_plain(value))
    }
}

fn is_rule_off(line: &Line, setting: SettingLookup) -> bool {
    line.rule.is_some_and(|rule| setting(rule) == "off")
}

fn is_struck_out(line: &Line, setting: SettingLookup) -> bool {
    line.is_struck_as_a_whole() && is_rule_off(line, setting)
}

/// Whether `execution` ran the line at `index` or some of its body. A hidden or struck-out line never runs.
pub fn has_run(algorithm: &Algorithm, index: usize, execution: &Execution, setting: SettingLookup) -> bool {
    let is_reported = |line: &Line| {
        execution.lines.iter().any(|ran| line.id == Some(ran.id))
            && all_hold(&line.conditions, setting)
            && !is_struck_out(line, setting)
    };
    algorithm.with_body(index).iter().any(is_reported) && !is_struck_out(&algorithm.lines[index], setting)
}
