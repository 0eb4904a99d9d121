//! A tally: one dot for each reply that is needed or has come, followed by the count in words.

use crate::stage::primitives::geometry::{Point, Rect};
use crate::stage::primitives::icons;
use crate::stage::primitives::measures::{GAP, HAIR, SMALL_CORNER};
use crate::stage::primitives::shape::{Align, Shapes, ink};
use crate::stage::primitives::text::{CONDENSED, Font};
use netsplit_sim::{Card, Tone, Votes};
use netsplit_text::t;

/// More dots than this can't be counted at a glance, so they become a bar.
const DOTS_MAX: u64 = 7;
/// The radius of a dot, and the distance from one to the next, in px.
const RADIUS: f64 = 10.0;
const STEP: f64 = 21.5;
/// The least distance between dots that have closed up, in px.
const STEP_MIN: f64 = 11.0;
/// The width of the longest name that fits in a dot.
const NAME_WIDTH: f64 = 17.0;
/// The scale of a tick or a cross in a dot.
const SIGN_SCALE: f64 = 0.7;
const BAR: Point = Point::new(32.0, 10.0);

/// How the count is drawn in front of its words.
#[derive(Clone, Copy, PartialEq, Eq)]
enum Form {
    Dots,
    /// The dots close up into the room of those that were needed, because there is none for the further replies.
    CloseDots,
    Bar,
    /// There is room only for the words.
    Words,
}

/// A tally that has been fitted to its room.
pub struct Tally<'a> {
    votes: &'a Votes,
    form: Form,
    words: String,
    /// The width that it takes, in px.
    pub width: f64,
}

impl<'a> Tally<'a> {
    /// Fits a tally into `room` px. It gives up its longer label before it gives up its dots.
    pub fn new(votes: &'a Votes, room: f64) -> Self {
        let [long, short] = labels(votes);
        let fits = |form: Form, words: &str| form.width(votes) + font(votes).width(words) * CONDENSED <= room;
        let form = Form::all(votes).iter().copied().find(|form| fits(*form, &short)).unwrap_or(Form::Words);
        let words = if fits(form, &long) { long } else { short };
        let width = (form.width(votes) + font(votes).width(&words)).min(room);
        Tally { votes, form, words, width }
    }

    /// Returns the least room in which a tally keeps its best form.
    pub fn least_width(votes: &Votes) -> f64 {
        let [_, short] = labels(votes);
        libm::ceil(Form::all(votes)[0].width(votes) + font(votes).width(&short) * CONDENSED)
    }

    /// Draws the tally to the right of `start`. `cards` have the senders' names. Outside a card, the words need a halo.
    pub fn draw(&self, out: &mut Shapes, start: Point, cards: &[Card], has_halo: bool) {
        let Tally { votes, form, .. } = *self;
        let mut shapes = Shapes::default();
        match form {
            Form::Dots | Form::CloseDots => dots(&mut shapes, votes, start, form.step(votes), cards),
            Form::Bar => bar(&mut shapes, votes, start),
            Form::Words => {}
        }
        let kind = match (votes.outcome(), has_halo) {
            (Some(_), false) => "toned",
            (Some(_), true) => "toned halo",
            (None, false) => "",
            (None, true) => "halo",
        };
        let style = (kind, ink(tone(votes), "").1);
        let at = start + Point::new(form.width(votes), 0.0);
        shapes.text_within(&self.words, self.width - form.width(votes), at, Align::Start, font(votes), style);
        out.group(vec![("data-tally", format!("{}/{}", votes.yes, votes.needed))], shapes);
    }
}

impl Form {
    /// Returns the forms that suit a count, best first.
    fn all(votes: &Votes) -> &'static [Form] {
        if dot_count(votes) > DOTS_MAX { &[Form::Bar] } else { &[Form::Dots, Form::CloseDots, Form::Bar] }
    }

    /// Returns the distance from one dot to the next.
    fn step(self, votes: &Votes) -> f64 {
        let closed_up = STEP * votes.needed as f64 / dot_count(votes).max(1) as f64;
        if self == Form::CloseDots { closed_up.max(STEP_MIN) } else { STEP }
    }

    /// Returns the width in front of the words.
    fn width(self, votes: &Votes) -> f64 {
        match self {
            Form::Dots | Form::CloseDots => dot_count(votes) as f64 * self.step(votes) + HAIR,
            Form::Bar => BAR.x + GAP,
            Form::Words => 0.0,
        }
    }
}

fn dot_count(votes: &Votes) -> u64 {
    votes.needed.max(votes.yes)
}

/// Returns the long label and the short one.
fn labels(votes: &Votes) -> [String; 2] {
    // A lesson takes away a label whose terms it hasn't introduced yet.
    if votes.label.is_empty() {
        let numbers = t!("{yes} of {voters}", yes = votes.yes, voters = votes.voters);
        return [numbers.clone(), numbers];
    }
    let short = if votes.short_label.is_empty() { &votes.label } else { &votes.short_label };
    [votes.label.clone(), short.clone()]
}

fn tone(votes: &Votes) -> Option<Tone> {
    votes.outcome().map(|is_won| if is_won { Tone::Good } else { Tone::Bad })
}

fn font(votes: &Votes) -> Font {
    if votes.outcome().is_some() { Font::SmallBold } else { Font::Small }
}

fn dots(out: &mut Shapes, votes: &Votes, start: Point, step: f64, cards: &[Card]) {
    let scale = step / STEP;
    let radius = RADIUS * scale;
    let mut senders = votes.senders.iter().filter_map(|node| cards.get(node.index()));
    // A refusal takes a dot only once that dot can't be filled any more.
    let fillable = votes.voters.saturating_sub(votes.no);
    for nth in 0..dot_count(votes) {
        let at = start + Point::new(radius + step * nth as f64, 0.0);
        if nth < votes.yes {
            out.circle(at, radius, ("solid", "tone-good"));
            if let Some(sender) = senders.next().filter(|_| step >= STEP) {
                let name = short_name(&sender.title, cards);
                out.text(&name, at, Align::Middle, Font::SmallBold, ("reversed", ""));
            } else {
                out.icon(icons::TICK, at, SIGN_SCALE * scale, ("sign reversed", ""));
            }
        } else if nth < fillable {
            out.circle(at, radius - 0.5, ("hollow", ""));
        } else {
            out.circle(at, radius, ("solid", "tone-bad"));
            out.icon(icons::CROSS, at, SIGN_SCALE * scale, ("sign reversed", ""));
        }
    }
}

/// Returns a name that fits in a dot, such as `n1`, the `A` of `Bank A`, `S3` for `Server 3`, or the `12` of `n12`.
fn short_name(name: &str, cards: &[Card]) -> String {
    let font = Font::SmallBold;
    let last_word = name.rsplit(' ').next().unwrap_or(name);
    let number = name.trim_start_matches(|letter: char| !letter.is_ascii_digit());
    // Beside the tally's words, a bare number would look like a count.
    let initial = name.chars().next().filter(|_| last_word == number).map_or_default(String::from);
    let abbreviated = initial + last_word;
    let fitting =
        [name, &abbreviated, number].into_iter().find(|it| !it.is_empty() && font.width(it) <= NAME_WIDTH);
    let initials = || {
        let mut peers = cards.iter().map(|card| card.title.as_str());
        let fitted = font.fitted_name(name, &mut peers, NAME_WIDTH).replace('…', "");
        if fitted.is_empty() { name.chars().take(1).collect() } else { fitted }
    };
    fitting.map_or_else(initials, str::to_owned)
}

fn bar(out: &mut Shapes, votes: &Votes, start: Point) {
    let whole = Rect::new(start.x, start.y - BAR.y / 2.0, BAR.x, BAR.y);
    let share = (votes.yes as f64 / votes.needed.max(1) as f64).min(1.0);
    let colour = if votes.outcome() == Some(false) { "tone-bad" } else { "tone-good" };
    out.rect(whole, SMALL_CORNER, ("hollow", ""));
    out.rect(Rect { width: whole.width * share, ..whole }, SMALL_CORNER, ("solid", colour));
}
