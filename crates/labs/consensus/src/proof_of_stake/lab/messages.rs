//! How messages are displayed: their styles, labels and inspector fields.

use crate::proof_of_stake::Message;
use netsplit_kit::blockchain;
use netsplit_sim::{InspectorField, MessageRole, MessageStyle, Tone, Value, label};
use netsplit_text::{msg, t};

impl netsplit_sim::Message for Message {
    fn style(&self) -> MessageStyle {
        let (kind, form, tone) = match self {
            Message::Block(_) => (label!("Block"), MessageRole::Request, Tone::Lead),
            Message::Request(_) => (label!("Request"), MessageRole::Request, Tone::Follow),
            Message::Blocks(_) => (label!("Blocks"), MessageRole::Reply, Tone::Lead),
            Message::Vote(_) => (label!("Vote"), MessageRole::Reply, Tone::Good),
            Message::Payment(_) => (label!("Payment"), MessageRole::Request, Tone::Client),
        };
        MessageStyle { kind, form, tone, routine: false }
    }

    fn label(&self) -> String {
        match self {
            Message::Block(block) => t!("Block {height}", height = block.height),
            Message::Request(_) => t!("missing block").to_owned(),
            Message::Blocks(blocks) => blockchain::describe_blocks(blocks),
            Message::Payment(number) => t!("Payment {number}", number = *number),
            Message::Vote(vote) => {
                t!("Vote {from} → {to}", from = vote.source_height, to = vote.target_height)
            }
        }
    }

    fn fields(&self) -> Vec<InspectorField> {
        let pairs: Vec<(&'static str, Value)> = match self {
            Message::Block(block) => {
                vec![(msg!("text"), block.text().into()), (msg!("hash"), block.hash.to_string().into())]
            }
            Message::Request(hash) => vec![(msg!("hash"), hash.to_string().into())],
            Message::Blocks(blocks) => vec![(msg!("hashes"), blockchain::hashes(blocks))],
            Message::Payment(number) => vec![(msg!("number"), (*number).into())],
            Message::Vote(vote) => vec![
                ("ν", vote.by.into()),
                ("s", vote.source.short().into()),
                ("t", vote.target.short().into()),
                ("h(s)", vote.source_height.into()),
                ("h(t)", vote.target_height.into()),
            ],
        };
        pairs.into_iter().map(|(name, value)| InspectorField { name, value, disk: false }).collect()
    }
}
