//! The two requirements of an election, which textbooks number E1 and E2.

use super::{Algorithm, Config, Message, Process, param, story};
use netsplit_sim::prelude::*;

/// How long the processes can take to agree once all faults have ended, in µs.
const WITHIN: Micros = 2_000 * MS;

netsplit_sim::properties! {
    HIGHEST "Highest Number Wins":
        "A process declares itself the leader only if every higher-numbered process has crashed. (E1)";
    ENDS "Election Ends":
        "Eventually, all running processes agree that the one with the highest number is the leader. (E2)", eventually WITHIN;
}

#[derive(Clone, Debug, Default)]
pub struct Monitors {
    /// The running processes that act as the leader.
    pub(super) leaders: Vec<NodeId>,
    /// Whether an election has begun since the processes last agreed.
    is_open: bool,
    /// The picture keeps the arrows of the messages since this time, in µs. It moves on when an election begins, a
    /// process wins or gives way, or a crash makes the arrows out of date.
    pub phase_began: Micros,
    /// Whether processes have gone on challenging a winner that has already announced itself.
    is_repeating: bool,
    /// Whether the highest running process was waiting for a crashed one after the previous event.
    was_waiting_in_vain: bool,
    processes: SortedMap<NodeId, History>,
    /// Why a Bully process has overlooked a higher one, if no late or lost answer is to blame.
    oversight: Option<StoryLine>,
    /// A running process that doesn't regard the highest one as the leader, and the highest one.
    dissent: Option<(NodeId, NodeId)>,
}

/// What the monitors remember about one process. Times are in µs.
#[derive(Clone, Copy, Debug, Default)]
struct History {
    /// The state after its latest event.
    state: Option<Process>,
    restarted_at: Option<Micros>,
    /// When it last became a candidate.
    challenged_at: Micros,
}

/// Returns the processes that haven't crashed, highest first. A paused process counts, because it is only slow.
pub(super) fn running(nodes: &[NodeState<Process>]) -> impl Iterator<Item = (NodeId, Process)> {
    nodes[0].disk.ascending(nodes.len()).rev().filter_map(|id| Some((id, nodes[id.index()].state?)))
}

fn all_follow_the_highest(nodes: &[NodeState<Process>]) -> bool {
    let highest = running(nodes).next().map(|(id, _)| id);
    running(nodes).all(|(id, process)| process.leader(id) == highest)
}

impl Properties for Process {
    type Monitors = Monitors;

    const PROPERTIES: &'static [PropertyDescription] = PROPERTIES;

    fn check_after_event(monitors: &mut Monitors, seen: &MonitorContext<Self>, report: &mut PropertyReport) {
        let me = seen.node;
        let state = seen.nodes[me.index()].state;
        let is_deposed =
            state != Some(Process::Leader) && matches!(monitors.leaders[..], [_, .., last] if last == me);
        let has_leader_crashed = state.is_none() && monitors.leaders.contains(&me);
        let is_crash_after_election = state.is_none() && !monitors.is_open;
        if is_deposed || has_leader_crashed || is_crash_after_election {
            monitors.phase_began = seen.when.at;
        }
        if state != Some(Process::Leader) {
            monitors.leaders.retain(|leader| *leader != me);
        }

        let before = monitors.note_state(seen);
        let was_open = monitors.is_open;
        let Some((highest, top)) = running(seen.nodes).next() else { return };
        let dissenter = running(seen.nodes)
            .filter(|(id, process)| process.leader(*id) != Some(highest))
            .map(|(id, _)| id)
            .min();
        monitors.dissent = dissenter.map(|id| (id, highest));

        if state == Some(Process::Leader) && !monitors.leaders.contains(&me) {
            if highest != me {
                monitors.explain_oversight(before, highest, seen);
                report.add_violation(HIGHEST, &[me, highest], sentence!(story::USURPS, me, highest));
            }
            if let Some(other) = monitors.leaders.first() {
                report.add_story_line(sentence!(story::TWO_LEADERS, me, *other));
            }
            monitors.leaders.push(me);
            monitors.phase_began = seen.when.at;
            // The first leader of a Bully run is appointed, not elected.
            monitors.is_open |= seen.when.at > 0;
        }

        monitors.is_open |= state.is_some_and(Process::is_in_election);
        monitors.note_phase(was_open, top, seen);
        // A message that is still on its way would draw its receiver back into the election.
        let is_pending = |message: &Message| matches!(message, Message::Election | Message::Candidate(_));
        if monitors.is_open && dissenter.is_none() && !seen.in_flight().any(is_pending) {
            monitors.is_open = false;
            report.add_story_line(sentence!(story::AGREED, highest));
        }

        if let [one, .., other] = monitors.leaders[..]
            && seen.config.algorithm != Algorithm::Ring
            && before.is_some_and(Process::is_in_election)
            && matches!(state, Some(Process::Follower(_)))
            && !running(seen.nodes).any(|(_, process)| process.is_in_election())
        {
            report.add_story_line(sentence!(story::STILL_DIVIDED, one, other));
        }

        if !monitors.was_waiting_in_vain
            && let Process::Outranked(winner) = top
        {
            report.add_story_line(sentence!(story::WAITS_IN_VAIN, highest, winner));
        }
        monitors.was_waiting_in_vain = matches!(top, Process::Outranked(_));
    }

    fn is_crash_stop(_: &Config) -> bool {
        true
    }

    fn is_liveness_fulfilled(_: usize, nodes: &[NodeState<Self>], _: &Config) -> bool {
        all_follow_the_highest(nodes)
    }

    /// An election can end only if a process starts it, and if the deadline leaves enough time.
    fn do_liveness_assumptions_hold(
        nodes: &[NodeState<Self>],
        config: &Config,
        network: &NetworkConfig,
    ) -> bool {
        let is_started = config.automatic || running(nodes).any(|(_, process)| process.is_in_election());
        let noticing = 4 * config.heartbeat_period();
        is_started
            && match config.algorithm {
                Algorithm::Bully => config.is_synchronous(network) && 2 * noticing < WITHIN,
                Algorithm::Ring => noticing + 5 * config.processes * network.delay_max < WITHIN,
            }
    }

    fn describe_wait(property: usize, monitors: &Monitors) -> Option<StoryLine> {
        let (process, highest) = monitors.dissent.filter(|_| property == ENDS)?;
        Some(if process == highest {
            sentence!(story::NOT_LEADING, highest)
        } else {
            sentence!(story::NOT_FOLLOWING, process, highest)
        })
    }

    /// The Bully algorithm needs a synchronous system, and the ring needs all its processes.
    fn check_assumptions(run: &mut Assumptions, monitors: &Monitors, _: &[NodeState<Self>], config: &Config) {
        run.assume_no_message_loss();
        if config.algorithm == Algorithm::Ring {
            return run.only_for(&[ENDS], |run| run.assume_no_crashes(ALL_ROLES));
        }
        run.assume_no_partitions();
        run.assume_no_pauses(ALL_ROLES);
        run.assume_delays_within((config.timeout - 1) / 2);
        // A fast clock must not shrink the timeout to less than a round trip.
        let margin =
            ((config.timeout - 1) * 1_000_000 / (2 * run.longest_delay).max(1)).checked_sub(1_000_000);
        if let Some(ppm) = margin {
            run.assume_drift_within(ALL_ROLES, ppm.min(1_000_000) as u32);
        }
        if let Some(line) = &monitors.oversight {
            run.add_broken(line.clone());
        }
        if run.network.loss > 0 {
            run.give_up(&[HIGHEST], &[param::loss.key]);
        } else if !config.is_synchronous(run.network) {
            run.give_up(&[HIGHEST], &[param::timeout.key, param::delay_max.key]);
        }
    }
}

impl Monitors {
    /// Records a process's new state, and returns its previous one.
    fn note_state(&mut self, seen: &MonitorContext<Process>) -> Option<Process> {
        let history = self.processes.get_or_insert_default(seen.node);
        let state = seen.nodes[seen.node.index()].state;
        if history.state.is_none() && seen.faults.crashed.contains(seen.node) {
            history.restarted_at = Some(seen.when.at);
        }
        if state == Some(Process::Candidate) && history.state != state {
            history.challenged_at = seen.when.at;
        }
        std::mem::replace(&mut history.state, state)
    }

    /// Clears the arrows when an election begins. Once the winner keeps being challenged, the same messages take the
    /// same paths several times. Their arrows would pile up and be renumbered, so only those in flight are shown.
    fn note_phase(&mut self, was_open: bool, top: Process, seen: &MonitorContext<Process>) {
        let has_opened = self.is_open && !was_open;
        let was_repeating = self.is_repeating && !has_opened;
        let begins_to_repeat = || {
            seen.in_flight().any(|message| matches!(message, Message::Election))
                && seen.in_flight().any(|message| matches!(message, Message::Coordinator))
        };
        self.is_repeating = top == Process::Leader && (was_repeating || self.is_open && begins_to_repeat());
        if has_opened || self.is_repeating {
            self.phase_began = seen.when.at;
        }
    }

    fn explain_oversight(
        &mut self,
        before: Option<Process>,
        highest: NodeId,
        seen: &MonitorContext<Process>,
    ) {
        let history = |process: NodeId| self.processes.get(&process).copied().unwrap_or_default();
        let has_restarted_since = history(highest).restarted_at >= Some(history(seen.node).challenged_at);
        let sentence = if before == Some(Process::Candidate) && has_restarted_since {
            &story::UNNOTICED_RESTART
        } else if before == Some(Process::Follower(highest)) {
            &story::FALSE_SUSPICION
        } else {
            return;
        };
        self.oversight.get_or_insert_with(|| sentence!(sentence, seen.node, highest));
    }
}
