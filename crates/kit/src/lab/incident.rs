//! Real incidents and published warnings whose mechanism a lab can play.

use super::Aim;

/// The true story behind two of a lab's scenes. It isn't part of [`About`](super::About), so that the page
/// downloads it only when it is shown.
pub struct Incident {
    /// The lab's id.
    pub lab: &'static str,
    /// The id of the scene that goes wrong. Its description says what to watch.
    pub scene: &'static str,
    /// The id of the scene that has the same faults, and also the remedy.
    pub remedy_scene: &'static str,
    pub kind: IncidentKind,
    /// The company or system.
    pub name: &'static str,
    /// When it happened or was published, if that is known.
    pub date: Option<&'static str>,
    /// One short sentence for the home page.
    pub hook: &'static str,
    /// What happened, according to the report.
    pub account: &'static str,
    /// The report's URL.
    pub report: &'static str,
    /// What goes wrong in `scene` but not in `remedy_scene`.
    pub harm: Aim<&'static str>,
    pub remedy_source: RemedySource,
    /// What the remedy changes.
    pub remedy: &'static str,
    /// Where the lab's model differs from the real system.
    pub differences: &'static str,
}

/// How a failure became known.
#[derive(Clone, Copy)]
pub enum IncidentKind {
    /// It happened in production.
    Outage,
    /// A test found it.
    Bug,
    /// An author showed that it can happen.
    Warning,
}

/// Who proposed a remedy.
#[derive(Clone, Copy)]
pub enum RemedySource {
    Report,
    /// The report names another remedy, or none.
    Ours,
}
