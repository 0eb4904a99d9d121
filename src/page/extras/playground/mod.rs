//! The playground: a code editor next to a lab that runs the code. Other pages don't load this module.

mod drafts;
mod editor;
mod event;
mod reference;
mod toolbar;
mod workbench;

use crate::page::plugins::{self, FetchCode, WorkbenchProps};
use crate::platform;
use netsplit_catalogue::labs;
use netsplit_catalogue::lazy::{Lazy, LoadError, lazy};
use netsplit_catalogue::route::is_on_this_site;
use netsplit_catalogue::route::playground::code_parameter;
use netsplit_engine::extras::Playground;
use netsplit_engine::scenario::query;
use netsplit_playground::samples::{self, EXAMPLES};
use netsplit_text::t;
use workbench::Workbench;
use yew::prelude::*;

pub fn register() {
    labs::register_playground(lazy!(playground: Playground = netsplit_playground::PLAYGROUND));
    let _ = plugins::PLAYGROUND.set(plugins::Playground {
        restore_draft: &RESTORE_DRAFT,
        fetch_code: &FETCH_CODE,
        load_editor: || Box::pin(load_editor()),
        workbench: &WORKBENCH,
    });
}

static WORKBENCH: Lazy<fn(&WorkbenchProps) -> Html> =
    lazy!(playground_editor: fn(&WorkbenchProps) -> Html = |props| html! { <Workbench ..props.clone() /> });

static RESTORE_DRAFT: Lazy<fn(&str) -> String> =
    lazy!(playground_editor: fn(&str) -> String = drafts::restore);

/// Loaded separately from the editor, because embeds need to fetch code too.
static FETCH_CODE: Lazy<FetchCode> =
    lazy!(playground: FetchCode = |query| Box::pin(async { Ok(fetch_code(query).await) }));

async fn fetch_code(query: String) -> Result<String, String> {
    let value = |key: &str| query::value(&query, key);
    let path = match (value("from"), samples::example(value("example").unwrap_or(EXAMPLES[0].id))) {
        (Some(path), _) if is_on_this_site(path) => path.to_owned(),
        (Some(path), _) => {
            return Err(t!(
                "can't load `{path}`: a protocol must be a file on this site. Give its path, for example \
                     `from=/my-protocol.js`",
                path
            ));
        }
        (None, Some(example)) if value("code").or(value("exercise")).is_none() => {
            platform::file_address(&format!("playground/examples/{}.js", example.id))
        }
        (None, _) => return Ok(query),
    };
    let source = platform::fetch_text(&path).await.map_err(|why| {
        let error = t!("the protocol `{path}` is unavailable: {why}", path, why);
        let hint = t!("Relative paths are resolved from Netsplit's folder. To start from your site's root, \
            begin the path with `/`");
        if value("from").is_some_and(|path| !path.starts_with('/')) {
            format!("{error}. {hint}")
        } else {
            error
        }
    })?;
    let others = query::without(&query, "from");
    Ok(code_parameter(&source) + "&" + &others)
}

async fn load_editor() -> Result<(), LoadError> {
    let styles = platform::load_style_sheet("playground/playground.css");
    let script = platform::load_script("playground/editor.js");
    styles.await.and(script.await).ok_or(LoadError)?;
    WORKBENCH.load().await.map(drop)
}
