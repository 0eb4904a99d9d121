//! What has become of the reader's latest request, or of whatever was waiting for their latest repair.
//!
//! It is worked out from the run up to the playhead, so a link shows what its maker saw. All that is foretold is that
//! a request is stuck. Only a client's operation can succeed or fail. Without one, a line of the story tells the
//! outcome: the one that the lab names as the request's end, or else the last that its messages led to.

use super::course::{Course, follow, follow_command, is_conclusion};
use super::prospect::{Prospect, Subject};
use super::request_name::RequestNames;
use super::trail::{EVENTS_MAX, Trail, is_client, items, lines_of_events, share_an_item};
use crate::player::input_kinds::{is_repair, is_work};
use crate::player::queries::USUAL_DELAYS;
use crate::player::timeline::Timeline;
use netsplit_sim::{
    CommandCall, EventKind, Health, Input, Micros, NodeId, Operation, Outcome, ServiceState, Status,
    StoryRecord, TimedInput, When, names_in_words,
};
use netsplit_text::{t, tn};

/// How many of the latest inputs, apart from work and deliveries, are searched for the reader's request.
const INPUTS_SEARCHED: usize = 32;
/// How many operations or lines are searched on either side of an action.
const RECORDS_SEARCHED: usize = 200;

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Fate {
    UnderWay,
    Succeeded,
    Failed,
    /// The client gave up or crashed.
    Unknown,
    /// There is no operation to judge by, so [`Followed::outcome`] is all that is known.
    Told,
}

impl Fate {
    /// The fate's name in `data-yours`.
    pub fn as_str(self) -> &'static str {
        match self {
            Fate::UnderWay => "under-way",
            Fate::Succeeded => "succeeded",
            Fate::Failed => "failed",
            Fate::Unknown => "unknown",
            Fate::Told => "told",
        }
    }

    fn of(operation: &Operation) -> Self {
        // Giving up leaves no doubt about an operation that changes nothing.
        let can_have_effect = !matches!(operation.f, Operation::BEGIN | Operation::LOOKUP | "read");
        match operation.ended {
            None => Fate::UnderWay,
            Some((_, Outcome::Ok(_))) if !operation.is_refused() => Fate::Succeeded,
            Some((_, Outcome::Unknown)) if can_have_effect => Fate::Unknown,
            Some(_) => Fate::Failed,
        }
    }
}

pub type OwnAction<'a> = Followed<&'a StoryRecord>;

/// What has become of an action. A `Line` stands for a line of the story.
#[derive(Debug)]
pub struct Followed<Line> {
    pub fate: Fate,
    pub headline: String,
    /// The line of the story that tells how it ended.
    pub outcome: Option<Line>,
    /// While a request is under way, the sentence, if that is about it.
    pub step: Option<Line>,
    /// While a request is under way, the node that made it.
    pub requester: Option<NodeId>,
    /// The numbers of the request's messages in flight.
    pub messages: Vec<u64>,
    is_queued: bool,
    /// The number of events by which it had ended.
    ended_by: u64,
}

impl<Line: Copy> Followed<Line> {
    /// Returns a copy that refers to its lines in another way.
    pub(super) fn with_lines<Other>(&self, convert: impl Fn(Line) -> Option<Other>) -> Followed<Other> {
        Followed {
            fate: self.fate,
            headline: self.headline.clone(),
            outcome: self.outcome.and_then(&convert),
            step: self.step.and_then(convert),
            requester: self.requester,
            messages: self.messages.clone(),
            is_queued: self.is_queued,
            ended_by: self.ended_by,
        }
    }
}

impl<'a> Followed<&'a StoryRecord> {
    fn new(fate: Fate, headline: String, outcome: Option<&'a StoryRecord>, ended_by: u64) -> Self {
        Followed {
            fate,
            headline,
            outcome,
            step: None,
            requester: None,
            messages: Vec::new(),
            is_queued: false,
            ended_by,
        }
    }

    fn under_way(headline: String) -> Self {
        OwnAction::new(Fate::UnderWay, headline, None, u64::MAX)
    }

    fn told(headline: String, outcome: &'a StoryRecord) -> Self {
        OwnAction::new(Fate::Told, headline, Some(outcome), outcome.when.events)
    }

    /// Whether a line is about another client's request, or about the one that this request is queued behind. The
    /// request's own `step` can name other clients too, so the caller must rule that out.
    pub fn is_about_another_request(&self, timeline: &Timeline, told: &StoryRecord) -> bool {
        let Some(requester) = self.requester else { return false };
        if told.line.named_nodes().any(|node| node == requester) {
            return self.is_queued;
        }
        is_client(timeline, requester) && told.line.named_nodes().any(|node| is_client(timeline, node))
    }

    /// Returns the headline and the outcome as one line.
    pub fn text(&self, names: &[String]) -> String {
        match self.outcome {
            Some(told) => format!("{} {}", self.headline, told.line.plain_text(names)),
            None => self.headline.clone(),
        }
    }
}

/// Returns the reader's recent actions with their places among the inputs, latest first.
pub fn recent_actions(timeline: &Timeline) -> Vec<(usize, &TimedInput)> {
    let is_action =
        |timed: &TimedInput| !is_work(timed) && !matches!(timed.input, Input::Deliver(_) | Input::Hold(_));
    let inputs = timeline.applied_inputs().iter().enumerate().rev();
    let recent = inputs.filter(|(_, timed)| is_action(timed)).take(INPUTS_SEARCHED);
    recent.filter(|(_, timed)| timeline.is_by_reader(timed)).collect()
}

pub fn find<'a>(
    timeline: &'a Timeline,
    sentence: Option<&'a StoryRecord>,
    service: &Status,
    names: &RequestNames,
    prospect_of: &dyn Fn(Subject) -> Prospect,
) -> Option<OwnAction<'a>> {
    let actions = recent_actions(timeline);
    let &(latest_place, latest) = actions.first()?;

    // Whoever causes a fault in the middle of their request wants to know what that does to it. Several kills in a row
    // count as one fault.
    let kills = actions.iter().take_while(|(_, timed)| matches!(timed.input, Input::Crash(_)));
    let fault = kills.last().map_or(latest, |(_, first)| first);
    if let Some(&(place, timed)) = actions.iter().find(|(_, timed)| is_request(timeline, &timed.input))
        && let Some(name) = names.of(timeline, place, timed)
        && let Some(action) =
            (Request { timeline, place, timed, name, sentence, service, prospect_of }).follow()
        && (place == latest_place || action.ended_by > fault.when.events)
    {
        return Some(action);
    }
    // Several nodes can be restarted one after another, and any of them might be the one that helps.
    let (_, first) = actions.iter().take_while(|(_, timed)| is_repair(&timed.input)).last()?;
    overdue_operation(timeline, latest.when).or_else(|| blocked_node(timeline, first.when, latest.when))
}

/// A system that has only lost its users can still take an operator's request.
fn holds_requests_up(service: &Status) -> bool {
    service.state == ServiceState::Blocked && !service.lacks_users
}

/// In some labs, the main button changes a setting, and the lab then runs again.
fn is_request(timeline: &Timeline, input: &Input) -> bool {
    let Input::Set { key, .. } = input else { return input.command().is_some() };
    let start = timeline.current_branch().snapshots.all().first();
    let work = start.and_then(|snapshot| snapshot.world.work());
    work.is_some_and(|work| matches!(&work.input, Input::Set { key: own, .. } if own == key))
}

/// The reader's request, which is the run's input number `place`.
struct Request<'a, 'b> {
    timeline: &'a Timeline,
    place: usize,
    timed: &'a TimedInput,
    name: String,
    sentence: Option<&'a StoryRecord>,
    service: &'b Status,
    prospect_of: &'b dyn Fn(Subject) -> Prospect,
}

impl<'a> Request<'a, '_> {
    fn follow(&self) -> Option<OwnAction<'a>> {
        let Request { timeline, timed, service, .. } = *self;
        let Some((node, command)) = timed.input.command() else { return self.follow_setting() };
        let trace = timeline.trace();
        if !trace.inputs.get(self.place)?.applied {
            let headline = t!(
                "Your request “{request}” had no effect, because {node} wasn't running.",
                request = self.name,
                node = self.title(node)
            );
            return Some(OwnAction::new(Fate::Failed, headline, None, timed.when.events));
        }

        let now = timeline.current_instant().events;
        // A node that waits for its disk takes the command later.
        let is_command = |number: &u64| {
            trace.event(*number).is_some_and(|it| it.node == node && it.kind == EventKind::Command)
        };
        let Some(first) = (timed.when.events + 1..=now.min(timed.when.events + EVENTS_MAX)).find(is_command)
        else {
            return self.not_yet_taken(node);
        };
        let operation = operation_of(timeline, node, command, first);
        if let Some(ended) = operation.filter(|operation| operation.ended.is_some()) {
            return Some(self.verdict(Fate::of(ended), last_word(timeline, ended), ended.ended_in()));
        }

        let is_awaited = operation.is_some() || is_busy_at(timeline, node, first);
        let course = if is_awaited { None } else { follow_command(timeline, first) };
        let ended_by = course.as_ref().and_then(|course| course.ended_by);
        let is_at_requester = is_awaited || course.as_ref().is_some_and(|it| it.ending.is_at_requester());
        let interruption = if is_at_requester { self.interruption(node, ended_by) } else { None };
        if let Some(end) = interruption.or_else(|| self.end_of_course(course.as_ref()?)) {
            return Some(end);
        }

        let begun_in = operation.map(Operation::began_in).or_else(|| course.as_ref()?.dequeued_in);
        let start = begun_in.unwrap_or(first);
        let is_waiting = is_awaited || is_at_requester && course.as_ref().is_some_and(|it| !it.is_queued);
        let mut trail = Trail::new(timeline, is_waiting.then_some(node), start, now);
        // A queued request begins in the event that ends the one before it.
        let is_earlier_end = |told: &StoryRecord| told.event == Some(start) && told.line.milestone.is_some();
        trail.lines.retain(|told| start == first || !is_earlier_end(told));
        let messages = trail.messages(timeline);
        // Relayed copies can still be in flight after every node has had the first.
        if !is_awaited && course.is_none() && (messages.is_empty() || self.has_reached_all(&trail)) {
            let end = self.end_of_trail(&trail).unwrap_or_else(|| self.verdict(Fate::Unknown, None, first));
            return Some(Followed { ended_by: end.ended_by.max(self.outlasted_inputs(&trail)), ..end });
        }
        let is_unserved = holds_requests_up(service) || service.unserved.contains(node);
        let is_queued = is_awaited && operation.is_none() || course.as_ref().is_some_and(|it| it.is_queued);
        let headline = if is_queued && is_unserved {
            t!(
                "Your request “{request}” is held up behind an earlier one at {node}.",
                request = self.name,
                node = self.title(node)
            )
        } else if is_queued {
            t!(
                "Your request “{request}” is waiting for its turn at {node}.",
                request = self.name,
                node = self.title(node)
            )
        } else {
            let subject = operation.map(|it| Subject::Operation { client: it.client, began: it.began_in() });
            let subject = subject.or(course.map(|it| Subject::Course { began: it.opened_in }));
            self.progress(
                subject,
                if messages.is_empty() { is_unserved } else { self.are_stalled(&messages) },
            )
        };
        let step = self.sentence.filter(|it| trail.lines.iter().any(|told| std::ptr::eq(*told, *it)));
        Some(Followed { step, requester: Some(node), messages, is_queued, ..OwnAction::under_way(headline) })
    }

    /// A new setting shows in the protocol's next run.
    fn follow_setting(&self) -> Option<OwnAction<'a>> {
        let last = self.timed.when.events + EVENTS_MAX;
        let endings = self.timeline.world().endings();
        let lines = lines_of_events(self.timeline, self.timed.when.events + 1, last);
        // A node's own run can end before the setting has had any effect, and then there is no next one.
        let mut early =
            lines.into_iter().take_while(|told| !endings.iter().any(|it| it.is_opening(&told.line)));
        let is_own_end =
            |told: &&StoryRecord| endings.iter().any(|it| it.is_at_requester() && it.is_closing(&told.line));
        if let Some(end) = early.find(is_own_end) {
            return Some(self.verdict(Fate::Told, Some(end), end.when.events));
        }
        let course = follow(self.timeline, self.timed.when.events + 1, last);
        let open = |subject| OwnAction::under_way(self.progress(subject, holds_requests_up(self.service)));
        let Some(course) = course else {
            return (self.timeline.current_instant().events <= last).then(|| open(None));
        };
        let subject = Some(Subject::Course { began: course.opened_in });
        self.end_of_course(&course).or_else(|| Some(Followed { step: self.sentence, ..open(subject) }))
    }

    /// Describes a request that still waits in front of a paused node, or was lost with it.
    fn not_yet_taken(&self, node: NodeId) -> Option<OwnAction<'a>> {
        let is_pruned = self.timeline.trace().events.first_kept_index() as u64 > self.timed.when.events;
        if is_pruned {
            return None;
        }
        let is_paused = self.timeline.frame().nodes[node.index()].health == Health::Paused;
        let waiting = Followed { requester: Some(node), ..OwnAction::under_way(self.progress(None, true)) };
        self.interruption(node, None).or(is_paused.then_some(waiting))
    }

    /// Whether all these messages are overdue at a cut, where a reliable link keeps them until it heals.
    fn are_stalled(&self, messages: &[u64]) -> bool {
        let timeline = self.timeline;
        messages.iter().filter_map(|number| timeline.trace().message(*number)).all(|it| {
            timeline.frame().cuts.iter().any(|cut| cut.blocks(it.name.from, it.name.to))
                && is_overdue(timeline, it.sent, timeline.current_instant())
        })
    }

    fn title(&self, node: NodeId) -> &str {
        &self.timeline.current_branch().titles[node.index()]
    }

    /// `seems_held_up` is a guess from the status, which counts only where a copy of the world doesn't tell.
    fn progress(&self, subject: Option<Subject>, seems_held_up: bool) -> String {
        let request = &self.name;
        match subject.map_or(Prospect::Unclear, self.prospect_of) {
            // The copy got no ongoing work, which can be all that the request lacks.
            Prospect::StaysOpen if !self.service.state.is_outage() => {
                t!("Your request “{request}” hasn't finished yet.", request)
            }
            Prospect::StaysOpen => match subject {
                // The servers might well have carried it out.
                Some(Subject::Operation { client, .. }) => t!(
                    "{client} hasn't been told the result of your request “{request}”, and won't be soon.",
                    client = self.title(client),
                    request
                ),
                _ => t!("Your request “{request}” is unlikely to finish as things stand.", request),
            },
            Prospect::IsGivenUp => t!("Your request “{request}” will probably be given up.", request),
            Prospect::Unclear if seems_held_up => t!("Your request “{request}” is held up.", request),
            Prospect::Unclear | Prospect::Finishes => t!("Your request “{request}” is under way.", request),
        }
    }

    fn verdict(&self, fate: Fate, outcome: Option<&'a StoryRecord>, ended_by: u64) -> OwnAction<'a> {
        let request = &self.name;
        let headline = match fate {
            Fate::Succeeded => t!("Your request “{request}” succeeded.", request),
            Fate::Failed => t!("Your request “{request}” failed.", request),
            Fate::Told => t!("Your request “{request}”:", request),
            Fate::UnderWay | Fate::Unknown => {
                t!("The outcome of your request “{request}” is unknown.", request)
            }
        };
        OwnAction::new(fate, headline, outcome, ended_by)
    }

    /// Reports a crash of the `requester` before event `end`, for as long as the reader does nothing but crash other
    /// nodes. The others might still carry the request out.
    fn interruption(&self, requester: NodeId, end: Option<u64>) -> Option<OwnAction<'a>> {
        let mut later = self.timeline.applied_inputs()[self.place..].iter();
        let crash = later
            .find(|it| matches!(it.input, Input::Crash(node) | Input::Wipe(node) if node == requester))?;
        let is_current = later.all(|timed| is_work(timed) || matches!(timed.input, Input::Crash(_)));
        let ended_by = if is_current { u64::MAX } else { crash.when.events };
        let headline = t!(
            "{node} crashed before it learned the outcome of your request “{request}”.",
            node = self.title(requester),
            request = self.name
        );
        end.is_none_or(|end| crash.when.events < end)
            .then(|| OwnAction::new(Fate::Unknown, headline, None, ended_by))
    }

    fn end_of_course(&self, course: &Course<'a>) -> Option<OwnAction<'a>> {
        let ended_by = course.ended_by?;
        if course.is_superseded {
            let headline = t!("Your request “{request}” was superseded by a later one.", request = self.name);
            return Some(OwnAction::new(Fate::Unknown, headline, None, ended_by));
        }
        let fate = if course.outcome.is_some() { Fate::Told } else { Fate::Unknown };
        Some(self.verdict(fate, course.outcome, ended_by))
    }

    /// Returns a number of events beyond every input that came while one of the request's messages was in flight. A
    /// lost message has no event or line that would mark its end.
    fn outlasted_inputs(&self, trail: &Trail<'a>) -> u64 {
        let end = trail.sent(self.timeline).map(|message| message.ends).max();
        let inputs = self.timeline.applied_inputs()[self.place..].iter();
        inputs.take_while(|it| Some(it.when.at) <= end).last().map_or(0, |it| it.when.events + 1)
    }

    fn has_reached_all(&self, trail: &Trail<'a>) -> bool {
        let mut nodes = (0..self.timeline.world().node_names().len()).map(NodeId::from);
        nodes.all(|node| trail.lines.iter().any(|told| told.node == Some(node)))
    }

    /// Tells how far the request's messages have got, once they can get no further.
    fn end_of_trail(&self, trail: &Trail<'a>) -> Option<OwnAction<'a>> {
        let lines = &trail.lines;
        let outcome = *lines.iter().rfind(|told| told.line.milestone.is_some()).or(lines.last())?;
        if self.has_reached_all(trail) {
            let headline = t!("Your request “{request}” has reached every node.", request = self.name);
            return Some(OwnAction::told(headline, outcome));
        }
        let missed = trail.missed_nodes(self.timeline);
        if !missed.is_empty() {
            let titles: Vec<String> = missed.iter().map(|node| self.title(node).to_owned()).collect();
            let headline = tn!(
                titles.len() as u64,
                "Your request “{request}” was made, but its message to {nodes} was lost.",
                "Your request “{request}” was made, but its messages to {nodes} were lost.",
                request = self.name,
                nodes = names_in_words(&titles)
            );
            return Some(OwnAction::told(headline, outcome));
        }
        Some(self.verdict(Fate::Told, Some(outcome), outcome.when.events))
    }
}

/// Iterates over the operations that began in event `first` or soon afterwards.
fn operations_from(timeline: &Timeline, first: u64) -> impl Iterator<Item = &Operation> {
    let all = timeline.world().client_operations();
    all.iter_from(all.first_index_where(|it| it.began_in() >= first)).take(RECORDS_SEARCHED)
}

/// Iterates over the operations that began before event `first`, latest first.
fn operations_before(timeline: &Timeline, first: u64) -> impl Iterator<Item = &Operation> {
    let all = timeline.world().client_operations();
    let end = all.first_index_where(|it| it.began_in() >= first);
    (end.saturating_sub(RECORDS_SEARCHED)..end).rev().filter_map(|index| all.get(index))
}

/// Whether `client` has been waiting for one operation after another ever since event `first`.
fn is_busy_at(timeline: &Timeline, client: NodeId, first: u64) -> bool {
    let Some(mut current) = operations_before(timeline, first).find(|it| it.client == client) else {
        return false;
    };
    while let Some(next) = successor(timeline, current) {
        current = next;
    }
    current.ended.is_none() && !has_crashed_since(timeline, current, first)
}

/// Whether the client of `operation` crashed before event `first`, which leaves the operation pending for good.
fn has_crashed_since(timeline: &Timeline, operation: &Operation, first: u64) -> bool {
    let inputs = timeline.applied_inputs().iter().rev();
    inputs.take_while(|timed| timed.when.events >= operation.began_in()).any(|timed| {
        timed.when.events < first
            && matches!(timed.input, Input::Crash(node) | Input::Wipe(node) if node == operation.client)
    })
}

/// Returns the operation that the same client took from its queue when `operation` ended.
fn successor<'a>(timeline: &'a Timeline, operation: &Operation) -> Option<&'a Operation> {
    let event = operation.ended_in();
    if operation.ended.is_none() || event == operation.began_in() {
        return None;
    }
    let mut next = operations_from(timeline, event).take_while(|it| it.began_in() == event);
    next.find(|it| it.client == operation.client)
}

/// Returns the latest operation that `client` has begun for the command that it took in event `first`.
fn operation_of<'a>(
    timeline: &'a Timeline,
    client: NodeId,
    command: &CommandCall,
    first: u64,
) -> Option<&'a Operation> {
    let is_as_asked = |it: &Operation| {
        command.arg("key").is_none_or(|key| key == it.key)
            && command.arg("value").is_none_or(|value| it.value.as_deref() == Some(value))
    };
    let dequeued = || {
        let earlier = operations_before(timeline, first).find(|it| it.client == client)?;
        let queue = std::iter::successors(successor(timeline, earlier), |it| successor(timeline, it));
        queue.take(RECORDS_SEARCHED).find(|it| is_as_asked(it))
    };
    let mut immediate = operations_from(timeline, first).take_while(|it| it.began_in() == first);
    let mut current = immediate.find(|it| it.client == client).or_else(dequeued)?;
    // A transaction is several operations in a row, and the story has a milestone only for its end.
    while Fate::of(current) == Fate::Succeeded
        && last_word(timeline, current).is_none_or(|told| told.line.milestone.is_none())
        && let Some(next) = successor(timeline, current)
    {
        current = next;
    }
    Some(current)
}

/// Returns the line about the end of an operation. The same event can go on to the client's next one.
fn last_word<'a>(timeline: &'a Timeline, operation: &Operation) -> Option<&'a StoryRecord> {
    let lines = lines_of_events(timeline, operation.ended_in(), operation.ended_in());
    lines.iter().rfind(|told| told.line.milestone.is_some()).or(lines.first()).copied()
}

/// Whether something that began at the time `since` (µs) had taken unusually long by the instant `when`.
fn is_overdue(timeline: &Timeline, since: Micros, when: When) -> bool {
    since + USUAL_DELAYS * timeline.world().network_config().delay_max < when.at
}

/// Returns the first operation to end among those that were overdue at the `repair`.
fn overdue_operation(timeline: &Timeline, repair: When) -> Option<OwnAction<'_>> {
    let overdue =
        operations_before(timeline, repair.events + 1).filter(|it| is_overdue(timeline, it.invoked, repair));
    let ended = overdue.filter(|it| it.ended_in() > repair.events).min_by_key(|it| it.ended_in())?;
    let fate = Fate::of(ended);
    let client = &timeline.current_branch().titles[ended.client.index()];
    let headline = match fate {
        Fate::Succeeded => t!("{client}'s request from before your repair succeeded.", client),
        Fate::Failed => t!("{client}'s request from before your repair failed.", client),
        _ => t!("{client} gave up a request from before your repair.", client),
    };
    Some(OwnAction::new(fate, headline, last_word(timeline, ended), ended.ended_in()))
}

/// Follows the node that had the last milestone before the `first` repair, such as a bank that was blocked.
fn blocked_node(timeline: &Timeline, first: When, latest: When) -> Option<OwnAction<'_>> {
    let trace = timeline.trace();
    let end = trace.story.first_index_where(|told| told.when.at >= first.at);
    let earlier = || trace.story_lines(end.saturating_sub(RECORDS_SEARCHED)..end).map(|(_, told)| told);
    let symptom =
        earlier().rev().take_while(|told| told.event.is_some()).find(|told| told.line.milestone.is_some())?;
    let has_clients = !timeline.world().client_operations().is_empty();
    let has_item = has_clients && items(symptom).next().is_some();
    let is_reply =
        operations_before(timeline, first.events + 1).any(|it| Some(it.ended_in()) == symptom.event);
    // Among many requests, only an item tells the one that was blocked from the others.
    if is_reply || has_clients && !has_item {
        return None;
    }

    // A repair deserves no credit for work that was going well, or was already done.
    let endings = timeline.world().endings();
    let beginning = earlier().find(|told| share_an_item(symptom, told)).unwrap_or(symptom);
    if !is_overdue(timeline, beginning.when.at, first) || is_conclusion(endings, &symptom.line) {
        return None;
    }

    let mut lines = lines_of_events(timeline, latest.events + 1, latest.events + EVENTS_MAX);
    lines.retain(|told| {
        let is_sequel =
            if has_item { share_an_item(symptom, told) } else { is_conclusion(endings, &told.line) };
        told.node == symptom.node && told.line.id != symptom.line.id && is_sequel
    });
    let outcome = if has_item { lines.last() } else { lines.first() };
    Some(OwnAction::told(t!("After your repair:").to_owned(), outcome.copied()?))
}
