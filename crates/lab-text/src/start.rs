//! Reads `start.md`.

use crate::document::Section;
use crate::runs::{find_scene, seed};
use crate::{Document, Problem, Scene, Setting};
use netsplit_lesson_format::start::{Instruction, Invitation, NewRun, Start};

/// Returns `None` if the file is missing.
pub(crate) fn start(document: &Document, scenes: &[Scene]) -> Result<Option<Start>, Problem> {
    let Some(top) = document.sections.first() else { return Ok(None) };
    top.allow_keys(&[])?;
    let invitations = document.entries().map(|section| invitation(section, scenes));
    Ok(Some(Start {
        title: top.heading.value.clone(),
        purpose: top.prose()?.value,
        invitations: invitations.collect::<Result<_, _>>()?,
    }))
}

fn invitation(section: &Section, scenes: &[Scene]) -> Result<Invitation, Problem> {
    section.allow_keys(&["watch", "scene", "settings", "seed"])?;
    let mut script = Vec::new();
    for line in &section.script {
        script.push(Instruction::read(&line.value).map_err(|why| line.problem(why))?);
    }
    if !matches!(script.last(), Some(Instruction::Goal { .. })) {
        return Err(section.heading.problem("end this invitation's script with a `goal` line"));
    }
    Ok(Invitation {
        label: section.heading.value.clone(),
        watch: section.field("watch").map(|watch| watch.value.clone()),
        outcome: section.prose()?.value,
        new_run: new_run(section, scenes)?,
        script,
    })
}

fn new_run(section: &Section, scenes: &[Scene]) -> Result<Option<NewRun>, Problem> {
    match (section.field("scene"), section.field("settings").or(section.field("seed"))) {
        (None, None) => Ok(None),
        (Some(id), None) => Ok(Some(NewRun::Scene(find_scene(scenes, id)?.run.id.value.clone()))),
        (Some(_), Some(other)) => Err(other.problem("a scene has its own settings and seed")),
        (None, Some(_)) => {
            let settings = Setting::list(section.field("settings"))?;
            let settings = settings.into_iter().map(|setting| (setting.key, setting.value)).collect();
            Ok(Some(NewRun::Settings { settings, seed: seed(section)? }))
        }
    }
}
