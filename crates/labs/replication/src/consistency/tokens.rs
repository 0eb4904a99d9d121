//! Causal tokens: session guarantees for a client that changes servers (Terry et al. 1994, §4 and §5).
//!
//! Every reply carries the server's version vector. The client merges these vectors into one token and sends
//! it with its next request. A server executes the request only once it has caught up with the token.

use super::server::Server;
use super::{Context, story};
use crate::replica_ids::vector;
use netsplit_kit::dotted_versions::VersionSet;
use netsplit_kit::kv::{Op, RequestId};
use netsplit_sim::{narrate, ran};
use serde::Serialize;

/// A request whose token is ahead of the server.
#[derive(Clone, Debug, Serialize)]
pub struct Deferred {
    pub origin: RequestId,
    pub op: Op,
    /// The updates that the request is waiting for.
    pub token: VersionSet,
}

impl Server {
    /// Executes a request, unless its token names updates that are missing here.
    pub(super) fn on_request(
        &mut self,
        origin: RequestId,
        op: Op,
        token: Option<VersionSet>,
        cx: &mut Context,
    ) {
        // A client has only one request outstanding, so this request replaces any earlier one.
        self.deferred.retain(|request| request.origin.client != origin.client);
        match token {
            Some(token) if !cx.disk.known.covers(&token) => {
                ran!(cx, "defer", vector(&cx.disk.known), vector(&token));
                narrate!(cx, story::BEHIND_TOKEN, origin.client, op.to_string());
                self.deferred.push(Deferred { origin, op, token });
            }
            _ => self.execute(origin, op, cx),
        }
    }

    /// Executes the requests whose tokens the server has now caught up with.
    pub(super) fn resume_deferred(&mut self, cx: &mut Context) {
        while let Some(place) = self.deferred.iter().position(|request| cx.disk.known.covers(&request.token))
        {
            let Deferred { origin, op, .. } = self.deferred.remove(place);
            ran!(cx, "resume", vector(&cx.disk.known) => story::CAUGHT_UP, origin.client, op.to_string());
            self.execute(origin, op, cx);
        }
    }
}
