//! A replica group serves requests for the shards that it owns and has.

use super::map::{Configuration, Key, Range};
use super::message::Handover;
use super::{Action, CONTROLLER, Context, Message, Request, story};
use netsplit_kit::store_picture::pair;
use netsplit_sim::{MS, Micros, NodeId, SortedMap, narrate, ran};
use serde::Serialize;
use std::rc::Rc;

/// Requests count towards a shard's load for this long.
const LOAD_PERIOD: Micros = 1_000 * MS;

/// The recent requests that a group has served: when, and for which key.
pub type Load = Vec<(Micros, Key)>;

#[derive(Clone, Debug, Serialize)]
pub struct Group {
    me: NodeId,
    pub configuration: Rc<Configuration>,
    pub data: SortedMap<Key, Rc<str>>,
    /// The duplicate table: the serial number of each client's latest executed update.
    pub executed: SortedMap<NodeId, u32>,
    /// The shards that the group owns but hasn't received yet.
    pub incoming: Vec<Range>,
    /// The shards whose new owners haven't acknowledged them yet.
    pub outgoing: Vec<Rc<Handover>>,
    /// The number of updates that the group has executed, and the client and serial number of the last one.
    /// Only the properties read this.
    pub updates: Option<(u32, NodeId, u32)>,
    /// The key that was written or installed last. Only the picture and the properties read this.
    pub latest: Option<Key>,
    /// Whether the last update was an append. Only the properties read this.
    #[serde(skip)]
    pub has_appended: bool,
}

impl Group {
    pub fn new(me: NodeId, first: &Rc<Configuration>) -> Self {
        Group {
            me,
            configuration: first.clone(),
            data: SortedMap::default(),
            executed: SortedMap::default(),
            incoming: Vec::new(),
            outgoing: Vec::new(),
            updates: None,
            latest: None,
            has_appended: false,
        }
    }

    pub fn owns(&self, key: Key) -> bool {
        self.configuration.shard_of(key).owner == self.me
    }

    /// Returns whether the group executes requests for a key. `freezes` is the rule of that name.
    pub fn serves(&self, key: Key, freezes: bool) -> bool {
        if self.owns(key) {
            !self.incoming.iter().any(|range| range.contains(key))
        } else {
            !freezes && self.outgoing.iter().any(|shard| shard.range.contains(key))
        }
    }

    pub fn is_migrating(&self) -> bool {
        !(self.incoming.is_empty() && self.outgoing.is_empty())
    }
}

/// A cached map is only a hint (Bigtable, §5.1), so the group checks every request against its own configuration.
pub fn on_request(load: &mut Load, client: NodeId, request: &Request, cx: &mut Context) {
    ran!(cx, "on-request", request.key.to_string(), request.serial);
    let group = cx.disk.group();
    let &Request { serial, key, .. } = request;
    let range = group.configuration.shard_of(key).range;
    if group.serves(key, cx.config.freeze) {
        execute(client, request, cx);
        watch_load(load, key, range, cx);
    } else if group.owns(key) || request.number > group.configuration.number {
        ran!(cx, "not-ready" => story::NOT_READY, client, key.to_string());
        cx.send(client, Message::NotReady { serial });
    } else {
        ran!(cx, "wrong-group" => story::WRONG_GROUP, client, range.to_string());
        cx.send(client, Message::WrongGroup { serial });
    }
}

fn execute(client: NodeId, request: &Request, cx: &mut Context) {
    let group = cx.disk.group();
    let &Request { serial, key, .. } = request;
    let old = group.data.get(&key).cloned();
    let new: Rc<str> = match &request.action {
        Action::Read => {
            ran!(cx, "read", old.as_deref());
            return cx.send(client, Message::Reply { serial, read: Some(key), value: old });
        }
        Action::Write(value) => value.clone(),
        Action::Append(end) => format!("{}{end}", old.unwrap_or_default()).into(),
    };
    if group.executed.get(&client).is_some_and(|latest| serial <= *latest) {
        ran!(cx, "duplicate" => story::DUPLICATE, client);
    } else {
        group.data.insert(key, new.clone());
        group.executed.insert(client, serial);
        group.updates = Some((group.updates.map_or(1, |(count, ..)| count + 1), client, serial));
        group.latest = Some(key);
        group.has_appended = matches!(request.action, Action::Append(_));
        if group.owns(key) {
            narrate!(cx, story::STORES, client, pair(&key.to_string(), &new));
        } else {
            narrate!(cx, story::STORES_TOO_LATE, client, pair(&key.to_string(), &new));
        }
        ran!(cx, "execute");
    }
    cx.send(client, Message::Reply { serial, read: None, value: None });
}

/// The server that has a shard decides when to split it (Bigtable, §5.2). It picks the key that divides the
/// recent requests most evenly.
fn watch_load(load: &mut Load, key: Key, range: Range, cx: &mut Context) {
    if cx.config.hot == 0 {
        return;
    }
    load.retain(|(at, _)| cx.now.abs_diff(*at) < LOAD_PERIOD);
    load.push((cx.now, key));
    let keys: Vec<Key> = load.iter().map(|(_, key)| *key).filter(|key| range.contains(*key)).collect();
    if (keys.len() as u64) < cx.config.hot {
        return;
    }
    ran!(cx, "hot", keys.len());
    load.retain(|(_, key)| !range.contains(*key));
    let below = |at: &Key| keys.iter().filter(|key| *key < at).count();
    let best =
        keys.iter().copied().filter(|at| below(at) > 0).min_by_key(|at| keys.len().abs_diff(2 * below(at)));
    match best {
        Some(at) => {
            ran!(cx, "ask-split", at.to_string() => story::HOT, range.to_string(), at.to_string());
            cx.send(CONTROLLER, Message::Hot { at });
        }
        None => narrate!(cx, story::HOT_KEY, key.to_string()),
    }
}
