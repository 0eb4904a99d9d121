//! Chooses the nodes that get a lane, and their order.

use super::excerpt::Excerpt;
use netsplit_engine::player::{Player, queries};
use netsplit_sim::{Card, CardForm, Glyph, Health, Icon, NodeId, Tone, sorted_indices};
use netsplit_text::capital;

/// A lifeline, and how its node is at the playhead.
#[derive(Clone, Debug, PartialEq)]
pub struct Lane {
    pub node: NodeId,
    pub title: String,
    /// Empty if the title says as much.
    pub role: &'static str,
    pub icon: Icon,
    pub tone: Option<Tone>,
    pub health: Health,
    /// Whether its role and its health are the same in every row.
    pub is_steady: bool,
}

impl Lane {
    /// Leaves out what is only true at the end, for a head that stands above a whole story.
    pub(super) fn timeless(&self) -> Lane {
        let lane = self.clone();
        if self.is_steady { lane } else { Lane { role: "", tone: None, health: Health::Up, ..lane } }
    }
}

pub fn choose(player: &Player, excerpt: &Excerpt) -> Vec<Lane> {
    let frame = player.frame();
    let request = excerpt.request;
    let can_have_lane =
        |node: NodeId| !request.light.hides(node) && queries::is_on_stage(&player.timeline, node);
    let weights = weights(excerpt, frame.nodes.len(), &can_have_lane);
    let mut nodes: Vec<NodeId> = sorted_indices(weights.iter().map(|weight| u64::MAX - weight))
        .into_iter()
        .map(NodeId::from)
        .filter(|node| can_have_lane(*node))
        .take(request.lanes_max)
        .collect();
    // Before anything has happened, the lanes show who is there.
    if nodes.iter().any(|node| weights[node.index()] > 0 && Some(*node) != request.focus) {
        nodes.retain(|node| weights[node.index()] > 0);
    }
    // Clients stand on the outside, where a partition can take them along with their servers.
    let mut lanes: Vec<Lane> = sorted_indices(nodes.iter().map(|node| u64::from(node.0)))
        .into_iter()
        .map(|nth| lane(player, excerpt, nodes[nth]))
        .collect();
    let is_client =
        |lane: &mut Lane| lane.icon == Icon::Person || frame.nodes[lane.node.index()].kind == "client";
    let mut clients: Vec<Lane> = lanes.extract_if(.., is_client).collect();
    let on_the_right = clients.split_off(clients.len().div_ceil(2));
    [clients, lanes, on_the_right].concat()
}

/// Returns how much each node deserves a lane. That is 0 if it takes no part.
fn weights(excerpt: &Excerpt, count: usize, can_have_lane: &dyn Fn(NodeId) -> bool) -> Vec<u64> {
    /// One message from or to the focus outweighs all others.
    const PARTNER: u64 = 1 << 20;
    let mut weights = vec![0; count];
    let ends =
        excerpt.messages().filter(|(_, it)| excerpt.is_drawn(it)).map(|(_, it)| [it.name.from, it.name.to]);
    let links: Vec<[NodeId; 2]> = ends.filter(|ends| ends.iter().all(|node| can_have_lane(*node))).collect();
    let told =
        excerpt.events().filter(|(n, _)| excerpt.facts(*n).told.is_some()).map(|(_, event)| event.node);
    let changes = &excerpt.trace.appearances;
    let recent = changes.iter_from(changes.first_index_where(|it| it.events + 1 >= excerpt.first));
    let recent = recent.take_while(|it| it.events <= excerpt.last && it.at <= excerpt.request.edge.at);
    let struck = recent.filter(|it| it.health != Health::Up).map(|it| it.node);
    for node in links.iter().flatten().copied().chain(told).chain(struck) {
        weights[node.index()] += 1;
    }
    let busiest = (0..count).rev().max_by_key(|node| weights[*node]).map(NodeId::from);
    let Some(focus) = excerpt.request.focus.or(busiest) else { return weights };
    for node in links.iter().filter(|ends| ends.contains(&focus)).flatten() {
        weights[node.index()] += PARTNER;
    }
    if excerpt.request.focus.is_some() {
        weights[focus.index()] = u64::MAX;
    }
    weights
}

fn lane(player: &Player, excerpt: &Excerpt, node: NodeId) -> Lane {
    let frame = player.frame();
    let own = &frame.nodes[node.index()];
    let title =
        player.names().label(node).map_or_else(|| player.node_titles()[node.index()].clone(), capital);
    let picture = player.timeline.playhead.picture();
    let plain = Card::from_glyph(String::new(), own.glyph);
    let card = picture.as_ref().and_then(|picture| picture.cards.get(node.index())).unwrap_or(&plain);
    let role = if own.health == Health::Up { own.glyph.role.text() } else { crate::describe::condition(own) };
    let changes = &excerpt.trace.appearances;
    let recent = changes.iter_from(changes.first_index_where(|it| it.events >= excerpt.first));
    let mut own_changes = recent.take_while(|it| it.events <= excerpt.last).filter(|it| it.node == node);
    let is_like_now = |glyph: Glyph| (glyph.role, glyph.tone) == (own.glyph.role, own.glyph.tone);
    Lane {
        is_steady: own.health == Health::Up
            && card.tone == plain.tone
            && own_changes.all(|it| it.health == Health::Up && is_like_now(it.glyph)),
        node,
        role: if netsplit_engine::words::contains(&title, role) { "" } else { role },
        title,
        icon: if matches!(card.form, CardForm::Person | CardForm::Crowd) { Icon::Person } else { card.icon },
        tone: own.fault.map(|_| Tone::Byzantine).or(card.tone),
        health: own.health,
    }
}
