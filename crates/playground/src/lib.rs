//! The playground: a protocol written in JavaScript, run by the same simulator as all the others (`docs/playground.md`).
//!
//! The code runs in `QuickJS`, compiled to a WebAssembly module that imports nothing (`vendor/`). The browser and the
//! command line run that same module, so they agree on every result, and on when a handler has run for too long.
//! A node's state lives outside the interpreter, as JSON, so worlds can be copied and rewound like any others.
//!
//! | file | what is in it |
//! |---|---|
//! | `sandbox` | the interpreter, its limits, and a cache of its replies |
//! | `runtime.js` | what runs beside the protocol: `node` and its methods |
//! | `manifest`, `program` | what a protocol exports, and the lab that is made from it |
//! | `node`, `properties`, `history`, `view` | the protocol as the simulator sees it |
//! | `mistake`, `missing_field` | what can go wrong in the code, and how we say so |
//! | `meter` | how much work programs have done |
//! | `samples` | examples and exercises |

mod config;
mod history;
mod interner;
mod manifest;
mod meter;
mod missing_field;
mod mistake;
mod node;
mod program;
mod properties;
pub mod samples;
mod sandbox;
mod view;

pub use manifest::Handler;
pub use meter::steps_so_far;
pub use mistake::Mistake;
pub use program::{ID_PREFIX, Program, SOURCE_BYTES_MAX, program_id};
pub use sandbox::prepare;
