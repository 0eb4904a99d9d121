//! Replies that the interpreter has already given. Playing, seeking and searching all repeat the same events many times.

use super::{Environment, Reply};
use std::collections::BTreeMap;
use std::rc::Rc;
use twox_hash::XxHash64;

/// When the cache holds this much, it starts afresh.
const BYTES_MAX: usize = 16 << 20;
/// Roughly what an entry takes besides its texts.
const ENTRY_BYTES: usize = 256;

struct Entry {
    request: Box<str>,
    environment: Environment,
    reply: Rc<Reply>,
}

#[derive(Default)]
pub struct Cache {
    /// The first reply to a request is kept under the request's hash. If the handler reads its environment, each further reply
    /// is kept under a hash of both. Requests share long prefixes, so a map of their texts would be slow.
    entries: BTreeMap<u64, Entry>,
    bytes: usize,
}

impl Entry {
    fn answers(&self, request: &str, environment: Environment) -> bool {
        let has_read_environment = self.reply.read_now || self.reply.read_seed;
        (self.environment == environment || !has_read_environment) && *self.request == *request
    }
}

impl Cache {
    /// The reply to a request, from `ask` if it isn't known.
    pub fn get_or_insert(
        &mut self,
        request: &str,
        environment: Environment,
        ask: impl FnOnce() -> Reply,
    ) -> Rc<Reply> {
        let mut key = XxHash64::oneshot(0, request.as_bytes());
        let mut known = self.entries.get(&key);
        if known.is_some_and(|first| !first.answers(request, environment)) {
            key = XxHash64::oneshot(key ^ u64::from(environment.seed), &environment.now.to_le_bytes());
            known = self.entries.get(&key).filter(|entry| entry.answers(request, environment));
        }
        if let Some(entry) = known {
            return entry.reply.clone();
        }
        let reply = Rc::new(ask());
        self.bytes += ENTRY_BYTES + request.len() + reply.result.as_ref().map_or(0, String::len);
        if self.bytes > BYTES_MAX {
            *self = Cache::default();
        } else {
            self.entries.insert(key, Entry { request: request.into(), environment, reply: reply.clone() });
        }
        reply
    }
}
