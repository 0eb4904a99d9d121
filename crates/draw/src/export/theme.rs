//! Lets a figure in light colours follow the reader's colour scheme.

use super::SvgFile;
use super::style::{self, Sheet, get};

const IN_THE_DARK: &str = "@media (prefers-color-scheme:dark){\n";

/// Returns each colour of the light theme with its counterpart in the dark one. Of two tokens with the same light
/// colour, the first decides.
pub fn dark_colours() -> Vec<(String, String)> {
    let css = style::text(&[style::TOKENS]);
    let dark = Sheet::read(&css, true).tokens;
    let mut colours: Vec<(String, String)> = Vec::new();
    for (name, light) in Sheet::read(&css, false).tokens {
        let counterpart = get(&dark, &name).filter(|dark| *dark != light);
        if let Some(dark) = counterpart.filter(|_| get(&colours, &light).is_none()) {
            colours.push((light, dark.to_owned()));
        }
    }
    colours
}

/// Makes CSS rules apply only if the reader's colour scheme is dark.
pub fn in_the_dark(rules: &str) -> String {
    format!("{IN_THE_DARK}{rules}}}\n")
}

/// Returns a figure that follows the reader's colour scheme as it looks in one of the two.
pub fn in_colour_scheme(svg: &str, is_dark: bool) -> String {
    svg.replace(IN_THE_DARK, if is_dark { "@media all{\n" } else { "@media not all{\n" })
}

/// Adds a style sheet that replaces the colours in a light figure's attributes. A program that ignores it shows the
/// light figure.
pub fn follow_colour_scheme(file: SvgFile) -> SvgFile {
    let mut rules = String::new();
    for (light, dark) in dark_colours() {
        for name in ["fill", "stroke"] {
            let attribute = format!("{name}=\"{light}\"");
            if file.svg.contains(&attribute) {
                rules += &format!("[{attribute}]{{{name}:{dark}}}\n");
            }
        }
    }
    file.with_style(&in_the_dark(&rules))
}
