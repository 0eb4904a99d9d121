//! The reasons for which playback pauses by itself.

/// Why playback paused during a tick.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum StopReason {
    /// Playback did not pause.
    NotStopped,
    /// A property was violated.
    Violation,
    /// The goal was reached.
    Goal,
    /// The wait condition was met.
    WaitEnded,
    /// The scene ended.
    SceneEnd,
    /// A challenge is waiting for the reader's move.
    ReadersTurn,
    /// The run reached the maximum number of events.
    RecordingFull,
    /// Simulated time can no longer advance.
    Stuck,
}
