//! Shareable summaries of the user's achievement: the property broken, the rules turned off and the number of
//! actions.

use crate::player::queries::offered_params;
use crate::player::{Player, queries};
use crate::scenario::verdict::property_name;
use netsplit_kit::lab::Aim;
use netsplit_sim::Input;
use netsplit_text::{t, tn, tr};

/// Describes what the user has achieved as of the instant shown, and how many actions it took. The
/// achievement is the run's goal, or the first violation if there is no goal.
pub fn describe_achievement(player: &Player) -> Option<String> {
    let Some(goal) = &player.current_branch().setup.goal else {
        let verdicts = player.world().verdicts();
        let violated =
            verdicts.iter().filter_map(|verdict| Some((verdict, verdict.violation.as_ref()?.when)));
        let (verdict, when) = violated.min_by_key(|(_, when)| *when)?;
        let before = &player.current_branch().inputs[..queries::input_count_before(&player.timeline, when)];
        let actions = before.iter().filter(|timed| !matches!(timed.input, Input::Work { .. })).count();
        return Some(describe_broken_property(player, verdict.property.label.text(), actions));
    };
    let (_, actions) = queries::goal_progress(&player.timeline)?.reached?;
    Some(match &goal.aim {
        Aim::Violate(id) => describe_broken_property(player, property_name(player.world(), id), actions),
        Aim::Reach(name) => {
            let milestone = player.lab().milestone_name(name);
            let lab = tr(player.lab().about.title);
            t!("Reached “{milestone}” in {actions} ({lab})", milestone, lab, actions = count(actions))
        }
    })
}

fn describe_broken_property(player: &Player, property: &str, actions: usize) -> String {
    let off = offered_params(&player.timeline)
        .filter(|param| param.rule && player.world().setting(param.key) == Some(0));
    let off = off.map(|param| t!("“{rule}”", rule = tr(param.label)));
    let off = off.reduce(|rules, next| t!("{rules} and {next}", rules, next));
    let lab = tr(player.lab().about.title);
    match off {
        None => t!("Broke {lab} in {actions}: {property}", lab, property, actions = count(actions)),
        Some(rules) => t!("Broke {lab} in {actions}, without {rules}", lab, rules, actions = count(actions)),
    }
}

/// Describes a goal in a few words.
pub fn describe_goal(player: &Player, aim: &Aim<String>) -> String {
    match aim {
        Aim::Violate(id) => {
            t!("break the property “{property}”", property = property_name(player.world(), id))
        }
        Aim::Reach(name) => player.lab().milestone_name(name).to_owned(),
    }
}

fn count(actions: usize) -> String {
    tn!(actions as u64, "{n} action", "{n} actions")
}

pub fn describe_action_count(actions: usize) -> String {
    tn!(actions as u64, "{n} action so far", "{n} actions so far")
}

/// Describes the score of a solved challenge: the number of actions, and the par.
pub fn describe_challenge_result(actions: usize, par: u16) -> String {
    t!("Done in {actions} (par {par}).", actions = count(actions), par)
}
