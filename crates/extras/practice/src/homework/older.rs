//! Brings an older hand-in up to date, where a task's fingerprint has changed but the task is still the same.

use super::hand_in::HandIn;
use super::variant::Variant;
use super::{ChallengeItem, fingerprint};
use crate::{Claim, Exercise};
use netsplit_catalogue::link;
use netsplit_engine::scenario::payload;

/// The fingerprint of an exercise that is answered with runs used to cover the state at each run's start. Each line
/// has a lab and the digests of all such states, in hexadecimal.
const DIGESTS: &str = include_str!("older-digests.txt");

/// The challenges that have gained a setting, so that their solutions still work in a corrected protocol.
const ADDED_SETTINGS: [(&str, &str); 1] = [("spark/fail-a-job", "timeout")];

/// Returns `saved` with today's fingerprints, which `current` lists, for the tasks that are still the same.
pub fn migrate(variant: &Variant, saved: &HandIn, current: &[u32]) -> HandIn {
    let mut hand_in = saved.clone();
    for (task, (stored, current)) in hand_in.fingerprints.iter_mut().zip(current).enumerate() {
        if stored == current {
            continue;
        }
        let is_same = if let Some(problem) = variant.problems.get(task) {
            had_fingerprint(&problem.exercise, *stored)
        } else {
            let index = task - variant.problems.len();
            let item = &variant.homework.challenges[index];
            hand_in.runs.get_mut(index).is_some_and(|run| add_setting(item, *stored, run).is_some())
        };
        if is_same {
            *stored = *current;
        }
    }
    hand_in
}

fn had_fingerprint(exercise: &Exercise, stored: u32) -> bool {
    let [first, second] = &exercise.parts[..] else { return false };
    let Some(start) = fingerprint::start_of(first) else { return false };
    let line = DIGESTS.lines().find_map(|line| line.strip_prefix(&start.lab)?.strip_prefix(' '));
    let digests =
        line.unwrap_or_default().split(' ').filter_map(|digest| u32::from_str_radix(digest, 16).ok());
    let (firsts, seconds): (Vec<_>, Vec<_>) = digests
        .map(|digest| (fingerprint::key(first, Some(digest)), fingerprint::key(second, Some(digest))))
        .unzip();
    firsts.iter().any(|first| seconds.iter().any(|second| fingerprint::of_keys([first, second]) == stored))
}

/// If `stored` is the challenge's fingerprint from before it gained a setting, gives the student's run that setting.
fn add_setting(item: &ChallengeItem, stored: u32, run: &mut String) -> Option<()> {
    let (_, added) = ADDED_SETTINGS.iter().find(|(id, _)| *id == item.id())?;
    let mut start = item.start();
    let value = start.settings.get(added)?;
    start.settings.retain_values(|(key, _)| key != added);
    if fingerprint::of_challenge(item.challenge, &start) != stored {
        return None;
    }
    if let Ok(Claim::Unsafe(text)) = Claim::from_link(run)
        && let Ok(mut scenario) = link::decode(&text)
        && scenario.settings.get(added).is_none()
    {
        scenario.settings.set(added, value);
        *run = payload::moment_address(&link::encode(&scenario));
    }
    Some(())
}
