//! Finds the initial settings that can be blamed. Each is returned as the values that a replay has instead.

use crate::lab::SettingChanges;
use crate::player::Setup;
use netsplit_sim::{Cause, Param, Sim, Verdict};

/// Returns each rule that is off, each way in which the network is unreliable, and each group of changed settings
/// that gives a guarantee up.
pub fn risky(setup: &Setup, start: &dyn Sim) -> Vec<SettingChanges> {
    let mut found = Vec::new();
    let offered = setup.lab.params().filter(|param| setup.lab.offers(param.key, &setup.settings));
    for param in offered.filter(|param| param.rule || matches!(param.key, "loss" | "duplicate")) {
        let sound = i64::from(param.rule);
        let instead = vec![(param.key.to_owned(), sound)];
        if start.setting(param.key) != Some(sound) && build_with(setup, start, &instead).is_some() {
            found.push(instead);
        }
    }
    for verdict in start.verdicts() {
        for group in weakening_settings(&verdict) {
            if !group.iter().any(|(param, _)| has_key(&found, param.key)) {
                found.extend(stronger(setup, start, &verdict, group));
            }
        }
    }
    found
}

/// Returns the changed settings that the lab warns of, apart from the `known` ones.
pub fn with_warning(setup: &Setup, start: &dyn Sim, known: &[SettingChanges]) -> Option<SettingChanges> {
    let warnings = Some(start.setting_warnings()).filter(|warnings| !warnings.is_empty())?;
    let mut instead = defaults_of_changed(setup);
    instead.retain(|default| {
        let world = build_with(setup, start, std::slice::from_ref(default));
        !has_key(known, &default.0) && world.is_some_and(|world| world.setting_warnings() != warnings)
    });
    let is_safer = build_with(setup, start, &instead)?.setting_warnings().len() < warnings.len();
    is_safer.then_some(instead)
}

/// Returns all changed settings apart from the `known` ones.
pub fn others(setup: &Setup, start: &dyn Sim, known: &[SettingChanges]) -> Vec<SettingChanges> {
    let mut found: Vec<SettingChanges> = Vec::new();
    for (key, _) in setup.settings.values() {
        if !has_key(known, key)
            && !has_key(&found, key)
            && let Some(instead) = reset(setup, start, &[key.as_str()])
        {
            found.retain(|earlier| !instead.contains(&earlier[0]));
            found.push(instead);
        }
    }
    found
}

/// Returns each group of settings that gives the verdict's property up.
pub fn weakening_settings(verdict: &Verdict) -> impl Iterator<Item = &Vec<(&'static Param, i64)>> {
    let causes = verdict.given_up_by.iter().chain(&verdict.causes);
    causes.filter_map(|cause| if let Cause::Settings(group) = cause { Some(group) } else { None })
}

/// Finds values with which `group` no longer gives the property up: the defaults, or else another value for one of the
/// changed settings.
fn stronger(
    setup: &Setup,
    start: &dyn Sim,
    verdict: &Verdict,
    group: &[(&Param, i64)],
) -> Option<SettingChanges> {
    let keys: Vec<_> = group.iter().map(|(param, _)| param.key).collect();
    let mut candidates: Vec<_> = reset(setup, start, &keys).into_iter().collect();
    let is_changed = |(param, value): &&(&Param, i64)| setup.lab.default_of(param, &setup.settings) != *value;
    for (param, value) in group.iter().filter(is_changed) {
        for other in [value + 1, value - 1, value + 2, param.max, param.min] {
            candidates.push(vec![(param.key.to_owned(), other)]);
        }
    }
    let is_stronger = |other: &Verdict| {
        other.property.label.id() == verdict.property.label.id()
            && other.given_up_by.len() < verdict.given_up_by.len()
    };
    candidates.into_iter().find(|instead| {
        build_with(setup, start, instead).is_some_and(|world| world.verdicts().iter().any(is_stronger))
    })
}

/// Returns the defaults of those `keys` that were changed. If the lab refuses them, as it refuses a maximum below the
/// minimum, one more setting returns to its default.
fn reset(setup: &Setup, start: &dyn Sim, keys: &[&str]) -> Option<SettingChanges> {
    let (own, others): (SettingChanges, SettingChanges) =
        defaults_of_changed(setup).into_iter().partition(|(key, _)| keys.contains(&key.as_str()));
    if own.is_empty() {
        return None;
    }
    let with_one_more = others.into_iter().map(|other| [own.clone(), vec![other]].concat());
    std::iter::once(own.clone())
        .chain(with_one_more)
        .find(|instead| build_with(setup, start, instead).is_some())
}

fn defaults_of_changed(setup: &Setup) -> SettingChanges {
    let mut defaults = SettingChanges::new();
    for (key, value) in setup.settings.values() {
        let default = setup.lab.param(key).ok().map(|param| setup.lab.default_of(param, &setup.settings));
        defaults.extend(default.filter(|default| default != value).map(|default| (key.clone(), default)));
    }
    defaults
}

/// Returns `None` if the lab refuses these values, or would have other nodes than the run's inputs refer to.
fn build_with(setup: &Setup, start: &dyn Sim, instead: &[(String, i64)]) -> Option<Box<dyn Sim>> {
    let world = setup.lab.build(&setup.settings.with(instead), setup.seed).ok()?;
    (world.node_names() == start.node_names()).then_some(world)
}

fn has_key(groups: &[SettingChanges], key: &str) -> bool {
    groups.iter().flatten().any(|(other, _)| other == key)
}
