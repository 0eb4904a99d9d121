//! How messages are displayed: their styles, labels and inspector fields.

use crate::proof_of_work::Message;
use netsplit_kit::blockchain;
use netsplit_sim::prelude::*;

messages! {
    for Message;
    Message::Payment(payment) => request(label!("Payment"), Tone::Client),
        label: t!("Coin {coin}", coin = payment.coin.name()),
        fields: [
            msg!("coin") => payment.coin.name(),
            msg!("signed by") => payment.by,
            msg!("to") => payment.to,
        ];
    Message::Block(block) => request(label!("Block"), Tone::Lead),
        label: t!("Block {height}", height = block.height),
        fields: [msg!("text") => block.text(), msg!("hash") => block.hash.to_string()];
    Message::Request(hash) => request(label!("Request"), Tone::Follow),
        label: t!("missing block"),
        fields: [msg!("hash") => hash.to_string()];
    Message::GetTip(head) => request(label!("GetTip"), Tone::Follow),
        label: t!("newer blocks?"),
        fields: [msg!("hash") => head.to_string()];
    Message::Blocks(blocks) => reply(label!("Blocks"), Tone::Lead),
        label: blockchain::describe_blocks(blocks),
        fields: [msg!("hashes") => blockchain::hashes(blocks)];
    Message::Goods => reply(label!("Goods"), Tone::Good),
        label: t!("The goods");
}
