//! Between servers, entries or records and the indices that stand for them in an answer.

use crate::practice::Answer;

/// What the reader sees of each item.
pub fn names(items: impl IntoIterator<Item = impl ToString>) -> Vec<String> {
    items.into_iter().map(|item| item.to_string()).collect()
}

/// The answer that chooses these options.
pub fn answer<T: PartialEq>(options: &[T], chosen: &[T]) -> Answer {
    (0..).zip(options).filter(|(_, option)| chosen.contains(option)).map(|(index, _)| index).collect()
}

/// The options that an answer chooses.
pub fn chosen<T: Copy>(options: &[T], answer: &Answer) -> Vec<T> {
    answer.iter().map(|index| options[*index as usize]).collect()
}

/// The first option that an answer wrongly chooses or wrongly leaves out.
pub fn first_mistake<'a, T>(
    options: &'a [T],
    answer: &Answer,
    belongs: impl Fn(&T) -> bool,
) -> Option<&'a T> {
    (0..)
        .zip(options)
        .find(|(index, option)| answer.contains(index) != belongs(option))
        .map(|(_, option)| option)
}

/// The items that aren't among `left_out`.
pub fn except<T: Copy + PartialEq>(items: &[T], left_out: &[T]) -> Vec<T> {
    items.iter().copied().filter(|item| !left_out.contains(item)).collect()
}

/// Every choice among the options, the smallest first.
pub fn subsets<T: Copy>(options: &[T]) -> Vec<Vec<T>> {
    let members = |set: u32| (0..options.len()).filter(|i| set >> i & 1 == 1).map(|i| options[i]).collect();
    let mut subsets: Vec<Vec<T>> = (0..1 << options.len()).map(members).collect();
    subsets.sort_by_key(Vec::len);
    subsets
}
