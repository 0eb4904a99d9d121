//! `netsplit test`.

#![expect(clippy::disallowed_types, reason = "real time limits shrinking, and paces native processes")]

mod args;
#[cfg(unix)]
mod native;
mod output;
mod subject;

pub use args::Args;

use crate::progress;
use netsplit_catalogue::route;
use netsplit_checkers::slices::finish;
use netsplit_programs::lab::LabId;
use netsplit_programs::{
    Host, Phase, Plan, Plans, Progress, Report, Session, Summary, Test, Verdict, recording,
};
use output::Output;
use std::cell::Cell;
use std::path::Path;
use std::process::ExitCode;
use std::time::Instant;
use subject::Subject;

/// A longer link would push the story off the screen.
const LINK_LETTERS_MAX: usize = 1_000;

pub fn test(args: &Args) -> Result<(String, ExitCode), String> {
    match run(args) {
        Err(why) if args.json => {
            crate::say::complain(format_args!("netsplit: {why}"));
            Ok((output::refusal_json(&why), ExitCode::from(2)))
        }
        result => result,
    }
}

fn run(args: &Args) -> Result<(String, ExitCode), String> {
    if args.log_net_send {
        return Err("--log-net-send and --log-net-recv aren't supported. To see the messages, add \
                    `--record run.json`, and open that file in the browser or with `netsplit open`"
            .to_owned());
    }
    let session = Session {
        runs: args.runs,
        shrink_seconds: args.shrink_time,
        is_recorded: args.record.is_some(),
        looks_further: !args.no_further_runs,
        ..Session::new(plans(args)?)
    };
    // An argument can be the script that `--bin` interprets.
    crate::input::protect(&args.bin);
    args.arguments.iter().filter(|name| Path::new(name).is_file()).for_each(crate::input::protect);
    let failure = args.replay.is_none().then_some(&*args.output);
    crate::output::check(&failure.into_iter().chain(args.record.as_deref()).collect::<Vec<_>>())?;
    let subject = Subject::load(args)?;
    let terminal = Terminal {
        subject: &subject,
        shows_logs: args.log_stderr,
        began: Instant::now(),
        shown: Cell::default(),
    };
    let (summary, report) = finish(session.run(&terminal))?;
    let mut output =
        Output { link: link(&subject, &summary, &report), summary, saved: None, recording: None };
    if output.summary.verdict == Verdict::Violation && args.replay.is_none() {
        output.saved = save(&args.output, &report.plan.to_json());
    }
    if let Some(path) = &args.record {
        output.recording = recording(&report).and_then(|text| save(path, &text));
    }

    let recording_failed = args.record.is_some() && output.recording.is_none();
    let code = match output.summary.verdict {
        Verdict::Violation => 1,
        Verdict::Pass if !recording_failed => 0,
        _ => 2,
    };
    Ok((if args.json { output.json() } else { output.text(args) }, ExitCode::from(code)))
}

fn plans(args: &Args) -> Result<Plans, String> {
    if let Some(path) = &args.replay {
        let plan = Plan::from_json(&crate::input::text_or_stdin(path)?);
        return plan.map(Plans::Saved).map_err(|why| format!("{}: {why}", path.display()));
    }
    let options = args.settings.options()?;
    options.validate().map_err(|why| why.to_string())?;
    Ok(Plans::Generated { options, first_seed: args.seed })
}

fn link(subject: &Subject, summary: &Summary, report: &Report) -> Option<String> {
    summary.failure.as_ref()?;
    let module = subject.hash()?;
    summary.options.check_size_for_page().ok()?;
    let scenario = LabId::new(module, summary.options.clone()).scenario(report)?;
    Some(route::address(&scenario)).filter(|link| link.len() <= LINK_LETTERS_MAX)
}

struct Terminal<'a> {
    subject: &'a Subject,
    shows_logs: bool,
    began: Instant,
    shown: Cell<Option<Progress>>,
}

impl Host for Terminal<'_> {
    fn test(&self, is_repeat: bool) -> Result<Test, String> {
        self.subject.test(self.shows_logs && !is_repeat)
    }

    fn seconds(&self) -> f64 {
        self.began.elapsed().as_secs_f64()
    }

    fn is_interrupted(&self) -> bool {
        progress::is_interrupted()
    }

    fn on_progress(&self, now: Progress) {
        if let Some(before) = self.shown.replace(Some(now))
            && (before.phase, before.seed) == (now.phase, now.seed)
            && let Some(passed) = now.seconds.checked_sub(before.seconds)
        {
            return progress::advance(passed);
        }
        let (activity, unit) = match now.phase {
            Phase::Requests => (format!("testing with seed {}", now.seed), "seconds of requests"),
            Phase::Checks => ("waiting for the final reads and the checks".to_owned(), "seconds"),
            Phase::Shrinking => ("shrinking the failure".to_owned(), "seconds"),
            Phase::LookingFurther => ("looking further after the pass".to_owned(), "seconds of work"),
        };
        progress::begin_counted(activity, unit, now.seconds_max);
        progress::advance(now.seconds);
    }
}

/// Returns the file's name if it was written. The verdict is worth printing either way.
fn save(path: &Path, text: &str) -> Option<String> {
    let complain = |why| crate::say::complain(format_args!("netsplit: {why}"));
    crate::output::write_whole(path, text.as_bytes())
        .map_err(complain)
        .ok()
        .map(|()| path.display().to_string())
}
