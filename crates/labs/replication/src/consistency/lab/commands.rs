//! The requests that the user can make a client send.

use crate::consistency::SharedMemory;
use netsplit_kit::client::parse_request;
use netsplit_kit::kv::{READ, WRITE};
use netsplit_sim::prelude::*;

pub const COMMANDS: Commands<SharedMemory> = commands! {
    WRITE => parse_request;
    READ => parse_request;
};
