//! Controls how many cases the expensive tests try. `cargo xtask test --thorough` sets `NETSPLIT_THOROUGH`.

/// Returns `thorough` in a thorough run, and `usual` otherwise.
pub fn effort<T>(usual: T, thorough: T) -> T {
    if std::env::var_os("NETSPLIT_THOROUGH").is_some() { thorough } else { usual }
}

/// Returns the seed at which random searches begin. It is 1 unless `NETSPLIT_SEED` is set, which a thorough run
/// does anew each time.
pub fn first_seed() -> u64 {
    std::env::var("NETSPLIT_SEED").map_or(1, |text| text.parse().expect("NETSPLIT_SEED is a number"))
}

/// Returns all `cases` in a thorough run. Otherwise it returns one, so that the labs share the cases among them.
pub fn share_of<T, const COUNT: usize>(lab: &str, cases: [T; COUNT]) -> impl Iterator<Item = T> {
    let turn = lab.bytes().map(usize::from).sum::<usize>() % COUNT;
    cases.into_iter().skip(effort(turn, 0)).take(effort(1, COUNT))
}
