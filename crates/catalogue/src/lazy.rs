//! Code that the page loads when it is first needed. `cargo xtask build` enables the `code-splitting` feature
//! and moves everything that is only reachable through `lazy!` into separate files. In every other build,
//! this code is part of the main program.

use netsplit_text::t;
use std::pin::Pin;
use std::sync::atomic::{AtomicBool, Ordering};

pub use imp::{Lazy, lazy};

/// A part of the page failed to load, either because there is no connection or because the page has been
/// replaced by a newer version.
#[derive(Clone, Debug, thiserror::Error)]
#[error("{}", LoadError::text())]
pub struct LoadError;

impl LoadError {
    pub fn text() -> &'static str {
        if is_outdated() {
            t!(
                "A part of Netsplit could not be loaded, probably because the site has been updated. Reload the page."
            )
        } else {
            t!("A part of Netsplit could not be loaded. Check the connection and try again.")
        }
    }
}

static IS_OUTDATED: AtomicBool = AtomicBool::new(false);

/// Records that the server no longer has one of this version's files.
pub fn note_outdated() {
    IS_OUTDATED.store(true, Ordering::Relaxed);
}

/// Returns whether the page has outlived its version, in which case only reloading it helps.
pub fn is_outdated() -> bool {
    IS_OUTDATED.load(Ordering::Relaxed)
}

pub type LoadFuture<T> = Pin<Box<dyn Future<Output = Result<T, LoadError>>>>;

/// The implementation for builds in which everything is in one file.
#[cfg(not(all(feature = "code-splitting", target_family = "wasm")))]
mod imp {
    use super::LoadError;
    use std::future::{Ready, ready};

    /// A value that is loaded on demand when code splitting is enabled. In this build, it is always loaded.
    pub struct Lazy<T>(T);

    impl<T: Copy> Lazy<T> {
        /// Use `lazy!` instead.
        pub const fn new(value: T) -> Self {
            Lazy(value)
        }

        pub fn get(&self) -> Option<T> {
            Some(self.0)
        }

        /// Returns the value.
        ///
        /// # Errors
        /// Never fails in this build.
        pub fn load(&self) -> Ready<Result<T, LoadError>> {
            ready(Ok(self.0))
        }
    }

    /// `lazy!(file: Type = value)` creates a `Lazy<Type>` for use in a `static`.
    #[doc(hidden)]
    #[macro_export]
    macro_rules! __lazy {
        ($file:ident: $type:ty = $value:expr) => {
            $crate::lazy::Lazy::<$type>::new($value)
        };
    }
    pub use __lazy as lazy;
}

/// The implementation for builds in which the page is split into several files.
#[cfg(all(feature = "code-splitting", target_family = "wasm"))]
mod imp {
    use super::{LoadError, LoadFuture};
    use std::sync::OnceLock;
    use wasm_split_helpers::SplitLoaderError;

    impl From<SplitLoaderError> for LoadError {
        fn from(_: SplitLoaderError) -> Self {
            LoadError
        }
    }

    /// A value that is loaded on demand, such as a table of data or a function together with everything it
    /// calls.
    pub struct Lazy<T> {
        fetch: fn() -> LoadFuture<T>,
        value: OnceLock<T>,
    }

    impl<T: Copy> Lazy<T> {
        /// Use `lazy!` instead.
        pub const fn new(fetch: fn() -> LoadFuture<T>) -> Self {
            Lazy { fetch, value: OnceLock::new() }
        }

        /// Returns the value, if it is loaded.
        pub fn get(&self) -> Option<T> {
            self.value.get().copied()
        }

        /// Loads the value, unless it is already loaded.
        ///
        /// # Errors
        /// Fails if the download fails. Calling this method again starts a new attempt.
        pub async fn load(&self) -> Result<T, LoadError> {
            if let Some(value) = self.get() {
                return Ok(value);
            }
            let value = (self.fetch)().await?;
            Ok(*self.value.get_or_init(|| value))
        }
    }

    /// `lazy!(file: Type = value)` creates a `Lazy<Type>` for use in a `static`. Values with the same `file`
    /// are loaded together.
    #[doc(hidden)]
    #[macro_export]
    macro_rules! __lazy {
        ($file:ident: $type:ty = $value:expr) => {{
            #[wasm_split_helpers::wasm_split($file, fallible)]
            fn fetch() -> Result<$type, $crate::lazy::LoadError> {
                Ok($value)
            }
            $crate::lazy::Lazy::new(|| Box::pin(fetch()))
        }};
    }
    pub use __lazy as lazy;
}
