use crate::mapreduce::word_count::abridged;
use crate::mapreduce::{Counts, Message};
use netsplit_sim::{InspectorField, MessageRole, MessageStyle, Tone, Value, label};
use netsplit_text::{msg, t};

pub(super) fn pairs_text(counts: &Counts) -> String {
    counts.texts().collect::<Vec<_>>().join(" ")
}

impl netsplit_sim::Message for Message {
    fn style(&self) -> MessageStyle {
        let (kind, form, tone) = match self {
            Message::Ping => (label!("Ping" => "ping"), MessageRole::Request, Tone::Follow),
            Message::Alive { .. } => (label!("Here" => "alive"), MessageRole::Reply, Tone::Follow),
            Message::Map { .. } => (label!("Map task" => "map task"), MessageRole::Request, Tone::Lead),
            Message::Mapped { .. } => (label!("Mapped" => "mapped"), MessageRole::Reply, Tone::Good),
            Message::Reduce { .. } => {
                (label!("Reduce task" => "reduce task"), MessageRole::Request, Tone::Candidate)
            }
            Message::Files { .. } => (label!("Files" => "lookup"), MessageRole::Request, Tone::Follow),
            Message::Fetch { .. } => (label!("Fetch" => "fetch"), MessageRole::Request, Tone::Client),
            Message::File { .. } => (label!("File" => "pairs"), MessageRole::Reply, Tone::Client),
            Message::Reduced { .. } => (label!("Reduced" => "reduced"), MessageRole::Reply, Tone::Good),
            Message::Cancel { .. } => (label!("Cancel" => "job done"), MessageRole::Request, Tone::Follow),
        };
        // Messages that carry tasks, results or key–value pairs are worth watching; the rest are routine.
        let routine = match self {
            Message::File { counts, .. } => counts.0.is_empty(),
            Message::Map { .. }
            | Message::Mapped { .. }
            | Message::Reduce { .. }
            | Message::Reduced { .. } => false,
            _ => true,
        };
        MessageStyle { kind, form, tone, routine }
    }

    fn label(&self) -> String {
        match self {
            Message::Ping => t!("are you alive?").to_owned(),
            Message::Alive { .. } => t!("I'm alive").to_owned(),
            Message::Map { task, .. } => t!("map task {task}", task = task + 1),
            Message::Mapped { task, .. } => t!("map task {task} completed", task = task + 1),
            Message::Reduce { task, .. } => t!("reduce task {task}", task = task + 1),
            Message::Files { .. } => t!("where are the files?").to_owned(),
            Message::Fetch { part, split, .. } => {
                t!("split {split}, partition {part}", split = split + 1, part = part + 1)
            }
            Message::File { counts, .. } | Message::Reduced { counts, .. } if counts.0.is_empty() => {
                t!("no \
                pairs")
                .to_owned()
            }
            Message::File { counts, .. } => abridged(counts.texts()),
            Message::Reduced { counts, .. } => abridged(counts.clone().most_frequent_first().texts()),
            Message::Cancel { .. } => t!("the job is over").to_owned(),
        }
    }

    fn fields(&self) -> Vec<InspectorField> {
        let one = |number: &u32| Value::from(number + 1);
        let pairs: Vec<(&'static str, Value)> = match self {
            Message::Ping => Vec::new(),
            Message::Cancel { job } => vec![(msg!("job"), (*job).into())],
            Message::Alive { at, .. } => vec![(msg!("idle"), Value::Bool(at.is_none()))],
            Message::Map { task, split, .. } => {
                vec![(msg!("split"), one(task)), (msg!("words"), split.join(" ").into())]
            }
            Message::Mapped { task, .. } => vec![(msg!("split"), one(task))],
            Message::Reduce { task, files, .. } => {
                let files = files.iter().map(|worker| (*worker).into()).collect();
                vec![(msg!("partition"), one(task)), (msg!("file locations"), Value::List(files))]
            }
            Message::Files { task, .. } => vec![(msg!("partition"), one(task))],
            Message::Fetch { split, part, .. } => {
                vec![(msg!("split"), one(split)), (msg!("partition"), one(part))]
            }
            Message::File { split, part, counts, .. } => {
                vec![
                    (msg!("split"), one(split)),
                    (msg!("partition"), one(part)),
                    (msg!("pairs"), pairs_text(counts).into()),
                ]
            }
            Message::Reduced { task, counts, .. } => {
                vec![(msg!("partition"), one(task)), (msg!("words"), pairs_text(counts).into())]
            }
        };
        pairs.into_iter().map(|(name, value)| InspectorField { name, value, disk: false }).collect()
    }
}
