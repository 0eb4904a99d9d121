//! The playground: the code beside a lab that runs it. No other page loads any of this.

mod drafts;
mod editor;
mod event;
mod reference;
mod toolbar;
mod workbench;

pub use workbench::WorkbenchProps;

use crate::platform;
use netsplit_core::lazy::{Lazy, LoadError, LoadFuture, lazy};
use netsplit_core::scenario::playground::code_parameter;
use netsplit_core::scenario::route::is_on_this_site;
use netsplit_playground::samples::{self, EXAMPLES};
use netsplit_text::t;
use workbench::Workbench;
use yew::prelude::*;

/// The editor and what stands around it.
pub static WORKBENCH: Lazy<fn(&WorkbenchProps) -> Html> =
    lazy!(playground_editor: fn(&WorkbenchProps) -> Html = |props| html! { <Workbench ..props.clone() /> });

/// Turns the query of `#/playground` into one that opens the reader's saved code, if it asks for that.
pub static RESTORE_DRAFT: Lazy<fn(&str) -> String> =
    lazy!(playground_editor: fn(&str) -> String = drafts::restore);

/// Turns a query that names a file or an example into one with that file's code, or says why it can't.
pub type FetchCode = fn(String) -> LoadFuture<Result<String, String>>;

/// Embeds need this too, so it doesn't come with the editor.
pub static FETCH_CODE: Lazy<FetchCode> =
    lazy!(playground: FetchCode = |query| Box::pin(async { Ok(fetch_code(query).await) }));

async fn fetch_code(query: String) -> Result<String, String> {
    let value = |key: &str| query.split('&').find_map(|pair| pair.strip_prefix(key));
    let path = match (value("from="), samples::example(value("example=").unwrap_or(EXAMPLES[0].id))) {
        (Some(path), _) if is_on_this_site(path) => path.to_owned(),
        (Some(path), _) => {
            return Err(t!(
                "can't load `{path}`: a protocol must be a file on this site. Give its path, for example \
                     `from=/my-protocol.js`",
                path
            ));
        }
        (None, Some(example)) if value("code=").or(value("exercise=")).is_none() => {
            platform::file_address(&format!("playground/examples/{}.js", example.id))
        }
        (None, _) => return Ok(query),
    };
    let source = platform::fetch_text(&path).await.map_err(|why| {
        let error = t!("the protocol `{path}` is unavailable: {why}", path, why);
        let hint = t!("Relative paths are resolved from Netsplit's folder. To start from your site's root, \
            begin the path with `/`");
        if value("from=").is_some_and(|path| !path.starts_with('/')) {
            format!("{error}. {hint}")
        } else {
            error
        }
    })?;
    let others = query.split('&').filter(|pair| !pair.starts_with("from="));
    Ok(others.fold(code_parameter(&source), |query, pair| query + "&" + pair))
}

/// Loads the editor and the page's style sheet.
///
/// # Errors
/// When one of them doesn't arrive.
pub async fn load_editor() -> Result<(), LoadError> {
    let (styles, script) = (
        platform::load_style_sheet("playground/playground.css"),
        platform::load_script("playground/editor.js"),
    );
    styles.await.and(script.await).ok_or(LoadError)?;
    WORKBENCH.load().await.map(drop)
}

/// A text whose words in backticks are code.
fn text_with_code_view(text: &str) -> Html {
    let piece = |(index, piece): (usize, &str)| {
        if index % 2 == 1 {
            html! { <code>{ piece }</code> }
        } else {
            html! { { piece } }
        }
    };
    html! { <>{ for text.split('`').enumerate().map(piece) }</> }
}
