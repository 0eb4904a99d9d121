//! Polls a lesson file for changes while its author is editing it.

use crate::platform;
use gloo_timers::future::TimeoutFuture;
use yew::platform::spawn_local;

/// The polling interval, in milliseconds.
const EVERY: u32 = 1_000;

/// Polls the file for as long as `wanted` returns true, and calls `changed` the first time the file's
/// contents change.
pub fn poll_lesson_file_for_change(
    path: String,
    wanted: impl Fn() -> bool + 'static,
    changed: impl FnOnce() + 'static,
) {
    spawn_local(async move {
        let first = platform::fetch_text(&path).await.ok();
        loop {
            TimeoutFuture::new(EVERY).await;
            if !wanted() {
                return;
            }
            let now = platform::fetch_text(&path).await.ok();
            if now.is_some() && now != first {
                return changed();
            }
        }
    });
}
