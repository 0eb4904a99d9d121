//! Deterministic random numbers. Every draw is an integer from PCG-32, so a run is the same on every machine.
//!
//! Each node has its own stream. The network's draws for a message depend only on the seed and the message's
//! id, so dropping one message doesn't affect the draws for any other.

use super::ids::{Micros, NodeId};
use rand::{Rng, RngExt};
use rand_pcg::Pcg32;
use serde::{Deserialize, Serialize};

/// The denominator of a [`Probability`].
const MILLION: u32 = 1_000_000;

/// A probability in parts per million.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
pub struct Probability(pub u32);

impl Probability {
    /// Whether a uniform 32-bit draw counts as a success at this probability.
    pub fn is_hit_by_draw(self, draw: u32) -> bool {
        (u64::from(draw) * u64::from(MILLION)) >> 32 < u64::from(self.0)
    }
}

/// A node's own stream of random numbers.
#[derive(Clone, Debug, Serialize)]
pub struct RandomStream(#[serde(serialize_with = "state")] Pcg32);

fn state<S: serde::Serializer>(rng: &Pcg32, serializer: S) -> Result<S::Ok, S::Error> {
    // PCG doesn't expose its state, so serialise its next output instead.
    serializer.serialize_u64(rng.clone().next_u64())
}

impl RandomStream {
    /// Creates the stream for `node` in the run with this `seed`.
    pub fn new(seed: u64, node: NodeId) -> Self {
        // PCG sequences that start from the same state are correlated, so mix the node id into the state too.
        RandomStream(Pcg32::new(scramble_bits(seed ^ scramble_bits(u64::from(node.0))), u64::from(node.0)))
    }

    /// Returns a uniformly random integer in `low..=high`.
    pub fn random_in_range(&mut self, low: u64, high: u64) -> u64 {
        if low >= high { low } else { self.0.random_range(low..=high) }
    }

    pub fn random_bool(&mut self, chance: Probability) -> bool {
        chance.is_hit_by_draw(self.0.next_u32())
    }
}

/// The random draws that decide a message's fate. Every value is drawn, even if it goes unused.
#[derive(Clone, Copy, Debug)]
pub struct MessageRandomDraws {
    /// Decides the delay.
    pub delay: u64,
    /// Decides whether the message is lost.
    pub loss: u32,
    /// Decides whether the message is duplicated.
    pub duplicate: u32,
    /// Decides the duplicate's delay.
    pub duplicate_delay: u64,
    /// Decides how far a message travels before it is lost.
    pub progress: u32,
}

impl MessageRandomDraws {
    /// Returns only the draw for a message's delay, which is enough when there is no loss or duplication.
    #[inline]
    pub fn delay_draw(seed: u64, from: NodeId, to: NodeId, nth: u64) -> u64 {
        message_rng(seed, from, to, nth).next_u64()
    }

    /// Returns the draws for the `nth` message on the link `from → to`.
    pub fn for_message(seed: u64, from: NodeId, to: NodeId, nth: u64) -> Self {
        let mut rng = message_rng(seed, from, to, nth);
        MessageRandomDraws {
            delay: rng.next_u64(),
            loss: rng.next_u32(),
            duplicate: rng.next_u32(),
            duplicate_delay: rng.next_u64(),
            progress: rng.next_u32(),
        }
    }
}

/// Creates the generator for the `nth` message on the link `from → to`.
fn message_rng(seed: u64, from: NodeId, to: NodeId, nth: u64) -> Pcg32 {
    let link = u64::from(from.0) << 16 | u64::from(to.0);
    Pcg32::new(scramble_bits(seed ^ scramble_bits(nth ^ scramble_bits(link))), link)
}

/// `SplitMix64`'s finaliser: spreads a key over all 64 bits.
pub fn scramble_bits(key: u64) -> u64 {
    let mut z = key.wrapping_add(0x9e37_79b9_7f4a_7c15);
    z = (z ^ (z >> 30)).wrapping_mul(0xbf58_476d_1ce4_e5b9);
    z = (z ^ (z >> 27)).wrapping_mul(0x94d0_49bb_1331_11eb);
    z ^ (z >> 31)
}

/// A distribution of one-way delays, in µs.
#[derive(Clone, Copy, Debug, PartialEq, Serialize, Deserialize)]
pub enum DelayDistribution {
    /// Uniform over `min..=max`.
    Uniform {
        /// The minimum delay, in µs.
        min: Micros,
        /// The maximum delay, in µs.
        max: Micros,
    },
    /// Exponential with the given mean, in µs.
    Exponential { mean: Micros },
    /// Pareto with scale `min` (µs) and shape `alpha_milli / 1000`.
    Pareto {
        /// The minimum delay, in µs.
        min: Micros,
        /// The shape parameter, in thousandths.
        alpha_milli: u32,
    },
    /// Pareto for a share of the messages and exponential for the rest. Bailis et al. fitted this model to
    /// production latencies (*Probabilistically Bounded Staleness*, 2012, table 3).
    Mixture {
        /// The share of Pareto-distributed messages, in thousandths of a per cent.
        share_milli: u32,
        /// The minimum delay of the Pareto part, in µs.
        min: Micros,
        /// The shape parameter of the Pareto part, in thousandths.
        alpha_milli: u32,
        /// The mean of the exponential part, in µs.
        mean: Micros,
    },
}

/// 100%, in thousandths of a per cent.
const WHOLE_MILLI: u32 = 100_000;

/// The maximum delay: one day, in µs.
pub const DELAY_MAX: Micros = 86_400_000_000;

impl DelayDistribution {
    /// Whether all time parameters are at most [`DELAY_MAX`] and a mixture's share is at most 100%.
    pub fn is_within_limits(self) -> bool {
        match self {
            DelayDistribution::Uniform { max: longest, .. }
            | DelayDistribution::Exponential { mean: longest }
            | DelayDistribution::Pareto { min: longest, .. } => longest <= DELAY_MAX,
            DelayDistribution::Mixture { share_milli, min, mean, .. } => {
                share_milli <= WHOLE_MILLI && min.max(mean) <= DELAY_MAX
            }
        }
    }

    /// Maps a uniform 64-bit draw to a delay in µs.
    pub fn sample(self, draw: u64) -> Micros {
        match self {
            DelayDistribution::Uniform { min, max } => {
                let span = u128::from(max.saturating_sub(min)) + 1;
                min + ((u128::from(draw) * span) >> 64) as u64
            }
            DelayDistribution::Exponential { mean } => round(-(mean as f64) * libm::log(unit(draw))),
            DelayDistribution::Pareto { min, alpha_milli } => {
                round(min as f64 * libm::pow(unit(draw), -1000.0 / f64::from(alpha_milli.max(1))))
            }
            DelayDistribution::Mixture { share_milli, min, alpha_milli, mean } => {
                // One draw picks both the component and the delay. The range on each side of `border` is
                // rescaled to the full range, so the draw remains uniform.
                let border = (u128::from(share_milli) << 64) / u128::from(WHOLE_MILLI);
                let draw = u128::from(draw);
                if draw < border {
                    DelayDistribution::Pareto { min, alpha_milli }.sample(((draw << 64) / border) as u64)
                } else {
                    let rest = (1 << 64) - border;
                    DelayDistribution::Exponential { mean }.sample((((draw - border) << 64) / rest) as u64)
                }
            }
        }
    }
}

/// Maps a draw to a number in (0, 1].
fn unit(draw: u64) -> f64 {
    ((draw >> 11) + 1) as f64 / (1_u64 << 53) as f64
}

/// Rounds to the nearest µs and caps the result at one day, so that a long tail can't overflow a clock.
fn round(delay: f64) -> Micros {
    libm::round(delay).clamp(0.0, DELAY_MAX as f64) as Micros
}

#[cfg(test)]
mod tests {
    use super::*;

    /// Checks against reference vectors, because a run must be the same across library versions and
    /// platforms.
    #[test]
    fn random_draws_match_the_reference_vectors() {
        let mut stream = RandomStream::new(42, NodeId(3));
        let rolls: Vec<_> = (0..6).map(|_| stream.random_in_range(150_000, 300_000)).collect();
        let draws = MessageRandomDraws::for_message(42, NodeId(0), NodeId(1), 7);
        let delays = [
            DelayDistribution::Uniform { min: 10_000, max: 20_000 },
            DelayDistribution::Exponential { mean: 10_000 },
            DelayDistribution::Pareto { min: 10_000, alpha_milli: 1_500 },
            DelayDistribution::Mixture { share_milli: 38_000, min: 1_050, alpha_milli: 1_510, mean: 5_464 },
            DelayDistribution::Mixture { share_milli: 5_000, min: 1_050, alpha_milli: 1_510, mean: 5_464 },
        ]
        .map(|delay| delay.sample(draws.delay));
        assert_eq!(rolls, PINNED_ROLLS);
        assert_eq!(MessageRandomDraws::delay_draw(42, NodeId(0), NodeId(1), 7), draws.delay);
        assert_eq!((draws.loss, draws.duplicate, draws.progress), PINNED_DRAWS);
        assert_eq!(delays, PINNED_DELAYS);
    }

    const PINNED_ROLLS: [u64; 6] = [286_575, 164_808, 269_021, 271_466, 219_975, 158_955];
    const PINNED_DRAWS: (u32, u32, u32) = (1_078_566_156, 2_155_388_313, 21_483_914);
    const PINNED_DELAYS: [u64; 5] = [11_313, 20_301, 38_706, 2_122, 13_431];

    /// The mean of a mixture is the weighted mean of its components.
    #[test]
    fn the_mean_of_a_mixture_is_the_weighted_mean_of_its_parts() {
        let mut rng = RandomStream::new(3, NodeId(0));
        let mut mean = |delay: DelayDistribution| {
            (0..100_000).map(|_| delay.sample(rng.random_in_range(0, u64::MAX)) as f64).sum::<f64>()
                / 100_000.0
        };
        let mixture = |share_milli| DelayDistribution::Mixture {
            share_milli,
            min: 235,
            alpha_milli: 10_000,
            mean: 602,
        };
        // The mean of a Pareto distribution is min · α / (α − 1).
        let pareto = 235.0 * 10.0 / 9.0;
        let exponential = 602.0;
        for share in [0.0, 0.38, 0.9122, 1.0] {
            let found = mean(mixture((share * 100_000.0) as u32));
            let wanted = share * pareto + (1.0 - share) * exponential;
            assert!((found / wanted - 1.0).abs() < 0.02, "{share}: {found} against {wanted}");
        }
        assert!(mixture(100_000).is_within_limits() && !mixture(100_001).is_within_limits());
    }

    /// Across many seeds, the first draws of two nodes are uncorrelated.
    #[test]
    fn the_first_draws_of_two_nodes_are_uncorrelated() {
        let draw =
            |seed, node| RandomStream::new(seed, NodeId(node)).random_in_range(0, 2_000) as f64 - 1_000.0;
        let both = |seed| draw(seed, 0) * draw(seed, 1);
        let covariance = (0..20_000).map(both).sum::<f64>() / 20_000.0;
        // The variance of one draw is 333,000: independent draws have a covariance of 0, give or take 2,400.
        assert!(covariance.abs() < 10_000.0, "{covariance}");
    }

    #[test]
    fn random_booleans_are_true_with_the_given_probability() {
        let mut stream = RandomStream::new(1, NodeId(0));
        let hits = (0..100_000).filter(|_| stream.random_bool(Probability(250_000))).count();
        assert!((24_500..25_500).contains(&hits), "{hits}");
        assert!(!Probability(0).is_hit_by_draw(0) && Probability(MILLION).is_hit_by_draw(u32::MAX));
    }
}
