//! Everything between the protocols and the rendering code: the list of labs, links and scenario files, the
//! search for violations, the player, lessons, and the logic behind the controls. `docs/architecture.md`
//! shows how the layers fit together.

pub mod controls;
pub mod labs;
pub mod languages;
pub mod lazy;
pub mod lesson;
pub mod partition_comparison;
pub mod player;
pub mod scenario;
pub mod search;
