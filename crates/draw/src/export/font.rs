//! Puts our font into a figure. The layout has been measured for it, and a picture can't load a font.

use super::SvgFile;
use base64::Engine;

impl SvgFile {
    /// Adds Inter, given as WOFF2. A program that ignores style sheets uses a font of its own.
    #[must_use]
    pub fn with_font(self, woff2: &[u8]) -> Self {
        let data = base64::engine::general_purpose::STANDARD.encode(woff2);
        self.with_style(&format!(
            "/* Inter, by The Inter Project Authors, under the SIL Open Font License 1.1 */\n\
             @font-face{{font-family:Inter;font-weight:400 700;src:url(data:font/woff2;base64,{data})}}\n\
             text{{text-rendering:geometricPrecision}}\n"
        ))
    }
}
