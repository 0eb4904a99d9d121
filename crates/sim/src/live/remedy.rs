//! Finds a small change that improves the service, by trying it on copies of the world.

use super::faults::{Titles, nodes_with, sentence_about, sentences};
use super::forecast::Purpose;
use super::observe::observe;
use super::{Fault, Need, Observation, Repair, System, network_setting};
use crate::{Health, Input, NodeId, Param, ServiceState, Site, Unit, names_in_words, network_param};
use netsplit_text::{t, tn, tr};
use std::mem::discriminant;

/// A remedy isn't made any smaller once the search has run as many events as this many of the longest forecasts.
const FORECASTS_MAX: u64 = 6;
/// At most this many nodes are also restarted one at a time.
const SINGLE_RESTARTS_MAX: usize = 12;

/// The faults to undo, and perhaps one of the lab's own repairs.
#[derive(Clone, Debug, Default, PartialEq)]
pub(super) struct Remedy {
    pub undone: Vec<Fault>,
    repair: Option<Repair>,
}

pub(super) enum Advice {
    Remedy {
        remedy: Remedy,
        /// See [`Observation::culprits`].
        culprits: Vec<Fault>,
    },
    /// Every remedy that was tried has failed, but there might be another.
    NoneFound,
    /// A forecast couldn't look far enough to tell.
    Withheld,
}

/// What a remedy does to the service, from the worst to the best.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
enum Effect {
    Nothing,
    Unknown,
    /// It helps, but then a property is violated, as when a paused leader is resumed without fencing.
    HelpsUnsafely,
    Helps,
}

/// What a remedy was seen to do.
#[derive(Clone, Copy)]
struct Trial {
    effect: Effect,
    /// See [`gains`].
    gains: usize,
    has_users: bool,
}

impl Trial {
    const USELESS: Trial = Trial { effect: Effect::Nothing, gains: 0, has_users: false };
}

/// Looks for a remedy after which the service is better than `now`.
pub(super) fn find(world: &dyn System, now: &Observation) -> Advice {
    let mut search = Search { world, now, events: 0, needed: Vec::new() };
    let mut remedy = Remedy::default();
    let mut best = Trial::USELESS;
    for candidate in candidates(world) {
        let trial = search.try_out(&candidate);
        if trial.effect > best.effect {
            remedy = candidate;
            best = trial;
        }
        if best.effect == Effect::Helps {
            break;
        }
    }
    if best.effect == Effect::Nothing && now.looked_ahead.is_none() {
        let Some(found) = search.try_restarts() else { return Advice::NoneFound };
        (remedy, best) = found;
    }
    if best.effect < Effect::HelpsUnsafely {
        return Advice::Withheld;
    }

    remedy = search.shrink(remedy, best);
    // A safe way is preferred, but a step that only adds safety has nothing to do with this outage.
    let is_more_than_repair = remedy.undone.iter().any(|fault| rank(*fault) > Rank::Outage);
    if is_more_than_repair && best.effect == Effect::Helps {
        remedy = search.shrink(remedy, Trial { effect: Effect::HelpsUnsafely, ..best });
    }
    let culprits = with_whole_sites(world, &search.culprits(&remedy));
    let wider = Remedy { undone: with_whole_sites(world, &remedy.undone), ..remedy.clone() };
    if wider != remedy && search.try_out(&wider).effect >= best.effect {
        remedy = wider;
    }
    Advice::Remedy { remedy, culprits }
}

/// Replaces the crash of a node whose whole site is down with the crashes of all the site's nodes. One node might be
/// enough to restore the service, but people think of the site as one thing.
fn with_whole_sites(world: &dyn System, faults: &[Fault]) -> Vec<Fault> {
    let crashed = nodes_with(&world.faults().in_force, Fault::Crash);
    let mut all = Vec::new();
    for fault in faults {
        let site = if let Fault::Crash(node) = fault { Site::of(world.sites(), *node) } else { None };
        match site.filter(|site| site.is_within(&crashed)) {
            Some(_) if all.contains(fault) => {}
            Some(site) => all.extend(site.nodes.iter().map(Fault::Crash)),
            None => all.push(*fault),
        }
    }
    all
}

struct Search<'a> {
    world: &'a dyn System,
    now: &'a Observation,
    /// How many events the trials have run so far.
    events: u64,
    /// The faults that a remedy has to undo, each with the trial that left it in force.
    needed: Vec<(Fault, Trial)>,
}

impl Search<'_> {
    fn try_out(&mut self, remedy: &Remedy) -> Trial {
        let now = self.now;
        let mut copy = self.world.copy();
        if remedy.inputs(self.world).iter().any(|input| copy.apply_input(input, None).is_err()) {
            return Trial::USELESS;
        }
        let after = observe(&*copy, Purpose::Remedy);
        self.events += after.events;
        let effect = if after.looked_ahead.is_some() {
            Effect::Unknown
        } else if !is_better(&after, now) {
            Effect::Nothing
        } else if after.violations > now.violations {
            Effect::HelpsUnsafely
        } else {
            Effect::Helps
        };
        Trial { effect, gains: gains(&after, now), has_users: after.has_users() }
    }

    /// A running node can be stuck on something in its memory, which outlasts the fault that put it there.
    fn try_restarts(&mut self) -> Option<(Remedy, Trial)> {
        if self.now.unmet.is_empty() {
            return None;
        }
        let mut running = Vec::new();
        for node in &self.world.frame().nodes {
            if node.health != Health::Crashed {
                running.push(node.id);
            }
        }
        // Usually no restart helps, and trying them all together shows that with a single forecast.
        let of_all = self.try_restarting(&running, t!("Kill and restart every running node.").to_owned())?;
        let titles = self.world.node_titles();
        if running.len() <= SINGLE_RESTARTS_MAX {
            for node in running {
                let text = t!("Kill and restart {node}.", node = &titles[node.index()]);
                if let Some(of_one) = self.try_restarting(&[node], text)
                    && of_one.1.gains >= of_all.1.gains
                    && of_one.1.effect == Effect::Helps
                {
                    return Some(of_one);
                }
            }
        }
        (of_all.1.effect == Effect::Helps).then_some(of_all)
    }

    /// Returns the remedy that ends the faults, turns the rules on and restarts `nodes`, if it improves the service.
    fn try_restarting(&mut self, nodes: &[NodeId], text: String) -> Option<(Remedy, Trial)> {
        let mut undone = self.world.faults().in_force;
        undone.retain(|fault| rank(*fault) <= Rank::ShortDelay);
        let mut inputs = Vec::new();
        for step in [Input::Crash, Input::Restart] {
            for node in nodes {
                inputs.push(step(*node));
            }
        }
        let remedy = Remedy { undone, repair: Some(Repair { text, inputs }) };
        let trial = self.try_out(&remedy);
        (trial.effect >= Effect::HelpsUnsafely).then_some((remedy, trial))
    }

    /// Leaves out every step without which the remedy still does as well as `wanted`.
    fn shrink(&mut self, mut remedy: Remedy, wanted: Trial) -> Remedy {
        // Going backwards keeps the faults that people most likely mean to undo, which come first.
        for place in (0..remedy.undone.len()).rev() {
            // After a poor network, chance decides who leads, and so whether a cut is in a restarted user's way.
            let is_uncertain = !self.now.has_users() && remedy.undone.iter().any(|it| it.is_poor_network());
            if is_uncertain && matches!(remedy.undone[place], Fault::Partition) {
                continue;
            }
            let mut smaller = remedy.clone();
            let fault = smaller.undone.remove(place);
            if smaller.is_empty() || self.events >= FORECASTS_MAX * self.world.events_max() {
                break;
            }
            let trial = self.try_out(&smaller);
            if trial.effect >= wanted.effect && trial.gains >= wanted.gains {
                remedy = smaller;
            } else {
                self.needed.push((fault, trial));
            }
        }
        remedy
    }

    fn culprits(&self, remedy: &Remedy) -> Vec<Fault> {
        let service_with = |fault: Fault| {
            let (_, trial) = self.needed.iter().rfind(|(needed, _)| *needed == fault)?;
            Some((trial.has_users, trial.gains))
        };
        let is_sole_step = remedy.undone.len() == 1 && remedy.repair.is_none();
        let mut culprits = remedy.undone.clone();
        // A search that has run out of events leaves steps in the remedy that might do nothing.
        culprits.retain(|fault| is_sole_step || service_with(*fault).is_some());
        let Some(worst) = culprits.iter().copied().min_by_key(|fault| service_with(*fault)) else {
            return culprits;
        };
        let Some(node) = worst.node() else { return vec![worst] };
        let is_alike = |fault: &Fault| discriminant(fault) == discriminant(&worst);
        culprits.retain(|fault| is_alike(fault) && service_with(*fault) == service_with(worst));

        // If every replica is down, one is enough for the remedy, but all of them are the reason.
        let nodes = self.world.frame().nodes;
        let kind = nodes[node.index()].kind;
        let mut of_kind = self.world.faults().in_force;
        of_kind
            .retain(|fault| is_alike(fault) && fault.node().is_some_and(|it| nodes[it.index()].kind == kind));
        if of_kind.len() == nodes.iter().filter(|it| it.kind == kind).count() {
            culprits.retain(|fault| !of_kind.contains(fault));
            culprits.append(&mut of_kind);
        }
        culprits
    }
}

/// How reluctantly a fault is undone. A traitor or a setting is often the very point of a scene.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
enum Rank {
    Outage,
    Rule,
    /// Many scenes slow their messages down a little, so that readers can follow them.
    ShortDelay,
    Byzantine,
    Setting,
}

fn rank(fault: Fault) -> Rank {
    match fault {
        Fault::Setting { param, .. } if !param.rule => Rank::Setting,
        Fault::Byzantine(_) => Rank::Byzantine,
        Fault::Delays(_) if !fault.is_noticeable() => Rank::ShortDelay,
        // Like turning a rule on, resetting a clock can do harm.
        Fault::Setting { .. } | Fault::Skew(_) => Rank::Rule,
        _ => Rank::Outage,
    }
}

/// Returns ever more thorough remedies.
fn candidates(world: &dyn System) -> Vec<Remedy> {
    let all = world.faults().in_force;
    let up_to = |highest: Rank| Remedy {
        undone: all.iter().copied().filter(|fault| rank(*fault) <= highest).collect(),
        repair: None,
    };
    let mut candidates = Vec::from([Rank::Outage, Rank::Rule, Rank::ShortDelay, Rank::Byzantine].map(up_to));
    for repair in world.repairs() {
        candidates.push(Remedy { repair: Some(repair.clone()), ..up_to(Rank::Outage) });
        candidates.push(Remedy { repair: Some(repair), ..up_to(Rank::ShortDelay) });
    }
    if all.iter().any(|fault| rank(*fault) == Rank::Setting) {
        candidates.push(up_to(Rank::Setting));
    }
    candidates.dedup();
    candidates.retain(|remedy| !remedy.is_empty());
    candidates
}

impl Remedy {
    fn is_empty(&self) -> bool {
        self.undone.is_empty() && self.repair.is_none()
    }

    /// Returns the inputs that carry out the remedy.
    pub fn inputs(&self, world: &dyn System) -> Vec<Input> {
        // A node can read a setting as it restarts.
        let mut inputs = Vec::new();
        for is_setting in [true, false] {
            for fault in self.undone.iter().filter(|it| matches!(it, Fault::Setting { .. }) == is_setting) {
                inputs.append(&mut undo(world, *fault));
            }
        }
        // A minimum can only rise after its maximum has.
        let (mut accepted, postponed): (Vec<_>, Vec<_>) =
            inputs.into_iter().partition(|input| world.check_input(input).is_ok());
        accepted.extend(postponed);
        accepted.extend(self.repair.iter().flat_map(|repair| repair.inputs.clone()));
        accepted
    }

    /// Returns the instructions, such as `Heal the network. Restart n1.`
    pub fn text(&self, in_force: &[Fault], titles: Titles) -> String {
        let on_nodes = |kind: fn(NodeId) -> Fault, sentence: fn(u64, &str) -> String| {
            let nodes = nodes_with(&self.undone, kind);
            if nodes.is_empty() || nodes.len() == nodes_with(in_force, kind).len() {
                return sentence_about(&nodes, titles, sentence);
            }
            // `n1 and 3 other nodes` wouldn't say which ones can be left as they are.
            let names = titles.of(&nodes);
            sentence(names.len() as u64, &names_in_words(&names))
        };
        let mut all: Vec<String> = self.undone.iter().filter_map(|fault| instruction(*fault)).collect();
        all.extend([
            on_nodes(Fault::Stall, |_, nodes| t!("End the disk stall on {nodes}.", nodes)),
            on_nodes(Fault::Crash, |_, nodes| t!("Restart {nodes}.", nodes)),
            on_nodes(Fault::Pause, |_, nodes| t!("Resume {nodes}.", nodes)),
            on_nodes(Fault::Byzantine, |_, nodes| t!("Make {nodes} honest again.", nodes)),
            on_nodes(Fault::Skew, |count, nodes| {
                tn!(count, "Reset the clock on {nodes}.", "Reset the clocks on {nodes}.", nodes)
            }),
        ]);
        if let Some(repair) = &self.repair {
            // A second instruction would read like an alternative to the first.
            let is_second = !self.undone.is_empty();
            all.extend(is_second.then(|| t!("Then:").to_owned()));
            all.push(repair.text.clone());
        }
        sentences(&all.iter().map(String::as_str).collect::<Vec<_>>())
    }
}

/// Counts the unmet needs that are met afterwards, and counts twice those that are met well. If there were no users,
/// one is enough.
fn gains(after: &Observation, now: &Observation) -> usize {
    let weight = |need: &Need| if after.poorly_served.contains(need.user) { 1 } else { 2 };
    if now.has_users() {
        now.unmet.iter().filter(|need| after.met.contains(need)).map(weight).sum()
    } else {
        after.met.iter().map(weight).max().unwrap_or(0)
    }
}

/// Whether a user who is missing something `now` gets it. Restarting another client doesn't help those who wait.
fn is_better(after: &Observation, now: &Observation) -> bool {
    let is_whole =
        matches!(after.state, ServiceState::Working | ServiceState::Recovering | ServiceState::Finished);
    let loses = now.met.iter().any(|need| after.unmet.contains(need));
    is_whole || gains(after, now) > 0 && !loses
}

pub(super) fn undo(world: &dyn System, fault: Fault) -> Vec<Input> {
    let set = |param: &Param, value| Input::Set { key: param.key.to_owned(), value };
    let reset_network = |key| set(network_setting(key), network_setting(key).default);
    match fault {
        Fault::Crash(node) => vec![Input::Restart(node)],
        Fault::Pause(node) => vec![Input::Resume(node)],
        Fault::Stall(node) => vec![Input::Unstall(node)],
        Fault::Byzantine(node) => vec![Input::Byzantine(node, 0)],
        Fault::Skew(node) => {
            let (offset, drift) = world.initial_skew(node);
            vec![Input::Skew { node, offset, drift }]
        }
        Fault::Partition => vec![Input::HealAll],
        Fault::Loss(_) => vec![reset_network(network_param::loss.key)],
        Fault::Duplication => vec![reset_network(network_param::duplicate.key)],
        Fault::SlowLinks(_) => vec![Input::ClearRules],
        Fault::Delays(_) => {
            [network_param::delay_min.key, network_param::delay_max.key].map(reset_network).into()
        }
        Fault::Setting { param, default, .. } => vec![set(param, default)],
    }
}

/// Says how to undo a fault that belongs to no node.
fn instruction(fault: Fault) -> Option<String> {
    Some(match fault {
        Fault::Crash(_) | Fault::Pause(_) | Fault::Stall(_) | Fault::Byzantine(_) | Fault::Skew(_) => {
            return None;
        }
        Fault::Partition => t!("Heal the network.").to_owned(),
        Fault::Loss(_) => t!("Set the loss to 0%.").to_owned(),
        Fault::Duplication => t!("Set the duplication to 0%.").to_owned(),
        Fault::SlowLinks(_) => t!("Reset the link delays.").to_owned(),
        Fault::Delays(_) => t!("Shorten the message delays.").to_owned(),
        Fault::Setting { param, default, .. } => {
            let setting = tr(param.label);
            match param.unit {
                Unit::Switch if default == 0 => t!("Turn “{setting}” off.", setting),
                Unit::Switch => t!("Turn “{setting}” on.", setting),
                _ => {
                    t!("Set “{setting}” to {value}.", setting, value = param.format_with_unit(default))
                }
            }
        }
    })
}
