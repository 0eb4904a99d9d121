//! The colours used to paint a canvas. They are read from the style sheet whenever the theme changes.

use netsplit_sim::Tone;
use web_sys::{CssStyleDeclaration, Element};

/// A colour from the style sheet, paired with a softer variant.
#[derive(Clone, Debug, Default, PartialEq)]
pub struct StrongAndSoftColour {
    /// For outlines and solid shapes.
    pub strong: String,
    /// For fills.
    pub soft: String,
}

#[derive(Clone, Debug, Default, PartialEq)]
pub struct Palette {
    tones: [StrongAndSoftColour; 7],
    /// The colours of crashed nodes.
    pub down: StrongAndSoftColour,
    /// The colour of paused nodes.
    pub accent: String,
    pub byzantine: String,
    /// The colour of cuts and lost messages.
    pub cut: String,
    /// The colour of message trails.
    pub graph: String,
    /// The background colour.
    pub paper: String,
}

impl Palette {
    pub fn from_computed_style(element: &Element) -> Self {
        let style = web_sys::window().and_then(|window| window.get_computed_style(element).ok()?);
        style.as_ref().map_or_default(Palette::read)
    }

    fn read(style: &CssStyleDeclaration) -> Self {
        let pair =
            |strong, soft| StrongAndSoftColour { strong: token(style, strong), soft: token(style, soft) };
        Palette {
            tones: [
                pair("--lead", "--lead-soft"),
                pair("--follow", "--follow-soft"),
                pair("--cand", "--cand-soft"),
                pair("--client", "--client-soft"),
                pair("--ok", "--client-soft"),
                pair("--bad", "--bad-soft"),
                pair("--byz", "--byz-soft"),
            ],
            down: pair("--down", "--down-soft"),
            accent: token(style, "--accent"),
            byzantine: token(style, "--byz"),
            cut: token(style, "--cut"),
            graph: token(style, "--graph"),
            paper: token(style, "--paper"),
        }
    }

    pub fn colours_for_tone(&self, tone: Tone) -> &StrongAndSoftColour {
        let place = match tone {
            Tone::Lead => 0,
            Tone::Follow => 1,
            Tone::Candidate => 2,
            Tone::Client => 3,
            Tone::Good => 4,
            Tone::Bad => 5,
            Tone::Byzantine => 6,
        };
        &self.tones[place]
    }
}

fn token(style: &CssStyleDeclaration, name: &str) -> String {
    style.get_property_value(name).unwrap_or_default().trim().to_owned()
}
