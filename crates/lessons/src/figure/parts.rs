//! The parts of a lab's picture that a figure can leave out. No lab declares them: they are named after what its
//! pictures contain.

use super::FRAME_PARTS;
use netsplit_engine::player::{Setup, Timeline};
use netsplit_sim::{
    Block, Card, CardForm, Cell, Epoch, Figure, MS, MessageRole, Note, Part, Payload, PayloadContent,
    Picture, Row, Sim, When,
};
use netsplit_text::tr;

/// The words on messages.
pub const LABELS: &str = "labels";
const REPLIES: &str = "replies";
/// Only the routine replies, such as those to heartbeats.
const ROUTINE_REPLIES: &str = "routine-replies";
const LOG: &str = "log";
const NOTES: &str = "notes";
const VOTES: &str = "votes";
const TIMER: &str = "timer";
const QUEUE: &str = "queue";
const BUBBLES: &str = "bubbles";
/// These come and go, so a look at the start of a run can miss them.
const PASSING: [&str; 3] = [TIMER, VOTES, NOTES];
/// How many pictures of a run's start are searched for parts, and how many events lie between them.
const SAMPLES: (usize, u64) = (12, 8);
/// The stage draws no more messages than this.
const MESSAGES_MAX: usize = 500;

/// Returns the words by which `hide` and `show` know the parts of a run's picture.
pub fn part_names(setup: &Setup) -> Vec<String> {
    let world = setup.lab.build(&setup.settings, setup.seed);
    world.map_or_default(|world| Parts::of(&*world).names)
}

/// Returns a name as one word of an attribute.
pub fn word_for(name: &str) -> String {
    name.to_ascii_lowercase().replace(' ', "-")
}

/// The parts that a lab's pictures contain.
#[derive(Default)]
pub struct Parts {
    pub names: Vec<String>,
    /// One for each of the lab's words, such as `term`.
    epochs: Vec<Epoch>,
}

impl Parts {
    pub fn of(world: &dyn Sim) -> Self {
        let mut parts = Parts::default();
        let mut world = world.fork();
        world.run(When::after_all_events_at(0), None);
        let mut lasting_rows: Option<Vec<String>> = None;
        for _ in 0..SAMPLES.0 {
            let now = world.when();
            world.run(When { at: now.at + 1_000 * MS, events: now.events + SAMPLES.1 }, None);
            let frame = world.frame();
            // A swarm's nodes are plain dots.
            let Some(picture) = world.picture().filter(|_| !frame.is_swarm()) else { return parts };
            for epoch in frame.nodes.iter().filter_map(|node| node.glyph.epoch) {
                if parts.add(&word_for(epoch.word)) {
                    parts.epochs.push(epoch);
                }
            }
            let kinds = picture.cards.iter().flat_map(kinds_in);
            for kind in kinds.chain(picture.figures.iter().filter_map(kind_of_figure)) {
                parts.add(kind);
            }
            let rows: Vec<String> = picture.cards.iter().flat_map(body).filter_map(row_name).collect();
            lasting_rows.get_or_insert_with(|| rows.clone()).retain(|row| rows.contains(row));
        }
        let titles: Vec<String> = world.node_titles().iter().map(|title| word_for(title)).collect();
        for row in lasting_rows.unwrap_or_default() {
            if !titles.contains(&row) && !world.node_names().contains(&row) && !FRAME_PARTS.contains(&&*row) {
                parts.add(&row);
            }
        }
        parts.add(LABELS);
        parts.add(REPLIES);
        parts.add(ROUTINE_REPLIES);
        parts
    }

    /// Returns whether the name is new.
    fn add(&mut self, name: &str) -> bool {
        let is_new = !self.names.iter().any(|known| known == name);
        self.names.extend(is_new.then(|| name.to_owned()));
        is_new
    }

    /// Returns the part that an author's word stands for. A row's name is in the reader's language, but the
    /// author's page must work in every language.
    pub fn find(&self, word: &str) -> Option<String> {
        let translated = word_for(tr(&word.replace('-', " ")));
        let is_known = |name: &String| self.names.contains(name) || PASSING.contains(&name.as_str());
        [word.to_owned(), translated].into_iter().find(is_known)
    }
}

/// Returns the parts of a card that can be hidden. A sheet is nothing without its own.
fn body(card: &Card) -> &[Part] {
    if card.form == CardForm::Sheet { &[] } else { &card.parts }
}

fn kinds_in(card: &Card) -> impl Iterator<Item = &'static str> {
    let parts = body(card)
        .iter()
        .chain(&card.footer)
        .chain(&card.header_tally)
        .filter(|part| !part.is_blank())
        .map(kind_of_part);
    let is_speaker = matches!(card.form, CardForm::Person | CardForm::Crowd) && !card.is_silent;
    let others = [(TIMER, card.timeout.is_some()), (QUEUE, card.queue.is_some()), (BUBBLES, is_speaker)];
    parts.chain(others.into_iter().filter_map(|(kind, is_there)| is_there.then_some(kind)))
}

fn kind_of_part(part: &Part) -> &'static str {
    match part {
        Part::Log(_) => LOG,
        Part::Cells { .. } | Part::Pieces(_) => "data",
        Part::Document { .. } => "text",
        Part::Row(_) | Part::Value(..) => "values",
        Part::Note(_) | Part::Divider(..) => NOTES,
        Part::Tags { .. } => "tags",
        Part::Table(_) => "table",
        // Hiding only one of two parts that take turns would move the card.
        Part::Tally(votes) if votes.replaces_note => NOTES,
        Part::Tally(_) => VOTES,
        Part::Gauge(_) => "gauge",
        Part::ClockFace(_) => "dial",
        Part::VectorClock { .. } => "vector",
    }
}

/// Returns `None` for a figure that the cards' places depend on.
fn kind_of_figure(figure: &Figure) -> Option<&'static str> {
    match figure {
        Figure::Note(note) => (!note.text.is_empty()).then_some(NOTES),
        Figure::LogAxis { .. } => Some(LOG),
        Figure::FingerTable(_) => Some("table"),
        Figure::Arrows(_) => Some("arrows"),
        Figure::History(_) | Figure::CausalOrder { .. } | Figure::Sequence(_) => Some("diagram"),
        Figure::Chain { .. }
        | Figure::BlockTree { .. }
        | Figure::Plot(_)
        | Figure::Intervals(_)
        | Figure::StateTree(_)
        | Figure::Waterfall(_) => Some("chart"),
        Figure::Band { .. }
        | Figure::HashRing(_)
        | Figure::Bus
        | Figure::Channels(_)
        | Figure::Stairs { .. } => None,
    }
}

fn row_name(part: &Part) -> Option<String> {
    let Part::Row(Row { name, .. }) = part else { return None };
    let is_words = name.chars().all(|letter| letter.is_alphabetic() || letter == ' ');
    (is_words && !name.is_empty()).then(|| word_for(name))
}

/// What a figure leaves out of every picture.
pub struct Omissions {
    hidden: Vec<String>,
    /// If there are any, all others are hidden.
    shown: Vec<String>,
    epochs: Vec<Epoch>,
    is_outline: bool,
}

impl Omissions {
    pub fn new(parts: &Parts, hidden: Vec<String>, mut shown: Vec<String>, is_outline: bool) -> Self {
        // Messages stay whole unless `hide` says otherwise.
        shown.retain(|name| ![LABELS, REPLIES, ROUTINE_REPLIES].contains(&name.as_str()));
        let mut omissions = Omissions { hidden, shown, epochs: Vec::new(), is_outline };
        let is_hidden = |epoch: &Epoch| omissions.hides(&[&word_for(epoch.word)]);
        omissions.epochs = parts.epochs.iter().copied().filter(is_hidden).collect();
        omissions
    }

    /// Whether something that goes by any of these names is left out.
    fn hides(&self, names: &[&str]) -> bool {
        let is_in = |list: &[String]| list.iter().any(|name| names.contains(&name.as_str()));
        is_in(&self.hidden) || !self.shown.is_empty() && !is_in(&self.shown)
    }

    fn hides_part(&self, part: &Part) -> bool {
        self.hides(&[kind_of_part(part), &row_name(part).unwrap_or_default()])
    }

    pub fn apply(&self, timeline: &Timeline, picture: &mut Picture) {
        for card in &mut picture.cards {
            self.trim_card(card);
        }
        leave_out_figures(picture, &|figure| kind_of_figure(figure).is_some_and(|kind| self.hides(&[kind])));
        self.trim_messages(timeline, &mut picture.payloads);
    }

    fn trim_card(&self, card: &mut Card) {
        card.timeout.take_if(|_| self.hides(&[TIMER]));
        card.queue.take_if(|_| self.hides(&[QUEUE]));
        if self.hides(&[BUBBLES]) {
            card.bubble = None;
            card.is_silent = true;
        }
        let is_epoch = |piece: &str| self.epochs.iter().any(|epoch| is_numbered(piece, tr(epoch.word)));
        let pieces: Vec<&str> = card.status.split(" · ").filter(|piece| !is_epoch(piece)).collect();
        let status = pieces.join(" · ");
        // A disc would show a value in its epoch's place, which the author hasn't asked for.
        if self.is_outline && self.shown.is_empty() && status != card.status {
            card.subject = Some(0..0);
        }
        card.status = status;
        // A note and a tally can take turns here, so one's absence must not move the card.
        if let Some(Part::Note(_) | Part::Tally(_)) = card.footer.take_if(|footer| self.hides_part(footer)) {
            card.footer = Some(Part::Note(Note::default()));
        }
        card.header_tally.take_if(|tally| self.hides_part(tally));
        if card.form != CardForm::Sheet {
            self.trim_body(card);
        }
    }

    fn trim_body(&self, card: &mut Card) {
        let subject = card.subject();
        let count = card.parts.len();
        let mut kept_subject = 0..0_usize;
        for (nth, mut part) in std::mem::take(&mut card.parts).into_iter().enumerate() {
            if self.hides_part(&part) {
                // So can a row and a tally at the end, where a blank row isn't drawn.
                let takes_turns =
                    nth + 1 == count && (matches!(part, Part::Row(_)) || kind_of_part(&part) == VOTES);
                card.parts.extend(takes_turns.then(|| Part::Row(Row::default())));
                continue;
            }
            if let Part::Log(log) = &mut part {
                self.trim_cells(&mut log.cells);
            }
            card.parts.push(part);
            kept_subject.start += usize::from(nth < subject.start);
            kept_subject.end += usize::from(nth < subject.end);
        }
        card.subject = (!kept_subject.is_empty() || subject.is_empty()).then_some(kept_subject);
    }

    fn trim_cells(&self, cells: &mut [Cell]) {
        for cell in cells.iter_mut().filter(|cell| self.is_epoch_mark(&cell.above)) {
            cell.above.clear();
        }
    }

    /// Whether a word is a hidden epoch in its short form, such as `T2`.
    fn is_epoch_mark(&self, word: &str) -> bool {
        self.epochs.iter().any(|epoch| is_numbered(word, epoch.mark))
    }

    fn trim_messages(&self, timeline: &Timeline, payloads: &mut Vec<(u64, Payload)>) {
        let hides_reply = |is_routine: bool| {
            self.hidden.iter().any(|name| name == REPLIES || is_routine && name == ROUTINE_REPLIES)
        };
        // A lost message stays on the stage for a moment.
        let linger = timeline.world().network_config().delay_max + 5 * MS;
        for (number, message) in timeline.messages_in_flight(linger).into_iter().take(MESSAGES_MAX) {
            let known = payloads.iter().position(|(other, _)| *other == number);
            let mut payload = known.map_or_default(|nth| payloads.remove(nth).1);
            match &mut payload.content {
                content
                    if message.style.form != MessageRole::Request && hides_reply(message.style.routine) =>
                {
                    *content = PayloadContent::Hidden;
                }
                PayloadContent::Cells(cells) if !self.hides(&[LOG]) || is_loose(cells) => {
                    self.trim_cells(cells);
                }
                PayloadContent::Text(text) => *text = self.without_epochs(text),
                content @ (PayloadContent::Label | PayloadContent::Cells(_)) => {
                    let text = self.without_epochs(&message.label);
                    let is_same = text == *message.label;
                    *content = if is_same { PayloadContent::Label } else { PayloadContent::Text(text) };
                }
                _ => {}
            }
            payloads.extend((payload != Payload::default()).then_some((number, payload)));
        }
    }

    fn without_epochs(&self, label: &str) -> String {
        let is_kept = |word: &&str| !self.is_epoch_mark(word.trim_end_matches([',', ':']));
        let words: Vec<&str> = label.split(' ').filter(is_kept).collect();
        words.join(" ").trim_end_matches(',').to_owned()
    }
}

/// Whether `text` is `name` followed by a number.
fn is_numbered(text: &str, name: &str) -> bool {
    let number = text.strip_prefix(name).unwrap_or_default().trim_start();
    !name.is_empty() && !number.is_empty() && number.bytes().all(|digit| digit.is_ascii_digit())
}

/// Whether cells belong to no log.
fn is_loose(cells: &[Cell]) -> bool {
    cells.iter().all(|cell| cell.index.is_none())
}

pub(crate) fn leave_out_figures(picture: &mut Picture, is_left_out: &dyn Fn(&Figure) -> bool) {
    for (nth, figure) in (0..).zip(&mut picture.figures) {
        if is_left_out(figure) {
            // The other figures keep their indices.
            *figure = Figure::Note(Note::default());
            for arrangement in &mut picture.arrangements {
                remove_figure(arrangement, nth);
            }
        }
    }
}

fn remove_figure(block: &mut Block, figure: u16) {
    match block {
        Block::Figure(other) if *other == figure => *block = Block::row(Vec::<Block>::new()),
        Block::Line(_, _, blocks) => {
            for inner in blocks {
                remove_figure(inner, figure);
            }
        }
        Block::Group(_, inner) => remove_figure(inner, figure),
        Block::Ring { figure: inside, .. } => *inside = inside.filter(|other| *other != figure),
        Block::Figure(_) | Block::Card(_) => {}
    }
}
