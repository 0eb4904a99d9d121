//! A bank keeps everything on disk, so a crash costs it only the messages that arrive while it is down.

use super::Payment;
use netsplit_sim::NodeId;
use serde::Serialize;

#[derive(Clone, Debug, Default, Serialize)]
pub struct Disk {
    /// In euros.
    pub balance: u64,
    /// The number of payments that the bank has made or received.
    pub transfers: u32,
    /// The latest of those payments.
    pub last: Option<Payment>,
    /// The bank's parts of the latest snapshot and of any unfinished ones, oldest first.
    pub recordings: Vec<Recording>,
    /// The snapshots whose markers the bank has yet to send.
    pub unsent_markers: Vec<u32>,
    /// The latest snapshot whose recording a wipe has destroyed.
    pub forgotten: u32,
}

/// One bank's part of a snapshot.
#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
pub struct Recording {
    /// The snapshot's number, starting at 1.
    pub snapshot: u32,
    pub balance: u64,
    /// The incoming channels. A cut that is made by hand records none.
    pub channels: Vec<Channel>,
}

/// The recorded state of an incoming channel.
#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
pub struct Channel {
    pub from: NodeId,
    /// The amounts of the payments, in the order of their arrival.
    pub amounts: Vec<u64>,
    /// Whether the channel's marker has arrived.
    pub is_closed: bool,
}

impl Disk {
    /// Returns the number of the latest snapshot for which the bank has recorded its state, or 0.
    pub fn latest_snapshot(&self) -> u32 {
        self.recordings.last().map_or(self.forgotten, |recording| recording.snapshot)
    }

    /// Returns whether the bank is waiting for a marker of the latest snapshot.
    pub fn is_recording(&self) -> bool {
        self.recordings.last().is_some_and(|recording| !recording.is_complete())
    }
}

impl Recording {
    pub fn is_complete(&self) -> bool {
        self.channels.iter().all(|channel| channel.is_closed)
    }

    /// Returns the channel from a bank, if it is still being recorded.
    pub fn open_channel(&mut self, from: NodeId) -> Option<&mut Channel> {
        self.channels.iter_mut().find(|channel| channel.from == from && !channel.is_closed)
    }
}
