//! The sentences that narrate edits and merges.

netsplit_sim::story! {
    all STORY;
    TYPES "crdt.types" "The {0} inserts “{1}”." => "typed";
    DELETES "crdt.deletes" "The {0} deletes “{1}”.";
    COUNTS "crdt.counts" "The {0} updates its counter: {1}.";
    CALLS "crdt.calls" "The {0} names the note “{1}”.";
    PUTS "crdt.puts" "The {0} adds “{1}” to the list.";
    TAKES_OFF "crdt.takes-off" "The {0} removes “{1}” from the list.";
    NOTHING "crdt.nothing" "There's nothing to change on the {0}.";
    UNDOES "crdt.undoes" "The {0} undoes only its own last text change: {1}." => "undone";
    REDOES "crdt.redoes" "The {0} redoes what it had undone: {1}." => "redone";
    RECEIVES "crdt.receives" "The {0} applies {1} from the {2}." => "copied" => "replicated";
    MEANWHILE "crdt.meanwhile" "The {0} merges the {2}'s concurrent change: {1}." => "merged";
    BOTH_DELETED "crdt.both-deleted" "The {1} also deleted “{2}”, which was already gone on the {0}." => "deleted twice";
    LEFT_OVER "crdt.left-over" "The {0} keeps new text that the {1} hadn't seen when deleting “{2}”." => "left over";
    TWO_TITLES "crdt.two-titles" "The {0}'s register keeps “{3}”, so the concurrent title “{4}” is lost." => "title lost";
    STAYS "crdt.stays" "The {0} keeps “{1}”: the {2} removed it without seeing the latest addition." => "stays on the list" => "addition wins";
    HOLDS_BACK "crdt.holds-back" "The {0} holds back {1} until the changes it depends on arrive." => "held back";
    KNOWS "crdt.knows" "The {0} already has {1} and ignores the copy from the {2}." => "ignored";
    TWICE "crdt.twice" "The {0} applies {1} from the {2} a second time." => "done twice" => "applied twice";
    NO_NEWS "crdt.no-news" "The {1}'s state contains nothing new for the {0}.";
    TAKES_OVER "crdt.takes-over" "The {0} adopts the {1}'s newer state." => "copied" => "replicated";
    MERGES "crdt.merges" "The {0} merges the {1}'s state: each had changes the other lacked." => "merged";
    FULL "crdt.full" "The {0} rejects {1}: that would take its guest count over the limit of {2}." => "guest rejected";
    TOO_FEW "crdt.too-few" "The {0} rejects {1}: that would take its guest count below zero.";
    SHARE_USED "crdt.share-used" "The {0} rejects {1}, which would exceed its own share: {2} of {3} seats." => "guest rejected";
}

// Explanations of violated properties.
netsplit_sim::story! {
    DIFFER "crdt.differ" "The {0} and the {1} have received the same changes, but their notes differ.";
    OVERBOOKED "crdt.overbooked" "The {0} now counts {1} guests, but the limit is {2}. Every guest was accepted by a device that still saw a free seat.";
    MISCOUNTS "crdt.miscounts" "The {0}'s counter shows {1}, but the increments and decrements that have reached it add up to {2}.";
    OLD_TITLE_WINS "crdt.old-title-wins" "The {0} saved {1} after {2}, but the {3} keeps the older title and discards the newer one.";
    LOST "crdt.lost" "The {0} had saved the change {1}, but no device has it any more.";
}
