//! The player behind a handle that says whether there is anything new to be drawn.

use crate::player::Player;
use std::cell::{Ref, RefCell, RefMut};
use std::rc::Rc;

/// The player, shared by whoever shows it. Two handles are equal when they showed the same moment when they were
/// made, so that a component whose properties hold one renders again only when something has changed.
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
    /// A handle on a new player.
    pub fn new(player: Player) -> Self {
        let revision = player.change_counter();
        PlayerHandle { player: Rc::new(RefCell::new(player)), revision }
    }

    /// A handle on a player that somebody else owns too.
    pub fn from_shared(player: Rc<RefCell<Player>>) -> Self {
        let revision = player.borrow().change_counter();
        PlayerHandle { player, revision }
    }

    /// What the player's revision was when this handle was made.
    pub fn revision(&self) -> u64 {
        self.revision
    }

    /// The same player, as it stands now.
    #[must_use]
    pub fn with_current_revision(&self) -> Self {
        PlayerHandle { player: self.player.clone(), revision: self.player.borrow().change_counter() }
    }

    /// A handle that is equal to every other one of its kind on the same player, whatever that shows.
    #[must_use]
    pub fn ignoring_revision(&self) -> Self {
        PlayerHandle { player: self.player.clone(), revision: 0 }
    }

    /// Looks at the player.
    pub fn get(&self) -> Ref<'_, Player> {
        self.player.borrow()
    }

    /// Changes the player.
    pub fn get_mut(&self) -> RefMut<'_, Player> {
        self.player.borrow_mut()
    }
}
