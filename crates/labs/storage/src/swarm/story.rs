netsplit_sim::story! {
    all STORY;
    SHARES "swarm.shares" "The {0} shares a new file, cut into pieces: {1} in all." => "another file" => "new torrent";
    HAS_PIECE "swarm.has-piece" "{0} gets piece {1} from {2} and announces it." => "piece";
    HAS_ALL "swarm.has-all" "{0} now has the whole file." => "has it all" => "complete";
    THROWS_AWAY "swarm.throws-away" "{0} discards piece {1} and bans {2}: the hash is wrong." => "thrown away" => "piece discarded";
    STARTS_UPLOADING "swarm.starts-uploading" "{0} uploads to {1}, so it's now a server too." => "peer uploads";
    RECIPROCATES "swarm.reciprocates" "{0} unchokes {1} in return for its recent uploads: tit-for-tat." => "tit-for-tat";
    UNCHOKES_AT_RANDOM "swarm.unchokes-at-random" "{0} picks {1} at random for an optimistic unchoke." => "optimistic unchoke";
    UNCHOKES_IN_TURN "swarm.unchokes-in-turn" "{0} serves the peers in turn, and now unchokes {1}.";
    CHOKES "swarm.chokes" "{0} chokes {1}, which can't download from it for now.";
    // Reported by the monitors, which can see all peers.
    IS_OUT "swarm.is-out" "Every piece is now available without the seed." => "all out" => "seed not needed";
    PIECE_GONE "swarm.piece-gone" "Part of the file is now unavailable: no running peer has piece {0}." => "piece gone" => "piece missing";
    ALL_HAVE "swarm.all-have" "At {0}, every running peer has the whole file." => "all have it" => "delivered to all";
}

// Property violations.
netsplit_sim::story! {
    CORRUPT_PIECE "swarm.rubbish-kept" "{0} has stored a corrupt piece: the hash of piece {1} doesn't match the torrent.";
    PIECE_LOST "swarm.piece-lost" "The last stored copy of piece {1} was on {0}'s disk, which has been wiped.";
    UNFINISHED "swarm.unfinished" "{0} still doesn't have the whole file.";
}
