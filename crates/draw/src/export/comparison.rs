//! A still of two runs, each with its status and with what sets it apart from the other.

use super::animation::{Bands, Narration, Screen, Span};
use super::{FigureOptions, Part, SvgFile, TOKENS, document, write, written};
use crate::breakpoints::COLUMN_MAX;
use crate::markup::Markup;
use crate::numbers::translate;
use crate::stage::content::look::Highlights;
use crate::stage::static_figure::about;
use netsplit_engine::player::Player;
use netsplit_text::tr;

/// The width of the line between the runs, in px.
const RULE: f64 = 2.0;

/// Draws the runs side by side or, in a narrow figure, one above the other.
pub fn comparison([left, right]: [&Player; 2], how: &FigureOptions, light: &Highlights) -> SvgFile {
    let (width, height) = how.size;
    let is_stacked = width < COLUMN_MAX;
    let size = if is_stacked { (width, (height - RULE) / 2.0) } else { ((width - RULE) / 2.0, height) };
    let half = FigureOptions { size, ..*how };
    let narrations = [narration(left, right), narration(right, left)];
    let bands = Bands::for_all(&narrations, &half);
    let second = if is_stacked { translate(0.0, size.1 + RULE) } else { translate(size.0 + RULE, 0.0) };
    // The ground shows only between the halves.
    let ground =
        Part { class: "", sheets: &[TOKENS], ground: "--line-2", drawing: Markup::default(), height };
    let mut body = written(&ground, how.dark, width, 0.0);
    for ((player, narration), place) in
        [left, right].into_iter().zip(&narrations).zip([translate(0.0, 0.0), second])
    {
        let frame = Screen::new(&half, bands).draw(player, light, narration);
        body += &format!("<g transform=\"{place}\">\n{}</g>\n", write::xml(&frame.0));
    }
    let title = narrations.each_ref().map(Narration::caption_text).join(" | ");
    let description = [left, right].map(|player| about(&player.moment(), light)).join(" | ");
    document(&body, how, &title, &description)
}

fn narration(own: &Player, other: &Player) -> Narration {
    let mut caption = vec![Span { text: tr(own.lab().about.title).to_owned(), is_bold: true }];
    for param in own.lab().params() {
        let values = [own, other].map(|player| player.world().setting(param.key));
        if let [Some(value), Some(theirs)] = values
            && value != theirs
        {
            caption.push(Span { text: format!(" · {}: ", tr(param.label)), is_bold: false });
            caption.push(Span { text: param.format_localized(value), is_bold: true });
        }
    }
    Narration { status: Some(own.status()), caption }
}
