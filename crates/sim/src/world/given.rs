//! Starts a world from the state that an example gives.

use super::World;
use super::engine::Engine;
use super::inputs::templates;
use crate::{
    Config, GivenLine, GivenState, Health, ProtocolView, Renaming, SettingError, Settings, Site, StateField,
    Value,
};
use netsplit_text::t;
use std::rc::Rc;

templates! {
    SET_UP "world.set-up"
        "The run began in a state that was set up by hand. The protocol might never get there by itself.";
}

/// Looking a value up takes time in proportion to the number of lines, and a link can come from anybody.
const LINES_MAX: usize = 200;

impl Engine {
    /// Reads the lines, and applies the fields that every lab has.
    fn read_given(
        &mut self,
        lines: &[&GivenLine],
        own: &'static [StateField],
    ) -> Result<GivenState, SettingError> {
        if lines.len() > LINES_MAX {
            return Err(SettingError::Conflict(t!("use at most {max} `given` lines", max = LINES_MAX)));
        }
        let nodes: Vec<_> =
            self.names.iter().zip(&*self.infos).map(|(name, it)| (&**name, it.role)).collect();
        // The names come first, because any line can use them.
        let mut short_titles = self.names.to_vec();
        for line in lines {
            if let Some(node) = nodes.iter().position(|node| node.0 == line.node())
                && let Some((_, text)) = line.fields().iter().rfind(|(key, _)| key == StateField::NAME.key)
            {
                let name = StateField::NAME.syntax.parse(text, &nodes).unwrap_or(Value::None);
                name.as_text().unwrap_or(line.node()).clone_into(&mut short_titles[node]);
            }
        }
        self.short_titles = short_titles.into();

        let names = Renaming::for_text(&self.short_titles, &self.names);
        let mut given = GivenState::default();
        for line in lines {
            given.read(&line.with_short_names(&names, own), own, &nodes).map_err(|why| line.error(why))?;
        }
        let mut node_names = Vec::new();
        for node in self.node_ids() {
            node_names.push(given.get(node, StateField::NAME.key).as_text().unwrap_or_default().to_owned());
        }
        self.given_names.nodes = node_names.into();
        self.is_state_given = given.has_state();
        self.sites = self.read_sites(&given, lines)?.into();
        Ok(given)
    }

    fn read_sites(&self, given: &GivenState, lines: &[&GivenLine]) -> Result<Vec<Site>, SettingError> {
        let mut sites = Vec::new();
        for node in self.node_ids() {
            let Some(name) = given.get(node, StateField::SITE.key).as_text() else { continue };
            let placed = if self.names.iter().chain(&*self.short_titles).any(|taken| taken == name) {
                Err(t!("a node is already called {name}. Give the site another name", name))
            } else {
                Site::place(&mut sites, name, node)
            };
            placed.map_err(|why| self.blame_last_line(lines, &self.names[node.index()], why))?;
        }
        Ok(sites)
    }

    fn blame_last_line(&self, lines: &[&GivenLine], node: &str, why: String) -> SettingError {
        let names = Renaming::for_text(&self.short_titles, &self.names);
        match lines.iter().rfind(|line| line.with_short_names(&names, &[]).node() == node) {
            Some(line) => line.error(why),
            None => SettingError::Conflict(why),
        }
    }

    fn crash_given_nodes(&mut self, given: &GivenState) {
        for node in self.node_ids() {
            if given.get(node, StateField::HEALTH.key).as_text() == Some("crashed") {
                self.protocol.set_health(node, Health::Crashed);
                self.faults.crashed.insert(node);
                self.faulty = true;
            }
        }
    }

    /// Returns the sentence that explains a violation for which the protocol itself isn't to blame.
    pub(super) fn given_state_as_cause(&self) -> Option<crate::Cause> {
        self.is_state_given
            .then(|| crate::Cause::BrokenAssumption(crate::StoryLine::new(&SET_UP, Vec::new())))
    }
}

impl<P: ProtocolView> World<P> {
    /// Applies `given` lines to a world whose nodes haven't booted. If they name no site, the lab's own sites apply.
    pub(crate) fn give(&mut self, settings: &Settings) -> Result<(), SettingError> {
        self.0.defaults = settings.defaults().into();
        self.0.chosen = Rc::new(settings.values().map(|(key, _)| key.clone()).collect());
        self.apply_given_lines(settings)?;
        if self.0.sites.is_empty() {
            self.0.sites = P::sites(&self.picture_context()).into();
        }
        Ok(())
    }

    fn apply_given_lines(&mut self, settings: &Settings) -> Result<(), SettingError> {
        self.0.given_names.has_plain_amounts = settings.get("euros") == Some(0);
        let preset = (P::STARTING_STATE.preset)(self.config());
        let lines: Vec<&GivenLine> = preset.iter().chain(settings.given()).collect();
        if lines.is_empty() {
            return Ok(());
        }
        let fields = (P::STARTING_STATE.fields)(self.config());
        let given = Rc::new(self.engine_mut().read_given(&lines, fields)?);
        self.0.given_names.state = Some(given.clone());
        self.0.protocol.config.set_sites(&self.0.sites);
        for (node, name) in self.0.names.iter().enumerate() {
            if let Some(why) = (P::STARTING_STATE.mistake)(&given, node.into(), self.config()) {
                return Err(self.engine().blame_last_line(&lines, name, why));
            }
        }
        if self.0.is_state_given {
            self.0.given_writes = (P::STARTING_STATE.writes)(&given, self.config()).into();
            let protocol = &mut self.0.protocol;
            (P::STARTING_STATE.prepare)(
                &given,
                &mut protocol.slots,
                &mut protocol.monitors,
                &protocol.config,
            );
            protocol.given = vec![Some(given.clone()); protocol.slots.len()];
            self.engine_mut().crash_given_nodes(&given);
        }
        Ok(())
    }

    /// Returns the state of the property monitors.
    pub fn monitors(&self) -> &P::Monitors {
        &self.0.protocol.monitors
    }

    /// Returns the messages that are in flight or held, in no particular order.
    pub fn messages_in_flight(&self) -> impl Iterator<Item = (crate::MessageId, &P::Message)> {
        let flights = (0..).zip(&self.0.flights);
        flights.filter_map(|(slot, flight)| {
            let name = flight.as_ref()?.name;
            Some((name, self.0.protocol.message(super::erased::MessageLocation::Flying(slot))?))
        })
    }
}
