//! Replies that the interpreter has already given. Playing, seeking and searching all repeat the same events many times.

use super::{Environment, Reply};
use std::collections::BTreeMap;
use std::rc::Rc;

/// When the cache holds this much, it starts afresh.
const BYTES_MAX: usize = 16 << 20;
/// Roughly what an entry takes besides its texts.
const ENTRY_BYTES: usize = 256;

/// The replies to one request.
struct Replies {
    /// The first reply, which says what the handler reads.
    first: Rc<Reply>,
    /// If it reads anything: the replies in each environment.
    by_environment: BTreeMap<Environment, Rc<Reply>>,
}

#[derive(Default)]
pub struct Cache {
    replies: BTreeMap<Box<str>, Replies>,
    bytes: usize,
}

impl Cache {
    /// The reply to a request, from `ask` if it isn't known.
    pub fn get_or_insert(
        &mut self,
        request: &str,
        environment: Environment,
        ask: impl FnOnce() -> Reply,
    ) -> Rc<Reply> {
        if let Some(known) = self.get(request, environment) {
            return known.clone();
        }
        let reply = Rc::new(ask());
        self.bytes += ENTRY_BYTES + request.len() + reply.result.as_ref().map_or(0, String::len);
        if self.bytes > BYTES_MAX {
            *self = Cache::default();
        }
        let fresh = || Replies { first: reply.clone(), by_environment: BTreeMap::new() };
        let replies = self.replies.entry(request.into()).or_insert_with(fresh);
        if reads_environment(&reply) {
            replies.by_environment.insert(environment, reply.clone());
        }
        reply
    }

    fn get(&self, request: &str, environment: Environment) -> Option<&Rc<Reply>> {
        let Replies { first, by_environment } = self.replies.get(request)?;
        if reads_environment(first) { by_environment.get(&environment) } else { Some(first) }
    }
}

fn reads_environment(reply: &Reply) -> bool {
    reply.read_now || reply.read_seed
}
