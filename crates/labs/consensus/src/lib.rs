//! Consensus protocols, which make nodes agree on a value or on an order of operations.

mod committed;
mod connectivity;
pub mod flp;
pub mod generals;
pub mod multi_paxos;
pub mod paxos;
pub mod pbft;
pub mod proof_of_stake;
pub mod proof_of_work;
pub mod raft;
pub mod zab;
