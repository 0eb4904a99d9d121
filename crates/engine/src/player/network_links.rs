//! Builds the inputs that cut or restore an individual link, or send a message over it. Used by the link
//! table and by click and drag gestures.

use super::player::Player;
use netsplit_sim::{CommandCall, Cut, Input, NodeId, NodeSet};

/// Returns the command for a drag from one node to another, if the lab defines one.
pub fn command_for_drag(player: &Player, from: NodeId, to: NodeId) -> Option<Input> {
    let command = player.world().command_gestures().drag?;
    let command = CommandCall::new(command, &[("to", player.node_names().get(to.index())?)]);
    Some(Input::Command { node: from, command })
}

/// Returns an input that blocks messages from `from` to `to`, and also in the reverse direction if `both` is
/// set.
pub fn cut_link_input(from: NodeId, to: NodeId, both: bool) -> Input {
    Input::Cut { sides: vec![vec![from].into(), vec![to].into()], one_way: !both }
}

/// Returns an input that cuts `node` off from all other nodes, or `None` if there are no others.
pub fn isolate_node_input(node: NodeId, nodes: usize) -> Option<Input> {
    let others: NodeSet = (0..nodes).map(NodeId::from).filter(|other| *other != node).collect();
    (!others.is_empty()).then(|| Input::Cut { sides: vec![vec![node].into(), others], one_way: false })
}

/// Whether messages between two nodes are blocked in either direction.
pub fn is_link_cut(cuts: &[Cut], a: NodeId, b: NodeId) -> bool {
    cuts.iter().any(|cut| cut.blocks(a, b) || cut.blocks(b, a))
}

/// Returns the inputs that cut or restore the link between two nodes, leaving other links unchanged.
pub fn toggle_link_inputs(cuts: &[Cut], a: NodeId, b: NodeId) -> Vec<Input> {
    if is_link_cut(cuts, a, b) { restore_link_inputs(cuts, a, b) } else { vec![cut_link_input(a, b, true)] }
}

/// Returns the inputs that restore only the link between `a` and `b`, in both directions. Each cut that
/// blocks the link is healed, and any other links that the cut was blocking are then cut again.
pub fn restore_link_inputs(cuts: &[Cut], a: NodeId, b: NodeId) -> Vec<Input> {
    let stops = |cut: &&Cut| cut.blocks(a, b) || cut.blocks(b, a);
    let mut inputs = Vec::new();
    for cut in cuts.iter().filter(stops) {
        inputs.push(Input::Heal(cut.id));
        inputs.extend(without(cut, a, b));
    }
    inputs
}

/// Returns cuts that separate the same pairs of nodes as `cut`, except that they don't separate `a` from `b`.
fn without(cut: &Cut, a: NodeId, b: NodeId) -> Vec<Input> {
    let (a, b) = if cut.one_way && !cut.sides[0].contains(a) { (b, a) } else { (a, b) };
    let side = |node: NodeId| cut.sides.iter().position(|side| side.contains(node));
    let (Some(home), Some(_)) = (side(a), side(b)) else { return Vec::new() };
    let but = |side: &NodeSet, node: NodeId| side.iter().filter(|n| *n != node).collect::<NodeSet>();
    let others = cut.sides.iter().enumerate().filter(|(i, _)| *i != home);
    let rest: NodeSet = others.flat_map(|(_, side)| side.iter()).filter(|node| *node != b).collect();
    let alone = vec![vec![a].into(), rest];
    let mut without_a = cut.sides.clone();
    without_a[home] = but(&without_a[home], a);
    if !cut.one_way {
        without_a.retain(|side| !side.is_empty());
    }
    [without_a, alone]
        .into_iter()
        .filter(|sides| sides.len() > 1 && sides.iter().all(|side| !side.is_empty()))
        .map(|sides| Input::Cut { sides, one_way: cut.one_way })
        .collect()
}

#[cfg(test)]
mod tests {
    use super::*;

    fn nodes(ids: &[u16]) -> NodeSet {
        ids.iter().map(|id| NodeId(*id)).collect()
    }

    /// Returns the ordered pairs of nodes that are blocked after applying `inputs` to `cuts`.
    fn stopped(cuts: &[Cut], inputs: &[Input]) -> Vec<(u16, u16)> {
        let mut cuts = cuts.to_vec();
        for input in inputs {
            match input {
                Input::Heal(id) => cuts.retain(|cut| cut.id != *id),
                Input::Cut { sides, one_way } => {
                    assert!(sides.len() > 1 && sides.iter().all(|side| !side.is_empty()));
                    cuts.push(Cut { id: 100, sides: sides.clone(), one_way: *one_way });
                }
                other => panic!("{other:?}"),
            }
        }
        let pairs = (0..6).flat_map(|a| (0..6).map(move |b| (a, b)));
        pairs.filter(|(a, b)| cuts.iter().any(|cut| cut.blocks(NodeId(*a), NodeId(*b)))).collect()
    }

    #[test]
    fn restoring_a_link_restores_no_other() {
        let shapes: [&[&[u16]]; 5] = [
            &[&[0], &[1]],
            &[&[0, 1], &[2, 3, 4]],
            &[&[0], &[1, 2], &[3, 4]],
            &[&[0], &[1], &[2]],
            &[&[0, 1], &[2, 3], &[4]],
        ];
        for sides in shapes {
            for one_way in [false, true] {
                let cut = Cut { id: 1, sides: sides.iter().map(|side| nodes(side)).collect(), one_way };
                let before = stopped(std::slice::from_ref(&cut), &[]);
                for (a, b) in before.clone() {
                    for (a, b) in [(a, b), (b, a)] {
                        let inputs = restore_link_inputs(std::slice::from_ref(&cut), NodeId(a), NodeId(b));
                        let after = stopped(std::slice::from_ref(&cut), &inputs);
                        let wanted: Vec<_> = before
                            .iter()
                            .copied()
                            .filter(|pair| *pair != (a, b) && *pair != (b, a))
                            .collect();
                        assert_eq!(after, wanted, "{a} and {b} of {cut:?}");
                    }
                }
            }
        }
    }

    #[test]
    fn isolating_a_node_cuts_it_off_from_all_others() {
        let Some(Input::Cut { sides, one_way: false }) = isolate_node_input(NodeId(1), 3) else { panic!() };
        assert_eq!(sides, [nodes(&[1]), nodes(&[0, 2])]);
        assert_eq!(isolate_node_input(NodeId(0), 1), None);
    }

    #[test]
    fn a_link_is_cut_and_restored() {
        let inputs = toggle_link_inputs(&[], NodeId(1), NodeId(0));
        let [Input::Cut { sides, one_way: false }] = &inputs[..] else { panic!("{inputs:?}") };
        let cut = Cut { id: 1, sides: sides.clone(), one_way: false };
        assert_eq!(toggle_link_inputs(&[cut], NodeId(0), NodeId(1)), [Input::Heal(1)]);
    }
}
