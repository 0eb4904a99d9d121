//! The swarm's status: which downloads can finish, and which pieces are out of reach.

use super::availability::{Bitfield, is_complete, is_unaware, is_uploader, running, stored, whole_file};
use super::live::{World, needs_new_file, new_file};
use crate::coverage::brief_cause;
use crate::swarm::{Peer, SEED};
use netsplit_kit::reach::{components, is_responsive};
use netsplit_kit::status_words::names;
use netsplit_sim::ServiceState::{Finished, Recovering, Working};
use netsplit_sim::{
    Attempt, Condition, Description, Need, NodeId, NodeSet, Observation, Progress, Repair, Request, Service,
    SideNote, Timing, names_in_words,
};
use netsplit_text::t;

/// A forecast has this many rounds of requests.
const ROUNDS: u64 = 4;
/// Each piece that a peer gets is announced to all others. Beyond this many announcements, no forecast gets to the
/// end of the downloads.
const ANNOUNCEMENTS_MAX: u64 = 2_500;
const NAMED_PIECES_MAX: u32 = 5;

pub const SERVICE: Service<Peer> =
    Service { progress, condition, repairs, describe, ..Service::new(needs, request, timing) };

fn downloaders(world: &World) -> impl Iterator<Item = NodeId> {
    running(world).filter(|node| *node != SEED || !is_complete(world, SEED))
}

fn needs(world: &World) -> Vec<Need> {
    downloaders(world).filter(|peer| is_responsive(world, *peer)).map(Need::of).collect()
}

fn piece_count(world: &World, peer: NodeId) -> u64 {
    stored(world, peer).count_ones().into()
}

fn is_large(world: &World) -> bool {
    world.config.peers.pow(2) * world.config.pieces > ANNOUNCEMENTS_MAX
}

/// Returns how many more pieces a peer needs in each round. In a large swarm, any progress has to do.
fn portion(world: &World) -> u64 {
    if is_large(world) { 1 } else { world.config.pieces.div_ceil(ROUNDS) }
}

fn request(world: &World, need: Need) -> Request {
    Request {
        inputs: Vec::new(),
        mark: world.config.pieces.min(piece_count(world, need.user) + portion(world)),
    }
}

/// A forecast can end before a download does, so new pieces don't count while another one is out of reach.
fn progress(world: &World, attempt: &Attempt) -> Progress {
    let peer = attempt.need.user;
    let has_portion = piece_count(world, peer) >= attempt.mark;
    Progress::served_if(has_portion && (is_large(world) || unavailable(world, peer) == 0))
}

/// At worst, a peer waits for its turn at the seed, which uploads every piece itself.
fn timing(world: &World) -> Timing {
    let config = world.config;
    let turns = config.peers.div_ceil(config.slots) + 2;
    let uploads = portion(world) * config.peers;
    Timing {
        hops: 2 * portion(world) + 4,
        work: turns * config.period + uploads * config.upload,
        timeout: 2 * config.period,
    }
}

fn condition(world: &World) -> Condition {
    let is_done =
        downloaders(world).next().is_some() && downloaders(world).all(|peer| is_complete(world, peer));
    if is_done {
        Condition::Finished
    } else if is_announcement_late(world) {
        Condition::Impaired
    } else {
        Condition::Normal
    }
}

/// Whether a fault or repair has come since the newest file was shared, and a peer still hasn't heard of that file.
fn is_announcement_late(world: &World) -> bool {
    world.last_change_at > world.last_command_at
        && running(world).any(|peer| is_responsive(world, peer) && is_unaware(world, peer))
}

/// A wipe can destroy the only copy of a piece.
fn repairs(world: &World) -> Vec<Repair> {
    vec![Repair { text: t!("Share a new file.").to_owned(), inputs: vec![new_file(world)] }]
}

fn describe(world: &World, observation: &Observation) -> Description {
    let description = match (observation.state, observation.unmet.first()) {
        (Finished, _) => Description::new(t!("Every running peer has the whole file."), role_of_seed(world)),
        (Working, _) => Description::new(t!("The file is spreading."), dependence(world)),
        (Recovering, _) if is_announcement_late(world) => {
            Description::new("", t!("Not every peer has heard of the new file yet."))
        }
        (_, Some(first)) if !observation.is_network_to_blame() => stuck(world, observation, first.user),
        _ if downloaders(world).next().is_none() => Description::new(t!("No peer is running."), ""),
        _ => Description::default(),
    };
    let sides = world.sides().into_iter().filter_map(|side| side_note(world, observation, side)).collect();
    Description { sides, ..description }
}

fn role_of_seed(world: &World) -> &'static str {
    if needs_new_file(world) {
        t!("Next, the seed shares a new file automatically.")
    } else {
        t!("The seed is needed only for a new file.")
    }
}

fn dependence(world: &World) -> &'static str {
    if offered(world, running(world).filter(|node| *node != SEED)) == whole_file(world) {
        t!("Between them, the running peers have every piece.")
    } else if !world.is_up(SEED) {
        ""
    } else if world.config.together {
        t!("The peers still depend on the seed for some pieces.")
    } else {
        t!("Only the seed uploads, so every download depends on it.")
    }
}

fn stuck(world: &World, observation: &Observation, first: NodeId) -> Description {
    let headline = if observation.met.is_empty() {
        t!("No download can finish.").to_owned()
    } else {
        t!("{peers} can't finish downloading.", peers = names(world, observation.unserved().iter()))
    };
    // An uploader's last piece can still be on its way.
    let future = world.after(world.slowest_delay() + 1);
    let shortage = shortage(&future.live_context(), observation, first);
    Description::new(headline, if shortage.is_empty() { brief_cause(observation) } else { &shortage })
}

/// Returns the pieces that any of `peers` would upload.
fn offered(world: &World, peers: impl Iterator<Item = NodeId>) -> Bitfield {
    peers.filter(|peer| is_uploader(world, *peer)).fold(0, |all, peer| all | stored(world, peer))
}

/// Returns the missing pieces that no chain of uploaders can bring to a peer.
fn unavailable(world: &World, peer: NodeId) -> Bitfield {
    let uploaders = running(world).filter(|node| is_uploader(world, *node));
    let nodes = [peer].into_iter().chain(uploaders).collect();
    let in_reach = components(nodes, &|a, b| world.are_connected(a, b)).swap_remove(0);
    whole_file(world) & !stored(world, peer) & !offered(world, in_reach.into_iter())
}

/// Says what the unserved peers lack, of which `first` is one.
fn shortage(world: &World, observation: &Observation, first: NodeId) -> String {
    let unserved = observation.unserved();
    let missing = unavailable(world, first);
    let some = t!("Some pieces are out of reach.");
    match missing.count_ones() {
        0 if world.config.again => String::new(),
        0 => t!("An unanswered request is never repeated.").to_owned(),
        // The pieces are within reach of the peers that are served.
        _ if !observation.met.is_empty() => String::new(),
        _ if unserved.iter().any(|peer| unavailable(world, peer) != missing) => some.to_owned(),
        1 => t!("No reachable uploader has piece {piece}.", piece = missing.trailing_zeros() + 1),
        _ if missing == whole_file(world) => t!("No reachable uploader has any piece.").to_owned(),
        2..=NAMED_PIECES_MAX => {
            let numbers = (1..=world.config.pieces).filter(|number| missing >> (number - 1) & 1 == 1);
            let pieces = names_in_words(&numbers.map(|number| number.to_string()).collect::<Vec<_>>());
            t!("Pieces {pieces} are out of reach.", pieces)
        }
        _ => some.to_owned(),
    }
}

fn side_note(world: &World, observation: &Observation, side: NodeSet) -> Option<SideNote> {
    let members = || running(world).filter(|node| side.contains(*node));
    let (is_working, text) = if members().next().is_none() {
        (false, t!("no running node"))
    } else if observation.unmet.iter().any(|need| side.contains(need.user)) {
        (false, t!("pieces are missing"))
    } else if members().all(|node| is_complete(world, node)) {
        (true, t!("has the whole file"))
    } else if is_large(world) {
        return None;
    } else {
        (true, t!("can get every piece"))
    };
    Some(SideNote::new(side, is_working, text))
}
