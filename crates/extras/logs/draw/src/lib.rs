//! Drawings of a run that was read from a file: the space-time diagram, the stage and the waterfall.
//!
//! They have their own crate because the page optimises the readers for speed, and everything else for size.

mod backdrop;
pub mod diagram;
mod faults;
mod figure;
mod layers;
mod marks;
pub mod scale;
pub mod stage;
pub mod waterfall;

pub use figure::own_run_svg;

/// Returns the CSS class that gives a topic its colour and shape. Several topics can share a class, so a
/// topic's name is always shown too.
pub fn topic_class(topic: Option<u16>) -> &'static str {
    const CLASSES: [&str; 12] = [
        "topic-0",
        "topic-1",
        "topic-2",
        "topic-3",
        "topic-4",
        "topic-5",
        "topic-0 square",
        "topic-1 square",
        "topic-2 square",
        "topic-3 square",
        "topic-4 square",
        "topic-5 square",
    ];
    topic.map_or("topic-none", |topic| CLASSES[usize::from(topic) % CLASSES.len()])
}
