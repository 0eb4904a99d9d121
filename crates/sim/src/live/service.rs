//! What a lab tells the status: who wants what, how to ask for it, and the words for what is observed.
//!
//! A lab never predicts. [`super::observe`] tries these requests on copies of the world, which is right under any
//! fault, including those that the lab's author didn't think of.

use super::{LiveContext, Margin, Observation, SideNote};
use crate::{Input, Micros, NodeId, Outcome, ProtocolView};

/// The usual value of [`Service::events_max`].
pub const FORECAST_EVENTS: u64 = 20_000;

/// The service that a lab's system gives. Start from [`Service::new`] and replace what differs.
pub struct Service<P: ProtocolView> {
    /// Returns what the running nodes want from the system.
    pub needs: fn(&LiveContext<P>) -> Vec<Need>,
    /// Asks for a need to be met. This is called again whenever an attempt has failed or takes long.
    pub request: fn(&LiveContext<P>, Need) -> Request,
    /// Says how an attempt has gone so far. It isn't called after every event, so `Served` has to last.
    pub progress: fn(&LiveContext<P>, &Attempt) -> Progress,
    /// Whether a node that waits for one [part](Need::part) can't ask for another. Each part then gets its own copy
    /// of the world.
    pub are_parts_exclusive: bool,
    /// Whether the copies get the lab's [ongoing work](super::Live::ongoing_work), because its timing decides what
    /// happens.
    pub forecasts_work: fn(&LiveContext<P>) -> bool,
    pub timing: fn(&LiveContext<P>) -> Timing,
    /// Returns the most events that one copy of the world runs. The page makes forecasts between two frames, so a lab
    /// with costly events allows fewer than [`FORECAST_EVENTS`].
    pub events_max: fn(&LiveContext<P>) -> u64,
    pub condition: fn(&LiveContext<P>) -> Condition,
    /// Returns what else to try if undoing the faults doesn't help, in order of preference.
    pub repairs: fn(&LiveContext<P>) -> Vec<Repair>,
    /// Returns the nodes that a remedy should rather restart than others, such as those with the newest data.
    pub restart_first: fn(&LiveContext<P>) -> Vec<NodeId>,
    /// Says in at most eight words why users rely on the nodes of a kind, if they do. When the lab gives no reason for
    /// an outage, the status names such a node that is down or out of reach, and adds this sentence.
    pub reliance: fn(P::Kind, &P::Config) -> Option<&'static str>,
    /// Puts an observation into words. Whatever is left empty gets a general sentence.
    pub describe: fn(&LiveContext<P>, &Observation) -> Description,

    // Only *What can it survive?* asks the questions below.
    /// Whether nothing but an input can change the `condition` from now on, so that a forecast needn't wait for that.
    pub is_condition_fixed: fn(&LiveContext<P>) -> bool,
    /// Whether one node of this kind stands for a whole replicated service, which no single crash takes down.
    pub is_replicated: fn(P::Kind) -> bool,
    /// The node without which no client gets anywhere, such as a load balancer. In a partition, clients stay with it.
    pub gateway: Option<NodeId>,
    /// Whether no user waits for a need to be met, as when it is for replication in the background.
    pub is_background: fn(Need) -> bool,
    /// Says how much of the service fails, in the lab's own unit, such as keys. A lab needs this if its needs differ in
    /// weight, or if only some of the requests for one need fail.
    pub shortfall: fn(&LiveContext<P>, &Observation) -> u64,
    /// Describes data that a fault has made the protocol discard, although no property forbids that.
    pub discarded: fn(&LiveContext<P>) -> Option<String>,
    /// Says in one sentence which cluster of the lab's product the settings describe, in that product's words.
    pub cluster: fn(&LiveContext<P>) -> String,
    /// Says how the settings put data at risk. If this is empty, the table quotes the settings' labels instead.
    pub risks: fn(&LiveContext<P>) -> String,
}

impl<P: ProtocolView> Service<P> {
    /// Creates a service whose clients record their requests as [operations](crate::Operation).
    pub const fn new(
        needs: fn(&LiveContext<P>) -> Vec<Need>,
        request: fn(&LiveContext<P>, Need) -> Request,
        timing: fn(&LiveContext<P>) -> Timing,
    ) -> Self {
        Service {
            needs,
            request,
            progress: |world, attempt| Progress::of(world.outcomes_in(attempt, None)),
            are_parts_exclusive: false,
            forecasts_work: |_| false,
            timing,
            events_max: |_| FORECAST_EVENTS,
            condition: |_| Condition::Normal,
            repairs: |_| Vec::new(),
            restart_first: |_| Vec::new(),
            reliance: |_, _| None,
            describe: |_, _| Description::default(),
            is_condition_fixed: |_| false,
            is_replicated: |_| false,
            gateway: None,
            is_background: |_| false,
            shortfall: |_, _| 0,
            discarded: |_| None,
            cluster: |_| String::new(),
            risks: |_| String::new(),
        }
    }
}

/// Something that one node wants: a reply, a turn, a chosen value or another node's update.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Need {
    pub user: NodeId,
    /// The lab's own number for one of several things that can fail separately, such as reads and writes.
    pub part: u32,
}

impl Need {
    /// Returns the only need of a user.
    pub fn of(user: NodeId) -> Self {
        Need { user, part: 0 }
    }
}

#[derive(Clone, Debug, Default)]
pub struct Request {
    /// There are none if the system meets the need unasked, or is already working on it.
    pub inputs: Vec<Input>,
    /// A number for [`Service::progress`] to compare with, such as how many blocks the user has now.
    pub mark: u64,
}

impl From<Input> for Request {
    fn from(input: Input) -> Self {
        Request { inputs: vec![input], mark: 0 }
    }
}

/// One try at meeting a need.
#[derive(Clone, Copy, Debug)]
pub struct Attempt {
    pub need: Need,
    /// When the attempt began, in µs.
    pub since: Micros,
    /// The number of the first operation that began during the attempt.
    pub first_operation: usize,
    /// See [`Request::mark`].
    pub mark: u64,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Progress {
    Waiting,
    Served,
    /// The user was refused, or has given up.
    Failed,
}

impl Progress {
    pub fn served_if(is_served: bool) -> Self {
        if is_served { Progress::Served } else { Progress::Waiting }
    }

    /// Goes by the first of the outcomes.
    pub fn of<'a>(mut outcomes: impl Iterator<Item = &'a Outcome>) -> Self {
        match outcomes.next() {
            None => Progress::Waiting,
            Some(Outcome::Ok(_)) => Progress::Served,
            Some(Outcome::Fail(_) | Outcome::Unknown) => Progress::Failed,
        }
    }
}

/// How long things take, which decides what counts as late and how far to look ahead.
///
/// If users wait for their turn, so that no time is usual, set `hops` and `work` to 0. Only the [`Condition`] can then
/// make the system `Recovering`.
#[derive(Clone, Copy, Debug)]
pub struct Timing {
    /// The most message delays that a request takes while nothing is wrong.
    pub hops: u64,
    /// The most time that it takes apart from those, in µs: computing, queueing, and waiting for a periodic timer.
    pub work: Micros,
    /// The longest timeout that has to expire before a fault has its full effect or is overcome, in µs.
    pub timeout: Micros,
}

/// What the nodes' own state shows, and no request would.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Condition {
    Normal,
    /// Something is wrong, such as having no leader or too few replicas. If that passes by itself, the system is
    /// recovering. Otherwise its service is partial.
    Impaired,
    /// Whether later requests succeed depends on which ones come first, so no forecast holds. As long as any user is
    /// served, the state is `Unknown`, and the lab says what might happen.
    Unpredictable,
    /// The protocol has done its one job.
    Finished,
}

/// A change that might get a system going again. It is tried on a copy of the world before it is offered.
#[derive(Clone, Debug, PartialEq)]
pub struct Repair {
    /// An instruction, such as `Turn on load shedding.`
    pub text: String,
    pub inputs: Vec<Input>,
}

/// The words for an [`Observation`]. See [`super::Status`] for the fields.
#[derive(Clone, Debug, Default)]
pub struct Description {
    pub headline: String,
    /// The one cause that matters, in a short sentence. Give only a reason that you have checked in the world, and name
    /// a fault only if it is among the [culprits](Observation::culprits).
    pub reason: String,
    pub evidence: String,
    pub margin: Option<Margin>,
    pub sides: Vec<SideNote>,
}

impl Description {
    pub fn new(headline: impl Into<String>, reason: impl Into<String>) -> Self {
        Description { headline: headline.into(), reason: reason.into(), ..Description::default() }
    }
}
