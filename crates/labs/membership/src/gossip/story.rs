//! The sentences that narrate the spread of an update.

netsplit_sim::story! {
    all STORY;
    STARTS "gossip.starts" "{0} makes update #{2}, with timestamp {1}, and starts spreading it." => "update started" => "update made";
    HEARS "gossip.hears" "{0} hears the rumour of update #{2} from {1}.";
    FINDS "gossip.finds" "{0} compares databases with {1} and gets update #{2}.";
    AGAIN "gossip.again"
        "{0} had lost interest in the rumour, but hears it again from {1} and goes back to spreading it.";
    LOSES_INTEREST "gossip.loses-interest"
        "{0} loses interest in update #{1} after telling nodes that already knew.";
    SAID_ENOUGH "gossip.said-enough"
        "{0} loses interest in update #{1}. It gets no feedback, so it can't tell whether its partners \
         already knew it.";
    ALL_KNOW "gossip.all-know" "Update #{2} has reached all {0} running nodes in {1} cycles." => "everybody knows" => "all nodes know";
    DIES_OUT "gossip.dies-out" "The rumour of update #{4} dies out, missing {1} of {2} running nodes." => "rumour died out";
    ENDS "gossip.ends" "The rumour of update #{1} dies out after reaching every running node." => "rumour died out";
    DELETES "gossip.deletes" "{0} deletes the item and starts spreading a death certificate." => "item deleted";
    ERASES "gossip.erases" "{0} erases its copy and keeps no record of the deletion." => "copy erased";
    NOTHING_TO_ERASE "gossip.nothing-to-erase" "{0} has no copy of the item to erase.";
    GETS_CERTIFICATE "gossip.gets-certificate" "{0} gets a death certificate from {1}, so it knows that the item has been deleted.";
    ALL_DELETED "gossip.all-deleted" "The death certificate has reached all {0} running nodes in {1} cycles." => "deletion known to all";
    DISCARDS "gossip.discards"
        "{0} discards the death certificate, because the retention time has \
         expired." => "certificate discarded";
    RESURRECTED "gossip.resurrected" "{0} had deleted the item, but now accepts an old copy of it: the item is resurrected." => "item resurrected";
    OLDER "gossip.older" "{0} replaces {1}'s update (timestamp {2}) with an older one (timestamp {3})." => "newer update lost" => "older update wins";
    TAKES_UP "gossip.takes-up" "{0} had lost interest in the rumour, but has started spreading it again.";
    UPDATE_LOST "gossip.update-lost" "{0} made the newest update (timestamp {1}), but no node stores it any more.";
    DELETION_LOST "gossip.deletion-lost" "{0} deleted the item (timestamp {1}), but no node stores that death certificate any more, and an old copy remains.";
    STILL_MISSING "gossip.still-missing" "The newest update is still missing at {0} of {1} running nodes.";
    STILL_SPREADING "gossip.still-spreading" "The rumour is still being spread by {0} of {1} running nodes.";
    EARLIER_WINS "gossip.earlier-wins" "{0} discards {1}'s change and keeps {2}'s, which was made earlier but has the later timestamp.";
    WRONG_CLOCK "gossip.wrong-clock" "{0} changed the item while its clock was wrong, but the protocol assumes that timestamps show the true order of changes.";
    OUTDATED "gossip.outdated" "{0} stores an update that is already outdated: another update has a later timestamp.";
}
