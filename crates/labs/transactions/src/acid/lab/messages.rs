use crate::acid::{AbortReason, Answer, Body, Message, Statement};
use netsplit_sim::prelude::*;

impl netsplit_sim::Message for Message {
    fn style(&self) -> MessageStyle {
        match self.body {
            Body::Ask(statement) => MessageStyle::request(name(statement), tone(statement)),
            Body::Answer(Answer::Committed(_)) => MessageStyle::reply(label!("committed"), Tone::Good),
            Body::Answer(Answer::Aborted(..)) => MessageStyle::rejection(label!("aborted"), Tone::Bad),
            Body::Answer(Answer::Waits(_)) => {
                MessageStyle::rejection(label!("wait" => "blocked"), Tone::Candidate)
            }
            Body::Answer(_) => MessageStyle::reply(label!("answer" => "reply"), Tone::Follow),
        }
    }

    fn label(&self) -> String {
        match self.body {
            Body::Ask(statement) => statement.to_string(),
            Body::Answer(answer) => answer_text(answer),
        }
    }

    fn fields(&self) -> Vec<InspectorField> {
        let answer = match self.body {
            Body::Ask(_) => Vec::new(),
            Body::Answer(Answer::Begun(tx) | Answer::Committed(tx)) => fields![msg!("transaction") => tx],
            Body::Answer(Answer::Aborted(tx, why)) => {
                fields![msg!("transaction") => tx, msg!("reason") => tr(reason(why))]
            }
            Body::Answer(Answer::Waits(holder)) => fields![msg!("blocked by") => holder],
            Body::Answer(Answer::Value(value)) => fields![msg!("value") => value],
            Body::Answer(Answer::Written(value)) => fields![msg!("value") => value],
            Body::Answer(Answer::Nothing) => fields![msg!("value") => Value::None],
        };
        fields![msg!("statement") => self.serial.number, answer]
    }
}

fn name(statement: Statement) -> &'static str {
    match statement {
        Statement::Begin => "begin",
        Statement::Read(_) => "read",
        Statement::Fetch(_) => "fetch",
        Statement::ReadForUpdate(_) => "lock",
        Statement::Sum => "sum",
        Statement::Write(..) => "write",
        Statement::Add(..) => "add",
        Statement::Commit => "commit",
        Statement::Abort => "abort",
    }
}

fn tone(statement: Statement) -> Tone {
    match statement {
        Statement::Write(..) | Statement::Add(..) => Tone::Lead,
        Statement::Commit => Tone::Good,
        Statement::Abort => Tone::Bad,
        _ => Tone::Client,
    }
}

pub fn answer_text(answer: Answer) -> String {
    match answer {
        Answer::Begun(tx) => t!("{tx} begins", tx),
        Answer::Value(Some(value)) | Answer::Written(value) => format!("= {value}"),
        Answer::Value(None) => t!("no such row").to_owned(),
        Answer::Committed(tx) => t!("{tx} committed", tx),
        Answer::Aborted(tx, AbortReason::Requested) => t!("{tx} aborted", tx),
        Answer::Aborted(tx, why) => t!("{tx} aborted: {why}", tx, why = tr(reason(why))),
        Answer::Waits(holder) => t!("blocked by {holder}", holder),
        Answer::Nothing => t!("no transaction").to_owned(),
    }
}

pub fn reason(why: AbortReason) -> &'static str {
    match why {
        AbortReason::Requested => msg!("requested"),
        AbortReason::Deadlock => msg!("deadlock"),
        AbortReason::Constraint => msg!("constraint"),
        AbortReason::FirstCommitter => msg!("write conflict"),
    }
}
