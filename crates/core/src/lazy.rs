//! Code that the page loads when it is first needed. `cargo xtask build` turns on the feature `code-splitting` and moves
//! whatever is reached only through `lazy!` into files of its own. In every other build it is part of the program.

use netsplit_text::t;
use std::pin::Pin;

pub use imp::{Lazy, lazy};

/// A part of the page did not arrive: there is no connection, or a newer version has replaced the page.
#[derive(Clone, Debug, thiserror::Error)]
#[error("{}", t!("A part of Netsplit could not be loaded. Check the connection and try again."))]
pub struct LoadError;

/// What is being loaded.
pub type LoadFuture<T> = Pin<Box<dyn Future<Output = Result<T, LoadError>>>>;

/// Everything is in one file.
#[cfg(not(all(feature = "code-splitting", target_family = "wasm")))]
mod imp {
    use super::LoadError;
    use std::future::{Ready, ready};

    /// A value that a split page loads on demand. Here it is always loaded.
    pub struct Lazy<T>(T);

    impl<T: Copy> Lazy<T> {
        /// Use `lazy!` instead.
        pub const fn new(value: T) -> Self {
            Lazy(value)
        }

        /// The value.
        pub fn get(&self) -> Option<T> {
            Some(self.0)
        }

        /// The value.
        ///
        /// # Errors
        /// Never in this build.
        pub fn load(&self) -> Ready<Result<T, LoadError>> {
            ready(Ok(self.0))
        }
    }

    /// `lazy!(file: Type = value)` is a `Lazy<Type>` for a `static`.
    #[doc(hidden)]
    #[macro_export]
    macro_rules! __lazy {
        ($file:ident: $type:ty = $value:expr) => {
            $crate::lazy::Lazy::<$type>::new($value)
        };
    }
    pub use __lazy as lazy;
}

/// The page is split into several files.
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

    /// A value that is loaded on demand: a table of data, or a function and everything it calls.
    pub struct Lazy<T> {
        fetch: fn() -> LoadFuture<T>,
        value: OnceLock<T>,
    }

    impl<T: Copy> Lazy<T> {
        /// Use `lazy!` instead.
        pub const fn new(fetch: fn() -> LoadFuture<T>) -> Self {
            Lazy { fetch, value: OnceLock::new() }
        }

        /// The value, if it is loaded.
        pub fn get(&self) -> Option<T> {
            self.value.get().copied()
        }

        /// Loads the value, unless it is loaded already.
        ///
        /// # Errors
        /// When the file does not arrive. Calling this again tries again.
        pub async fn load(&self) -> Result<T, LoadError> {
            if let Some(value) = self.get() {
                return Ok(value);
            }
            let value = (self.fetch)().await?;
            Ok(*self.value.get_or_init(|| value))
        }
    }

    /// `lazy!(file: Type = value)` is a `Lazy<Type>` for a `static`. Values with the same `file` are loaded together.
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
