//! Turns somebody's scenario into the one that the table runs. A lab has short timeouts, a random workload and spare
//! nodes so that there is something to watch and to do, and none of them may decide a verdict.

use netsplit_engine::lab::{Lab, SettingChanges, Settings};
use netsplit_engine::scenario::Scenario;
use netsplit_kit::lab::Product;
use netsplit_sim::{
    DelayRule, Health, Input, Micros, NodeFrame, NodeId, NodeSet, Param, SettingError, Sim, When,
    network_param, timeout_factor,
};

/// The key of the setting for the requests that clients make by themselves.
const RATE: &str = "rate";

/// Returns the scenario that the table runs for `setup`. Preparing that one again changes nothing.
///
/// # Errors
/// Fails if the settings are invalid.
pub fn prepared(lab: &Lab, setup: &Scenario) -> Result<Scenario, SettingError> {
    let setup = with_clients(lab, setup);
    let setup = without_spares(lab, setup)?;
    with_long_timeouts(lab, setup)
}

/// Whether preparing `asked` has lengthened any timeout. `world` is one of its runs.
pub(crate) fn has_longer_timeouts(prepared: &Scenario, asked: &Scenario, world: &dyn Sim) -> bool {
    let mut times = world.timeouts().iter().copied().flatten();
    times.any(|time| prepared.settings.get(time.key) != asked.settings.get(time.key))
}

pub(crate) fn has_spares(lab: &Lab, setup: &Scenario) -> Result<bool, SettingError> {
    Ok(setting_of_spares(&*lab.build(&setup.settings, setup.seed)?).is_some())
}

/// Returns the key of the setting that counts the spare nodes, if there are any.
fn setting_of_spares(world: &dyn Sim) -> Option<&'static str> {
    world.resizing()?.spares.filter(|key| world.setting(key) > Some(0))
}

/// Returns how many times as long as usual the timeouts are. The lab's ongoing work is that much sparser, so that
/// sitting out a long timeout takes no more events than sitting out a short one.
pub(crate) fn slowdown(lab: &Lab, world: &dyn Sim) -> u64 {
    let timeouts = world.timeouts().iter().filter_map(|times| lab.param(times.last()?.key).ok());
    let factors = timeouts.filter_map(|param| world.setting(param.key)?.checked_div(param.default));
    factors.fold(1, i64::max) as u64
}

/// A split is judged by what a client on each side gets, so a setting that leaves no client is dropped.
fn with_clients(lab: &Lab, setup: &Scenario) -> Scenario {
    let without = |key: &str| {
        let mut settings = setup.settings.clone();
        settings.retain_values(|(other, _)| other != key);
        settings
    };
    let has_clients = |settings: &Settings| {
        lab.build(settings, setup.seed)
            .is_ok_and(|world| world.frame().nodes.iter().any(NodeFrame::is_client))
    };
    let reduced = setup.settings.values().map(|(key, _)| without(key));
    let settings = std::iter::once(setup.settings.clone()).chain(reduced).find(has_clients);
    Scenario { settings: settings.unwrap_or_else(|| setup.settings.clone()), ..setup.clone() }
}

/// A spare isn't a member, so its crash says nothing about the cluster.
fn without_spares(lab: &Lab, mut setup: Scenario) -> Result<Scenario, SettingError> {
    let old = lab.build(&setup.settings, setup.seed)?;
    // A spare that hasn't started isn't in the table anyway.
    let frame = old.frame();
    let are_all_running = frame.nodes.iter().all(|node| node.health != Health::Crashed);
    let Some(key) = setting_of_spares(&*old).filter(|_| are_all_running) else {
        return Ok(setup);
    };
    setup.settings.set(key, 0);
    lab.drop_unfit_given_lines(&mut setup.settings);
    let new = lab.build(&setup.settings, setup.seed)?;
    setup.inputs.retain_mut(|timed| match &mut timed.input {
        Input::Rule(rule) => renumber(&mut rule.from, &*old, &*new) && renumber(&mut rule.to, &*old, &*new),
        _ => true,
    });
    Ok(setup)
}

/// Gives `nodes` the ids that they have in `new`. Returns `false` if that world has none of them.
fn renumber(nodes: &mut NodeSet, old: &dyn Sim, new: &dyn Sim) -> bool {
    let means_all = nodes.is_empty();
    let names = nodes.iter().map(|node| &old.node_names()[node.index()]);
    let places = names.filter_map(|name| new.node_names().iter().position(|other| other == name));
    *nodes = places.map(NodeId::from).collect();
    means_all || !nodes.is_empty()
}

/// A product gets its own timeouts, and any other lab gets timeouts in proportion to the delays.
fn with_long_timeouts(lab: &Lab, mut setup: Scenario) -> Result<Scenario, SettingError> {
    let settings = setup.settings_at(When::after_all_events_at(Micros::MAX));
    let world = lab.build(&settings, setup.seed)?;
    let changes = match lab.product(&settings) {
        Some(product) => timing_of_product(lab, product, &*world)?,
        None => timing_for_delay(longest_delay(&setup, &*world), &*world),
    };
    if !changes.is_empty() {
        setup.settings = settings.with(&changes);
        setup.inputs.retain(|timed| !matches!(timed.input, Input::Set { .. }));
    }
    Ok(setup)
}

/// Our clients send one request at a time, so during a real timeout, their own requests would pile up in front of
/// the table's.
fn timing_of_product(lab: &Lab, product: &Product, world: &dyn Sim) -> Result<SettingChanges, SettingError> {
    let real: Settings = lab.parse_settings(product.timeouts)?.into_iter().collect();
    let mut changes = world.longer_timeouts(&|param| real.get(param.key).unwrap_or(param.default));
    if world.setting(RATE) > Some(0) {
        changes.push((RATE.to_owned(), 0));
    }
    Ok(changes)
}

/// Requests take longer too, so they must come less often.
fn timing_for_delay(delay: Micros, world: &dyn Sim) -> SettingChanges {
    let factor = timeout_factor(delay) as i64;
    let mut changes = world.longer_timeouts(&|param: &Param| param.default * factor);
    if let Some(rate) = world.setting(RATE).filter(|rate| *rate > 0 && !changes.is_empty()) {
        changes.push((RATE.to_owned(), (rate / factor).max(1)));
    }
    changes
}

fn longest_delay(setup: &Scenario, world: &dyn Sim) -> Micros {
    let rules = setup.inputs.iter().filter_map(|timed| match &timed.input {
        Input::Rule(rule) if rule.kind.is_none() => Some(rule),
        _ => None,
    });
    rules.map(DelayRule::longest_likely).fold(network_param::delay_max.value_in(world), Micros::max)
}
