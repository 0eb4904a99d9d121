use netsplit_sim::NodeId;
use serde::Serialize;

#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Serialize)]
pub struct Job {
    pub client: NodeId,
    pub serial: u32,
    /// The reader sent this request, so the page points it out.
    pub by_hand: bool,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize)]
pub enum Reply {
    Success,
    /// The server reported an error.
    Error,
    /// The balancer found no server.
    Refused,
}

#[derive(Clone, Copy, Debug, Serialize)]
pub enum Message {
    Ask(Job),
    Answer(Job, Reply),
    Work(Job),
    Done(Job, Reply),
    /// A health check, with the number of its round.
    Check(u32),
    /// The reply to the health check of this round, or to `Start`.
    Healthy(Option<u32>),
    Start,
    Closed,
}
