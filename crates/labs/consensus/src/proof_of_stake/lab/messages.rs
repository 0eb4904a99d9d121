//! How messages are displayed: their styles, labels and inspector fields.

use crate::proof_of_stake::Message;
use netsplit_kit::blockchain;
use netsplit_sim::prelude::*;

messages! {
    for Message;
    Message::Block(block) => request(label!("Block"), Tone::Lead),
        label: t!("Block {height}", height = block.height),
        fields: [msg!("text") => block.text(), msg!("hash") => block.hash.to_string()];
    Message::Request(hash) => request(label!("Request"), Tone::Follow),
        label: t!("missing block"),
        fields: [msg!("hash") => hash.to_string()];
    Message::Blocks(blocks) => reply(label!("Blocks"), Tone::Lead),
        label: blockchain::describe_blocks(blocks),
        fields: [msg!("hashes") => blockchain::hashes(blocks)];
    Message::Vote(vote) => reply(label!("Vote"), Tone::Good),
        label: t!("Vote {from} → {to}", from = vote.source_height, to = vote.target_height),
        fields: [
            "ν" => vote.by,
            "s" => vote.source.short(),
            "t" => vote.target.short(),
            "h(s)" => vote.source_height,
            "h(t)" => vote.target_height,
        ];
    Message::Payment(number) => request(label!("Payment"), Tone::Client),
        label: t!("Payment {number}", number),
        fields: [msg!("number") => number];
}
