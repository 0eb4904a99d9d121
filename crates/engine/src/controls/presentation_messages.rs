//! The messages exchanged between the audience's window and the speaker's window. They are plain data, and a
//! window ignores anything else that it receives.

use serde::de::DeserializeOwned;
use serde::{Deserialize, Serialize};

/// The first byte of every message. Bump it when the format changes, because the two windows might run
/// different versions of the page.
const VERSION: u8 = 2;

/// A message that one presentation window sends to the other.
pub trait WindowMessage: Serialize + DeserializeOwned {
    /// Identifies the sender, so that a window can ignore messages sent by windows of its own kind.
    const BY: u8;
}

impl WindowMessage for MessageFromAudienceWindow {
    const BY: u8 = 0;
}

impl WindowMessage for MessageFromSpeakerWindow {
    const BY: u8 = 1;
}

#[derive(Clone, Debug, PartialEq, Serialize, Deserialize)]
pub enum MessageFromAudienceWindow {
    Status(Box<PresentationStatus>),
    /// The audience's window has closed or navigated away.
    Gone,
}

#[derive(Clone, Debug, PartialEq, Serialize, Deserialize)]
pub enum MessageFromSpeakerWindow {
    /// The speaker's window has opened and is asking for the current status.
    Hello,
    /// Asks the audience's window to perform an action.
    Do(SpeakerAction),
    /// The speaker's window has closed.
    Gone,
}

/// An action triggered from the speaker's window. Nodes are given as raw indices, which the receiver
/// validates before acting.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub enum SpeakerAction {
    /// Advance the lesson, or go to the next milestone, as a clicker's forward key does.
    Continue,
    /// Go back in the lesson, or to the previous milestone.
    Back,
    ReturnToLesson,
    Toggle,
    NextStoryLine,
    PreviousStoryLine,
    NextMilestone,
    PreviousMilestone,
    /// Black the screen out, or show it again.
    Black,
    Spotlight(u16),
    KillOrRestart(u16),
    /// Cut these nodes off from all others.
    Split(Vec<u16>),
    Heal,
}

/// A text summary of the audience's screen, with notes for the speaker.
#[derive(Clone, Debug, Default, PartialEq, Serialize, Deserialize)]
pub struct PresentationStatus {
    /// The title on the audience's screen.
    pub title: String,
    /// A description of what to watch for, or empty if there is none.
    pub about: String,
    pub lesson: Option<LessonStatus>,
    /// The time shown, in µs.
    pub at: u64,
    /// Whether the run is playing.
    pub running: bool,
    /// Whether the screen is black.
    pub black: bool,
    /// The node in the spotlight.
    pub spot: Option<u16>,
    /// The newest line of the story.
    pub newest: Option<String>,
    /// The first few dozen nodes.
    pub nodes: Vec<NodeStatus>,
    /// The number of nodes left out of `nodes`.
    pub more: u32,
    /// Whether the network has any cuts.
    pub cut: bool,
}

#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct NodeStatus {
    /// The node's index.
    pub node: u16,
    pub name: String,
    /// A description of the node, such as `n3, leader, term 4, up`.
    pub spoken: String,
    pub crashed: bool,
}

#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
pub struct LessonStatus {
    /// The number of the current step, starting at 1.
    pub step: u32,
    pub steps: u32,
    pub heading: String,
    /// The part of the step's text that has been shown so far. If the step has a question, this only covers
    /// the text before it.
    pub said: Vec<String>,
    /// The step's question, once it has been asked.
    pub question: Option<String>,
    pub answers: Vec<QuizAnswerOption>,
    /// The part of the step's text that is shown after the question.
    pub then: Vec<String>,
    /// The author's notes for the teacher.
    pub notes: Vec<String>,
    /// The heading and opening text of the next step.
    pub next: Option<(String, String)>,
    /// The label of the lesson's main button.
    pub button: String,
    /// Whether the run in the audience's window has left the lesson's script.
    pub off_script: bool,
}

#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
pub struct QuizAnswerOption {
    pub right: bool,
    pub text: String,
    /// The feedback shown to a reader who picks this answer.
    pub feedback: String,
}

/// Serialises a message, prefixed with the version and the sender.
pub fn encode<M: WindowMessage>(message: &M) -> Vec<u8> {
    let mut bytes = vec![VERSION, M::BY];
    bytes.extend(postcard::to_vec(message).expect("a message is plain data, which postcard can write"));
    bytes
}

/// Deserialises a message. Returns `None` unless the bytes hold exactly one message, in the current format
/// and from the other side.
pub fn decode<M: WindowMessage>(bytes: &[u8]) -> Option<M> {
    let body = bytes.strip_prefix(&[VERSION, M::BY])?;
    let (message, rest) = postcard::take_from_bytes(body).ok()?;
    rest.is_empty().then_some(message)
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn messages_survive_encoding_and_decoding() {
        let lesson =
            LessonStatus { step: 2, steps: 7, heading: "Voting".to_owned(), ..LessonStatus::default() };
        let stands = PresentationStatus { at: 5, lesson: Some(lesson), ..PresentationStatus::default() };
        for message in [MessageFromAudienceWindow::Gone, MessageFromAudienceWindow::Status(Box::new(stands))]
        {
            assert_eq!(decode::<MessageFromAudienceWindow>(&encode(&message)), Some(message));
        }
        let action = MessageFromSpeakerWindow::Do(SpeakerAction::Split(vec![0, 3]));
        assert_eq!(decode::<MessageFromSpeakerWindow>(&encode(&action)), Some(action));
    }

    #[test]
    fn malformed_messages_are_ignored() {
        let good = encode(&MessageFromSpeakerWindow::Do(SpeakerAction::Spotlight(3)));
        let another_version = [&[VERSION + 1], &good[1..]].concat();
        let too_long = [&good[..], &[0]].concat();
        // The length prefix claims more data than there is.
        let endless = [VERSION, 1, 1, 11, 0xff, 0xff, 0xff, 0xff, 0x0f];
        let short = &good[..good.len() - 1];
        for bytes in [&[][..], &[VERSION], b"hello", short, &another_version, &too_long, &endless] {
            assert_eq!(decode::<MessageFromSpeakerWindow>(bytes), None, "{bytes:?}");
        }
        assert_eq!(
            decode::<MessageFromAudienceWindow>(&encode(&MessageFromSpeakerWindow::Hello)),
            None,
            "the own side"
        );
    }
}
