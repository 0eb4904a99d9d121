//! How a read of a set or counter differs from the acknowledged writes. That is no verdict: reads can be stale.

use crate::{Operation, Request};
use netsplit_checkers::lines::EventType;
use netsplit_own_runs::printable;
use netsplit_sim::Micros;
use serde_json::Value;
use std::collections::BTreeSet;

#[derive(Clone, Debug)]
pub struct Lag {
    /// When the oldest write that the node is known to miss was acknowledged.
    pub since: Micros,
    pub read_at: Micros,
    pub difference: Difference,
}

#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Difference {
    /// The oldest acknowledged value that is missing.
    Lacks(u64),
    NeverSent(String),
    Total {
        read: i64,
        acknowledged: i64,
    },
}

impl Lag {
    /// Compares a successful read with `writes`. `previous` is the lag of the same node's previous read.
    pub(super) fn of<'a>(
        read: &Operation,
        writes: impl Iterator<Item = &'a Operation>,
        previous: Option<&Lag>,
    ) -> Option<Self> {
        let (acknowledged, others): (Vec<_>, Vec<_>) =
            writes.partition(|it| it.is_served() && it.ended < read.invoked);
        let lag = |since, difference| Lag { since, read_at: read.invoked.at, difference };
        let last_write = acknowledged.last().map_or(read.invoked.at, |write| write.ended.at);
        let since = previous.map_or(last_write, |lag| lag.since);
        let result = read.exchange.reply.result()?;
        let Some(members) = result.as_array() else {
            return Some(lag(since, wrong_total(result.as_i64()?, &acknowledged, &others)?));
        };
        let value = |write: &&Operation| write.exchange.request.written_values().next();
        let present: BTreeSet<u64> = members.iter().filter_map(Value::as_u64).collect();
        if let Some(write) = acknowledged.iter().find(|it| value(it).is_some_and(|it| !present.contains(&it)))
        {
            return Some(lag(write.ended.at, Difference::Lacks(value(write)?)));
        }
        let sent: BTreeSet<u64> = acknowledged.iter().chain(&others).filter_map(value).collect();
        let stray = members.iter().find(|member| member.as_u64().is_none_or(|it| !sent.contains(&it)))?;
        Some(lag(since, Difference::NeverSent(printable(&stray.to_string(), 20))))
    }

    pub fn age(&self) -> Micros {
        self.read_at.saturating_sub(self.since)
    }
}

fn wrong_total(read: i64, acknowledged: &[&Operation], others: &[&Operation]) -> Option<Difference> {
    let delta = |it: &&Operation| if let Request::Add { delta } = it.exchange.request { delta } else { 0 };
    let acknowledged: i64 = acknowledged.iter().map(delta).sum();
    let open = others.iter().filter(|it| it.exchange.reply.outcome() != EventType::Fail).map(delta);
    let (low, high) =
        open.fold((acknowledged, acknowledged), |(low, high), it| (low + it.min(0), high + it.max(0)));
    (!(low..=high).contains(&read)).then_some(Difference::Total { read, acknowledged })
}
