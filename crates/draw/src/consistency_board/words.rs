//! Labels and explanations for the consistency board.

use netsplit_checkers::consistency_board::{
    Board, Consistency, ForbiddenPart, OrderReason, Reason, Spot, Step, UnknownReason,
};
use netsplit_sim::sorted_indices;
use netsplit_text::{t, tr};

/// Formats a step compactly: `x←1`, `x? 1`, or `x? –` for a read that found no value.
pub fn short(step: &Step) -> String {
    match step {
        Step::Write(key, value) => format!("{key}←{value}"),
        Step::Read(key, found) => format!("{key}? {}", found.as_deref().unwrap_or("–")),
    }
}

/// Formats a list of steps as a bar's label.
pub fn label(steps: &[Step]) -> String {
    steps.iter().map(short).collect::<Vec<_>>().join("  ")
}

/// Describes a bar for screen readers.
pub fn spoken(board: &Board, place: usize) -> String {
    let bar = &board.bars[place];
    let step = |step: &Step| match step {
        Step::Write(key, value) => t!("writes {value} to {key}", value, key),
        Step::Read(key, Some(value)) => t!("reads {value} from {key}", value, key),
        Step::Read(key, None) => t!("reads no value from {key}", key),
    };
    let steps = bar.steps.iter().map(step).collect::<Vec<_>>().join(", ");
    t!(
        "{client} {steps}, from time {from} to {to}",
        client = board.clients[bar.client],
        steps,
        from = bar.from,
        to = bar.end()
    )
}

/// Assigns letters to the bars of a forbidden part, in chronological order. Returns (bar index, letter)
/// pairs.
pub fn letters(board: &Board, part: &ForbiddenPart) -> Vec<(usize, String)> {
    let by_time = sorted_indices(part.bars.iter().map(|bar| board.bars[*bar].from.into()));
    let letter = |place: usize| match u8::try_from(place) {
        Ok(place @ ..26) => char::from(b'A' + place).to_string(),
        _ => (place + 1).to_string(),
    };
    by_time.into_iter().enumerate().map(|(place, at)| (part.bars[at], letter(place))).collect()
}

/// Explains the contradiction in a forbidden part, with one sentence per reason. The last sentence states a
/// fact that the earlier sentences rule out.
pub fn sentences(board: &Board, part: &ForbiddenPart) -> Vec<String> {
    let letters = letters(board, part);
    let called = |spot: Spot| {
        let letter = letters.iter().find(|(bar, _)| *bar == spot.bar).map_or("", |(_, letter)| letter);
        // A reason can refer to a single step within a transaction.
        let whole = spot == Spot::BEGINNING || spot.step.is_none() || board.bars[spot.bar].steps.len() == 1;
        if whole { letter.to_owned() } else { format!("{letter} ({})", label(board.steps(spot))) }
    };
    let last = part.reasons.len().saturating_sub(1);
    let told = part.reasons.iter().enumerate();
    told.map(|(place, reason)| sentence(board, reason, &called, place == last && last > 0)).collect()
}

fn sentence(board: &Board, reason: &Reason, called: &dyn Fn(Spot) -> String, last: bool) -> String {
    let earlier = called(reason.earlier);
    let later = called(reason.later);
    match reason.why {
        OrderReason::Beginning => String::new(),
        OrderReason::Own => {
            let client = &board.clients[board.bars[reason.later.bar].client];
            t!("{client} issued {earlier} before {later}.", client, earlier, later)
        }
        OrderReason::Time => t!("{earlier} ended before {later} began.", earlier, later),
        OrderReason::Read if reason.earlier.bar == reason.later.bar => {
            t!("{later} read a value that it didn't write until later.", later)
        }
        OrderReason::Read if last => {
            t!(
                "But {later} read the value that {earlier} wrote, so {earlier} would have to come first.",
                earlier,
                later
            )
        }
        OrderReason::Read => {
            t!("{later} read the value that {earlier} wrote, so {earlier} came first.", earlier, later)
        }
        OrderReason::Overwritten(reader) if reason.later == Spot::BEGINNING => {
            t!(
                "But {reader} read no value, although {earlier} had already written one.",
                reader = called(reader),
                earlier
            )
        }
        OrderReason::Overwritten(reader) if last => t!(
            "But {reader} read what {later} wrote, although {earlier} had already overwritten it.",
            reader = called(reader),
            earlier,
            later
        ),
        OrderReason::Overwritten(reader) => t!(
            "{reader} came after {earlier}, but read the value that {later} wrote. So {earlier} came before \
             {later}.",
            reader = called(reader),
            earlier,
            later
        ),
        OrderReason::Missed if last => {
            t!("But {earlier} didn't see what {later} wrote, although {later} came first.", earlier, later)
        }
        OrderReason::Missed => {
            t!("{earlier} didn't see what {later} wrote, so {earlier} came first.", earlier, later)
        }
        OrderReason::FirstCommitter => t!(
            "{earlier} and {later} ran concurrently and wrote the same key, so snapshot isolation would have \
             aborted one of them.",
            earlier,
            later
        ),
        OrderReason::NeverWritten => t!("{later} read a value that was never written.", later),
        OrderReason::Afterwards => {
            t!("{later} read a value that {earlier} hadn't written yet.", earlier, later)
        }
        OrderReason::Replaced => {
            t!("{later} read an intermediate value: {earlier} replaced it before committing.", earlier, later)
        }
        OrderReason::OwnWriteMissed => {
            t!("{later} didn't return the value that its own transaction had written.", later)
        }
    }
}

/// Truncates a label to `letters` characters. A truncated label ends with an ellipsis.
pub fn cut(label: &str, letters: usize) -> String {
    if label.chars().count() <= letters {
        return label.to_owned();
    }
    label.chars().take(letters.saturating_sub(1)).chain(['…']).collect()
}

/// Returns the explanation shown when `model` allows the history.
pub fn allowed(model: Consistency) -> &'static str {
    match model {
        Consistency::ReadCommitted | Consistency::Eventual => {
            t!("Every value that was read had already been written.")
        }
        Consistency::Causal | Consistency::Session(_) => {
            t!("The numbers show an order of the writes that explains every read.")
        }
        _ => t!("The numbers show an order that explains every read."),
    }
}

/// Explains why a history can't be judged.
pub fn doubt(doubt: UnknownReason) -> String {
    match doubt {
        UnknownReason::Company(guarantee) => t!(
            "This can't be judged: “{guarantee}” is already violated, so it's unclear which write is the \
             newer one.",
            guarantee = tr(guarantee.name())
        ),
        UnknownReason::Limit => {
            t!("This can't be judged: there are too many possible orders to try.").to_owned()
        }
    }
}
