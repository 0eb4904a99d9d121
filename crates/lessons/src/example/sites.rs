//! The sites of an example's start, and the delays between them. A site exists only while it has a node.

use super::Start;
use super::start::explain;
use crate::figure::sites::servers;
use netsplit_engine::scenario::site_delays::SiteDelay;
use netsplit_engine::scenario::text::InputFormat;
use netsplit_sim::{
    DelayDistribution, DelayRule, Input, MS, Micros, NodeSet, Site, StateField, parse_fixed_point,
    quote_argument,
};
use netsplit_text::t;

/// The longest delay between two sites, in ms.
const DELAY_MAX: u64 = 50_000;

impl Start {
    pub fn sites(&self) -> Vec<Site> {
        self.build().map_or_default(|world| world.given_sites().to_vec())
    }

    /// Deals the servers out to these sites, in order and as evenly as possible.
    ///
    /// # Errors
    /// Fails if a name isn't possible. Nothing is changed then.
    pub fn spread_over(&mut self, sites: &[String]) -> Result<(), String> {
        let world = self.build().map_err(|why| explain(&why))?;
        let servers = servers(&*world);
        let size = |nth: usize| servers.len() / sites.len() + usize::from(nth < servers.len() % sites.len());
        let mut homes = sites.iter().enumerate().flat_map(|(nth, site)| std::iter::repeat_n(site, size(nth)));
        let mut changed = self.clone();
        for server in &servers {
            let site = homes.next().map_or("", String::as_str);
            changed.put(&world.node_names()[server.index()], StateField::SITE.key, site);
        }
        changed.build().map_err(|why| explain(&why))?;
        *self = changed;
        Ok(())
    }

    /// Whether the servers are where [`Start::spread_over`] would put them.
    pub fn is_spread_over(&self, sites: &[String]) -> bool {
        let mut spread = self.clone();
        spread.spread_over(sites).is_ok() && spread.sites() == self.sites()
    }

    /// Renames a site, which might have no nodes yet.
    ///
    /// # Errors
    /// Says why a site can't have this name. Nothing is changed then.
    pub fn rename_site(&mut self, old: &str, new: &str) -> Result<(), String> {
        let mut changed = self.clone();
        changed.move_all(old, new);
        // The simulator checks a name only if the site has a node.
        let mut trial = changed.clone();
        if self.sites().iter().all(|site| site.name != old)
            && let Some(node) = self.nodes().first()
        {
            trial.put(&node.name, StateField::SITE.key, new);
        }
        trial.build().map_err(|why| explain(&why))?;
        for name in changed.delays.iter_mut().flat_map(|it| [&mut it.from, &mut it.to]) {
            if name == old {
                new.clone_into(name);
            }
        }
        *self = changed;
        Ok(())
    }

    /// Leaves a site's nodes without a site.
    pub fn remove_site(&mut self, name: &str) {
        self.move_all(name, "");
        self.delays.retain(|delay| delay.from != name && delay.to != name);
    }

    fn move_all(&mut self, old: &str, new: &str) {
        let Ok(world) = self.build() else { return };
        for node in
            world.given_sites().iter().filter(|site| site.name == old).flat_map(|site| site.nodes.iter())
        {
            self.put(&world.node_names()[node.index()], StateField::SITE.key, new);
        }
    }

    /// Returns how long a message typically takes from one site to the other, if that has been given.
    pub fn delay_between(&self, one: &str, other: &str) -> Option<Micros> {
        let found = self.delays.iter().find(|delay| delay.from == one && delay.to == other)?;
        Some(match found.delay {
            DelayDistribution::Uniform { min, max } => min.midpoint(max),
            delay => delay.sample(u64::MAX / 2),
        })
    }

    /// Sets the delay in both directions, give or take a tenth. `text` is in ms, and empty for the usual delay.
    ///
    /// # Errors
    /// Says what the text should be. Nothing is changed then.
    pub fn set_delay_between(&mut self, one: &str, other: &str, text: &str) -> Result<(), String> {
        let text = text.trim().replace(',', ".");
        let time = parse_fixed_point(&text, 3).and_then(|time| Micros::try_from(time).ok());
        let time = time.filter(|time| *time <= DELAY_MAX * MS);
        if time.is_none() && !text.is_empty() {
            return Err(t!("a delay must be a number of milliseconds from 0 to {max}", max = DELAY_MAX));
        }
        for (from, to) in [(one, other), (other, one)] {
            self.delays.retain(|delay| delay.from != from || delay.to != to);
            let delay = |time| SiteDelay { from: from.to_owned(), to: to.to_owned(), delay: around(time) };
            self.delays.extend(time.map(delay));
        }
        Ok(())
    }

    /// Returns the lines that give the delays, which follow the `given` lines.
    pub fn delay_lines(&self) -> Vec<String> {
        let sites = if self.delays.is_empty() { Vec::new() } else { self.sites() };
        let format = InputFormat { lab: self.lab, nodes: &[] };
        let line = |SiteDelay { from, to, delay }: &SiteDelay| {
            let rule =
                DelayRule { from: NodeSet::default(), to: NodeSet::default(), kind: None, delay: *delay };
            let start = format!("do slow from={} to={}", quote_argument(from), quote_argument(to));
            format.print(&Input::Rule(rule)).replacen("slow", &start, 1).replace('{', "{{")
        };
        self.delays.iter().filter(|delay| delay.input(&sites).is_some()).map(line).collect()
    }
}

/// With equal delays, messages would arrive in lockstep, as they never do in a real network.
fn around(time: Micros) -> DelayDistribution {
    let tenth = time / 10;
    let spread = if tenth >= MS { tenth / MS * MS } else { tenth };
    DelayDistribution::Uniform { min: time - spread, max: time + spread }
}
