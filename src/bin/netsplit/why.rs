//! `netsplit run --why`.

use crate::common::check_reached;
use crate::progress;
use netsplit_draw::text_export;
use netsplit_engine::controls::Question;
use netsplit_engine::lab::Lab;
use netsplit_engine::player::Player;
use netsplit_engine::scenario::text::InputFormat;
use netsplit_engine::scenario::{EVENTS_MAX, Scenario};
use netsplit_engine::why::{Answer, Inquiry, Step};
use netsplit_sim::{FormattedMs, Input, Label, PropertyStatus, When};
use netsplit_text::t;
use serde_json::json;
use std::fmt::Write;

/// A question and its answer.
pub struct Explanation {
    title: String,
    answer: Answer,
    /// The answer's causes, as a scenario file writes them.
    causes: Vec<Vec<String>>,
}

impl Explanation {
    /// Explains `what` at the scenario's final moment.
    pub fn new(lab: &'static Lab, scenario: &Scenario, what: &str) -> Result<Self, String> {
        progress::begin("replaying the run without each action");
        let shown = When { events: scenario.shown.events.min(EVENTS_MAX), ..scenario.shown };
        let mut player = text_export::play_scenario(lab, &Scenario { shown, ..scenario.clone() })
            .map_err(|why| why.to_string())?;
        check_reached(player.world(), scenario.shown, "--until")?;
        player.narrator.use_short_names();
        let mut inquiry = Inquiry::new(&player, question(&player, what)?)
            .ok_or_else(|| t!("--why: there is nothing to explain about `{what}` in this run", what))?;
        let answer = inquiry
            .advance(&progress::is_interrupted)
            .ok_or(t!("--why: you stopped the search before it found an answer"))?;
        let format = InputFormat { lab, nodes: player.node_names() };
        let print = |set: &Vec<Input>| set.iter().map(|input| format.print(input)).collect();
        Ok(Explanation { title: inquiry.title, causes: answer.causes.iter().map(print).collect(), answer })
    }

    pub fn to_text(&self) -> String {
        let mut out = format!("\n{}\n  {}\n", self.title, self.answer.text());
        for step in &self.answer.steps {
            let _ = writeln!(out, "  {:>12}  {}", FormattedMs(step.when.at).to_string(), step.text);
        }
        out
    }

    pub fn to_json(&self) -> serde_json::Value {
        let step = |step: &Step| json!({ "at_ms": step.when.at as f64 / 1_000.0, "text": step.text });
        json!({
            "actions": self.causes.concat(), "sets": self.causes, "text": self.answer.text(),
            "steps": self.answer.steps.iter().map(step).collect::<Vec<_>>(),
        })
    }
}

/// Looks `what` up, ignoring case and treating hyphens as spaces.
fn question(player: &Player, what: &str) -> Result<Question, String> {
    let plain = |name: &str| name.to_lowercase().replace(['-', '_'], " ");
    let is_meant = |name: &str| plain(name) == plain(what);
    let has_name = |label: Label| is_meant(label.id()) || is_meant(label.text());
    if is_meant("status") {
        return Ok(Question::Status);
    }
    let lab = player.lab();
    let verdicts = player.world().verdicts();
    let verdict = verdicts.iter().find(|verdict| has_name(verdict.property.label));
    if let Some(verdict) = verdict.filter(|verdict| verdict.standing == PropertyStatus::Violated) {
        return Ok(Question::Property(verdict.property.label.id()));
    }
    let mut story = player.trace().story_lines(0..player.timeline.story_line_count_at_playhead());
    if let Some((index, _)) = story.rfind(|(_, record)| record.line.milestone.is_some_and(has_name)) {
        return Ok(Question::Sentence(index));
    }
    Err(if verdict.is_some() {
        t!("--why: `{what}` isn't violated in this run. Try a larger --until, or use --why status", what)
    } else if lab.milestones().into_iter().any(|id| is_meant(id) || is_meant(lab.milestone_name(id))) {
        t!(
            "--why: this run doesn't reach the milestone `{what}`. Try a larger --until, or use --why \
         status",
            what
        )
    } else {
        let properties = verdicts.iter().map(|verdict| verdict.property.label.id());
        let known: Vec<_> = ["status"].into_iter().chain(properties).chain(lab.milestones()).collect();
        t!(
            "--why: there is no property or milestone called `{what}`. Choose from: {known}",
            what,
            known = known.join(", ")
        )
    })
}
