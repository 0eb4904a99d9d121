use crate::mapreduce::{MASTER, param};
use netsplit_kit::lab::{Aim, Scene};
use netsplit_kit::script::{kill, restart, run_command};
use netsplit_sim::{Input, MS, Micros, NodeId, Setting};

pub(super) const W1: NodeId = NodeId(1);
pub(super) const W2: NodeId = NodeId(2);

/// Fixes the message delay at 20 ms, so that scripts can predict which messages are in flight.
pub(super) const EVEN: [Setting; 2] = [param::delay_min.ms(20), param::delay_max.ms(20)];

const ONE_JOB: Setting = param::next.ms(0);

/// Replaces the default rhyme with `text` before any task has been assigned.
fn count(text: &str) -> Vec<(Micros, Input)> {
    vec![(10 * MS, run_command(MASTER, "count", &[("text", text)]))]
}

/// The lab's scenes, in display order.
pub static SCENES: &[Scene] = &[
    Scene {
        id: "three-lines",
        title: "Counting nine words",
        about: "Three workers each map one line to pairs like (cat, 1). The shuffle sends all pairs with the \
            same word to the same reduce task, which adds them up. Which words will get a count of 2?",
        settings: &[EVEN[0], EVEN[1], param::workers.is(3), param::splits.is(3), param::backup.off()],
        seed: 1,
        script: || count("the cat sat a fox ran the cat ran"),
        until: 900 * MS,
        point: Aim::Reach("shuffled"),
        opens: 0,
    },
    Scene {
        id: "count",
        title: "Counting words in a rhyme",
        about: "The master cuts the text into five splits. The workers map each split to pairs such as \
            (humpty, 1). Then two reduce tasks add up the counts, each for its own share of the words.",
        settings: &EVEN,
        seed: 1,
        script: Vec::new,
        until: 2_500 * MS,
        point: Aim::Reach("mapped"),
        opens: 0,
    },
    Scene {
        id: "shuffle",
        title: "The shuffle",
        about: "Worker 1 has mapped “to be or”, and Worker 2 “not to be”. Now each reducer fetches its \
            partition from both of them. The hash of a word decides its partition, so both (to, 1) pairs \
            reach the same reducer.",
        settings: &[EVEN[0], EVEN[1], param::workers.is(2), param::splits.is(2), param::backup.off()],
        seed: 1,
        script: || count("To be, or not to be"),
        until: 600 * MS,
        point: Aim::Reach("shuffled"),
        opens: 170 * MS,
    },
    Scene {
        id: "own-text",
        title: "One word, 20 times",
        about: "The text is “la”, twenty times over. Every “la” becomes a separate pair, (la, 1), and one \
            reduce task has to fetch all 20 pairs and add them up.",
        settings: &[EVEN[0], EVEN[1], param::backup.off()],
        seed: 1,
        script: || count(&["la"; 20].join(" ")),
        until: 2_500 * MS,
        point: Aim::Reach("mapped"),
        opens: 5 * MS,
    },
    Scene {
        id: "combine",
        title: "One word with a combiner",
        about: "Each worker first adds up the pairs of its split, so it sends (la, 4) once instead of (la, \
            1) four times.",
        settings: &[EVEN[0], EVEN[1], param::combine.on(), param::backup.off()],
        seed: 1,
        script: || count(&["la"; 20].join(" ")),
        until: 2_500 * MS,
        point: Aim::Reach("mapped"),
        opens: 5 * MS,
    },
    Scene {
        id: "finished-work",
        title: "Completed work is lost",
        about: "Worker 1 completes a map task, then crashes. The output was on its own disk, so the task \
            has to be executed again.",
        settings: &[EVEN[0], EVEN[1], param::ping.ms(60)],
        seed: 1,
        script: || vec![(360 * MS, kill(W1)), (2_000 * MS, restart(W1))],
        until: 2_500 * MS,
        point: Aim::Reach("mapped again"),
        opens: 280 * MS,
    },
    Scene {
        id: "straggler",
        title: "Held up by a straggler",
        about: "Worker 4 takes ten times as long as the other workers. No reduce task can begin before \
            Worker 4 has finished its map task.",
        settings: &[EVEN[0], EVEN[1], param::straggler.is(10), param::backup.off(), ONE_JOB],
        seed: 1,
        script: Vec::new,
        until: 8_000 * MS,
        point: Aim::Reach("all mapped"),
        opens: 1_700 * MS,
    },
    Scene {
        id: "backup",
        title: "A backup task",
        about: "Worker 4 takes ten times as long as the others. Another worker that has nothing left to \
            do executes Worker 4's task as well and finishes first.",
        settings: &[EVEN[0], EVEN[1], param::straggler.is(10), ONE_JOB],
        seed: 1,
        script: Vec::new,
        until: 4_000 * MS,
        point: Aim::Reach("backup task"),
        opens: 200 * MS,
    },
    Scene {
        id: "not-again-bug",
        title: "Lost files, stuck job",
        about: "Worker 1 has restarted and lost the output of a completed map task. Here, such tasks \
            aren't executed again, so the reducers wait for the files for ever.",
        settings: &[EVEN[0], EVEN[1], param::again.off()],
        seed: 1,
        script: || vec![(360 * MS, kill(W1)), (500 * MS, restart(W1))],
        until: 31_000 * MS,
        point: Aim::Violate("Every Job Ends"),
        opens: 30_330 * MS,
    },
    Scene {
        id: "twice-bug",
        title: "Counted twice",
        about: "A reduce task takes unusually long, so a second worker executes it, too. Here, the master \
            adds up both results, so words are counted twice.",
        settings: &[
            EVEN[0],
            EVEN[1],
            param::once.off(),
            param::straggler.is(4),
            param::workers.is(3),
            param::splits.is(3),
            ONE_JOB,
        ],
        seed: 1,
        script: Vec::new,
        until: 5_000 * MS,
        point: Aim::Violate("Same as One Machine"),
        opens: 1_750 * MS,
    },
];
