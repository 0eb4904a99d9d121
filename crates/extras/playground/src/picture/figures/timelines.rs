//! The figures in which time runs along an axis: a history, a waterfall and a sequence diagram.

use crate::history::describe_compare_and_set;
use crate::mistake::Mistake;
use crate::node::HandlerName;
use crate::picture::World;
use crate::picture::field::{Field, last, one_line};
use crate::picture::names::Names;
use crate::picture::parts::{self, NAME_CHARS_MAX};
use netsplit_sim::{
    CardForm, Inbox, Micros, Note, Operation, OperationBar, Outcome, PhaseBand, Picture, SequenceDiagram,
    SpanWaterfall, Tone, Votes, WaterfallBar, sorted_indices,
};
use netsplit_text::{msg, t};

/// The colours of bars, as in [`netsplit_sim::Cell::hue`].
const READ: u64 = 1;
const WRITE: u64 = 2;
const BARS_MAX: usize = 24;
const SPANS_MAX: usize = 15;
const DEPTH_MAX: u64 = 100;

/// Reads the times `from` and `until`, in µs.
fn times(field: &Field) -> Result<(Micros, Option<Micros>), Mistake> {
    let from = field.get("from");
    let until = field.get("until");
    let start = from.time()?;
    let end = until.optional_time()?;
    if end.is_some_and(|end| end < start) {
        return Err(Mistake::new("picture-order", &[until.path(), from.path()]));
    }
    Ok((start, end))
}

/// Reads a list of operations. `true` stands for those that the program has recorded with `node.invoke`.
pub fn history(
    field: &Field,
    world: &World,
    picture: &Picture,
    names: &Names,
) -> Result<Vec<OperationBar>, Mistake> {
    const EXAMPLE: &str = r#"{ node: "c1", from: 10, until: 40, text: "read x" }"#;
    let mut bars = Vec::new();
    if field.is_true() {
        let operations = world.operations();
        bars.extend(operations.iter_from(operations.len().saturating_sub(BARS_MAX)).map(recorded));
    } else {
        for bar in last(field.present_items(&format!("[{EXAMPLE}]"))?, BARS_MAX) {
            bar.check_object(&["node", "from", "until", "text", "note", "colour", "color"], EXAMPLE)?;
            let client = names.one(&bar.get("node"))?;
            let (from, to) = times(&bar)?;
            let text = bar.get("text").text(NAME_CHARS_MAX);
            let hue = parts::colour(&bar)?.or(Some(READ));
            let remark = parts::words(&bar.get("note"), NAME_CHARS_MAX)?;
            bars.push(OperationBar { client, from, to, text, hue: hue.filter(|hue| *hue > 0), remark });
        }
    }
    if let Some(bar) = bars.iter().find(|bar| picture.cards[bar.client.index()].form != CardForm::Person) {
        return Err(Mistake::new("picture-lane", &[field.path(), names.all()[bar.client.index()]]));
    }
    Ok(sorted_indices(bars.iter().map(|bar| bar.from)).into_iter().map(|nth| bars[nth].clone()).collect())
}

fn recorded(operation: &Operation) -> OperationBar {
    let key = &operation.key;
    let (text, hue) = match (&operation.value, &operation.ended) {
        _ if operation.f == Operation::CAS => (describe_compare_and_set(operation), WRITE),
        (Some(value), _) => (t!("write {what}", what = format!("{key}={value}")), WRITE),
        (None, Some((_, Outcome::Ok(found)))) => {
            let found = found.as_deref().unwrap_or(t!("nothing"));
            (format!("{} →\u{a0}{found}", t!("read {key}", key)), READ)
        }
        (None, _) => (t!("read {key}", key), READ),
    };
    let is_abandoned = matches!(operation.ended, Some((_, Outcome::Fail(_) | Outcome::Unknown)));
    OperationBar {
        client: operation.client,
        from: operation.invoked,
        to: operation.ended.as_ref().map(|(at, _)| *at),
        text: one_line(&text, NAME_CHARS_MAX),
        hue: Some(hue),
        remark: match (is_abandoned, operation.is_refused()) {
            (true, _) => Note::toned(t!("no reply"), Tone::Bad),
            (_, true) => Note::toned(t!("refused"), Tone::Follow),
            _ => Note::default(),
        },
    }
}

/// Reads spans, each followed by its children. A span that hasn't ended reaches as far as any other.
pub fn spans(field: &Field, names: &Names) -> Result<SpanWaterfall, Mistake> {
    const EXAMPLE: &str = r#"{ node: "n1", from: 10, until: 40, depth: 0 }"#;
    let spans = field.present_items(&format!("[{EXAMPLE}]"))?;
    let spans = &spans[..spans.len().min(SPANS_MAX)];
    let mut latest = 0;
    for span in spans {
        span.check_object(&["node", "from", "until", "depth", "tone"], EXAMPLE)?;
        latest = times(span).map(|(from, to)| to.unwrap_or(from))?.max(latest);
    }
    let mut bars = Vec::new();
    for span in spans {
        let (from, to) = times(span)?;
        bars.push(WaterfallBar {
            node: names.one(&span.get("node"))?,
            level: span.get("depth").count(DEPTH_MAX)?.unwrap_or(0) as u32,
            from: from as i64,
            to: to.unwrap_or(latest) as i64,
            is_open: to.is_none(),
            tone: parts::tone(span)?.unwrap_or(Tone::Follow),
        });
    }
    Ok(SpanWaterfall { title: msg!("Waterfall"), bars, file: None })
}

/// Reads `true`, or the phases by type of message. While it is blank, the diagram keeps the bands of `first`.
pub fn sequence(
    field: &Field,
    first: &Field,
    world: &World,
    names: &Names,
) -> Result<SequenceDiagram, Mistake> {
    let mut diagram = SequenceDiagram::default();
    let kinds: Vec<&'static str> = HandlerName::all(world.config).iter().map(|(name, _)| *name).collect();
    if !field.is_true() {
        field.check_object(&kinds, r#"{ Prepare: "Phase 1" }"#)?;
    }
    for (name, _) in field.clone().or(first.clone()).entries() {
        let Some(kind) = kinds.iter().copied().find(|kind| *kind == name) else { continue };
        let phase = field.get(kind);
        let text = phase.shorthand("text", &["text", "faint", "receiver", "note", "tally", "complete"])?;
        let tally =
            phase.get("tally").present().map(|tally| parts::words(&tally, NAME_CHARS_MAX)).transpose()?;
        let yes = u64::from(phase.has("complete"));
        let inbox = names.optional(&phase.get("receiver"))?.map(|node| Inbox {
            node,
            caption: phase.get("note").text(NAME_CHARS_MAX),
            // A program gives only words, so one dot stands for the whole count.
            tally: tally.map(|words| Votes {
                yes,
                voters: 1,
                needed: 1,
                label: words.text,
                ..Votes::default()
            }),
            ignores_marked: false,
        });
        diagram.phases.push(PhaseBand {
            kind,
            name: if text.is_absent() || text.is_true() { name } else { text.text(NAME_CHARS_MAX) },
            is_faint: phase.has("faint"),
            marked: None,
            inboxes: Vec::from_iter(inbox),
        });
    }
    Ok(diagram)
}
