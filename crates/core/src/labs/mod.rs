//! The registry: everything that can be opened. A lab is one line here.
//!
//! In the page each lab is a file of its own, which is loaded when it is opened; its card is there from the start, its words
//! and what the first page says of it are loaded without it. Everywhere else all is there at once.

mod card;
pub mod find;
mod programs;
pub mod systems;

pub use card::{Card, Contents, Summary, Title};
pub use programs::{PLAYGROUND, Playground, playground};

use crate::languages::{Texts, learn_texts, texts};
use crate::lazy::{Lazy, LoadError, lazy};
use card::Lines;
use netsplit_consensus::{flp, generals, multi_paxos, paxos, pbft, proof_of_stake, proof_of_work, raft, zab};
use netsplit_kit::glossary::Word;
use netsplit_kit::lab::{About, Challenge, Faults, Scene};
use netsplit_membership::{detectors, gossip};
use netsplit_playground::Program;
use netsplit_replication::{
    chain, consistency, crdt, isr, multi_leader, partitions, primary_backup, quorum, split_brain,
};
use netsplit_services::{deployment, load_balancing, messaging, retries, rpc, tracing};
use netsplit_sim::{
    ByzantineFault, Config, Factory, Input, InputError, Label, NetworkConfig, Param, SettingError, Sim,
};
use netsplit_storage::{chord, dfs, mapreduce, placement, swarm};
use netsplit_text::t;
use netsplit_time::{clock_sync, clocks};
use netsplit_transactions::{acid, atomic_commit, saga};

/// Settings by name, as stored values; a name that is not there has the lab's own value.
pub type Settings = Vec<(String, i64)>;

/// Settings that a lab gives its protocol for good.
type Fixed = &'static [(&'static str, i64)];

/// A lab: a protocol with its scenarios and words.
pub struct Lab {
    /// What it says of itself.
    pub about: &'static About,
    protocol: Protocol,
}

/// What runs in a lab.
#[derive(Clone, Copy)]
enum Protocol {
    BuiltIn(&'static Factory, Fixed),
    /// Somebody's own, from the playground.
    Program(&'static Program),
}

/// A lab as the registry has it.
struct Entry {
    card: Card,
    lab: Lazy<&'static Lab>,
    texts: Texts,
}

/// Texts that a lab says of itself, as [`Lines`] that are loaded without it.
macro_rules! lines {
    ($which:ident of $about:expr) => {{
        static LINES: [u8; Lines::<0>::$which($about).length] = Lines::$which($about).bytes;
        std::str::from_utf8(&LINES).unwrap_or_default()
    }};
}

/// Declares the registry. A line has the lab's id with `_` for `-`, its protocol's folder, and the [`About`] in that folder's `lab`.
/// Labs that share a protocol add `with` and their fixed settings.
macro_rules! labs {
    ($($file:ident, $folder:ident: $about:ident $(with $fixed:ident)?;)+) => {
        static LABS: [Entry; [$(stringify!($file)),+].len()] = [$(Entry {
            card: Card::of(&$folder::lab::$about),
            lab: lazy!($file: &'static Lab = const { &Lab {
                about: &$folder::lab::$about,
                protocol: Protocol::BuiltIn(&$folder::lab::FACTORY, [$($folder::lab::$fixed,)? &[]][0]),
            } }),
            texts: texts!($folder),
        }),+];

        /// What the first page says of every lab, in the order of their cards. In the page it is loaded with whatever asks
        /// for it, as are their contents.
        pub fn summaries() -> impl Iterator<Item = Summary> {
            [$(lines!(summary of &$folder::lab::$about)),+].into_iter().map(Summary::read)
        }

        /// What can be opened in every lab, in the order of their cards.
        pub fn contents() -> impl Iterator<Item = Contents> {
            [$(lines!(contents of &$folder::lab::$about)),+].into_iter().map(Contents::read)
        }

        /// The words of every lab, in the order of their cards.
        static WORDS: Lazy<&'static [&'static [Word]]> =
            lazy!(words: &'static [&'static [Word]] = const { &[$($folder::lab::GLOSSARY),+] });

        #[cfg(test)]
        const FILES: &[&str] = &[$(stringify!($file)),+];
    };
}

// Every lab, in the order of the first page.
labs! {
    raft, raft: ABOUT;
    paxos, paxos: ABOUT;
    multi_paxos, multi_paxos: ABOUT;
    zab, zab: ABOUT;
    pbft, pbft: ABOUT;
    generals, generals: ABOUT;
    flp, flp: ABOUT;
    proof_of_work, proof_of_work: ABOUT;
    proof_of_stake, proof_of_stake: ABOUT;
    acid, acid: ABOUT;
    two_phase_commit, atomic_commit: TWO_PHASE with TWO_PHASE_FIXED;
    three_phase_commit, atomic_commit: THREE_PHASE with THREE_PHASE_FIXED;
    saga, saga: ABOUT;
    primary_backup, primary_backup: ABOUT;
    chain, chain: ABOUT;
    multi_leader, multi_leader: ABOUT;
    crdt, crdt: ABOUT;
    partitions, partitions: ABOUT;
    consistency, consistency: ABOUT;
    quorum, quorum: ABOUT;
    isr, isr: ABOUT;
    split_brain, split_brain: ABOUT;
    detectors, detectors: ABOUT;
    gossip, gossip: ABOUT;
    rpc, rpc: ABOUT;
    retries, retries: ABOUT;
    messaging, messaging: ABOUT;
    load_balancing, load_balancing: ABOUT;
    tracing, tracing: ABOUT;
    deployment, deployment: ABOUT;
    placement, placement: ABOUT;
    chord, chord: ABOUT;
    mapreduce, mapreduce: ABOUT;
    dfs, dfs: ABOUT;
    swarm, swarm: ABOUT;
    clocks, clocks: ABOUT;
    clock_sync, clock_sync: ABOUT;
}

/// The cards of all labs.
pub fn cards() -> impl Iterator<Item = &'static Card> {
    LABS.iter().map(|entry| &entry.card)
}

/// Every lab that is loaded.
pub fn all() -> Vec<&'static Lab> {
    LABS.iter().filter_map(|entry| entry.lab.get()).collect()
}

fn entry(id: &str) -> Option<&'static Entry> {
    LABS.iter().find(|entry| entry.card.id == id)
}

/// The lab of this id, if it is loaded.
pub fn find(id: &str) -> Option<&'static Lab> {
    entry(id).map_or_else(|| programs::find(id), |entry| entry.lab.get())
}

/// Loads the lab of this id, if there is one, with its texts in the language that is spoken.
///
/// # Errors
/// When it does not come; asking again tries again.
pub async fn load(id: &str) -> Result<(), LoadError> {
    if programs::is_needed_for(id) {
        return programs::load().await;
    }
    let Some(entry) = entry(id) else { return Ok(()) };
    entry.lab.load().await?;
    // Without them it speaks English.
    let _ = learn_texts(&entry.texts).await;
    Ok(())
}

/// Loads the words of all labs.
///
/// # Errors
/// When they do not come; asking again tries again.
pub async fn load_words() -> Result<(), LoadError> {
    learn_texts(&crate::languages::WORDS).await?;
    WORDS.load().await.map(drop)
}

impl Card {
    /// The words of the field that the lab uses, each with its definition; none until they are loaded.
    pub fn words(&self) -> &'static [Word] {
        let place = cards().position(|card| card.id == self.id);
        place.zip(WORDS.get()).map_or(&[], |(place, words)| words[place])
    }
}

impl Lab {
    /// What is known of it from the start.
    pub fn card(&self) -> &'static Card {
        cards().find(|card| card.id == self.about.id).unwrap_or(&PLAYGROUND)
    }

    /// Its code, if it's a lab of the playground. The id of such a lab contains the code; [`Lab::card`] has a short one.
    pub fn program(&self) -> Option<&'static Program> {
        match self.protocol {
            Protocol::BuiltIn(..) => None,
            Protocol::Program(program) => Some(program),
        }
    }

    /// A property's name as it stands in a sentence. Ours are names, but a program's can be sentences themselves.
    pub fn property_in_sentence(&self, name: &str) -> String {
        if self.program().is_some() { t!("“{rule}”", rule = name) } else { name.to_owned() }
    }

    /// The faults under which its properties are promised, with the settings of this world.
    pub fn tolerated_faults(&self, world: &dyn Sim) -> Faults {
        self.program().map_or_else(|| (self.about.fault_model.tolerated)(world), |program| program.faults)
    }

    /// The words of the field that it uses, each with its definition; none until they are loaded.
    pub fn words(&self) -> &'static [Word] {
        self.card().words()
    }

    /// The ways in which its nodes can lie.
    pub fn byzantine_faults(&self) -> &'static [ByzantineFault] {
        match self.protocol {
            Protocol::BuiltIn(factory, _) => factory.byzantine_faults,
            Protocol::Program(_) => &[],
        }
    }

    /// Its parameters: the protocol's, then the network's.
    pub fn params(&self) -> impl Iterator<Item = &'static Param> {
        let own = match self.protocol {
            Protocol::BuiltIn(factory, _) => (factory.params)(),
            Protocol::Program(program) => program.params,
        };
        own.iter().filter(|param| !self.is_fixed(param.key)).chain(NetworkConfig::params())
    }

    /// Whether this lab gives its protocol this setting for good.
    fn is_fixed(&self, key: &str) -> bool {
        matches!(self.protocol, Protocol::BuiltIn(_, fixed) if fixed.iter().any(|(fixed, _)| *fixed == key))
    }

    /// The parameter of this name.
    ///
    /// # Errors
    /// When there is none.
    pub fn param(&self, key: &str) -> Result<&'static Param, SettingError> {
        self.params().find(|param| param.key == key).ok_or_else(|| SettingError::unknown(key, self.params()))
    }

    /// The scene of this id.
    pub fn scene(&self, id: &str) -> Option<&'static Scene> {
        self.about.scenes.iter().find(|scene| scene.id == id)
    }

    /// The challenge of this id.
    pub fn challenge(&self, id: &str) -> Option<&'static Challenge> {
        self.about.challenges.iter().find(|challenge| challenge.id == id)
    }

    /// The scene or challenge of this id: its own id, and its title.
    pub fn titled(&self, id: &str) -> Option<(&'static str, &'static str)> {
        let scene = self.scene(id).map(|scene| (scene.id, scene.title));
        scene.or_else(|| self.challenge(id).map(|challenge| (challenge.id, challenge.title)))
    }

    /// The milestones that its story can mark, in the story's order.
    pub fn milestones(&self) -> Vec<&'static str> {
        let mut names = Vec::new();
        for name in self.about.sentences().filter_map(|template| template.milestone).map(Label::id) {
            if !names.contains(&name) {
                names.push(name);
            }
        }
        names
    }

    /// What people read instead of a milestone's id.
    pub fn milestone_name<'a>(&self, id: &'a str) -> &'a str {
        let mut labels = self.about.sentences().filter_map(|template| template.milestone);
        labels.find(|label| label.id() == id).map_or(id, |label| label.text())
    }

    /// Whether an input can be done in a world of this lab as it stands.
    ///
    /// # Errors
    /// When it can't, and why.
    pub fn check(&self, world: &dyn Sim, input: &Input) -> Result<(), InputError> {
        match input {
            Input::Set { key, .. } if self.is_fixed(key) => {
                Err(SettingError::unknown(key, self.params().filter(|param| param.live)).into())
            }
            _ => world.check_input(input),
        }
    }

    /// A world at time 0.
    ///
    /// # Errors
    /// When the settings cannot be.
    pub fn build(&self, settings: &[(String, i64)], seed: u64) -> Result<Box<dyn Sim>, SettingError> {
        for (key, _) in settings {
            self.param(key)?;
        }
        match self.protocol {
            Protocol::BuiltIn(factory, fixed) => {
                let fixed = fixed.iter().map(|(key, value)| ((*key).to_owned(), *value));
                (factory.build)(&fixed.chain(settings.iter().cloned()).collect::<Settings>(), seed)
            }
            Protocol::Program(program) => (program.build)(program, settings, seed),
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_lab_is_a_file_that_is_called_by_its_id() {
        assert!(cards().map(|card| card.id.to_owned()).eq(FILES.iter().map(|file| file.replace('_', "-"))));
    }

    #[test]
    fn summaries_say_what_the_labs_say() {
        for ((summary, contents), lab) in summaries().zip(contents()).zip(all()) {
            let about = lab.about;
            assert_eq!([summary.group, summary.hook, contents.also], [about.group, about.hook, about.also]);
            let titles = |titles: &[Title]| titles.iter().map(|it| [it.id, it.title]).collect::<Vec<_>>();
            let scenes = about.scenes.iter().map(|it| [it.id, it.title]);
            let comparisons = about.comparisons.iter().map(|it| [it.id, it.title]);
            let challenges = about.challenges.iter().map(|it| [it.id, it.title]);
            let wanted = [scenes.collect::<Vec<_>>(), comparisons.collect(), challenges.collect()];
            assert_eq!(contents.titles.map(|found| titles(&found)), wanted);
        }
    }
}
