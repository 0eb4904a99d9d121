use netsplit_sim::NodeId;
use serde::Serialize;

#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Serialize)]
pub struct Job {
    pub client: NodeId,
    pub serial: u32,
    /// Whether the user sent this request manually, in which case the page highlights it.
    pub by_hand: bool,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize)]
pub enum Reply {
    Success,
    /// The server reported an error.
    Error,
    /// The balancer found no available server.
    Refused,
}

#[derive(Clone, Copy, Debug, Serialize)]
pub enum Message {
    Ask(Job),
    Answer(Job, Reply),
    Work(Job),
    Done(Job, Reply),
    /// A health check, with its round number.
    Check(u32),
    /// The reply to the health check of the given round, or to `Start` if the round is `None`.
    Healthy(Option<u32>),
    Start,
    Closed,
}
