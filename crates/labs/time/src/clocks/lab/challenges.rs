use super::scenes::{A, B, BOTH, C, QUIET, STEADY, add, local};
use netsplit_kit::lab::{Aim, Challenge};
use netsplit_kit::script::run_command;
use netsplit_sim::{Input, MS, Micros};

pub static CHALLENGES: &[Challenge] = &[
    Challenge {
        id: "not-before",
        title: "Smaller timestamp, yet concurrent",
        caption: "If one event happened before another, it has the smaller Lamport timestamp. Show that the \
            converse doesn't hold: create two concurrent events with different Lamport timestamps.",
        settings: &[QUIET, STEADY[0], STEADY[1], BOTH],
        seed: 1,
        script: Vec::new,
        aim: Aim::Reach("ordered, yet concurrent"),
        par: 2,
        solution: || vec![(20 * MS, run_command(A, "send", &[("to", "B")])), (60 * MS, local(C))],
    },
    Challenge {
        id: "siblings",
        title: "Create siblings",
        caption: "Change the cart concurrently in two processes. Then get a process to keep both versions \
            side by side, as siblings.",
        settings: &[QUIET, STEADY[0], STEADY[1]],
        seed: 1,
        script: Vec::new,
        aim: Aim::Reach("siblings"),
        par: 3,
        solution: siblings,
    },
    Challenge {
        id: "merged",
        title: "Merge siblings",
        caption: "Get a process to keep siblings, then merge them into a single version.",
        settings: &[QUIET, STEADY[0], STEADY[1]],
        seed: 1,
        script: Vec::new,
        aim: Aim::Reach("siblings merged"),
        par: 4,
        solution: || [siblings(), vec![(80 * MS, add(B, "tea"))]].concat(),
    },
];

/// A and B change the cart concurrently, then A sends its cart to B.
fn siblings() -> Vec<(Micros, Input)> {
    vec![
        (20 * MS, add(A, "eggs")),
        (20 * MS, add(B, "bread")),
        (40 * MS, run_command(A, "send", &[("to", "B")])),
    ]
}
