//! Stores a list whose items are nearly alike, such as a lab's ongoing work, as their differences.

use serde::{Deserialize, Serialize};

/// How many of the preceding items can serve as the model for the next one.
const MODELS_MAX: u8 = 16;
/// Longer items are always stored whole, so a small link can't expand into a huge list.
const MODEL_BYTES_MAX: usize = 256;

/// One item of the list. This layout is part of the link format, so it must never change.
#[derive(Serialize, Deserialize)]
pub(super) enum Packed {
    Whole(Vec<u8>),
    /// A copy of an earlier item, in which each of the `changes` puts a byte at an offset.
    Like {
        items_between: u8,
        changes: Vec<(u8, u8)>,
    },
}

fn changes(model: &[u8], item: &[u8]) -> impl Iterator<Item = (u8, u8)> {
    let bytes = (0..=u8::MAX).zip(model.iter().zip(item));
    bytes.filter(|(_, (old, new))| old != new).map(|(offset, (_, new))| (offset, *new))
}

pub(super) fn pack(items: &[Vec<u8>]) -> Vec<Packed> {
    let pack_one = |(place, item): (usize, &Vec<u8>)| {
        let models = (0..MODELS_MAX).zip(items[..place].iter().rev());
        let closest = models
            .filter(|(_, model)| model.len() == item.len() && model.len() <= MODEL_BYTES_MAX)
            .min_by_key(|(_, model)| changes(model, item).count())
            // A change takes two bytes.
            .filter(|(_, model)| 2 * changes(model, item).count() < item.len());
        match closest {
            Some((items_between, model)) => {
                Packed::Like { items_between, changes: changes(model, item).collect() }
            }
            None => Packed::Whole(item.clone()),
        }
    };
    items.iter().enumerate().map(pack_one).collect()
}

/// Returns `None` if an item refers to a model or an offset that doesn't exist.
pub(super) fn unpack(packed: Vec<Packed>) -> Option<Vec<Vec<u8>>> {
    let mut items: Vec<Vec<u8>> = Vec::new();
    for item in packed {
        items.push(match item {
            Packed::Whole(bytes) => bytes,
            Packed::Like { items_between, changes } => {
                let model = items.iter().nth_back(items_between.into());
                let mut bytes = model.filter(|model| model.len() <= MODEL_BYTES_MAX)?.clone();
                for (offset, byte) in changes {
                    *bytes.get_mut(usize::from(offset))? = byte;
                }
                bytes
            }
        });
    }
    Some(items)
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_change_beyond_the_list_or_the_model_is_rejected() {
        let is_valid = |length: usize, items_between: u8, offset: u8| {
            let like = Packed::Like { items_between, changes: vec![(offset, 7)] };
            unpack(vec![Packed::Whole(vec![0; length]), like]).is_some()
        };
        assert!(is_valid(2, 0, 1));
        assert!(!is_valid(2, 1, 1) && !is_valid(2, 0, 2) && !is_valid(MODEL_BYTES_MAX + 1, 0, 1));
    }
}
