//! The sentences that explain a verdict, on the page and on the command line.

use crate::lab::Lab;
use netsplit_sim::{Cause, FormattedMs, PropertyStatus, Sim, Verdict};
use netsplit_text::{t, tr};

/// Returns the name to show for the property with this id. Many names read as a sentence, such as *No Lost Write*,
/// so a sentence has to quote the name and call it a property.
pub fn property_name<'a>(world: &dyn Sim, id: &'a str) -> &'a str {
    let mut labels = world.verdicts().into_iter().map(|verdict| verdict.property.label);
    labels.find(|label| label.id() == id).map_or(id, |label| label.text())
}

/// Whether a property has held so far, although the settings give it up.
pub fn holds_without_guarantee(verdict: &Verdict) -> bool {
    verdict.standing == PropertyStatus::Holds && !verdict.given_up_by.is_empty()
}

/// Returns a property's status in a word or two.
pub fn describe_status(verdict: &Verdict) -> &'static str {
    if holds_without_guarantee(verdict) { t!("not violated so far") } else { tr(verdict.standing.as_str()) }
}

/// Names the settings that give up a property that hasn't been violated, if there are any.
pub fn describe_given_up(verdict: &Verdict) -> Option<String> {
    verdict.given_up_by.iter().map(|cause| cause.plain_text(&[])).reduce(|text, next| text + " " + &next)
}

/// Says when a liveness property should have been fulfilled and what is missing, if it has missed its deadline.
pub fn describe_missed_deadline(verdict: &Verdict, names: &[String]) -> Option<String> {
    let time = FormattedMs(verdict.missed_deadline?);
    Some(match &verdict.awaited {
        Some(line) => t!("The deadline passed at {time}. {missing}", time, missing = line.plain_text(names)),
        None => t!(
            "The deadline passed at {time}, and this still isn't true: {about}",
            time,
            about = tr(verdict.property.about)
        ),
    })
}

/// Returns the words that introduce `causes`. A lab ties its assumptions and settings to its properties, so a
/// single one is the real cause. But every rule that is off is listed, relevant or not, and a program might have a bug.
pub fn causes_heading(lab: &Lab, causes: &[Cause]) -> Option<&'static str> {
    match causes {
        [] => None,
        [Cause::BrokenAssumption(_) | Cause::Settings(_)] if lab.capabilities.is_listed => Some(t!("Cause:")),
        [_] => Some(t!("Possible cause:")),
        _ => Some(t!("Possible causes:")),
    }
}

/// Names the causes of a violation in one paragraph, if there are any.
pub fn describe_causes(lab: &Lab, causes: &[Cause], names: &[String]) -> Option<String> {
    let heading = causes_heading(lab, causes)?.to_owned();
    Some(causes.iter().fold(heading, |text, cause| text + " " + &cause.plain_text(names)))
}

/// Returns the paragraphs that follow a property's status in a text report.
pub fn explanations(lab: &Lab, verdict: &Verdict, names: &[String]) -> Vec<String> {
    let causes = describe_causes(lab, &verdict.causes, names);
    [describe_given_up(verdict), describe_missed_deadline(verdict, names), causes]
        .into_iter()
        .flatten()
        .collect()
}
