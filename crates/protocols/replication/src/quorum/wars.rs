//! WARS, the model with which Bailis et al. 2012 predict staleness (§4): how long a coordinator's write (W)
//! takes, its acknowledgement (A), a coordinator's read (R) and the response to it (S).
//!
//! The distributions are theirs, fitted to latencies in production (table 3): in ms there, in µs here.

use netsplit_sim::{DelayDistribution, DelayRule};

netsplit_sim::choices! {
    /// Where the latencies come from: the network's own settings, or the paper's LNKD-SSD and LNKD-DISK.
    pub enum Distribution {
        Network "network dials" => "network settings",
        Ssd "SSD",
        Disk "DISK" => "disk",
    }
}

/// LNKD-SSD: 91.22 % Pareto (xm = .235, α = 10), the others exponential (λ = 1.66).
const SSD: DelayDistribution =
    DelayDistribution::Mixture { share_milli: 91_220, min: 235, alpha_milli: 10_000, mean: 602 };
/// LNKD-DISK's writes: 38 % Pareto (xm = 1.05, α = 1.51), the others exponential (λ = .183).
const DISK_WRITES: DelayDistribution =
    DelayDistribution::Mixture { share_milli: 38_000, min: 1_050, alpha_milli: 1_510, mean: 5_464 };

/// The delays of W, A, R and S.
pub fn delays(distribution: Distribution) -> Vec<DelayRule> {
    let writes = match distribution {
        Distribution::Ssd => SSD,
        Distribution::Disk => DISK_WRITES,
        Distribution::Network => return Vec::new(),
    };
    let delays = [("Write", writes), ("Ack", SSD), ("Read", SSD), ("Response", SSD)];
    delays.map(|(kind, delay)| DelayRule::for_message_kind(kind, delay)).into()
}
