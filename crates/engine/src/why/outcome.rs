//! What a question is about, and what counts as the same outcome in another run.

use crate::controls::Question;
use crate::player::{Player, queries};
use crate::scenario::verdict::describe_missed_deadline;
use crate::status::service_status;
use netsplit_sim::{
    Label, Micros, NodeId, NodeSet, Operation, ServiceState, Sim, Status, StoryLine, StoryRecord, Verdict,
    When,
};
use netsplit_text::t;

/// A kind of outcome. Exact sentences can't be compared, because any action can change a name or a number in them.
#[derive(Clone)]
pub enum Outcome {
    /// The system is in this state, and doesn't serve these nodes.
    State(ServiceState, NodeSet),
    /// The property with this id is violated by an event or a fault.
    Violation(&'static str),
    /// The `eventually` property with this id is overdue.
    MissedDeadline(&'static str),
    /// A client has no answer to the request that it made at `since`. If it `is_stranded`, it won't get one.
    Waiting { client: NodeId, since: Micros, is_stranded: bool },
    /// The story has a line of this kind.
    Sentence(SentenceKind),
    /// The sentence only reports the last input.
    Input,
}

impl Outcome {
    /// Whether the outcome comes and goes, so that even a run without faults has it at times.
    pub fn is_passing(&self) -> bool {
        matches!(self, Outcome::Sentence(_) | Outcome::State(ServiceState::Recovering, _))
    }

    pub fn is_outage(&self) -> bool {
        matches!(self, Outcome::State(state, _) if state.is_outage())
    }

    pub fn matches(&self, status: &Status) -> bool {
        let Outcome::State(state, unserved) = self else { return false };
        let is_ahead = (*state, status.state) == (ServiceState::Working, ServiceState::Finished);
        // A replay gets no new work, so it can be idle although the same nodes would fail if they tried.
        let is_untried = status.state == ServiceState::Finished
            && !unserved.is_empty()
            && status.unserved.len() == unserved.len();
        (status.state == *state || is_ahead || is_untried)
            && unserved.iter().all(|node| status.unserved.contains(node))
    }
}

/// What sentences have in common if they report the same kind of event.
#[derive(Clone, PartialEq)]
pub struct SentenceKind {
    /// The id of the milestone, or else of the template.
    id: &'static str,
    pub is_milestone: bool,
    /// All of a program's sentences share one template, so their words tell them apart.
    words: String,
}

impl SentenceKind {
    pub fn of(line: &StoryLine) -> Self {
        let is_free_text = !line.text.contains(char::is_alphabetic);
        let mut words = if is_free_text { line.plain_text(&[]) } else { String::new() };
        words.retain(char::is_alphabetic);
        SentenceKind {
            id: line.milestone.map_or(line.id, Label::id),
            is_milestone: line.milestone.is_some(),
            words,
        }
    }

    pub fn includes(&self, line: &StoryLine) -> bool {
        line.has_id_or_milestone(self.id) && *self == SentenceKind::of(line)
    }
}

/// An outcome as it occurred in the reader's run.
#[derive(Clone)]
pub struct Subject {
    pub outcome: Outcome,
    pub title: String,
    pub when: When,
    /// The number of inputs before the outcome.
    pub inputs: usize,
    pub event: Option<u64>,
    /// The nodes whose part of the story matters most.
    pub nodes: NodeSet,
    /// The events that demonstrate the outcome, if the lab knows them.
    pub witnesses: Vec<u64>,
    /// The text of the last step.
    pub conclusion: String,
    /// The headline of the status in question, unless the conclusion includes it.
    pub headline: Option<String>,
    /// The status in question, if it is partial or blocked.
    pub outage: Option<Status>,
}

impl Subject {
    pub fn of(player: &Player, question: Question) -> Option<Self> {
        match question {
            Question::Status => Subject::latest_violation(player).or_else(|| Some(Subject::service(player))),
            Question::Service => Some(Subject::service(player)),
            Question::Waiting(client) => {
                Subject::waiting(player, client).or_else(|| Some(Subject::service(player)))
            }
            Question::Property(id) => {
                let verdicts = player.world().verdicts();
                Subject::violation(player, verdicts.iter().find(|it| it.property.label.id() == id)?)
            }
            Question::Sentence(index) => {
                let (_, record) = player.trace().story_lines(index..index + 1).next()?;
                Some(Subject::sentence(player, record))
            }
            Question::Event(event) => Subject::event(player, event),
        }
    }

    /// Whether a replay's `status` is the one in question. A system that has lost its users isn't blocked in the same
    /// way as one that keeps them waiting, unless the status gives the same reason for both.
    pub fn matches(&self, status: &Status) -> bool {
        let is_alike = |it: &Status| it.lacks_users == status.lacks_users || it.headline == status.headline;
        self.outcome.matches(status) && self.outage.as_ref().is_none_or(is_alike)
    }

    fn at_playhead(player: &Player, outcome: Outcome, title: String, conclusion: String) -> Self {
        let when = player.current_instant();
        let inputs = player.timeline.applied_inputs().len();
        Subject {
            outcome,
            title,
            when,
            inputs,
            event: None,
            nodes: NodeSet::default(),
            witnesses: Vec::new(),
            conclusion,
            headline: None,
            outage: None,
        }
    }

    fn latest_violation(player: &Player) -> Option<Self> {
        let verdicts = player.world().verdicts();
        let is_halted = player.world().halt_reason().is_some();
        let violated =
            verdicts.iter().filter_map(|verdict| Some((verdict.violation.as_ref()?.when, verdict)));
        let (_, latest) = violated.max_by_key(|(when, _)| *when).filter(|_| !is_halted)?;
        Subject::violation(player, latest)
    }

    fn service(player: &Player) -> Self {
        let status = status_at_playhead(player);
        let title = t!("Why is the status “{status}”?", status = status.headline.trim_end_matches('.'));
        let conclusion = if status.evidence.is_empty() { status.text() } else { status.evidence.clone() };
        let outcome = Outcome::State(status.state, status.unserved.clone());
        let nodes = if status.unserved.is_empty() {
            // What happens beyond a partition never reaches the side that provides the service.
            status.sides.iter().filter(|side| side.is_working).flat_map(|side| side.nodes.iter()).collect()
        } else {
            with_their_sides(&status.unserved, &status)
        };
        let outage = outcome.is_outage().then(|| status.clone());
        let headline = (!status.evidence.is_empty()).then_some(status.headline);
        Subject { nodes, headline, outage, ..Subject::at_playhead(player, outcome, title, conclusion) }
    }

    fn waiting(player: &Player, client: NodeId) -> Option<Self> {
        let since = queries::waiting_since(&player.timeline, client)?;
        let name = &player.node_titles()[client.index()];
        let status = status_at_playhead(player);
        let outcome = Outcome::Waiting { client, since, is_stranded: status.unserved.contains(client) };
        let title = t!("Why is {client} still waiting?", client = name);
        let wait = t!("{client} still has no answer.", client = name);
        // The evidence can be about another client's side of a partition.
        let is_relevant = status.unserved.iter().next().is_none_or(|first| first == client);
        let conclusion = format!("{wait} {}", if is_relevant { &status.evidence } else { "" });
        let nodes = with_their_sides(&vec![client].into(), &status);
        Some(Subject {
            nodes,
            ..Subject::at_playhead(player, outcome, title, conclusion.trim_end().to_owned())
        })
    }

    fn violation(player: &Player, verdict: &Verdict) -> Option<Self> {
        let label = verdict.property.label;
        let names = player.node_titles();
        let title = t!("Why is the property “{property}” violated?", property = label.text());
        let Some(violation) = &verdict.violation else {
            let text = describe_missed_deadline(verdict, names)?;
            let subject = Subject::at_playhead(player, Outcome::MissedDeadline(label.id()), title, text);
            let event = player.lab().capabilities.is_explained_by_events.then_some(subject.when.events);
            return Some(Subject { event, ..subject });
        };
        Some(Subject {
            outcome: Outcome::Violation(label.id()),
            title,
            when: violation.when,
            inputs: player.current_branch().inputs.partition_point(|timed| timed.when <= violation.when),
            event: queries::event_behind(&player.timeline, violation),
            nodes: violation.nodes.clone().into(),
            witnesses: player.lab().backend().witnesses(violation, player.trace()),
            conclusion: violation.line.plain_text(names),
            headline: None,
            outage: None,
        })
    }

    fn sentence(player: &Player, record: &StoryRecord) -> Self {
        let line = &record.line;
        let text = record.line.plain_text(player.node_titles());
        let input = (record.inputs as usize).checked_sub(1).and_then(|last| player.trace().inputs.get(last));
        let is_input = record.event.is_none()
            && line.id.starts_with("world.")
            && input.is_some_and(|input| input.when == record.when);
        Subject {
            outcome: if is_input { Outcome::Input } else { Outcome::Sentence(SentenceKind::of(line)) },
            title: t!("“{sentence}” Why?", sentence = text),
            when: record.when,
            inputs: record.inputs as usize,
            event: record.event,
            nodes: line.named_nodes().collect(),
            witnesses: Vec::new(),
            conclusion: text,
            headline: None,
            outage: None,
        }
    }

    fn event(player: &Player, event: u64) -> Option<Self> {
        let is_behind = |verdict: &Verdict| {
            verdict.violation.as_ref().is_some_and(|violation| violation.when.events == event)
        };
        let overdue = || {
            queries::missed_deadline(&player.timeline).filter(|_| player.current_instant().events == event)
        };
        if let Some(verdict) =
            queries::recorded_verdicts(&player.timeline).into_iter().rfind(is_behind).or_else(overdue)
        {
            return Subject::violation(player, &verdict);
        }
        let end = player.trace().story_index_after(player.timeline.instant_after_event(event)?);
        let lines = player.trace().story_lines(0..end).rev().map(|(_, record)| record);
        let own = lines.take_while(|it| it.when.events == event).filter(|it| it.event == Some(event));
        Some(Subject::sentence(player, own.min_by_key(|record| record.line.milestone.is_none())?))
    }
}

/// While the run is paused, the status on the screen is exact, which saves another search for a remedy.
fn status_at_playhead(player: &Player) -> Status {
    let is_exact = !player.pace.is_playing() && !player.timeline.is_catching_up();
    // A lesson's wording can leave out the remedy.
    let shown = if is_exact && player.narrator.wording().is_none() { player.status_report() } else { None };
    shown.map_or_else(|| service_status(player.world()), |report| Status::clone(&report.service))
}

/// Returns `nodes` and the nodes that share a side of a partition with one of them.
fn with_their_sides(nodes: &NodeSet, status: &Status) -> NodeSet {
    let sides = status.sides.iter().filter(|side| nodes.iter().any(|node| side.nodes.contains(node)));
    sides.flat_map(|side| side.nodes.iter()).chain(nodes.iter()).collect()
}

/// Returns how long `client` waited for its first answer to a request made since `since`. A client that isn't held
/// up can make the same request earlier, so its latest request counts too.
pub fn response_time(world: &dyn Sim, client: NodeId, since: Micros) -> Option<Micros> {
    let took = |operation: &Operation| match &operation.ended {
        None | Some((_, netsplit_sim::Outcome::Unknown)) => None,
        Some((at, _)) => Some(at - operation.invoked),
    };
    let own = || world.client_operations().iter().filter(|operation| operation.client == client);
    own().filter(|operation| operation.invoked >= since).find_map(took).or_else(|| took(own().next_back()?))
}
