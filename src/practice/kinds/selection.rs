//! Helpers for questions in which the reader selects some of the options.

use crate::practice::dice::Dice;
use crate::practice::{Answer, Verdict};

/// The answer that selects the items that pass the test.
pub fn select<T>(items: &[T], test: impl Fn(&T) -> bool) -> Answer {
    (0..).zip(items).filter(|(_, item)| test(item)).map(|(index, _)| index).collect()
}

/// The items that an answer selects.
pub fn selected<T: Clone>(items: &[T], answer: &Answer) -> Vec<T> {
    answer.iter().map(|index| items[*index as usize].clone()).collect()
}

/// The first option that is in only one of the two answers.
pub fn first_mistake(answer: &Answer, right: &Answer) -> Option<usize> {
    let differs = |index: &&u32| answer.contains(index) != right.contains(index);
    answer.iter().chain(right).filter(differs).min().map(|index| *index as usize)
}

/// A random choice of `count` items, kept in their order.
pub fn sample<T: Clone>(items: &[T], count: u32, dice: &mut Dice) -> Vec<T> {
    let drawn = dice.shuffled(0..items.len() as u32);
    let is_drawn = |index: &u32| drawn[*index as usize] < count;
    selected(items, &(0..items.len() as u32).filter(is_drawn).collect())
}

/// A verdict whose link has the explanation as its caption.
pub fn verdict(is_right: bool, sentences: &[String], link: impl FnOnce(&str) -> String) -> Verdict {
    let explanation = sentences.join(" ");
    Verdict { is_right, link: link(&explanation), explanation }
}
