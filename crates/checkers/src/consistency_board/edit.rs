//! Editing operations on a board.

use super::{Board, BoardOperation, Step};
use std::rc::Rc;

/// The maximum distance, in ticks, to search for a free slot around the point where a bar was dropped.
const REACH: u32 = 40;
/// The default length of a bar, in ticks.
pub const DEFAULT_TICKS: u32 = 4;

impl BoardOperation {
    /// Returns the tick from which the client's next bar can start. A bar without a reply occupies only one
    /// tick.
    pub fn end(&self) -> u32 {
        self.to.unwrap_or(self.from + 1)
    }
}

impl Board {
    /// Returns whether `client` is idle between two ticks, ignoring the bar at index `except`.
    pub fn is_free(&self, client: usize, (from, to): (u32, u32), except: Option<usize>) -> bool {
        let mut others = self.bars.iter().enumerate().filter(|(place, _)| Some(*place) != except);
        from < to && others.all(|(_, bar)| bar.client != client || bar.end() <= from || to <= bar.from)
    }

    /// Adds a bar if its slot is free, and returns whether the bar was added.
    pub fn add(&mut self, bar: BoardOperation) -> bool {
        let free = self.is_free(bar.client, (bar.from, bar.end()), None);
        if free {
            self.bars.push(bar);
        }
        free
    }

    /// Moves a bar to the free slot of `client` that is nearest to tick `from`. Returns `false` if there is
    /// no room.
    pub fn shift(&mut self, place: usize, client: usize, from: u32) -> bool {
        let length = self.bars[place].end() - self.bars[place].from;
        let mut near = (0..REACH).flat_map(|far| [from.checked_sub(far), Some(from + far)]).flatten();
        let free = near.find(|from| self.is_free(client, (*from, from + length), Some(place)));
        let Some(from) = free else { return false };
        let bar = &mut self.bars[place];
        bar.client = client;
        bar.from = from;
        bar.to = bar.to.map(|_| from + length);
        true
    }

    /// Moves the start or end of a bar to `tick`, or as close to it as possible.
    pub fn stretch(&mut self, place: usize, end: bool, tick: u32) {
        let bar = &self.bars[place];
        let client = bar.client;
        let mut from = bar.from;
        let mut to = bar.end();
        let goal = if end { tick.max(from + 1) } else { tick.min(to - 1) };
        // Move one tick at a time, so that the bar stops at the first obstacle.
        while (if end { to } else { from }) != goal {
            let step = |from: u32| if from < goal { from + 1 } else { from - 1 };
            let (next_from, next_to) = if end { (from, step(to)) } else { (step(from), to) };
            if !self.is_free(client, (next_from, next_to), Some(place)) {
                break;
            }
            from = next_from;
            to = next_to;
        }
        let bar = &mut self.bars[place];
        bar.from = from;
        bar.to = Some(to);
    }

    /// Returns the distinct values written to `key`, in bar order.
    pub fn written(&self, key: &str) -> Vec<Rc<str>> {
        let mut values: Vec<Rc<str>> = Vec::new();
        for step in self.bars.iter().flat_map(|bar| &bar.steps) {
            let Step::Write(on, value) = step else { continue };
            if **on == *key && !values.contains(value) {
                values.push(value.clone());
            }
        }
        values
    }

    /// Changes the value of a write. Reads of the old value are updated to match, unless another write also
    /// has the old value.
    pub fn rewrite(&mut self, (bar, step): (usize, usize), value: &Rc<str>) {
        let Step::Write(key, old) = self.bars[bar].steps[step].clone() else { return };
        self.bars[bar].steps[step] = Step::Write(key.clone(), value.clone());
        if self.written(&key).contains(&old) {
            return;
        }
        for step in self.bars.iter_mut().flat_map(|bar| &mut bar.steps) {
            if *step == Step::Read(key.clone(), Some(old.clone())) {
                *step = Step::Read(key.clone(), Some(value.clone()));
            }
        }
    }

    /// Removes or restores a bar's reply. A restored reply arrives within a few ticks, before the client's
    /// next bar.
    pub fn forget_answer(&mut self, place: usize, forgotten: bool) {
        let BoardOperation { client, from, .. } = self.bars[place];
        let free = |length: &u32| self.is_free(client, (from, from + length), Some(place));
        let length = (1..=DEFAULT_TICKS).rev().find(free).unwrap_or(1);
        self.bars[place].to = (!forgotten).then_some(from + length);
    }

    /// Returns a number greater than every number written or read so far.
    pub fn fresh_value(&self) -> Rc<str> {
        let values = self.bars.iter().flat_map(|bar| &bar.steps).filter_map(Step::value);
        let highest = values.filter_map(|value| value.parse::<u32>().ok()).max().unwrap_or(0);
        highest.saturating_add(1).to_string().into()
    }

    /// Adds a client with an unused name.
    pub fn add_client(&mut self) {
        let taken = |name: &String| self.clients.iter().any(|client| **client == **name);
        let fresh = (1..=self.clients.len() + 1).map(|number| format!("c{number}")).find(|name| !taken(name));
        self.clients.push(fresh.unwrap_or_default().into());
    }
}

#[cfg(test)]
mod tests {
    use super::super::{read, write};

    fn board(text: &str) -> super::Board {
        read(text).expect("a board")
    }

    #[test]
    fn a_moved_bar_snaps_to_the_nearest_free_place() {
        let mut board = board("a:0-3:x=1;a:4-6:x?1;b:0-9:x?");
        assert!(board.shift(0, 0, 5));
        assert_eq!(write(&board), "a:4-6:x?1;a:6-9:x=1;b:0-9:x?");
        assert!(board.shift(1, 1, 2), "behind what is there");
        assert_eq!(write(&board), "a:6-9:x=1;b:0-9:x?;b:9-11:x?1");
    }

    #[test]
    fn changing_a_written_value_updates_the_reads_that_returned_it() {
        let mut board = board("a:0-3:x=1;b:4-6:x?1;b:7-9:y?1");
        board.rewrite((0, 0), &"5".into());
        board.forget_answer(0, true);
        assert_eq!(write(&board), "a:0-:x=5;b:4-6:x?5;b:7-9:y?1");
        board.forget_answer(0, false);
        assert_eq!(write(&board), "a:0-4:x=5;b:4-6:x?5;b:7-9:y?1");
    }

    #[test]
    fn a_stretched_bar_stops_at_its_neighbour() {
        let mut board = board("a:0-3:x=1;a:5-6:x?1");
        board.stretch(0, true, 8);
        board.stretch(1, false, 9);
        board.stretch(1, true, 2);
        assert_eq!(write(&board), "a:0-5:x=1;a:5-6:x?1");
        assert_eq!((&*board.fresh_value(), board.written("x").len()), ("2", 1));
    }
}
