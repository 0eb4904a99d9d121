//! How much the tests that try many cases try. `cargo xtask test --thorough` sets `NETSPLIT_THOROUGH`.

/// The first amount on every change, the second in a thorough run.
pub fn effort<T>(usual: T, thorough: T) -> T {
    if std::env::var_os("NETSPLIT_THOROUGH").is_some() { thorough } else { usual }
}
