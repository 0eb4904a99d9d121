//! The PBFT lab's glossary.

use netsplit_kit::glossary::{self, Word};

/// The lab's terms and their definitions.
pub static GLOSSARY: &[Word] = &[
    glossary::CHECKPOINT,
    glossary::QUORUM,
    glossary::REPLICA,
    glossary::CLIENT,
    glossary::BYZANTINE_FAULT,
    ("f", "The number of Byzantine replicas that the system tolerates. It needs 3f + 1 replicas."),
    (
        "certificate",
        "Matching signed messages from a quorum. They prove to any replica that the quorum agreed.",
    ),
    glossary::VIEW,
    glossary::PRIMARY,
    glossary::BACKUP,
    (
        "view change",
        "The replacement of the primary. The replicas move to the next view, and the next replica becomes \
         the primary.",
    ),
    (
        "digest",
        "A cryptographic hash that identifies a request. Finding a second request with the same digest is \
         practically impossible.",
    ),
    glossary::SIGNATURE,
    glossary::SEQUENCE_NUMBER,
    ("REQUEST", "A client's signed, timestamped request for an operation."),
    ("PRE-PREPARE", "The message in which the primary proposes a sequence number for a request."),
    ("PREPARE", "The message in which a backup confirms that it has accepted a PRE-PREPARE."),
    glossary::COMMIT,
    (
        "prepared",
        "A request is prepared at a replica once that replica has the request's PRE-PREPARE and 2f matching \
         PREPAREs. In the same view, no other request can be prepared with the same number.",
    ),
    ("REPLY", "The result that a replica sends to the client."),
    (
        "committed locally",
        "A prepared request is committed locally at a replica once that replica has 2f + 1 matching COMMITs. \
         The request then survives any view change, so the replica can execute it.",
    ),
    (
        "stable checkpoint",
        "A checkpoint with proof: 2f + 1 matching CHECKPOINT messages. Replicas can then discard all \
         messages about requests up to that point.",
    ),
    (
        "water marks",
        "The limits for sequence numbers. A number must be above the low water mark h (the last stable \
         checkpoint), but not above the high water mark H. This stops a faulty primary from using up all the \
         sequence numbers.",
    ),
    (
        "VIEW-CHANGE",
        "A replica's vote to move to a later view. It contains a certificate for each request prepared at \
         that replica.",
    ),
    (
        "NEW-VIEW",
        "The message that begins the new primary's view. It contains 2f + 1 VIEW-CHANGEs as proof and a new \
         proposal for every request that might have been executed.",
    ),
    ("null request", "A request that does nothing. It fills a gap in the sequence numbers."),
    ("STATUS", "A replica's report on its progress, so that the others can resend what it lacks."),
    (
        "STATE",
        "The service's state at a stable checkpoint, for a replica that has fallen behind. The checkpoint's \
         signatures prove that the state is correct.",
    ),
    glossary::BYZANTINE,
    (
        "2f + 1",
        "The size of a quorum among 3f + 1 replicas. Any two quorums share at least f + 1 replicas, so at \
         least one honest replica is in both.",
    ),
    (
        "3f + 1",
        "The smallest number of replicas with which PBFT can tolerate f Byzantine ones: four for one, \
         seven for two.",
    ),
];
