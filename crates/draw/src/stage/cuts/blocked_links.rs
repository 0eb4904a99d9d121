//! The links that a gutter blocks. Each takes the route that it would have if it worked, so it points at its receiver.

use super::Cuts;
use crate::stage::layout::Layout;
use crate::stage::primitives::geometry::{Point, distance_to_segment, length};
use crate::stage::primitives::kind::{Kind, Stub};
use crate::stage::primitives::measures::GAP;
use crate::stage::primitives::shape::Shapes;
use crate::stage::route::progress::is_shown;
use crate::stage::route::{Route, has_clear_way};
use netsplit_engine::moment::Moment;
use netsplit_sim::{DeliveryStatus, Health, LossReason, MessageId, NodeId, first_index_where};

/// The radius of the cross at which a link's messages end, in px.
const CROSS_RADIUS: f64 = 8.0;
const CROSS: &str = "M-3 -3L3 3M3 -3L-3 3";
/// The length of the arrowhead at the receiver, and half its width, in px.
const HEAD_LENGTH: f64 = 8.0;
const HEAD_WING: f64 = 4.0;
/// A link is strong for this many px before its cross, and for at most this share of its way there.
const STRONG_LENGTH: f64 = 56.0;
const STRONG_SHARE_MAX: f64 = 0.8;
/// A link stays while one of this many latest messages is a blocked one of its own.
const RECENT_MESSAGES: usize = 60;
/// Once their messages have gone, only this many links stay.
const LASTING_MAX: usize = 4;

struct BlockedLink {
    ends: (NodeId, NodeId),
    /// From the sender to the gutter.
    stub: Route,
    /// From the gutter to the receiver.
    continuation: Route,
}

impl Cuts {
    /// Returns the middle line of the first gutter between two nodes, if it blocks the way.
    fn blocking_gutter(&self, from: NodeId, to: NodeId) -> Option<[Point; 2]> {
        let own = self.island_of(from.into())?;
        let other = self.island_of(to.into())?;
        let is_blocked = own != other && self.blocks(from.into(), to.into());
        is_blocked.then(|| self.gutters[own - usize::from(other < own)])
    }

    fn blocked_link(&self, layout: &Layout, from: NodeId, to: NodeId) -> Option<BlockedLink> {
        let gutter = self.blocking_gutter(from, to)?;
        let route = Route::between(layout, from.into(), to.into())?;
        let [stub, continuation] = route.split(route.crossing(&gutter)?);
        Some(BlockedLink { ends: (from, to), stub, continuation })
    }

    /// Returns the way from a node to the gutter, if that is where its messages to another node end.
    pub fn stub(&self, layout: &Layout, from: NodeId, to: NodeId) -> Option<Route> {
        self.blocked_link(layout, from, to).map(|link| link.stub)
    }

    /// Returns whether a route from one node towards another ends in the gutter between them.
    pub fn is_stub(&self, from: NodeId, to: NodeId, route: &Route) -> bool {
        let gutter = self.blocking_gutter(from, to);
        gutter.is_some_and(|[start, end]| distance_to_segment(route.at(1.0), start, end) < GAP)
    }

    /// Returns the links whose messages have lately ended in a gutter. A crowded stage has one for each sender.
    fn recently_blocked(&self, moment: &Moment, layout: &Layout) -> Vec<BlockedLink> {
        let messages = &moment.trace.messages;
        let is_later = |nth| messages.get(nth).is_some_and(|it| it.sent_by > moment.when.events);
        let end = first_index_where(messages.len(), is_later);
        let start = end.saturating_sub(RECENT_MESSAGES.max(self.islands.len() * self.islands.len()));
        let is_crowded = layout.is_crowded();
        let mut tried: Vec<(NodeId, NodeId)> = Vec::new();
        let mut links: Vec<BlockedLink> = Vec::new();
        for message in (start..end).rev().filter_map(|nth| messages.get(nth)) {
            let MessageId { from, to, .. } = message.name;
            let is_flying = is_shown(message, moment.time_us, moment.when.events);
            let is_lost = message.fate == DeliveryStatus::Lost(LossReason::Cut);
            let is_running = moment.frame.nodes[from.index()].health != Health::Crashed;
            let is_wanted = is_flying || is_lost && is_running && links.len() < LASTING_MAX;
            let is_same = |ends: &(NodeId, NodeId)| ends.0 == from && (is_crowded || ends.1 == to);
            if !is_wanted || self.blocking_gutter(from, to).is_none() || tried.iter().any(is_same) {
                continue;
            }
            tried.push((from, to));
            if has_clear_way(layout, from.into(), to.into()) {
                links.extend(self.blocked_link(layout, from, to));
            }
        }
        links
    }

    /// Draws each blocked link from its sender to its receiver. It is faint except where it runs into its cross in the
    /// gutter, so that it doesn't dominate a side that works.
    pub fn draw_blocked_links(&self, out: &mut Shapes, moment: &Moment, layout: &Layout) {
        if self.gutters.is_empty() {
            return;
        }
        let links = self.recently_blocked(moment, layout);
        for BlockedLink { ends: (from, to), stub, continuation } in &links {
            let strong_share = (STRONG_LENGTH / length(&stub.points())).min(STRONG_SHARE_MAX);
            let [faint, strong] = stub.split(1.0 - strong_share);
            out.path(faint.path(), (Kind::Stub(Stub::Start), ""));
            out.path(strong.path(), (Kind::Stub(Stub::Stopped), ""));
            let is_way_back = |other: &BlockedLink| {
                other.ends == (*to, *from) && other.stub.at(1.0).distance(stub.at(1.0)) < GAP
            };
            if !links.iter().any(is_way_back) {
                out.path(continuation.path(), (Kind::Stub(Stub::Beyond), ""));
            }
            let tip = continuation.at(1.0);
            out.arrowhead(
                tip - continuation.direction_at(1.0),
                tip,
                HEAD_LENGTH,
                HEAD_WING,
                (Kind::Ornament("stub-head"), ""),
            );
        }
        let mut crosses: Vec<Point> = Vec::new();
        for at in links.iter().map(|link| link.stub.at(1.0)) {
            if crosses.iter().all(|other| other.distance(at) > CROSS_RADIUS) {
                out.circle(at, CROSS_RADIUS, (Kind::StubEnd, "tone-bad"));
                out.icon(CROSS, at, 1.0, (Kind::Ornament("stub-cross"), ""));
                crosses.push(at);
            }
        }
    }
}
