//! How messages are displayed: their styles, labels and inspector fields.

use crate::proof_of_work::Message;
use netsplit_kit::blockchain;
use netsplit_sim::{InspectorField, MessageRole, MessageStyle, Tone, Value, label};
use netsplit_text::{msg, t};

impl netsplit_sim::Message for Message {
    fn style(&self) -> MessageStyle {
        let (kind, form, tone) = match self {
            Message::Payment(_) => (label!("Payment"), MessageRole::Request, Tone::Client),
            Message::Block(_) => (label!("Block"), MessageRole::Request, Tone::Lead),
            Message::Request(_) => (label!("Request"), MessageRole::Request, Tone::Follow),
            Message::Blocks(_) => (label!("Blocks"), MessageRole::Reply, Tone::Lead),
            Message::Goods => (label!("Goods"), MessageRole::Reply, Tone::Good),
        };
        MessageStyle { kind, form, tone, routine: false }
    }

    fn label(&self) -> String {
        match self {
            Message::Payment(payment) => t!("Coin {coin}", coin = payment.coin.name()),
            Message::Block(block) => t!("Block {height}", height = block.height),
            Message::Request(_) => t!("missing block").to_owned(),
            Message::Blocks(blocks) => blockchain::describe_blocks(blocks),
            Message::Goods => t!("The goods").to_owned(),
        }
    }

    fn fields(&self) -> Vec<InspectorField> {
        let pairs: Vec<(&'static str, Value)> = match self {
            Message::Payment(payment) => vec![
                (msg!("coin"), payment.coin.name().into()),
                (msg!("signed by"), payment.by.into()),
                (msg!("to"), payment.to.into()),
            ],
            Message::Block(block) => {
                vec![(msg!("text"), block.text().into()), (msg!("hash"), block.hash.to_string().into())]
            }
            Message::Request(hash) => vec![(msg!("hash"), hash.to_string().into())],
            Message::Blocks(blocks) => vec![(msg!("hashes"), blockchain::hashes(blocks))],
            Message::Goods => Vec::new(),
        };
        pairs.into_iter().map(|(name, value)| InspectorField { name, value, disk: false }).collect()
    }
}
