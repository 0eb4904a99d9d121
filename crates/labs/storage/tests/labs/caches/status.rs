//! Tests the lab's status.

use super::LAB;
use netsplit_kit::script::{cut, run_command};
use netsplit_sim::ServiceState::{Blocked, Partial, Working};
use netsplit_sim::{MS, Micros, NodeId, NodeSet, Part, Setting, Sim, Value};
use netsplit_storage::caches::{Scheme, param};
use netsplit_test_kit::inspect::{field_value, responsive};
use netsplit_test_kit::status::{
    Experience, StatusTrial, after_scene, apply, assert_status, run_for, wait_until,
};

const QUIET: Setting = param::pause.ms(0);
const SHORT_TOKENS: Setting = param::token_interval.ms(500);

pub static TRIAL: StatusTrial = StatusTrial {
    settings: &[
        &[QUIET, SHORT_TOKENS],
        &[QUIET, param::web_servers.is(3), param::tokens.off(), param::ration.off()],
        &[QUIET, param::scheme.is(Scheme::Expiry)],
        &[QUIET, param::scheme.is(Scheme::Callbacks)],
        &[QUIET, param::scheme.is(Scheme::Leases)],
    ],
    gap: 500 * MS,
    judge,
    prompt: 500 * MS,
    patience: 6_000 * MS,
    states: &[Blocked, Partial, Working],
};

fn role(world: &dyn Sim, node: NodeId) -> &'static str {
    world.glyph(node).role.id()
}

/// Whether the inspector shows a copy that differs from the price, although no write is under way. Copies that
/// expire are meant to be stale for a while.
fn has_stale_copy(world: &dyn Sim) -> bool {
    let nodes = || (0..world.node_names().len()).map(NodeId::from);
    let price = nodes().find_map(|node| field_value(world, node, "value"));
    let mut copies = nodes().map(|node| field_value(world, node, "cached copy"));
    world.setting("scheme") != Some(param::scheme.is(Scheme::Expiry).value)
        && nodes().all(|node| role(world, node) != "writing")
        && copies.any(|copy| !matches!(copy, None | Some(Value::None)) && copy != price)
}

fn treats_a_server_as_down(world: &dyn Sim, server: NodeId) -> bool {
    field_value(world, server, "treats as down")
        .is_some_and(|down| down != Value::list(NodeSet::default().iter()))
}

fn shows_error(world: &dyn Sim, server: NodeId) -> bool {
    let picture = world.picture().expect("the lab has a picture");
    matches!(picture.cards[server.index()].parts.first(), Some(Part::Value(text, ..)) if text == "ERROR")
}

/// Each web server tries a read and a write once it is idle, and must end up idle without an error.
fn judge(world: &mut dyn Sim, time: Micros) -> Experience {
    let servers = responsive(world, "web server");
    let was_impaired =
        has_stale_copy(world) || servers.iter().any(|server| treats_a_server_as_down(world, *server));
    let mut experience = Experience { was_impaired, ..Experience::default() };
    for (command, arguments) in [("read", &[][..]), ("write", &[("price", "7")][..])] {
        let mut asked = NodeSet::default();
        let mut done = NodeSet::default();
        wait_until(&mut *world.fork(), time, |world| {
            for server in servers.iter().copied() {
                if role(world, server) != "idle" || done.contains(server) {
                    continue;
                }
                if asked.contains(server) && !shows_error(world, server) {
                    done.insert(server);
                } else {
                    asked.insert(server);
                    apply(world, &run_command(server, command, arguments));
                }
            }
            done.len() == servers.len()
        });
        for server in &servers {
            experience.record(*server, done.contains(*server));
        }
    }
    experience
}

#[test]
fn hits_on_one_side_of_a_partition_are_mentioned() {
    let world = &mut *after_scene(&LAB, "warm-up");
    apply(world, &cut(&[&[NodeId(0), NodeId(3)], &[NodeId(1), NodeId(2)]]));
    assert_status(world, Partial, "W1 can't reach Database.");
    let sides: Vec<String> = world.status().unwrap().sides.into_iter().map(|side| side.text).collect();
    assert_eq!(sides, ["cache hits only", "can read and write"]);
}

#[test]
fn a_queued_write_follows_the_current_request() {
    let world = &mut *after_scene(&LAB, "warm-up");
    apply(world, &run_command(NodeId(0), "read", &[]));
    apply(world, &run_command(NodeId(0), "queue-write", &[("price", "77")]));
    run_for(world, 500 * MS);
    assert!(format!("{:?}", world.picture().unwrap().cards[2]).contains("€77"));
}
