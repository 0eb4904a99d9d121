//! A swarm: one peer has a file that many others want. Every peer that has a piece uploads it to the others.
//!
//! Source: Bram Cohen, *Incentives Build Robustness in BitTorrent*, 2003. How the paper maps to the code:
//!
//! | in the paper | here |
//! |---|---|
//! | §2.2, *Peer Distribution*; pieces and their hashes | `torrent` |
//! | §2.4, *Piece Selection*: rarest first | `selection` |
//! | §3, *Choking Algorithms*: tit-for-tat, optimistic unchoking, upload only | `choking` |
//! | the protocol's messages (BEP 3) | `message`, `peer` |
//!
//! Free riders wait only slightly longer than other peers. Locher et al. found the same in real swarms (*Free
//! Riding in BitTorrent is Cheap*, 2006).
//!
//! Not modelled: the tracker, *interested* messages, sub-pieces and pipelining, the random first piece,
//! anti-snubbing and endgame mode.

mod choking;
mod given;
pub mod lab;
mod message;
pub mod parameters;
mod peer;
mod properties;
mod selection;
pub mod story;
pub mod torrent;

pub use choking::Reason;
pub use message::Message;
pub use parameters::{Config, PieceOrder, param};
pub use peer::{Neighbour, Peer};
pub use properties::Monitors;
pub use torrent::{Piece, Torrent};

use netsplit_sim::{ByzantineFault, NodeId, NodeSpec, Protocol, SortedMap, StagePosition};
use netsplit_text::{msg, noun};
use serde::Serialize;

#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize)]
pub enum Timer {
    /// Time to decide which peers to unchoke.
    Rechoke,
    Uploaded,
}

#[derive(Clone, Debug, Default, Serialize)]
pub struct Disk {
    pub torrent: Torrent,
    pub pieces: SortedMap<Piece, String>,
    /// Tells this disk from the wiped ones that it replaces.
    pub serial: u32,
}

#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Command {
    Share(String),
}

pub type Context<'a> = netsplit_sim::Context<'a, Peer>;

/// The peer that has the file from the start.
pub const SEED: NodeId = NodeId(0);

pub const CORRUPT_DATA: ByzantineFault = ByzantineFault {
    id: "rubbish",
    label: msg!("corrupt pieces"),
    about: msg!("It sends corrupt data instead of the requested pieces."),
    at: &["peer"],
};

impl Protocol for Peer {
    type Kind = ();
    type Message = Message;
    type Timer = Timer;
    type Command = Command;
    type Config = Config;
    type Disk = Disk;

    const BYZANTINE_FAULTS: &'static [ByzantineFault] = &[CORRUPT_DATA];

    fn roster(config: &Config) -> Vec<NodeSpec<Self>> {
        let (torrent, pieces) = Torrent::of(lab::TEXT, config.pieces, 1);
        let spec = |nth: u64| NodeSpec {
            name: if nth == 0 { "seed".to_owned() } else { format!("p{nth}") },
            kind: (),
            role: if nth == 0 { noun!("seed") } else { noun!("peer") },
            place: StagePosition::Ring,
            disk: Disk {
                torrent: torrent.clone(),
                serial: 0,
                pieces: if nth == 0 { pieces.clone() } else { SortedMap::default() },
            },
        };
        (0..=config.peers).map(spec).collect()
    }

    /// The torrent is published outside the swarm, so a wiped peer can fetch it again.
    fn finish_wipe(new: &mut Disk, old: Disk) {
        *new = Disk { torrent: old.torrent, pieces: SortedMap::default(), serial: old.serial + 1 };
    }

    fn start((): (), cx: &mut Context) -> Self {
        Peer::start(cx)
    }

    fn on_message(&mut self, from: NodeId, message: Message, cx: &mut Context) {
        self.on_message(from, message, cx);
    }

    fn on_timer(&mut self, timer: Timer, cx: &mut Context) {
        match timer {
            Timer::Rechoke => self.rechoke(cx),
            Timer::Uploaded => self.on_uploaded(cx),
        }
    }

    fn on_command(&mut self, Command::Share(text): Command, cx: &mut Context) {
        self.share(&text, cx);
    }
}
