//! The messages, and the data that they carry.

use netsplit_sim::Value;
use serde::Serialize;

/// A price in euros.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize)]
pub struct Price(pub u64);

/// One version of the price.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize)]
pub struct Item {
    pub price: Price,
    /// Counts the writes. The shared cache never looks at it.
    pub version: u64,
}

#[derive(Clone, Copy, Debug, Serialize)]
pub struct Message {
    /// The number of the web server's call that this message makes or answers, or 0 if it belongs to no call.
    pub call: u64,
    pub body: Body,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize)]
pub enum Body {
    Get,
    Hit(Item),
    Miss {
        token: Option<u64>,
    },
    /// Another web server is already fetching the price.
    Wait,
    Set {
        item: Item,
        token: Option<u64>,
    },
    Stored(Item),
    NotStored,
    Delete,
    Deleted,
    Select,
    /// The result of a query. `is_promised` says whether it comes with a lease or a callback.
    Row {
        item: Item,
        is_promised: bool,
    },
    Update(Price),
    Updated(Item),
    /// Asks a web server to give up its copy of this version, so that a write can go ahead.
    Invalidate {
        version: u64,
    },
    Approve {
        version: u64,
    },
    /// The database was too busy to run the query.
    Error,
    /// A `Get` from a web server that can't fill the cache, and so must not be given the lease token.
    Peek,
    /// The answer to a `Peek` that misses.
    NotFound,
    /// Asks whether a silent server is back.
    Ping,
    Pong,
}

impl Default for Item {
    fn default() -> Self {
        Item { price: Price(10), version: 1 }
    }
}

impl std::fmt::Display for Price {
    fn fmt(&self, f: &mut std::fmt::Formatter<'_>) -> std::fmt::Result {
        f.write_str(&netsplit_sim::format_amount(self.0))
    }
}

impl From<Price> for Value {
    fn from(price: Price) -> Self {
        price.to_string().into()
    }
}
