use super::scenes::{BY_HAND, MAX, MIN, add, early_crash, slow_barrier_and_crash};
use crate::streams::{SOURCES, param};
use netsplit_kit::lab::{Aim, Challenge};
use netsplit_sim::MS;

pub static CHALLENGES: &[Challenge] = &[
    Challenge {
        id: "be-late",
        title: "Prove the watermark wrong",
        caption: "In this run, the watermark lags so far behind that none of the ten events is late. Add an \
            event of your own that arrives after its window has fired.",
        settings: &[MIN, MAX, param::lag.is(4)],
        seed: 1,
        script: Vec::new,
        aim: Aim::Reach("late event"),
        par: 1,
        solution: || vec![(400 * MS, add(SOURCES[0], 6, 1))],
    },
    Challenge {
        id: "publish-twice",
        title: "Publish a sum twice",
        caption: "In this run, the sink publishes each sum immediately, without waiting for a checkpoint. \
            Make the sink publish the same sum twice.",
        settings: &[MIN, MAX, BY_HAND, param::transactional.off()],
        seed: 1,
        script: Vec::new,
        aim: Aim::Violate("No Output Twice"),
        par: 2,
        solution: early_crash,
    },
    Challenge {
        id: "count-twice",
        title: "Count an event twice",
        caption: "In this run, the operator doesn't align barriers. Start a checkpoint at the sink, and get \
            the checkpoint to include an event that arrives after a barrier. Then force the job to recover.",
        settings: &[MIN, MAX, BY_HAND, param::align.off()],
        seed: 1,
        script: Vec::new,
        aim: Aim::Reach("event counted twice"),
        par: 4,
        solution: slow_barrier_and_crash,
    },
];
