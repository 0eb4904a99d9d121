//! Says why an action hasn't done what the reader expected.

use super::by_hand::is_cut_off;
use super::requests::is_busy;
use crate::player::Player;
use netsplit_sim::{CommandIssuer, Health, Input, MessageId, NodeId};
use netsplit_text::t;

/// Explains the `input` that the reader has just given, unless it has worked.
pub fn explain_action(player: &Player, input: &Input) -> Option<String> {
    let place = player.timeline.applied_inputs().iter().rposition(|timed| timed.input == *input)?;
    let has_worked = player.trace().inputs.get(place)?.applied;
    let title = |node: &NodeId| &player.node_titles()[node.index()];
    Some(match input {
        Input::Deliver(message) => why_not_delivered(player, *message)?,
        // While time passes, a queue is short-lived and the story mentions it.
        Input::Command { node, command } if has_worked && player.world().holds_messages() => {
            let commands = player.world().commands();
            commands.iter().find(|it| it.name == command.name && it.issuer == CommandIssuer::Client)?;
            is_queued(player, *node).then(|| {
                t!(
                    "{node} is still waiting for a reply, so this request has to wait its turn.",
                    node = title(node)
                )
            })?
        }
        _ if has_worked => return None,
        Input::Command { node, .. } | Input::Pause(node) | Input::Crash(node) => {
            why_not_running(player, *node)?
        }
        Input::Timeout(node) => why_not_running(player, *node)
            .unwrap_or_else(|| t!("{node} has no timer running.", node = title(node))),
        Input::Restart(node) | Input::Resume(node) => why_not_running(player, *node)
            .unwrap_or_else(|| t!("{node} is already running.", node = title(node))),
        Input::Heal(_) | Input::HealAll => t!("There is no partition to heal.").to_owned(),
        Input::Drop(_) | Input::Duplicate(_) => t!("That message is no longer in flight.").to_owned(),
        _ => return None,
    })
}

/// Whether the latest event has neither begun a request of this busy client nor sent anything.
fn is_queued(player: &Player, client: NodeId) -> bool {
    let event = player.current_instant().events;
    let has_begun = player.world().client_operations().last().is_some_and(|it| it.began_in() == event);
    is_busy(player.world(), client) && !has_begun && player.trace().messages_sent_by(event).next().is_none()
}

fn why_not_running(player: &Player, id: NodeId) -> Option<String> {
    let node = &player.node_titles()[id.index()];
    match player.frame().nodes[id.index()].health {
        Health::Up => None,
        Health::Crashed => Some(t!("{node} is down. Restart it first.", node)),
        Health::Paused => Some(t!("{node} is paused. Resume it first.", node)),
    }
}

fn why_not_delivered(player: &Player, message: MessageId) -> Option<String> {
    let frame = player.frame();
    let node = &player.node_titles()[message.to.index()];
    Some(match frame.nodes[message.to.index()].health {
        Health::Crashed => t!("{node} is down, so the message is lost.", node),
        Health::Paused => t!("{node} is paused, so the message has to wait.", node),
        Health::Up if !player.world().held_messages().contains(&message) => return None,
        Health::Up if is_cut_off(&frame, message) => {
            t!("The message has to wait until the partition heals.").to_owned()
        }
        Health::Up => t!("This channel keeps messages in order. Deliver the earlier one first.").to_owned(),
    })
}
