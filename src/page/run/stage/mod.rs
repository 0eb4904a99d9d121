//! The stage and its pointer and keyboard interactions.

mod cuts;
mod layout_animation;
mod node;
mod parts;
mod pointer;
mod props;
mod rate_limited_text;
mod sites;
mod swarm;
mod tooltip;
mod view;

pub use pointer::use_node_click_handler;
pub use props::StageProps;
pub use view::{stage_view, unmeasured_stage_view};
