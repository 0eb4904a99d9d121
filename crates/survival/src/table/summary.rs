//! The sentences above and below the table.

use super::complete_groups;
use crate::{Finding, Kind, Survey};
use netsplit_sim::{names_in_words, sentences};
use netsplit_text::{t, tn};

/// Says how many crashes the cluster survives, and names the nodes and sites whose loss alone it doesn't.
pub fn summary(survey: &Survey) -> String {
    let crashes = complete_groups(survey).filter(|(group, _)| group.kind == Kind::Crash);
    let mut is_sample = false;
    let mut tolerated = 0;
    for (group, _) in crashes.take_while(|(_, findings)| findings.iter().all(|it| it.outcome.is_survived())) {
        is_sample |= group.is_sample;
        tolerated = group.size as u64;
    }
    let margin = match (tolerated, is_sample) {
        (0, _) => String::new(),
        (count, false) => tn!(count, "It survives any one crash.", "It survives any {count} crashes.", count),
        (count, true) => tn!(
            count,
            "In a sample, it survived every single crash.",
            "In a sample, it survived up to {count} crashes.",
            count
        ),
    };

    let is_single = |it: &&Finding| match it.failure.kind {
        Kind::Crash => it.failure.sole_victim().is_some(),
        kind => kind == Kind::SiteLoss,
    };
    let fatal = survey.findings().iter().filter(is_single).filter(|it| !it.outcome.is_survived());
    let names: Vec<String> = fatal.map(|it| it.failure.label()).collect();
    let has_tried_sites = complete_groups(survey).any(|(group, _)| group.kind == Kind::SiteLoss);
    let weak_points = if !names.is_empty() {
        tn!(
            names.len() as u64,
            "{names} is a single point of failure.",
            "{names} are single points of failure.",
            names = names_in_words(&names)
        )
    } else if has_tried_sites {
        t!("It also survives the loss of any one site.").to_owned()
    } else {
        String::new()
    };
    sentences(&[&margin, &weak_points])
}

pub fn footnote(survey: &Survey) -> String {
    let trials = survey.findings().iter().flat_map(|finding| &finding.trials);
    let runs = survey.run_count();
    if trials.into_iter().any(|trial| trial.outcome.is_data_lost()) {
        t!("Acknowledged data was lost in some of these {runs} runs.", runs)
    } else {
        t!("No check found lost data in these {runs} runs.", runs)
    }
}
