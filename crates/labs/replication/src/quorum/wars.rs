//! WARS, the model that Bailis et al. 2012 use to predict staleness (§4). It consists of four latencies: a
//! coordinator's write (W), its acknowledgement (A), a coordinator's read (R) and its response (S).
//!
//! The distributions are the paper's fits to production latencies (table 3), converted from ms to µs.

use netsplit_sim::{DelayDistribution, DelayRule};

netsplit_sim::choices! {
    /// Where the latencies come from: the network's own settings, or the paper's LNKD-SSD and LNKD-DISK.
    pub enum Distribution {
        Network "network dials" => "network settings",
        Ssd "SSD",
        Disk "DISK" => "disk",
    }
}

/// LNKD-SSD: a mixture of a Pareto distribution (91.22%, xm = 0.235, α = 10) and an exponential distribution
/// (λ = 1.66).
const SSD: DelayDistribution =
    DelayDistribution::Mixture { share_milli: 91_220, min: 235, alpha_milli: 10_000, mean: 602 };
/// Writes in LNKD-DISK: a mixture of a Pareto distribution (38%, xm = 1.05, α = 1.51) and an exponential
/// distribution (λ = 0.183).
const DISK_WRITES: DelayDistribution =
    DelayDistribution::Mixture { share_milli: 38_000, min: 1_050, alpha_milli: 1_510, mean: 5_464 };

/// Returns the delay rules for the W, A, R and S messages.
pub fn delays(distribution: Distribution) -> Vec<DelayRule> {
    let writes = match distribution {
        Distribution::Ssd => SSD,
        Distribution::Disk => DISK_WRITES,
        Distribution::Network => return Vec::new(),
    };
    let delays = [("Write", writes), ("Ack", SSD), ("Read", SSD), ("Response", SSD)];
    delays.map(|(kind, delay)| DelayRule::for_message_kind(kind, delay)).into()
}
