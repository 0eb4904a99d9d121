//! The list of things to bring, an OR-set (Shapiro et al. 2011, Specification 15). Each addition has a unique
//! tag, and a removal deletes only the tags that it has observed, so a concurrent addition wins. Merging uses
//! version vectors instead of tombstones (Bieniusa et al., *An optimized conflict-free replicated set*,
//! 2012).

use netsplit_kit::dotted_versions::{Dot, VersionSet};
use netsplit_sim::SortedMap;
use serde::Serialize;
use std::rc::Rc;

/// The elements, each with its sorted tags.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize)]
pub struct Set(SortedMap<Rc<str>, Vec<Dot>>);

impl Set {
    pub fn elements(&self) -> impl Iterator<Item = &str> {
        self.0.iter().map(|(element, _)| &**element)
    }

    pub fn contains(&self, element: &str) -> bool {
        self.0.contains(element)
    }

    /// The tags that a removal of this element would observe.
    pub fn tags(&self, element: &str) -> Vec<Dot> {
        self.0.get(element).cloned().unwrap_or_default()
    }

    pub fn add(&mut self, element: &Rc<str>, tag: Dot) {
        let tags = self.0.get_or_insert_default(element.clone());
        let place = tags.partition_point(|other| *other < tag);
        if tags.get(place) != Some(&tag) {
            tags.insert(place, tag);
        }
    }

    /// Removes the observed tags, or all tags if `by_tag` is off. An element without tags leaves the set.
    pub fn remove(&mut self, element: &str, seen: &[Dot], by_tag: bool) {
        if let Some(tags) = self.0.get_mut(element) {
            tags.retain(|tag| by_tag && !seen.contains(tag));
        }
        self.0.retain(|_, tags| !tags.is_empty());
    }

    /// Merges another replica. A tag has been removed if it is covered by a replica's version vector but is
    /// missing from that replica's set. With `by_tag` off, the result is the plain union.
    pub fn merge(&mut self, known: &VersionSet, theirs: &Set, their_known: &VersionSet, by_tag: bool) {
        if by_tag {
            self.0.retain(|element, tags| {
                let kept = theirs.0.get(element);
                tags.retain(|tag| !their_known.contains(*tag) || kept.is_some_and(|kept| kept.contains(tag)));
                !tags.is_empty()
            });
        }
        for (element, tags) in &theirs.0 {
            let news = tags.iter().filter(|tag| !by_tag || !known.contains(**tag));
            news.for_each(|tag| self.add(element, *tag));
        }
    }
}
