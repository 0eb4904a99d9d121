//! How messages are displayed.

use crate::coordination::{Answer, Body, Call, Message};
use netsplit_sim::{InspectorField, Label, MessageRole, MessageStyle, Tone, Value, label};
use netsplit_text::{msg, t, tn};

impl netsplit_sim::Message for Message {
    fn style(&self) -> MessageStyle {
        use MessageRole::{Rejection, Reply, Request};
        let named = Label::untranslated;
        let (kind, form, tone) = match &self.body {
            Body::Request { call, .. } => (named(name(*call)), Request, Tone::Follow),
            Body::Reply { answer: Answer::NodeExists, .. } => (named("NodeExists"), Rejection, Tone::Bad),
            Body::Reply { .. } => (label!("Reply"), Reply, Tone::Good),
            Body::Ping => (label!("Heartbeat"), Request, Tone::Follow),
            Body::Notification { .. } => (label!("Notification"), Request, Tone::Candidate),
            Body::SessionExpired => (named("SessionExpired"), Rejection, Tone::Bad),
        };
        MessageStyle { kind, form, tone, routine: matches!(self.body, Body::Ping) }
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
        let field = |name, value: Value| InspectorField { name, value, disk: false };
        let mut fields = vec![field(msg!("session"), self.session.into())];
        if let Body::Request { xid, .. } | Body::Reply { xid, .. } = self.body {
            fields.push(field("xid", xid.into()));
        }
        if let Body::Reply { answer: Answer::Children(children), .. } = &self.body {
            fields.push(field("znodes", Value::List(children.iter().map(|path| (*path).into()).collect())));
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
