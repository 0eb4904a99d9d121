//! Saves a lesson's steps as a zip of PNG files.

use super::file_stem;
use crate::page::run::dialogs::font::{Font, saved_with_warning};
use crate::page::widgets::theme;
use crate::platform;
use crate::platform::site_files::CollectError;
use gloo_timers::future::TimeoutFuture;
use js_sys::Uint8Array;
use netsplit_catalogue::lazy::{Lazy, lazy};
use netsplit_draw::export::{FigureOptions, SvgFile};
use netsplit_engine::player::start_slice;
use netsplit_lesson_format::Lesson;
use netsplit_lessons::figure::Figure;
use netsplit_lessons::slides::{PROJECTOR, SlideMaker};
use netsplit_lessons::zip::Zip;
use std::pin::Pin;
use std::rc::Rc;
use wasm_bindgen::JsValue;
use wasm_bindgen_futures::JsFuture;
use yew::Callback;

/// The pictures have 1920 × 1080 pixels.
const SCALE: f64 = 1.5;

type Save = fn(Rc<Lesson>, Callback<f64>) -> Pin<Box<dyn Future<Output = Result<String, CollectError>>>>;

pub static SAVE_PICTURES: Lazy<Save> =
    lazy!(example_pictures: Save = |lesson, report| Box::pin(save(lesson, report)));

async fn save(lesson: Rc<Lesson>, report: Callback<f64>) -> Result<String, CollectError> {
    let font = Font::fetch().await;
    start_slice(platform::now);
    let how = FigureOptions { scale: SCALE, dark: theme::is_dark(), ..PROJECTOR };
    let mut maker =
        SlideMaker::new(lesson.clone(), &Figure::default(), how).map_err(|_| CollectError::Undrawable)?;
    let mut zip = Zip::default();
    let mut letters = String::new();
    while !maker.is_finished() {
        start_slice(platform::now);
        for (name, picture) in maker.advance() {
            letters.extend(picture.svg.chars().filter(|letter| !letter.is_ascii()));
            let picture = font.add_to(picture);
            zip.add(&format!("{name}.png"), &png(&picture).await.map_err(|_| CollectError::Undrawable)?);
        }
        if maker.is_run_too_long() {
            return Err(CollectError::Unreadable);
        }
        report.emit(maker.steps_done as f64 / lesson.steps.len() as f64);
        TimeoutFuture::new(0).await;
    }
    let name = format!("{}-pictures.zip", file_stem(&lesson));
    platform::save_bytes(&name, "application/zip", &zip.finish())?;
    Ok(saved_with_warning(&name, &letters))
}

async fn png(picture: &SvgFile) -> Result<Vec<u8>, JsValue> {
    let file = platform::png(&picture.svg, picture.size).await?;
    Ok(Uint8Array::new(&JsFuture::from(file.array_buffer()).await?).to_vec())
}
