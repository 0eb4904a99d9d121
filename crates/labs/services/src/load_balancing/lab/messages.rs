use crate::load_balancing::{Job, Message, Reply};
use netsplit_sim::{InspectorField, MessageRole, MessageStyle, Tone, Value, label};
use netsplit_text::{msg, t};

impl Message {
    fn job(&self) -> Option<&Job> {
        match self {
            Message::Ask(job) | Message::Answer(job, _) | Message::Work(job) | Message::Done(job, _) => {
                Some(job)
            }
            Message::Check(_) | Message::Healthy(_) | Message::Start | Message::Closed => None,
        }
    }
}

impl netsplit_sim::Message for Message {
    fn style(&self) -> MessageStyle {
        let (kind, form, tone) = match self {
            Message::Ask(_) => (label!("Request"), MessageRole::Request, Tone::Client),
            Message::Answer(_, Reply::Success) => {
                (label!("Answer" => "Reply"), MessageRole::Reply, Tone::Good)
            }
            Message::Answer(_, Reply::Error) | Message::Done(_, Reply::Error) => {
                (label!("Failure" => "Error"), MessageRole::Rejection, Tone::Bad)
            }
            Message::Answer(..) => (label!("Refused"), MessageRole::Rejection, Tone::Bad),
            Message::Work(_) => (label!("Work"), MessageRole::Request, Tone::Lead),
            Message::Done(..) => (label!("Done"), MessageRole::Reply, Tone::Good),
            Message::Check(_) => (label!("Health check"), MessageRole::Request, Tone::Follow),
            Message::Healthy(_) => (label!("I am there" => "I'm alive"), MessageRole::Reply, Tone::Follow),
            Message::Start => (label!("Start"), MessageRole::Request, Tone::Candidate),
            Message::Closed => (label!("Connection closed"), MessageRole::Rejection, Tone::Bad),
        };
        // Each client's first request, and any request sent by hand, is worth following individually. The
        // rest are routine traffic.
        let routine =
            self.job().map_or(!matches!(self, Message::Start), |job| job.serial > 1 && !job.by_hand);
        MessageStyle { kind, form, tone, routine }
    }

    fn label(&self) -> String {
        match self {
            Message::Ask(job) | Message::Work(job) => t!("Request {serial}", serial = job.serial),
            Message::Answer(job, Reply::Success) => t!("Reply {serial}", serial = job.serial),
            Message::Answer(job, Reply::Error) | Message::Done(job, Reply::Error) => {
                t!("Error: {serial}", serial = job.serial)
            }
            Message::Answer(job, _) => t!("Refused: {serial}", serial = job.serial),
            Message::Done(job, _) => t!("Done: {serial}", serial = job.serial),
            Message::Check(_) => t!("Are you alive?").to_owned(),
            Message::Healthy(_) => t!("Yes, I am").to_owned(),
            Message::Start => t!("Start up").to_owned(),
            Message::Closed => t!("closed").to_owned(),
        }
    }

    fn fields(&self) -> Vec<InspectorField> {
        let of = |Job { client, serial, .. }: &Job| -> Vec<(&'static str, Value)> {
            vec![(msg!("client"), (*client).into()), (msg!("request"), (*serial).into())]
        };
        let pairs = self.job().map(of).unwrap_or_default();
        pairs.into_iter().map(|(name, value)| InspectorField { name, value, disk: false }).collect()
    }
}
