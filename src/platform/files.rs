//! Reads the files that a reader has dropped or chosen.

use netsplit_catalogue::file::text;
use netsplit_text::t;
use wasm_bindgen_futures::JsFuture;
use web_sys::Blob;

/// Reads a file, or a part of one.
///
/// # Errors
/// Fails if the browser can't read it.
pub async fn read_bytes(file: &Blob) -> Result<Vec<u8>, String> {
    let buffer = JsFuture::from(file.array_buffer()).await;
    let buffer = buffer
        .map_err(|_| t!("your browser couldn't read it. If it's a folder, use one of the files inside it"))?;
    Ok(js_sys::Uint8Array::new(&buffer).to_vec())
}

/// Reads a file as text. The browser's own `text()` would hide a wrong encoding.
///
/// # Errors
/// Fails if the browser can't read the file, or if its text is malformed.
pub async fn read_text(file: &Blob) -> Result<String, String> {
    text::load(read_bytes(file).await?).await
}
