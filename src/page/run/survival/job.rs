//! Runs a survey in a worker or, where there are none, between the page's frames.

use super::report::Report;
use crate::platform::{self, JobKind, Worker};
use gloo_timers::future::TimeoutFuture;
use netsplit_catalogue::{labs, languages, link};
use netsplit_engine::scenario::Scenario;
use netsplit_survival::Survey;
use std::rc::Rc;
use yew::Callback;
use yew::platform::spawn_local;

/// On the main thread, no further trial begins after this long, in ms. That leaves half of a frame to the stage.
const STRETCH: f64 = 6.0;
/// The page then gets this long to itself, in ms.
const PAUSE: u32 = 6;

/// A survey that is under way. Dropping it stops the survey.
pub struct Job {
    worker: Option<Worker>,
    /// A survey on the main thread goes on for as long as this exists.
    lifeline: Rc<()>,
}

impl Job {
    /// `on_report` receives the table so far, or `None` if the survey has failed.
    pub fn start(setup: &Scenario, on_report: Callback<Option<Report>>) -> Self {
        let tell = on_report.clone();
        let on_update = move |bytes: Option<Vec<u8>>| tell.emit(bytes.as_deref().and_then(read));
        match Worker::start(JobKind::Survey, link::encode(setup).as_bytes(), on_update) {
            None => Job::start_on_main_thread(setup, on_report),
            worker => Job { worker, lifeline: Rc::default() },
        }
    }

    pub fn start_on_main_thread(setup: &Scenario, on_report: Callback<Option<Report>>) -> Self {
        let job = Job { worker: None, lifeline: Rc::default() };
        let lifeline = Rc::downgrade(&job.lifeline);
        let order = link::encode(setup).into_bytes();
        spawn_local(async move {
            TimeoutFuture::new(PAUSE).await;
            let mut work = begin(order).await;
            let mut is_over = false;
            while !is_over {
                TimeoutFuture::new(PAUSE).await;
                if lifeline.strong_count() == 0 {
                    return;
                }
                let Some(work) = &mut work else { return on_report.emit(None) };
                let bytes;
                let start = platform::now();
                (bytes, is_over) = work(&mut || platform::now() - start >= STRETCH);
                on_report.emit(read(&bytes));
            }
        });
        job
    }

    pub fn has_worker(&self) -> bool {
        self.worker.is_some()
    }
}

fn read(bytes: &[u8]) -> Option<Report> {
    postcard::from_bytes(bytes).ok()
}

/// Prepares to survey the setup whose link's payload is `order`.
pub async fn begin(order: Vec<u8>) -> Option<platform::Work> {
    let setup = link::decode(str::from_utf8(&order).ok()?).inspect_err(platform::warn).ok()?;
    labs::load(&setup.lab).await.inspect_err(platform::warn).ok()?;
    // Without the translations, the table is in English.
    let _ = languages::load_texts(&languages::SURVIVAL).await;
    let mut survey = Survey::new(labs::find(&setup.lab)?, &setup).inspect_err(platform::warn).ok()?;
    Some(Box::new(move |enough| {
        // New rows are reported immediately.
        let groups = survey.complete_group_count();
        survey.step();
        while !survey.is_complete() && survey.complete_group_count() == groups && !enough() {
            survey.step();
        }
        let report = Report::of(&survey);
        let bytes = postcard::to_vec(&report).expect("a report is plain data, which postcard can write");
        (bytes, report.is_complete)
    }))
}
