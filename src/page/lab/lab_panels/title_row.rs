//! What a page says about itself in the header or above the stage: the topic's bar, a lesson's title and the menu of scenarios.

use super::example::set_up_button;
use crate::page::example::Purpose;
use crate::page::header::topic_bar::{TopicPage, study_links, topic_bar_view};
use crate::page::lesson::{ActiveLesson, LessonLink};
use crate::page::plugins;
use crate::page::run::incident::incident_button;
use crate::page::run::scene_description::scene_description;
use crate::page::widgets::icons::{self, icon};
use crate::page::widgets::menu::Menu;
use netsplit_engine::controls::{Msg, PlayerHandle};
use netsplit_engine::player::{Player, Setup};
use netsplit_kit::lab::{Product, Scene};
use netsplit_text::{t, tr};
use std::rc::Rc;
use yew::prelude::*;

/// The place of a lab or a lesson in its topic.
#[derive(PartialEq)]
pub struct Topic {
    pub page: TopicPage,
    /// In a lesson, all of the topic's lessons.
    pub lessons: Vec<LessonLink>,
}

impl Topic {
    /// Renders links to the lessons, if there are several.
    pub fn lesson_links(&self) -> Option<Html> {
        let link = |(index, LessonLink { address, title, is_current }): (usize, &LessonLink)| {
            html! { <a class="lesson-link" href={address.clone()} aria-current={is_current.then_some("true")}>{ format!("{}. {title}", index + 1) }</a> }
        };
        (self.lessons.len() > 1).then(|| self.lessons.iter().enumerate().map(link).collect())
    }

    fn lesson_menu(&self) -> Option<Html> {
        let links = self.lesson_links()?;
        let number = self.lessons.iter().position(|lesson| lesson.is_current)? + 1;
        let name = t!("Lesson {number} of {count}", number, count = self.lessons.len());
        Some(
            html! { <Menu class="lesson-menu" name={t!("Lessons")} label={html! { <>{ name }{ icon(icons::DOWN) }</> }}>{ links }</Menu> },
        )
    }
}

#[derive(PartialEq)]
pub struct TitleRow {
    player: PlayerHandle,
    topic: Option<Rc<Topic>>,
    /// Changes with the run, but not with time.
    version: RunVersion,
    /// The active lesson's title, and whether the lesson shows all controls.
    lesson: Option<(String, bool)>,
    open_editor: Option<Callback<Purpose>>,
    dispatch: Callback<Msg>,
}

#[derive(PartialEq)]
struct RunVersion {
    lab_address: u64,
    branch: usize,
    is_own: bool,
    scene: Option<&'static str>,
    has_product: bool,
}

impl TitleRow {
    pub fn new(
        player: &PlayerHandle,
        topic: Option<Rc<Topic>>,
        lesson: Option<&dyn ActiveLesson>,
        open_editor: Option<Callback<Purpose>>,
        dispatch: &Callback<Msg>,
    ) -> Self {
        let run = player.get();
        TitleRow {
            player: player.ignoring_revision(),
            topic,
            version: RunVersion {
                lab_address: std::ptr::from_ref(run.lab()) as u64,
                branch: run.timeline.branches.current_index(),
                is_own: is_own(&run),
                scene: run.current_branch().setup.scene,
                has_product: run.lab().product(&run.current_branch().setup.settings).is_some(),
            },
            lesson: lesson.map(|lesson| (lesson.title().to_owned(), lesson.has_all_controls())),
            open_editor,
            dispatch: dispatch.clone(),
        }
    }
}

pub fn title_row_view(row: &TitleRow) -> Html {
    let player = row.player.get();
    let about = player.lab().about;
    let (title, has_tools) = row.lesson.clone().unwrap_or_else(|| (tr(about.title).to_owned(), true));
    let incident = incident_button(&player, &row.dispatch).filter(|_| has_tools);
    let from_header = row.topic.as_ref().map(|topic| {
        html! {
            <div class="menu-group narrow-only">
                { study_links(about.id, topic.page) }
                { row.open_editor.as_ref().map(|open| set_up_button("", open)) }
                { incident.clone() }
            </div>
        }
    });
    let has_scenarios = has_tools && !about.scenes.is_empty();
    let scenarios = has_scenarios.then(|| scenario_menu(&player, from_header, &row.dispatch));
    let lessons = row.topic.as_deref().and_then(Topic::lesson_menu);
    html! {
        <>
            if let Some(topic) = &row.topic { { topic_bar_view(about.id, topic.page) } }
            <div class="run-title">
                if row.topic.is_none() || row.lesson.is_some() { <h1>{ title }</h1> }
                { plugins::PROGRAMS.get().and_then(|programs| programs.title_controls.get()).map(|view| view(row.player.clone())) }
                { lessons }
                { scenarios }
                { incident }
            </div>
        </>
    }
}

/// Whether the reader has acted in the run, or has set it up.
fn is_own(player: &Player) -> bool {
    let branch = player.current_branch();
    branch.is_readers_own() || branch.setup.scene.is_none() && player.world().is_state_given()
}

/// On a small screen this is the title's menu, and begins with `from_header`, for which the header has no room.
fn scenario_menu(player: &Player, from_header: Option<Html>, dispatch: &Callback<Msg>) -> Html {
    let setup @ Setup { lab, scene, goal, .. } = &player.current_branch().setup;
    // Acting is the point of a challenge, but it makes a scene's title and description untrue.
    let is_own = goal.is_none() && is_own(player);
    let current = scene.filter(|_| !is_own);
    let entry = |title: &'static str, about: String, is_current: bool, msg: Msg| {
        let onclick = dispatch.reform(move |_: MouseEvent| msg.clone());
        html! {
            <li>
                <button type="button" aria-current={is_current.then_some("true")} title={about.clone()} {onclick}>{ title }</button>
                if is_current { <p class="hint">{ about }</p> }
            </li>
        }
    };
    let scene = |scene: &'static Scene| {
        let is_current = current == Some(scene.id);
        let about = if is_current {
            player.names().with_titles(&scene_description(scene, setup))
        } else {
            tr(scene.about).to_owned()
        };
        entry(tr(scene.title), about, is_current, Msg::Scene(scene.id))
    };
    let name = match current.and_then(|id| lab.titled(id)) {
        Some((id, title)) if lab.challenge(id).is_some() => t!("Challenge: {title}", title = tr(title)),
        Some((_, title)) => t!("Scenario: {title}", title = tr(title)),
        // A lab that always follows a product has that in its title.
        None if let Some(product) =
            lab.product(&setup.settings).filter(|_| lab.param(Product::KEY).is_ok()) =>
        {
            t!("Modelled on {product}", product = product.title())
        }
        None if is_own => t!("Scenario: your own").to_owned(),
        None => t!("Scenario: {title}", title = t!("Free play")),
    };
    html! {
        <Menu class="scenarios" name={t!("Scenarios")} label={html! { <><span>{ name }</span>{ icon(icons::DOWN) }</> }}>
            { from_header }
            <ul>
                if lab.about.opening.scene.is_none() {
                    { entry(t!("Free play"), tr(lab.about.about).to_owned(), current.is_none() && !is_own, Msg::Opening) }
                }
                { for lab.about.scenes.iter().map(scene) }
            </ul>
        </Menu>
    }
}
