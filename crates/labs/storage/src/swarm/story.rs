netsplit_sim::story! {
    all STORY;
    SHARES "swarm.shares" "The {0} shares a new file and cuts it into pieces, {1} in all. It replaces the old file, finished or not." => "another file" => "new torrent";
    HAS_PIECE "swarm.has-piece" "{0} gets piece {1} from {2} and announces it to the others." => "piece";
    HAS_ALL "swarm.has-all" "{0} now has the whole file." => "has it all" => "complete";
    THROWS_AWAY "swarm.throws-away" "Piece {1} from {2} has the wrong hash. {0} discards it and requests nothing more from {2}." => "thrown away" => "piece discarded";
    STARTS_UPLOADING "swarm.starts-uploading" "{0} passes a piece on to {1}, so it's now a server as well as a client." => "peer uploads";
    RECIPROCATES "swarm.reciprocates" "{1} has recently uploaded to {0}, so {0} unchokes it in return: tit-for-tat." => "tit-for-tat";
    UNCHOKES_AT_RANDOM "swarm.unchokes-at-random" "{0} picks {1} at random and lets it request pieces: an optimistic unchoke." => "optimistic unchoke";
    UNCHOKES_IN_TURN "swarm.unchokes-in-turn" "{0} serves the peers in turn, and now unchokes {1}.";
    CHOKES "swarm.chokes" "{0} chokes {1}, which can't download from it for now.";
    // Reported by the monitors, which can see all peers.
    IS_OUT "swarm.is-out" "Every piece is now held by at least one peer besides the seed." => "all out" => "seed not needed";
    PIECE_GONE "swarm.piece-gone" "Part of the file is now unavailable: no running peer has piece {0}." => "piece gone" => "piece missing";
    ALL_HAVE "swarm.all-have" "At {0}, every running peer has the whole file." => "all have it" => "delivered to all";
}

// Property violations.
netsplit_sim::story! {
    CORRUPT_PIECE "swarm.rubbish-kept" "{0} has stored a corrupt piece: the hash of piece {1} doesn't match the torrent.";
    PIECE_LOST "swarm.piece-lost" "The last stored copy of piece {1} was on {0}'s disk, which has been wiped.";
    UNFINISHED "swarm.unfinished" "{0} still doesn't have the whole file.";
}
