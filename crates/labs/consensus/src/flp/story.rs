//! Story lines that narrate the processes' proposals and decisions, and the valence of the configuration.

netsplit_sim::story! {
    all STORY;
    FINDS_MAJORITY "flp.finds-majority" "{0} has reports of {1} from a majority, so it proposes {1}.";
    DECIDES "flp.decides" "{0} decides {1} in round {2}." => "decided";
    TAKES "flp.takes" "{0} adopts {1}, but has too few proposals to decide.";
    THROWS "flp.throws" "{0} received no proposal to adopt, so it flips a coin: {1}." => "coin thrown" => "coin flip";
    GIVES_WAY "flp.gives-way" "Without a proposal, {0} takes another process's value, {2}." => "round for nothing" => "fruitless round";
    ONLY_ONE "flp.only-one" "The configuration is now {0}-valent: only {0} can win." => "outcome certain" => "univalent";
    STARTS_BIVALENT "flp.starts-bivalent" "The initial configuration is bivalent: both 0 and 1 can be decided.";
    STARTS_UNIVALENT "flp.starts-univalent" "The initial configuration is already {0}-valent: only {0} can be decided." => "outcome certain" => "univalent";
    STILL_BIVALENT "flp.still-bivalent" "After round {0}, the configuration is still bivalent." => "still bivalent";
    WAITS "flp.waits" "{0} has {1} of {2} required votes and can't tell a crash from a delay." => "votes missing";
    LEFT_BEHIND "flp.left-behind" "The others can't tell whether {0} has crashed, and carry on without it." => "process left behind";
    STARTS_AGAIN "flp.starts-again" "{0} enters a new instance of consensus, which starts from the initial values." => "new instance";
    TWO_VALUES "flp.two-values" "{0} decides {1}, but {2} decides {3}.";
    UNHEARD_OF "flp.unheard-of" "{0} decides {1}, although no process started with it.";
    DECIDES_AGAIN "flp.decides-again" "{0} decides {1}, although it had decided {2} before it lost its disk.";
    LOST "flp.lost" "The decision for {0} has been lost: no process remembers deciding or proposing that value.";
    UNDECIDED "flp.undecided" "{0} still hasn't decided.";
}
