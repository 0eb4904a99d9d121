//! Converts SVG source into images and PNG files.

use std::collections::BTreeSet;
use wasm_bindgen::{JsCast, JsValue};
use wasm_bindgen_futures::JsFuture;
use web_sys::{Blob, CanvasRenderingContext2d, HtmlCanvasElement, HtmlImageElement};

pub fn data_address(svg: &str) -> String {
    format!("data:image/svg+xml;charset=utf-8,{}", String::from(js_sys::encode_uri_component(svg)))
}

/// Renders SVG source as a PNG file of `size` pixels.
///
/// # Errors
/// Fails if the browser can't render the image. Most browsers limit the size of a canvas.
pub async fn png(svg: &str, size: (f64, f64)) -> Result<Blob, JsValue> {
    let canvas = painted(svg, size).await?;
    let mut refused = Ok(());
    let drawn = js_sys::Promise::new(&mut |resolve, _| refused = canvas.to_blob(&resolve));
    refused?;
    let blob = JsFuture::from(drawn).await?;
    // The blob is null if the image is too large.
    blob.dyn_into()
}

/// Renders SVG source at `size` pixels. Returns the RGBA bytes in row-major order.
///
/// # Errors
/// Fails if the browser can't render the image.
pub async fn pixels(svg: &str, size: (f64, f64)) -> Result<Vec<u8>, JsValue> {
    let canvas = painted(svg, size).await?;
    let width = canvas.width();
    let height = canvas.height();
    let data = brush(&canvas)?.get_image_data(0.0, 0.0, f64::from(width), f64::from(height))?;
    Ok(data.data().0)
}

/// Returns the letters of `text` that the browser draws as it draws a character that doesn't exist. This finds
/// nothing in a browser whose placeholder shows the character's number.
///
/// # Errors
/// Fails if the browser has no canvas.
pub fn letters_without_font(text: &str) -> Result<Vec<char>, JsValue> {
    const SIDE: f64 = 24.0;
    let brush = brush(&new_canvas((SIDE, SIDE))?)?;
    brush.set_font("16px sans-serif");
    let drawn = |letter: char| -> Result<Vec<u8>, JsValue> {
        brush.clear_rect(0.0, 0.0, SIDE, SIDE);
        brush.fill_text(&letter.to_string(), 2.0, 18.0)?;
        Ok(brush.get_image_data(0.0, 0.0, SIDE, SIDE)?.data().0)
    };
    let placeholder = drawn(char::MAX)?;
    let is_visible = |letter: &char| letter.is_alphanumeric() || *letter >= '\u{1f000}';
    let letters: BTreeSet<char> =
        text.chars().filter(|letter| !letter.is_ascii()).filter(is_visible).collect();
    Ok(letters.into_iter().filter(|letter| drawn(*letter).is_ok_and(|it| it == placeholder)).collect())
}

fn new_canvas((width, height): (f64, f64)) -> Result<HtmlCanvasElement, JsValue> {
    let document = super::window().document().ok_or("no document")?;
    let canvas: HtmlCanvasElement = document.create_element("canvas")?.unchecked_into();
    canvas.set_width(libm::round(width) as u32);
    canvas.set_height(libm::round(height) as u32);
    Ok(canvas)
}

fn brush(canvas: &HtmlCanvasElement) -> Result<CanvasRenderingContext2d, JsValue> {
    // Chromium warns if pixels are read more than once from a canvas that wasn't made for it.
    let options = js_sys::JSON::parse(r#"{ "willReadFrequently": true }"#)?;
    Ok(canvas.get_context_with_context_options("2d", &options)?.ok_or("no canvas")?.unchecked_into())
}

/// Paints SVG source onto a new canvas.
async fn painted(svg: &str, (width, height): (f64, f64)) -> Result<HtmlCanvasElement, JsValue> {
    let image = HtmlImageElement::new()?;
    image.set_src(&data_address(svg));
    JsFuture::from(image.decode()).await?;
    let canvas = new_canvas((width, height))?;
    brush(&canvas)?.draw_image_with_html_image_element_and_dw_and_dh(&image, 0.0, 0.0, width, height)?;
    Ok(canvas)
}
