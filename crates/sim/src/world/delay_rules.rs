//! Gives some messages their own delays, and says which messages those are.

use super::inputs::{NAMED_MAX, templates};
use super::{Engine, OptionalTrace};
use crate::display::story::StoryTemplate;
use crate::display::value::Value;
use crate::ids::FormattedMs;
use crate::network::DelayRule;
use crate::rng::DelayDistribution;
use crate::site::Site;
use netsplit_text::t;

templates! {
    RULED_ALL "world.ruled" "From now on, {3} typically take {2}.";
    RULED_FROM "world.ruled" "From now on, {3} from {0} typically take {2}.";
    RULED_TO "world.ruled" "From now on, {3} to {1} typically take {2}.";
    RULED_FROM_TO "world.ruled" "From now on, {3} from {0} to {1} typically take {2}.";
    RULED_BETWEEN "world.ruled" "From now on, {3} between {0} typically take {2}.";
    RULED_UNNAMED "world.ruled" "From now on, some messages have special delays.";
    DISTANCE "world.distance" "Messages from {0} to {1} take about {2}.";
    UNRULED "world.unruled" "All messages have their usual delays again.";
}

impl Engine {
    pub(super) fn add_delay_rule(&mut self, rule: &DelayRule, trace: &mut OptionalTrace) -> bool {
        let from = self.group(&rule.from);
        let to = self.group(&rule.to);
        let median = Value::Time(rule.median());
        if Site::is_distance(&self.sites, rule) {
            self.add_distance(rule);
            return self.narrate_if_changed(true, &DISTANCE, vec![from, to, median], trace);
        }
        let time = match rule.delay {
            DelayDistribution::Uniform { min, max } if min < max => median.shown_as(t!(
                "{shortest} to {longest}",
                shortest = FormattedMs(min),
                longest = FormattedMs(max)
            )),
            _ => median,
        };
        let messages = match &rule.kind {
            Some(kind) => t!("“{kind}” messages", kind),
            None => t!("messages").to_owned(),
        };
        let template = self.rule_template(rule);
        self.network.rules.push(rule.clone());
        self.narrate_if_changed(true, template, vec![from, to, time, Value::Text(messages)], trace)
    }

    fn rule_template(&self, rule: &DelayRule) -> &'static StoryTemplate {
        let DelayRule { from, to, .. } = rule;
        // The first matching rule wins, so not all of the new rule's messages would take its time.
        let is_overruled = self.network.rules.iter().any(|earlier| earlier.overlaps(rule));
        let named = if from == to { from.len() } else { from.len() + to.len() };
        match (from.len(), to.len()) {
            _ if is_overruled || named > NAMED_MAX => &RULED_UNNAMED,
            (0, 0) => &RULED_ALL,
            (_, 0) => &RULED_FROM,
            (0, _) => &RULED_TO,
            (2.., _) if from == to => &RULED_BETWEEN,
            _ => &RULED_FROM_TO,
        }
    }

    pub(super) fn clear_delay_rules(&mut self, trace: &mut OptionalTrace) -> bool {
        let had_rules = !std::mem::take(&mut self.network.rules).is_empty();
        self.narrate_if_changed(had_rules, &UNRULED, Vec::new(), trace)
    }
}
