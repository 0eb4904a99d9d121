//! A retry budget, as a token bucket: each success earns a tenth of a retry, and at most ten retries can be
//! saved up. During an outage nothing succeeds, so the retries soon stop.

use serde::Serialize;

const RETRY_COST: u32 = 10;
const SUCCESS_REWARD: u32 = 1;
const BUCKET_SIZE: u32 = 10 * RETRY_COST;

#[derive(Clone, Copy, Debug, Serialize)]
pub struct Budget(u32);

impl Default for Budget {
    fn default() -> Self {
        Budget(BUCKET_SIZE)
    }
}

impl Budget {
    pub fn earn(&mut self) {
        self.0 = (self.0 + SUCCESS_REWARD).min(BUCKET_SIZE);
    }

    /// Spends the tokens for one retry, or returns false if there aren't enough.
    pub fn spend(&mut self) -> bool {
        let left = self.0.checked_sub(RETRY_COST);
        self.0 = left.unwrap_or(self.0);
        left.is_some()
    }

    pub fn retries(self) -> u32 {
        self.0 / RETRY_COST
    }
}
