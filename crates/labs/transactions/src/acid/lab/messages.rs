use crate::acid::{AbortReason, Answer, Body, Message, Statement};
use netsplit_sim::{InspectorField, Label, MessageRole, MessageStyle, Tone, Value, label};
use netsplit_text::{msg, t, tr};

impl netsplit_sim::Message for Message {
    fn style(&self) -> MessageStyle {
        let (kind, form, tone) = match self.body {
            Body::Ask(statement) => {
                (Label::untranslated(name(statement)), MessageRole::Request, tone(statement))
            }
            Body::Answer(Answer::Committed(_)) => (label!("committed"), MessageRole::Reply, Tone::Good),
            Body::Answer(Answer::Aborted(..)) => (label!("aborted"), MessageRole::Rejection, Tone::Bad),
            Body::Answer(Answer::Waits(_)) => {
                (label!("wait" => "blocked"), MessageRole::Rejection, Tone::Candidate)
            }
            Body::Answer(_) => (label!("answer" => "reply"), MessageRole::Reply, Tone::Follow),
        };
        MessageStyle { kind, form, tone, routine: false }
    }

    fn label(&self) -> String {
        match self.body {
            Body::Ask(statement) => statement.to_string(),
            Body::Answer(answer) => answer_text(answer),
        }
    }

    fn fields(&self) -> Vec<InspectorField> {
        let field = |name, value| InspectorField { name, value, disk: false };
        let mut fields = vec![field(msg!("statement"), self.serial.number.into())];
        match self.body {
            Body::Ask(_) => {}
            Body::Answer(Answer::Begun(tx) | Answer::Committed(tx)) => {
                fields.push(field(msg!("transaction"), tx.into()));
            }
            Body::Answer(Answer::Aborted(tx, why)) => {
                fields.push(field(msg!("transaction"), tx.into()));
                fields.push(field(msg!("reason"), tr(reason(why)).into()));
            }
            Body::Answer(Answer::Waits(holder)) => fields.push(field(msg!("blocked by"), holder.into())),
            Body::Answer(Answer::Value(value)) => fields.push(field(msg!("value"), value.into())),
            Body::Answer(Answer::Written(value)) => fields.push(field(msg!("value"), value.into())),
            Body::Answer(Answer::Nothing) => fields.push(field(msg!("value"), Value::None)),
        }
        fields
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

/// Formats a reply as a short label.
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
