//! Opens a file that is dropped on any page: an example, a scenario file, a program, a saved failure or a log.

mod text_file;

use crate::page::plugins;
use crate::page::widgets::file_button::files_in;
use crate::page::widgets::toast;
use crate::platform::{self, Listener};
use netsplit_catalogue::file::FileKind;
use netsplit_catalogue::lazy::{Lazy, LoadFuture, lazy};
use netsplit_engine::extras::{Extra, LeftOut};
use netsplit_text::{capital, t};
use wasm_bindgen::JsCast;
use web_sys::{DataTransfer, DragEvent, File};

type ClaimFile = fn(File) -> LoadFuture<bool>;

static CLAIM_FILE: Lazy<ClaimFile> =
    lazy!(dropped_file: ClaimFile = |file| Box::pin(async { Ok(claim(file).await) }));

/// Opens any files that are dropped on the window.
pub fn listen_for_files() -> [Listener; 2] {
    let over = platform::listen("dragover", |event| {
        claim_files(event);
    });
    let dropped = platform::listen("drop", move |event| {
        let Some(files) = claim_files(event).and_then(|data| files_in(&data.files()?)) else { return };
        yew::platform::spawn_local(async {
            if !opens_elsewhere(&files[0]).await {
                if let Some(logs) = plugins::LOGS.get() {
                    (logs.keep_files)(files);
                }
                let hash = platform::hash();
                platform::go_afresh(if hash.starts_with("#/open") { &hash } else { "#/open" });
            }
        });
    });
    [over, dropped]
}

/// Opens a file unless it might be a log, and returns whether it has dealt with the file.
pub async fn opens_elsewhere(file: &File) -> bool {
    let Ok(claim) = CLAIM_FILE.load().await else { return false };
    claim(file.clone()).await.unwrap_or(false)
}

async fn claim(file: File) -> bool {
    let kind = kind_of(&file).await;
    let opened = match kind {
        FileKind::OtherJson | FileKind::OtherText => return false,
        FileKind::Module | FileKind::Failure => open_program(file.clone(), kind).await,
        _ => text_file::address(&file, kind).await.map(|address| platform::go_afresh(&address)),
    };
    if let Err(why) = opened {
        let why = format!("{}.", capital(why.trim_end_matches('.')));
        toast::alert(t!("Netsplit can't open “{name}”. {why}", name = file.name(), why));
    }
    true
}

pub async fn kind_of(file: &File) -> FileKind {
    let head = match file.slice_with_i32_and_i32(0, FileKind::HEAD_BYTES as i32) {
        Ok(head) => platform::read_bytes(&head).await.unwrap_or_default(),
        Err(_) => Vec::new(),
    };
    FileKind::of(&file.name(), &head)
}

async fn open_program(file: File, kind: FileKind) -> Result<(), String> {
    let programs = plugins::PROGRAMS.get().ok_or_else(|| LeftOut(Extra::Programs).to_string())?;
    toast::loading(&file.name());
    async { programs.open_file.load().await?(file, kind).await }.await.map_err(|why| why.to_string())
}

/// If the dragged data includes files and no other handler has claimed the event, prevents the browser from
/// opening the files and returns the data.
fn claim_files(event: &web_sys::Event) -> Option<DataTransfer> {
    let data = event.dyn_ref::<DragEvent>()?.data_transfer()?;
    (data.types().includes(&"Files".into(), 0) && !event.default_prevented()).then(|| {
        event.prevent_default();
        data
    })
}
