use netsplit_kit::glossary::{self, Word};

pub static GLOSSARY: &[Word] = &[
    (
        "map",
        "The user's function that turns input into intermediate key/value pairs. Here, it turns each word \
         into the pair (word, 1).",
    ),
    (
        "reduce",
        "The user's function that merges all values with the same key. Here, it adds up the counts of each \
         word.",
    ),
    (
        "combiner",
        "A function that merges pairs on the mapper before they're sent. It saves bandwidth and is usually \
         the same function as reduce.",
    ),
    ("straggler", "A machine that takes unusually long and so delays the end of the job."),
    (
        "partitioning function",
        "The function that assigns each key to one of the R reduce tasks: hash(key) mod R.",
    ),
    (
        "backup task",
        "A second execution of a task that is still in progress near the end of a phase. Whichever finishes \
         first counts.",
    ),
    glossary::HASH,
    glossary::MASTER,
    (
        "shuffle",
        "The step between map and reduce. Each reducer fetches its partition from every mapper and groups \
         the pairs by key.",
    ),
    (
        "intermediate file",
        "The pairs that one map task has produced for one reduce task, stored on the mapper's own disk. A \
         job with M map tasks and R reduce tasks has M × R of them.",
    ),
    glossary::WORKER,
    ("split", "In MapReduce, the part of the input that one map task processes."),
    (
        "re-execution",
        "Running a failed worker's tasks again on another worker. That includes its completed map tasks, \
         because their output was on its own disk.",
    ),
];
