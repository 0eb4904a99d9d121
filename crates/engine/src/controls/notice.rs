//! Notices shown in the banner over a run.

use super::achievement;
use crate::player::{Player, queries};
use crate::scenario::verdict::describe_causes;
use crate::scenario::verdict::property_name;
use netsplit_kit::lab::{Aim, Challenge};
use netsplit_sim::{Cause, Micros, Violation};
use netsplit_text::{clock, msg, t, tr};

/// The notice for a run that has reached the maximum length.
pub const RECORDING_FULL: &str = msg!(
    "This run ends here: it has 50 million events, and rewinding a longer run would take too long. Start a \
     new run."
);
/// The notice shown when the user steps forward but there is no next stopping point.
pub const NO_NEXT_STEP: &str =
    msg!("Nothing is due to happen soon, so there's no next step. Press Play, or do something yourself.");

/// How many causes of a violation fit in the banner. The list of checks has all of them.
const CAUSES_MAX: usize = 2;

/// A message for the banner over the stage.
#[derive(Clone, Debug, PartialEq)]
pub enum Notice {
    /// An error message that explains what failed and how to fix it.
    Error(String),
    /// The run can't go on, and the lab explains why. This notice lasts until the reader leaves that instant.
    Halted(String),
    Violation {
        /// The id of the violated property.
        property: &'static str,
        /// A sentence that names the property and explains the violation.
        text: String,
        /// The broken assumption, rule or setting behind the violation, if there is one.
        cause: Option<String>,
        /// The number of the event that violated the property, or `None` if a fault did so directly.
        event: Option<u64>,
    },
    /// An action taken after rewinding created a new branch. `original` is the index of the branch that was left.
    Branched {
        original: usize,
    },
    /// The effect of an action on the two sides of a comparison.
    ActionEffect(String),
    /// How to read something that has just been switched on.
    Explanation(String),
    GoalReached {
        /// The score, such as `Done in 6 actions (par 5).`
        text: String,
        /// The number of the event that reached the goal.
        event: u64,
        /// The challenge that comes next, if any.
        next: Option<&'static str>,
    },
    /// The run went on without reaching the goal. The text explains what is missing.
    GoalMissed(String),
    SceneEnd,
    /// The ongoing work has run out. This notice stays, because the reader is probably away.
    WorkStopped(&'static str),
    ReadersTurn,
    /// The link was created with a different version of Netsplit.
    OtherVersion,
}

impl Notice {
    /// Returns a notice that explains why the run stopped short of the requested time, if it did.
    pub fn fell_short(player: &Player, asked: Micros) -> Option<Notice> {
        let at = player.current_instant().at;
        let too_far = || {
            Notice::Error(t!(
                "It would take too long to get to {asked} in one go, so the run has stopped at {time}. You can \
                 carry on from here.",
                asked = clock(asked as f64),
                time = clock(at as f64)
            ))
        };
        Notice::for_stuck_run(player)
            .or_else(|| (at < asked && !player.timeline.is_catching_up()).then(too_far))
    }

    /// Explains the vector clocks on the cards, or why the switch adds none.
    pub fn for_vector_clocks(player: &Player) -> Notice {
        if player.world().clock_display().is_some() {
            let words =
                t!("This lab has its own clocks. Use the setting “Clocks shown” to choose which you see.");
            return Notice::Explanation(words.to_owned());
        }
        let words = if player.timeline.playhead.picture().is_some_and(|picture| picture.has_own_vectors) {
            t!("The cards already show this protocol's own vectors.")
        } else {
            t!("A clock has one event count per node, in that node's colour.")
        };
        Notice::Explanation(words.to_owned())
    }

    /// A reader who adds a node can expect it to join, and would wonder where the run has gone.
    pub(super) fn for_new_size(player: &Player, nodes_before: usize) -> Option<Notice> {
        let is_new_run = player.node_names().len() != nodes_before && player.current_instant().at == 0;
        let text = t!("A new run has started, because the number of nodes has changed.");
        is_new_run.then(|| Notice::Explanation(text.to_owned()))
    }

    /// Returns a notice if the run is stuck at the instant shown.
    pub fn for_stuck_run(player: &Player) -> Option<Notice> {
        let text = player.world().stuck_explanation()?;
        Some(if player.lab().capabilities.explains_halts {
            Notice::Halted(text)
        } else {
            Notice::Error(text)
        })
    }

    /// Returns a notice if the goal has been reached as of the instant shown.
    pub fn for_reached_goal(player: &Player) -> Option<Notice> {
        let goal = player.current_branch().setup.goal.as_ref()?;
        let (when, actions) = queries::goal_progress(&player.timeline)?.reached?;
        Some(Notice::GoalReached {
            text: achievement::describe_challenge_result(actions, goal.par),
            event: when.events,
            next: next(player),
        })
    }

    /// Returns a notice if the goal has been missed, or a limit has been broken, as of the instant shown.
    pub fn for_missed_goal(player: &Player) -> Option<Notice> {
        let progress = queries::goal_progress(&player.timeline)?;
        if let Some(limit) = progress.broken {
            let why = limit.describe(player.node_titles());
            return Some(Notice::GoalMissed(t!("{why} Undo or start over.", why)));
        }
        let goal = player.current_branch().setup.goal.as_ref().filter(|_| progress.missed)?;
        Some(Notice::GoalMissed(match &goal.aim {
            Aim::Violate(id) => {
                t!(
                    "The property “{property}” still holds, and your actions so far won't break it. Undo or \
                     start over.",
                    property = property_name(player.world(), id)
                )
            }
            Aim::Reach(name) => {
                t!(
                    "“{milestone}” hasn't happened, and your actions so far won't cause it. Undo or start \
                     over.",
                    milestone = player.lab().milestone_name(name)
                )
            }
        }))
    }

    /// Returns a notice if the run is paused at a violation, as it is when a link to a failure opens.
    pub fn for_violation_here(player: &Player) -> Option<Notice> {
        let is_due = !player.pace.is_playing()
            && !player.timeline.is_catching_up()
            && queries::is_at_violation(&player.timeline);
        if is_due { Notice::for_latest_violation(player) } else { None }
    }

    /// Returns the notice for the run's most recent violation.
    pub fn for_latest_violation(player: &Player) -> Option<Notice> {
        // An error in a user's program counts as a violation, but is clearer when shown as an error.
        if player.world().halt_reason().is_some() {
            return Notice::for_stuck_run(player);
        }
        let describe = |causes: &[Cause]| {
            describe_causes(player.lab(), &causes[..causes.len().min(CAUSES_MAX)], player.node_titles())
        };
        if let Some(verdict) = queries::missed_deadline(&player.timeline) {
            let label = verdict.property.label;
            let event = player.current_instant().events;
            let missing = verdict.awaited.map_or_default(|line| line.plain_text(player.node_titles()));
            let text =
                t!("“{property}” didn't become true in time. {missing}", property = label.text(), missing);
            let cause = describe(&verdict.causes);
            return Some(Notice::Violation { property: label.id(), text, cause, event: Some(event) });
        }
        let verdicts = player.world().verdicts();
        let all = verdicts.iter().filter_map(|verdict| Some((verdict, verdict.violation.as_ref()?)));
        let (verdict, newest) = all.max_by_key(|(_, violation)| violation.when)?;
        let label = verdict.property.label;
        Some(Notice::Violation {
            property: label.id(),
            text: describe_violation(label.text(), newest, player),
            cause: describe(&verdict.causes),
            event: queries::event_behind(&player.timeline, newest),
        })
    }

    /// Returns whether this notice reports an error or a violation.
    pub fn is_error(&self) -> bool {
        matches!(self, Notice::Error(_) | Notice::Halted(_) | Notice::Violation { .. })
    }

    /// Returns whether this notice reports that a goal was reached or missed.
    pub fn is_result(&self) -> bool {
        matches!(self, Notice::GoalReached { .. } | Notice::GoalMissed(_))
    }

    /// Returns whether this notice is only informational, so that it can safely disappear.
    pub fn is_transient(&self) -> bool {
        matches!(
            self,
            Notice::Error(_)
                | Notice::ActionEffect(_)
                | Notice::Explanation(_)
                | Notice::Branched { .. }
                | Notice::OtherVersion
        )
    }

    pub fn text(&self) -> &str {
        match self {
            Notice::Error(text)
            | Notice::Halted(text)
            | Notice::Violation { text, .. }
            | Notice::ActionEffect(text)
            | Notice::Explanation(text)
            | Notice::GoalMissed(text)
            | Notice::GoalReached { text, .. } => text,
            Notice::Branched { .. } => {
                t!("You've changed the past, so this is a new branch. The old one is kept.")
            }
            Notice::WorkStopped(text) => text,
            Notice::SceneEnd => t!("The scenario ends here."),
            Notice::ReadersTurn => t!("It's your turn. Act, then press Play."),
            Notice::OtherVersion => t!(
                "This link was made with a different version of Netsplit, so the run might differ from what \
                 was recorded."
            ),
        }
    }
}

/// Returns a sentence that names the violated property and explains the violation.
pub fn describe_violation(property: &str, how: &Violation, player: &Player) -> String {
    t!(
        "The property “{property}” is violated: {how}",
        property,
        how = how.line.plain_text(player.node_titles())
    )
}

/// Returns the challenge that the run started from, provided that the run still has a goal.
pub fn current_challenge(player: &Player) -> Option<&'static Challenge> {
    player.current_branch().setup.challenge()
}

/// Returns the id of the challenge that follows the current one.
fn next(player: &Player) -> Option<&'static str> {
    let id = current_challenge(player)?.id;
    let mut after = player.lab().about.challenges.iter().skip_while(|challenge| challenge.id != id);
    after.nth(1).map(|challenge| challenge.id)
}

/// Returns the run's caption, falling back to its challenge's caption. Built-in captions are translated,
/// while user-written captions are left unchanged.
pub fn caption_of_run(player: &Player) -> String {
    let own = player.current_branch().setup.caption.clone();
    if own.is_empty() {
        return current_challenge(player).map_or(own, |challenge| tr(challenge.caption).to_owned());
    }
    let ours = player.lab().about.comparisons.iter().map(|ours| ours.about).find(|ours| *ours == own);
    // A comparison's caption tells how its script ends, which the reader's actions can change.
    let has_acted =
        || player.timeline.history.last_action().is_some() && player.current_branch().is_readers_own();
    ours.map_or(own, |ours| if has_acted() { String::new() } else { tr(ours).to_owned() })
}
