//! Tests that the search makes messages late enough for a newcomer's timeouts.

use super::Tick;
use netsplit_harness::prelude::*;

/// Expects the other node's only message within 300 ms, which is fifteen times the usual delay.
#[derive(Clone, Debug, Serialize)]
#[serde(crate = "netsplit_harness::serde")]
struct Impatient {
    heard_at: Micros,
}

impl ProtocolView for Impatient {}

impl Protocol for Impatient {
    type Kind = ();
    type Message = Tick;
    type Timer = Tick;
    type Command = ();
    type Config = ();
    type Disk = ();

    fn roster((): &()) -> Vec<NodeSpec<Self>> {
        ["a", "b"].map(|name| NodeSpec::server(name, (), ())).into()
    }

    fn start((): (), cx: &mut Context<Self>) -> Self {
        cx.set_timer(Tick, 10 * MS);
        Impatient { heard_at: 0 }
    }

    fn on_timer(&mut self, _: Tick, cx: &mut Context<Self>) {
        cx.send(NodeId(1 - cx.me.0), Tick);
    }

    fn on_message(&mut self, _: NodeId, _: Tick, cx: &mut Context<Self>) {
        self.heard_at = cx.now;
    }
}

properties! { IN_TIME "In Time": "The message arrives within 300 ms."; }

impl Properties for Impatient {
    type Monitors = ();
    const PROPERTIES: &'static [PropertyDescription] = PROPERTIES;

    fn check_after_event((): &mut (), seen: &MonitorContext<Self>, report: &mut PropertyReport) {
        if seen.nodes[seen.node.index()].state.as_ref().is_some_and(|node| node.heard_at > 300 * MS) {
            report.add_violation(IN_TIME, &[seen.node], "The message is late.".into());
        }
    }
}

#[test]
fn the_default_search_delays_messages_beyond_common_timeouts() {
    let explorer = Explorer::of::<Impatient>().schedules(100);
    let only_network =
        explorer.faults(|_| Faults { crash: false, pause: false, offset: 0, drift: 0, ..Faults::ALL });
    assert!(only_network.find().is_some());
}
