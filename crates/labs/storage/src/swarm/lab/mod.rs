mod availability;
mod challenges;
mod commands;
mod experiments;
mod fault_model;
mod glossary;
mod live;
mod messages;
mod picture;
mod scenes;
mod status;
mod variants;
mod view;

pub use glossary::GLOSSARY;
pub use variants::VARIANTS;

use crate::swarm::param;
use netsplit_kit::lab::{About, Measured, Opening};
use netsplit_sim::Factory;
use netsplit_text::msg;

pub static FACTORY: Factory = Factory::of::<super::Peer>();

/// The default file: a proverb (John Heywood, 1546).
pub const TEXT: &str = "Many hands make light work.";

pub static ABOUT: About = About {
    id: "swarm",
    standard_name: Some("bittorrent"),
    title: "BitTorrent",
    group: "Storage and processing",
    hook: "A thousand downloads, one small server. How?",
    also: "bittorrent torrent p2p peer-to-peer file sharing tracker seeder leecher choking download cohen",
    about: "A file is cut into pieces. Peers upload the pieces that they already have while still \
        downloading the rest. Together, they form a swarm.",
    source: "Cohen, Incentives Build Robustness in BitTorrent, 2003",
    simplifications: &[
        msg!(
            "There is no tracker: all peers know each other from the start. They send no “interested” \
             messages either: an uploader works out for itself which peers lack its pieces."
        ),
        msg!(
            "Peers upload whole pieces, one at a time. BitTorrent's sub-pieces, pipelining, random first \
             piece, anti-snubbing and endgame mode are left out."
        ),
        msg!(
            "An uploader finishes the piece that it's sending, even if it chokes the receiver. In \
             BitTorrent, it would stop, and the receiver would keep the sub-pieces that had arrived."
        ),
        msg!(
            "The optimistic unchoke is chosen afresh in every choking interval. BitTorrent changes it only \
             once every three intervals."
        ),
        msg!(
            "A peer that has the whole file serves the others in turn. In the paper, it prefers the peers \
             that it can upload to fastest."
        ),
        msg!(
            "Peers don't forget a peer that has left: its pieces still count for rarest first, and it can \
             still be given an upload slot. In BitTorrent, the connection closes and the peer is dropped."
        ),
        msg!(
            "The default swarm is too small and short-lived for tit-for-tat to pay off, so a free rider \
             often finishes first. With 20 peers, 100 pieces, 4 upload slots and a choking interval of 2 \
             s, it is usually among the last, but still takes only about 6% longer than the average peer."
        ),
    ],
    opening: Opening::scene("small-swarm", "peer uploads"),
    scenes: scenes::SCENES,
    family: None,
    comparisons: challenges::COMPARISONS,
    challenges: challenges::CHALLENGES,
    story: &[super::story::STORY],
    experiments: experiments::EXPERIMENTS,
    fault_model: fault_model::FAULT_MODEL,
    judged: None,
    measured: Measured {
        loads: &[(msg!("5 peers"), &[]), (msg!("12 peers"), &[param::peers.is(12)])],
        sizes: &[(msg!("5 peers"), &[]), (msg!("20 peers"), &[param::peers.is(20)])],
    },
};
