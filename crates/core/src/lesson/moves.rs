//! What the moves of a lesson do.

use super::guide::{Guide, State};
use super::roles::{self, RoleNotHeld};
use super::said;
use crate::player::{Player, Setup, SpeedMode, WaitCondition};
use crate::scenario::route;
use crate::scenario::text::{InputFormat, TextError};
use netsplit_kit::lab::Aim;
use netsplit_lesson_format::{Action, EVERYTHING, PARTS, Pace as Written, Part, Role};
use netsplit_sim::{InputError, NodeId, SettingError, When};

/// What is written before the name of a property whose violation is waited for.
const VIOLATION: &str = "violation of ";

/// Why a move can't be made.
#[derive(Debug, thiserror::Error)]
pub enum ActionError {
    /// Nobody has the role.
    #[error(transparent)]
    Nobody(#[from] RoleNotHeld),
    /// What stands in braces is no role.
    #[error(transparent)]
    Role(#[from] netsplit_lesson_format::ProblemKind),
    /// What is to be done can't be read.
    #[error(transparent)]
    Text(#[from] TextError),
    /// It can't be done.
    #[error(transparent)]
    Input(#[from] InputError),
    /// A run cannot begin with these settings.
    #[error(transparent)]
    Setting(#[from] SettingError),
}

impl Guide {
    /// Makes a move; returns where the lesson stands then, if it does not go on at once.
    pub(super) fn make(&mut self, what: &Action, player: &mut Player) -> Result<Option<State>, ActionError> {
        let (now, since) = (player.current_instant().at, self.current.told);
        match what {
            Action::Say(block) => {
                let said = said::block(block, &player.frame(), player.node_names(), &self.current.called);
                self.current.said.push(said);
            }
            Action::Begin(settings) => self.begin_anew(settings, player)?,
            Action::Do(phrase) => {
                let text = roles::fill(phrase, &player.frame(), player.node_names(), &self.current.called)?;
                let input = InputFormat { lab: player.lab(), nodes: player.node_names() }.parse(&text)?;
                player.act_without_undo(&input)?;
            }
            Action::Wait(time) => {
                return Ok(Some(State::Moving(WaitCondition { aim: None, since, until: now + time })));
            }
            Action::WaitFor { milestone, within, .. } => {
                let wait = WaitCondition { aim: Some(aim(milestone)), since, until: now + within };
                if !player.is_wait_condition_met(&wait) {
                    return Ok(Some(State::Moving(wait)));
                }
            }
            // Nobody but whoever teaches sees it.
            Action::Note(_) => {}
            Action::Ask(question) => {
                self.current.question = Some((question.clone(), self.current.said.len()));
                return Ok(Some(State::Asking));
            }
            Action::Show(parts) => parts.iter().try_for_each(|part| self.show(part, player))?,
            Action::Hide(parts) => parts.iter().try_for_each(|part| self.hide(part, player))?,
            Action::Focus(of) => {
                let nodes = of.iter().map(|role| self.nodes(role, player)).collect::<Result<Vec<_>, _>>()?;
                self.current.focus = nodes.concat();
            }
            Action::Ring(of, _) if of.is_empty() => self.current.rings.clear(),
            Action::Ring(of, word) => {
                let nodes = of.iter().map(|role| self.nodes(role, player)).collect::<Result<Vec<_>, _>>()?;
                self.current.rings.push((nodes.concat(), word.clone()));
            }
            Action::Pace(pace) => player.set_pace(speed(*pace)),
            Action::Call(role, name) => {
                let node = self.nodes(role, player)?[0];
                self.current.called.push((name.clone(), node));
            }
            Action::Name(role, name) => {
                let node = self.nodes(role, player)?[0];
                self.current.called.push((name.clone(), node));
                self.current.named.push((node, name.clone()));
                player.set_node_labels(&self.current.named);
            }
        }
        Ok(None)
    }

    /// Puts a fresh run in the place of the lesson's: nobody is pointed at, hidden or called by a name there.
    fn begin_anew(&mut self, settings: &[(String, String)], player: &mut Player) -> Result<(), SettingError> {
        let before = player.current_branch().setup.clone();
        let mut setup = Setup::new(before.lab, before.settings, before.seed);
        for (key, value) in settings {
            route::set(&mut setup.settings, key, setup.lab.param(key)?.parse(value)?);
        }
        player.add_run(setup, Vec::new())?;
        // Like any run that is opened: everybody has started.
        player.seek(When::after_all_events_at(0));
        player.make_branch_read_only();
        let current = &mut self.current;
        (current.branch, current.told) =
            (player.current_branch_index(), player.story_line_count_at_playhead());
        (current.called, current.focus, current.hidden) = (Vec::new(), Vec::new(), Vec::new());
        (current.named, current.rings) = (Vec::new(), Vec::new());
        player.set_node_labels(&[]);
        Ok(())
    }

    /// Who is meant; *others* are all but those in focus.
    pub(super) fn nodes(&self, role: &Role, player: &Player) -> Result<Vec<NodeId>, RoleNotHeld> {
        roles::find(role, &player.frame(), &self.current.called, &self.current.focus)
    }

    fn show(&mut self, part: &Part, player: &Player) -> Result<(), RoleNotHeld> {
        match part {
            Part::Page(name) if name == EVERYTHING => {
                self.current.shown = PARTS.map(str::to_owned).to_vec();
                self.current.hidden.clear();
            }
            Part::Page(name) => self.current.shown.push(name.clone()),
            Part::Nodes(role) => {
                let nodes = self.nodes(role, player)?;
                self.current.hidden.retain(|hidden| !nodes.contains(hidden));
            }
        }
        Ok(())
    }

    fn hide(&mut self, part: &Part, player: &Player) -> Result<(), RoleNotHeld> {
        match part {
            Part::Page(name) if name == EVERYTHING => self.current.shown.clear(),
            Part::Page(name) => self.current.shown.retain(|shown| shown != name),
            Part::Nodes(role) => self.current.hidden.extend(self.nodes(role, player)?),
        }
        Ok(())
    }
}

fn speed(pace: Written) -> SpeedMode {
    match pace {
        Written::Follow => SpeedMode::Automatic,
        Written::Fixed(over, under) => SpeedMode::Fixed(libm::log10(f64::from(over) / f64::from(under))),
    }
}

/// What is waited for: a milestone, or a violation.
pub fn aim(name: &str) -> Aim<String> {
    match name.strip_prefix(VIOLATION) {
        Some(property) => Aim::Violate(property.to_owned()),
        None => Aim::Reach(name.to_owned()),
    }
}
