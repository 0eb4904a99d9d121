//! What Zab adds to the status of a replicated log: epochs, the phases that begin them, and stale reads.

use crate::log_service::LogService;
use crate::log_status::{LogStatus, electable, stale_leader};
use crate::zab::{Client, Config, Disk, Phase, Server, Step, Zab};
use netsplit_sim::{Description, LiveContext, Micros, Observation, ServiceState};
use netsplit_text::{t, tn};

type World<'a> = LiveContext<'a, Zab>;

/// Returns the phase that a leader or prospective leader has reached.
fn leading_step(node: &Zab) -> Option<Step> {
    match node {
        Zab::Server(Server { phase: Phase::Leading(leader), .. }) => Some(leader.step),
        _ => None,
    }
}

impl LogService for Zab {
    fn as_client(&self) -> Option<&Client> {
        if let Zab::Client(client) = self { Some(client) } else { None }
    }

    fn leads(&self) -> bool {
        leading_step(self) == Some(Step::Broadcast)
    }

    fn promised(disk: &Disk) -> u64 {
        disk.accepted_epoch
    }
}

impl LogStatus for Zab {
    fn election_timeout(config: &Config) -> Micros {
        config.timeout_max
    }

    fn cluster(world: &World) -> String {
        tn!(
            world.config.servers,
            "This ZooKeeper ensemble has {n} server.",
            "This ZooKeeper ensemble has {n} servers."
        )
    }

    fn describe_failover(world: &World) -> Description {
        let majority = electable(world);
        let leaders = majority.iter().filter_map(|node| Some((leading_step(world.node(node).state?)?, node)));
        let prospective = leaders.filter(|(step, _)| *step < Step::Broadcast).max();
        let reason = match prospective.map(|(step, node)| (step, world.title(node))) {
            Some((Step::Synchronization, leader)) => {
                t!("Synchronization: {leader} needs a majority to copy its history.", leader)
            }
            Some((_, leader)) => t!("Discovery: {leader} needs a majority to promise a new epoch.", leader),
            None => t!("The majority will elect a new leader.").to_owned(),
        };
        Description::new(t!("Writes are on hold."), reason)
    }

    fn describe_own_case(world: &World, observation: &Observation) -> Option<Description> {
        if let Some(stale) = stale_leader(world).filter(|_| !world.config.quorum) {
            let reason = t!("{leader} commits on its own, without a majority.", leader = world.title(stale));
            return Some(Description::new(t!("Writes are at risk."), reason));
        }
        let reads = if world.config.sync {
            t!("Reads at a lagging follower wait for a sync.")
        } else {
            t!("Reads at a lagging follower can be stale.")
        };
        let can_lag = observation.state == ServiceState::Working && !world.network.rules.is_empty();
        can_lag.then(|| Description::new("", reads))
    }

    fn needs_simple_majority(world: &World) -> bool {
        world.config.quorum
    }

    /// An election, and then the first two phases, each have to finish within one timeout.
    fn can_any_majority_elect(world: &World) -> bool {
        world.config.settle + 6 * world.network.config.delay_max < world.config.timeout_max
    }
}
