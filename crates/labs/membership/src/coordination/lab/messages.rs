//! How messages are displayed.

use crate::coordination::{Answer, Body, Call, Message};
use netsplit_sim::prelude::*;

impl netsplit_sim::Message for Message {
    fn style(&self) -> MessageStyle {
        match &self.body {
            Body::Request { call, .. } => MessageStyle::request(name(*call), Tone::Follow),
            Body::Reply { answer: Answer::NodeExists, .. } => {
                MessageStyle::rejection("NodeExists", Tone::Bad)
            }
            Body::Reply { .. } => MessageStyle::reply(label!("Reply"), Tone::Good),
            Body::Ping => MessageStyle::request(label!("Heartbeat"), Tone::Follow).routine(),
            Body::Notification { .. } => MessageStyle::request(label!("Notification"), Tone::Candidate),
            Body::SessionExpired => MessageStyle::rejection("SessionExpired", Tone::Bad),
        }
    }

    fn label(&self) -> String {
        let kind = self.style().kind.text();
        match &self.body {
            Body::Request { call, .. } => match call {
                Call::CreateSequential => format!("{kind} lock-"),
                Call::GetChildren => kind.to_owned(),
                Call::SetData(path, data) => format!("{kind} {}", path.content(*data)),
                Call::Create(path) | Call::Delete(path) | Call::Exists(path) | Call::GetData(path) => {
                    format!("{kind} {path}")
                }
            },
            Body::Reply { answer, .. } => match answer {
                Answer::Created(path) => path.to_string(),
                Answer::NodeExists => kind.to_owned(),
                Answer::Exists(true) => t!("it exists").to_owned(),
                Answer::Exists(false) => t!("it's missing").to_owned(),
                Answer::Children(children) => tn!(children.len() as u64, "{n} child", "{n} children"),
                Answer::Data(path, data) => format!("{path} = {}", path.content(*data)),
                Answer::Done => "OK".to_owned(),
            },
            Body::Notification { path, was_deleted: true } => t!("{path} deleted", path),
            Body::Notification { path, .. } => t!("{path} created", path),
            Body::Ping | Body::SessionExpired => kind.to_owned(),
        }
    }

    fn fields(&self) -> Vec<InspectorField> {
        let mut fields = fields![msg!("session") => self.session];
        if let Body::Request { xid, .. } | Body::Reply { xid, .. } = self.body {
            fields.push(InspectorField::new("xid", xid));
        }
        if let Body::Reply { answer: Answer::Children(children), .. } = &self.body {
            fields.push(InspectorField::new("znodes", Value::list(children.iter())));
        }
        fields
    }
}

fn name(call: Call) -> &'static str {
    match call {
        Call::CreateSequential | Call::Create(_) => "create",
        Call::Delete(_) => "delete",
        Call::Exists(_) => "exists",
        Call::GetChildren => "getChildren",
        Call::GetData(_) => "getData",
        Call::SetData(..) => "setData",
    }
}
