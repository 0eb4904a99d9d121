//! The stage, the sentence and the announcements all ask about the reader's action, so it is found once an instant.

use super::own_action::{self, Followed, OwnAction};
use super::prospect::{Prospect, ProspectCache, Subject};
use super::request_name::RequestNames;
use crate::player::timeline::Timeline;
use netsplit_sim::{Reach, Status, StoryRecord, When};
use std::cell::RefCell;
use std::rc::Rc;

#[derive(Default)]
pub(super) struct OwnActionCache {
    names: RequestNames,
    prospects: ProspectCache,
    latest: RefCell<Option<Entry>>,
}

/// Everything that the answer depends on.
#[derive(PartialEq)]
struct Key {
    revision: u64,
    when: When,
    sentence: Option<usize>,
    service: Rc<Status>,
}

/// The trace grows and moves in memory, so lines are kept as their indices in the story.
struct Entry {
    key: Key,
    action: Option<Followed<usize>>,
}

impl OwnActionCache {
    /// See [`own_action::find`].
    pub fn find<'a>(
        &self,
        timeline: &'a Timeline,
        sentence: Option<&'a StoryRecord>,
        service: &Rc<Status>,
        reach: Option<Reach>,
    ) -> Option<OwnAction<'a>> {
        let trace = timeline.trace();
        let index_of = |told: &StoryRecord| {
            let mut lines = trace.story_lines(0..trace.story_index_after(told.when));
            lines.rfind(|(_, it)| std::ptr::eq(*it, told)).map(|(index, _)| index)
        };
        let key = Key {
            revision: timeline.revision(),
            when: timeline.current_instant(),
            sentence: sentence.and_then(index_of),
            service: service.clone(),
        };
        let mut latest = self.latest.borrow_mut();
        latest.take_if(|entry| entry.key != key);
        let entry = latest.get_or_insert_with(|| {
            let prospect_of = |subject: Subject| {
                reach.map_or(Prospect::Unclear, |reach| self.prospects.of(subject, timeline, reach))
            };
            let action = own_action::find(timeline, sentence, service, &self.names, &prospect_of);
            Entry { key, action: action.map(|action| action.with_lines(index_of)) }
        });
        let line_at = |index: usize| trace.story_lines(index..index + 1).next().map(|(_, told)| told);
        entry.action.as_ref().map(|action| action.with_lines(line_at))
    }
}
