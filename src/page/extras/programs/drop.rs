//! What happens to a module or a saved failure that is dropped or chosen.

use super::{open, test};
use crate::page::dropped_file::kind_of;
use crate::page::widgets::toast;
use crate::platform::{self, file_store};
use gloo_timers::future::TimeoutFuture;
use netsplit_catalogue::file::{FileKind, text};
use netsplit_catalogue::lazy::LoadError;
use netsplit_catalogue::{link, route};
use netsplit_checkers::slices::advance;
use netsplit_engine::controls::PlayerHandle;
use netsplit_engine::player::queries;
use netsplit_engine::scenario::Scenario;
use netsplit_logs::printable;
use netsplit_programs::lab::LabId;
use netsplit_programs::probe::{Detection, Reason, detect};
use netsplit_programs::{Options, Plan, Preset};
use netsplit_text::{capital, t};
use netsplit_wasi::Fault;
use netsplit_wasi::limits::MODULE_BYTES;
use std::cell::{Cell, RefCell};
use std::rc::Rc;
use web_sys::File;

const NAME_LETTERS_MAX: usize = 60;
/// How long the probes run before the browser gets a turn.
const SLICE_MS: f64 = 40.0;

thread_local! {
    /// The player of the module's lab that is open.
    pub static ON_STAGE: RefCell<Option<PlayerHandle>> = const { RefCell::new(None) };
    /// The options of a failure that was dropped before its module.
    static PENDING_OPTIONS: RefCell<Option<Options>> = const { RefCell::new(None) };
    /// Counts the modules, so that a slow one can't replace a later one.
    static DROPS: Cell<u32> = const { Cell::new(0) };
}

/// Opens a file from a chooser that asked for a module.
pub fn choose(file: File) {
    choose_as(file, FileKind::Module);
}

pub fn choose_failure(file: File) {
    choose_as(file, FileKind::Failure);
}

fn choose_as(file: File, expected: FileKind) {
    yew::platform::spawn_local(async move {
        toast::loading(&file.name());
        let kind = kind_of(&file).await;
        open_or_alert(
            &file,
            if matches!(kind, FileKind::Module | FileKind::Failure) { kind } else { expected },
        )
        .await;
    });
}

pub async fn open_file(file: File, kind: FileKind) -> Result<(), LoadError> {
    open::prepare().await?;
    open_or_alert(&file, kind).await;
    Ok(())
}

async fn open_or_alert(file: &File, kind: FileKind) {
    let name = printable(&file.name().replace('\t', " "), NAME_LETTERS_MAX);
    let opened = match (read(file).await, kind) {
        (Ok(bytes), FileKind::Module) => open_module(&name, bytes.into()).await,
        (Ok(bytes), _) => {
            text::load(bytes).await.map_err(|why| sentence(&why)).and_then(|text| open_failure(&text))
        }
        (Err(why), _) => Err(why),
    };
    if let Err(why) = opened {
        toast::alert(t!("Netsplit can't open “{name}”. {why}", name, why));
    }
}

async fn read(file: &File) -> Result<Vec<u8>, String> {
    if file.size() > MODULE_BYTES as f64 {
        return Err(Fault::TooLarge.to_string());
    }
    platform::read_bytes(file).await.map_err(|why| sentence(&why))
}

fn sentence(why: &str) -> String {
    format!("{}.", capital(why))
}

fn open_failure(text: &str) -> Result<(), String> {
    let options = Plan::from_json(text).map_err(|why| why.to_string())?.options;
    options.check_size_for_page()?;
    test::offer_failure(text);
    let workload = options.workload;
    let is_lab_open = ON_STAGE.with_borrow(Option::is_some);
    if is_lab_open && current_lab().is_some_and(|id| id.options.workload == workload) {
        toast::hide();
    } else {
        toast::prompt(t!(
            "This failure comes from the workload {workload}. Now drop the .wasm file to try it on.",
            workload
        ));
        PENDING_OPTIONS.set(Some(options));
    }
    Ok(())
}

async fn open_module(name: &str, bytes: Rc<[u8]>) -> Result<(), String> {
    let number = DROPS.get() + 1;
    DROPS.set(number);
    let program = open::compile(&bytes).await?;

    let expected = PENDING_OPTIONS.with_borrow(Clone::clone).or_else(|| Some(current_lab()?.options));
    let hints = [expected.map(|options| Preset::usual(options.workload)), Preset::in_file_name(name)];
    let hints: Vec<Preset> = hints.into_iter().flatten().collect();
    let probes = async {
        toast::progress(t!("Finding out which workload {name} serves…", name));
        detect(&program, &hints).await
    };
    let Some(detection) = in_slices(probes, || DROPS.get() == number).await else { return Ok(()) };

    let hash = open::install(name.to_owned(), bytes.clone(), program);
    // If the browser has no room, a reload asks for the file.
    file_store::write(&hash.to_string(), &bytes).await;
    let (address, note) = destination(name, &LabId::for_preset(hash, detection.preset), detection);
    platform::go_afresh(&address);
    match note {
        Some(note) => toast::note(note),
        None => toast::hide(),
    }
    Ok(())
}

/// Returns where a new module leads, and what to tell the reader about that.
fn destination(name: &str, detected: &LabId, detection: Detection) -> (String, Option<String>) {
    let hash = detected.module;
    let workload = detected.options.workload;
    // The module that a link asks for belongs to that link, whatever it serves.
    if ON_STAGE.with_borrow(Option::is_none) && current_lab().is_some_and(|id| id.module == hash) {
        return (platform::hash(), None);
    }
    if let Some(options) = PENDING_OPTIONS.take().filter(|options| options.workload == workload) {
        return (open::start_address(&LabId::new(hash, options)), None);
    }
    let Some(old) = current_lab().filter(|old| old.options.workload == workload) else {
        return (open::start_address(detected), explain(name, detection));
    };
    let new = old.with_module(hash);
    let note = if old == new {
        t!("{name} hasn't changed, so this is the same run.", name)
    } else {
        t!("Netsplit replays this run on the new build, {name}, with the same requests and faults.", name)
    };
    match replay_address(&new) {
        Some(address) => (address, Some(note)),
        None => (open::start_address(&new), None),
    }
}

/// Returns the module's lab that is open, or whose link is waiting for a module.
fn current_lab() -> Option<LabId> {
    let id = LabId::parse(route::lab_ids(&platform::hash()).first()?)?;
    id.options.check_size_for_page().is_ok().then_some(id)
}

/// Returns the address of the current run in another lab.
fn replay_address(id: &LabId) -> Option<String> {
    let (run, plays) = if let Some(player) = ON_STAGE.with_borrow(Clone::clone) {
        let player = player.get();
        // If the old build stopped the run, the reader wants to see the new one get further.
        (queries::to_scenario(&player.timeline), player.pace.is_playing() || player.world().is_stuck())
    } else {
        let run = link::decode(platform::hash().strip_prefix("#/m/")?.split('?').next()?).ok()?;
        let plays = run.run_check.is_none();
        (run, plays)
    };
    // A caption describes what the old build did.
    let replay = Scenario { caption: String::new(), ..run.replayed_in(open::lab(id.clone())?) };
    Some(route::address(&replay) + if plays { "" } else { "?playing=off" })
}

/// Explains a choice that could surprise the reader. Any other speaks for itself in the title row.
fn explain(name: &str, Detection { preset, reason }: Detection) -> Option<String> {
    match reason {
        Reason::Answers => None,
        Reason::AnswersAlone => Some(t!(
            "{name} sent nothing to other nodes, so it runs as challenge {challenge}, on one node. You can \
             change that above the stage.",
            name,
            challenge = preset
        )),
        Reason::Guess => Some(t!(
            "Netsplit guessed that {name} serves {workload}. You can choose another workload above the stage.",
            name,
            workload = preset.options().workload
        )),
    }
}

/// Runs `work` without blocking the page, for as long as it is wanted.
async fn in_slices<T>(work: impl Future<Output = T>, is_wanted: impl Fn() -> bool) -> Option<T> {
    let mut work = Box::pin(work);
    while is_wanted() {
        let end = platform::now() + SLICE_MS;
        while platform::now() < end {
            if let Some(result) = advance(work.as_mut()) {
                return Some(result);
            }
        }
        TimeoutFuture::new(0).await;
    }
    None
}
