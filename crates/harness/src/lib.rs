#![doc = include_str!("../README.md")]
#![warn(missing_docs)]

mod explorer;
#[cfg(feature = "recording")]
mod recording;
mod run;

pub use explorer::Explorer;
pub use netsplit_engine::search::SearchError;
pub use netsplit_kit as kit;
pub use netsplit_kit::lab::Faults;
pub use netsplit_sim as sim;
pub use run::Run;
pub use serde;

/// What most protocols need. The rest is in [`sim`] and [`kit`].
pub mod prelude {
    pub use crate::{Explorer, Faults};
    pub use netsplit_sim::{
        Context, MS, Message, Micros, MonitorContext, NodeId, NodeSpec, NodeState, Properties,
        PropertyDescription, PropertyReport, Protocol, ProtocolView, Unit, choices, config, narrate,
        network_param, properties, story,
    };
    // `config!` and `choices!` need the name `serde` in scope.
    pub use serde::{self, Serialize};
}
