//! The reasons for which playback pauses by itself.

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum StopReason {
    NotStopped,
    Violation,
    Goal,
    WaitEnded,
    SceneEnd,
    ReadersTurn,
    /// The run reached the maximum number of events.
    RecordingFull,
    /// Simulated time can no longer advance.
    Stuck,
}
