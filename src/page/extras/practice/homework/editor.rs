//! The page where a teacher puts a homework together.

use super::challenge_picker::ChallengePicker;
use crate::page::extras::practice::exam::{Change, Field, exercises_view};
use crate::page::extras::practice::exercises::{CopyLink, answers_warning};
use crate::page::header::page_header;
use crate::page::widgets::error_text::error_text_view;
use crate::platform;
use netsplit_practice::homework::{ChallengeItem, Homework, HomeworkError, scorm};
use netsplit_practice::plan::{self, POINTS, TITLE_MAX};
use netsplit_text::{capital, t, tr};
use yew::prelude::*;

#[derive(Properties, PartialEq)]
pub struct Props {
    /// The homework to change, or `None` to start a new one.
    pub homework: Option<Homework>,
}

pub enum Event {
    Title(String),
    Exercises(Change),
    ToggleChallenge(ChallengeItem),
    ChallengePoints(usize, String),
}

pub struct Editor {
    homework: Homework,
    /// The reason why the last change was rejected, if it was.
    error: Option<HomeworkError>,
}

impl Component for Editor {
    type Message = Event;
    type Properties = Props;

    fn create(ctx: &Context<Self>) -> Self {
        platform::set_title(&format!("{} · Netsplit", t!("Set homework")));
        let new = || Homework { seed: platform::random_seed(6), ..Homework::default() };
        Editor { homework: ctx.props().homework.clone().unwrap_or_else(new), error: None }
    }

    fn update(&mut self, _: &Context<Self>, event: Event) -> bool {
        self.error = self.apply(event).err();
        platform::set_address(&self.homework.edit_address());
        true
    }

    fn view(&self, ctx: &Context<Self>) -> Html {
        let homework = &self.homework;
        let link = ctx.link();
        let challenges = homework.challenges.iter().enumerate();
        html! {
            <div class="catalogue practice exam homework" data-homework="edit">
                { page_header() }
                <main>
                    <div class="exam-settings">
                        <a href="#/practice">{ t!("Practice") }</a>
                        <h1>{ t!("Set homework") }</h1>
                        <p class="homework-notice">{ answers_warning(homework.exam_address()) }</p>
                        <div class="exam-fields">
                            <Field label={t!("Title")} value={homework.title.clone()} placeholder={t!("Homework")} limit={TITLE_MAX}
                                on_commit={link.callback(Event::Title)} />
                        </div>
                        <p class="exam-error" role="alert">{ for self.error.as_ref().map(|why| error_text_view(&capital(&why.to_string()))) }</p>
                        { exercises_view(&homework.plan(), &link.callback(Event::Exercises)) }
                        <h2 class="homework-section">{ t!("Challenges") }</h2>
                        <ChallengePicker chosen={homework.challenges.clone()} toggle={link.callback(Event::ToggleChallenge)} />
                        <ol class="exam-items">{ for challenges.map(|(index, item)| self.challenge_row(ctx, index, *item)) }</ol>
                    </div>
                    <div class="exam-output">
                        if homework.task_count() == 0 {
                            <p class="empty">{ t!("Choose some exercises or challenges to get the link for your class.") }</p>
                        } else {
                            { output_view(homework) }
                        }
                    </div>
                </main>
            </div>
        }
    }
}

impl Editor {
    fn apply(&mut self, event: Event) -> Result<(), HomeworkError> {
        let homework = &mut self.homework;
        match event {
            Event::Title(title) => title.trim().clone_into(&mut homework.title),
            Event::Exercises(change) => {
                let mut plan = homework.plan();
                change.apply(&mut plan)?;
                homework.items = plan.items;
            }
            Event::ToggleChallenge(item) => {
                match homework.challenges.iter().position(|it| it.id() == item.id()) {
                    Some(index) => _ = homework.challenges.remove(index),
                    None => homework.add_challenge(item)?,
                }
            }
            Event::ChallengePoints(index, text) => {
                homework.challenges[index].points = Some(plan::parse_number(t!("Points"), &text, POINTS)?);
            }
        }
        Ok(())
    }

    fn challenge_row(&self, ctx: &Context<Self>, index: usize, item: ChallengeItem) -> Html {
        let exercise = format!("{} · {}", tr(item.lab.about.title), tr(item.challenge.title));
        html! {
            <li key={item.id()}>
                <span>{ format!("{}. {exercise}", self.homework.items.len() + index + 1) }</span>
                <Field label={t!("Points for {exercise}", exercise)} value={item.worth().to_string()}
                    on_commit={ctx.link().callback(move |text| Event::ChallengePoints(index, text))} />
                <button type="button" class="btn ghost" aria-label={t!("Remove: {challenge}", challenge = exercise)}
                    onclick={ctx.link().callback(move |_| Event::ToggleChallenge(item))}>{ "✕" }</button>
            </li>
        }
    }
}

fn output_view(homework: &Homework) -> Html {
    let packed = homework.clone();
    let download = move |_| {
        let package = scorm::package(&packed, &platform::full_address(""));
        // If the browser blocks the download, it shows its own message.
        let _ = platform::save_bytes(&packed.file_name("scorm", "zip"), "application/zip", &package);
    };
    html! {
        <>
            <section class="homework-card">
                <h2>{ t!("1. Give the link to your class") }</h2>
                <p>
                    { t!("Each student enters their ID, which decides the numbers in their exercises. They then get a link and a \
                        file to hand in.") }
                </p>
                <CopyLink label={t!("The link for your class")} address={homework.address()} />
                <p class="buttons">
                    <a class="btn" href={homework.address()} target="_blank">{ t!("Preview as a student") }</a>
                    <b>{ t!("Total: {points}", points = homework.worth()) }</b>
                </p>
            </section>
            <section class="homework-card">
                <h2>{ t!("2. Mark the hand-ins") }</h2>
                <p>{ t!("Collect the files or links in your usual way, then drop them all on the marking page.") }</p>
                <p>{ t!("A mark proves that an answer is right. It doesn't prove who found the answer.") }</p>
                <p class="buttons"><a class="btn" href={homework.mark_address()}>{ t!("Open the marking page") }</a></p>
            </section>
            <section class="homework-card">
                <h2>{ t!("Or use your learning platform") }</h2>
                <p>
                    { t!("Upload a SCORM 1.2 package to Moodle or a similar platform. The package gets each student's ID from the \
                        platform and reports their score. The package loads Netsplit from this site, so your students \
                        need access to the site.") }
                </p>
                <p class="buttons"><button type="button" class="btn" onclick={download}>{ t!("Download SCORM package") }</button></p>
            </section>
        </>
    }
}
