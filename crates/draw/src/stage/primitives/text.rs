//! Measures and shortens text without a browser, so that every program lays out a picture in the same way.

use netsplit_text::is_wide;

/// The advance widths of the printable ASCII characters in Inter, in hundredths of the font size.
#[rustfmt::skip]
const MEDIUM: [u8; 95] = [
    27, 30, 40, 64, 65, 83, 66, 22, 38, 38, 53, 67, 29, 47, 29, 37, 65, 65, 65, 65, 65, 65, 65, 65, 65, 65, 29, 29,
    67, 67, 67, 53, 97, 70, 66, 74, 73, 61, 59, 75, 75, 27, 56, 67, 57, 90, 75, 77, 64, 77, 65, 65, 66, 74, 70, 98,
    67, 69, 64, 38, 37, 38, 48, 46, 50, 57, 63, 57, 63, 59, 37, 62, 61, 25, 25, 56, 25, 89, 60, 61, 62, 62, 39, 54,
    38, 60, 57, 83, 56, 57, 56, 38, 35, 38, 67,
];
/// How much wider bold text is than medium text.
const BOLD: f64 = 1.045;
/// The share of its width to which text can be condensed. Text is wrapped first, then condensed, and only then shortened.
pub const CONDENSED: f64 = 0.78;

/// Returns whether `lines` have every letter and digit of `text`.
pub fn is_whole(lines: &[String], text: &str) -> bool {
    let count = |text: &str| text.chars().filter(|letter| letter.is_alphanumeric()).count();
    lines.iter().map(|line| count(line)).sum::<usize>() == count(text)
}

/// The type styles of the stage. `crates/draw/styles/stage.css` gives each the same size.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Font {
    Small,
    SmallBold,
    Body,
    Bold,
    /// For the name on a line or a disc.
    Name,
    Large,
}

impl Font {
    /// Returns the font size, in px.
    pub fn size(self) -> f64 {
        match self {
            Font::Small | Font::SmallBold => 12.0,
            Font::Body | Font::Bold => 13.0,
            Font::Name => 14.0,
            Font::Large => 16.0,
        }
    }

    /// Returns the height of a line, in px.
    pub fn height(self) -> f64 {
        self.size() * 1.25
    }

    pub(super) fn class(self) -> &'static str {
        match self {
            Font::Small => "small",
            Font::SmallBold => "small-bold",
            Font::Body => "plain",
            Font::Bold => "bold",
            Font::Name => "node-name",
            Font::Large => "large",
        }
    }

    /// Returns the width of `text`, in px. All digits count the same, so that a counter doesn't jitter.
    pub fn width(self, text: &str) -> f64 {
        let advance = |letter: char| match letter {
            ' '..='~' => MEDIUM[letter as usize - 32],
            '·' | '’' => 29,
            '\u{a0}' => MEDIUM[0],
            // Joiners, and the vowels that Hebrew, Arabic and Thai put above or below a letter.
            '\u{200b}'..='\u{200f}'
            | '\u{fe0f}'
            | '\u{591}'..='\u{5bd}'
            | '\u{64b}'..='\u{65f}'
            | '\u{e31}'
            | '\u{e34}'..='\u{e3a}'
            | '\u{e47}'..='\u{e4e}' => 0,
            // More Latin letters; Hebrew, Arabic and Devanagari; Thai; some signs
            '\u{a1}'..='\u{24f}'
            | '\u{5be}'..='\u{97f}'
            | '\u{e00}'..='\u{e7f}'
            | '€'
            | '–'
            | '−'
            | '“'
            | '”'
            | '„' => 66,
            // Emoji
            '\u{1f300}'..='\u{1faff}' => 125,
            _ if is_wide(letter) => 100,
            _ => 96,
        };
        let weight = if matches!(self, Font::Small | Font::Body) { 1.0 } else { BOLD };
        text.chars().map(|letter| f64::from(advance(letter))).sum::<f64>() * self.size() * weight / 100.0
    }

    /// Shortens `text` with an ellipsis until it is at most `room` px wide. The value in `key←value`,
    /// `key = value` or `read key → value` is the last part to go.
    pub fn fitted(self, text: &str, room: f64) -> String {
        if self.width(text) > room
            && let Some(short) = self.with_whole_value(text, room)
        {
            return short;
        }
        self.cut_at_end(text, room)
    }

    /// Shortens the key, and then the verb. Returns `None` unless `text` ends in its only value, and that fits.
    fn with_whole_value(self, text: &str, room: f64) -> Option<String> {
        let is_sign = |letter| matches!(letter, '←' | '→' | '=');
        let (at, sign) = text.char_indices().find(|(_, letter)| is_sign(*letter))?;
        let value = text[at + sign.len_utf8()..].trim_start();
        let bare = format!("…{value}");
        if value.is_empty() || value.contains(|it| it == ' ' || is_sign(it)) || self.width(&bare) > room {
            return None;
        }
        let head = text[..at].trim_end();
        let end = format!("{sign}{value}");
        let start = self.cut_at_end(head, room - self.width(&end));
        let verb = &head[..head.rfind(' ').map_or(0, |space| space + 1)];
        let without_key = format!("{verb}{bare}");
        Some(if !start.starts_with(verb) && self.width(&without_key) <= room {
            without_key
        } else if start.is_empty() {
            bare
        } else {
            start + &end
        })
    }

    fn cut_at_end(self, text: &str, room: f64) -> String {
        if self.width(text) <= room {
            return text.to_owned();
        }
        let mut left = room - self.width("…");
        let fits = |letter: &char| {
            left -= self.width(letter.encode_utf8(&mut [0; 4]));
            left >= 0.0
        };
        let start: String = text.chars().take_while(fits).collect();
        if start.is_empty() { start } else { format!("{}…", start.trim_end()) }
    }

    /// Shortens a name, but keeps what tells it from its `peers`, as in `Frank…East`. If that is too long, only
    /// the letters at which it parts from one of them are kept.
    pub fn fitted_name(self, name: &str, peers: &mut dyn Iterator<Item = &str>, room: f64) -> String {
        if self.width(name) <= room {
            return name.to_owned();
        }
        let mut is_telling = vec![false; name.len()];
        for peer in peers {
            let mut theirs = peer.chars();
            if let Some((at, _)) = name.char_indices().find(|(_, letter)| theirs.next() != Some(*letter)) {
                is_telling[at] = true;
            }
        }
        for (gap, keeps_whole_end) in [("…", true), ("…", false), ("", false)] {
            let mut end = String::new();
            for (at, letter) in name.char_indices().rev().filter(|(at, _)| *at > 0) {
                if is_telling[at] {
                    end = if keeps_whole_end { name[at..].to_owned() } else { format!("{letter}{end}") };
                }
                let short = format!("{}{gap}{end}", name[..at].trim_end());
                if self.width(&short) <= room {
                    return short;
                }
            }
        }
        self.fitted(name, room)
    }

    /// Drops the leading pieces of a text such as `leader · term 2` until it fits. Returns an empty string if
    /// not even the last piece does.
    pub fn last_pieces(self, text: &str, room: f64) -> &str {
        let mut rest = text;
        while self.width(rest) > room {
            rest = rest.split_once(" · ").map_or("", |(_, rest)| rest);
            if rest.is_empty() {
                break;
            }
        }
        rest
    }

    /// Breaks `text` into at most two lines of similar length, each at most `room` px wide.
    pub fn two_lines(self, text: &str, room: f64) -> Vec<String> {
        let wider_half = |at: &usize| self.width(&text[..*at]).max(self.width(&text[at + 1..]));
        let spaces = text.match_indices(' ').map(|(at, _)| at).filter(|at| self.width(&text[..*at]) <= room);
        match spaces.min_by(|a, b| wider_half(a).total_cmp(&wider_half(b))) {
            Some(at) if self.width(text) > room => {
                let second = text[at + 1..].trim_start_matches("· ");
                vec![text[..at].trim_end_matches(" ·").to_owned(), self.fitted(second, room)]
            }
            _ => vec![self.fitted(text, room)],
        }
    }

    /// Like [`Font::two_lines`], but if that would shorten the text, returns lines that fit once they are condensed.
    pub fn two_condensed_lines(self, text: &str, room: f64) -> Vec<String> {
        let lines = self.two_lines(text, room);
        if is_whole(&lines, text) { lines } else { self.two_lines(text, room / CONDENSED) }
    }

    /// Like [`Font::two_lines`], for a label that can be up to twice as wide as `room` rather than lose a word.
    pub fn two_whole_lines(self, text: &str, room: f64) -> Vec<String> {
        let mut wrappings = (10..20).map(|tenths| self.two_lines(text, room * f64::from(tenths) / 10.0));
        wrappings.find(|lines| is_whole(lines, text)).unwrap_or_else(|| self.two_lines(text, 2.0 * room))
    }

    /// Returns the width of the widest of `lines`, in px.
    pub fn widest(self, lines: &[String]) -> f64 {
        lines.iter().map(|line| self.width(line)).fold(0.0, f64::max)
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn shortened_text_fits_and_says_that_it_is_shortened() {
        let short = Font::Small.fitted("no contact with a majority", 80.0);
        assert!(short.ends_with('…') && Font::Small.width(&short) <= 80.0, "{short}");
        assert_eq!(Font::Small.fitted("done", 80.0), "done");
        assert_eq!(Font::Small.fitted("done", -5.0), "");
    }

    #[test]
    fn shortened_text_keeps_its_value() {
        let font = Font::SmallBold;
        for text in ["executed payout←250", "payout\u{a0}=\u{a0}250", "read payout →\u{a0}250"] {
            for room in (37..140).map(f64::from) {
                let short = font.fitted(text, room);
                assert!(short.ends_with("250") && font.width(&short) <= room + 0.001, "{room}: {short}");
            }
        }
        assert_eq!(font.fitted("executed payout←250", 100.0), "executed …250");
        assert_eq!(font.fitted("payout←250", 66.0), "pa…←250");
    }

    #[test]
    fn a_shortened_list_never_gives_one_key_the_value_of_another() {
        assert_eq!(Font::Small.fitted("x = 5, y = 2", 46.0), "x = 5,…");
    }

    #[test]
    fn shortened_names_fit_and_differ() {
        let names =
            ["Frankfurt East 1", "Frankfurt East 2", "Frankfurt West 1", "Frankfurt", "Zürich Süd", "Zürich"];
        for room in (36..110).map(f64::from) {
            let short = names.map(|name| Font::Bold.fitted_name(name, &mut names.into_iter(), room));
            for (nth, name) in short.iter().enumerate() {
                assert!(Font::Bold.width(name) <= room && !short[..nth].contains(name), "{room}: {short:?}");
            }
        }
    }

    #[test]
    fn a_status_loses_its_first_pieces_first() {
        let shown = |room| Font::SmallBold.last_pieces("follower · term 12", room);
        assert_eq!([shown(200.0), shown(60.0), shown(10.0)], ["follower · term 12", "term 12", ""]);
    }

    #[test]
    fn two_lines_are_balanced() {
        assert_eq!(Font::Small.two_lines("Is g stored? Waiting", 90.0), ["Is g stored?", "Waiting"]);
        assert_eq!(Font::Small.two_lines("Saved", 90.0), ["Saved"]);
    }
}
