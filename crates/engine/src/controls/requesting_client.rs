//! Chooses the client that sends a request made by the user.

use netsplit_sim::{CommandSpec, Frame, Health, NodeFrame, NodeId, StagePosition};

/// Picks the client that sends a command to `target`. The client should be up and able to reach the target. A
/// client at the target's site is preferred, because switching servers can cost a client its guarantees.
pub fn requesting_client(frame: &Frame, command: &CommandSpec, target: Option<NodeId>) -> Option<NodeId> {
    let clients = || frame.nodes.iter().filter(|node| !command.at.contains(&node.kind));
    let can_send = |client: &&NodeFrame| {
        let reaches = |target| frame.cuts.iter().all(|cut| !cut.blocks(client.id, target));
        client.health == Health::Up && target.is_none_or(reaches)
    };
    let place = target.and_then(|target| frame.nodes.get(target.index())).map(|node| node.place);
    let site = place.filter(|place| matches!(place, StagePosition::Site(_)));
    let local = clients().filter(can_send).find(|client| Some(client.place) == site);
    local.or_else(|| clients().find(can_send)).or_else(|| clients().next()).map(|client| client.id)
}
