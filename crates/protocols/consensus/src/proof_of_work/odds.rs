//! The papers' formulas for the probability of a double spend, the revenue from selfish mining and the fork
//! rate.

use libm::{exp, pow};

/// Returns the probability that an attacker with a share `q` of the hash rate reverses a payment with `z`
/// confirmations. Follows Nakamoto 2008, §11, which approximates the attacker's progress by a Poisson
/// distribution.
pub fn nakamoto(q: f64, z: u64) -> f64 {
    let p = 1.0 - q;
    if q >= p {
        return 1.0;
    }
    let lambda = z as f64 * (q / p);
    let mut poisson = exp(-lambda);
    let mut sum = 1.0;
    for k in 0..=z {
        if k > 0 {
            poisson *= lambda / k as f64;
        }
        sum -= poisson * (1.0 - pow(q / p, (z - k) as f64));
    }
    sum
}

/// Returns the exact probability of a double spend (Rosenfeld 2014, §4). The attacker mines one block before
/// paying and needs a strictly longer chain; its progress has a negative binomial distribution.
pub fn rosenfeld(q: f64, z: u64) -> f64 {
    let p = 1.0 - q;
    if q >= p {
        return 1.0;
    }
    // Each term is C(m + z − 1, m) × (p^z q^m − p^m q^z).
    let mut ways = 1.0;
    let mut sum = 1.0;
    for m in 0..=z {
        if m > 0 {
            ways *= (m + z - 1) as f64 / m as f64;
        }
        let (zf, mf) = (z as f64, m as f64);
        sum -= ways * (pow(p, zf) * pow(q, mf) - pow(p, mf) * pow(q, zf));
    }
    if z == 0 { 1.0 } else { sum }
}

/// Returns a selfish pool's share of the blocks in the longest chain (Eyal and Sirer 2014, equation 8).
/// `alpha` is the pool's share of the hash rate, and `gamma` is the share of honest miners that build on the
/// pool's block in a tie.
pub fn selfish_revenue(alpha: f64, gamma: f64) -> f64 {
    let honest = 1.0 - alpha;
    let above = alpha * honest * honest * (4.0 * alpha + gamma * (1.0 - 2.0 * alpha)) - alpha * alpha * alpha;
    above / (1.0 - alpha * (1.0 + (2.0 - alpha) * alpha))
}

/// Returns the probability that a block is found while another is still propagating, given the `delay` as a
/// fraction of the block interval. Blocks are found as a Poisson process.
pub fn fork_rate(delay: f64) -> f64 {
    1.0 - exp(-delay)
}

#[cfg(test)]
mod tests {
    use super::*;

    /// Nakamoto 2008, §11: the tables for q = 0.1 and 0.3.
    #[test]
    fn catch_up_probabilities_match_nakamotos_table() {
        let tenth = [
            1.0,
            0.204_587_3,
            0.050_977_9,
            0.013_172_2,
            0.003_455_2,
            0.000_913_7,
            0.000_242_8,
            0.000_064_7,
            0.000_017_3,
            0.000_004_6,
            0.000_001_2,
        ];
        for (z, known) in (0..).zip(tenth) {
            assert!((nakamoto(0.1, z) - known).abs() < 5.1e-8, "z = {z}: {}", nakamoto(0.1, z));
        }
        for (z, known) in [(5, 0.177_352_3), (10, 0.041_660_5), (25, 0.000_613_2), (50, 0.000_000_6)] {
            assert!((nakamoto(0.3, z) - known).abs() < 5.1e-8, "z = {z}: {}", nakamoto(0.3, z));
        }
    }

    /// Rosenfeld 2014, Table 1, for q = 10%. The paper gives the values as percentages.
    #[test]
    fn exact_probabilities_match_rosenfelds_table() {
        for (z, known) in [(1, 0.2), (2, 0.056), (3, 0.017_12), (4, 0.005_46), (5, 0.001_78), (6, 0.000_59)] {
            assert!((rosenfeld(0.1, z) - known).abs() < 5.1e-6, "z = {z}: {}", rosenfeld(0.1, z));
        }
    }

    /// Eyal and Sirer 2014, §4: selfish mining pays above a third of the hash rate, or above a quarter if
    /// half of the honest miners back the pool.
    #[test]
    fn selfish_mining_pays_only_above_the_threshold() {
        for (alpha, gamma) in [(1.0 / 3.0, 0.0), (0.25, 0.5)] {
            assert!((selfish_revenue(alpha, gamma) - alpha).abs() < 1e-12);
            assert!(selfish_revenue(alpha + 0.01, gamma) > alpha + 0.01);
            assert!(selfish_revenue(alpha - 0.01, gamma) < alpha - 0.01);
        }
    }
}
