use crate::load_balancing::{Job, Message, Reply};
use netsplit_sim::prelude::*;

messages! {
    for Message;
    Message::Ask(job) => request(label!("Request"), Tone::Client).routine_if(is_routine(*job)),
        label: t!("Request {serial}", serial = job.serial),
        fields: [job_fields(*job)];
    Message::Answer(job, Reply::Success) =>
        reply(label!("Answer" => "Reply"), Tone::Good).routine_if(is_routine(*job)),
        label: t!("Reply {serial}", serial = job.serial),
        fields: [job_fields(*job)];
    Message::Answer(job, Reply::Error) | Message::Done(job, Reply::Error) =>
        rejection(label!("Failure" => "Error"), Tone::Bad).routine_if(is_routine(*job)),
        label: t!("Error: {serial}", serial = job.serial),
        fields: [job_fields(*job)];
    Message::Answer(job, _) => rejection(label!("Refused"), Tone::Bad).routine_if(is_routine(*job)),
        label: t!("Refused: {serial}", serial = job.serial),
        fields: [job_fields(*job)];
    Message::Work(job) => request(label!("Work"), Tone::Lead).routine_if(is_routine(*job)),
        label: t!("Request {serial}", serial = job.serial),
        fields: [job_fields(*job)];
    Message::Done(job, _) => reply(label!("Done"), Tone::Good).routine_if(is_routine(*job)),
        label: t!("Done: {serial}", serial = job.serial),
        fields: [job_fields(*job)];
    Message::Check(_) => request(label!("Health check"), Tone::Follow).routine(),
        label: t!("Are you alive?");
    Message::Healthy(_) => reply(label!("I am there" => "I'm alive"), Tone::Follow).routine(),
        label: t!("Yes, I am");
    Message::Start => request(label!("Start"), Tone::Candidate),
        label: t!("Start up");
    Message::Closed => rejection(label!("Connection closed"), Tone::Bad).routine(),
        label: t!("closed");
}

/// Only each client's first request, and any request sent by hand, is worth following individually.
fn is_routine(job: Job) -> bool {
    job.serial > 1 && !job.by_hand
}

fn job_fields(job: Job) -> Vec<InspectorField> {
    fields![msg!("client") => job.client, msg!("request") => job.serial]
}
