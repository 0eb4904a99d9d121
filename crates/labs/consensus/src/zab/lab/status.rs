//! What Zab adds to the status of a replicated log: epochs, the phases that begin them, and stale reads.

use crate::log_service::LogService;
use crate::log_status::{Cluster, LogStatus};
use crate::zab::{Client, Config, Disk, Phase, Server, Step, Zab};
use netsplit_kit::quorum::Tally;
use netsplit_sim::{LiveContext, Micros, NodeId, ServiceState, Status};
use netsplit_text::t;

type World<'a> = LiveContext<'a, Zab>;

pub fn status(world: &World) -> Status {
    let cluster = Cluster::of(world);
    let mut status = cluster.status();
    if !world.config.quorum {
        status.evidence.clear();
        if let Some(stale) = cluster.stale_leader() {
            t!("Writes are at risk.").clone_into(&mut status.headline);
            status.detail = t!(
                "{leader} can't reach a majority, but commits on its own until it steps down.",
                leader = world.title(stale)
            );
        }
    }
    status
}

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

    /// An election, and then the first two phases, each have to finish within one timeout.
    fn needs_forecast(world: &World) -> bool {
        world.config.settle + 6 * world.network.config.delay_max >= world.config.timeout_max
    }

    fn describe_leader(world: &World, leader: NodeId, count: u64, all: u64) -> String {
        let epoch = world.node(leader).disk.current_epoch;
        let leader = world.title(leader);
        t!("{leader} leads epoch {epoch} and can reach {count} of {all} servers.", leader, epoch, count, all)
    }

    fn describe_slow_links(config: &Config) -> &'static str {
        if config.sync {
            t!("Reads at a lagging follower wait for a sync.")
        } else {
            t!("Reads at a lagging follower can be stale.")
        }
    }

    fn failover(world: &World, majority: Tally) -> Status {
        let leaders = majority.iter().filter_map(|node| Some((leading_step(world.node(node).state?)?, node)));
        let prospective = leaders.filter(|(step, _)| *step < Step::Broadcast).max();
        let count = majority.count();
        let all = world.config.servers;
        let detail = match prospective.map(|(step, node)| (step, world.title(node))) {
            Some((Step::Synchronization, leader)) => {
                t!("Synchronization: {leader} needs a majority to copy its history.", leader)
            }
            Some((_, leader)) => t!("Discovery: {leader} needs a majority to promise a new epoch.", leader),
            None => {
                t!("{count} of {all} servers can reach a majority and will elect a new leader.", count, all)
            }
        };
        Status::new(ServiceState::Recovering, t!("Writes are on hold."), detail)
    }
}
