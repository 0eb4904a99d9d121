//! Tests Raft's status.

use crate::status::{StatusTrial, ask_every_client};
use netsplit_consensus::raft::{lab::FACTORY, param};
use netsplit_kit::script::run_command;
use netsplit_sim::MS;
use netsplit_sim::ServiceState::{Blocked, Partial, Recovering, Working};

#[test]
fn the_status_agrees_with_what_clients_experience() {
    static TRIAL: StatusTrial = StatusTrial {
        factory: &FACTORY,
        settings: &[
            &[],
            &[param::servers.is(3)],
            &[param::servers.is(4), param::clients.is(3), param::prevote.on()],
        ],
        gap: 900 * MS,
        judge: |world| {
            ask_every_client(world, |client| run_command(client, "read", &[("key", "y")]), 40_000 * MS)
        },
        states: &[Working, Recovering, Partial, Blocked],
    };
    TRIAL.check();
}
