//! The runs without faults into which the failures are injected.

use crate::run::Run;
use netsplit_sim::Input;

/// Each failure is tried this often, each time with another seed and at another point of a request.
pub const TRIALS: usize = 6;

/// A run that has stopped in the middle of its work.
pub struct Healthy {
    pub run: Run,
    /// Whether users wait for the lab's work. If not, only the main button starts any.
    is_awaited: bool,
}

impl Healthy {
    /// Lets a run become healthy, and stops it during a request: the later, the higher `turn` is.
    pub fn new(mut run: Run, turn: usize) -> Self {
        let longest_wait = run.let_recover().longest_wait.filter(|wait| *wait > 0);
        let usual = run.world.spans().map_or(run.usual_wait(), |spans| spans.usual);
        let is_awaited = longest_wait.is_some();
        press_main_button(&mut run);
        // No user waits for some work, such as the spreading of a rumour. It is in its stride in its middle third.
        let request_time = longest_wait.unwrap_or(usual / 3);
        if !is_awaited {
            run.wait(usual / 3);
        }
        // Every other failure strikes during a burst of requests.
        if turn % 2 == 1 {
            run.request_for_all();
        }
        run.wait(request_time * (turn as u64 + 1) / TRIALS as u64);
        Healthy { run, is_awaited }
    }

    /// Gives a copy of the run new work, which shows what a failure does to later requests.
    pub fn give_work(&self, copy: &mut Run) {
        copy.request_for_all();
        if !self.is_awaited {
            press_main_button(copy);
        }
    }
}

fn press_main_button(run: &mut Run) {
    let work = run.world.work().map(|work| work.input);
    // A button that changes a setting would change the question.
    run.request(work.filter(|input| !matches!(input, Input::Set { .. })));
}
