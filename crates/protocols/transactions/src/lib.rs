//! Transactions: all of their effects happen, or none.

pub mod acid;
pub mod atomic_commit;
pub mod saga;
