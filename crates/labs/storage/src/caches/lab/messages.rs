//! How messages are displayed.

use crate::caches::{Body, Message};
use netsplit_sim::prelude::*;
use netsplit_sim::{sole_item_name_or, story_or_plain};

/// Returns the cached item's key, which is the same in every language.
pub fn item_name() -> String {
    sole_item_name_or(story_or_plain("price", "x"))
}

impl netsplit_sim::Message for Message {
    fn style(&self) -> MessageStyle {
        match self.body {
            Body::Get | Body::Peek => MessageStyle::request("get", Tone::Follow),
            Body::Hit(_) => MessageStyle::reply("hit", Tone::Good),
            Body::Miss { .. } | Body::NotFound => MessageStyle::rejection("miss", Tone::Lead),
            Body::Wait => MessageStyle::rejection(label!("Try again soon"), Tone::Lead),
            Body::Set { .. } => MessageStyle::request("set", Tone::Follow),
            Body::Stored(_) => MessageStyle::reply("STORED", Tone::Good),
            Body::NotStored => MessageStyle::rejection("NOT_STORED", Tone::Bad),
            Body::Delete => MessageStyle::request("delete", Tone::Candidate),
            Body::Deleted => MessageStyle::reply("DELETED", Tone::Good),
            Body::Select => MessageStyle::request("SELECT", Tone::Follow),
            Body::Row { .. } => MessageStyle::reply(label!("Query result"), Tone::Follow),
            Body::Error => MessageStyle::rejection(label!("Error"), Tone::Bad),
            Body::Update(_) => MessageStyle::request("UPDATE", Tone::Candidate),
            Body::Updated(_) => MessageStyle::reply("OK", Tone::Good),
            Body::Invalidate { .. } => MessageStyle::request(label!("Invalidate"), Tone::Candidate),
            Body::Approve { .. } => MessageStyle::reply(label!("Approve"), Tone::Good),
            Body::Ping => MessageStyle::request("PING", Tone::Follow),
            Body::Pong => MessageStyle::reply("PONG", Tone::Good),
        }
    }

    fn label(&self) -> String {
        let kind = self.style().kind.text();
        let text = match self.body {
            Body::Get | Body::Peek | Body::Delete | Body::Select => format!("{kind} {}", item_name()),
            Body::Hit(item) | Body::Set { item, .. } => format!("{kind} {}", item.price),
            Body::Row { item, .. } => format!("{} = {}", item_name(), item.price),
            Body::Update(price) => format!("{kind} {} = {price}", item_name()),
            _ => kind.to_owned(),
        };
        match self.body {
            Body::Miss { token: Some(token) } | Body::Set { token: Some(token), .. } => {
                t!("{text}, token {token}", text, token)
            }
            _ => text,
        }
    }

    fn fields(&self) -> Vec<InspectorField> {
        match self.body {
            Body::Hit(item) | Body::Stored(item) | Body::Row { item, .. } | Body::Updated(item) => {
                fields!["price" => item.price]
            }
            Body::Set { item, token } => fields!["price" => item.price, msg!("lease token") => token],
            Body::Miss { token } => fields![msg!("lease token") => token],
            Body::Update(price) => fields!["price" => price],
            Body::Invalidate { version } | Body::Approve { version } => fields![msg!("version") => version],
            _ => Vec::new(),
        }
    }
}
