//! How clients and their messages are displayed in leader-based protocols.

use super::{Answer, Client, ClientBehaviour, KnownLeader};
use crate::kv::{Op, RequestId};
use netsplit_sim::{Bubble, InspectorField, NodeId, NodeView, Operation, Outcome, Value, fields};
use netsplit_text::{msg, t, tr};

impl Answer {
    pub fn is_rejection(&self) -> bool {
        !matches!(self, Answer::Done(_))
    }

    /// Returns the label shown on the message.
    pub fn label(&self) -> String {
        match self {
            Answer::Done(None) => t!("done").to_owned(),
            Answer::Done(Some(value)) => t!("result: {value}", value),
            Answer::NotLeader(None) => t!("leader unknown").to_owned(),
            Answer::NotLeader(Some(_)) => t!("not the leader").to_owned(),
        }
    }

    /// Returns the reply's fields for the inspector, including the id of the request it answers.
    pub fn fields(&self, origin: RequestId) -> Vec<InspectorField> {
        let (status, leader, response) = match self {
            Answer::Done(response) => ("OK", None, response.as_deref()),
            Answer::NotLeader(leader) => ("NOT_LEADER", *leader, None),
        };
        fields![
            msg!("request ID") => origin.serial,
            "status" => status,
            "response" => response,
            "leaderHint" => leader,
        ]
    }
}

/// Returns what a client says about its latest read or write.
pub fn bubble(operation: &Operation) -> Bubble {
    let Operation { key, value, .. } = operation;
    match (operation.ended.as_ref().map(|(_, outcome)| outcome), value) {
        (None, Some(value)) => Bubble::new(t!("Writing {key}←{value}…", key, value)),
        (None, None) => Bubble::new(t!("Reading {key}…", key)),
        (Some(Outcome::Ok(_)), Some(value)) => Bubble::new(t!("Saved: {key}←{value}", key, value)),
        (Some(Outcome::Ok(Some(value))), None) => Bubble::new(t!("Read: {key} = {value}", key, value)),
        (Some(Outcome::Ok(None)), None) => Bubble::new(t!("Read: {key} is empty", key)),
        (Some(Outcome::Fail(why)), _) => Bubble::bad(t!("Failed: {why}", why = tr(why))),
        (Some(Outcome::Unknown), _) => Bubble::bad(t!("No reply")),
    }
}

/// Returns the fields of a client's request for the inspector.
pub fn request_fields(origin: RequestId, op: &Op) -> Vec<InspectorField> {
    fields![
        msg!("client") => origin.client,
        msg!("request ID") => origin.serial,
        msg!("operation") => op.to_string(),
    ]
}

impl<P: ClientBehaviour<Memory = KnownLeader>> Client<P> {
    /// Fills in the client's inspector fields and its caption on the stage.
    pub fn view(&self, out: &mut NodeView) {
        self.view_with(&[(msg!("leader"), self.memory.0)], out);
    }
}

impl<P: ClientBehaviour> Client<P> {
    /// Fills in the client's inspector fields and caption, with an extra field for each labelled server in
    /// `known`.
    pub fn view_with(&self, known: &[(&'static str, Option<NodeId>)], out: &mut NodeView) {
        let request = self.requests.outstanding();
        let operation = request.map_or(Value::None, |request| Value::Text(request.what.op.to_string()));
        out.add_memory_field(msg!("request"), operation);
        out.add_memory_field(msg!("request ID"), request.map(|request| u64::from(request.serial)));
        out.add_memory_field(msg!("sent to"), request.and(self.asked));
        for (name, node) in known {
            out.add_memory_field(name, *node);
        }
        out.add_memory_field(msg!("queued"), self.requests.queued() as u64);
        out.add_memory_field(msg!("session"), u64::from(self.session));
    }
}
