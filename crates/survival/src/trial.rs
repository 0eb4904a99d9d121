//! Injects one failure into one run, and says how that ends.

use crate::exposure::with_exposed_writes;
use crate::healthy::Healthy;
use crate::outcome::{Clients, Evidence, Harm};
use crate::run::{Reading, Run};
use crate::{Cluster, Failure, Kind, Outcome};
use netsplit_sim::ServiceState::{self, Blocked, Partial, Working};
use netsplit_sim::{NodeId, NodeSet, PropertyDescription, PropertyKind, System};
use std::cell::OnceCell;
use std::rc::Rc;

/// The trial in which a failure is also timed to hit writes that have just been acknowledged. That leaves nothing to
/// chance, so once is enough.
const EXPOSING_TURN: usize = 1;

/// One failure at one instant of one seed's run.
#[derive(Clone, Debug)]
pub(crate) struct Trial {
    pub outcome: Outcome,
    /// Set if the failure hit only the leader or one of its links.
    pub roles: Option<Roles>,
    /// How many runs the trial took.
    pub runs: usize,
}

/// The lab's words for the roles that a failure hits.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) struct Roles {
    pub leader: &'static str,
    /// The role at the other end of the leader's link.
    pub peer: Option<&'static str>,
}

/// What a failure is tried on.
pub(crate) struct Bench<'a> {
    pub cluster: &'a Cluster,
    pub healthy: &'a Healthy,
    /// The properties that are violated even without a failure.
    pub flaws: &'a [PropertyDescription],
}

/// What a run has done to the lab's guarantees.
struct Damage {
    violations: Vec<PropertyDescription>,
    is_data_lost: bool,
    /// Describes the worst of it.
    sentence: Option<String>,
}

impl Bench<'_> {
    /// Injects the failure into copies of the healthy run. See [`Failure::placements`] for `turn`.
    pub fn try_failure(&self, failure: &Failure, turn: usize) -> Trial {
        let mut outcomes: Vec<Outcome> = Vec::new();
        let mut runs = 0;
        let placements = failure.placements(self.cluster, turn);
        let placed = if placements.len() > 1 { Clients::Spread } else { Clients::AtHome };
        let has_sited_clients = self.cluster.clients.iter().any(|it| self.cluster.site_of(*it).is_some());
        let is_exposing = turn == EXPOSING_TURN && !failure.sides[0].is_empty();
        let exposed =
            is_exposing.then(|| with_exposed_writes(&self.healthy.run, failure, self.cluster)).flatten();
        for clients in &placements {
            let mut outcome = self.play(&self.healthy.run, failure, clients, placed);
            runs += 1;
            if let Some(exposed) = exposed.as_ref().filter(|_| !outcome.is_data_lost) {
                // That run begins with lost messages, so it has a say about nothing but data.
                let at_worst = self.play(exposed, failure, clients, placed);
                runs += 1;
                if at_worst.is_data_lost {
                    outcome = at_worst;
                }
            }
            // A client may use only the servers of its site, and have landed on the side with most of them.
            let may_be_lucky = has_sited_clients && outcome.sides.iter().all(|side| *side == Some(Working));
            let may_be_unlucky = outcome.harm == Harm::Stopped || clients.iter().any(NodeSet::is_empty);
            let is_conclusive = !may_be_lucky && !may_be_unlucky;
            if is_conclusive {
                outcomes.retain(Outcome::is_data_lost);
            }
            outcomes.push(outcome);
            if is_conclusive {
                break;
            }
        }
        let mut outcome = across_placements(&outcomes);

        // The status would describe the client that was moved to the small side, and not what all the others notice.
        let are_both_sides_hit =
            outcome.sides.get(1) == Some(&Some(Partial)) && outcome.sides[0] != Some(Working);
        if failure.kind == Kind::Split
            && placed == Clients::Spread
            && are_both_sides_hit
            && !outcome.is_data_lost
        {
            let clients = [NodeSet::default(), self.cluster.clients.clone().into()];
            let of_others = self.play(&self.healthy.run, failure, &clients, Clients::OnLargerSide);
            runs += 1;
            if of_others.harm == outcome.harm {
                outcome.scenario = of_others.scenario;
                outcome.evidence = of_others.evidence;
            }
        }
        Trial { outcome, roles: self.roles(failure), runs }
    }

    fn roles(&self, failure: &Failure) -> Option<Roles> {
        let world = &self.healthy.run.world;
        let leader = self.cluster.leader_in(&**world)?;
        let role = |node: NodeId| world.glyph(node).role.text();
        let peer = failure.single_nodes().find(|node| *node != leader).map(role);
        failure.single_nodes().any(|node| node == leader).then(|| Roles { leader: role(leader), peer })
    }

    fn play(&self, before: &Run, failure: &Failure, clients: &[NodeSet], placed: Clients) -> Outcome {
        let mut run = before.clone();
        run.act(failure.inputs(clients));
        let struck = run.clone();
        self.healthy.give_work(&mut run);
        run.let_settle();
        let reading = run.let_recover();
        let settled = run.scenario();
        let mut scenario = settled.clone();
        let mut damage = self.damage(&run);
        let has_failed_request = run.has_failed_request_since(struck.world.when().at);
        // A leader that loses one link keeps serving at first, and is deposed only later.
        let is_deposed = failure.kind == Kind::Link
            && self.cluster.leader_in(&*run.world) != self.cluster.leader_in(&*before.world);
        let election = run.longest_wait_since(struck.world.when().at).filter(|_| is_deposed);

        // What a cut-off leader has acknowledged is often only thrown away when it hears from the others again.
        run.act(failure.repair());
        run.let_settle();
        let after_repair = self.damage(&run);
        if after_repair.extent() > damage.extent() {
            scenario = run.scenario();
            damage = after_repair;
        }

        let sides = failure.sides.iter().zip(clients).filter(|_| failure.kind.is_split());
        let sides: Vec<_> =
            sides.map(|(servers, clients)| state_of_side(servers, clients, &reading)).collect();
        let harm = match reading.status.state {
            Partial if reading.shortfall.is_none() => Harm::Degraded,
            // If nodes that serve themselves break a guarantee, as two leaders do, no side can be said to work.
            Partial if self.cluster.clients.is_empty() && !damage.violations.is_empty() => Harm::Partial,
            Partial if is_served_in_vain(failure, &sides, &reading) => Harm::Partial,
            Partial => partial_harm(&sides),
            state => Harm::of(state),
        };
        let interruption = if harm == Harm::None { struck.wait_for_recovery().or(election) } else { None };
        let evidence = Evidence {
            lab: run.lab,
            events: settled.shown.events - struck.world.when().events,
            settled,
            harm,
            shortfall: reading.shortfall,
            clients: placed,
            brief_status: reading.status.text(),
            status: OnceCell::new(),
            damage: damage.sentence,
        };
        Outcome {
            state: reading.status.state,
            sides,
            interruption,
            violations: damage.violations,
            scenario,
            harm,
            is_data_lost: damage.is_data_lost,
            has_failed_at_first: match harm {
                Harm::None => has_failed_request,
                Harm::Degraded => !struck.read().shortfall.is_none(),
                _ => false,
            },
            evidence: Rc::new(evidence),
        }
    }

    /// Returns what has gone wrong in `run` since it was copied from the healthy one.
    fn damage(&self, run: &Run) -> Damage {
        let since = self.healthy.run.world.when();
        let mut verdicts = run.world.verdicts();
        verdicts.retain(|it| it.property.kind == PropertyKind::Safety && !self.is_usual(&it.property));
        verdicts.retain(|it| it.violation.as_ref().is_some_and(|violation| violation.when >= since));
        verdicts.sort_by_key(|it| !it.property.is_durability);

        let worst = verdicts.first();
        let violation =
            worst.and_then(|it| Some(it.violation.as_ref()?.line.plain_text(&run.world.node_titles())));
        let is_durability_violated = worst.is_some_and(|it| it.property.is_durability);
        let discarded = run.world.service().filter(|_| !is_durability_violated).and_then(System::discarded);
        Damage {
            violations: verdicts.iter().map(|it| it.property).collect(),
            is_data_lost: is_durability_violated || discarded.is_some(),
            sentence: discarded.or(violation),
        }
    }

    /// Whether a violation needs no failure. Lost data is reported all the same.
    fn is_usual(&self, property: &PropertyDescription) -> bool {
        !property.is_durability && self.flaws.iter().any(|flaw| flaw.label == property.label)
    }
}

impl Damage {
    fn extent(&self) -> (bool, usize) {
        (self.is_data_lost, self.violations.len())
    }
}

/// A lab's only client might get nothing on one side, where a second client would be served on the other.
fn across_placements(outcomes: &[Outcome]) -> Outcome {
    let worst = Outcome::worst(outcomes.iter());
    let served = outcomes.iter().find(|it| it.harm != Harm::Stopped);
    let Some(served) = served.filter(|_| worst.harm == Harm::Stopped) else { return worst };
    let shown = if worst.is_data_lost { &worst } else { served };
    Outcome {
        state: Partial,
        harm: partial_harm(&worst.sides),
        scenario: shown.scenario.clone(),
        evidence: shown.evidence.clone(),
        ..worst
    }
}

fn partial_harm(sides: &[Option<ServiceState>]) -> Harm {
    match sides {
        [Some(Working), Some(Blocked)] => Harm::OneSide(Some(0)),
        [Some(Blocked), Some(Working)] => Harm::OneSide(Some(1)),
        _ => Harm::Partial,
    }
}

/// Whether a side serves its users although the lab says that it doesn't work, as when a deposed leader still
/// acknowledges writes.
fn is_served_in_vain(failure: &Failure, sides: &[Option<ServiceState>], reading: &Reading) -> bool {
    let mut served = failure.sides.iter().zip(sides).filter(|(_, state)| **state == Some(Working));
    served.any(|(servers, _)| {
        let mut notes = reading.status.sides.iter();
        notes.any(|note| !note.is_working && servers.iter().all(|node| note.nodes.contains(node)))
    })
}

fn state_of_side(servers: &NodeSet, clients: &NodeSet, reading: &Reading) -> Option<ServiceState> {
    let has_any = |users: &NodeSet| servers.iter().chain(clients.iter()).any(|node| users.contains(node));
    match (has_any(&reading.served), has_any(&reading.unserved)) {
        (true, false) => Some(Working),
        (true, true) => Some(Partial),
        (false, true) => Some(Blocked),
        (false, false) => None,
    }
}
