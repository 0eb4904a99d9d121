//! Labs that run a user's own protocol. In the browser, the interpreter is loaded only when such a lab is
//! opened.

use super::Card;
use crate::languages::{self, learn_texts};
use crate::lazy::{Lazy, LoadError, LoadFuture, lazy};
use netsplit_engine::lab::{Compression, Lab};
use netsplit_playground::samples::{EXAMPLES, EXERCISES, Example, Exercise};
use netsplit_playground::{COMPRESSION, ID_PREFIX, PLAYGROUND_ID, Program};
use netsplit_text::msg;
use std::sync::{Mutex, PoisonError};

/// The card shared by all playground labs.
pub static PLAYGROUND: Card =
    Card { id: PLAYGROUND_ID, standard_name: None, title: msg!("Playground"), family: None };

pub struct Playground {
    pub examples: &'static [Example],
    pub exercises: &'static [Exercise],
    pub(crate) compression: Compression,
    prepare: fn() -> LoadFuture<()>,
    open: fn(&str) -> Option<&'static Lab>,
}

static LOADED: Lazy<&'static Playground> = lazy!(playground: &'static Playground = const { &Playground { examples: &EXAMPLES, exercises: &EXERCISES, compression: COMPRESSION, prepare, open } });

/// Returns the playground, if it is loaded.
pub fn playground() -> Option<&'static Playground> {
    LOADED.get()
}

/// Returns whether the lab or page with the given id needs the playground.
pub(super) fn is_needed_for(id: &str) -> bool {
    id == PLAYGROUND.id || id.starts_with(ID_PREFIX)
}

pub(super) async fn load() -> Result<(), LoadError> {
    (LOADED.load().await?.prepare)().await
}

pub(super) fn find(id: &str) -> Option<&'static Lab> {
    (playground()?.open)(id)
}

fn prepare() -> LoadFuture<()> {
    Box::pin(async {
        // If the translations fail to load, the playground falls back to English.
        let _ = learn_texts(&languages::PLAYGROUND).await;
        if netsplit_playground::prepare().await { Ok(()) } else { Err(LoadError) }
    })
}

fn open(id: &str) -> Option<&'static Lab> {
    static LABS: Mutex<Vec<&'static Lab>> = Mutex::new(Vec::new());
    let program = Program::open(id)?;
    let mut labs = LABS.lock().unwrap_or_else(PoisonError::into_inner);
    let known = labs.iter().rev().copied().find(|lab| std::ptr::eq(lab.about, &raw const program.about));
    Some(known.unwrap_or_else(|| {
        let lab = program.new_lab();
        labs.push(lab);
        lab
    }))
}
