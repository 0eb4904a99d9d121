//! The labs of users' WebAssembly modules. The catalogue can't create them, because an id doesn't hold the module.

use netsplit_engine::lab::Lab;
use std::cell::RefCell;

thread_local! {
    static LABS: RefCell<Vec<&'static Lab>> = const { RefCell::new(Vec::new()) };
}

/// Lets links refer to a module's lab.
pub fn register(lab: &'static Lab) {
    LABS.with_borrow_mut(|labs| labs.push(lab));
}

pub(super) fn find(id: &str) -> Option<&'static Lab> {
    LABS.with_borrow(|labs| labs.iter().rev().copied().find(|lab| lab.about.id == id))
}
