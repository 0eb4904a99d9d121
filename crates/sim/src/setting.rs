//! Settings written in code. The compiler checks their names and units against the protocol's parameters.

use super::facade::Sim;
use super::ids::{MS, Micros};

/// A parameter together with a value for it.
///
/// If a [`config!`](crate::config) ends with `pub mod param;`, that module has a key for each parameter,
/// including the network's. A key's methods make the settings:
///
/// ```
/// use netsplit_sim::{Setting, Unit};
///
/// netsplit_sim::choices! { pub enum Reads { Log "log", Lease "lease", } }
/// netsplit_sim::config! {
///     pub struct Config {
///         timeout: u64 = 50_000, 0..=900_000, Unit::Ms, live, "Timeout", "How long a node waits.";
///         retry: bool = true, rule, "Retry", "A lost request is sent again.";
///         reads: Reads = Reads::Log, restart, "Reads", "How the leader serves a read.";
///     }
///     pub mod param;
/// }
///
/// const HASTY: [Setting; 4] =
///     [param::timeout.ms(45), param::retry.off(), param::reads.is(Reads::Lease), param::loss.percent(5)];
/// # fn main() {
/// assert_eq!(HASTY.map(|setting| setting.value), [45_000, 0, 1, 500]);
/// # }
/// ```
///
/// This compiles too:
///
/// ```
/// let _: netsplit_sim::Setting = netsplit_sim::network_param::delay_min.ms(20);
/// ```
///
/// But a misspelt name doesn't, nor does a wrong unit or a bare pair:
///
/// ```compile_fail,E0425
/// let _: netsplit_sim::Setting = netsplit_sim::network_param::dealy_min.ms(20);
/// ```
///
/// ```compile_fail,E0599
/// let _: netsplit_sim::Setting = netsplit_sim::network_param::delay_min.percent(20);
/// ```
///
/// ```compile_fail,E0308
/// let _: netsplit_sim::Setting = ("delay_min", 20_000);
/// ```
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
#[non_exhaustive]
pub struct Setting {
    /// The parameter's name in links and files.
    pub key: &'static str,
    /// The stored integer (see [`Unit`](crate::Unit)).
    pub value: i64,
}

impl Setting {
    /// Makes a setting for a parameter that is only known at run time.
    #[inline]
    pub const fn unchecked(key: &'static str, value: i64) -> Self {
        Setting { key, value }
    }

    /// Returns the key and the value, as a scenario holds them.
    pub fn to_pair(&self) -> (String, i64) {
        (self.key.to_owned(), self.value)
    }

    /// Returns whether the parameter currently has this value in `world`.
    pub fn holds_in(self, world: &dyn Sim) -> bool {
        world.setting(self.key) == Some(self.value)
    }
}

/// Declares a type of key for each numeric unit. Each method multiplies its argument to get the stored integer.
macro_rules! numeric_keys {
    ($(#[$doc:meta] $unit:ident { $(#[$about:meta] $method:ident($number:ty) * $factor:expr;)+ })+) => {$(
        #[$doc]
        #[derive(Clone, Copy, Debug)]
        pub struct $unit {
            /// The parameter's name in links and files.
            pub key: &'static str,
        }

        impl $unit {
            $(#[$about]
            #[inline]
            pub const fn $method(self, number: $number) -> Setting {
                Setting::unchecked(self.key, (number * $factor) as i64)
            })+

            /// Returns the stored integer in `world`, or 0 if the world has no such parameter.
            pub fn value_in(self, world: &dyn Sim) -> u64 {
                world.setting(self.key).unwrap_or_default() as u64
            }
        }
    )+};
}

numeric_keys! {
    /// The key of a plain count.
    Count {
        /// Sets the count.
        is(u64) * 1;
    }
    /// The key of a duration.
    Ms {
        /// Sets the duration in milliseconds.
        ms(u64) * MS;
        /// Sets the duration in µs.
        micros(Micros) * 1;
    }
    /// The key of a share.
    Percent {
        /// Sets the share in per cent.
        percent(u64) * 100;
        /// Sets the share in hundredths of a per cent.
        basis_points(u64) * 1;
    }
    /// The key of a rate.
    PerSecond {
        /// Sets the rate in events per second.
        per_second(u64) * 100;
        /// Sets a rate that isn't a whole number per second.
        per_100_seconds(u64) * 1;
    }
}

/// The key of a switch or a rule.
#[derive(Clone, Copy, Debug)]
pub struct Switch {
    /// The parameter's name in links and files.
    pub key: &'static str,
}

impl Switch {
    /// Switches it on.
    #[inline]
    pub const fn on(self) -> Setting {
        self.is(true)
    }

    /// Switches it off.
    #[inline]
    pub const fn off(self) -> Setting {
        self.is(false)
    }

    /// Switches it on or off.
    #[inline]
    pub const fn is(self, is_on: bool) -> Setting {
        Setting::unchecked(self.key, is_on as i64)
    }
}
