//! Computes the backdrop of the diagram: each lane's roles over time, and the marks for external inputs.

use super::scale::Lanes;
use netsplit_engine::moment::NodeNames;
use netsplit_engine::player::describe_recorded_input;
use netsplit_engine::player::queries::TimeAxis;
use netsplit_sim::{
    AppearanceChange, Glyph, GlyphShape, Health, Input, InputRecord, Micros, NodeId, Tone, Trace, When,
};

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Tint {
    Plain,
    Role(Tone),
    Crashed,
    Paused,
}

/// A time interval during which a lane has one tint.
#[derive(Clone, Copy, Debug, PartialEq)]
pub struct Stretch {
    pub from: Micros,
    pub until: Micros,
    /// The lane's y coordinate.
    pub y: f64,
    pub tint: Tint,
}

pub fn tint(glyph: Glyph, health: Health) -> Tint {
    match (health, glyph.shape) {
        (Health::Crashed, _) => Tint::Crashed,
        (Health::Paused, _) => Tint::Paused,
        (Health::Up, GlyphShape::Plain | GlyphShape::Square) => Tint::Plain,
        (Health::Up, _) => Tint::Role(glyph.tone),
    }
}

/// Returns the tint of each visible lane just before the appearance change at index `start`. The result is
/// indexed by node.
fn tints_before(trace: &Trace, lanes: &Lanes, start: usize) -> Vec<Option<Tint>> {
    let mut tints: Vec<Option<Tint>> = Vec::new();
    let mut missing = 0;
    for (node, _) in lanes.iter() {
        tints.resize(node.index() + 1, None);
        missing += 1;
    }
    for change in (0..start).rev().filter_map(|i| trace.appearances.get(i)) {
        if missing == 0 {
            break;
        }
        if let Some(look) = tints.get_mut(change.node.index()).filter(|look| look.is_none()) {
            *look = Some(tint(change.glyph, change.health));
            missing -= usize::from(lanes.y(change.node).is_some());
        }
    }
    tints
}

/// Returns the tinted stretches of all lanes between two times, omitting plain stretches.
pub fn stretches(
    trace: &Trace,
    axis: &TimeAxis,
    edge: When,
    lanes: &Lanes,
    from: Micros,
    until: Micros,
) -> Vec<Stretch> {
    let changes = &trace.appearances;
    // Crashes and pauses come between events.
    let position = |change: &AppearanceChange| match change.health {
        Health::Up => axis.event(change.at, change.events),
        _ => axis.instant(When { at: change.at, events: change.events }),
    };
    let start = changes.first_index_where(|change| position(change) >= from);
    let tints = tints_before(trace, lanes, start).into_iter();
    let mut open: Vec<_> = tints.map(|look| (from, look.unwrap_or(Tint::Plain))).collect();
    let mut out = Vec::new();
    let mut close = |node: NodeId, (since, tint): (Micros, Tint), at: Micros| {
        if let Some(y) = lanes.y(node)
            && tint != Tint::Plain
            && at > since
        {
            out.push(Stretch { from: since, until: at, y, tint });
        }
    };
    let within = |change: &&AppearanceChange| position(change) < until && change.events <= edge.events;
    for change in changes.iter_from(start).take_while(within) {
        let Some(open) = open.get_mut(change.node.index()) else { continue };
        let new = tint(change.glyph, change.health);
        if open.1 != new {
            close(change.node, *open, position(change));
            *open = (position(change), new);
        }
    }
    for (i, open) in open.into_iter().enumerate() {
        close(NodeId::from(i), open, until);
    }
    out
}

/// The symbol of a mark. Variants that are drawn on a lane hold the lane's y coordinate.
#[derive(Clone, Copy, Debug, PartialEq)]
pub enum MarkSymbol {
    /// A network partition, drawn as a dashed line across all lanes.
    Cut,
    /// A healed partition, drawn as a dashed line across all lanes.
    Heal,
    /// A setting was changed or a message was tampered with. Drawn as a short tick at the top.
    Tick,
    Crash(f64),
    /// The node restarted or resumed.
    Rise(f64),
    Pause(f64),
    /// The node received a command, had its clock skewed or was given a Byzantine fault.
    Tell(f64),
}

/// A mark that represents an external input, such as a fault or a command.
#[derive(Clone, Debug, PartialEq)]
pub struct Mark {
    pub at: Micros,
    pub sign: MarkSymbol,
    pub words: String,
    /// Whether there is room to show the label.
    pub shown: bool,
}

const MARKS_MAX: usize = 150;
/// The approximate width of a character in a mark's label, in px.
const LETTER: f64 = 6.6;

/// Returns the marks between two times, in order. A label is shown only if it doesn't overlap the previous
/// one.
pub fn marks(
    trace: &Trace,
    axis: &TimeAxis,
    edge: When,
    lanes: &Lanes,
    names: NodeNames,
    (from, until): (Micros, Micros),
    scale: f64,
) -> Vec<Mark> {
    let start = trace.inputs.first_index_where(|record| axis.instant(record.when) >= from);
    let is_within = |record: &&InputRecord| axis.instant(record.when) < until && record.when <= edge;
    // Among steps by hand, the lines themselves show what was delivered and dropped.
    let is_notable = |record: &&InputRecord| {
        let is_routine = matches!(record.input, Input::Deliver(_) | Input::Drop(_) | Input::Hold(true));
        record.applied && !(is_routine && axis.stands_still_at(record.when.at))
    };
    let mut label_end = f64::NEG_INFINITY;
    let mut out = Vec::new();
    let records = (start..).zip(trace.inputs.iter_from(start).take_while(is_within));
    for (place, record) in records.filter(|(_, record)| is_notable(record)).take(MARKS_MAX) {
        let Some(sign) = sign(&record.input, lanes) else { continue };
        let words = describe_recorded_input(trace, place, names);
        let at = match record.input {
            // These are marked on the event that they cause.
            Input::Command { .. } | Input::Restart(_) | Input::Timeout(_) => {
                axis.event(record.when.at, record.when.events + 1)
            }
            _ => axis.instant(record.when),
        };
        let x = at as f64 * scale;
        let shown = x >= label_end;
        if shown {
            label_end = x + 14.0 + LETTER * words.chars().count() as f64;
        }
        out.push(Mark { at, sign, words, shown });
    }
    out
}

/// Returns `None` if the input's lane is hidden.
fn sign(input: &Input, lanes: &Lanes) -> Option<MarkSymbol> {
    Some(match input {
        Input::Cut { .. } => MarkSymbol::Cut,
        Input::Heal(_) | Input::HealAll => MarkSymbol::Heal,
        Input::Crash(node) | Input::Wipe(node) => MarkSymbol::Crash(lanes.y(*node)?),
        Input::Restart(node) | Input::Resume(node) | Input::Unstall(node) => {
            MarkSymbol::Rise(lanes.y(*node)?)
        }
        Input::Pause(node) => MarkSymbol::Pause(lanes.y(*node)?),
        Input::Command { node, .. }
        | Input::Work { node, .. }
        | Input::Skew { node, .. }
        | Input::Byzantine(node, _)
        | Input::Timeout(node)
        | Input::Stall(node) => MarkSymbol::Tell(lanes.y(*node)?),
        _ => MarkSymbol::Tick,
    })
}
