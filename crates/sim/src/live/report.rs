//! Turns an observation into a status. The lab supplies the words that it has, and general ones fill the gaps.

use super::faults::{Titles, describe_faults, describe_partition, nodes_with, sentence_about, sentences};
use super::forecast::Purpose;
use super::hidden_outage::HiddenOutage;
use super::observe::{is_trouble_ahead, observe};
use super::remedy::Advice;
use super::{
    Description, Fault, Observation, Reach, ServiceState, Status, System, default_delay_max, reliance, remedy,
};
use crate::{Health, NodeId, NodeSet, Site};
use netsplit_text::{t, tn};

/// From this share of lost messages on, in hundredths of a per cent, no other reason matters.
const OVERWHELMING_LOSS: i64 = 9_900;
/// A site's name is worth a status that is longer than [`Status::WORDS_MAX`].
const WORDS_WITH_SITE_MAX: usize = 22;

/// What copies of a world have shown. Finding that out is slow, and putting it into words is quick.
#[derive(Default)]
pub struct Outlook {
    purpose: Purpose,
    observation: Option<Observation>,
    advice: Option<Advice>,
    hidden_outage: Option<HiddenOutage>,
    /// Whether all is well for now, but the status would have to take that back.
    is_trouble_ahead: bool,
}

impl Outlook {
    /// Returns an outlook that never gives a remedy, and whose forecasts can therefore be shorter.
    pub fn without_remedy() -> Self {
        Outlook { purpose: Purpose::State, ..Outlook::default() }
    }

    /// Returns what the copies' users experienced, if any copy ran.
    pub fn observation(&self) -> Option<&Observation> {
        self.observation.as_ref()
    }

    /// Returns how far the copies could run, if any did.
    pub fn reach(&self) -> Option<Reach> {
        Some(self.observation.as_ref()?.reach)
    }
}

/// See [`Sim::status_from`](crate::Sim::status_from).
pub(crate) fn status(world: &dyn System, outlook: &mut Outlook, wants_remedy: bool) -> Status {
    let observation = outlook.observation.get_or_insert_with(|| {
        let observation = observe(world, outlook.purpose);
        outlook.hidden_outage = HiddenOutage::find(world, &observation);
        outlook.is_trouble_ahead = observation.state.is_green() && is_trouble_ahead(world);
        observation
    });
    if outlook.is_trouble_ahead {
        let detail = t!("The latest change hasn't had its full effect yet.");
        let sides = world.describe(observation).sides;
        return Status { sides, ..Status::new(ServiceState::Recovering, t!("Recovering."), detail) };
    }
    let wants_remedy = wants_remedy && outlook.purpose == Purpose::Remedy;
    if wants_remedy && outlook.advice.is_none() && observation.state.is_outage() {
        match outlook.advice.insert(remedy::find(world, observation)) {
            Advice::Remedy { remedy, culprits } => {
                observation.culprits.clone_from(culprits);
                // If every user is down, one is enough for the remedy, but all of them are the reason.
                if !remedy.undone.is_empty() && observation.has_users() {
                    observation.causes.clone_from(&remedy.undone);
                }
            }
            Advice::NoneFound => observation.culprits.clear(),
            Advice::Withheld => {}
        }
    }
    if let Some(hidden) = &outlook.hidden_outage {
        observation.culprits.clear();
        if let Some(Advice::Remedy { remedy, .. }) = &outlook.advice {
            observation.culprits.clone_from(&remedy.undone);
            observation.culprits.retain(|fault| fault.node().is_none_or(|node| !hidden.users.contains(node)));
        }
    }
    put_into_words(world, observation, outlook.advice.as_ref(), outlook.hidden_outage.as_ref())
}

fn put_into_words(
    world: &dyn System,
    observation: &Observation,
    advice: Option<&Advice>,
    hidden_outage: Option<&HiddenOutage>,
) -> Status {
    let all_titles = world.node_titles();
    let titles = Titles { of_node: &|node: NodeId| all_titles[node.index()].clone(), sites: world.sites() };
    let mut words = match hidden_outage {
        Some(hidden) => hidden.correct(world.describe(observation)),
        None => own_words(world, observation, titles),
    };
    // A lab's reason tells what lost or slow messages lead to, but not that they are lost or slow.
    let needs_cause = words.reason.is_empty() || observation.culprits.iter().any(|it| it.is_poor_network());
    let cause = general_cause(world, observation, advice, titles);
    let has_own_headline = !words.headline.is_empty();
    if !has_own_headline {
        general_headline(world, observation).clone_into(&mut words.headline);
    }
    let is_bare = words.reason.is_empty() || words.reason == cause;
    let explained =
        is_bare.then(|| with_reliance(world, observation, &words.headline, &cause, titles)).flatten();
    let is_telling = adds_site(&cause, &words, titles) && !blames_only_some_crashes(world, observation);
    let cause = if needs_cause || is_telling { cause } else { String::new() };
    let mut detail = explained.unwrap_or_else(|| sentences(&[&cause, &words.reason]));
    if detail.is_empty() && !has_own_headline {
        detail = general_effect(observation, titles);
    }
    if detail.is_empty() && matches!(advice, Some(Advice::NoneFound)) && !observation.unmet.is_empty() {
        t!("No repair was found.").clone_into(&mut detail);
    }
    let (instruction, remedy) = match advice {
        Some(Advice::Remedy { remedy, .. }) => {
            (remedy.text(&world.faults().in_force, titles), remedy.inputs(world))
        }
        _ => (String::new(), Vec::new()),
    };
    Status {
        state: observation.state,
        headline: words.headline,
        detail,
        evidence: words.evidence,
        unserved: observation.unserved(),
        lacks_users: !observation.has_users(),
        remedy,
        instruction,
        margin: words.margin,
        sides: words.sides,
    }
}

fn word_count(all: &[&str]) -> usize {
    sentences(all).split(' ').count()
}

/// Returns the cause of an outage and, if there is room, why it matters.
fn with_reliance(
    world: &dyn System,
    observation: &Observation,
    headline: &str,
    cause: &str,
    titles: Titles,
) -> Option<String> {
    let reliance::Loss { cause, reliance } = reliance::loss(world, observation, cause, titles)?;
    [sentences(&[&cause, reliance]), cause]
        .into_iter()
        .find(|it| word_count(&[headline, it]) <= Status::WORDS_MAX)
}

/// If the lab says just what it would say without the crashes and partitions, adds that they do no harm. Otherwise
/// the reader couldn't tell whether the status has noticed them.
fn acknowledge_faults(world: &dyn System, observation: &Observation, words: &mut Description) {
    let faults = &observation.causes;
    let crashes = faults.iter().filter(|fault| matches!(fault, Fault::Crash(_))).count();
    let is_partitioned = faults.contains(&Fault::Partition);
    let has_others = faults.len() > crashes + usize::from(is_partitioned);
    if faults.is_empty() || has_others || words.margin.is_some() {
        return;
    }
    let mut repaired = world.copy();
    for input in faults.iter().flat_map(|fault| remedy::undo(world, *fault)) {
        // An input that fails leaves a fault in force, which the comparison then overlooks.
        let _ = repaired.apply_input(&input, None);
    }
    let usual = repaired.describe(&Observation { causes: Vec::new(), ..observation.clone() });
    if usual.headline != words.headline || usual.reason != words.reason && !words.reason.is_empty() {
        return;
    }
    let own = if words.headline.is_empty() { general_headline(world, observation) } else { &words.headline };
    let verdict = own.trim_end_matches('.');
    let headline = match (crashes, is_partitioned) {
        (0, _) => t!("{verdict} despite the partition.", verdict),
        (_, true) => t!("{verdict} despite the faults.", verdict),
        _ => tn!(crashes as u64, "{verdict} despite the crash.", "{verdict} despite the crashes.", verdict),
    };
    // After a comma, the addition would seem to belong to the last clause.
    if !verdict.contains(',') && word_count(&[&headline, &words.reason]) <= Status::WORDS_MAX {
        words.headline = headline;
    }
}

/// Whether `cause` names a site that the lab's words leave out, and there is room for both. Labs only count nodes.
fn adds_site(cause: &str, words: &Description, titles: Titles) -> bool {
    let names_site = |text: &str| Site::given(titles.sites).iter().any(|site| text.contains(&site.title));
    let length = || word_count(&[&words.headline, cause, &words.reason]);
    names_site(cause) && !names_site(&words.reason) && length() <= WORDS_WITH_SITE_MAX
}

/// A remedy restarts as few nodes as it can. Beside a count of all that are down, those few would seem to be enough to
/// cause the outage.
fn blames_only_some_crashes(world: &dyn System, observation: &Observation) -> bool {
    let blamed = nodes_with(&observation.culprits, Fault::Crash).len();
    blamed > 0 && blamed < nodes_with(&world.faults().in_force, Fault::Crash).len()
}

/// Returns the lab's words, as far as they apply.
fn own_words(world: &dyn System, observation: &Observation, titles: Titles) -> Description {
    let mut words = world.describe(observation);
    // Many labs judge a side by the links that it has, however slow or lossy they are.
    if observation.state == ServiceState::Blocked && observation.is_network_to_blame() {
        words.sides.retain(|side| !side.is_working);
    }
    let is_overwhelming = |fault: &Fault| matches!(fault, Fault::Loss(share) if *share >= OVERWHELMING_LOSS);
    // A lab's reason is about its servers, which don't explain why there are no requests.
    let lacks_requests = observation.state == ServiceState::Blocked
        && !observation.has_users()
        && words.headline.is_empty()
        && !observation.culprits.is_empty();
    if observation.state == ServiceState::Unknown && observation.looked_ahead.is_some() {
        Description { sides: words.sides, ..Description::default() }
    } else if observation.state == ServiceState::Working && is_slowed(world, observation) {
        let mut delays = world.faults().noticeable();
        delays.retain(|fault| matches!(fault, Fault::SlowLinks(_) | Fault::Delays(_)));
        let reason = describe_faults(&delays, titles);
        Description { sides: words.sides, ..Description::new(t!("Working, but slowly."), reason) }
    } else if lacks_requests || observation.culprits.iter().any(is_overwhelming) {
        Description { reason: String::new(), ..words }
    } else {
        if observation.state == ServiceState::Working {
            acknowledge_faults(world, observation, &mut words);
        }
        words
    }
}

/// Names the one cause of an outage. The text is empty if it isn't known.
fn general_cause(
    world: &dyn System,
    observation: &Observation,
    advice: Option<&Advice>,
    titles: Titles,
) -> String {
    let faults = world.faults();
    if matches!(advice, Some(Advice::NoneFound)) && !faults.wiped.is_empty() {
        return sentence_about(&faults.wiped, titles, |count, nodes| {
            tn!(count, "{nodes} has lost its disk.", "{nodes} have lost their disks.", nodes)
        });
    }
    if observation.culprits == [Fault::Partition] {
        return describe_partition(&faults.cuts, world.node_names().len(), titles);
    }
    describe_faults(&observation.culprits, titles)
}

/// Whether users wait for longer than the default delays can explain.
fn is_slowed(world: &dyn System, observation: &Observation) -> bool {
    let faults = world.faults();
    let timing = world.timing();
    let usual_wait = timing.work + timing.hops * default_delay_max();
    let is_wait_long = observation.longest_wait >= usual_wait.max(faults.slowest_delay / 2);
    faults.is_slow() && timing.hops > 0 && is_wait_long
}

fn general_headline(world: &dyn System, observation: &Observation) -> &'static str {
    let has_stall = observation.causes.iter().any(|fault| matches!(fault, Fault::Stall(_)));
    match observation.state {
        ServiceState::Working => t!("Available."),
        ServiceState::Recovering => t!("Recovering."),
        ServiceState::Partial if observation.is_only_slow => t!("Falling behind."),
        ServiceState::Partial => t!("Partly available."),
        ServiceState::Blocked if world.frame().nodes.iter().all(|node| node.health != Health::Up) => {
            t!("Unavailable.")
        }
        // A lab might not count a node with a stalled disk as a user, but it keeps running until it has to write.
        ServiceState::Blocked if !observation.has_users() && has_stall => {
            t!("No requests from healthy nodes.")
        }
        // The servers might be in perfect health.
        ServiceState::Blocked if !observation.has_users() => t!("No requests."),
        ServiceState::Blocked => t!("Unavailable."),
        ServiceState::Finished => t!("Finished."),
        ServiceState::Unknown | ServiceState::Violated => t!("Too early to tell."),
    }
}

/// Says what the users notice, unless the headline does.
fn general_effect(observation: &Observation, titles: Titles) -> String {
    match observation.state {
        ServiceState::Blocked => observation
            .looked_ahead
            .map_or_else(String::new, |_| t!("Requests fail or wait for a very long time.").to_owned()),
        ServiceState::Partial if observation.is_only_slow => {
            t!("Requests succeed, but only after a long wait.").to_owned()
        }
        ServiceState::Partial if observation.unmet.is_empty() => {
            sentence_about(&observation.poorly_served, titles, |_, nodes| {
                t!("Service is slow or unreliable for {nodes}.", nodes)
            })
        }
        ServiceState::Partial => missing_service(observation, titles),
        ServiceState::Recovering if observation.delayed.is_empty() => {
            t!("The system will get back to normal without help.").to_owned()
        }
        // The forecast knows whose next request would be late, but not who is waiting now.
        ServiceState::Recovering => t!("Requests can take longer than usual.").to_owned(),
        ServiceState::Unknown => t!("Watch the stage to see what still works.").to_owned(),
        ServiceState::Working | ServiceState::Finished | ServiceState::Violated => String::new(),
    }
}

/// Names the users that get nothing, or else those that get less than they need.
fn missing_service(observation: &Observation, titles: Titles) -> String {
    let served = observation.served();
    let unserved = observation.unserved();
    let left_out: NodeSet = unserved.iter().filter(|node| !served.contains(*node)).collect();
    if left_out.is_empty() {
        return sentence_about(&unserved, titles, |count, nodes| {
            tn!(
                count,
                "{nodes} gets only part of the service.",
                "{nodes} get only part of the service.",
                nodes
            )
        });
    }
    sentence_about(&left_out, titles, |count, nodes| {
        tn!(count, "{nodes} gets no service.", "{nodes} get no service.", nodes)
    })
}
