//! The algorithm of §3.2. The paper takes one snapshot; here each has a number and runs independently.

use super::story::{self, amounts, money};
use super::{Channel, Context, Message, Payment, Recording, Timer};
use netsplit_sim::{MS, Micros, NodeId, narrate, ran};

/// How long a bank puts off its markers if it doesn't have to send them first.
pub const MARKER_DELAY: Micros = 30 * MS;

/// Starts a snapshot without having received a marker (§3.3). Banks that do so concurrently choose the same
/// number, so they take one snapshot together.
pub fn initiate(is_periodic: bool, cx: &mut Context) {
    if cx.disk.is_recording() {
        let sentence = if is_periodic { &story::SKIPS } else { &story::STILL_RECORDING };
        return ran!(cx, "still-recording" => sentence);
    }
    ran!(cx, "initiate" => story::STARTS, money(cx.disk.balance));
    record_state(incoming_channels(cx), cx);
    ran!(cx, "first-markers");
    announce(cx);
}

/// The marker-sending rule: after recording its state, a bank sends a marker on every outgoing channel before
/// it sends anything else there.
fn announce(cx: &mut Context) {
    ran!(cx, "announce");
    cx.disk.unsent_markers.push(cx.disk.latest_snapshot());
    if cx.config.markers_first {
        send_markers(cx);
    } else {
        cx.set_timer(Timer::Markers, MARKER_DELAY);
    }
}

pub fn send_markers(cx: &mut Context) {
    for snapshot in std::mem::take(&mut cx.disk.unsent_markers) {
        ran!(cx, "send-markers", snapshot);
        for to in others(cx) {
            cx.send(to, Message::Marker { snapshot });
        }
    }
}

/// The marker-receiving rule: the first marker makes a bank record its state, so that marker's channel is
/// empty. Any other marker ends the recording of its channel.
pub fn on_marker(from: NodeId, snapshot: u32, cx: &mut Context) {
    ran!(cx, "on-marker", snapshot, from);
    ran!(cx, "check-marker", cx.disk.latest_snapshot());
    let is_first = cx.disk.latest_snapshot() < snapshot;
    // This takes more than one turn only if an earlier snapshot's marker was lost or overtaken.
    while cx.disk.latest_snapshot() < snapshot {
        ran!(cx, "join");
        record_state(incoming_channels(cx), cx);
        if cx.config.pass_on {
            ran!(cx, "pass-on");
            announce(cx);
        }
    }
    let recording = cx.disk.recordings.iter_mut().find(|recording| recording.snapshot == snapshot);
    let Some(channel) = recording.and_then(|recording| recording.open_channel(from)) else { return };
    channel.is_closed = true;
    let recorded = channel.amounts.clone();
    ran!(cx, "close", amounts(&recorded));
    if is_first {
        narrate!(cx, story::FIRST_MARKER, from, money(cx.disk.balance));
    } else if recorded.is_empty() {
        narrate!(cx, story::CLOSES_EMPTY, from);
    } else {
        narrate!(cx, story::CLOSES, from, amounts(&recorded));
    }
}

/// The rest of the marker-receiving rule: a channel's state is what arrives on it between the recording of the
/// bank's state and the channel's marker. Returns whether the latest snapshot recorded the payment: an
/// older one that has lost a marker goes on recording for ever.
pub fn record_in_channel(payment: Payment, cx: &mut Context) -> bool {
    let mut is_recorded = false;
    if cx.config.channels {
        let latest = cx.disk.latest_snapshot();
        for index in 0..cx.disk.recordings.len() {
            let recording = &mut cx.disk.recordings[index];
            let is_latest = recording.snapshot == latest;
            let Some(channel) = recording.open_channel(payment.from) else { continue };
            channel.amounts.push(payment.amount);
            ran!(cx, "in-transit");
            is_recorded |= is_latest;
        }
    }
    is_recorded
}

/// Records the balance and tells no other bank, for a cut that the reader makes by hand.
pub fn record_without_markers(cx: &mut Context) {
    record_state(Vec::new(), cx);
    narrate!(cx, story::RECORDS, money(cx.disk.balance), cx.disk.latest_snapshot());
}

fn record_state(channels: Vec<Channel>, cx: &mut Context) {
    let snapshot = cx.disk.latest_snapshot() + 1;
    ran!(cx, "record", snapshot);
    ran!(cx, "save", money(cx.disk.balance));
    ran!(cx, "open");
    cx.disk.recordings.retain(|recording| !recording.is_complete());
    cx.disk.recordings.push(Recording { snapshot, balance: cx.disk.balance, channels });
}

fn incoming_channels(cx: &Context) -> Vec<Channel> {
    others(cx).map(|from| Channel { from, amounts: Vec::new(), is_closed: false }).collect()
}

fn others(cx: &Context) -> impl Iterator<Item = NodeId> + use<> {
    let me = cx.me;
    (0..cx.config.banks as u16).map(NodeId).filter(move |bank| *bank != me)
}
