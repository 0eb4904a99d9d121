use netsplit_kit::glossary::{self, Word};

pub static GLOSSARY: &[Word] = &[
    ("shard", "A part of the data that is stored and moved as a unit, such as a range of keys."),
    (
        "range partitioning",
        "Dividing the sorted keys into contiguous ranges. Neighbouring keys stay together, which speeds up \
         range scans but can concentrate the load on one shard.",
    ),
    ("replica group", "A set of servers that replicate the same shards and act as one node."),
    (
        "shard controller",
        "The service that decides which replica group owns which shard. No data passes through the \
         controller.",
    ),
    (
        "shard map",
        "The table that says which replica group owns each shard. Clients cache the table, so their copies \
         can be stale.",
    ),
    (
        "configuration number",
        "The version number of the shard map. Each change increases the number by one, so that groups can \
         recognise old messages.",
    ),
    (
        "hand-over",
        "The migration of a shard. The old owner freezes the shard and sends it, the new owner installs it, \
         and then the old owner deletes its own copy.",
    ),
    (
        "duplicate table",
        "A table that holds the serial number of the last update executed for each client. A group uses this \
         table to recognise retries.",
    ),
    (
        "hot shard",
        "A shard that gets far more requests than the others. Splitting the shard helps, unless the requests \
         are all for one key.",
    ),
    glossary::CLIENT,
    glossary::LINEARIZABLE,
    glossary::RETRY,
    glossary::STALE,
];
