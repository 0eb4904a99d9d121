//! The stage and its pointer and keyboard interactions.

mod action_bar;
mod cuts;
mod layout_animation;
mod node;
mod pointer;
mod rate_limited_text;
mod swarm;
mod view;

pub use view::{StageProps, stage_view};
