//! A peer requests missing pieces from the neighbours that have unchoked it, verifies the pieces, and passes
//! them on.

use super::choking::Reason;
use super::message::Message;
use super::properties::WITHIN;
use super::torrent::{Piece, Torrent, piece_number};
use super::{CORRUPT_DATA, Context, SEED, Timer, choking, selection, story};
use crate::recent_interval::RecentInterval;
use netsplit_sim::{Micros, NodeId, SortedMap, SortedSet, narrate, ran};
use serde::Serialize;
use std::collections::VecDeque;

#[derive(Clone, Debug, Default, Serialize)]
pub struct Neighbour {
    pub has: SortedSet<Piece>,
    /// Whether the neighbour has unchoked this peer.
    pub unchokes_me: bool,
    /// The reason this peer has unchoked the neighbour, or `None` if the neighbour is choked.
    pub unchoked: Option<Reason>,
    /// The number of pieces recently received from the neighbour. Halved in every choking interval.
    pub rate: u32,
    /// The number of pieces of the current file uploaded to the neighbour.
    pub uploaded: u32,
    /// The number of pieces of the current file downloaded from the neighbour.
    pub downloaded: u32,
    /// The time of the neighbour's last message, on this peer's clock, in µs.
    pub heard: Micros,
    /// Whether the neighbour has sent a corrupt piece. No more pieces are requested from a banned neighbour.
    pub banned: bool,
    /// The serial number of the disk that `has` describes.
    disk: u32,
}

#[derive(Clone, Debug, Default, Serialize)]
pub struct Peer {
    pub neighbours: SortedMap<NodeId, Neighbour>,
    /// The outstanding requests by piece, each with the neighbour that was asked and the local time of the
    /// request, in µs.
    pub asked: SortedMap<Piece, (NodeId, Micros)>,
    /// The upload queue, as (receiver, piece) pairs. The front entry is currently being sent.
    pub uploads: VecDeque<(NodeId, Piece)>,
    /// The number of pieces that this peer has sent.
    pub sent: u32,
    /// The number of choking rounds so far.
    pub round: u32,
    /// Read only by the property checks.
    #[serde(skip)]
    pub interval: RecentInterval,
}

impl Peer {
    pub fn start(cx: &mut Context) -> Self {
        let others = (0..=cx.config.peers as u16).map(NodeId).filter(|node| *node != cx.me);
        let mut peer =
            Peer { neighbours: others.map(|node| (node, Neighbour::default())).collect(), ..Peer::default() };
        ran!(cx, "start");
        peer.announce(cx);
        // The seed starts unchoking early; the other peers have nothing to send yet.
        let first = if cx.me == SEED { cx.config.period / 10 } else { cx.config.period };
        cx.set_timer(Timer::Rechoke, first);
        peer.interval.note(cx.config.period, WITHIN);
        peer
    }

    fn announce(&self, cx: &mut Context) {
        self.send_have(&own_pieces(cx), cx);
    }

    fn send_have(&self, pieces: &[Piece], cx: &mut Context) {
        let torrent = cx.disk.torrent.id;
        for (node, _) in &self.neighbours {
            cx.send(*node, Message::Have { torrent, pieces: pieces.to_vec(), disk: cx.disk.serial });
        }
    }

    pub fn share(&mut self, text: &str, cx: &mut Context) {
        ran!(cx, "share");
        let (torrent, pieces) = Torrent::of(text, cx.config.pieces, cx.disk.torrent.id + 1);
        self.begin(torrent, cx);
        cx.disk.pieces = pieces;
        narrate!(cx, story::SHARES, cx.disk.pieces.len());
        self.announce(cx);
    }

    /// Switches to a new torrent, discarding all state for the old file.
    fn begin(&mut self, torrent: Torrent, cx: &mut Context) {
        cx.disk.torrent = torrent;
        cx.disk.pieces = SortedMap::default();
        self.asked = SortedMap::default();
        self.uploads = VecDeque::new();
        for neighbour in self.neighbours.values_mut() {
            neighbour.has = SortedSet::default();
            neighbour.rate = 0;
            neighbour.uploaded = 0;
            neighbour.downloaded = 0;
        }
    }

    pub fn is_done(cx: &Context) -> bool {
        cx.disk.pieces.len() == cx.disk.torrent.count()
    }

    pub fn on_message(&mut self, from: NodeId, message: Message, cx: &mut Context) {
        let Some(neighbour) = self.neighbours.get_mut(&from) else { return };
        neighbour.heard = cx.now;
        let own = cx.disk.torrent.id;
        match message {
            Message::Have { torrent, .. } if torrent > own => {
                ran!(cx, "describe");
                cx.send(from, Message::Describe);
            }
            Message::Have { torrent, pieces, disk } if torrent == own && disk >= neighbour.disk => {
                ran!(cx, "on-have", from);
                if disk > neighbour.disk {
                    neighbour.disk = disk;
                    neighbour.has = SortedSet::default();
                }
                for piece in pieces {
                    neighbour.has.insert(piece, ());
                }
                self.ask(from, cx);
            }
            Message::Choke { unchoke } => {
                ran!(cx, if unchoke { "on-unchoke" } else { "on-choke" }, from);
                neighbour.unchokes_me = unchoke;
                // Choking discards pending requests, so stop waiting for them.
                if !unchoke {
                    self.asked.retain(|_, (node, _)| *node != from);
                }
                self.ask(from, cx);
            }
            Message::Request { torrent, piece }
                if torrent == own
                    && neighbour.unchoked.is_some()
                    && !self.uploads.contains(&(from, piece)) =>
            {
                ran!(cx, "queue", piece_number(piece));
                self.uploads.push_back((from, piece));
                if self.uploads.len() == 1 {
                    cx.set_timer(Timer::Uploaded, cx.config.upload);
                }
            }
            Message::Piece { torrent, piece, text, .. } if torrent == own => {
                self.on_piece(from, piece, text, cx);
            }
            Message::Describe => {
                ran!(cx, "on-describe");
                cx.send(from, Message::Described(cx.disk.torrent.clone()));
            }
            Message::Described(torrent) if torrent.id > own => {
                ran!(cx, "on-torrent");
                self.begin(torrent, cx);
                self.announce(cx);
            }
            _ => {}
        }
    }

    /// Requests the next missing piece from a neighbour, if that neighbour has unchoked this peer and has
    /// such a piece.
    fn ask(&mut self, from: NodeId, cx: &mut Context) {
        let is_waiting = self.asked.iter().any(|(_, (node, _))| *node == from);
        let is_allowed = self.neighbours.get(&from).is_some_and(|other| other.unchokes_me && !other.banned);
        if is_waiting || !is_allowed {
            return;
        }
        let is_wanted = |piece: &Piece| !cx.disk.pieces.contains(piece) && !self.asked.contains(piece);
        let wanted: Vec<Piece> = (0..cx.disk.torrent.count() as Piece).filter(is_wanted).collect();
        if let Some(piece) = selection::next(&wanted, from, &self.neighbours, cx) {
            ran!(cx, "request", piece_number(piece), from);
            self.asked.insert(piece, (from, cx.now));
            cx.send(from, Message::Request { torrent: cx.disk.torrent.id, piece });
        }
    }

    pub fn on_uploaded(&mut self, cx: &mut Context) {
        if let Some((to, piece)) = self.uploads.pop_front()
            && let Some(text) = cx.disk.pieces.get(&piece).cloned()
        {
            let text = if cx.has_byzantine_fault(&CORRUPT_DATA) {
                "☠".to_owned()
            } else {
                ran!(cx, "upload", piece_number(piece));
                text
            };
            self.sent += 1;
            self.neighbours.get_or_insert_default(to).uploaded += 1;
            if self.sent == 1 && cx.me != SEED {
                narrate!(cx, story::STARTS_UPLOADING, to);
            }
            cx.send(to, Message::Piece { torrent: cx.disk.torrent.id, piece, text, sent: self.sent });
        }
        if !self.uploads.is_empty() {
            cx.set_timer(Timer::Uploaded, cx.config.upload);
        }
    }

    /// Verifies a received piece, then stores and announces it.
    fn on_piece(&mut self, from: NodeId, piece: Piece, text: String, cx: &mut Context) {
        ran!(cx, "on-piece", piece_number(piece), from);
        self.asked.remove(&piece);
        if cx.disk.pieces.contains(&piece) {
            ran!(cx, "ask-next");
            return self.ask(from, cx);
        }
        if cx.config.check && !cx.disk.torrent.is_valid(piece, &text) {
            ran!(cx, "ban" => story::THROWS_AWAY, piece_number(piece), from);
            self.neighbours.get_or_insert_default(from).banned = true;
            return;
        }

        narrate!(cx, story::HAS_PIECE, piece_number(piece), from);
        cx.disk.pieces.insert(piece, text);
        let neighbour = self.neighbours.get_or_insert_default(from);
        neighbour.rate += 1;
        neighbour.downloaded += 1;
        ran!(cx, "store", neighbour.rate);
        ran!(cx, "have");
        self.send_have(&[piece], cx);
        if Peer::is_done(cx) {
            narrate!(cx, story::HAS_ALL);
        }
        ran!(cx, "ask-next");
        self.ask(from, cx);
    }

    /// Runs a choking round: chooses which peers to unchoke, and repeats unanswered requests.
    pub fn rechoke(&mut self, cx: &mut Context) {
        cx.set_timer(Timer::Rechoke, cx.config.period);
        self.interval.note(cx.config.period, WITHIN);
        self.round += 1;
        let own = own_pieces(cx);
        let is_interested = |other: &Neighbour| own.iter().any(|piece| !other.has.contains(piece));
        let chosen = choking::choose(&self.neighbours, is_interested, Peer::is_done(cx), self.round, cx);

        let all: Vec<NodeId> = self.neighbours.iter().map(|(node, _)| *node).collect();
        ran!(cx, "unchoke", choking::peers(&chosen));
        ran!(cx, "halve");
        for node in &all {
            let other = self.neighbours.get_or_insert_default(*node);
            let before = other.unchoked;
            let after = chosen.get(node).copied();
            other.unchoked = after;
            other.rate /= 2;
            // Resend the unchoke in every round, in case an earlier one was lost.
            if after.or(before).is_some() {
                cx.send(*node, Message::Choke { unchoke: after.is_some() });
            }
            if after != before {
                narrate_choice(*node, after, cx);
            }
        }

        // Finish the upload in progress. Otherwise, a piece that takes longer than a choking interval would
        // never arrive.
        let sending = self.uploads.front().copied();
        ran!(cx, "drop");
        self.uploads.retain(|upload| Some(*upload) == sending || chosen.contains(&upload.0));
        if cx.config.again {
            ran!(cx, "expire");
            let timeout = 2 * cx.config.period;
            self.asked.retain(|_, (_, since)| *since + timeout > cx.now);
            // A silent neighbour has probably left, so treat it as having choked this peer.
            for other in self.neighbours.values_mut().filter(|other| other.heard + timeout < cx.now) {
                other.unchokes_me = false;
            }
        }

        ran!(cx, "refresh");
        // Earlier announcements might have been lost.
        self.announce(cx);
        for node in all {
            self.ask(node, cx);
        }
    }
}

fn own_pieces(cx: &Context) -> Vec<Piece> {
    cx.disk.pieces.iter().map(|(piece, _)| *piece).collect()
}

fn narrate_choice(other: NodeId, unchoked: Option<Reason>, cx: &mut Context) {
    let sentence = match unchoked {
        Some(Reason::TitForTat) => &story::RECIPROCATES,
        Some(Reason::Optimistic) => &story::UNCHOKES_AT_RANDOM,
        Some(Reason::InTurn) => &story::UNCHOKES_IN_TURN,
        None => &story::CHOKES,
    };
    narrate!(cx, sentence, other);
}
