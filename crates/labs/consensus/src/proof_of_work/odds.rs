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
        let zf = z as f64;
        let mf = m as f64;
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
/// fraction of the block interval. Block discovery is a Poisson process.
pub fn fork_rate(delay: f64) -> f64 {
    1.0 - exp(-delay)
}
