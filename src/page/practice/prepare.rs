//! Loading what exercises need, which no other page downloads.

use crate::platform;
use netsplit_core::lazy::{LoadError, LoadFuture};
use netsplit_core::{labs, languages};
use std::task::Poll;

/// Loads what the rest of an address needs. If the address is wrong, says why.
pub type Prepare = fn(String) -> LoadFuture<Option<String>>;

/// Loads the style sheet, the texts and these labs, all at the same time.
///
/// # Errors
/// When one of them doesn't arrive.
pub async fn load_resources(ids: &[&'static str]) -> Result<(), LoadError> {
    let mut pending: Vec<LoadFuture<()>> = vec![
        Box::pin(async { platform::load_style_sheet("practice.css").await.ok_or(LoadError) }),
        Box::pin(languages::learn_texts(&languages::PRACTICE)),
    ];
    pending.extend(ids.iter().map(|id| Box::pin(labs::load(id)) as LoadFuture<()>));
    let mut outcome = Ok(());
    std::future::poll_fn(move |context| {
        pending.retain_mut(|load| {
            load.as_mut().poll(context).map(|loaded| outcome = outcome.clone().and(loaded)).is_pending()
        });
        if pending.is_empty() { Poll::Ready(outcome.clone()) } else { Poll::Pending }
    })
    .await
}
