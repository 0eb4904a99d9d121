use super::torrent::{Piece, Torrent};
use serde::Serialize;

#[derive(Clone, Debug, Serialize)]
pub enum Message {
    Have {
        torrent: u32,
        /// All of the sender's pieces (*bitfield*), or only the newest (*have*).
        pieces: Vec<Piece>,
        /// The sender's [`Disk::serial`](super::Disk::serial), which stands for a new connection after a wipe.
        disk: u32,
    },
    Choke {
        /// True for *unchoke*: the receiver can request pieces from now on.
        unchoke: bool,
    },
    Request {
        torrent: u32,
        piece: Piece,
    },
    Piece {
        torrent: u32,
        piece: Piece,
        text: String,
        /// How many pieces the sender has sent so far.
        sent: u32,
    },
    /// Requests the torrent for a newer file.
    Describe,
    Described(Torrent),
}
