//! Conditional writes, for storage that is unaware of leases and so can't check fencing tokens.
//!
//! A write includes the balance that its worker read, and the storage compares and writes in one atomic step.
//! This is compare-and-set, or HTTP's `If-Match` (RFC 9110, §13.1.1). It prevents lost updates, but it
//! doesn't fence: a former leader's write succeeds as long as the balance hasn't changed.

use super::message::StorageOperation;
use super::storage::Account;

impl Account {
    /// Returns whether `operation` is a conditional write whose expected balance differs from the current
    /// one.
    pub(super) fn conflicts_with(&self, operation: StorageOperation) -> bool {
        matches!(operation, StorageOperation::Write { expected: Some(read), .. } if read != self.balance)
    }
}
