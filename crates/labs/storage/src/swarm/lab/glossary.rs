use netsplit_kit::glossary::{self, Word};

pub static GLOSSARY: &[Word] = &[
    ("seed", "A peer that has the whole file and uploads it to others."),
    ("choke", "To stop uploading to a peer for now. Only unchoked peers can request pieces."),
    (
        "rarest first",
        "Requesting the piece that the fewest peers have, because it's the one most easily lost.",
    ),
    (
        "unchoke",
        "To let a peer request pieces. A peer unchokes only a few others at a time, and regularly chooses \
         again.",
    ),
    (
        "tit-for-tat",
        "Unchoking the peers that have recently uploaded the most to you, so that uploading pays off.",
    ),
    (
        "tracker",
        "A server that tells a new peer the addresses of other peers in the swarm. It never handles the \
         file.",
    ),
    (
        "optimistic unchoke",
        "Unchoking a peer at random, however little it uploads. This is how a new peer, with nothing to \
         offer, gets its first pieces.",
    ),
    ("free rider", "A peer that downloads but never uploads."),
    glossary::HASH,
    glossary::BYZANTINE,
    (
        "peer",
        "A node that is both client and server: it downloads pieces from other peers and uploads pieces to \
         them.",
    ),
    (
        "piece",
        "One of the parts into which a file is cut. Each piece can be downloaded from a different peer and \
         checked on its own.",
    ),
    ("swarm", "All the peers that are downloading or uploading the same file."),
    ("torrent", "A small file that describes a download: its name, its size and the hash of each piece."),
];
