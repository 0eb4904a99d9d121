//! The variants of a lab that an exercise can ask about.

use netsplit_catalogue::labs;
use netsplit_catalogue::link;
use netsplit_engine::lab::Lab;
use netsplit_engine::scenario::{Scenario, preset};
use netsplit_kit::lab::{Aim, SafeVariant};
use netsplit_sim::{Config, NetworkConfig, Param, PropertyDescription, Sim, TimedInput, When};
use std::rc::Rc;

/// A lab with a rule switched off or with other settings, and a property to ask about.
#[derive(Clone)]
pub struct Variant {
    pub lab: &'static Lab,
    /// The run that the reader starts from. It has the variant's settings and no inputs.
    pub start: Scenario,
    /// The property that the question is about.
    pub property: PropertyDescription,
    /// Whether the variant guarantees the property.
    pub truth: Truth,
    /// The keys of the changes that a violation must depend on, if they are known.
    pub(super) causes: Vec<&'static str>,
    /// The world before anything has happened.
    pub(super) world: Rc<dyn Sim>,
}

/// The reason why a variant is safe or unsafe.
#[derive(Clone)]
pub enum Truth {
    /// The argument for why no run violates the property, marked for translation.
    Safe(&'static str),
    /// A run that violates the property.
    Unsafe(Box<Scenario>),
}

/// Returns the recorded counterexamples of a lab, each with its rule and property.
fn recorded(lab: &Lab) -> impl Iterator<Item = (&'static str, &'static str, Scenario)> {
    let counterexamples = labs::variants(lab.about.id).map_or("", |variants| variants.counterexamples);
    counterexamples.lines().filter_map(|line| {
        let (rule, rest) = line.strip_prefix(lab.about.id)?.strip_prefix(" without ")?.split_once(": ")?;
        let (property, rest) = rest.split_once(", in schedule ")?;
        Some((rule, property, link::decode(rest.split_once("#/m/")?.1).ok()?))
    })
}

/// Returns the lab's scenes and solved challenges that end in a violation, each with its property.
fn authored(lab: &Lab) -> impl Iterator<Item = (&'static str, Scenario)> {
    let scenes = lab.about.scenes.iter().filter_map(|scene| {
        let Aim::Violate(property) = scene.point else { return None };
        let shown = When::after_all_events_at(scene.until);
        Some((property, Scenario { shown, scene: None, ..preset::from_scene(lab, scene.id).ok()? }))
    });
    let challenges = lab.about.challenges.iter().filter_map(|challenge| {
        let Aim::Violate(property) = challenge.aim else { return None };
        let mut run = Scenario { scene: None, goal: None, ..preset::from_challenge(lab, challenge.id).ok()? };
        let timed = |(at, input)| TimedInput { when: When::after_all_events_at(at), input };
        run.inputs.extend(preset::inputs(lab, challenge.solution).into_iter().map(timed));
        Some((property, run))
    });
    scenes.chain(challenges)
}

impl Variant {
    /// Returns the variants of a lab that keep a property.
    pub fn safe(lab: &'static Lab) -> Vec<Variant> {
        let variant = |safe: &SafeVariant| {
            let causes: Vec<_> = safe.change.iter().map(|(key, _)| *key).collect();
            let like = recorded(lab).find(|(rule, ..)| *rule == causes[0]);
            let mut run = like.map_or_default(|(.., run)| run);
            run.settings = run.settings.with(&lab.parse_settings(safe.change).ok()?);
            let variant = Variant::new(lab, &run, safe.keeps, Truth::Safe(safe.because))?;
            Some(Variant { causes, ..variant })
        };
        let own = labs::variants(lab.about.id).into_iter().flat_map(|variants| variants.safe);
        own.map(|safe| {
            variant(safe)
                .unwrap_or_else(|| panic!("{} has no valid variant that keeps {}", lab.about.id, safe.keeps))
        })
        .collect()
    }

    /// Returns the variants of a lab for which a violating run is known that stays within the fault model.
    pub fn broken(lab: &'static Lab) -> Vec<Variant> {
        let runs = authored(lab).chain(recorded(lab).map(|(_, property, run)| (property, run)));
        let variant = |(property, run): (&str, Scenario)| {
            let variant = Variant::new(lab, &run, property, Truth::Unsafe(Box::new(run.clone())))?;
            (variant.changes().next().is_some() && variant.admit(&run).is_ok()).then_some(variant)
        };
        runs.filter_map(variant).collect()
    }

    fn new(lab: &'static Lab, run: &Scenario, property: &str, truth: Truth) -> Option<Variant> {
        let settings = run.settings.clone();
        let seed = run.seed;
        let world: Rc<dyn Sim> = lab.build(&settings, seed).ok()?.into();
        let property =
            world.verdicts().into_iter().map(|it| it.property).find(|it| it.label.id() == property)?;
        let is_off = |param: &&Param| param.rule && world.setting(param.key) == Some(0);
        let causes = lab.params().filter(is_off).map(|param| param.key).collect();
        let start = Scenario { lab: lab.about.id.to_owned(), settings, seed, ..Scenario::default() };
        Some(Variant { lab, start, property, truth, causes, world })
    }

    /// Returns the value that a setting has in this variant.
    pub fn value(&self, param: &Param) -> i64 {
        self.world.setting(param.key).unwrap_or(param.default)
    }

    /// Returns whether the reader can change a setting, which is true of the network's settings if the protocol
    /// tolerates an unreliable network.
    pub(super) fn is_free(&self, key: &str) -> bool {
        NetworkConfig::params().iter().any(|param| param.key == key)
            && self.lab.tolerated_faults(&*self.world).network
    }

    /// Returns the rules and settings that make up the variant.
    pub fn changes(&self) -> impl Iterator<Item = &'static Param> {
        self.lab.params().filter(|param| self.value(param) != param.default && !self.is_free(param.key))
    }

    /// Returns the number of actions in the model run.
    pub(super) fn actions(&self) -> usize {
        match &self.truth {
            Truth::Safe(_) => 0,
            Truth::Unsafe(run) => run.inputs.len(),
        }
    }

    /// Returns whether the two variants make nearly the same question.
    pub(super) fn resembles(&self, other: &Variant) -> bool {
        self.property.label.id() == other.property.label.id() && self.causes == other.causes
    }
}
