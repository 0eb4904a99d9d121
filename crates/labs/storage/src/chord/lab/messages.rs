use crate::chord::{Message, Peer};
use netsplit_sim::{InspectorField, Label, MessageRole, MessageStyle, Tone, Value, label};
use netsplit_text::{msg, t};

impl netsplit_sim::Message for Message {
    fn style(&self) -> MessageStyle {
        let (kind, form, tone) = match self {
            Message::FindSuccessor { .. } => {
                (Label::untranslated("find_successor"), MessageRole::Request, Tone::Client)
            }
            Message::Closer { found: true, .. } => {
                (label!("Found" => "Result"), MessageRole::Reply, Tone::Good)
            }
            Message::Closer { .. } => (label!("Closer" => "closer"), MessageRole::Reply, Tone::Lead),
            Message::NoRoute { .. } => (label!("no route"), MessageRole::Rejection, Tone::Bad),
            Message::AskNeighbours => (Label::untranslated("stabilize"), MessageRole::Request, Tone::Follow),
            Message::Neighbours { .. } => {
                (label!("Neighbours" => "neighbours"), MessageRole::Reply, Tone::Follow)
            }
            Message::Notify(_) => (Label::untranslated("notify"), MessageRole::Request, Tone::Follow),
        };
        let routine = match self {
            Message::FindSuccessor { upkeep, .. }
            | Message::Closer { upkeep, .. }
            | Message::NoRoute { upkeep, .. } => *upkeep,
            _ => true,
        };
        MessageStyle { kind, form, tone, routine }
    }

    fn label(&self) -> String {
        match self {
            Message::FindSuccessor { .. } => "find_successor".to_owned(),
            Message::Closer { peer, found: true, .. } => t!("successor: {node}", node = peer.name()),
            Message::Closer { peer, .. } => t!("ask {node}", node = peer.name()),
            Message::NoRoute { .. } => t!("no route").to_owned(),
            Message::AskNeighbours => t!("your predecessor?").to_owned(),
            Message::Neighbours { predecessor, .. } => match predecessor {
                Some(peer) => t!("predecessor: {node}", node = peer.name()),
                None => t!("no predecessor").to_owned(),
            },
            Message::Notify(peer) => t!("predecessor: {node}?", node = peer.name()),
        }
    }

    fn fields(&self) -> Vec<InspectorField> {
        let node = |peer: &Peer| Value::Node(peer.node);
        let pairs: Vec<(&'static str, Value)> = match self {
            Message::FindSuccessor { id, unresponsive, .. } => {
                let unresponsive = unresponsive.iter().map(|node| (*node).into()).collect();
                vec![
                    (msg!("id (all 32 bits)"), (*id).into()),
                    (msg!("unresponsive"), Value::List(unresponsive)),
                ]
            }
            Message::Closer { peer, found, .. } => {
                vec![(msg!("node"), node(peer)), (msg!("is the successor"), Value::Bool(*found))]
            }
            Message::NoRoute { .. } | Message::AskNeighbours => Vec::new(),
            Message::Neighbours { predecessor, successors, .. } => vec![
                ("predecessor", predecessor.as_ref().map(node).into()),
                (msg!("successor list"), Value::List(successors.iter().map(node).collect())),
            ],
            Message::Notify(peer) => vec![(msg!("node"), node(peer))],
        };
        pairs.into_iter().map(|(name, value)| InspectorField { name, value, disk: false }).collect()
    }
}
