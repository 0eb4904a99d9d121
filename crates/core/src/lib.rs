//! Netsplit: distributed systems, run for real and shown live, on one deterministic simulator.
//!
//! Protocols are pure state machines ([`protocols`]). A deterministic world runs them ([`sim`]), a player rewinds the world
//! ([`player`]), and [`playback`] connects the player to the controls. Drawings (`draw`) and the page (`src/main.rs`) show whatever
//! the world says, without knowing which protocol is running.

pub mod check;
#[cfg(feature = "draw")]
pub mod draw;
pub mod labs;
pub mod languages;
pub mod lazy;
pub mod lesson;
pub mod playback;
pub mod player;
pub mod practice;
pub mod protocols;
pub mod scenario;

#[cfg(feature = "draw")]
pub use netsplit_import as import;
pub use netsplit_kit as kit;
pub use netsplit_playground as playground;
pub use netsplit_sim as sim;
pub use netsplit_sim::{choices, config, narrate, properties, story};
