//! The sentences above and below the table.

use super::{NAMES_MAX, complete_groups, verdict};
use crate::outcome::Harm;
use crate::{Failure, Finding, Kind, Outcome, Survey};
use netsplit_sim::{Param, Site, System, names_in_words, sentences};
use netsplit_text::{t, tn, tr};

/// Names a product's cluster, and sums up what it survives. A lab without a table gives its reason.
pub fn summary(survey: &Survey) -> String {
    let Some(baseline) = &survey.baseline else { return tr(survey.lab.about.no_table).to_owned() };
    let cluster = survey.product.and(survey.service()).map_or_default(System::cluster);
    sentences(&[&cluster, &resilience(survey, baseline)])
}

/// Says how many crashes the cluster survives, and names the nodes and sites whose loss alone it doesn't.
fn resilience(survey: &Survey, baseline: &Outcome) -> String {
    let flaw = match baseline.harm {
        Harm::Unknown => {
            return t!("Even without a failure, Netsplit can't tell whether the service works.").to_owned();
        }
        Harm::None if !baseline.is_data_lost() => String::new(),
        _ => {
            let verdict = verdict::verdict(baseline, &Failure::none(survey.cluster()), &[]);
            t!("Even without a failure, it {verdict}.", verdict)
        }
    };
    if baseline.harm == Harm::Stopped {
        return flaw;
    }
    let margin =
        if fails_requests(baseline) { baseline.status().to_owned() } else { margin(survey, baseline) };
    let weak_points = weak_points(survey, baseline);
    sentences(&[
        &flaw,
        &margin,
        &weak_points,
        &leaders_site(survey),
        &services(survey),
        &services_without_site(survey),
        &risk(survey, baseline),
    ])
}

/// A cluster that fails requests anyway can't be said to survive anything.
fn fails_requests(baseline: &Outcome) -> bool {
    baseline.harm > Harm::Unknown
}

/// Explains why one of several equal sites matters more than the others.
fn leaders_site(survey: &Survey) -> String {
    let Some((leader, role)) = survey.constant_leader() else { return String::new() };
    let describe = |site: &Site| {
        t!("In all runs, the {role} is in {site} when the failure strikes.", role, site = &site.title)
    };
    survey.cluster().site_of(leader).map_or_default(describe)
}

fn services(survey: &Survey) -> String {
    let names = survey.cluster().titles(&survey.cluster().services.clone().into());
    if names.is_empty() {
        return String::new();
    }
    tn!(
        names.len() as u64,
        "{names} stands for a replicated service, which no single crash takes down.",
        "{names} each stand for a replicated service, which no single crash takes down.",
        names = names_in_words(&names)
    )
}

/// No run loses such a service with a site, although its real replicas are somewhere.
fn services_without_site(survey: &Survey) -> String {
    let names = titles_of_services_without_site(survey);
    if names.is_empty() || survey.cluster().sites.is_empty() {
        return String::new();
    }
    t!(
        "The table assumes that the loss of a site never stops {names}. That takes replicas in at least three sites.",
        names = names_in_words(&names)
    )
}

fn titles_of_services_without_site(survey: &Survey) -> Vec<String> {
    let cluster = survey.cluster();
    cluster.titles(&cluster.services.iter().copied().filter(|it| cluster.site_of(*it).is_none()).collect())
}

/// The runs can miss a loss that needs bad timing or a series of failures, so the lab is asked too.
fn risk(survey: &Survey, baseline: &Outcome) -> String {
    let was_seen = survey.findings().iter().any(|finding| finding.outcome.is_data_lost());
    let is_news = was_seen && !baseline.is_data_lost();
    let warning = t!("With these settings, acknowledged data can be lost.");
    let describe = |(param, value): &(&Param, i64)| {
        t!("“{setting}” is set to {value}", setting = tr(param.label), value = param.format_with_unit(*value))
    };
    let causes: Vec<String> = survey.settings_against_durability().iter().map(describe).collect();
    let risks = survey.service().map_or_default(System::risks);
    match (causes.is_empty(), is_news) {
        // Data that was never acknowledged can be at risk too.
        (true, _) if !risks.is_empty() => risks,
        (false, _) if !risks.is_empty() => sentences(&[warning, &risks]),
        (false, _) => {
            sentences(&[warning, &t!("One reason is that {settings}.", settings = causes.join("; "))])
        }
        (true, true) => warning.to_owned(),
        (true, false) => String::new(),
    }
}

/// What a failure adds to the flaws that the system has anyway.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
enum Effect {
    None,
    Degrades,
    LosesData,
    /// The runs don't show that the service comes back.
    Doubtful,
    Impairs,
    Stops,
}

fn effect(Finding { outcome, .. }: &Finding, baseline: &Outcome) -> Effect {
    let harm = outcome.harm;
    if harm > baseline.harm.max(Harm::Degraded) {
        match harm {
            Harm::Stopped => Effect::Stops,
            Harm::OneSide(_) | Harm::Partial => Effect::Impairs,
            _ => Effect::Doubtful,
        }
    } else if outcome.is_data_lost() && !baseline.is_data_lost() {
        Effect::LosesData
    } else if harm > baseline.harm {
        Effect::Degrades
    } else {
        Effect::None
    }
}

fn margin(survey: &Survey, baseline: &Outcome) -> String {
    let mut count = 0;
    let mut is_sample = false;
    let mut worst = Effect::None;
    for (group, findings) in complete_groups(survey).filter(|(group, _)| group.kind == Kind::Crash) {
        let next = findings.iter().map(|finding| effect(finding, baseline)).fold(worst, Effect::max);
        // A margin with less harm says more than a larger one with more.
        if next > Effect::LosesData || count > 0 && next > worst {
            break;
        }
        count = group.size as u64;
        is_sample |= group.is_sample;
        worst = next;
    }
    match (worst, is_sample) {
        _ if count == 0 => String::new(),
        (Effect::None, false) => {
            tn!(count, "It survives any one crash.", "It survives any {n} crashes.")
        }
        (Effect::None, true) => tn!(
            count,
            "It survived each single-node crash in the sample.",
            "In a sample, it survived up to {n} crashes."
        ),
        (Effect::Degrades, false) => tn!(
            count,
            "It keeps running after any one crash, but can be degraded.",
            "It keeps running after any {n} crashes, but can be degraded."
        ),
        (Effect::LosesData, false) => {
            tn!(count, "It keeps running after any one crash.", "It keeps running after any {n} crashes.")
        }
        _ => tn!(
            count,
            "It kept running after each single-node crash in the sample.",
            "In a sample, it kept running after up to {n} crashes."
        ),
    }
}

fn weak_points(survey: &Survey, baseline: &Outcome) -> String {
    let stopping = single_points(&culprits(survey, baseline, Effect::Stops));
    let impairing = partial_failures(&culprits(survey, baseline, Effect::Impairs));
    let both = sentences(&[&stopping, &impairing]);
    if both.is_empty() && !fails_requests(baseline) { site_margin(survey, baseline).to_owned() } else { both }
}

/// The names of the nodes and sites that each have some effect when they fail alone.
struct Culprits {
    nodes: Vec<String>,
    sites: Vec<String>,
}

impl Culprits {
    /// Returns all names. If the nodes are too many, `count` gives one name for all of them.
    fn names(&self, count: fn(usize) -> String) -> Vec<String> {
        let nodes =
            if self.nodes.len() > NAMES_MAX { vec![count(self.nodes.len())] } else { self.nodes.clone() };
        [nodes, self.sites.clone()].concat()
    }
}

fn culprits(survey: &Survey, baseline: &Outcome, wanted: Effect) -> Culprits {
    let found = survey.findings().iter().filter(|it| effect(it, baseline) == wanted).map(|it| &it.failure);
    let nodes = found.clone().filter(|it| it.kind == Kind::Crash && it.sides[0].len() == 1);
    let nodes: Vec<String> = nodes.map(Failure::label).collect();
    // A site can be named after its only server.
    let sites = found.filter(|it| it.kind == Kind::SiteLoss).map(Failure::label);
    Culprits { sites: sites.filter(|site| !nodes.contains(site)).collect(), nodes }
}

fn single_points(culprits: &Culprits) -> String {
    let names = match &culprits.names(|count| t!("{count} of the nodes", count))[..] {
        [] => return String::new(),
        [only] => only.clone(),
        [most @ .., last] => t!("{one} and {other}", one = most.join(", "), other = last),
    };
    tn!(
        (culprits.nodes.len() + culprits.sites.len()) as u64,
        "{names} is a single point of failure.",
        "{names} are single points of failure.",
        names
    )
}

fn partial_failures(culprits: &Culprits) -> String {
    let names = match &culprits.names(|count| t!("one of {count} nodes", count))[..] {
        [] => return String::new(),
        [only] => only.clone(),
        [most @ .., last] => t!("{one} or {other}", one = most.join(", "), other = last),
    };
    t!("If {names} goes down, some requests fail.", names)
}

fn site_margin(survey: &Survey, baseline: &Outcome) -> &'static str {
    let losses = complete_groups(survey).filter(|(group, _)| group.kind == Kind::SiteLoss);
    match losses.flat_map(|(_, findings)| findings).map(|finding| effect(finding, baseline)).max() {
        Some(Effect::None) => t!("It also survives the loss of any one site."),
        Some(Effect::Degrades) => t!("The loss of a site degrades it, but doesn't stop it."),
        Some(Effect::LosesData) => t!("The loss of a site doesn't stop it."),
        _ => "",
    }
}

pub fn footnote(survey: &Survey) -> String {
    if survey.findings().is_empty() {
        return String::new();
    }
    let runs = survey.run_count();
    let losses = if survey.findings().iter().any(|finding| finding.outcome.is_data_lost()) {
        t!("Data was lost in some of these {runs} runs.", runs)
    } else if survey.checks_durability() {
        t!("No loss of acknowledged data was detected in these {runs} runs.", runs)
    } else {
        t!("The table is based on {runs} runs.", runs)
    };
    let caveat = tr(survey.product.map_or(survey.lab.about.caveat, |product| product.caveat));
    sentences(&[&losses, &timing(survey), spares(survey), links(survey), caveat, &services_in_splits(survey)])
}

fn spares(survey: &Survey) -> &'static str {
    if survey.has_spares {
        t!(
            "The table is about the members that the run starts with. It leaves out any node that joins later."
        )
    } else {
        ""
    }
}

fn links(survey: &Survey) -> &'static str {
    let has_links = survey.groups().iter().any(|group| group.kind == Kind::Link);
    if has_links && !survey.cluster().clients.is_empty() {
        t!("The clients' own links aren't tried.")
    } else {
        ""
    }
}

/// Says which timeouts the runs had, and which product they follow.
fn timing(survey: &Survey) -> String {
    let Some(product) = survey.product else {
        let note = t!("Their timeouts are longer than the lab's usual ones, to suit the delays.");
        return if survey.has_longer_timeouts { note.to_owned() } else { String::new() };
    };
    t!(
        "They are modelled on {product}. Unless you have set other timeouts, servers use that product's defaults, \
         and clients retry after 2 s. The times include that wait, so a client can wait longer than \
         the servers take to recover. The clients are {clients}.",
        product = product.title(),
        clients = names_in_words(&survey.cluster().titles(&survey.cluster().clients.clone().into()))
    )
}

/// Real replicas are somewhere, and a partition can go either way.
fn services_in_splits(survey: &Survey) -> String {
    let names = titles_of_services_without_site(survey);
    if names.is_empty() || !survey.groups().iter().any(|group| group.kind.is_split()) {
        return String::new();
    }
    tn!(
        names.len() as u64,
        "In a partition, {names} stays with the larger side, or with the second of two equal sides.",
        "In a partition, {names} stay with the larger side, or with the second of two equal sides.",
        names = names_in_words(&names)
    )
}
