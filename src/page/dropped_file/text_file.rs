//! Opens an example in the editor, a scenario file in its lab, or a protocol in the playground.

use crate::platform;
use netsplit_catalogue::file::problems::problems;
use netsplit_catalogue::file::{self, FileKind};
use netsplit_catalogue::labs;
use netsplit_catalogue::lazy::{Lazy, lazy};
use netsplit_catalogue::route::{self, playground};
use netsplit_engine::scenario::query;
use netsplit_lessons::example::{TEXT_MAX, link};
use netsplit_text::t;
use web_sys::File;

static ENCODE: Lazy<fn(&str) -> String> = lazy!(example_link: fn(&str) -> String = link::encode);

/// The size of the largest file that is read at all. What it holds has limits of its own.
const MEGABYTES_MAX: u32 = 2;

/// Returns the address of the page that shows a file.
pub async fn address(file: &File, kind: FileKind) -> Result<String, String> {
    if file.size() > f64::from(MEGABYTES_MAX) * 1e6 {
        return Err(t!("it is larger than {most} MB. Shorten it", most = MEGABYTES_MAX));
    }
    let text = platform::read_text(file).await?;
    match kind {
        FileKind::Scenario => scenario(&text).await,
        FileKind::Protocol => Ok(protocol(&text)),
        _ => example(&text).await,
    }
}

async fn example(text: &str) -> Result<String, String> {
    if text.len() > TEXT_MAX {
        return Err(t!("the text is too long. Shorten it to {max} characters", max = TEXT_MAX));
    }
    let encode = ENCODE.load().await.map_err(|why| why.to_string())?;
    Ok(format!("#/edit?text={}", encode(text)))
}

async fn scenario(text: &str) -> Result<String, String> {
    if let Ok(parsed) = file::parse(text) {
        labs::load(&parsed.lab).await.map_err(|why| why.to_string())?;
    }
    file::read(text).map(|run| route::address(&run)).map_err(|why| match problems(text).first() {
        Some(first) => {
            let place = first.place;
            t!(
                "line {line}, column {column}: {why}",
                line = place.line,
                column = place.column,
                why = first.why
            )
        }
        None => why.to_string(),
    })
}

/// During an exercise, the file is taken as a solution.
fn protocol(source: &str) -> String {
    let hash = platform::hash();
    let exercise = playground::query_of(&hash).and_then(|current| query::value(current, "exercise"));
    let exercise = exercise.map_or_default(|id| format!("exercise={id}&"));
    format!("#/playground?{exercise}{}", playground::code_parameter(source))
}
