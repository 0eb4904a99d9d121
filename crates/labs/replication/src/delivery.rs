//! Follows every update until all replicas have it, even if the node that created the update forgets it.

use netsplit_sim::{Micros, MonitorContext, NodeId, Protocol, SharedVec, StoryLine, Value, sentence};

netsplit_sim::story! {
    UNDELIVERED "replication.undelivered" "The update {0}, made at {1}, is still missing on {2}.";
}

/// Cheap to clone.
#[derive(Clone, Debug)]
pub struct DeliveryMonitor<T> {
    /// Every update, with the time of its creation.
    updates: SharedVec<(Micros, T)>,
    /// The number of updates before the first one that a replica lacks.
    delivered: usize,
    /// A replica that lacks that update.
    behind: Option<NodeId>,
    /// The number of updates that were created before the latest wipe.
    before_wipe: usize,
}

impl<T: Clone> Default for DeliveryMonitor<T> {
    fn default() -> Self {
        DeliveryMonitor { updates: SharedVec::new(), delivered: 0, behind: None, before_wipe: 0 }
    }
}

impl<T: Clone> DeliveryMonitor<T> {
    pub fn add(&mut self, at: Micros, update: T) {
        self.updates.push((at, update));
    }

    /// Records an event at a replica. The replicas are the first `replicas` nodes.
    pub fn observe<P: Protocol>(
        &mut self,
        seen: &MonitorContext<P>,
        replicas: u64,
        has: impl Fn(&P::Disk, &T) -> bool,
    ) {
        if seen.is_wipe {
            self.delivered = 0;
            self.before_wipe = self.updates.len();
        }
        while let Some((_, update)) = self.updates.get(self.delivered) {
            let mut replicas = seen.nodes[..replicas as usize].iter();
            self.behind = replicas.position(|replica| !has(&replica.disk, update)).map(NodeId::from);
            if self.behind.is_some() {
                return;
            }
            self.delivered += 1;
        }
    }

    /// Returns when the oldest undelivered update was created, if a wipe might have erased it. The labs find
    /// any other update in its author's log.
    pub fn waiting_since(&self) -> Option<Micros> {
        self.updates.get(self.delivered).filter(|_| self.delivered < self.before_wipe).map(|(at, _)| *at)
    }

    pub fn describe_wait(&self, name: impl Fn(&T) -> String) -> Option<StoryLine> {
        let (at, update) = self.updates.get(self.delivered)?;
        Some(sentence!(UNDELIVERED, name(update), Value::Time(*at), self.behind?))
    }
}
