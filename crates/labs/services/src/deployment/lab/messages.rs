use crate::deployment::Message;
use netsplit_sim::prelude::*;

// Playback slows down only for the steps of the rollout, not for the steady stream of requests.
messages! {
    for Message;
    Message::Ask { serial } => request(label!("Request"), Tone::Client).routine(),
        label: t!("A lamp, please"),
        fields: [msg!("request") => serial];
    Message::Answer { serial, done: true, .. } => reply(label!("Answer" => "Reply"), Tone::Good).routine(),
        label: t!("done"),
        fields: [msg!("request") => serial];
    Message::Answer { serial, .. } => rejection(label!("Failure" => "Error"), Tone::Bad).routine(),
        label: t!("failed"),
        fields: [msg!("request") => serial];
    Message::Work(job) => request(label!("Work"), Tone::Client).routine(),
        label: if job.is_flagged {
            t!("Request {serial}, with the flag", serial = job.serial)
        } else {
            t!("Request {serial}", serial = job.serial)
        },
        fields: [msg!("request") => job.serial];
    Message::Result { serial, by, done: true, .. } => reply(label!("Result"), Tone::Good).routine(),
        label: t!("done"),
        fields: [msg!("request") => serial, msg!("server version") => u32::from(*by)];
    Message::Result { serial, by, .. } => rejection(label!("Failure" => "Error"), Tone::Bad).routine(),
        label: t!("failed"),
        fields: [msg!("request") => serial, msg!("server version") => u32::from(*by)];
    Message::Stop { revision, repeated, .. } =>
        request(label!("Shut down"), Tone::Lead).routine_if(*repeated),
        fields: [msg!("rollout number") => revision.number];
    Message::Stopped(revision) => reply(label!("Terminated"), Tone::Lead).routine(),
        fields: [msg!("rollout number") => revision.number];
    Message::Install { revision, repeated, .. } =>
        request(label!("Install"), Tone::Lead).routine_if(*repeated),
        label: t!("Install version {version}", version = revision.version),
        fields: [msg!("version") => u32::from(revision.version), msg!("rollout number") => revision.number];
    Message::Ready(revision) => reply(label!("Ready"), Tone::Lead).routine(),
        label: t!("Running version {version}", version = revision.version),
        fields: [msg!("version") => u32::from(revision.version), msg!("rollout number") => revision.number];
    Message::RepeatOrders(count) => request(label!("Unwanted orders"), Tone::Bad).routine(),
        label: tn!(u64::from(*count), "{n} unwanted order", "{n} unwanted orders");
    Message::Read(job) => request(label!("Read"), Tone::Follow).routine(),
        label: t!("Read a record"),
        fields: [msg!("request") => job.serial];
    Message::Record { job, format, .. } => reply(label!("Record"), Tone::Follow).routine(),
        label: t!("Record in format {format}", format),
        fields: [msg!("request") => job.serial, msg!("format") => u32::from(*format)];
    Message::Write { format, .. } => request(label!("Write"), Tone::Follow).routine(),
        label: t!("Write in format {format}", format),
        fields: [msg!("format") => u32::from(*format)];
}
