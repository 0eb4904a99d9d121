//! Fetches files from the site that hosts the page.

use super::window;
use netsplit_catalogue::file::text;
use netsplit_text::t;
use wasm_bindgen::JsCast;
use wasm_bindgen_futures::JsFuture;
use web_sys::Response;

/// The maximum length of a fetched file, in bytes.
const LENGTH_MAX: usize = 300_000;

#[derive(Clone, Debug, thiserror::Error)]
pub enum FetchError {
    /// The connection failed, or the page's security policy blocked the request.
    #[error("{}", t!("it couldn't be loaded. Check the path and your connection"))]
    Refused,
    /// The server responded with this HTTP error status.
    #[error("{}", t!("the server returned HTTP status {status}. Check the path", status = .0))]
    Status(u16),
    /// The file exceeds the size limit. Holds its length in bytes.
    #[error("{}", t!("it has {found} bytes; the limit is {most}. Shorten it", found = .0, most = LENGTH_MAX))]
    TooLong(usize),
    /// The file isn't text, for this reason.
    #[error("{0}")]
    NotText(String),
}

/// Fetches somebody's own file as text.
///
/// # Errors
/// Fails if the request is unsuccessful or the file is too long or malformed.
pub async fn fetch_text(path: &str) -> Result<String, FetchError> {
    let bytes = body(path).await?;
    if bytes.len() > LENGTH_MAX {
        return Err(FetchError::TooLong(bytes.len()));
    }
    text::load(bytes).await.map_err(FetchError::NotText)
}

/// Fetches one of Netsplit's own files, which can have any length.
///
/// # Errors
/// Fails if the request is unsuccessful.
pub async fn fetch_long_text(path: &str) -> Result<String, FetchError> {
    let text = fetch(path).await?.text().map_err(|_| FetchError::Refused)?;
    let text = JsFuture::from(text).await.map_err(|_| FetchError::Refused)?;
    Ok(text.as_string().unwrap_or_default())
}

/// Fetches one of Netsplit's own binary files.
pub async fn fetch_bytes(path: &str) -> Option<Vec<u8>> {
    body(path).await.ok()
}

async fn body(path: &str) -> Result<Vec<u8>, FetchError> {
    let buffer = fetch(path).await?.array_buffer().map_err(|_| FetchError::Refused)?;
    let buffer = JsFuture::from(buffer).await.map_err(|_| FetchError::Refused)?;
    Ok(js_sys::Uint8Array::new(&buffer).to_vec())
}

async fn fetch(path: &str) -> Result<Response, FetchError> {
    let response = JsFuture::from(window().fetch_with_str(path)).await.map_err(|_| FetchError::Refused)?;
    let response: Response = response.unchecked_into();
    if response.ok() { Ok(response) } else { Err(FetchError::Status(response.status())) }
}
