//! What the page around an embedded lab is told.

use super::notice::describe_violation;
use crate::player::Player;
use netsplit_sim::{StoryRecord, When};

/// The most sentences that are told at once: of more, the newest.
const LINES_MAX: usize = 100;

/// Something that the page around an embedded lab is told.
pub enum EmbedHostEvent<'a> {
    /// Another instant is shown.
    Time(&'a Player),
    /// A sentence of the story, and the player.
    Story(&'a StoryRecord, &'a Player),
    /// A property is violated: its name, and how.
    Violation(&'a str, &'a str),
    /// Something could not be done: what, and what would help.
    Error(&'a str),
}

/// What has been told already.
#[derive(Default)]
pub struct EmbedHostReporter {
    /// The instant.
    when: When,
    /// How much of the story: an action at that instant adds a sentence to it.
    lines: usize,
    /// Whether time passed.
    running: bool,
    /// What could not be done.
    error: Option<String>,
}

impl From<&Player> for EmbedHostReporter {
    fn from(player: &Player) -> Self {
        EmbedHostReporter {
            when: player.current_instant(),
            lines: player.story_line_count_at_playhead(),
            ..EmbedHostReporter::default()
        }
    }
}

impl EmbedHostReporter {
    /// Tells what has happened since it was last asked; `error` is what could not be done, if something couldn't. Each
    /// sentence is told when time first passes it, and again after it was gone back beyond.
    pub fn emit_new_events(
        &mut self,
        player: &Player,
        error: Option<&str>,
        tell: &dyn Fn(EmbedHostEvent<'_>),
    ) {
        let (now, running) = (player.current_instant(), player.is_playing());
        let (story, end) = (&player.trace().story, player.story_line_count_at_playhead());
        let start = self.lines.min(player.trace().story_index_after(self.when));
        self.lines = end;
        for i in start.max(end.saturating_sub(LINES_MAX))..end {
            if let Some(line) = story.get(i) {
                tell(EmbedHostEvent::Story(line, player));
            }
        }
        let is_new = |when: When| self.when < when && when <= now;
        if player.current_branch().violations.iter().any(|when| is_new(*when)) {
            for verdict in player.world().verdicts() {
                if let Some(how) = verdict.violation.as_ref().filter(|how| is_new(how.when)) {
                    let label = verdict.property.label;
                    tell(EmbedHostEvent::Violation(
                        label.id(),
                        &describe_violation(label.text(), how, player),
                    ));
                }
            }
        }
        if (now, running) != (self.when, self.running) {
            (self.when, self.running) = (now, running);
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
