//! Turns figures into pixels with `resvg`, for PNG and GIF.

use super::format::FONT;
use crate::{progress, say};
use netsplit_draw::export::gif::Gif;
use netsplit_draw::export::{FigureOptions, SvgFile};
use netsplit_lessons::animation::Animation;
use resvg::tiny_skia::{Color, Pixmap, Transform};
use resvg::usvg::fontdb::{Database, FaceInfo, Style, Weight};
use resvg::usvg::layout::PositionedGlyph;
use resvg::usvg::{FontdbResolver, Group, Node, Options, Resolvers, Tree};
use std::collections::BTreeSet;

/// How many frames are drawn at the same time, at most. Each takes a few megabytes.
const THREADS_MAX: usize = 16;
/// The most letters that a warning lists.
const LISTED_MAX: usize = 12;

struct Drawn {
    pixmap: Pixmap,
    /// The letters for which no font was found.
    missing: BTreeSet<char>,
}

pub fn png(figure: &SvgFile) -> Result<Vec<u8>, String> {
    let Drawn { pixmap, missing } = draw(figure, &FontdbResolver::new(fonts))?;
    warn_of(&missing);
    pixmap.encode_png().map_err(|why| format!("cannot encode the PNG: {why}"))
}

pub fn gif(animation: Animation, how: &FigureOptions) -> Result<Vec<u8>, String> {
    let broken = |why: gif::EncodingError| format!("cannot encode the GIF: {why}");
    let frames: Vec<SvgFile> = animation.map(|frame| frame.svg(how)).collect();
    let (width, height) = pixels(&frames[0]);
    let mut gif = Gif::new((width as u16, height as u16)).map_err(broken)?;
    let fonts = FontdbResolver::new(fonts);
    let threads = std::thread::available_parallelism().map_or(1, usize::from).min(THREADS_MAX);
    // While a caption is being read, the frames are all the same.
    let pictures: Vec<&[SvgFile]> = frames.chunk_by(|one, next| one == next).collect();
    let mut missing = BTreeSet::new();
    for batch in pictures.chunks(threads) {
        let drawn: Vec<Result<Drawn, String>> = std::thread::scope(|scope| {
            let threads: Vec<_> = batch.iter().map(|same| scope.spawn(|| draw(&same[0], &fonts))).collect();
            threads.into_iter().map(|thread| thread.join().expect("drawing doesn't panic")).collect()
        });
        for (same, drawn) in batch.iter().zip(drawn) {
            let drawn = drawn?;
            missing.extend(drawn.missing);
            gif.add(drawn.pixmap.take()).map_err(broken)?;
            (1..same.len()).for_each(|_| gif.hold());
            progress::advance(same.len() as u64);
        }
    }
    warn_of(&missing);
    gif.finish().map_err(broken)
}

/// Returns our font, and the system's for the characters that ours lacks.
fn fonts() -> Database {
    let mut system = Database::new();
    system.load_system_fonts();
    // Another version of Inter would make the pixels depend on the machine.
    let is_inter = |face: &FaceInfo| face.families.iter().any(|(name, _)| name == "Inter");
    let mut faces: Vec<&FaceInfo> = system.faces().filter(|face| !is_inter(face)).collect();
    // The first face that has a character draws it, so those that look most like ours come first.
    faces.sort_by_key(|face| {
        let name = &face.post_script_name;
        let is_sans =
            ["Sans", "Gothic", "Arial", "Helvetica", "Segoe"].iter().any(|word| name.contains(word));
        (
            face.style != Style::Normal,
            face.weight.0.abs_diff(Weight::NORMAL.0),
            face.monospaced,
            !is_sans,
            name,
        )
    });
    let mut fonts = Database::new();
    for face in faces {
        fonts.push_face_info(face.clone());
    }
    fonts.load_font_data(wuff::decompress_woff2(FONT).expect("our font is valid WOFF2"));
    // This is the last resort for any family. Without it, a text would be dropped on a machine with few fonts.
    fonts.set_serif_family("Inter");
    fonts
}

fn pixels(figure: &SvgFile) -> (u32, u32) {
    (libm::round(figure.size.0) as u32, libm::round(figure.size.1) as u32)
}

fn draw(figure: &SvgFile, fonts: &FontdbResolver) -> Result<Drawn, String> {
    let resolvers = Resolvers { font: fonts, ..Resolvers::default() };
    let tree = Tree::from_str(&figure.svg, &Options::default(), &resolvers)
        .map_err(|why| format!("cannot draw the figure: {why}"))?;
    let (width, height) = pixels(figure);
    let mut pixmap = Pixmap::new(width, height).ok_or("the figure is too large. Lower --scale")?;
    // A GIF's pixels must be opaque, even where rounding leaves an edge uncovered.
    pixmap.fill(Color::WHITE);
    let fit = Transform::from_scale(width as f32 / tree.size().width(), height as f32 / tree.size().height());
    resvg::render(&tree, fit, &mut pixmap.as_mut());
    Ok(Drawn { pixmap, missing: missing_letters(figure, &tree) })
}

/// `resvg` drops a text of which it can draw nothing, so the tree alone doesn't tell what is missing.
fn missing_letters(figure: &SvgFile, tree: &Tree) -> BTreeSet<char> {
    let glyphs = glyphs(tree.root());
    // Every font has its placeholder first.
    let letters = |is_placeholder: bool| -> BTreeSet<char> {
        let chosen = glyphs.iter().filter(|glyph| (glyph.id.0 == 0) == is_placeholder);
        chosen.flat_map(|glyph| glyph.text.chars()).collect()
    };
    let [drawn, replaced] = [false, true].map(letters);
    let texts = figure.svg.split("<text").skip(1).filter_map(|rest| Some(rest.split_once("</text>")?.0));
    let is_invisible = |letter: &char| {
        letter.is_whitespace() || matches!(letter, '\u{200b}'..='\u{200f}' | '\u{202a}'..='\u{202e}')
    };
    let wanted = texts.flat_map(str::chars).filter(|letter| !letter.is_ascii() && !is_invisible(letter));
    wanted.filter(|letter| replaced.contains(letter) || !drawn.contains(letter)).collect()
}

fn glyphs(group: &Group) -> Vec<&PositionedGlyph> {
    let mut all = Vec::new();
    for node in group.children() {
        match node {
            Node::Group(inner) => all.extend(glyphs(inner)),
            Node::Text(text) => all.extend(text.layouted().iter().flat_map(|span| &span.positioned_glyphs)),
            Node::Path(_) | Node::Image(_) => {}
        }
    }
    all
}

fn warn_of(missing: &BTreeSet<char>) {
    if missing.is_empty() {
        return;
    }
    let listed: Vec<String> = missing.iter().take(LISTED_MAX).map(char::to_string).collect();
    let more = if missing.len() > LISTED_MAX { " …" } else { "" };
    say::complain(format_args!(
        "netsplit: the picture lacks these characters, because no font was found for them: {}{more}\n\
         Install a font that has them together with the rest of their line, or write an SVG, which uses its reader's fonts",
        listed.join(" ")
    ));
}
