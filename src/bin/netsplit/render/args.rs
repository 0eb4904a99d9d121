//! The options of `netsplit render`.

use crate::common::{SITE, Which, parse_time};
use crate::extras::logs::LogOptions;
use netsplit_draw::export::{DIAGRAM_HEIGHT_MAX, FigureContent, FigureOptions, SCALE_MAX, SCALE_MIN, SIZE};
use netsplit_engine::player::Setup;
use netsplit_lessons::figure::{Figure, words};
use netsplit_lessons::slides::PROJECTOR;
use netsplit_sim::Micros;
use std::path::PathBuf;

const EXAMPLES: &str = "\
Examples:
  # Animate your own example, with its captions, for a Markdown file on any screen
  netsplit render my-example.md --animate --theme auto --width 400 -o my-example.svg

  # Animate a scenario as a GIF, for a slide or a newsletter
  netsplit render raft --scenario leader-dies --animate -o leader.gif

  # Draw a Raft cluster during a split vote
  netsplit render raft --scenario split-vote --at 207ms -o split-vote.svg

  # Draw a leader crash as a message diagram
  netsplit render raft --scenario leader-dies --show diagram -o crash.svg

  # Write a commit as a Mermaid sequence diagram, for Markdown on GitHub
  netsplit render two-phase-commit --scenario transfer -o commit.mmd

  # Draw a figure for a slide, with a dark theme and large text
  netsplit render raft --at 1s --theme dark --big --width 1280 --height 720 -o slide.svg

  # Draw each step of your own example as a slide
  netsplit render my-example.md --steps -o slides";

#[derive(clap::Args)]
#[command(after_help = EXAMPLES)]
pub struct Args {
    #[command(flatten)]
    pub which: Which,
    /// The point in time to draw, such as 1500ms, 60s or 2m.
    ///
    /// For a lab, the default is the time at which `netsplit run` would stop. For a log, the default is the
    /// time of the first problem found or, if there are no problems, of the last event.
    #[arg(long, value_name = "TIME")]
    pub at: Option<String>,
    /// Write the figure to this file instead of standard output. Its extension chooses the format: .svg, .png, .gif or .mmd.
    ///
    /// A GIF is always animated, and .mmd is the diagram in Mermaid. PNG and GIF need `--features raster`, which the released programs include.
    #[arg(short, long, value_name = "FILE")]
    pub output: Option<PathBuf>,
    /// Animate the run, with its status and with captions.
    ///
    /// An example shows its own captions, and other runs use the lab's sentences. A lab's ID without
    /// further options plays the scenario that the lab opens with. The animation holds its last picture for
    /// three seconds, and then repeats. A run can last up to two minutes, and an example up to ten.
    #[arg(long)]
    pub animate: bool,
    /// Draw each step of an example as a slide with a caption, and save the slides in the --output folder.
    ///
    /// The slides have large text, and are 1280 by 720 pixels unless you choose another size. A question gets a
    /// second slide with its answer. Slides that an earlier `--steps` left in the folder are replaced or removed.
    #[arg(long, requires = "output", conflicts_with_all = ["at", "from", "until", "animate"])]
    pub steps: bool,
    /// What to draw: `stage`, `diagram` or `both` [default: `stage` for a lab, `diagram` for a log]
    ///
    /// The list can also have the words of an embed's `show` attribute. For example, `clocks` adds vector clocks,
    /// and a list of nodes hides all other nodes.
    #[arg(long, value_name = "LIST", default_value = "", hide_default_value = true)]
    show: String,
    /// Parts or nodes to leave out, as in `--hide "status clients"`.
    ///
    /// Use `--hide "?"` to see what you can hide. An embed's `hide` attribute takes the same words.
    #[arg(long, value_name = "LIST", default_value = "", hide_default_value = true)]
    hide: String,
    /// Names for the first nodes, in order, as in `--names "Paris, Rome, Oslo"`.
    #[arg(long, value_name = "LIST", default_value = "", hide_default_value = true)]
    names: String,
    /// Sites for the servers, each with its number of servers, as in `--sites "Frankfurt:3 Dublin:2"`.
    #[arg(long, value_name = "LIST", default_value = "", hide_default_value = true)]
    sites: String,
    /// A fixed speed for an animation. With 0.1, a simulated second takes ten real seconds [default: automatic]
    #[arg(long, value_name = "FACTOR", default_value = "", hide_default_value = true)]
    speed: String,
    /// Simulated time at which the animation or the space-time diagram starts, such as 500ms.
    ///
    /// By default, a diagram shows the whole run. If that is too long, it shows the latest part.
    #[arg(long, value_name = "TIME")]
    pub from: Option<String>,
    /// Simulated time at which the animation or the space-time diagram ends, such as 2s.
    ///
    /// By default, an animation plays a scenario to its end, and any other run for about twenty seconds.
    /// A diagram never goes beyond the --at time.
    #[arg(long, value_name = "TIME")]
    pub until: Option<String>,
    /// URL of a public Netsplit site. The Markdown that is printed for the figure links to the live run there.
    #[arg(long, value_name = "URL", default_value = SITE, hide_default_value = SITE.is_empty())]
    pub site: String,
    /// Colour theme.
    #[arg(long, value_enum, default_value = "light")]
    pub theme: Theme,
    /// Factor by which to scale the whole figure, from 0.5 to 8.
    #[arg(long, value_name = "FACTOR", default_value_t = 1.0, value_parser = scale)]
    scale: f64,
    /// Width of the figure in pixels before scaling, from 240 to 8000 [default: 960]
    ///
    /// Use 400 for a layout that is legible on phones.
    #[arg(long, value_name = "PIXELS", value_parser = clap::value_parser!(u16).range(SIDE))]
    width: Option<u16>,
    /// Height of the figure in pixels before scaling, from 240 to 8000 [default: 640]
    ///
    /// With `--show diagram`, this is the greatest height, and the default is 3000. With
    /// `--show both`, this option sets the height of the stage alone, and the diagram is added below it.
    #[arg(long, value_name = "PIXELS", value_parser = clap::value_parser!(u16).range(SIDE))]
    height: Option<u16>,
    /// Use larger text and thicker lines, for slides (affects only a lab).
    #[arg(long)]
    big: bool,
    /// Level of detail for each node (affects only the stage view of a lab).
    #[arg(long, value_enum, default_value = "full")]
    detail: Detail,
    #[command(flatten)]
    pub log: LogOptions,
}

/// The allowed range for a figure's width and height, in pixels. Below this range nothing fits, and above it
/// 12-pixel text is too small to read.
const SIDE: std::ops::RangeInclusive<i64> = 240..=8_000;

#[derive(Clone, Copy, PartialEq, clap::ValueEnum)]
enum Detail {
    /// A card with as much of the node's state as fits.
    Full,
    /// A disc with the node's name, its role and one value.
    Outline,
}

#[derive(Clone, Copy, PartialEq, clap::ValueEnum)]
pub enum Theme {
    /// Dark text on a light background.
    Light,
    /// Light text on a dark background.
    Dark,
    /// Light or dark, following the reader's system setting (only for SVG).
    Auto,
}

impl Args {
    /// Returns the figure's options. `default` is what it shows without `--show`.
    pub fn options(&self, default: FigureContent) -> Result<FigureOptions, String> {
        Ok(FigureOptions { span: self.span()?, ..self.options_without_span(default) })
    }

    /// Returns the options of a lab's still. Unless it is given a height, a diagram takes what it needs.
    pub fn still_options(&self, default: FigureContent) -> Result<FigureOptions, String> {
        let mut how = self.options(default)?;
        if how.what == FigureContent::Diagram && self.height.is_none() {
            how.size.1 = DIAGRAM_HEIGHT_MAX;
        }
        Ok(how)
    }

    /// Returns what `--show` asks for, if it names the stage, the diagram or both.
    pub fn content(&self) -> Option<FigureContent> {
        words(&self.show).into_iter().find_map(FigureContent::named)
    }

    pub fn options_without_span(&self, default: FigureContent) -> FigureOptions {
        let (width, height) = if self.steps { PROJECTOR.size } else { SIZE };
        FigureOptions {
            what: self.content().unwrap_or(default),
            size: (self.width.map_or(width, f64::from), self.height.map_or(height, f64::from)),
            scale: self.scale,
            dark: self.theme == Theme::Dark,
            big: self.big,
            is_outline: self.detail == Detail::Outline,
            span: None,
        }
    }

    /// Reads the options that an embed has as attributes, and gives `setup` its names and sites.
    pub fn figure(&self, setup: &mut Setup) -> Result<Figure, String> {
        let show = self.shown_parts().join(",");
        let attributes = [
            ("hide", &self.hide),
            ("show", &show),
            ("names", &self.names),
            ("sites", &self.sites),
            ("speed", &self.speed),
        ];
        let lines = attributes.map(|(name, value)| format!("{name}={}", value.replace('\n', " ")));
        Figure::read_look(&lines.join("\n"), setup)
    }

    /// Whether an option renames, places, shows or hides a part of a lab's picture.
    pub fn changes_parts(&self) -> bool {
        !(self.hide.is_empty()
            && self.names.is_empty()
            && self.sites.is_empty()
            && self.shown_parts().is_empty())
    }

    fn shown_parts(&self) -> Vec<&str> {
        words(&self.show).into_iter().filter(|word| FigureContent::named(word).is_none()).collect()
    }

    /// The time range of the diagram, if `--from` or `--until` is given.
    pub fn span(&self) -> Result<Option<(Micros, Micros)>, String> {
        let from = self.from.as_deref().map(|text| parse_time("--from", text)).transpose()?;
        let until = self.until.as_deref().map(|text| parse_time("--until", text)).transpose()?;
        Ok(from.or(until).map(|_| (from.unwrap_or(0), until.unwrap_or(Micros::MAX))))
    }
}

fn scale(text: &str) -> Result<f64, String> {
    let scale = text.parse().ok().filter(|scale| (SCALE_MIN..=SCALE_MAX).contains(scale));
    scale.ok_or_else(|| format!("should be a number from {SCALE_MIN} to {SCALE_MAX}"))
}
