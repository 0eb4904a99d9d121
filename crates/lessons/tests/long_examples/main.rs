//! Tests that playing an example takes work in proportion to its steps. Work is counted in allocations, because unlike
//! time they don't depend on the machine. The count covers all threads, so this program must have only one test.

mod texts;

use netsplit_draw::stage::static_figure;
use netsplit_lessons::check::findings;
use netsplit_lessons::example::{read_lesson, run_of};
use netsplit_lessons::{Guide, State};
use stats_alloc::{INSTRUMENTED_SYSTEM, Region, StatsAlloc};
use std::alloc::System;
use std::rc::Rc;

#[global_allocator]
static HEAP: &StatsAlloc<System> = &INSTRUMENTED_SYSTEM;

fn check(text: &str) {
    assert_eq!(findings(text, static_figure::texts), []);
}

fn run(text: &str) {
    run_of(text).expect("the example has no mistakes");
}

/// Goes to the last step, as the page does for a link to it.
fn skip_to_end(text: &str) {
    let lesson = read_lesson(text).expect("the example has no mistakes");
    let mut player = netsplit_lessons::player(&lesson).expect("the lab is there");
    let mut guide = Guide::begin_on_page(Rc::new(lesson), &mut player, false);
    while *guide.state() != State::Over {
        assert!(!matches!(guide.state(), State::Stuck(_)), "{:?}", guide.state());
        guide.press_in_passing(&mut player);
    }
}

#[test]
fn four_times_the_steps_take_less_than_five_times_the_work() {
    for (kind, lab, scripts) in texts::KINDS {
        for (job, play) in [("check", check as fn(&str)), ("run", run), ("skip", skip_to_end)] {
            // For its feedback, the page tries each question on a copy of the run, which has all inputs so far.
            if kind == "questions" && job == "skip" {
                continue;
            }
            let [short, long] = [128, 512].map(|steps| {
                let text = texts::example(lab, scripts, steps);
                let region = Region::new(HEAP);
                play(&text);
                region.change().allocations
            });
            assert!(long < 5 * short, "{job}, {kind}: {short} and {long} allocations");
        }
    }
}
