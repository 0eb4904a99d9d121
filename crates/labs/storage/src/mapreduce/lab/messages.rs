use crate::mapreduce::word_count::abridged;
use crate::mapreduce::{Counts, Message};
use netsplit_sim::prelude::*;

// Messages that carry tasks, results or key–value pairs are worth watching; the rest are routine.
messages! {
    for Message;
    Message::Ping => request(label!("Ping" => "ping"), Tone::Follow).routine(),
        label: t!("are you alive?");
    Message::Alive { at, .. } => reply(label!("Here" => "alive"), Tone::Follow).routine(),
        label: t!("I'm alive"),
        fields: [msg!("idle") => at.is_none()];
    Message::Map { task, split, .. } => request(label!("Map task" => "map task"), Tone::Lead),
        label: t!("map task {task}", task = task + 1),
        fields: [msg!("split") => task + 1, msg!("words") => split.join(" ")];
    Message::Mapped { task, .. } => reply(label!("Mapped" => "mapped"), Tone::Good),
        label: t!("map task {task} completed", task = task + 1),
        fields: [msg!("split") => task + 1];
    Message::Reduce { task, files, .. } => request(label!("Reduce task" => "reduce task"), Tone::Candidate),
        label: t!("reduce task {task}", task = task + 1),
        fields: [msg!("partition") => task + 1, msg!("file locations") => Value::list(files.iter())];
    Message::Files { task, .. } => request(label!("Files" => "lookup"), Tone::Follow).routine(),
        label: t!("where are the files?"),
        fields: [msg!("partition") => task + 1];
    Message::Fetch { split, part, .. } => request(label!("Fetch" => "fetch"), Tone::Client).routine(),
        label: t!("split {split}, partition {part}", split = split + 1, part = part + 1),
        fields: [msg!("split") => split + 1, msg!("partition") => part + 1];
    Message::File { split, part, counts, .. } =>
        reply(label!("File" => "pairs"), Tone::Client).routine_if(counts.0.is_empty()),
        label: summary(counts),
        fields: [
            msg!("split") => split + 1,
            msg!("partition") => part + 1,
            msg!("pairs") => pairs_text(counts),
        ];
    Message::Reduced { task, counts, .. } => reply(label!("Reduced" => "reduced"), Tone::Good),
        label: summary(&counts.clone().most_frequent_first()),
        fields: [msg!("partition") => task + 1, msg!("words") => pairs_text(counts)];
    Message::Cancel { job } => request(label!("Cancel" => "job done"), Tone::Follow).routine(),
        label: t!("the job is over"),
        fields: [msg!("job") => job];
}

fn summary(counts: &Counts) -> String {
    if counts.0.is_empty() { t!("no pairs").to_owned() } else { abridged(counts.texts()) }
}

pub(super) fn pairs_text(counts: &Counts) -> String {
    counts.texts().collect::<Vec<_>>().join(" ")
}
