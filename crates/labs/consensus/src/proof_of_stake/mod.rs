//! Proof of stake: validators with a deposit take turns proposing blocks, their votes finalize the chain, and
//! a validator that votes for two conflicting branches loses its deposit.
//!
//! Source: Vitalik Buterin and Virgil Griffith, *Casper the Friendly Finality Gadget*, 2017. §2 is
//! implemented in `stake` (deposits), `votes` (checkpoints, links, justification and finalization) and
//! `slashing` (the two commandments). `fork_choice` follows §2.2, `inactivity_leak` follows §4.2, and
//! `properties` checks the safety theorem of §2.1.
//!
//! Casper votes on a chain that a separate mechanism proposes. Here each slot has one proposer, drawn at
//! random in proportion to stake. Votes are also included in blocks, so a validator that has the chain has
//! the votes. Validators never join or leave (§3), so there are no long-range attacks (§4.1), and they earn
//! no rewards.

mod block;
pub mod byzantine;
mod disk;
mod fork_choice;
mod given;
mod inactivity_leak;
pub mod lab;
mod message;
pub mod parameters;
mod payments;
mod properties;
mod slashing;
mod stake;
pub mod story;
mod validator;
mod vote_set;
mod votes;

pub use block::{Block, Chain, Evidence, Vote};
pub use disk::Disk;
pub use message::Message;
pub use parameters::{Config, param};
pub use properties::Monitors;
pub use validator::Validator;
pub use vote_set::VoteSet;

use netsplit_sim::{ByzantineFault, NodeId, NodeSpec, Protocol, Timeouts};
use netsplit_text::noun;
use serde::Serialize;

#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize)]
pub enum Timer {
    /// Fires at the start of each slot.
    Slot,
}

pub type Context<'a> = netsplit_sim::Context<'a, Validator>;

impl Protocol for Validator {
    type Kind = ();
    type Message = Message;
    type Timer = Timer;
    /// The number of a payment to submit.
    type Command = u64;
    type Config = Config;
    type Disk = Disk;

    const TIMEOUTS: Timeouts = &[&[param::slot]];
    const BYZANTINE_FAULTS: &'static [ByzantineFault] = byzantine::BYZANTINE_FAULTS;

    fn roster(config: &Config) -> Vec<NodeSpec<Self>> {
        NodeSpec::peer("v", (), noun!("validator")).numbered(config.validators).collect()
    }

    fn start((): (), cx: &mut Context) -> Self {
        Validator::start(cx)
    }

    fn on_message(&mut self, from: NodeId, message: Message, cx: &mut Context) {
        byzantine::with_each_face(self, Some(from), cx, |validator, cx| match &message {
            Message::Block(block) => validator.on_blocks(from, std::slice::from_ref(block), cx),
            Message::Blocks(blocks) => validator.on_blocks(from, blocks, cx),
            Message::Request(wanted) => Validator::send_missing_blocks(from, *wanted, cx),
            Message::Vote(vote) => validator.on_vote(*vote, cx),
            Message::Payment(payment) => payments::remember(*payment, cx),
        });
    }

    fn on_timer(&mut self, Timer::Slot: Timer, cx: &mut Context) {
        byzantine::with_each_face(self, None, cx, Validator::on_slot);
    }

    fn on_command(&mut self, payment: u64, cx: &mut Context) {
        byzantine::with_each_face(self, None, cx, |_, cx| payments::submit(payment, cx));
    }

    /// The deposits are part of the genesis block, which a rebuilt validator gets with its software.
    fn finish_wipe(new: &mut Disk, old: Disk) {
        *new = Disk::with_deposits(old.head_block().given_deposits.clone());
    }
}
