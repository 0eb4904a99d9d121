//! The swarm's status: which downloads can finish, and which pieces are out of reach.

use super::availability::{
    final_pieces, has_one_way_cut, is_choking_hasty, is_complete, is_uploader, running, stored, whole_file,
    within_reach,
};
use super::live::{World, needs_new_file};
use crate::swarm::{SEED, param};
use netsplit_kit::outlook::Outlook;
use netsplit_kit::reach::loses_everything;
use netsplit_kit::remedy::{Remedy, after, find_remedy};
use netsplit_kit::script::set;
use netsplit_kit::status_words::{names, outages, sentences};
use netsplit_sim::ServiceState::{Blocked, Finished, Working};
use netsplit_sim::{NodeId, NodeSet, SideNote, Status};
use netsplit_text::t;

pub fn status(world: &World) -> Status {
    let peers = outlook(world);
    let status = match peers.unserved.iter().next() {
        Some(first) => stuck(world, &peers, first),
        None if peers.served.is_empty() => {
            peers.complete(Status::new(Blocked, t!("No peer is running."), ""), world, world.ids(), &outlook)
        }
        None if peers.served.iter().all(|peer| is_complete(world, peer)) => finished(world),
        None => spreading(world),
    };
    let sides = world.sides().into_iter().map(|side| side_note(world, &peers, side)).collect();
    Status { sides, unserved: peers.unserved, ..status }
}

fn outlook(world: &World) -> Outlook {
    let pieces = final_pieces(world);
    let downloaders = running(world).filter(|node| *node != SEED || !is_complete(world, SEED));
    Outlook::new(downloaders, |peer| pieces[peer.index()] == whole_file(world))
}

fn finished(world: &World) -> Status {
    let partition = if world.network.cuts.is_empty() { "" } else { t!("The partition doesn't change that.") };
    let next = if needs_new_file(world) {
        t!("Next, the seed shares a new file.")
    } else if !world.is_up(SEED) {
        t!("The seed is needed only for a new file.")
    } else if world.last_change_at.is_none() {
        t!("The seed is no longer needed.")
    } else {
        ""
    };
    let detail = sentences(&[&outages(world, world.ids()), partition, next]);
    Status::new(Finished, t!("Every running peer has the whole file."), detail)
}

fn spreading(world: &World) -> Status {
    let uploaders = running(world).filter(|node| *node != SEED && is_uploader(world, *node));
    let shared = uploaders.fold(0, |all, peer| all | stored(world, peer));
    let why = if !world.network.cuts.is_empty() {
        t!("Despite the partition, every running peer can get every piece.")
    } else if world.network.config.loss > 0 {
        t!("Lost messages delay the downloads.")
    } else if shared == whole_file(world) {
        t!("Between them, the running peers have every piece.")
    } else if !world.is_up(SEED) {
        t!("The last missing pieces are already on their way.")
    } else if !world.config.together {
        t!("Only the seed uploads, so every download depends on it.")
    } else {
        t!("The peers still depend on the seed for some pieces.")
    };
    Status::new(Working, t!("The file is spreading."), sentences(&[&outages(world, world.ids()), why]))
}

fn stuck(world: &World, peers: &Outlook, first: NodeId) -> Status {
    let headline = if peers.served.is_empty() {
        t!("No download can finish.").to_owned()
    } else {
        t!("{peers} can't finish downloading.", peers = names(world, peers.unserved.iter()))
    };
    let evidence = shortage(world, &peers.unserved, first);
    let mut status =
        Status::new(peers.state(), headline, sentences(&[&evidence, &outages(world, world.ids())]));
    remedy(world, peers).add_to(&mut status);
    Status { evidence, ..status }
}

/// Says what the `unserved` peers lack. If that differs, it speaks of the `first`.
fn shortage(world: &World, unserved: &NodeSet, first: NodeId) -> String {
    let pieces = within_reach(world);
    let all = world.config.pieces;
    let missing = whole_file(world) & !pieces[first.index()];
    match missing.count_ones() {
        _ if loses_everything(world.network) => t!("The network loses every message.").to_owned(),
        _ if world.is_disk_stalled(first) => String::new(),
        0 if is_choking_hasty(world) => t!("Peers are choked before their requests arrive.").to_owned(),
        0 if has_one_way_cut(world) => t!("Requests are lost on a one-way link.").to_owned(),
        0 => t!("An unanswered request is never repeated.").to_owned(),
        _ if unserved.iter().any(|peer| pieces[peer.index()] != pieces[first.index()]) => {
            t!("Some pieces are unavailable.").to_owned()
        }
        1 => t!("No reachable uploader has piece {piece}.", piece = missing.trailing_zeros() + 1),
        _ if missing == whole_file(world) => t!("No pieces are available.").to_owned(),
        count => t!("{count} of the {all} pieces are unavailable.", count, all),
    }
}

fn remedy(world: &World, peers: &Outlook) -> Remedy {
    // A repair that frees one peer but strands another is no remedy.
    let helps = |repaired: &World| {
        let served = outlook(repaired).served;
        served.len() > peers.served.len() && served.iter().any(|peer| peers.unserved.contains(peer))
    };
    let repair = find_remedy(world, world.ids(), &helps);
    if !repair.inputs.is_empty() {
        return repair;
    }
    let rule = vec![set(param::again.on())];
    if !world.config.again && helps(&after(world, &rule).live_context()) {
        return Remedy { text: t!("Turn on “Repeat requests”.").to_owned(), inputs: rule };
    }
    Remedy { text: t!("Change the settings or start a new run.").to_owned(), inputs: Vec::new() }
}

fn side_note(world: &World, peers: &Outlook, side: NodeSet) -> SideNote {
    let members = || running(world).filter(|node| side.contains(*node));
    let (is_working, text) = if members().next().is_none() {
        (false, t!("no running node"))
    } else if members().any(|node| peers.unserved.contains(node)) {
        (false, t!("pieces are missing"))
    } else if members().all(|node| is_complete(world, node)) {
        (true, t!("has the whole file"))
    } else {
        (true, t!("can get every piece"))
    };
    SideNote::new(side, is_working, text)
}
