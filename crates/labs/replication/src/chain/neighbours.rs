//! Reconfiguration (§3): how a server reacts when the master gives it new neighbours.

use super::server::{Server, Successor};
use super::{Context, story};
use netsplit_sim::{NodeId, narrate, ran};

impl Server {
    /// Switches to a new predecessor, or becomes the head. Reports the length of the history to the master,
    /// so that the predecessor knows which updates to send.
    pub(super) fn on_predecessor(&mut self, link: u64, node: Option<NodeId>, anew: bool, cx: &mut Context) {
        ran!(cx, "on-predecessor", node);
        self.link = link;
        self.predecessor = node;
        if anew {
            self.successor = Successor { node: None, link, has: 0, heard: true };
            self.current = false;
            if cx.config.anew {
                ran!(cx, "empty");
                (cx.disk.log, cx.disk.stable, self.store) = Default::default();
            }
        } else {
            self.current = true;
        }
        match node {
            Some(before) if anew => narrate!(cx, story::COMES_BACK, before),
            Some(before) => narrate!(cx, story::NEW_PREDECESSOR, before, cx.disk.log.last_index()),
            None => narrate!(cx, story::IS_HEAD),
        }
        ran!(cx, "report", cx.disk.log.last_index());
        self.report(cx);
    }

    /// Sends a new successor the updates that it is missing, or becomes the tail and acknowledges all stored
    /// updates.
    pub(super) fn on_successor(&mut self, successor: Successor, cx: &mut Context) {
        ran!(cx, "on-successor", successor.node, successor.has);
        self.successor = successor;
        match successor.node {
            Some(after) => narrate!(cx, story::NEW_SUCCESSOR, after, successor.has),
            None => narrate!(cx, story::IS_TAIL),
        }
        ran!(cx, "fill-gap");
        self.pass_on(successor.has + 1, cx);
    }

    /// Drops an unresponsive successor and becomes the tail. Without a master, each server decides this
    /// alone, although it can't tell a crash from a network partition.
    pub(super) fn skip_successor(&mut self, after: NodeId, cx: &mut Context) {
        ran!(cx, "skip" => story::DECIDES_ALONE, after);
        self.successor.node = None;
        self.answer_as_tail(cx);
    }
}
