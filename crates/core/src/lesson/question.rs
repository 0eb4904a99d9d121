//! Questions: predict, then see.

use super::guide::{Answer, Guide, State};
use super::said::{self, Speech};
use crate::player::Player;
use netsplit_lesson_format::{Answers, Inline, Question};
use netsplit_sim::{Frame, NodeId};
use std::rc::Rc;

/// How a question comes out, known before it is answered: its step was tried out to the end. Answers speak of what will
/// have happened then: which node has become the leader.
pub(super) struct Outcome {
    /// What was to be seen when it was asked.
    asked: Rc<Frame>,
    frame: Rc<Frame>,
    called: Vec<(String, NodeId)>,
    /// The nodes that are the right answer, if it is answered with a node.
    right: Vec<NodeId>,
}

impl Guide {
    /// The question of the step, once it was asked.
    pub fn question(&self) -> Option<&Question> {
        self.current.question.as_ref().map(|(question, _)| question)
    }

    /// Words of the question or of an answer, with the nodes in the roles that they had when it was asked.
    pub fn asked(&self, words: &[Inline], player: &Player) -> Vec<Speech> {
        let frame =
            self.current.outcome.as_ref().map_or_else(|| player.frame(), |outcome| outcome.asked.clone());
        said::line_of(words, &frame, player.node_names(), &self.current.called)
    }

    /// How it was answered.
    pub fn answer(&self) -> Option<&Answer> {
        self.current.answer.as_ref()
    }

    /// Answers the open question; then the run shows what happens.
    pub fn reply(&mut self, answer: Answer, player: &mut Player) {
        if self.current.state == State::Asking {
            self.current.answer = Some(answer);
            self.advance(player);
        }
    }

    /// Tries out what comes of the question that is open.
    pub(super) fn try_out_question(&self, player: &Player) -> Outcome {
        let (mut guide, mut trial) = self.trial(player);
        guide.reply(Answer::Shown, &mut trial);
        while let State::Moving(_) = guide.state() {
            guide.press(&mut trial);
        }
        let right = match self.question().map(|question| &question.answers) {
            Some(Answers::Node { right, .. }) => guide.nodes(right, &trial).unwrap_or_default(),
            _ => Vec::new(),
        };
        Outcome { asked: player.frame(), frame: trial.frame(), called: guide.current.called, right }
    }

    /// The nodes that are the right answer to the question, if it is answered with a node.
    pub fn right_nodes(&self) -> &[NodeId] {
        self.current.outcome.as_ref().map_or(&[], |outcome| &outcome.right)
    }

    /// Whether the answer was right, and what is said to it. Who only wanted to see it is told what is right, as is who
    /// pressed another node.
    pub fn feedback(&self, player: &Player) -> Option<(bool, Vec<Speech>)> {
        let (question, answer) = (self.question()?, self.answer()?);
        let outcome = self.current.outcome.as_ref()?;
        let (right, words) = match (&question.answers, answer) {
            (Answers::Choose(choices), Answer::Choice(place)) => {
                let choice = choices.get(*place)?;
                (choice.right, &choice.feedback)
            }
            (Answers::Choose(choices), _) => (true, &choices.iter().find(|choice| choice.right)?.feedback),
            (Answers::Node { yes, no, .. }, Answer::Node(node)) => {
                let is_right = outcome.right.contains(node);
                (is_right, if is_right { yes } else { no })
            }
            (Answers::Node { no, .. }, _) => (true, no),
        };
        Some((right, said::line_of(words, &outcome.frame, player.node_names(), &outcome.called)))
    }

    /// What is said to the right one of the answers to choose from, if another was chosen.
    pub fn correction(&self, player: &Player) -> Option<Vec<Speech>> {
        let (question, Answer::Choice(place)) = (self.question()?, self.answer()?) else { return None };
        let outcome = self.current.outcome.as_ref()?;
        let Answers::Choose(choices) = &question.answers else { return None };
        let right = choices.iter().find(|choice| choice.right).filter(|_| !choices[*place].right)?;
        Some(said::line_of(&right.feedback, &outcome.frame, player.node_names(), &outcome.called))
    }
}
