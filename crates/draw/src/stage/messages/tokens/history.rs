//! Remembers which messages have had a label, so that a label is decided once for a flight.

use netsplit_engine::moment::Moment;
use netsplit_sim::Micros;

/// One of a message's labels.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct LabelId {
    pub message: u64,
    /// When the message is due, which tells it from a message with the same number in another branch.
    pub due: Micros,
    /// Whether the label stands beside the message's mark or cells.
    pub is_beside: bool,
    /// Whether the label says that the message has been lost.
    pub is_loss: bool,
}

/// What earlier frames have done with a label.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Past {
    /// There was no earlier frame.
    Unknown,
    NeverShown,
    Shown,
    /// It was shown, but not in the previous frame.
    Withdrawn,
}

/// The labels of the frames so far. Whoever draws an animation hands it from one drawing to the next.
#[derive(Clone, Debug, Default, PartialEq)]
pub struct LabelHistory {
    /// The time of the previous frame, in µs.
    time_us: Option<f64>,
    labels: Vec<(LabelId, Past)>,
}

impl LabelHistory {
    /// Returns the past of a label in a frame at `time_us`. A run that has been rewound has none.
    pub(super) fn past(&self, id: LabelId, time_us: f64) -> Past {
        if self.time_us.is_none_or(|previous| previous > time_us) {
            return Past::Unknown;
        }
        self.labels.iter().find(|(known, _)| *known == id).map_or(Past::NeverShown, |(_, past)| *past)
    }

    /// Records the labels that are `shown` at a moment.
    pub fn update(&mut self, moment: &Moment, shown: &[LabelId]) {
        let is_rewound = self.time_us.replace(moment.time_us) > Some(moment.time_us);
        if is_rewound || !moment.is_playing {
            self.labels.clear();
        }
        // A lost message lingers for a part of its delay.
        let oldest = moment.when.at.saturating_sub(moment.world.network_config().delay_max);
        self.labels.retain(|(id, _)| id.due >= oldest && !shown.contains(id));
        for (_, past) in &mut self.labels {
            *past = Past::Withdrawn;
        }
        self.labels.extend(shown.iter().filter(|id| id.due != Micros::MAX).map(|id| (*id, Past::Shown)));
    }
}
