//! The order in which the web servers' calls took effect. No node knows it, but the picture numbers its arrows by it.

use super::{Body, Job, Node, WebServer};
use netsplit_sim::{Micros, MonitorContext, NodeId, SortedMap};

/// A call that the cache or the database has answered.
#[derive(Clone, Copy, Debug)]
pub struct Step {
    pub web_server: NodeId,
    pub server: NodeId,
    pub answer: Body,
    call: u64,
}

/// The numbers of a web server's latest requests that have ended in each way, or 0 if none has.
#[derive(Clone, Copy, Debug, Default)]
pub struct Outcomes {
    pub read: u64,
    pub written: u64,
    pub failed: u64,
    pub not_written: u64,
}

/// The steps of each web server's latest request.
#[derive(Clone, Debug, Default)]
pub struct Steps {
    pub in_order: Vec<Step>,
    /// Each web server's latest request.
    requests: SortedMap<NodeId, Request>,
    outcomes: SortedMap<NodeId, Outcomes>,
}

#[derive(Clone, Debug, Default)]
struct Request {
    number: u64,
    began: Micros,
    ended: Option<Micros>,
}

impl Steps {
    /// Returns when a web server's latest request began.
    pub fn began(&self, web_server: NodeId) -> Option<Micros> {
        self.requests.get(&web_server).map(|request| request.began)
    }

    /// Returns how long a web server's latest request took, if it has ended.
    pub fn duration(&self, web_server: NodeId) -> Option<Micros> {
        self.requests.get(&web_server).and_then(|request| Some(request.ended? - request.began))
    }

    pub fn outcomes(&self, web_server: NodeId) -> Outcomes {
        self.outcomes.get(&web_server).copied().unwrap_or_default()
    }

    pub(super) fn observe(&mut self, seen: &MonitorContext<Node>) {
        let node = &seen.nodes[seen.node.index()];
        let calls = match &node.state {
            Some(Node::Cache(cache)) => &cache.calls,
            Some(Node::Database) => &node.disk.database.calls,
            Some(Node::WebServer(web)) => return self.follow(seen.node, web, seen.when.at),
            None => return self.forget(seen.node),
        };
        for web_server in seen.config.all_web_servers() {
            if let Some(Node::WebServer(WebServer { call: Some(call), .. })) =
                &seen.nodes[web_server.index()].state
                && let Some(answer) = calls.answer_to(web_server, call.message.call)
            {
                self.add(Step { web_server, server: seen.node, answer, call: call.message.call });
            }
        }
    }

    fn add(&mut self, step: Step) {
        let is_own = |known: &Step| known.web_server == step.web_server;
        if !self.in_order.iter().any(|known| is_own(known) && known.call == step.call) {
            // A web server can be told to wait any number of times, so only its latest attempt is kept.
            self.in_order.retain(|known| !(is_own(known) && known.answer == Body::Wait));
            self.in_order.push(step);
        }
    }

    fn follow(&mut self, me: NodeId, web: &WebServer, now: Micros) {
        if self.requests.get(&me).is_none_or(|request| request.number != web.jobs) {
            self.forget(me);
            *self.requests.get_or_insert_default(me) = Request { number: web.jobs, began: now, ended: None };
        }
        if matches!(web.job, Job::Read { .. } | Job::Written(_) | Job::Failed | Job::NotWritten) {
            self.requests.get_or_insert_default(me).ended.get_or_insert(now);
        }
        let outcomes = self.outcomes.get_or_insert_default(me);
        match web.job {
            // A server that has just started counts its requests from 1 again.
            Job::None => *outcomes = Outcomes::default(),
            Job::Read { .. } => outcomes.read = web.jobs,
            Job::Written(_) => outcomes.written = web.jobs,
            Job::Failed => outcomes.failed = web.jobs,
            Job::NotWritten => outcomes.not_written = web.jobs,
            Job::Reading | Job::Writing(_) => {}
        }
    }

    fn forget(&mut self, web_server: NodeId) {
        self.requests.remove(&web_server);
        self.in_order.retain(|step| step.web_server != web_server);
    }
}
