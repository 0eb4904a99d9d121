//! The fonts of saved pictures.

use crate::platform;
use netsplit_draw::export::SvgFile;
use netsplit_text::t;

/// The most letters that a warning lists.
const LISTED_MAX: usize = 12;

/// Our font, unless it couldn't be fetched. Previews and saved pictures both get it from here.
#[derive(Clone, Default, PartialEq)]
pub struct Font(Option<Vec<u8>>);

impl Font {
    pub async fn fetch() -> Self {
        Font(platform::fetch_bytes(&platform::file_address("font/inter.woff2")).await)
    }

    pub fn add_to(&self, picture: SvgFile) -> SvgFile {
        match &self.0 {
            Some(woff2) => picture.with_font(woff2),
            None => picture,
        }
    }
}

/// Says that a PNG or a GIF has been saved, and which letters of its `text` the browser couldn't draw.
pub fn saved_with_warning(name: &str, text: &str) -> String {
    let saved = t!("Saved {name}.", name);
    let missing = platform::letters_without_font(text).unwrap_or_default();
    if missing.is_empty() {
        return saved;
    }
    let codes: Vec<String> =
        missing.iter().take(LISTED_MAX).map(|letter| format!("U+{:04X}", u32::from(*letter))).collect();
    let codes = codes.join(" ") + if missing.len() > LISTED_MAX { " …" } else { "" };
    let warning = t!(
        "Some characters are missing from it, because this computer has no font for them ({codes}). Install one, and save again.",
        codes
    );
    format!("{saved} {warning}")
}
