//! Reads scenes, challenges and comparisons.

use crate::document::Section;
use crate::script;
use crate::{Action, Document, Problem, Text};

/// The seed of a run that doesn't name one, as in lessons and links.
const DEFAULT_SEED: u64 = 1;

/// A `name=value` pair, as it was written.
#[derive(Clone, Debug)]
pub struct Setting {
    pub key: String,
    pub value: String,
    /// The text that it is a part of.
    pub source: Text,
}

impl Setting {
    pub(crate) fn new(key: &str, value: &str, source: &Text) -> Self {
        Setting { key: key.to_owned(), value: value.to_owned(), source: source.clone() }
    }

    /// Reads a list such as `servers=5 loss=2`, if there is one.
    pub(crate) fn list(text: Option<&Text>) -> Result<Vec<Self>, Problem> {
        let Some(text) = text else { return Ok(Vec::new()) };
        let pairs = netsplit_lesson_format::settings(&text.value).map_err(|why| text.problem(why))?;
        Ok(pairs.iter().map(|(key, value)| Setting::new(key, value, text)).collect())
    }
}

/// What happens in a run.
#[derive(Debug)]
pub enum Aim {
    Reach(Text),
    Violate(Text),
}

impl Aim {
    pub(crate) fn read(section: &Section) -> Result<Self, Problem> {
        match (section.field("reaches"), section.field("violates")) {
            (Some(milestone), None) => Ok(Aim::Reach(milestone.clone())),
            (None, Some(property)) => Ok(Aim::Violate(property.clone())),
            _ => Err(section.heading.problem("add either `reaches: MILESTONE` or `violates: PROPERTY`")),
        }
    }
}

/// What scenes and challenges have in common.
#[derive(Debug)]
pub struct Run {
    pub id: Text,
    pub title: Text,
    pub about: Text,
    pub settings: Vec<Setting>,
    /// What follows `given` in each of the script's first lines.
    pub given: Vec<Text>,
    pub seed: u64,
    pub aim: Aim,
    pub script: Vec<Action>,
}

impl Run {
    fn read(section: &Section, given: Vec<Text>, script: Vec<Action>) -> Result<Self, Problem> {
        Ok(Run {
            id: section.required("id")?,
            title: section.heading.clone(),
            about: section.prose()?,
            settings: Setting::list(section.field("settings"))?,
            given,
            seed: seed(section)?,
            aim: Aim::read(section)?,
            script,
        })
    }
}

pub(crate) fn seed(section: &Section) -> Result<u64, Problem> {
    let Some(seed) = section.field("seed") else { return Ok(DEFAULT_SEED) };
    seed.value.parse().map_err(|_| seed.problem("a seed is a whole number"))
}

/// A scene. Its times are in µs since the start of the run.
#[derive(Debug)]
pub struct Scene {
    pub run: Run,
    pub opens: u64,
    pub until: u64,
}

#[derive(Debug)]
pub struct Challenge {
    pub run: Run,
    pub limits: Limits,
    pub solution: Vec<Action>,
}

/// What the reader is allowed to do in a challenge. The lists stay text, because only the lab knows their words.
#[derive(Debug)]
pub struct Limits {
    pub allowed: String,
    pub adjustable: String,
    pub spared: String,
    pub victims: Option<u16>,
}

impl Limits {
    fn read(section: &Section) -> Result<Self, Problem> {
        let list = |key| section.field(key).map_or_default(|text| text.value.clone());
        let count = |text: &Text| text.value.parse().map_err(|_| text.problem("write a number of nodes"));
        Ok(Limits {
            allowed: list("allow"),
            adjustable: list("adjust"),
            spared: list("spare"),
            victims: section.field("victims").map(count).transpose()?,
        })
    }
}

#[derive(Debug)]
pub struct Comparison {
    pub id: Text,
    pub title: Text,
    pub about: Text,
    pub scene: Text,
    pub with: Option<Text>,
    pub right: Vec<Setting>,
}

pub(crate) fn scenes(document: &Document) -> Result<Vec<Scene>, Problem> {
    let mut scenes = Vec::new();
    for section in document.entries() {
        section.allow_keys(&["id", "settings", "seed", "script", "opens", "until", "reaches", "violates"])?;
        let (given, script) = match section.field("script") {
            None => script::read_with_given(&section.script, &mut 0)?,
            Some(id) if section.script.is_empty() => {
                let run = &find_scene(&scenes, id)?.run;
                (run.given.clone(), run.script.clone())
            }
            Some(id) => return Err(id.problem("this scene has a script of its own, so remove this line")),
        };
        scenes.push(Scene {
            run: Run::read(section, given, script)?,
            opens: section.field("opens").map_or(Ok(0), time)?,
            until: time(&section.required("until")?)?,
        });
    }
    Ok(scenes)
}

fn time(text: &Text) -> Result<u64, Problem> {
    let advice = || format!("`{}` isn't a time. Write `500 ms` or `1.5 s`, and more than 0", text.value);
    netsplit_lesson_format::time(&text.value).ok_or_else(|| text.problem(advice()))
}

pub(crate) fn find_scene<'a>(scenes: &'a [Scene], id: &Text) -> Result<&'a Scene, Problem> {
    scenes.iter().find(|scene| scene.run.id.value == id.value).ok_or_else(|| {
        let known: Vec<&str> = scenes.iter().map(|scene| scene.run.id.value.as_str()).collect();
        id.problem(format!("there is no scene called `{}`. Scenes: {}", id.value, known.join(", ")))
    })
}

pub(crate) fn challenges(document: &Document) -> Result<Vec<Challenge>, Problem> {
    let mut challenges = Vec::new();
    let mut sections = document.entries();
    while let Some(section) = sections.next() {
        section.allow_keys(&[
            "id", "settings", "seed", "reaches", "violates", "allow", "adjust", "spare", "victims",
        ])?;
        let solution = sections.next().filter(|next| next.heading.value == "Solution");
        let solution = solution.ok_or_else(|| section.heading.problem("add a `### Solution` below this"))?;
        solution.allow_keys(&[])?;
        let mut clock = 0;
        let (given, setup) = script::read_with_given(&section.script, &mut clock)?;
        challenges.push(Challenge {
            run: Run::read(section, given, setup)?,
            limits: Limits::read(section)?,
            solution: script::read(&solution.script, &mut clock)?,
        });
    }
    Ok(challenges)
}

pub(crate) fn comparison(section: &Section, scenes: &[Scene]) -> Result<Comparison, Problem> {
    section.allow_keys(&["id", "scene", "with", "right"])?;
    let scene = section.required("scene")?;
    find_scene(scenes, &scene)?;
    let with = section.field("with").cloned();
    if let Some(other) = &with
        && netsplit_lab_folders::labs().iter().all(|lab| lab.id != other.value)
    {
        return Err(other.problem(format!("there is no lab called `{}`", other.value)));
    }
    Ok(Comparison {
        id: section.required("id")?,
        title: section.heading.clone(),
        about: section.prose()?,
        scene,
        with,
        right: Setting::list(section.field("right"))?,
    })
}
