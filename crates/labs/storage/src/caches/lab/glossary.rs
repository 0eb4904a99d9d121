//! The glossary for this lab.

use netsplit_kit::glossary::{self, Word};

/// The terms used in this lab, with their definitions.
pub static GLOSSARY: &[Word] = &[
    ("cache hit", "A read that the cache can answer, so no database query is needed."),
    ("cache miss", "A read of a key that isn't in the cache. The value has to come from the database."),
    (
        "look-aside cache",
        "A cache that the application manages itself. The application stores a value after a miss and \
         deletes the key after a write. This pattern is also called cache-aside.",
    ),
    glossary::STALE,
    ("invalidation", "Removing a cached copy when the original changes."),
    (
        "time to live",
        "How long a value stays in a cache before it expires. The term is often shortened to TTL.",
    ),
    (
        "stale set",
        "A slow reader stores an old value in the cache after a writer has already deleted the key.",
    ),
    (
        "lease token",
        "In Facebook's memcache, a number that a reader gets on a miss and can use to store one value. \
         Deleting the key invalidates the token.",
    ),
    (
        "thundering herd",
        "Many readers get a cache miss on the same key at the same time, and all of them query the database. \
         This problem is also called a cache stampede.",
    ),
    (
        "callback",
        "A server's promise to notify a client before changing any data that the client has cached.",
    ),
    (
        "read lease",
        "The right to use a cached copy for a limited time. During that time, the server doesn't commit any \
         write without the leaseholder's approval.",
    ),
];
