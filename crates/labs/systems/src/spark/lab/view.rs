use crate::spark::lineage::Task;
use crate::spark::{Attempt, Kind, Message, Spark, Timer};
use netsplit_sim::prelude::*;

impl ProtocolView for Spark {
    const COMMANDS: Commands<Self> = commands! {
        "count" at "driver": "Count the errors", "The driver runs a job that counts the errors in the log."
            => |_, _| Ok(());
    };
    const LIVE: Live<Self> = super::status::LIVE;

    fn timer_name(timer: Timer) -> &'static str {
        match timer {
            Timer::Heartbeat => msg!("heartbeat"),
            Timer::Silence(_) | Timer::Fetch => msg!("no reply"),
            Timer::Unattended => msg!("next request"),
            Timer::Task => msg!("own work"),
        }
    }

    fn glyph(node: &NodeContext<Self>) -> Glyph {
        let (role, tone) = match node.kind {
            Kind::Driver => (label!("driver"), Tone::Lead),
            Kind::Executor => (label!("executor"), Tone::Follow),
        };
        Glyph { role, shape: GlyphShape::Plain, tone, epoch: None }
    }

    fn fill_node_view(node: &NodeContext<Self>, out: &mut NodeView) {
        match node.state {
            Some(Spark::Driver(driver)) => {
                out.add_memory_field(msg!("result"), driver.result.map(|(count, _)| count));
                out.add_memory_field(
                    msg!("executors"),
                    Value::list(driver.executors.iter().map(|(node, _)| *node)),
                );
                out.add_memory_field(msg!("locations"), Value::map(driver.locations.iter().copied()));
            }
            Some(Spark::Executor(executor)) => {
                out.add_memory_field(
                    msg!("task"),
                    executor.running.as_ref().map(|running| running.attempt.task),
                );
                out.add_memory_field(
                    msg!("blocks"),
                    Value::list(executor.blocks.iter().map(|(task, _)| *task)),
                );
            }
            None => {}
        }
    }

    fn title(node: &NodeContext<Self>, _: &str) -> Option<String> {
        Some(match node.kind {
            Kind::Driver => t!("Driver").to_owned(),
            Kind::Executor => t!("Executor {number}", number = node.me.0),
        })
    }

    fn picture(world: &PictureContext<Self>) -> Option<Picture> {
        Some(super::picture::picture(world))
    }

    fn payload(message: &Message, _: NodeId, _: NodeId, _: &PictureContext<Self>) -> Option<Payload> {
        matches!(message, Message::Heartbeat { .. }).then(|| netsplit_sim::PayloadContent::Hidden.into())
    }
}

/// Returns `m2` for a map output, and `p2` for a partition of the last RDD.
pub fn block_name(task: Task) -> String {
    format!("{}{}", if matches!(task, Task::Map(_)) { 'm' } else { 'p' }, task.partition())
}

impl From<Task> for Value {
    fn from(task: Task) -> Self {
        block_name(task).into()
    }
}

messages! {
    for Message;
    Message::Heartbeat { .. } => request(label!("Heartbeat"), Tone::Follow).routine();
    Message::Exit { .. } => rejection(label!("Exit"), Tone::Bad);
    Message::Launch { attempt: Attempt { task, .. }, .. } => request("LaunchTask", Tone::Lead),
        label: t!("task {block}", block = block_name(*task)),
        fields: [msg!("task") => task];
    Message::Finished { attempt: Attempt { task, .. }, count, .. } => reply("StatusUpdate", Tone::Good),
        label: format!("{}: {count}", block_name(*task)),
        fields: [msg!("task") => task, msg!("errors") => count];
    Message::FetchFailed { source, .. } => rejection("FetchFailed", Tone::Bad), fields: [msg!("executor") => source];
    Message::Fetch { maps, .. } => request(label!("Fetch"), Tone::Candidate),
        fields: [msg!("blocks") => Value::list(maps.iter().map(|map| Task::Map(*map)))];
    Message::Bucket { count, .. } => reply(label!("Shuffle data"), Tone::Good).rejection_if(count.is_none()),
        fields: [msg!("errors") => count];
}
