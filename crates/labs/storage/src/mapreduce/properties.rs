//! MapReduce's guarantee (§3.3): despite failures, the output is the same as a single machine would have
//! produced.

use super::word_count::{Counts, map, reduce};
use super::worker::merged;
use super::{Activity, Config, MASTER, MapReduce, Master, story};
use netsplit_sim::prelude::*;

/// The deadline for a job to finish after the last fault has healed, in µs.
const WITHIN: u64 = 30_000_000;

netsplit_sim::properties! {
    SAME "Same as One Machine" => "Same Output as One Machine":
        "Failures never change the result. The output is what a single machine would have counted.";
    EVERY_JOB_ENDS "Every Job Ends" => "Every Job Finishes":
        "Once all faults are over, every job eventually finishes. The exception is a job that you replace \
         with a new one. A crash counts as a fault until the node restarts, so the verdict stays pending \
         while any node is down, even if the job has finished.", eventually WITHIN;
}

#[derive(Clone, Debug, Default)]
struct Mappers {
    current: Option<NodeId>,
    former: Option<NodeId>,
}

#[derive(Clone, Debug, Default)]
pub struct Monitors {
    /// The ID and total word count of the last job whose output was checked.
    judged: Option<(u32, u64)>,
    /// The ID and start time of the running job.
    running: Option<(u32, Micros)>,
    /// For the picture: the job, the worker and the pairs of each partition's latest complete shuffle.
    shuffled: SortedMap<u32, (u32, NodeId, Counts)>,
    /// For the picture: the latest job's ID, and the workers of each of its map tasks.
    latest_job: u32,
    mappers: Vec<Mappers>,
    /// For the picture: the job and the split of each map output on a worker's disk.
    stored: SortedMap<NodeId, Vec<(u32, u32)>>,
    /// Whether the running job counts a text that only the master's disk has.
    has_own_text: bool,
}

impl Monitors {
    /// Returns the last worker that had all pairs of a partition, and those pairs.
    pub(super) fn shuffled(&self, job: u32, part: u32) -> Option<(NodeId, &Counts)> {
        self.shuffled.get(&part).filter(|(id, ..)| *id == job).map(|(_, worker, pairs)| (*worker, pairs))
    }

    /// Returns the last worker from which a map task was taken away.
    pub(super) fn former_mapper(&self, job: u32, task: usize) -> Option<NodeId> {
        if self.latest_job == job { self.mappers.get(task)?.former } else { None }
    }

    /// Returns the map tasks whose output is on a worker's disk, even if the worker is down.
    pub(super) fn stored(&self, job: u32, node: NodeId) -> Vec<usize> {
        let outputs = self.stored.get(&node).into_iter().flatten();
        outputs.filter(|(id, _)| *id == job).map(|(_, split)| *split as usize).collect()
    }

    /// Whether a job before this one has finished.
    pub(super) fn has_earlier_result(&self, job: u32) -> bool {
        self.judged.is_some_and(|(id, _)| id < job)
    }

    fn remember_mappers(&mut self, job: &super::Job) {
        if self.latest_job != job.id || self.mappers.len() != job.maps.len() {
            self.latest_job = job.id;
            self.mappers = vec![Mappers::default(); job.maps.len()];
        }
        for (Mappers { current, former }, task) in self.mappers.iter_mut().zip(&job.maps) {
            // A backup that finishes first hasn't taken anything away.
            if current.is_some() && *current != task.worker && !task.is_completed() {
                *former = *current;
            }
            *current = task.worker;
        }
    }

    fn remember_files(&mut self, seen: &MonitorContext<MapReduce>) {
        if let Some(MapReduce::Worker(worker)) = &seen.nodes[seen.node.index()].state {
            let firsts = worker.files.iter().filter(|((.., part), _)| *part == 0);
            self.stored.insert(seen.node, firsts.map(|((job, split, _), _)| (*job, *split)).collect());
        } else if seen.is_wipe {
            self.stored.remove(&seen.node);
        }
    }

    fn remember_shuffle(&mut self, seen: &MonitorContext<MapReduce>) {
        if let Some(MapReduce::Worker(worker)) = &seen.nodes[seen.node.index()].state
            && let Activity::Reduce { job, task, files, got } = &worker.activity
            && got.len() == files.len()
            && self
                .shuffled
                .get(task)
                .is_none_or(|(id, node, _)| id < job || (id == job && *node != seen.node))
        {
            self.shuffled.insert(*task, (*job, seen.node, merged(got)));
        }
    }
}

fn check_output(job: &super::Job, report: &mut PropertyReport) {
    let mut output: Vec<(String, u32)> = job.output.iter().flat_map(|part| part.0.clone()).collect();
    output.sort();
    let Counts(expected) = reduce(&map(&job.splits.concat()));
    if output == expected {
        return;
    }

    let count = |pairs: &[(String, u32)], word: &str| {
        pairs.iter().find(|(other, _)| other == word).map_or(0, |(_, count)| *count)
    };
    let wrong =
        expected.iter().chain(&output).find(|(word, _)| count(&output, word) != count(&expected, word));
    let word = wrong.map_or_default(|(word, _)| word.clone());
    let line = sentence!(story::MISCOUNTED, word.clone(), count(&output, &word), count(&expected, &word));
    report.add_violation(SAME, &[MASTER], line);
}

impl Properties for MapReduce {
    type Monitors = Monitors;

    const PROPERTIES: &'static [PropertyDescription] = PROPERTIES;

    fn check_after_event(monitors: &mut Monitors, seen: &MonitorContext<Self>, report: &mut PropertyReport) {
        monitors.remember_files(seen);
        monitors.remember_shuffle(seen);
        if seen.is_wipe && seen.node == MASTER && monitors.running.is_some() && monitors.has_own_text {
            report.add_violation(EVERY_JOB_ENDS, &[MASTER], sentence!(story::JOB_LOST));
        }
        if seen.node != MASTER {
            return;
        }
        let Some(MapReduce::Master(master)) = &seen.nodes[MASTER.index()].state else { return };

        let job = &master.job;
        monitors.remember_mappers(job);
        monitors.has_own_text = seen.nodes[MASTER.index()].disk.text.is_some();
        let running = job.took.is_none().then_some(job.id);
        if running != monitors.running.map(|(id, _)| id) {
            monitors.running = running.map(|id| (id, seen.when.at));
        }

        let total = job.output.iter().flat_map(|part| &part.0).map(|(_, count)| u64::from(*count)).sum();
        if running.is_some() || !job.exists() || monitors.judged == Some((job.id, total)) {
            return;
        }
        monitors.judged = Some((job.id, total));
        check_output(job, report);
    }

    /// The deadline must leave time for the slowest worker to do the whole job alone, and ping replies must
    /// arrive before the master times out. With message loss, a task can be re-executed any number of times.
    fn do_liveness_assumptions_hold(
        slots: &[NodeState<Self>],
        config: &Config,
        network: &NetworkConfig,
    ) -> bool {
        let Some(MapReduce::Master(Master { job, slowest_settings: (word, ping), .. })) =
            &slots[MASTER.index()].state
        else {
            return false;
        };
        let work = 2 * job.word_count() * (config.word * config.straggler).max(*word);
        let messages = 4 * (job.maps.len() + job.reduces.len()) as u64 * network.delay_max;
        network.loss == 0
            && work + messages + 4 * config.ping.max(*ping) < WITHIN
            && network.delay_max <= config.ping
    }

    fn waiting_since(_: usize, monitors: &Monitors) -> Option<Micros> {
        monitors.running.map(|(_, since)| since)
    }

    /// Whatever a worker loses is computed again (§3.3).
    fn check_assumptions(run: &mut Assumptions, _: &Monitors, _: &[NodeState<Self>], _: &Config) {
        run.only_for(&[EVERY_JOB_ENDS], |run| {
            run.assume_disks_survive(&["master"]);
            run.assume_no_clock_jumps(&["master"]);
        });
    }

    fn describe_wait(property: usize, monitors: &Monitors) -> Option<StoryLine> {
        let (_, since) = monitors.running.filter(|_| property == EVERY_JOB_ENDS)?;
        Some(sentence!(story::UNFINISHED, Value::Time(since)))
    }
}
