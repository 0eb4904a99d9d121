//! Questions about a run, which change nothing that the reader can see.

mod automatic;
mod axis;
mod causes;
mod goal;
mod healing;
mod marks;
mod nodes;
mod params;
mod pseudocode;
mod share;
mod so_far;
mod stats;

pub use automatic::is_about_automatic_request;
pub use axis::TimeAxis;
pub(crate) use causes::{USUAL_DELAYS, recorded_verdicts, snapshots, was_under_way};
pub use causes::{causes_to_replay, event_behind, recorded_operations, waiting_since};
pub use goal::{GoalProgress, goal_progress};
pub(super) use goal::{is_in_challenge_prologue, next_goal_instant};
pub use healing::{inputs_that_heal, scenario_without_injected_faults};
pub use marks::{TimelineMark, timeline_marks};
pub use nodes::{adjust_cut, adjusted, is_on_stage, nodes_on_stage};
pub use params::offered_params;
pub use pseudocode::{
    execution_of, executions, is_guided, is_slow_to_replay, next_execution, world_after_event,
};
pub use share::{address, branch_comparison_scenarios, settings, to_scenario};
pub use so_far::{
    actions_so_far, input_count_before, is_at_violation, latest_story_line, missed_deadline, overdue_verdict,
    work_limit,
};
pub(super) use so_far::{first_line_with_milestone, lines_with_milestone, violation_instant};
pub use stats::{RunStats, run_stats};
