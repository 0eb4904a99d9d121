//! What the tour says. Visitors do things in any order, so a caption depends only on the state of the run, and
//! defines every term that the opening hasn't.

use super::{CLIENTS, Caption, FIRST_LEADER, Ideas, Invitation, SERVERS, servers};
use crate::raft::lab::view::server_of;
use crate::raft::{Disk, LogCommand, Raft, Role, Server};
use netsplit_kit::script::run_command;
use netsplit_sim::{Frame, Health, Input, Log, NodeId, Operation, Sim, TimedInput, World};
use netsplit_text::{t, tn};

const MAJORITY: usize = SERVERS / 2 + 1;

/// Returns the caption of the healthy cluster.
pub fn opening() -> Caption {
    Caption {
        headline: t!("Five computers, servers n1 to n5, save the same data in case some fail.").to_owned(),
        explanation: t!(
            "*Raft* is how they agree. The *leader* wears the crown. Its *heartbeats* (dots) tell the *followers* that it's alive."
        ),
        invitation: Some(kill(FIRST_LEADER)),
        introduces: Ideas::default(),
    }
}

/// Returns the caption for a run to which the visitor has done `inputs`.
pub fn caption(world: &dyn Sim, frame: &Frame, inputs: &[TimedInput]) -> Caption {
    let has_logs = world.client_operations().iter().next().is_some();
    let cluster = Cluster { world: world.downcast(), frame };
    let sides = cluster.sides();
    let Some(majority) = sides.iter().find(|side| side.running.len() >= MAJORITY) else {
        return cluster.without_majority();
    };
    let has_just_saved = inputs.last().is_some_and(|last| last.input.command().is_some());
    match (sides.iter().find(|side| side.client != majority.client), majority.leader) {
        (Some(minority), _) => cluster.split(majority, minority, has_just_saved),
        (None, None) => cluster.election(),
        (None, Some(leader)) if has_logs => cluster.replication(leader, has_just_saved),
        (None, Some(leader)) => cluster.led_by(leader),
    }
}

struct Cluster<'a> {
    world: &'a World<Raft>,
    frame: &'a Frame,
}

/// The servers that can reach each other.
struct Side {
    running: Vec<NodeId>,
    /// The leader, unless another server on this side has a higher term.
    leader: Option<NodeId>,
    client: NodeId,
}

/// The situations.
impl Cluster<'_> {
    fn without_majority(&self) -> Caption {
        let count = self.running().count();
        let headline = match count {
            0 => t!("Every server has crashed.").to_owned(),
            1..MAJORITY => tn!(
                count as u64,
                "Only {n} server is left, so no new data can be saved.",
                "Only {n} servers are left, so no new data can be saved."
            ),
            _ => t!("No message can cross the zigzag. Neither side has enough servers.").to_owned(),
        };
        Caption {
            headline,
            explanation: t!(
                "Saving data or electing a leader needs a *majority*: 3 of the 5 servers. With fewer, Raft \
                 waits rather than risk copies that disagree."
            ),
            invitation: if count < MAJORITY { self.restart() } else { Some(heal()) },
            introduces: Ideas::default(),
        }
    }

    fn election(&self) -> Caption {
        let is_candidate = |role: &Role| matches!(role, Role::Candidate { .. } | Role::PreCandidate { .. });
        let headline = match self.newest(is_candidate, &self.running().collect::<Vec<_>>()) {
            Some(candidate) => t!("{server} asks the others to vote for it.", server = self.name(candidate)),
            None => t!("The servers need a new leader.").to_owned(),
        };
        Caption {
            headline,
            explanation: t!(
                "Each ring is a countdown that heartbeats reset. At zero, a server becomes a *candidate* in \
                 an *election*. It needs a *majority*: 3 of the 5 votes (diamonds), counting its own."
            ),
            invitation: None,
            introduces: Ideas { elections: true, ..Ideas::default() },
        }
    }

    fn led_by(&self, leader: NodeId) -> Caption {
        let count = self.running().count();
        let server = self.name(leader);
        let is_first = self.term(leader) == 1;
        if is_first && count == SERVERS {
            return opening();
        }
        let invitation = match () {
            // Without this leader, the others would have no majority.
            () if count == MAJORITY => self.restart(),
            () if is_first => Some(kill(leader)),
            () => Some(self.cut_off(leader)),
        };
        if is_first {
            return Caption {
                headline: t!("{server} still leads, with {count} of the 5 servers running.", server, count),
                explanation: t!(
                    "Raft can save data for as long as it has a *majority*: at least 3 of the 5 servers."
                ),
                invitation,
                introduces: Ideas::default(),
            };
        }
        Caption {
            headline: t!("{server} won the election. {count} of the 5 servers are running.", server, count),
            explanation: t!(
                "It got a *majority*: at least 3 of the 5 votes. Each election starts a numbered *term*, and a \
                 newer term overrules an older one."
            ),
            invitation,
            introduces: Ideas { terms: true, ..Ideas::default() },
        }
    }

    fn split(&self, majority: &Side, minority: &Side, has_just_saved: bool) -> Caption {
        let headline = match (majority.leader, minority.leader) {
            (None, _) => t!("The larger side has no leader, so its servers will vote for one.").to_owned(),
            (Some(leader), _) if has_just_saved => self.outcome(leader, majority.client, minority.leader),
            (Some(_), Some(stale)) => {
                t!(
                    "{server} still wears a crown, but its side can't save new data.",
                    server = self.name(stale)
                )
            }
            (Some(_), None) => t!("The larger side can still save new data. The smaller can't.").to_owned(),
        };
        let has_tried_saving = has_just_saved || self.is_waiting(minority.client);
        let invitation = majority
            .leader
            .filter(|_| !self.is_waiting(majority.client))
            .map(|_| if has_tried_saving { heal() } else { self.save(&[majority, minority]) });
        let explanation = if has_just_saved {
            t!(
                "Each server keeps a *log*, a list of values (the letters). A value is saved, and turns green, only once a \
                 *majority* has it: 3 of the 5 servers."
            )
        } else {
            t!(
                "No message can cross the zigzag. Saving needs a *majority*: 3 of the 5 servers. Only one side \
                 can have that many, so saved data can't conflict."
            )
        };
        Caption {
            headline,
            explanation,
            invitation,
            introduces: Ideas { logs: has_just_saved, ..Ideas::default() },
        }
    }

    /// Says what has become of the values that the visitor sent to a split cluster.
    fn outcome(&self, leader: NodeId, client: NodeId, stale: Option<NodeId>) -> String {
        let saved =
            self.values(leader).last().filter(|_| self.has_saved_all(leader) && !self.is_waiting(client));
        let Some(value) = saved else {
            return t!("The larger side is saving a value. The smaller can't.").to_owned();
        };
        let stale_log: Vec<&str> = stale
            .filter(|stale| !self.has_saved_all(*stale))
            .map_or_default(|stale| self.values(stale).collect());
        match stale_log.last().filter(|last| self.values(leader).all(|own| own != **last)) {
            // The app sends its value again, and the stale leader logs it each time.
            Some(other) if stale_log.iter().filter(|logged| *logged == other).count() > 1 => t!(
                "The larger side has saved {value}. The smaller can't save {other}, even on a retry.",
                value,
                other
            ),
            Some(other) => {
                t!("The larger side has saved {value}. The smaller can't save {other}.", value, other)
            }
            None => t!("The larger side has saved {value}. The smaller can't save anything.", value),
        }
    }

    fn replication(&self, leader: NodeId, has_just_saved: bool) -> Caption {
        let progress = self.progress(leader, has_just_saved);
        let explanation = if progress.is_some() {
            t!("The leader's log overwrites values that weren't saved. An app (not shown) sends each value \
                 again until it is saved.")
        } else {
            t!(
                "That's Raft: a saved value is never lost. To learn more, start the first lesson, or open the \
                 lab and keep experimenting."
            )
        };
        let client = CLIENTS.into_iter().find(|client| !self.is_waiting(*client));
        let side = client.map(|client| Side { running: Vec::new(), leader: Some(leader), client });
        Caption {
            headline: progress.unwrap_or_else(|| t!("All running servers have the same log.").to_owned()),
            explanation,
            invitation: side.map(|side| self.save(&[&side])),
            introduces: Ideas::default(),
        }
    }

    /// Says what is still under way in a connected cluster, if anything.
    fn progress(&self, leader: NodeId, has_just_saved: bool) -> Option<String> {
        let server = self.name(leader);
        let own = &self.disk(leader).log;
        let is_behind = |other| self.disk(other).log.last_index() < own.last_index();
        let has_leftovers = |other| {
            let log = &self.disk(other).log;
            log.common_prefix(own) < log.last_index()
        };
        let differs = || t!("The logs differ. {server} won the latest election, so its log counts.", server);
        if self.running().any(has_leftovers) {
            return Some(differs());
        }
        let waiting = self.world.client_operations().iter().rfind(|write| write.ended.is_none());
        let Some(value) = waiting.and_then(|write| write.value.as_deref()) else {
            return self.running().any(is_behind).then(differs);
        };
        Some(if self.values(leader).any(|logged| logged == value) {
            t!("{value} has reached the leader, {server}, which copies it to the others.", value, server)
        } else if has_just_saved {
            t!("{value} is on its way to the leader, {server}.", value, server)
        } else {
            t!("No running server has {value} now. It wasn't saved, so the app will resend it.", value)
        })
    }
}

/// The invitations.
impl Cluster<'_> {
    fn restart(&self) -> Option<Invitation> {
        let server = servers().find(|server| !self.is_up(*server))?;
        Some(Invitation {
            label: t!("Restart {server}", server = self.name(server)),
            inputs: vec![Input::Restart(server)],
            gesture: t!("Or choose a crashed server to restart it."),
        })
    }

    /// Leaves the leader with one other server. A majority of running servers is on the other side.
    fn cut_off(&self, leader: NodeId) -> Invitation {
        let others = self.running().filter(|server| *server != leader).take(MAJORITY).collect();
        Invitation {
            label: t!("Split the network").to_owned(),
            inputs: vec![Input::Cut { sides: vec![others], one_way: false }],
            gesture: t!("Or draw a line that separates the servers."),
        }
    }

    /// Sends a value of its own to the leader of each side.
    fn save(&self, sides: &[&Side]) -> Invitation {
        let sent = self.world.client_operations().iter().count();
        let letters = ('A'..='Z').cycle().skip(sent);
        let ready = sides.iter().filter(|side| !self.is_waiting(side.client));
        let write = |((client, leader), letter): ((NodeId, NodeId), char)| {
            run_command(
                client,
                "write",
                &[("key", "x"), ("value", &letter.to_string()), ("to", self.name(leader))],
            )
        };
        let inputs: Vec<Input> =
            ready.filter_map(|side| Some((side.client, side.leader?))).zip(letters).map(write).collect();
        let label = if inputs.len() > 1 { t!("Save on both sides") } else { t!("Save a value") };
        Invitation { label: label.to_owned(), inputs, gesture: "" }
    }
}

fn kill(leader: NodeId) -> Invitation {
    Invitation {
        label: t!("Kill the leader").to_owned(),
        inputs: vec![Input::Crash(leader)],
        gesture: t!("Or choose any server to crash it."),
    }
}

fn heal() -> Invitation {
    Invitation { label: t!("Heal the network").to_owned(), inputs: vec![Input::HealAll], gesture: "" }
}

/// The facts.
impl Cluster<'_> {
    fn sides(&self) -> Vec<Side> {
        let cut = self.frame.cuts.first();
        let side = |(nth, client): (usize, NodeId)| {
            let is_here = |server: &NodeId| cut.is_none_or(|cut| cut.sides[nth].contains(*server));
            let running: Vec<NodeId> = self.running().filter(is_here).collect();
            Side { leader: self.newest(|role| matches!(role, Role::Leader(_)), &running), running, client }
        };
        CLIENTS.into_iter().enumerate().take(if cut.is_some() { 2 } else { 1 }).map(side).collect()
    }

    /// Returns a server that has a wanted role, and the highest term of all the `servers`.
    fn newest(&self, is_wanted: fn(&Role) -> bool, servers: &[NodeId]) -> Option<NodeId> {
        let highest = servers.iter().map(|server| self.term(*server)).max()?;
        let has_role = |server: &NodeId| self.state(*server).is_some_and(|state| is_wanted(&state.role));
        servers.iter().copied().filter(has_role).find(|server| self.term(*server) == highest)
    }

    fn running(&self) -> impl Iterator<Item = NodeId> {
        servers().filter(|server| self.is_up(*server))
    }

    fn is_up(&self, server: NodeId) -> bool {
        self.world.nodes()[server.index()].health == Health::Up
    }

    fn term(&self, server: NodeId) -> u64 {
        self.disk(server).current_term
    }

    fn disk(&self, server: NodeId) -> &Disk {
        &self.world.nodes()[server.index()].disk
    }

    fn state(&self, server: NodeId) -> Option<&Server> {
        server_of(&self.world.nodes()[server.index()])
    }

    fn name(&self, server: NodeId) -> &str {
        &self.world.node_names()[server.index()]
    }

    /// Returns the values at the end of a log that its card can show. The letters repeat in a longer one.
    fn values(&self, server: NodeId) -> impl Iterator<Item = &str> {
        let log = &self.disk(server).log;
        log.from(log.last_index().saturating_sub(Log::TAIL) + 1).filter_map(|entry| match &entry.command {
            LogCommand::Op { op, .. } => op.value.as_deref(),
            LogCommand::Noop | LogCommand::Configuration(_) => None,
        })
    }

    /// Whether a server knows that its whole log is committed.
    fn has_saved_all(&self, server: NodeId) -> bool {
        self.state(server).is_some_and(|state| state.commit_index >= self.disk(server).log.last_index())
    }

    fn is_waiting(&self, client: NodeId) -> bool {
        Operation::latest_of(self.world.client_operations(), client).is_some_and(|it| it.ended.is_none())
    }
}
