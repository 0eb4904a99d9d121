//! What the nodes do when a rule is switched off. A rule's own explanation says what goes wrong without it, which
//! would give the answer away.

use netsplit_text::msg;

/// Returns the behaviour of a lab's nodes without a rule, marked for translation.
pub fn behaviour(lab: &str, rule: &str) -> Option<&'static str> {
    let mut rules = BEHAVIOURS.iter().filter(|(labs, _)| labs.contains(&lab)).flat_map(|(_, rules)| *rules);
    rules.find(|(key, _)| *key == rule).map(|(_, behaviour)| *behaviour)
}

/// Each rule's key, with the behaviour without it.
type Rules = &'static [(&'static str, &'static str)];

macro_rules! behaviours {
    ($($($lab:literal)|+ { $($rule:literal: $behaviour:expr;)+ })+) => {
        static BEHAVIOURS: &[(&[&str], Rules)] = &[$((&[$($lab),+], &[$(($rule, $behaviour)),+])),+];
    };
}

behaviours! {
    "raft" {
        "vote_once": msg!(
            "A server grants its vote even if it has already voted for another candidate in the same term. \
             It still checks that the candidate's log is at least as up to date as its own."
        );
        "vote_log_check": msg!(
            "A server grants its vote without comparing the candidate's log with its own. It still votes at \
             most once per term."
        );
        "commit_own_term": msg!(
            "A leader commits an entry as soon as a majority has stored it, even if the entry is from an \
             earlier term."
        );
        "persist": msg!(
            "A server restarts with currentTerm set to 0 and votedFor empty. It still keeps its log on disk."
        );
        "append_check": msg!(
            "A follower accepts AppendEntries without checking that its log has an entry at prevLogIndex \
             with the term prevLogTerm. It still rejects requests from earlier terms."
        );
        "truncate_conflicts": msg!(
            "If a follower already has an entry from a different term at the index of a new entry, it keeps \
             its own entry and skips the leader's. It still appends the entries beyond the end of its log \
             and reports success."
        );
        "change_in_own_term": msg!(
            "A leader appends a new configuration even if it hasn't yet committed an entry from its own \
             term. It still waits until the latest configuration in its own log is committed."
        );
        "joint_consensus": msg!(
            "To add or remove several members, the leader appends the new configuration directly, without a \
             joint configuration in between. Each server uses the latest configuration in its own log."
        );
        "lease_drift": msg!(
            "When reads use leases, the leader's lease lasts for the full minimum election timeout, measured \
             on the leader's own clock. The leader subtracts no margin for clock drift."
        );
    }
    "paxos" {
        "majority": msg!(
            "Proposers and learners treat half of the acceptors, rounded down but at least one, as a quorum. \
             This applies to both promises and acceptances."
        );
        "adopt": msg!(
            "In phase 2, a proposer always proposes its own value, even if the promises report accepted \
             proposals."
        );
        "promise": msg!(
            "An acceptor accepts every proposal, even if it has promised a higher number. It still refuses \
             prepare requests with a lower number than its promise."
        );
        "own_numbers": msg!(
            "A proposer adds 1 to the highest proposal number that it knows, instead of drawing from its own \
             set of numbers. An acceptor refuses only numbers that are strictly lower than its promise."
        );
        "stable": msg!(
            "An acceptor keeps its promise and its accepted proposal only in memory, and it restarts without \
             either. As usual, a proposer's own value can differ from one round to the next."
        );
        "one_proposal": msg!(
            "A learner counts every acceptor that has accepted any proposal, whatever its number or value. \
             When that count reaches a majority, it learns the value in the message that has just arrived."
        );
        "query": msg!(
            "A learner only listens to the acceptors' messages. When it times out, it keeps waiting instead \
             of asking a proposer for a new proposal."
        );
    }
    "multi-paxos" {
        "adopt": msg!(
            "A new leader ignores the accepted commands that the promises report, and proposes no-ops or new \
             requests for those slots. It still keeps every command that it knows to be chosen."
        );
        "promise": msg!(
            "A server accepts a proposal even if it has promised a higher number. It still refuses prepare \
             requests with a lower number than its promise."
        );
        "stable": msg!(
            "A server restarts without its promise and without the proposals that it has accepted. It keeps \
             only the commands that it knows to be chosen."
        );
        "in_order": msg!(
            "A server executes a command as soon as it learns that the command is chosen, even if it doesn't \
             yet know the commands of earlier slots."
        );
        "once": msg!(
            "A server executes the request in each slot without checking whether it has already executed the \
             same client request in an earlier slot."
        );
        "staged": msg!(
            "A reconfiguration takes effect in the very next slot instead of α slots later. A leader can \
             still propose commands up to α slots beyond the end of its gap-free log."
        );
    }
    "zab" {
        "newest": msg!(
            "Servers elect a leader by server ID alone, without comparing epochs or zxids. The new leader \
             starts its epoch from its own history and ignores its followers' histories."
        );
        "synchronize": msg!(
            "A new leader sends its history to its followers, but doesn't wait for a majority to acknowledge \
             it. It immediately treats that history as committed and accepts writes."
        );
        "quorum": msg!(
            "The leader commits a new transaction as soon as it's in the leader's own history, without \
             waiting for any follower to accept it."
        );
        "persist": msg!(
            "A server restarts with both its accepted epoch and its current epoch set to 0. It still keeps \
             its history on disk."
        );
        "session_zxid": msg!(
            "A server answers a read immediately from its own state, even if the client has already seen a \
             later zxid than the server has delivered."
        );
        "confirm_sync": msg!(
            "A server that considers itself the leader answers a sync as soon as it has committed the \
             transactions already in its history. It doesn't commit a no-op with a majority first."
        );
    }
    "pbft" {
        "commit_phase": msg!(
            "Replicas send no COMMITs. A replica executes a request as soon as the request is prepared at \
             that replica and all earlier sequence numbers have been executed."
        );
        "quorums": msg!(
            "Wherever a replica normally needs matching messages from 2f + 1 replicas, it settles for f + 1. \
             This applies to preparing, committing, checkpoints and view changes."
        );
        "new_primary": msg!(
            "Replicas run no view-change timer. However long a request takes, a backup keeps waiting for the \
             current primary instead of starting a view change."
        );
        "proofs": msg!(
            "A replica accepts a VIEW-CHANGE without checking its certificates. It also accepts any NEW-VIEW \
             from the primary of the new view without checking that the contents follow from 2f + 1 \
             VIEW-CHANGEs."
        );
        "one_pre_prepare": msg!(
            "If the primary sends a second PRE-PREPARE with the same view and sequence number but a \
             different request, a backup replaces the first one and sends a PREPARE for the second one too."
        );
        "equal_replies": msg!(
            "A client accepts the result in the first reply from any replica, instead of waiting for f + 1 \
             matching replies."
        );
    }
    "generals" {
        "compare": msg!(
            "A lieutenant obeys the order that it received directly from the commander, and ignores what the \
             other lieutenants report. If no order has arrived, it retreats."
        );
        "signatures": msg!(
            "With signed messages, a traitor can forge signatures and change an order when relaying it. \
             Loyal lieutenants treat the changed order as validly signed."
        );
    }
    "flp" {
        "majority": msg!(
            "A process proposes a value if more than half of the N − t reports that it has received carry \
             that value. It doesn't require more than half of all N processes."
        );
        "certain": msg!(
            "A process decides a value if even one of the N − t messages that it collects in phase 2 \
             proposes that value. It doesn't require t + 1 proposals."
        );
        "adopt": msg!(
            "A process that receives too few proposals to decide acts as if it had received none. For the \
             next round, it flips a coin or, with the coin off, takes the value that another process \
             reported."
        );
    }
    "proof-of-work" {
        "longest": msg!(
            "A node moves only to a block that directly extends its current tip. It never switches to \
             another branch, even if that branch has more work behind it."
        );
        "work": msg!(
            "A node accepts a block without checking that its hash is below the target or that the target is \
             correct. It still checks the block's payments and timestamp."
        );
        "check": msg!(
            "A node accepts a block without checking that each payment is signed by the coin's owner and \
             spends an unspent coin. It still checks the block's proof of work and timestamp."
        );
        "timestamps": msg!(
            "A node accepts a block with any timestamp, however far in the past or future. It still \
             calculates the difficulty from the blocks' timestamps."
        );
    }
    "proof-of-stake" {
        "two_thirds": msg!(
            "A validator counts a link between two checkpoints as a supermajority link as soon as more than \
             half of the stake has voted for that link. It doesn't require two thirds."
        );
        "direct": msg!(
            "A validator finalizes a checkpoint as soon as that checkpoint is justified. It doesn't wait for \
             a supermajority link from the checkpoint to its direct child."
        );
        "once": msg!(
            "An honest validator votes for the latest checkpoint on its current chain, even if it has \
             already voted for a checkpoint at the same or a greater height. It still never uses a lower \
             source than in its previous vote."
        );
    }
    "acid" {
        "undo": msg!(
            "After a crash, the database redoes the changes in its log, but skips the undo pass for \
             transactions that hadn't ended."
        );
        "write_ahead": msg!(
            "The database writes changed rows to disk, including uncommitted ones, without first forcing \
             their log records to disk. It still forces the log at commit."
        );
        "constraint": msg!(
            "The database commits a transaction without checking the constraints on balances or on the \
             number of doctors on call."
        );
        "two_phase": msg!(
            "A transaction still takes its locks, but it releases each one, shared or exclusive, at the end \
             of the statement instead of at the end of the transaction."
        );
        "first_committer": msg!(
            "With snapshot isolation, the database lets a transaction commit even if another transaction has \
             changed the same row and committed since the snapshot was taken. A read FOR UPDATE doesn't \
             check for such a change either."
        );
        "deadlocks": msg!(
            "The database doesn't look for cycles among the transactions that are waiting for locks, and it \
             rolls none of them back to break a cycle. A waiting transaction keeps the locks that it holds."
        );
        "force_log": msg!(
            "The database acknowledges a commit while the commit record is still only in memory. The log \
             reaches the disk later, before the changed rows are written."
        );
        "redo": msg!(
            "After a crash, the database starts from the rows on disk and doesn't reapply any changes from \
             the log. It still rolls back the transactions that hadn't ended."
        );
    }
    "two-phase-commit" | "three-phase-commit" {
        "force_vote": msg!(
            "A bank sends its Yes vote without first forcing the vote's log record to disk. If it restarts \
             without that record, it acts as if it had never voted."
        );
        "force_decision": msg!(
            "The coordinator and the banks act on a decision and announce it without first forcing its log \
             record to disk. After a restart, they go only by the records that reached the disk."
        );
        "all_yes": msg!(
            "When the vote timeout expires, the coordinator counts every missing vote as Yes. It still \
             aborts if it receives a No before then."
        );
        "hold_locks": msg!(
            "A bank releases the lock on its account as soon as it has voted Yes. On commit, it writes the \
             new balance that it calculated when it voted."
        );
        "wait_in_doubt": msg!(
            "A bank that has voted Yes aborts on its own when its decision timeout expires, instead of \
             starting the termination protocol."
        );
    }
    "two-phase-commit" {
        "decide_once": msg!(
            "If a bank has already decided and then receives the opposite decision, it obeys the new decision \
             and adjusts its balance to match."
        );
    }
    "three-phase-commit" {
        "precommit": msg!(
            "Once every vote is Yes, the coordinator commits and sends COMMIT without a PRE-COMMIT round. \
             Banks that time out still elect a new coordinator and follow the termination rules of \
             three-phase commit."
        );
        "elect": msg!(
            "A bank that times out while waiting for the coordinator doesn't start an election. It keeps \
             asking the coordinator and the other banks whether they know the decision."
        );
        "recovered_silent": msg!(
            "A bank that crashed while in doubt takes part in the termination protocol after its restart, as \
             if it had been up all along. It reports the state in its log and can become the new \
             coordinator."
        );
    }
    "saga" {
        "outbox": msg!(
            "A service saves its changes on disk, but keeps its outgoing messages only in memory. After a \
             restart, it doesn't resend the messages that were still unanswered."
        );
        "once": msg!(
            "A service treats a repeated request for a step that it has already completed as a new request, \
             and executes the step."
        );
        "remember": msg!(
            "With orchestration, if a service is told to compensate a step that it hasn't executed, it sends \
             a confirmation but records nothing. If a request for a step arrives after its cancellation or \
             compensation, the service executes the step."
        );
        "reverse": msg!(
            "With orchestration, the orchestrator compensates the steps of an aborted saga one at a time in \
             their original order, starting with the first step."
        );
        "earned": msg!(
            "The shop buys new lamps with any money in its account, including payments for orders whose \
             sagas haven't ended yet."
        );
        "pivot_last": msg!("A saga reserves the lamp, then ships it, and takes the payment last.");
    }
    "optimistic" {
        "write_check": msg!(
            "A prewrite succeeds even if another transaction has committed a write to the row since this \
             transaction started. It still fails if another transaction holds the row's lock."
        );
        "validate": msg!(
            "A client commits without checking whether the rows that it has only read have since been \
             changed or locked. It still checks the rows that it writes for conflicts."
        );
        "respect_locks": msg!(
            "A read ignores any lock on the row. It immediately returns the newest version that the row has \
             recorded as committed before the reader's start timestamp."
        );
        "ask_primary": msg!(
            "A client that finds an expired lock removes the lock and discards the prewritten value in that \
             row. It doesn't check the primary row to see whether the lock's transaction has committed."
        );
        "clean_up": msg!(
            "A reader that finds another transaction's lock backs off and tries again, even if the lock has \
             expired. It never removes the lock itself."
        );
    }
    "spanner" {
        "commit_wait": msg!(
            "The coordinator picks the commit timestamp as usual, but then announces the commit and releases \
             the locks immediately. It doesn't wait until TrueTime shows that the timestamp has passed."
        );
        "uncertainty": msg!(
            "TrueTime returns the node's own clock reading as an interval of width 0, although the clocks \
             are as inaccurate as before. Nodes use that interval for timestamps and for the commit wait."
        );
        "safe_time": msg!(
            "A shard answers a snapshot read immediately from its committed versions. It doesn't wait for \
             transactions that are prepared or in commit wait, even if their timestamps are at or before the \
             read's timestamp."
        );
        "wound_wait": msg!(
            "A transaction that needs a lock always waits for the holder to release it, even if the holder \
             is younger. It never wounds (aborts) the holder."
        );
    }
    "broadcast" {
        "relay": msg!(
            "A node doesn't pass on the messages that it receives. Only the original sender sends a \
             message to the other members."
        );
        "vector": msg!(
            "In causal broadcast, a member waits only for earlier messages from the same sender before it \
             delivers a message. It ignores the other entries of the vector timestamp."
        );
        "sequence": msg!(
            "In FIFO and causal broadcast, a member delivers a message without waiting for earlier messages \
             from the same sender. In causal broadcast, it still waits for the other members' messages that \
             the vector timestamp refers to."
        );
        "wait": msg!(
            "In total order broadcast, a member delivers each message as soon as it has the message, without \
             waiting for a sequence number or an agreed priority."
        );
        "discard": msg!(
            "When a member receives a duplicate of a message that it has already delivered, it delivers the \
             duplicate instead of discarding it. It still relays only the first copy."
        );
        "resend": msg!(
            "A node sends each message over a link only once, and doesn't resend it if no acknowledgement \
             arrives."
        );
    }
    "clock-sync" {
        "halfway": msg!(
            "When a reply arrives, a computer treats the timestamp in the reply as the current time. It adds \
             nothing for the time that the reply spent in transit."
        );
        "origin": msg!(
            "A computer treats every reply as the reply to its latest request. It uses the time at which it \
             sent that request as T1, instead of the timestamp echoed in the reply."
        );
        "slew": msg!(
            "When a computer finds that its clock is ahead, it applies the whole correction in one step \
             instead of slowing the clock down."
        );
        "majority": msg!(
            "A computer that compares several clocks uses the average of all the readings that it has. It \
             doesn't leave out clocks that disagree with the majority."
        );
        "monotonic": msg!(
            "A job uses the wall clock instead of the monotonic clock to check whether its lease has \
             expired. Clock synchronisation adjusts the wall clock."
        );
    }
    "clocks" {
        "tick": msg!(
            "A process doesn't increment its Lamport clock or its own vector entry at its events. On \
             receipt, it still sets its Lamport clock C to max(C, Tm + 1) and merges the vectors, and its \
             hybrid clock works as usual."
        );
        "take_max": msg!(
            "When a process receives a message, it adds 1 to its Lamport clock and ignores the message's \
             Lamport timestamp. Its vector and hybrid clocks work as usual."
        );
        "merge": msg!(
            "When a process receives a message, it increments its own entry of its vector clock and ignores \
             the message's vector. Its Lamport and hybrid clocks work as usual."
        );
        "persist": msg!(
            "A process keeps its Lamport, vector and hybrid clocks only in memory. After a crash, it \
             restarts with all of them set to 0."
        );
        "siblings": msg!(
            "When a process has concurrent versions of the cart, it keeps only the version with the latest \
             physical timestamp."
        );
        "hybrid_max": msg!(
            "When a process receives a message, it advances its hybrid clock as for a local event and \
             ignores the message's hybrid timestamp. Its Lamport and vector clocks work as usual."
        );
    }
    "snapshots" {
        "channels": msg!(
            "A bank records its balance and sends markers as usual, but it records every incoming channel as \
             empty, whatever arrives before that channel's marker."
        );
        "markers_first": msg!(
            "A bank sends its markers 30 ms after it records its balance. In the meantime, it can continue \
             to send payments."
        );
        "fifo": msg!(
            "The channels carry payments and markers as independent datagrams, which can arrive in any order \
             and can be lost or duplicated. The banks follow the marker rules as usual."
        );
        "pass_on": msg!(
            "A bank that receives its first marker records its balance and starts recording its other \
             channels, but sends no markers of its own. Only a bank that initiates the snapshot sends \
             markers."
        );
    }
    "coordination" {
        "ephemeral": msg!(
            "Clients create their lock znodes as persistent znodes. ZooKeeper doesn't delete them when their \
             owner's session ends."
        );
        "predecessor": msg!(
            "With the queued lock, a waiting client watches the znode with the lowest number instead of the \
             one directly before its own. When it's notified, it still lists the children again."
        );
        "recheck": msg!(
            "With the queued lock, a waiting client takes the lock as soon as it's notified that the znode \
             before its own has been deleted. It doesn't list the children again."
        );
        "notify_first": msg!(
            "ZooKeeper holds watch notifications back for up to 100 ms. In the meantime, it continues to \
             answer reads with the latest data."
        );
    }
    "detectors" {
        "trust": msg!(
            "With heartbeats, a member that suspects another member doesn't withdraw the suspicion when a \
             heartbeat from that member arrives."
        );
        "refute": msg!(
            "In SWIM, a member ignores the news that it's suspected or has been declared dead. It doesn't \
             raise its incarnation number or announce that it's alive, but it still answers pings."
        );
        "turns": msg!(
            "In SWIM, a member picks each ping target at random from all the other members, independently of \
             its earlier picks, instead of going through a shuffled list."
        );
    }
    "elections" {
        "full_wait": msg!(
            "In the Bully algorithm, a candidate waits for only half of the timeout. That half is the time \
             allowed for a message to travel one way. If no OK has arrived by then, the candidate declares \
             itself the leader."
        );
        "retry": msg!(
            "In the Bully algorithm, a process that has received an OK waits for the winner's announcement \
             without a timeout, instead of starting a new election after a while."
        );
        "discard": msg!(
            "In a ring election, when a process receives a number that is lower than its own, it forwards \
             the number unchanged instead of discarding or replacing it. A process still declares itself the \
             leader when its own number comes back."
        );
    }
    "gossip" {
        "newest_wins": msg!(
            "When a node receives an update that differs from the one that it holds, it adopts the incoming \
             update without comparing the two timestamps."
        );
        "removed_is_final": msg!(
            "In rumour mongering, a node that has lost interest in a rumour starts spreading it again \
             whenever it hears that rumour from another node."
        );
        "choose_all": msg!(
            "When a node picks a partner at random, it never picks the node with the highest number. That \
             node still picks partners of its own."
        );
        "certificates": msg!(
            "A node that deletes the item erases its own copy and keeps no record of the deletion. It then \
             gossips like a node that has never had the item."
        );
    }
    "mutual-exclusion" {
        "tie_break": msg!(
            "A process gives one request priority over another only if its timestamp is strictly lower. If \
             the timestamps are equal, a waiting process in Lamport's algorithm considers itself first, a \
             waiting process in Ricart–Agrawala replies immediately, and a voter in Maekawa's algorithm \
             doesn't ask for its vote back."
        );
        "clocks": msg!(
            "When a process receives a message, it adds 1 to its Lamport clock instead of advancing the \
             clock past the message's timestamp. Requests are still ordered by their timestamps."
        );
        "fifo": msg!(
            "The channels carry messages as independent datagrams, which can arrive in any order and can be \
             lost or duplicated. The processes run their algorithm unchanged."
        );
        "relinquish": msg!(
            "In Maekawa's algorithm, a voter that has given its vote queues every further request until the \
             holder releases the vote. It never asks for the vote back, even for a request with an earlier \
             timestamp."
        );
    }
    "partitions" {
        "ask_first": msg!(
            "With a consistent (CP) strategy, a server doesn't query the others before a write: it gives the \
             new value a timestamp one higher than that of its own copy. It still waits until a quorum has \
             stored the value."
        );
        "write_back": msg!(
            "With a consistent (CP) strategy, a server queries a quorum for a read and immediately returns \
             the newest value that it finds. It doesn't write that value back to any replica first."
        );
        "repair": msg!(
            "Servers don't send each other their data in the background (anti-entropy). They exchange values \
             only while they handle a client's request."
        );
    }
    "isr" {
        "truncate_by_epoch": msg!(
            "When a broker starts following a leader, it truncates its log to its own high watermark and \
             fetches from there. It doesn't ask the leader where their logs diverge."
        );
        "fencing": msg!(
            "The controller accepts a change to the ISR without checking the request's epochs or whether its \
             sender is the current leader. A leader serves fetch requests whatever leader epoch they carry."
        );
        "clean_election": msg!(
            "If none of the in-sync or otherwise eligible replicas is available, the controller elects any \
             running broker, whose log the others then follow. An operator can also make a broker outside \
             the ISR the leader."
        );
        "wait_for_isr": msg!(
            "The leader advances the high watermark to the end of its own log, without waiting for the \
             in-sync followers to fetch the records. It acknowledges records up to that point, even with \
             acks=all."
        );
        "eligible_leaders": msg!(
            "The leader advances the high watermark even while the ISR is smaller than min.insync.replicas, \
             though it still refuses new records with acks=all. The controller tracks no eligible replicas \
             outside the ISR: it keeps the last member in the ISR and elects that broker when it returns, \
             even after a crash."
        );
    }
    "consistency" {
        "reads_in_turn": msg!(
            "In linearizable mode, a server answers a read immediately from its own copy instead of sending \
             it to the sequencer. The sequencer still orders all writes."
        );
        "wait_for_turn": msg!(
            "In linearizable and sequential mode, a server acknowledges a write as soon as it arrives and \
             only then passes it to the sequencer. It still applies the write only when its turn comes."
        );
        "in_order": msg!(
            "In linearizable and sequential mode, a server applies each update from the sequencer as soon as \
             it arrives, even if updates with lower numbers are still missing."
        );
        "causes_first": msg!(
            "In causal mode, a server applies another server's write as soon as it arrives. It doesn't wait \
             for the writes that the other server had applied before."
        );
        "latest_stays": msg!(
            "In causal and eventual mode, every write that a server applies replaces the stored value of its \
             key. The server doesn't compare the write's timestamp with that of the stored value."
        );
        "repair": msg!(
            "A server sends each new update to the other servers once. Servers never ask each other for \
             updates that they have missed."
        );
        "sticky": msg!(
            "A client sends each new request to a server that is picked at random, instead of always using \
             the same one. A retry still goes to the same server as the first attempt."
        );
    }
    "quorum" {
        "siblings": msg!(
            "When a node has several versions of a key, it keeps only the one with the latest timestamp, \
             even if they are concurrent. The timestamp comes from the clock of the node that coordinated \
             the write."
        );
        "handoff": msg!(
            "With a sloppy quorum, a node that stands in for a replica still stores and acknowledges the \
             write. But it keeps the hint and never hands the write over to that replica."
        );
        "anti_entropy": msg!(
            "Replicas run no background process to compare their Merkle trees and exchange the versions that \
             differ. Read repair and hinted handoff are unchanged."
        );
        "newest": msg!(
            "For a read, the coordinator still waits for R replies, but it returns only the versions in the \
             first reply, whatever the others contain."
        );
        "own_writes": msg!(
            "With the read-your-writes setting on, the coordinator answers a read as soon as it has R \
             replies. It doesn't check whether they include the client's own earlier writes."
        );
        "persist": msg!(
            "After a restart, a node numbers the new versions that it creates for each key from 1 again. It \
             still keeps the versions that it has stored."
        );
        "keep_tombstones": msg!(
            "A node purges a deleted key's tombstone from its store and its hints once the grace period has \
             expired. It doesn't check whether every replica has received the delete."
        );
    }
    "chain" {
        "tail_answers": msg!(
            "The head acknowledges an update as soon as it has stored it, and then passes it down the chain. \
             Reads are still answered by the tail."
        );
        "in_order": msg!(
            "A server appends an update from its predecessor to the end of its history even if earlier \
             updates are missing. It still ignores updates for positions that its history has already \
             filled."
        );
        "master": msg!(
            "There is no master, and a tail answers reads without a lease. If a server's successor doesn't \
             confirm updates within the timeout, the server drops it and acts as the tail itself, without \
             telling the other servers."
        );
        "leased": msg!(
            "A server that considers itself the tail answers reads even after its lease from the master has \
             expired. The master still removes servers whose heartbeats stop arriving."
        );
        "anew": msg!(
            "A server that rejoins the chain keeps its old history instead of discarding it. From its new \
             predecessor, it copies only the updates at positions beyond the end of that history."
        );
    }
    "primary-backup" {
        "copies_first": msg!(
            "The primary commits and acknowledges a write as soon as it has appended the write to its own \
             log. It still sends the write to the backups, but doesn't wait for any of them."
        );
        "overlap": msg!(
            "A backup that takes over becomes the primary of a new view immediately, without waiting for any \
             other server's log. The other servers then replace their logs with its log."
        );
        "fence": msg!(
            "A server follows any primary that sends it a heartbeat, an update or a log, even if that \
             primary's view is older than its own. It copies and confirms that primary's data instead of \
             refusing it."
        );
        "in_order": msg!(
            "If a backup receives an update while earlier ones are missing, it doesn't fetch them. It \
             appends the update to the end of its log, applies it and confirms it under the index that the \
             primary gave it."
        );
        "stable": msg!(
            "A server keeps its log and view only in memory. After a crash, it starts with an empty log in \
             view 1, in which n1 is the primary."
        );
        "committed_reads": msg!(
            "The primary answers reads from its whole log, including writes that are still waiting for the \
             backups. It still acknowledges a write only once enough backups have it."
        );
    }
    "multi-leader" {
        "by_stamp": msg!(
            "Every write that a leader applies replaces whatever the leader has stored for that key. The \
             leader doesn't compare timestamps, keep siblings or merge values."
        );
        "causal": msg!(
            "A leader applies another leader's write as soon as it arrives, without waiting for the writes \
             that happened before it. Conflicts are resolved as usual."
        );
        "after_seen": msg!(
            "A leader stamps each new write with the time on its own clock, even if it has already seen a \
             write with a later timestamp."
        );
        "repair": msg!(
            "A write is sent to each of the other leaders only once. Leaders never ask each other for writes \
             that they have missed."
        );
    }
    "split-brain" {
        "majority": msg!(
            "A worker waits until all replicas have replied to its lease request or the request times out. \
             It takes the lease if at least one replica has granted it and none has refused."
        );
        "fencing": msg!(
            "The storage doesn't check fencing tokens. It doesn't reject a read or write for carrying an \
             older token than one that it has already seen."
        );
        "stonith": msg!(
            "A worker that acquires the lease starts work immediately. It doesn't power off the previous \
             leader first, even if that leader never released its lease."
        );
    }
    "crdt" {
        "by_stamp": msg!(
            "A device orders concurrent insertions at the same position by when they reach it, not by their \
             timestamps. Every title that it receives replaces its current title."
        );
        "marked": msg!(
            "A device removes a deleted letter completely instead of keeping a tombstone. If it receives an \
             insertion that belongs after a letter that it no longer has, it puts the new letters at the end \
             of the text."
        );
        "by_tag": msg!(
            "When a device applies a removal, it cancels every addition of that item, including those that \
             the removing device hadn't seen. With state-based replication, it merges two lists by taking \
             their union."
        );
        "once": msg!(
            "All devices count guests in one shared entry of the counter instead of one entry each. A device \
             applies a counter operation every time it arrives, and merges two states by taking the larger \
             total of increments and the larger total of decrements."
        );
        "causal": msg!(
            "With operation-based replication, a device applies each new operation as soon as it arrives. It \
             doesn't wait for the operations that the author had already seen."
        );
        "repair": msg!(
            "A device sends an operation, or its whole state, only once, when it makes an edit. Devices \
             don't exchange missed updates in the background (anti-entropy)."
        );
        "escrow": msg!(
            "If the seats are limited, a device admits new guests whenever the total on its own replica \
             stays within the limit. It isn't restricted to its own share of the seats."
        );
    }
    "tracing" {
        "context": msg!(
            "A service doesn't pass its trace context on when it calls another service. Each call gets a new \
             trace ID, no parent span and a sampling decision of its own."
        );
        "decision": msg!(
            "With head sampling, a service decides anew at random for each call whether its span is \
             recorded, instead of passing on the decision that it received. Calls still carry the trace ID \
             and the parent span's ID."
        );
        "wait": msg!(
            "A service replies and ends its span as soon as it has sent its last call. It doesn't wait for \
             the replies that are still outstanding."
        );
    }
    "rpc" {
        "unique": msg!(
            "After a restart, a caller numbers its calls from 1 again. Its call identifiers contain nothing \
             that changes from one restart to the next."
        );
        "remember": msg!(
            "With at-most-once semantics, the server treats each call that arrives as new, without comparing \
             its identifier with that of the caller's last call. It still refuses calls from callers that \
             bound to it before it crashed."
        );
        "epoch": msg!(
            "With at-most-once semantics, a restarted server accepts calls from callers that bound to it \
             before the crash. It still keeps its table of each caller's last call only in memory."
        );
        "together": msg!(
            "With idempotency keys, the server writes the payment to disk when the procedure starts. It \
             stores the key in a separate write when the procedure ends, just before it replies."
        );
        "propagate": msg!(
            "If calls have a deadline, the caller still gives up when the deadline expires, but doesn't tell \
             the server how much time is left. The server executes a queued call however long it has waited."
        );
    }
    "load-balancing" {
        "first": msg!(
            "The balancer forwards every reply that it receives from a server to the client. It doesn't \
             check whether it has already forwarded a reply to the same request."
        );
        "half": msg!(
            "The balancer sends requests only to servers that it considers healthy, however few they are. It \
             doesn't fall back on all servers when fewer than half are healthy."
        );
        "resend": msg!(
            "When the connection to a server breaks, the balancer takes that server out of rotation. It \
             doesn't send the server's open requests to another server."
        );
    }
    "messaging" {
        "in_order": msg!(
            "The queue accepts an order as soon as it arrives and offers it to the packers, even if orders \
             with lower sequence numbers are still missing. It still discards duplicates."
        );
        "once": msg!(
            "When the queue receives an order with a sequence number that it has already seen, it accepts \
             the order like a new one instead of discarding it."
        );
        "stable": msg!(
            "The queue acknowledges an order to the shop before flushing it to disk. It flushes each order \
             only when it accepts the next one."
        );
        "again": msg!(
            "When the visibility timeout expires without an acknowledgement, the queue leaves the order \
             assigned to its packer and doesn't deliver it again. It still requeues an order if the packer \
             reports a failure."
        );
        "owner": msg!(
            "When orders are partitioned by customer, the queue nevertheless gives the oldest unassigned \
             order to any idle packer. It does so even while another packer is working on an order from the \
             same customer."
        );
        "atomic": msg!(
            "With a shared database of handled orders, the database stores the shipment and replies to the \
             packer first. It stores the order's ID 50 ms later, in a separate write."
        );
    }
    "retries" {
        "budget": msg!(
            "A caller retries each failed call until it reaches the maximum number of attempts, however few \
             of its calls have succeeded lately. Backoff and the circuit breaker still apply."
        );
        "probe": msg!(
            "While a circuit breaker is half-open, it lets every call through instead of a single probe. It \
             still blocks all calls while it is open."
        );
    }
    "deployment" {
        "ready": msg!(
            "While it replaces servers, the balancer tells one more server to restart at each of its regular \
             checks, without waiting until the previous ones are ready. It still sends requests only to \
             servers that are ready."
        );
        "drain": msg!(
            "A server that is told to restart does so as soon as the shutdown delay is over. It doesn't wait \
             until it has finished the requests that it is working on."
        );
        "careful": msg!(
            "A server with the new version writes records to the shared database in the new format from the \
             start. The new version reads both formats, and the old version reads only the old one."
        );
        "judge": msg!(
            "With a canary release or a feature flag, the balancer promotes the new version as soon as the \
             bake time is over, without looking at its error rate."
        );
        "linger": msg!(
            "A server that is told to restart does so as soon as it has no request in progress, with no \
             shutdown delay. It ignores requests that arrive while it is restarting."
        );
    }
    "mapreduce" {
        "again": msg!(
            "When a worker fails, the master reassigns only the task that the worker was running. Map tasks \
             that the worker had completed, whose output is on its local disk, still count as completed."
        );
        "once": msg!(
            "When the master receives another result for a reduce task that is already completed, it adds \
             the counts to that task's output. It doesn't cancel tasks that are still running when the job \
             finishes."
        );
    }
    "placement" {
        "hand_over": msg!(
            "A node that is no longer responsible for a key sends it to the key's new nodes once and deletes \
             its own copy immediately, without waiting for an acknowledgement."
        );
        "same_map": msg!(
            "A node accepts and acknowledges a key even if its map is older than the sender's, and passes \
             the key on if its own map places it elsewhere. A sender counts an acknowledgement from any \
             epoch when it decides whether to delete its copy."
        );
        "wait": msg!(
            "If a client asks a node for a key that the node is responsible for but hasn't received yet, the \
             node immediately replies that it has no such key, instead of waiting for it."
        );
    }
    "swarm" {
        "check": msg!(
            "A peer stores each new piece that it receives without comparing it with the hash in the \
             torrent. It announces and uploads that piece like any other."
        );
        "again": msg!(
            "A peer's request for a piece never times out. Until the peer receives the piece or is choked by \
             the neighbour, it doesn't request that piece again or ask that neighbour for another."
        );
    }
    "caches" {
        "tokens": msg!(
            "With look-aside caching, the cache gives out no token on a miss. It stores any value that a web \
             server sets, even if the key has been deleted since that web server's miss."
        );
        "ration": msg!(
            "With look-aside caching, the cache never tells a web server to wait while another web server \
             fetches the value. Each web server that gets a miss receives its own token and queries the \
             database."
        );
        "wait_out": msg!(
            "With leases, the database sends each leaseholder one invalidation and commits the write \
             immediately. It doesn't wait for their replies or for their leases to expire."
        );
    }
    "dfs" {
        "all": msg!(
            "In GFS mode, the primary acknowledges an append as soon as it has written the line to its own \
             replica. It sends the append to the secondaries, but doesn't wait for their replies."
        );
        "versions": msg!(
            "In GFS mode, the master accepts a returning chunkserver's replica as up to date, whatever its \
             version number. A chunkserver answers reads without checking its replica's version, and never \
             discards a replica on the master's orders."
        );
        "repair": msg!(
            "In GFS mode, the master removes a dead chunkserver from a chunk's replicas and carries on with \
             the remaining ones. It doesn't have the chunk copied to another server."
        );
        "filter": msg!(
            "In GFS mode, a reader skips padding but returns every line that it finds in a replica, without \
             comparing the lines' identifiers. Clients still retry an append that fails or times out."
        );
    }
    "shards" {
        "freeze": msg!(
            "The old owner sends a copy of a shard to the new owner and keeps executing reads and writes on \
             the shard until the copy is acknowledged. It doesn't update the copy after making it."
        );
        "table": msg!(
            "The old owner sends only a shard's keys and values to the new owner. It doesn't send its table \
             of the client requests that it has already executed."
        );
        "check_number": msg!(
            "A group installs every copy that arrives for a shard that it owns, in place of its current \
             data. It does so even if it has already installed the shard or the copy was sent for an earlier \
             configuration."
        );
        "resend": msg!(
            "The old owner freezes a shard and sends it to the new owner only once. If no acknowledgement \
             arrives, it keeps the shard frozen and doesn't send it again."
        );
    }
    "chord" {
        "between": msg!(
            "During stabilization, a node ignores the predecessor that its successor reports, even if that \
             predecessor lies between the node and its successor. It still copies its successor's successor \
             list and notifies its successor."
        );
        "merge": msg!(
            "A node on a ring never looks up its own successor through a former contact. It only stabilizes \
             with its current successor and updates its finger table."
        );
        "verify": msg!(
            "When a node's successor reports a predecessor that lies between the node and the successor, the \
             node immediately replaces the successor with that predecessor in its successor list. It doesn't \
             wait for a reply from the new successor first."
        );
        "join_with_list": msg!(
            "A new node joins as soon as a lookup names its successor, with that one node as its whole \
             successor list. It doesn't contact the successor or copy that node's list first."
        );
    }
    "streams" {
        "event_time": msg!(
            "Each time a source reads an event, it replaces the event's time with the current time on its \
             own clock. Windows and watermarks use that processing time."
        );
        "late": msg!(
            "If an event arrives after the watermark has reached the end of its window, the operator drops \
             the event and sends no new sum for that window."
        );
        "align": msg!(
            "After a barrier arrives on one input, the operator keeps processing that input's events instead \
             of holding them back. It saves its state when the other input's barrier arrives."
        );
        "transactional": msg!(
            "The sink publishes each result as soon as it arrives, without waiting for the checkpoint that \
             covers it. After a crash, the job still restarts from the last complete checkpoint."
        );
    }
}
