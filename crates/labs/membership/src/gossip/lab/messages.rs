//! How messages are displayed: their labels and fields.

use crate::gossip::{Message, Update};
use netsplit_sim::prelude::*;

const RUMOUR: Label = label!("Rumour" => "rumour");
const UPDATE: Label = label!("Update" => "update");

messages! {
    for Message;
    Message::Rumour(update) => request(RUMOUR, tone(update)),
        label: if update.is_certificate { t!("death certificate") } else { RUMOUR.text() },
        fields: [update_fields(update)];
    Message::Pull => request(label!("Pull" => "pull"), Tone::Follow).routine();
    Message::Feedback { update, needed } =>
        reply(label!("Feedback" => "feedback"), Tone::Good).rejection_if(!needed).routine(),
        label: if *needed { t!("new to me") } else { t!("I already knew") },
        fields: [update_fields(update), msg!("needed") => needed];
    Message::Digest(update) => request(label!("Digest" => "digest"), Tone::Follow).routine(),
        fields: [update.as_ref().map_or_default(update_fields)];
    Message::Want => reply(label!("Want" => "want"), Tone::Candidate).routine();
    Message::Update(update) => reply(UPDATE, tone(update)),
        label: if update.is_certificate { t!("death certificate") } else { UPDATE.text() },
        fields: [update_fields(update)];
}

fn tone(update: &Update) -> Tone {
    if update.is_certificate { Tone::Bad } else { Tone::Lead }
}

fn update_fields(update: &Update) -> Vec<InspectorField> {
    fields![
        msg!("made by") => update.origin,
        msg!("timestamp") => Value::Time(update.stamp),
        msg!("death certificate") => update.is_certificate,
    ]
}
