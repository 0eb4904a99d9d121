//! The picture of a snapshot: banks joined by one-way channels, which stand out while they are being recorded. In
//! a cut that is made by hand, the banks head their time lines instead. A further card adds up the money.

use crate::snapshots::cut::Snapshot;
use crate::snapshots::story::{self, euros};
use crate::snapshots::{Bank, Message, OPENING_BALANCE, Payment, Recording, letter};
use netsplit_sim::{
    Block, Card, Cell, Figure, Icon, LabelledArrow, NodeId, Note, Part, PayloadContent, Picture,
    PictureContext, RingPlaces, Row, SequenceDiagram, Tone,
};
use netsplit_text::t;

type World<'a> = PictureContext<'a, Bank>;

pub fn picture(world: &World) -> Picture {
    let snapshot = world.monitors.current(world.config);
    let mut picture = Picture::new(world.ids().map(|bank| card(world, bank, part(snapshot, bank))).collect());
    let sum = Block::Card(picture.add_card(sum_card(world, snapshot)));
    let choices = if world.config.by_hand {
        add_time_lines(&mut picture, world, snapshot)
    } else {
        add_channels(&mut picture, world, snapshot)
    };
    // Beside the banks, the sum leaves them the whole height of a wide stage.
    let beside = choices.first().filter(|_| !world.config.by_hand && world.config.banks > 2);
    let beside = beside.map(|banks| {
        // The sum stands low, out of the way of a cut below Bank A.
        let gap = Block::Figure(picture.add_figure(Figure::Note(Note::default())));
        Block::row([banks.clone(), Block::column([gap, sum.clone()])]).tight()
    });
    let below = choices.into_iter().map(|banks| Block::column([banks, sum.clone()]));
    // Below three banks, the gap has to hold a channel's tray.
    let has_tray_below = !world.config.by_hand && world.config.banks == 3;
    let below = below.map(|column| if has_tray_below { column } else { column.tight() });
    picture.arrangements = beside.into_iter().chain(below).collect();
    picture
}

fn part(snapshot: Option<&Snapshot>, bank: NodeId) -> Option<&Recording> {
    snapshot?.parts[bank.index()].as_ref()
}

fn card(world: &World, bank: NodeId, part: Option<&Recording>) -> Card {
    let recorded = match part {
        Some(part) => Row { tone: Some(Tone::Candidate), ..Row::new(t!("recorded"), euros(part.balance)) },
        None => Row::new(t!("not recorded"), ""),
    };
    let parts =
        vec![Part::Row(recorded), Part::Row(Row::new(t!("has now"), euros(world.node(bank).disk.balance)))];
    let width = if world.config.by_hand { 136 } else { 130 };
    let card = world.card(bank);
    // A bank can still be recording for an abandoned snapshot, which the stage no longer shows.
    let tone = if part.is_some() { card.tone } else { Some(Tone::Follow) };
    Card { icon: Icon::Bank, status: String::new(), tone, width, parts, ..card }
}

/// Returns the sender and the receiver of each channel.
fn pairs(world: &World) -> impl Iterator<Item = (NodeId, NodeId)> {
    world.ids().flat_map(|to| world.ids().filter(move |from| *from != to).map(move |from| (from, to)))
}

/// Returns the ways to arrange the banks. Two or three are held apart, so that their channels can carry labels.
fn add_channels(picture: &mut Picture, world: &World, snapshot: Option<&Snapshot>) -> Vec<Block> {
    let channels = pairs(world).map(|(from, to)| channel(world, from, to, part(snapshot, to))).collect();
    let channels = picture.add_figure(Figure::Channels(channels));
    let gap = Block::Figure(picture.add_figure(Figure::Note(Note::default())));
    let bank = |nth: u16| Block::from(NodeId(nth));
    let middle = Block::Figure(channels);
    match world.config.banks {
        2 => vec![
            Block::row([bank(0), gap.clone(), middle.clone(), gap.clone(), bank(1)]),
            Block::column([bank(0), gap.clone(), middle, gap, bank(1)]),
        ],
        3 => vec![Block::column([bank(0), middle, Block::row([bank(2), gap, bank(1)])])],
        _ => {
            let cards = world.ids().map(Into::into).collect();
            vec![Block::Ring { cards, places: RingPlaces::Free, figure: Some(channels) }]
        }
    }
}

/// A channel is coloured while its receiver records it, and gets a tray once it has caught a payment.
fn channel(world: &World, from: NodeId, to: NodeId, part: Option<&Recording>) -> LabelledArrow {
    let recorded = part.and_then(|part| part.channels.iter().find(|channel| channel.from == from));
    let recorded = recorded.filter(|channel| channel.is_closed || world.node(to).state.is_some());
    let name = format!("{} → {}", letter(from), letter(to));
    let text = match recorded {
        // Among more banks, the labels would bury the messages.
        Some(_) if world.config.banks > 3 => String::new(),
        // A tray would lie across the partition's line.
        Some(_) if world.network.blocks(from, to) => String::new(),
        Some(channel) => match (&channel.amounts[..], channel.is_closed) {
            ([], _) => String::new(),
            (money, false) => t!("recording: {amounts} so far", amounts = summed(money)),
            (money, true) => format!("{name}: {}", summed(money)),
        },
        None => String::new(),
    };
    let tone = recorded.filter(|channel| !channel.is_closed).map(|_| Tone::Lead);
    LabelledArrow::new(from, to, Note { tone, ..Note::new(text) })
}

/// A tray has room for one amount, however many payments have waited out a partition.
fn summed(payments: &[u64]) -> String {
    euros(payments.iter().sum())
}

fn add_time_lines(picture: &mut Picture, world: &World, snapshot: Option<&Snapshot>) -> Vec<Block> {
    let remarks = vec![(story::RECORDS.0.id, Note::toned(t!("the cut"), Tone::Candidate))];
    let cut = snapshot.map(|snapshot| snapshot.cut.clone()).unwrap_or_default();
    let diagram = SequenceDiagram { remarks, cut, ..SequenceDiagram::default() };
    let diagram = Block::Figure(picture.add_figure(Figure::Sequence(diagram)));
    // A line of bare cards could wrap, and two cards would then share a lane.
    let heads = || world.ids().map(|bank| Block::row([bank]));
    vec![
        Block::row([Block::column(heads()), diagram.clone()]).tight(),
        Block::column([Block::row(heads()).tight(), diagram]).tight(),
    ]
}

/// Returns the card that adds up the money.
fn sum_card(world: &World, snapshot: Option<&Snapshot>) -> Card {
    let by_hand = world.config.by_hand;
    let in_banks = snapshot.map_or(0, |snapshot| snapshot.recorded().in_banks());
    let payments = match snapshot {
        // Without markers no bank records a channel, so the lab works out what is in transit.
        Some(snapshot) if by_hand && snapshot.has_cut() => {
            world.monitors.in_transit(snapshot.number).map(|one| (one.from, one.to, one.amount)).collect()
        }
        Some(snapshot) => snapshot.recorded().in_transit,
        None => Vec::new(),
    };
    let in_transit: u64 = payments.iter().map(|(_, _, amount)| amount).sum();
    let total = snapshot.filter(|snapshot| snapshot.is_complete()).map(|_| in_banks + in_transit);
    let verdict = verdict(world, snapshot, total);
    let cell = |(from, to, amount): &(NodeId, NodeId, u64)| Cell {
        text: format!("{} → {}: {}", letter(*from), letter(*to), euros(*amount)),
        ..Cell::default()
    };
    let expected = euros(world.config.banks * OPENING_BALANCE);
    // A partial sum could be mistaken for a bank's balance, so only the finished snapshot is added up.
    let (sum, transit) = match total {
        Some(total) => (
            Row::new(t!("total"), t!("{sum} of {expected}", sum = euros(total), expected)),
            t!("of which in transit"),
        ),
        None if snapshot.is_none() => (Row::new(t!("not recorded"), ""), ""),
        None => (Row::new(t!("recorded in banks"), euros(in_banks)), t!("recorded on channels")),
    };
    let tone = verdict.tone;
    // Up to three banks have trays on their channels, which show the payments.
    let cells = payments.iter().filter(|_| by_hand || world.config.banks > 3).map(cell).collect();
    let transit =
        Row { cells, tone: total.is_none().then_some(Tone::Lead), ..Row::new(transit, euros(in_transit)) };
    // Until the snapshot is complete, €0 would contradict any payment that is still on its way.
    let transit = if total.is_none() && in_transit == 0 { open_channels(world, snapshot) } else { transit };
    let sum = Part::Row(Row { tone, ..sum });
    let parts = if by_hand {
        vec![sum, Part::Note(verdict), Part::Row(transit)]
    } else {
        vec![sum, Part::Row(transit), Part::Row(snapshot.map(|it| markers(world, it)).unwrap_or_default())]
    };
    Card {
        icon: Icon::Document,
        title: if by_hand { t!("Your cut") } else { t!("Global snapshot") }.to_owned(),
        status: snapshot.filter(|it| it.number > 1).map(|it| format!("#{}", it.number)).unwrap_or_default(),
        tone,
        width: if by_hand { 330 } else { 244 },
        footer: (!by_hand).then(|| Part::Note(backlog(world).unwrap_or_default())),
        parts,
        ..Card::default()
    }
}

fn is_waiting(world: &World, payment: &Payment) -> bool {
    world.config.fifo && !world.config.by_hand && world.network.blocks(payment.from, payment.to)
}

/// Adds up the payments that wait at a partition, because the channels have no room to show them all.
fn backlog(world: &World) -> Option<Note> {
    let amount: u64 = world.monitors.in_flight().filter(|it| is_waiting(world, it)).map(|it| it.amount).sum();
    (amount > 0).then(|| Note::new(t!("In all, {amount} waits at the partition", amount = euros(amount))))
}

/// The payments that wait ahead of a marker share one label. Those behind it would crowd it out, so they get none.
pub fn payload(message: &Message, world: &World) -> Option<PayloadContent> {
    let Message::Payment(payment) = message else { return None };
    is_waiting(world, payment).then(|| {
        let snapshot = world.monitors.current(world.config);
        let channels = part(snapshot, payment.to).map_or(&[][..], |part| &part.channels);
        let is_closed = channels.iter().any(|it| it.from == payment.from && it.is_closed);
        let mut batch: Vec<_> =
            world.monitors.in_flight().filter(|it| (it.from, it.to) == (payment.from, payment.to)).collect();
        if let Some(snapshot) = snapshot.filter(|_| !is_closed) {
            batch.retain(|it| world.monitors.in_transit(snapshot.number).any(|ahead| ahead == *it));
        }
        if batch.first() == Some(payment) {
            PayloadContent::Text(euros(batch.iter().map(|it| it.amount).sum()))
        } else {
            PayloadContent::Hidden
        }
    })
}

/// Counts the coloured channels, and so explains their colour.
fn open_channels(world: &World, snapshot: Option<&Snapshot>) -> Row {
    if snapshot.is_none() || world.config.by_hand {
        return Row::default();
    }
    let running = world.ids().filter(|bank| world.node(*bank).state.is_some());
    let channels = running.filter_map(|bank| part(snapshot, bank)).flat_map(|part| &part.channels);
    let count = channels.filter(|channel| !channel.is_closed).count();
    Row { tone: Some(Tone::Lead), ..Row::new(t!("channels being recorded"), count.to_string()) }
}

fn markers(world: &World, snapshot: &Snapshot) -> Row {
    let lacks_marker = |(from, to): &(NodeId, NodeId)| {
        part(Some(snapshot), *to)
            .is_none_or(|part| part.channels.iter().any(|it| it.from == *from && !it.is_closed))
    };
    let missing: Vec<_> = pairs(world)
        .filter(lacks_marker)
        .map(|(from, to)| format!("{}→{}", letter(from), letter(to)))
        .collect();
    if matches!(missing.len(), 1 | 2) {
        return Row::new(t!("no marker yet on"), missing.join(", "));
    }
    let all = pairs(world).count();
    Row::new(t!("markers received"), t!("{count} of {all}", count = all - missing.len(), all))
}

fn verdict(world: &World, snapshot: Option<&Snapshot>, total: Option<u64>) -> Note {
    let Some(snapshot) = snapshot else { return Note::new(t!("No bank has recorded yet")) };
    if let Some(orphan) = world.monitors.orphans(snapshot.number).next().filter(|_| snapshot.has_cut()) {
        let amount = euros(orphan.amount);
        let from = letter(orphan.from);
        let to = letter(orphan.to);
        return Note::toned(
            t!("{amount} from {from} to {to} crosses the cut backwards", amount, from, to),
            Tone::Bad,
        );
    }
    let expected = world.config.banks * OPENING_BALANCE;
    match total {
        None => Note::new(t!("Not every bank has recorded yet")),
        Some(total) if total == expected => Note::toned(t!("The cut is consistent"), Tone::Good),
        Some(_) => Note::toned(t!("The money doesn't add up"), Tone::Bad),
    }
}
