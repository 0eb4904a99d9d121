//! How messages are displayed: their labels and fields, named as in the paper.

use crate::zab::{Message, zxid};
use netsplit_kit::client::request_fields;
use netsplit_sim::prelude::*;

// Election and recovery messages are routine as long as there are no transactions to lose.
messages! {
    for Message;
    Message::Notification { round, vote } =>
        request(label!("Notification" => "notification"), Tone::Candidate).routine_if(vote.zxid.counter == 0),
        label: t!("vote {zxid}", zxid = vote.zxid),
        fields: [
            msg!("vote") => vote.leader,
            msg!("candidate's last zxid") => vote.zxid.to_string(),
            msg!("round") => round,
        ];
    Message::CEpoch { accepted_epoch } => request("CEPOCH", Tone::Follow).routine_if(*accepted_epoch == 0),
        label: format!("CEPOCH E{accepted_epoch}"),
        fields: ["f.p" => epoch(*accepted_epoch)];
    Message::NewEpoch { epoch: e } => request("NEWEPOCH", Tone::Candidate).routine_if(*e == 1),
        label: format!("NEWEPOCH E{e}"),
        fields: [msg!("epoch") => epoch(*e)];
    Message::AckEpoch { epoch: e, current_epoch, history, .. } =>
        reply("ACK-E", Tone::Candidate).routine_if(history.last_index() == 0),
        label: format!("ACK-E E{e}"),
        fields: [
            msg!("epoch") => epoch(*e),
            "f.a" => epoch(*current_epoch),
            msg!("transactions") => history.last_index(),
        ];
    Message::NewLeader { epoch: e, history } =>
        request("NEWLEADER", Tone::Lead).routine_if(history.last_index() == 0),
        label: format!("NEWLEADER E{e}"),
        fields: [msg!("epoch") => epoch(*e), msg!("transactions") => history.last_index()];
    Message::AckLeader { epoch: e, length } => reply("ACK-LD", Tone::Good).routine_if(*length == 0),
        label: format!("ACK-LD E{e}"),
        fields: [msg!("epoch") => epoch(*e), msg!("transactions") => length];
    Message::CommitLeader { epoch: e, length } => request("COMMIT-LD", Tone::Good).routine_if(*length == 0),
        label: format!("COMMIT-LD E{e}"),
        fields: [msg!("epoch") => epoch(*e), msg!("transactions") => length];
    Message::Propose { index, transaction } => request("PROPOSE", Tone::Lead),
        label: format!("{} {}", transaction.command, zxid(transaction)),
        fields: [
            msg!("index") => index,
            "zxid" => zxid(transaction).to_string(),
            msg!("operation") => transaction.command.to_string(),
        ];
    Message::Ack { epoch: e, index } => reply("ACK", Tone::Good),
        label: format!("ACK {index}"),
        fields: [msg!("epoch") => epoch(*e), msg!("up to index") => index];
    Message::Commit { epoch: e, index } => request("COMMIT", Tone::Good),
        label: format!("COMMIT {index}"),
        fields: [msg!("epoch") => epoch(*e), msg!("up to index") => index];
    Message::Ping { epoch: e, .. } => request("PING", Tone::Lead).routine(),
        label: format!("PING E{e}"),
        fields: [msg!("epoch") => epoch(*e)];
    Message::Pong => reply("PONG", Tone::Follow).routine();
    Message::Forward { origin, op } => request(label!("Forwarded" => "forwarded"), Tone::Client),
        label: op.to_string(),
        fields: [request_fields(*origin, op)];
    Message::Sync { origin } => request("SYNC", Tone::Client),
        fields: [msg!("client") => origin.client];
    Message::Synced { origin, .. } => reply(label!("SYNC reply" => "sync reply"), Tone::Client),
        label: t!("in sync"),
        fields: [msg!("client") => origin.client];
    Message::ClientRequest { origin, op, last_zxid } => request("ClientRequest", Tone::Client),
        label: op.to_string(),
        fields: [request_fields(*origin, op), msg!("last zxid") => last_zxid.to_string()];
    Message::ClientReply { origin, answer, zxid } =>
        reply("ClientReply", Tone::Good).rejection_if(answer.is_rejection()),
        label: answer.label(),
        fields: [answer.fields(*origin), "zxid" => zxid.to_string()];
}

/// Wraps an epoch number for display.
pub fn epoch(number: u64) -> Epoch {
    Epoch { word: msg!("epoch"), mark: "E", number }
}
