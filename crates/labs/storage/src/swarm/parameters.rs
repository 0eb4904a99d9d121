use super::SEED;
use netsplit_sim::{NodeId, Unit};
use netsplit_text::t;

netsplit_sim::choices! {
    pub enum PieceOrder {
        /// Prefers the piece that the fewest peers have.
        RarestFirst "rarest first",
        Random "random",
        InOrder "in order",
    }
}

netsplit_sim::config! {
    pub struct Config {
        peers: u64 = 5, 1..=30, Unit::Count, restart, "Peers",
            "Number of peers that want the file, not counting the seed.";
        pieces: u64 = 9, 1..=100, Unit::Count, restart, "Pieces",
            "Number of pieces in the file. If the text has fewer characters than that, it is repeated.";
        upload: u64 = 150_000, 1_000..=10_000_000, Unit::Ms, live, "Time per piece",
            "How long a peer takes to upload a piece. It uploads one at a time.";
        slots: u64 = 2, 1..=10, Unit::Count, live, "Upload slots",
            "The most peers that one peer unchokes, and so uploads to, at a time. Tit-for-tat needs at \
             least two slots, because one is kept for the optimistic unchoke. BitTorrent: 4.";
        period: u64 = 600_000, 50_000..=60_000_000, Unit::Ms, live, "Choking interval",
            "How often a peer chooses again which peers to unchoke. BitTorrent: every 10 s.";
        order: PieceOrder = PieceOrder::RarestFirst, live, "Piece selection",
            "Which piece a peer requests next. With rarest first, fewer pieces are lost when peers leave.";
        together: bool = true, live, "Peers upload, too",
            "Peers upload the pieces that they have. With this off, every peer gets the whole file from the \
             seed, as from a web server.";
        tit_for_tat: bool = true, live, "Tit-for-tat",
            "A peer unchokes the peers that upload the most to it, and at least one more at random. With \
             this off, it unchokes them all in turn, free riders included.";
        riders: u64 = 0, 0..=30, Unit::Count, restart, "Free riders",
            "Number of peers that download without uploading.";
        check: bool = true, rule, "Check the hashes",
            "A peer checks each piece against its hash in the torrent. With this rule off, it keeps corrupt \
             pieces and passes them on.";
        again: bool = true, rule, "Repeat requests",
            "If a piece doesn't arrive, the peer requests it again. With this rule off, one lost message can \
             make the peer wait for ever.";
    }
    pub mod param;
}

impl Config {
    /// Returns whether `node` is a free rider. The last `riders` peers are free riders.
    pub fn is_free_rider(&self, node: NodeId) -> bool {
        node != SEED && u64::from(node.0) + self.riders > self.peers
    }

    pub fn warnings(&self) -> Vec<String> {
        let none = (self.riders >= self.peers && self.together)
            .then(|| t!("If all peers are free riders, only the seed uploads.").to_owned());
        none.into_iter().collect()
    }
}
