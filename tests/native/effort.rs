//! Controls how many cases the expensive tests try. `cargo xtask test --thorough` sets `NETSPLIT_THOROUGH`.

/// Returns `thorough` in a thorough run, and `usual` otherwise.
pub fn effort<T>(usual: T, thorough: T) -> T {
    if std::env::var_os("NETSPLIT_THOROUGH").is_some() { thorough } else { usual }
}
