//! `netsplit list`.

use crate::table::table;
use netsplit_core::labs::{self, Lab};
use netsplit_core::scenario::find_lab;
use netsplit_sim::{Label, Param};
use serde_json::{Value, json};
use std::fmt::Write;

const EXAMPLES: &str = "\
Examples:
  # List all labs
  netsplit list

  # Show Raft's settings, rules and scenarios
  netsplit list raft";

#[derive(clap::Args)]
#[command(after_help = EXAMPLES)]
pub struct Args {
    /// ID of the lab to describe, such as `raft`; leave it out to list all labs.
    #[arg(value_name = "LAB")]
    lab: Option<String>,
    /// Print the lab's details as JSON, or those of every lab if you don't name one.
    #[arg(long)]
    json: bool,
}

/// Lists the labs, or one lab's parameters, rules, scenarios and properties.
pub fn list(args: &Args) -> Result<String, String> {
    let labs: Vec<&Lab> = match &args.lab {
        Some(id) => vec![find_lab(id).map_err(|why| why.to_string())?],
        None => labs::all().into_iter().collect(),
    };
    if args.json {
        let all: Vec<Value> = labs.into_iter().map(to_json).collect();
        let shown = if args.lab.is_some() { all[0].clone() } else { Value::Array(all) };
        return Ok(format!("{shown:#}\n"));
    }
    if args.lab.is_some() {
        return Ok(details(labs[0]));
    }
    let row = |lab: &Lab| [lab.about.id, lab.about.group, lab.about.about].map(str::to_owned).to_vec();
    Ok(table(&labs.into_iter().map(row).collect::<Vec<_>>(), 0..0))
}

fn details(lab: &Lab) -> String {
    let about = lab.about;
    let mut out = format!("{} ({})\n{}\n{}\n", about.title, about.id, about.about, about.source);
    let _ = writeln!(out, "\nSimplifications\n  {}", about.simplifications.join("\n  "));
    let (rules, dials): (Vec<_>, Vec<_>) = lab.params().partition(|param| param.rule);
    let param = |param: &&Param| {
        let about = format!("({}) {}", param.describe_range(), param.about);
        vec![format!("  {}", param.key), param.format_with_unit(param.default), about]
    };
    for (head, params) in [("Parameters", dials), ("Rules", rules)] {
        let _ = write!(out, "\n{head}\n{}", table(&params.iter().map(param).collect::<Vec<_>>(), 0..0));
    }
    let named = |(id, title): (&str, &str)| vec![format!("  {id}"), title.to_owned()];
    let scenes = about.scenes.iter().map(|scene| (scene.id, scene.title)).map(named);
    let _ = write!(out, "\nScenarios\n{}", table(&scenes.collect::<Vec<_>>(), 0..0));
    let experiments = about.experiments.iter().map(|one| (one.about.id, one.about.title)).map(named);
    if !about.experiments.is_empty() {
        let _ = write!(out, "\nExperiments\n{}", table(&experiments.collect::<Vec<_>>(), 0..0));
    }
    let _ = writeln!(
        out,
        "\nProperties\n  {}",
        properties(lab).map(Label::english).collect::<Vec<_>>().join("\n  ")
    );
    let _ = writeln!(out, "\nMilestones\n  {}", lab.milestones().join(", "));
    let story = about.sentences().map(|template| (template.id, template.text)).map(named);
    let _ = write!(out, "\nStory\n{}", table(&story.collect::<Vec<_>>(), 0..0));
    out
}

fn properties(lab: &Lab) -> impl Iterator<Item = Label> {
    let world = lab.build(&[], 0).expect("a lab's own settings are valid");
    world.verdicts().into_iter().map(|verdict| verdict.property.label)
}

fn to_json(lab: &Lab) -> Value {
    let param = |param: &Param| {
        json!({
            "key": param.key, "label": param.label, "about": param.about, "unit": param.unit.suffix().trim(),
            "default": param.format_plain(param.default), "min": param.format_plain(param.min), "max": param.format_plain(param.max),
            "live": param.live, "rule": param.rule,
        })
    };
    let scenes = lab.about.scenes.iter().map(|s| json!({ "id": s.id, "title": s.title, "about": s.about }));
    json!({
        "id": lab.about.id, "title": lab.about.title, "group": lab.about.group, "about": lab.about.about,
        "source": lab.about.source, "simplifications": lab.about.simplifications,
        "params": lab.params().map(param).collect::<Vec<_>>(),
        "scenarios": scenes.collect::<Vec<_>>(),
        "experiments": lab.about.experiments.iter().map(|experiment| experiment.about.id).collect::<Vec<_>>(),
        "properties": properties(lab).collect::<Vec<_>>(), "milestones": lab.milestones(),
        "story": lab.about.sentences().map(|template| template.id).collect::<Vec<_>>(),
    })
}
