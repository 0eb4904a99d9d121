//! Conditional writes, for a storage that knows nothing about leases and so can't check fencing tokens.
//!
//! A write names the balance that its worker read, and the storage compares and writes in one atomic step. That is
//! compare-and-set, or HTTP's `If-Match` (RFC 9110, §13.1.1). It prevents lost updates, but it doesn't fence: a
//! former leader's write succeeds as long as the balance hasn't changed.

use super::message::StorageOperation;
use super::storage::Account;

impl Account {
    /// Whether this is a conditional write that expects a different balance.
    pub(super) fn conflicts_with(&self, operation: StorageOperation) -> bool {
        matches!(operation, StorageOperation::Write { expected: Some(read), .. } if read != self.balance)
    }
}
