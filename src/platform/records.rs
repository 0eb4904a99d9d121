//! Local storage for work that must not get lost unnoticed. A record that the browser refuses stays in memory, and
//! the browser then asks before it closes or reloads the page.

use super::{Listener, listen, persistence, stored, window};
use std::cell::RefCell;
use web_sys::Storage;

#[derive(Clone, Copy)]
pub enum Problem {
    Full,
    Unavailable,
}

struct Refused {
    key: String,
    value: String,
    _warning: Listener,
}

thread_local! {
    static REFUSED: RefCell<Vec<Refused>> = const { RefCell::new(Vec::new()) };
}

fn storage() -> Option<Storage> {
    window().local_storage().ok()?
}

/// Makes the browser ask before it closes or reloads the page, until the listener is dropped.
pub fn ask_before_unloading() -> Listener {
    listen("beforeunload", web_sys::Event::prevent_default)
}

pub(super) fn keys_in(storage: &Storage) -> Vec<String> {
    (0..storage.length().unwrap_or(0)).filter_map(|index| storage.key(index).ok()?).collect()
}

pub fn keys(prefix: &str) -> Vec<String> {
    let mut keys: Vec<_> = REFUSED.with_borrow(|all| all.iter().map(|record| record.key.clone()).collect());
    if let Some(storage) = storage() {
        keys.extend(keys_in(&storage));
    }
    keys.retain(|key| key.starts_with(prefix));
    keys.sort();
    keys.dedup();
    keys
}

pub fn read(key: &str) -> Option<String> {
    let refused = REFUSED.with_borrow(|all| Some(all.iter().find(|record| record.key == key)?.value.clone()));
    refused.or_else(|| stored(key))
}

pub fn write(key: &str, value: String) {
    persistence::request();
    REFUSED.with_borrow_mut(|all| {
        all.retain(|record| record.key != key);
        all.push(Refused { key: key.to_owned(), value, _warning: ask_before_unloading() });
    });
    flush();
}

pub fn remove(key: &str) {
    REFUSED.with_borrow_mut(|all| all.retain(|record| record.key != key));
    if let Some(storage) = storage() {
        let _ = storage.remove_item(key);
    }
    flush();
}

fn flush() {
    let Some(storage) = storage() else { return };
    REFUSED.with_borrow_mut(|all| all.retain(|record| storage.set_item(&record.key, &record.value).is_err()));
}

/// Says why some records are only in memory, if any are.
pub fn problem() -> Option<Problem> {
    if REFUSED.with_borrow(Vec::is_empty) {
        return None;
    }
    let has_content = storage().is_some_and(|storage| storage.length().is_ok_and(|length| length > 0));
    Some(if has_content { Problem::Full } else { Problem::Unavailable })
}
