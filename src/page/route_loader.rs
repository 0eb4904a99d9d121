//! Reading an address, with all that is loaded for it.

use super::exam::PREPARE_EXAM;
use super::lesson::{LOAD_LESSON, OPEN_LESSON};
use super::playground::FETCH_CODE;
use super::practice::PREPARE_PRACTICE;
use netsplit_core::lazy::LoadError;
use netsplit_core::scenario::playground;
use netsplit_core::scenario::route::{self, Route};
use netsplit_core::{labs, languages};

/// What an address asks for.
pub enum RouteLoadResult {
    /// This, and all that it needs is loaded.
    Route(Route),
    /// Nothing that can be had, for this reason.
    Refused(String),
}

/// Reads an address, and loads the labs and the lesson that it is about.
///
/// # Errors
/// When a part of the program does not come.
pub async fn parse_and_load_route(hash: &str) -> Result<RouteLoadResult, LoadError> {
    let hash = &match playground::query_of(hash) {
        None => hash.to_owned(),
        Some(query) => match FETCH_CODE.load().await?(query.to_owned()).await? {
            Ok(query) => format!("#/playground?{query}"),
            Err(why) => return Ok(RouteLoadResult::Refused(why)),
        },
    };
    // Again, because the first lab may name the second.
    for _ in 0..2 {
        for lab in route::lab_ids(hash) {
            labs::load(&lab).await?;
        }
    }
    let route = match route::parse(hash) {
        Ok(route) => route,
        Err(why) => {
            load_lab_names().await;
            return Ok(RouteLoadResult::Refused(why.to_string()));
        }
    };
    Ok(load_route_resources(&route).await?.map_or(RouteLoadResult::Route(route), RouteLoadResult::Refused))
}

/// Loads what the page of a route needs besides its lab; why it cannot be had, if it can't.
async fn load_route_resources(route: &Route) -> Result<Option<String>, LoadError> {
    match route {
        Route::Lesson { which, .. } | Route::Print(which) => {
            // Without them lessons are English.
            let _ = languages::load_lessons().await;
            let _ = labs::load_words().await;
            OPEN_LESSON.load().await?;
            LOAD_LESSON.load().await?(which.clone()).await
        }
        Route::Practice(rest) => PREPARE_PRACTICE.load().await?(rest.clone()).await,
        Route::Exam(query) => PREPARE_EXAM.load().await?(query.clone()).await,
        Route::Summaries(_) => {
            let _ = languages::load_lessons().await;
            Ok(None)
        }
        Route::Catalogue | Route::Lessons => {
            load_lab_names().await;
            Ok(None)
        }
        Route::Compare(_) => {
            let _ = labs::load_words().await;
            Ok(None)
        }
        Route::Glossary => {
            load_lab_names().await;
            labs::load_words().await.map(|()| None)
        }
        _ => Ok(None),
    }
}

/// Learns what labs are called that are not loaded. Without that they have their English names.
async fn load_lab_names() {
    let _ = languages::learn_catalogue().await;
}
