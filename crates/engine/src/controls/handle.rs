//! A shared handle to the player, which components use to detect when to redraw.

use crate::player::Player;
use std::cell::{Ref, RefCell, RefMut};
use std::rc::Rc;

/// A shared reference to a player. Two handles are equal if they were created at the same revision of the
/// same player, so a component with a handle in its props re-renders only when something has changed.
#[derive(Clone)]
pub struct PlayerHandle {
    player: Rc<RefCell<Player>>,
    revision: u64,
}

impl PartialEq for PlayerHandle {
    fn eq(&self, other: &Self) -> bool {
        Rc::ptr_eq(&self.player, &other.player) && self.revision == other.revision
    }
}

impl PlayerHandle {
    pub fn new(player: Player) -> Self {
        let revision = player.change_counter();
        PlayerHandle { player: Rc::new(RefCell::new(player)), revision }
    }

    pub fn from_shared(player: Rc<RefCell<Player>>) -> Self {
        let revision = player.borrow().change_counter();
        PlayerHandle { player, revision }
    }

    /// Returns the player's revision at the time this handle was created.
    pub fn revision(&self) -> u64 {
        self.revision
    }

    /// Returns a handle to the same player, at its current revision.
    #[must_use]
    pub fn with_current_revision(&self) -> Self {
        PlayerHandle { player: self.player.clone(), revision: self.player.borrow().change_counter() }
    }

    /// Returns a handle with a fixed revision, so that all such handles to one player compare equal.
    #[must_use]
    pub fn ignoring_revision(&self) -> Self {
        PlayerHandle { player: self.player.clone(), revision: 0 }
    }

    pub fn get(&self) -> Ref<'_, Player> {
        self.player.borrow()
    }

    pub fn get_mut(&self) -> RefMut<'_, Player> {
        self.player.borrow_mut()
    }
}
