//! Remembers the tab that the reader opened last, for the next lab or visit.

use crate::platform;
use netsplit_engine::controls::Tab;

const KEY: &str = "netsplit.tab";

const NAMES: [(Tab, &str); 6] = [
    (Tab::Start, "start"),
    (Tab::BreakIt, "break-it"),
    (Tab::Algorithm, "algorithm"),
    (Tab::Story, "story"),
    (Tab::Inspect, "inspect"),
    (Tab::Settings, "settings"),
];

pub fn load() -> Option<Tab> {
    let stored = platform::stored(KEY)?;
    NAMES.iter().find(|(_, name)| *name == stored).map(|(tab, _)| *tab)
}

/// A lab's own panels count as *Inspect*, where they are listed.
pub fn store(tab: Tab) {
    let name = NAMES.iter().find(|(known, _)| *known == tab).map_or("inspect", |(_, name)| name);
    platform::store(KEY, name);
}
