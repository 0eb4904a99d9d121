use super::scenes::{QUIET, looks_up};
use crate::chord::param;
use netsplit_kit::lab::{Aim, Challenge, Comparison};
use netsplit_kit::script::kill;
use netsplit_sim::{MS, NodeId};

pub static CHALLENGES: &[Challenge] = &[
    Challenge {
        id: "make-a-detour",
        title: "Force a detour",
        caption: "n1 is looking up a key. Make its lookup hit a node that doesn't answer, so that it has to \
            take another route.",
        settings: &[QUIET, param::nodes.is(10)],
        seed: 1,
        script: || vec![(50 * MS, looks_up(NodeId(0), "lamp"))],
        aim: Aim::Reach("went round"),
        par: 1,
        solution: || vec![(52 * MS, kill(NodeId(1)))],
    },
    Challenge {
        id: "leave-one-alone",
        title: "Isolate a node",
        caption: "A node stays on the ring as long as at least one node in its successor list is alive. Make \
            a node lose every successor in its list.",
        settings: &[QUIET, param::nodes.is(3)],
        seed: 1,
        script: Vec::new,
        aim: Aim::Reach("alone"),
        par: 2,
        solution: || vec![(50 * MS, kill(NodeId(1))), (60 * MS, kill(NodeId(2)))],
    },
];

pub static COMPARISONS: &[Comparison] = &[
    Comparison {
        id: "one-ring-or-two",
        title: "One ring again, or two for ever?",
        about: "A network partition splits the nodes into two rings for three seconds. On the left, nodes \
            keep trying the nodes that they lost contact with, so the rings merge once the partition heals. \
            On the right, they don't try, and the rings stay separate.",
        scene: "ring-split",
        with: None,
        right: &[param::merge.off()],
    },
    Comparison {
        id: "original-or-corrected",
        title: "The original rules, or Zave's?",
        about: "n6 joins just after n1 on the ring. Then n6 and n2 both crash. On the left, n1 makes n6 its \
            successor without contacting it, and the ring breaks. On the right, with Pamela Zave's \
            correction, n1 contacts n6 first, gets no reply and keeps n5 as its successor.",
        scene: "broken-ring-bug",
        with: None,
        right: &[param::verify.on()],
    },
];
