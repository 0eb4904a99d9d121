//! A database with a single connection for queries. A query that finds it in use hangs until it times out.

use super::{Body, Config, Context, Timer, database, story};
use netsplit_sim::{Micros, NodeId, ran};
use serde::Serialize;

#[derive(Clone, Copy, Debug, Serialize)]
pub struct Query {
    pub from: NodeId,
    call: u64,
    pub has_connection: bool,
}

impl Config {
    pub fn query_timeout(&self) -> Micros {
        self.query_time * 3 / 2
    }
}

pub fn begin(from: NodeId, call: u64, cx: &mut Context) {
    let open = &mut cx.disk.database.open;
    // A web server that has restarted no longer needs its earlier query.
    open.retain(|query| query.from != from);
    let has_connection = !open.iter().any(|query| query.has_connection);
    open.push(Query { from, call, has_connection });
    ran!(cx, "connect", has_connection);
    let duration = if has_connection { cx.config.query_time } else { cx.config.query_timeout() };
    cx.set_timer(Timer::QueryEnd(from), duration);
}

/// Starts the queries again that a crash has interrupted.
pub fn resume(cx: &mut Context) {
    for query in std::mem::take(&mut cx.disk.database.open) {
        begin(query.from, query.call, cx);
    }
}

pub fn end(from: NodeId, cx: &mut Context) {
    let database = &mut cx.disk.database;
    let Some(place) = database.open.iter().position(|query| query.from == from) else { return };
    let Query { call, has_connection, .. } = database.open.remove(place);
    if has_connection {
        return database::select(from, call, cx);
    }
    database.queries += 1;
    database.failures += 1;
    let answer = database.calls.answer(from, call, Body::Error);
    cx.send(from, answer);
    ran!(cx, "query-fails" => story::QUERY_FAILS; from);
}
