//! The guide: takes a player through a lesson.

use super::pacing::Preview;
use super::question::Outcome;
use super::said::{self, Said, Speech};
use crate::player::{Checkpoint, Player, WaitCondition};
use netsplit_lesson_format::{Action, Inline, Lesson, Question, Section};
use netsplit_sim::{NodeId, When};
use netsplit_text::t;
use std::rc::Rc;

/// Where a lesson stands.
#[derive(Clone, Debug, PartialEq)]
pub enum State {
    /// The run goes on to something.
    Moving(WaitCondition),
    /// A question is open.
    Asking,
    /// The step has come to rest, and there is another one.
    Resting,
    /// The step cannot go on: why, in words.
    Stuck(Vec<Speech>),
    /// The lesson has come to its end.
    Over,
}

/// An answer to a question.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Answer {
    /// The choice of this number, from 0.
    Choice(usize),
    /// A node.
    Node(NodeId),
    /// None: the reader wants to see it.
    Shown,
}

/// The reader is elsewhere than the lesson.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum OffScript {
    /// In a future of their own.
    Branch,
    /// At another instant of the lesson's run, which has come to rest.
    Instant,
}

/// What the lesson has come to.
#[derive(Clone)]
pub(super) struct LessonState {
    pub state: State,
    /// The number of the step, from 0.
    pub step: usize,
    /// How many moves of the step are made.
    pub made: usize,
    /// The instant of the last one.
    pub at: When,
    /// The branch on which the lesson runs.
    pub branch: usize,
    /// How many sentences the story had before the first of the last moves that took no time.
    pub told: usize,
    pub said: Vec<Said>,
    /// What the step before said last.
    pub earlier: Option<Said>,
    /// The question, and how much was said before it.
    pub question: Option<(Question, usize)>,
    pub answer: Option<Answer>,
    /// How the question will come out.
    pub outcome: Option<Rc<Outcome>>,
    pub called: Vec<(String, NodeId)>,
    /// What stands at nodes: plain names.
    pub named: Vec<(NodeId, String)>,
    pub focus: Vec<NodeId>,
    /// Groups of nodes with a ring round them, each with a word.
    pub rings: Vec<(Vec<NodeId>, String)>,
    pub hidden: Vec<NodeId>,
    pub shown: Vec<String>,
    /// The first words of a step that moves before it says them.
    pub preview: Option<Preview>,
    /// How much the step had said when its pace was last fitted.
    pub paced: Option<usize>,
    /// How many parts of the summary are shown.
    pub summed_up: usize,
}

/// A lesson on its way.
#[derive(Clone)]
pub struct Guide {
    lesson: Rc<Lesson>,
    pub(super) current: LessonState,
    /// How it and the run stood at the beginning of each step so far.
    begun: Vec<(LessonState, Checkpoint)>,
}

impl Guide {
    /// Begins a lesson on a player that shows the start of its run.
    pub fn begin(lesson: Rc<Lesson>, player: &mut Player) -> Self {
        let current = LessonState {
            state: State::Resting,
            step: 0,
            made: 0,
            at: player.current_instant(),
            branch: player.current_branch_index(),
            told: 0,
            said: Vec::new(),
            earlier: None,
            question: None,
            answer: None,
            outcome: None,
            called: Vec::new(),
            named: Vec::new(),
            focus: Vec::new(),
            rings: Vec::new(),
            hidden: Vec::new(),
            shown: Vec::new(),
            preview: None,
            paced: None,
            summed_up: 0,
        };
        let mut guide = Guide { lesson, begun: vec![(current.clone(), player.checkpoint())], current };
        player.make_branch_read_only();
        guide.begin_step(player);
        guide
    }

    /// The lesson.
    pub fn lesson(&self) -> &Lesson {
        &self.lesson
    }

    /// Where it stands.
    pub fn state(&self) -> &State {
        &self.current.state
    }

    /// The number of the step, from 0.
    pub fn step(&self) -> usize {
        self.current.step
    }

    /// The heading over the step: its own, or the last one before it.
    pub fn heading(&self) -> Option<&str> {
        self.lesson.steps[..=self.current.step].iter().rev().find_map(|step| step.heading.as_deref())
    }

    /// What the author notes for whoever teaches the step.
    pub fn notes(&self) -> impl Iterator<Item = &Vec<Inline>> {
        let moves = &self.lesson.steps[self.current.step].moves;
        moves.iter().filter_map(|one| if let Action::Note(words) = &one.what { Some(words) } else { None })
    }

    /// What the step has said so far.
    pub fn said(&self) -> &[Said] {
        &self.current.said
    }

    /// What the step before said last.
    pub fn earlier(&self) -> Option<&Said> {
        self.current.earlier.as_ref()
    }

    /// What it has said before and after its question.
    pub fn around_question(&self) -> (&[Said], &[Said]) {
        let before = self.current.question.as_ref().map_or(self.current.said.len(), |(_, before)| *before);
        self.current.said.split_at(before)
    }

    /// The parts of the summary that are shown: none until the reader goes on from the last step.
    pub fn summary(&self) -> &[Section] {
        self.lesson.summary.as_ref().map_or(&[], |all| &all[..self.current.summed_up])
    }

    /// The first part of the summary that isn't shown yet.
    pub fn next_section(&self) -> Option<&Section> {
        self.lesson.summary.as_ref()?.get(self.current.summed_up)
    }

    /// The nodes that are pointed at.
    pub fn focus(&self) -> &[NodeId] {
        &self.current.focus
    }

    /// The groups of nodes with a ring round them, each with a word.
    pub fn rings(&self) -> &[(Vec<NodeId>, String)] {
        &self.current.rings
    }

    /// The nodes that are hidden.
    pub fn hidden(&self) -> &[NodeId] {
        &self.current.hidden
    }

    /// Whether a part of the page is shown.
    pub fn shows(&self, part: &str) -> bool {
        self.current.shown.iter().any(|shown| shown == part)
    }

    /// Words with the nodes in their roles of the moment.
    pub fn line(&self, words: &[Inline], player: &Player) -> Vec<Speech> {
        said::line_of(words, &player.frame(), player.node_names(), &self.current.called)
    }

    /// Whether the reader has left the lesson, and how.
    pub fn off_script(&self, player: &Player) -> Option<OffScript> {
        // After its end the run is the reader's.
        if self.current.state == State::Over {
            return None;
        }
        let at_rest = !matches!(self.current.state, State::Moving(_));
        if player.current_branch_index() != self.current.branch {
            Some(OffScript::Branch)
        } else if at_rest && player.current_instant() != self.current.at {
            Some(OffScript::Instant)
        } else {
            None
        }
    }

    /// Shows the run as the lesson left it, and goes on.
    pub fn return_to_lesson(&mut self, player: &mut Player) {
        // Where the reader has carried on, and it could not go on, the step is given again.
        if matches!(self.current.state, State::Stuck(_)) {
            return self.go_to_step(self.current.step, player);
        }
        player.switch_branch(self.current.branch);
        if !matches!(self.current.state, State::Moving(_)) {
            player.seek(self.current.at);
        }
        self.go_on(player);
    }

    /// Goes on with the lesson in the run and at the instant that the reader chose.
    pub fn continue_from_here(&mut self, player: &mut Player) {
        player.keep_future_as_branch(t!("lesson continued"));
        let left_at = std::mem::replace(&mut self.current.at, player.current_instant()).at;
        self.current.branch = player.current_branch_index();
        if let State::Moving(wait) = &mut self.current.state {
            let left = wait.until.saturating_sub(left_at);
            *wait = WaitCondition {
                since: player.story_line_count_at_playhead(),
                until: player.current_instant().at + left,
                ..wait.clone()
            };
        }
        player.make_branch_read_only();
        self.go_on(player);
    }

    /// Whether the rest of the lesson can be given from where the reader is.
    ///
    /// # Errors
    /// With what would not happen there, in words.
    pub fn can_continue_from_here(&self, player: &Player) -> Result<(), Vec<Speech>> {
        let mut trial = player.clone_with_current_branch_only();
        let mut guide = self.clone();
        guide.continue_from_here(&mut trial);
        loop {
            match &guide.current.state {
                State::Over => return Ok(()),
                State::Stuck(why) => return Err(why.clone()),
                _ => guide.press(&mut trial),
            }
        }
    }

    /// Hears that the player has moved.
    pub fn follow(&mut self, player: &mut Player) {
        let State::Moving(wait) = &self.current.state else { return };
        if player.current_branch_index() != self.current.branch {
            return;
        }
        if player.is_wait_condition_met(wait) {
            self.advance(player);
        } else if player.current_branch().violations.contains(&player.current_instant()) {
            // A violated property pauses a run; a lesson speaks of it in its own time.
            player.set_playing(true);
        } else if player.current_instant().at >= wait.until || player.world().is_stuck() {
            let why = match &self.lesson.steps[self.current.step].moves[self.current.made - 1].what {
                Action::WaitFor { otherwise: Some(words), .. } => self.line(words, player),
                _ => vec![Speech::Words(t!("What this step was waiting for didn't happen.").to_owned())],
            };
            self.stop_stuck(why, player);
        }
    }

    /// The one button: shows the answer, skips what moves, goes on to the next step or part of the summary.
    pub fn press(&mut self, player: &mut Player) {
        match &self.current.state {
            State::Asking => self.reply(Answer::Shown, player),
            State::Moving(_) => {
                player.skip_to_wait_end();
                self.follow(player);
            }
            State::Resting => {
                let current = &mut self.current;
                (current.step, current.made) = (current.step + 1, 0);
                current.earlier = current.said.pop().or(current.earlier.take());
                (current.said, current.question, current.answer) = (Vec::new(), None, None);
                (current.outcome, current.preview, current.paced) = (None, None, None);
                self.begun.push((self.current.clone(), player.checkpoint()));
                self.begin_step(player);
            }
            State::Over if self.next_section().is_some() => {
                self.current.summed_up += 1;
                player.set_playing(false);
            }
            State::Stuck(_) | State::Over => {}
        }
    }

    /// Goes back to the beginning of the step before, or hides the last part of the summary.
    pub fn back(&mut self, player: &mut Player) {
        match self.current.summed_up {
            0 => self.go_to_step(self.current.step.saturating_sub(1), player),
            1 => self.close_summary(player),
            _ => self.current.summed_up -= 1,
        }
    }

    /// Shows the end of the last step again, if the summary has taken its place.
    pub fn close_summary(&mut self, player: &mut Player) {
        if std::mem::take(&mut self.current.summed_up) > 0 {
            self.rest(player);
        }
    }

    /// Goes back to the beginning of a step so far.
    pub fn go_to_step(&mut self, step: usize, player: &mut Player) {
        let Some((current, moment)) = self.begun.get(step).cloned() else { return };
        self.begun.truncate(step + 1);
        self.current = current;
        player.restore_checkpoint(&moment);
        player.set_node_labels(&self.current.named);
        self.begin_step(player);
    }

    fn begin_step(&mut self, player: &mut Player) {
        self.advance(player);
        self.current.preview = self.first_words(player);
    }

    /// A copy of the lesson and its run, in which to try out what comes next.
    pub(super) fn trial(&self, player: &Player) -> (Guide, Player) {
        let (mut guide, mut trial) = (self.clone(), player.clone_with_current_branch_only());
        guide.current.branch = trial.current_branch_index();
        trial.set_pace(player.pace());
        guide.go_on(&mut trial);
        (guide, trial)
    }

    pub(super) fn stop_stuck(&mut self, why: Vec<Speech>, player: &mut Player) {
        self.current.state = State::Stuck(why);
        self.rest(player);
    }

    /// Makes moves until something is to be waited for.
    pub(super) fn advance(&mut self, player: &mut Player) {
        let lesson = self.lesson.clone();
        (self.current.at, self.current.told) =
            (player.current_instant(), player.story_line_count_at_playhead());
        while let Some(next) = lesson.steps[self.current.step].moves.get(self.current.made) {
            self.current.made += 1;
            match self.make(&next.what, player) {
                Ok(None) => {}
                Ok(Some(state)) => {
                    self.current.state = state;
                    if self.current.state == State::Asking {
                        self.current.outcome = Some(Rc::new(self.try_out_question(player)));
                    }
                    return self.go_on(player);
                }
                Err(hitch) => return self.stop_stuck(vec![Speech::Words(format!("{hitch}."))], player),
            }
        }
        let last = self.current.step + 1 == lesson.steps.len();
        self.current.state = if last { State::Over } else { State::Resting };
        self.rest(player);
    }

    /// Lets the run go on to what is waited for, or rest.
    fn go_on(&mut self, player: &mut Player) {
        let State::Moving(wait) = self.current.state.clone() else { return self.rest(player) };
        player.set_pause_condition(Some(wait));
        player.set_playing(true);
    }

    fn rest(&mut self, player: &mut Player) {
        self.current.at = player.current_instant();
        player.set_pause_condition(None);
        player.set_haste(1.0);
        // A lesson that ends by handing over controls asks its reader to act, and nothing comes of that unless time passes.
        let handed_over = self.current.state == State::Over && (self.shows("panels") || self.shows("tools"));
        player.set_playing(handed_over);
    }
}
