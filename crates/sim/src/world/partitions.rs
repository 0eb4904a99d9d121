//! Partitions the network, and heals it.

use super::inputs::{NAMED_MAX, templates};
use super::{Engine, OptionalTrace};
use crate::display::story::StoryTemplate;
use crate::display::value::Value;
use crate::ids::NodeSet;
use crate::input::MessageId;
use crate::network::{Cut, CutId, LinkKind};
use crate::site::Site;
use crate::trace::LossReason;

templates! {
    CUT "world.cut" "A partition separates {0} from {1}.";
    CUT_FIRST_OFF "world.cut" "A partition separates {0} from the rest.";
    CUT_SECOND_OFF "world.cut" "A partition separates {1} from the rest.";
    CUT_UNNAMED "world.cut" "A partition separates two groups of nodes.";
    CUT_MANY "world.cut-many" "A partition separates these groups: {0}.";
    CUT_ONE_WAY "world.cut-one-way" "One-way partition: {0} can no longer send to {1}.";
    CUT_FIRST_MUTE "world.cut-one-way" "One-way partition: {0} can't send to the rest.";
    CUT_SECOND_DEAF "world.cut-one-way" "One-way partition: the rest can't send to {1}.";
    CUT_ONE_WAY_UNNAMED "world.cut-one-way" "One-way partition: one group of nodes can't send to another.";
    CUT_STREAM "world.cut-stream" "{0} can no longer send to {1}. A TCP connection needs both directions, so they are cut off from each other.";
    HEALED "world.healed" "A partition heals.";
    HEALED_ALL "world.healed-all" "The network heals completely.";
}

impl Engine {
    pub(super) fn cut(&mut self, sides: &[NodeSet], one_way: bool, trace: &mut OptionalTrace) -> bool {
        self.faults.was_partitioned = true;
        self.network.cuts_made += 1;
        let id = self.network.cuts_made;
        let rest: NodeSet = sides[1..].iter().flat_map(NodeSet::iter).collect();
        let is_stream = matches!(self.protocol.link_kind(), LinkKind::Stream | LinkKind::QuietStream);
        // A one-way cut also blocks acknowledgements, so a stream breaks in both directions.
        let cut = if one_way && is_stream {
            Cut { id, sides: vec![sides[0].clone(), rest.clone()], one_way: false }
        } else {
            Cut { id, sides: sides.to_vec(), one_way }
        };

        let loses_messages = self.protocol.link_kind() != LinkKind::Fifo;
        let severed = |name: MessageId| loses_messages && cut.blocks(name.from, name.to);
        for slot in 0..self.flights.len() {
            if self.flights[slot].as_ref().is_some_and(|flight| severed(flight.name)) {
                self.lose_message(slot as u32, LossReason::Cut, trace);
            }
        }
        if self.protocol.link_kind() == LinkKind::Stream {
            for node in self.node_ids() {
                for peer in self.node_ids().filter(|peer| cut.blocks(node, *peer)) {
                    self.schedule_disconnect(node, peer);
                }
            }
        }
        self.network.cuts.push(cut);

        let group = |side: &NodeSet| self.group(side);
        let (template, args) = match sides {
            _ if one_way && is_stream => (&CUT_STREAM, vec![group(&sides[0]), group(&rest)]),
            _ if one_way => {
                let templates = [&CUT_ONE_WAY, &CUT_FIRST_MUTE, &CUT_SECOND_DEAF, &CUT_ONE_WAY_UNNAMED];
                (self.cut_template(templates, &sides[0], &rest), vec![group(&sides[0]), group(&rest)])
            }
            [one, other] => (
                self.cut_template([&CUT, &CUT_FIRST_OFF, &CUT_SECOND_OFF, &CUT_UNNAMED], one, other),
                vec![group(one), group(other)],
            ),
            _ => (&CUT_MANY, vec![Value::List(sides.iter().map(group).collect())]),
        };
        self.narrate_if_changed(true, template, args, trace)
    }

    /// Picks one of four templates for a cut: those that name both sides, only the first, only the second, and neither.
    fn cut_template(
        &self,
        [both, first, second, neither]: [&'static StoryTemplate; 4],
        one: &NodeSet,
        other: &NodeSet,
    ) -> &'static StoryTemplate {
        let named = one.len() + other.len();
        let are_sites = Site::make_up(&self.sites, one) && Site::make_up(&self.sites, other);
        if !are_sites && one.len().min(other.len()) >= NAMED_MAX {
            neither
        } else if are_sites || named <= NAMED_MAX || named < self.protocol.node_count() {
            both
        } else if one.len() <= other.len() {
            first
        } else {
            second
        }
    }

    pub(super) fn heal(&mut self, id: CutId, trace: &mut OptionalTrace) -> bool {
        let cuts = self.network.cuts.len();
        self.network.cuts.retain(|cut| cut.id != id);
        let healed = self.network.cuts.len() < cuts;
        self.narrate_if_changed(healed, &HEALED, Vec::new(), trace)
    }

    pub(super) fn heal_all(&mut self, trace: &mut OptionalTrace) -> bool {
        let had_cuts = !std::mem::take(&mut self.network.cuts).is_empty();
        self.narrate_if_changed(had_cuts, &HEALED_ALL, Vec::new(), trace)
    }
}
