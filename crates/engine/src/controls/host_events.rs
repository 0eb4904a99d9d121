//! Events that an embedded lab sends to its host page.

use super::notice::describe_violation;
use crate::player::{Player, StatusReport};
use netsplit_sim::{Label, ServiceState, StoryRecord, Violation, When};

/// The maximum number of lines of the story to report in one batch. If there are more, the oldest are
/// skipped.
const LINES_MAX: usize = 100;

/// An event that an embedded lab sends to its host page.
pub enum EmbedHostEvent<'a> {
    /// The playhead has moved.
    Time(&'a Player),
    /// The playhead has passed a line of the story.
    Story(&'a StoryRecord, &'a Player),
    /// A property was violated. Holds the property's id and a description of the violation.
    Violation(&'a str, &'a str),
    /// The status has changed, or is reported for the first time.
    Status(&'a StatusReport),
    /// An operation failed. The text explains the problem and how to fix it.
    Error(&'a str),
}

/// Tracks what has already been reported to the host page.
#[derive(Default)]
pub struct EmbedHostReporter {
    /// The last instant reported.
    when: When,
    /// How many lines of the story have been reported. `when` isn't enough, because an action can add a line
    /// at the same instant.
    lines: usize,
    /// The ids of the properties that were violated at the last report.
    violated: Vec<&'static str>,
    /// Whether the run was playing at the last report.
    running: bool,
    is_changed: bool,
    /// The state, the text, the instruction and the broken assumptions of the last status reported.
    status: Option<(ServiceState, String, String, Vec<String>)>,
    error: Option<String>,
}

/// Returns the violations up to the playhead at which playback pauses.
fn violations(player: &Player) -> impl Iterator<Item = (Label, Violation)> {
    let pauses = &player.current_branch().violations;
    let verdicts = if pauses.is_empty() { Vec::new() } else { player.world().verdicts() };
    let all = verdicts.into_iter().filter_map(|verdict| Some((verdict.property.label, verdict.violation?)));
    all.filter(|(_, violation)| pauses.contains(&violation.when))
}

impl From<&Player> for EmbedHostReporter {
    fn from(player: &Player) -> Self {
        EmbedHostReporter {
            when: player.current_instant(),
            lines: player.timeline.story_line_count_at_playhead(),
            violated: violations(player).map(|(label, _)| label.id()).collect(),
            ..EmbedHostReporter::default()
        }
    }
}

impl EmbedHostReporter {
    /// Emits the status if it differs from the last one.
    fn emit_new_status(&mut self, player: &Player, tell: &dyn Fn(EmbedHostEvent<'_>)) {
        let Some(report) = player.status_report().filter(|_| !player.timeline.is_catching_up()) else {
            return;
        };
        let instruction = report.status.instruction.clone();
        let status =
            Some((report.status.state, report.status.text(), instruction, report.broken_assumptions.clone()));
        if self.status != status {
            self.status = status;
            tell(EmbedHostEvent::Status(&report));
        }
    }

    /// Emits events for everything that has happened since the last call, including `error`, if any. Each
    /// line of the story is emitted when the playhead first passes it, and again if it is replayed after a
    /// rewind.
    pub fn emit_new_events(
        &mut self,
        player: &Player,
        error: Option<&str>,
        tell: &dyn Fn(EmbedHostEvent<'_>),
    ) {
        let now = player.current_instant();
        let running = player.pace.is_playing();
        let story = &player.trace().story;
        let end = player.timeline.story_line_count_at_playhead();
        let start = self.lines.min(player.trace().story_index_after(self.when));
        self.lines = end;
        for i in start.max(end.saturating_sub(LINES_MAX))..end {
            if let Some(line) = story.get(i) {
                tell(EmbedHostEvent::Story(line, player));
            }
        }
        let known = std::mem::take(&mut self.violated);
        for (label, how) in violations(player) {
            self.violated.push(label.id());
            if self.when < how.when || (self.when == how.when && !known.contains(&label.id())) {
                tell(EmbedHostEvent::Violation(label.id(), &describe_violation(label.text(), &how, player)));
            }
        }
        self.emit_new_status(player, tell);
        let is_changed = player.current_branch().is_readers_own();
        if (now, running, is_changed) != (self.when, self.running, self.is_changed) {
            self.is_changed = is_changed;
            self.when = now;
            self.running = running;
            tell(EmbedHostEvent::Time(player));
        }
        if self.error.as_deref() != error {
            self.error = error.map(str::to_owned);
            if let Some(why) = error {
                tell(EmbedHostEvent::Error(why));
            }
        }
    }
}
