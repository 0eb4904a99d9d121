//! Finds out which clients can still get a job done, by giving them jobs in a copy of the world.

use super::live::{World, client, is_connected, job, unlock};
use crate::coordination::{Kind, Node, PUBLISHER, Phase, Recipe};
use netsplit_kit::outlook::Outlook;
use netsplit_kit::quorum::Tally;
use netsplit_sim::{Input, MS, Micros, When};

/// Enough for every client's calls, and for the heartbeats of several session timeouts.
const EVENTS_PER_CLIENT: u64 = 80;
/// No setting lets a running client stay silent for this many µs.
const SILENCE_MAX: Micros = 60_000 * MS;

pub fn outlook(world: &World) -> Outlook {
    let has_jobs = world.config.recipe != Recipe::Configuration || is_connected(world, PUBLISHER);
    let hopeful = world.running(Kind::Client).filter(|client| has_jobs && is_connected(world, *client));
    let mut served = hopeful.fold(Tally::default(), Tally::with);
    let mut future = world.future();
    // A first request can slip in just ahead of a znode that goes on to block the queue.
    for _ in 0..2 {
        served = Round::default().play(&mut future, served, EVENTS_PER_CLIENT * world.config.clients);
    }
    Outlook::new(world.running(Kind::Client), |client| served.contains(client))
}

/// One new job for every client.
#[derive(Default)]
struct Round {
    started: Tally,
    finished: Tally,
}

impl Round {
    /// Returns those of the `hopeful` clients that finish within this many `events`.
    fn play(mut self, future: &mut netsplit_sim::World<Node>, hopeful: Tally, events: u64) -> Tally {
        for _ in 0..events {
            if self.finished.among(hopeful) == hopeful {
                break;
            }
            for input in self.observe(&future.live_context()) {
                future.apply_input(&input, None).expect("a lab accepts its own commands");
            }
            let now = future.when();
            future.run(When { at: now.at + SILENCE_MAX, events: now.events + 1 }, None);
        }
        self.finished.among(hopeful)
    }

    /// Notes each client's progress, and returns the commands that start jobs and cut the holder's work short.
    fn observe(&mut self, world: &World) -> Vec<Input> {
        let mut commands = Vec::new();
        for node in world.running(Kind::Client) {
            let Some(client) = client(world, node) else { continue };
            commands.extend((client.phase == Phase::Holding).then(|| unlock(node)));
            match client.phase {
                Phase::Idle | Phase::Holding if self.started.contains(node) => self.finished.add(node),
                Phase::Reading { .. } if self.started.contains(PUBLISHER) => self.started.add(node),
                Phase::Idle => {
                    if let Some(job) = job(world, node) {
                        self.started.add(node);
                        commands.push(job.input);
                    }
                }
                _ => {}
            }
        }
        commands
    }
}
