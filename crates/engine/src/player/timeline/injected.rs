//! Distinguishes network faults injected by a search from settings chosen by the reader. Both are inputs to
//! the run, but only the reader's settings carry over to the next run or search.

use netsplit_sim::{Input, NetworkConfig, TimedInput};

/// The maximum number of injected faults to remember. Every input is compared with each of them, and a link
/// can contain thousands.
const FAULTS_MAX: usize = 100;

pub fn changed_setting(timed: &TimedInput) -> Option<&str> {
    if let Input::Set { key, .. } = &timed.input { Some(key) } else { None }
}

/// Compares times but not event counts, which change when the code is edited.
pub fn is_same_input(a: &TimedInput, b: &TimedInput) -> bool {
    a.when.at == b.when.at && a.input == b.input
}

/// The inputs of the runs that searches have found.
#[derive(Default)]
pub struct InjectedInputs {
    /// A test can have thousands of inputs, so they are kept in order of time.
    all: Vec<TimedInput>,
    /// The slow links and the changes to network settings among them.
    pub network_faults: Vec<TimedInput>,
}

impl InjectedInputs {
    /// Marks `inputs` as injected rather than chosen by the reader.
    pub fn add(&mut self, inputs: &[TimedInput]) {
        for timed in inputs {
            let place = self.all.partition_point(|other| other.when.at <= timed.when.at);
            self.all.insert(place, timed.clone());
        }
        let faults = inputs.iter().filter(|timed| {
            matches!(timed.input, Input::Rule(_))
                || changed_setting(timed).is_some_and(NetworkConfig::has_setting)
        });
        self.network_faults.extend(faults.cloned());
        self.network_faults.drain(..self.network_faults.len().saturating_sub(FAULTS_MAX));
    }

    pub fn contains(&self, timed: &TimedInput) -> bool {
        let first = self.all.partition_point(|other| other.when.at < timed.when.at);
        let mut simultaneous = self.all[first..].iter().take_while(|other| other.when.at == timed.when.at);
        simultaneous.any(|other| other.input == timed.input)
    }

    pub fn has_network_fault(&self, timed: &TimedInput) -> bool {
        self.network_faults.iter().any(|fault| is_same_input(fault, timed))
    }
}
