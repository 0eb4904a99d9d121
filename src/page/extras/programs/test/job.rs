//! A test session as a job, which works in the same way in a worker and on the main thread.

use crate::page::extras::programs::open;
use crate::platform::Work;
use netsplit_checkers::slices::advance;
use netsplit_engine::scenario::payload;
use netsplit_programs::lab::LabId;
use netsplit_programs::runtime::{Forward, Program};
use netsplit_programs::{Host, Progress, Report, Session, Summary, Test, Verdict};
use serde::{Deserialize, Serialize};
use std::cell::RefCell;
use std::rc::Rc;

/// A worker shares the memory of its tab.
const MEMORY_MB_MAX: u64 = 1_000;

#[derive(Serialize, Deserialize)]
pub enum Update {
    Progress(Progress),
    /// A failure that has yet to be shrunk, or a pass before the further runs. It is what remains if the reader cancels.
    Decided(Outcome),
    Ended(Result<Outcome, String>),
}

#[derive(Serialize, Deserialize)]
pub struct Outcome {
    pub summary: Box<Summary>,
    /// The contents of `netsplit-failure.json`.
    pub file: Option<String>,
    /// The link payload of a violation or a crash, unless the run is too long.
    pub replay: Option<String>,
}

pub struct Job {
    lab: LabId,
    session: Session,
    program: Program,
    updates: RefCell<Vec<Update>>,
}

pub async fn begin_in_worker(message: Vec<u8>) -> Option<Work> {
    let ((lab, session), module): ((&str, &str), _) = postcard::take_from_bytes(&message).ok()?;
    open::load_texts().await;
    let program = open::compile(module).await.ok()?;
    Some(Job::new(LabId::parse(lab)?, serde_json::from_str(session).ok()?, program).begin())
}

impl Job {
    pub fn new(lab: LabId, session: Session, program: Program) -> Self {
        Job { lab, session, program, updates: RefCell::default() }
    }

    /// Returns what [`begin_in_worker`] reads. The session is JSON, because postcard can't read tagged requests.
    pub fn message(&self, module: &[u8]) -> Option<Vec<u8>> {
        let header = (self.lab.to_string(), serde_json::to_string(&self.session).ok()?);
        Some([&postcard::to_vec(&header).ok()?, module].concat())
    }

    /// Each stretch of the work yields a list of [`Update`]s in JSON.
    pub fn begin(self) -> Work {
        let job = Rc::new(self);
        let mut work = Box::pin(job.clone().run());
        Box::new(move |is_enough| {
            let is_over = loop {
                let is_over = advance(work.as_mut()).is_some();
                if is_over || is_enough() {
                    break is_over;
                }
            };
            (serde_json::to_vec(&job.updates.take()).expect("an update is plain data"), is_over)
        })
    }

    async fn run(self: Rc<Self>) {
        let result = self.session.run(&*self).await.map(|(summary, report)| self.outcome(&summary, &report));
        self.updates.borrow_mut().push(Update::Ended(result));
    }

    fn outcome(&self, summary: &Summary, report: &Report) -> Outcome {
        let file = match summary.verdict {
            Verdict::Violation => Some(report.plan.to_json()),
            // The report's plan stops at the crash, which would leave too little to judge the next build.
            Verdict::Error => self.session.plans.nth(summary.runs - 1).ok().map(|plan| plan.to_json()),
            Verdict::Pass | Verdict::Inconclusive => None,
        };
        let scenario = summary.has_counterexample().then(|| self.lab.scenario(report)).flatten();
        let replay = scenario.map(|scenario| payload::encode(&scenario, None));
        let replay = replay.filter(|link| payload::decode_checked(link).is_ok());
        Outcome { summary: summary.clone().into(), file, replay }
    }
}

impl Host for Job {
    fn test(&self, _: bool) -> Result<Test, String> {
        Ok(Test::new(Rc::new(Forward::new(self.program.clone()).with_memory_limit(MEMORY_MB_MAX))))
    }

    fn seconds(&self) -> f64 {
        js_sys::Date::now() / 1_000.0
    }

    fn on_progress(&self, progress: Progress) {
        self.updates.borrow_mut().push(Update::Progress(progress));
    }

    fn on_verdict(&self, summary: &Summary, report: &Report) {
        self.updates.borrow_mut().push(Update::Decided(self.outcome(summary, report)));
    }
}
