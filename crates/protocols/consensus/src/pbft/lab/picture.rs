//! PBFT's picture, after the paper's Figure 1: a lane for each client and replica, and a band for each phase.

use crate::pbft::{Config, Disk, Kind, Message, Pbft, Phase, Timer};
use netsplit_kit::quorum::Tally;
use netsplit_sim::{
    Block, Card, CardForm, Figure, NodeId, Note, Outcome, Part, Payload, PayloadContent, PhaseBand, Picture,
    PictureContext, Row, SequenceDiagram, Tone,
};
use netsplit_text::{t, tn, tr};

type World<'a> = PictureContext<'a, Pbft>;

/// The most nodes that each get a lane. More of them stand in a ring.
const LANES_MAX: usize = 13;
/// Narrow enough to leave room for five bands on a phone.
const CARD_WIDTH: u16 = 106;

pub fn picture(world: &World) -> Picture {
    let is_client = |node: &NodeId| world.node(*node).kind == Kind::Client;
    let card = |node| if is_client(&node) { client_card(world, node) } else { replica_card(world, node) };
    let mut picture = Picture::new(world.ids().map(card).collect());
    let (clients, replicas): (Vec<NodeId>, Vec<NodeId>) = world.ids().partition(is_client);
    if world.nodes.len() > LANES_MAX {
        let clients: Vec<_> = clients.into_iter().map(Into::into).collect();
        picture.arrangements = Block::ring(replicas).with_clients(&clients);
        return picture;
    }
    let counter = counter(world, &replicas);
    let diagram = SequenceDiagram { phases: phases(world, counter), ..SequenceDiagram::default() };
    let diagram = Block::Figure(picture.add_figure(Figure::Sequence(diagram)));
    // A line of bare cards could wrap, and two cards would then share a lane.
    let heads = clients.iter().chain(&replicas).map(|node| Block::row([*node]));
    let lanes = Block::row([Block::column(heads).tight(), diagram]).tight();
    let (all, f) = (replicas.len(), world.config.f);
    let limit = || Note::new(t!("At most f = {f} of the {all} replicas may be Byzantine", f, all));
    let point = counter.and_then(|node| tally(world, node)).unwrap_or_else(limit);
    let point = Block::Figure(picture.add_figure(Figure::Note(Note { has_two_lines: true, ..point })));
    picture.arrangements = vec![Block::column([lanes.clone(), point]).tight(), lanes];
    picture
}

/// All replicas count votes in the same way, so this one stands for the rest.
fn counter(world: &World, replicas: &[NodeId]) -> Option<NodeId> {
    let config = world.config;
    let is_honest_backup = |node: &NodeId| {
        let replica = world.node(*node);
        replica.state.is_some() && replica.fault.is_none() && config.primary(replica.disk.view) != *node
    };
    replicas.iter().copied().find(is_honest_backup)
}

/// Says how a replica's count stands for the next request, or else for the one that it executed last.
fn tally(world: &World, node: NodeId) -> Option<Note> {
    let (disk, config, name) = (world.node(node).disk, world.config, world.title(node));
    let accepted = |n: u64| disk.log.get(&n).and_then(|entry| Some((entry, &entry.pre_prepare()?.d)));
    let (entry, digest) = accepted(disk.last_executed + 1).or_else(|| accepted(disk.last_executed))?;
    let is_committing = config.commit_phase && entry.voters(Phase::Prepare, digest).count() >= config.two_f();
    let (phase, needed) =
        if is_committing { (Phase::Commit, config.quorum()) } else { (Phase::Prepare, config.two_f()) };
    let count = entry.voters(phase, digest).count();
    let lies = entry.votes.iter().filter(|vote| vote.phase == phase && vote.d != *digest && vote.is_lie());
    let liars = lies.fold(Tally::default(), |liars, vote| liars.with(vote.author())).count();
    let votes = match (is_committing, count >= needed) {
        (true, true) => {
            t!("Its commit and {others} matching ones are a quorum.", others = count.saturating_sub(1))
        }
        (true, false) => t!("It has {count} of {needed} matching commits.", count, needed),
        (false, _) => {
            t!("It has the pre-prepare and {count} of {needed} prepares.", count = count.min(needed), needed)
        }
    };
    let lead = match liars {
        0 => t!("The arrows show the votes that {name} receives.", name),
        _ => tn!(
            liars,
            "{name} counts the votes and ignores {liars} liar.",
            "{name} counts the votes and ignores {liars} liars.",
            name,
            liars
        ),
    };
    let tone = if is_committing && count >= needed { Tone::Good } else { Tone::Follow };
    Some(Note::toned(format!("{lead} {votes}"), tone))
}

/// Names the bands as the paper does. Where everybody tells everybody, only the votes for `counter` are drawn.
fn phases(world: &World, counter: Option<NodeId>) -> Vec<PhaseBand> {
    let quorum = t!("needs {votes} of {all}", votes = world.config.quorum(), all = world.config.replicas());
    let band = |kind: &'static str, receiver: Option<NodeId>, caption: &str| PhaseBand {
        kind,
        // The hyphen lets the longest name break on a narrow band.
        name: if kind == "CHECKPOINT" { "check-point".to_owned() } else { kind.to_ascii_lowercase() },
        caption: caption.to_owned(),
        receiver,
    };
    vec![
        band("REQUEST", None, ""),
        band(Phase::PrePrepare.name(), None, ""),
        band(Phase::Prepare.name(), counter, ""),
        band(Phase::Commit.name(), counter, ""),
        band("REPLY", None, ""),
        band("VIEW-CHANGE", counter, &quorum),
        band("NEW-VIEW", None, ""),
        band("CHECKPOINT", counter, &quorum),
        band("STATE", None, ""),
    ]
}

fn client_card(world: &World, node: NodeId) -> Card {
    let memory = match world.node(node).state {
        Some(Pbft::Client(client)) => Some(&client.memory),
        _ => None,
    };
    let part = match world.latest_operation(node) {
        None => Part::Row(Row::new(t!("no request"), "")),
        Some(operation) if operation.ended.is_none() => {
            let replies = memory.map_or(&[][..], |memory| &memory.replies);
            let matching = replies.iter().map(|one| replies.iter().filter(|other| other.r == one.r).count());
            let (yes, needed) = (matching.max().unwrap_or(0) as u64, world.config.replies());
            Part::Row(Row::new(t!("replies"), t!("{count} of {all}", count = yes.min(needed), all = needed)))
        }
        Some(_) if memory.is_some_and(|memory| memory.taken_in) => verdict(t!("deceived"), Tone::Lie),
        Some(operation) if matches!(operation.ended, Some((_, Outcome::Ok(_)))) => {
            verdict(t!("has its result"), Tone::Good)
        }
        Some(_) => verdict(t!("no reply"), Tone::Bad),
    };
    Card {
        form: CardForm::Box,
        status: String::new(),
        width: CARD_WIDTH,
        parts: vec![part],
        ..world.card(node)
    }
}

fn verdict(text: &str, tone: Tone) -> Part {
    Part::Row(Row { tone: Some(tone), ..Row::new("", text) })
}

fn replica_card(world: &World, node: NodeId) -> Card {
    let (replica, card) = (world.node(node), world.card(node));
    let (view, primary) = (replica.disk.view, world.config.primary(replica.disk.view));
    let role = match replica.fault {
        Some(_) => Note::toned(t!("Byzantine"), Tone::Lie),
        None if replica.disk.changing => Note::toned(t!("wants view {view}", view), Tone::Candidate),
        None if primary == node => Note::toned(t!("primary, view {view}", view), Tone::Lead),
        None => Note::new(t!("backup")),
    };
    let progress = match replica.fault {
        Some(fault) => Part::Row(Row::new(tr(fault.label), "")),
        None => Part::Row(progress(replica.disk, world.config)),
    };
    Card {
        status: String::new(),
        width: CARD_WIDTH,
        timeout: world.countdown(node, Timer::View),
        parts: vec![progress, Part::Note(role)],
        ..card
    }
}

/// Says how far a replica has come with the next request, or else which request it executed last.
fn progress(disk: &Disk, config: &Config) -> Row {
    let next = disk.log.get(&(disk.last_executed + 1));
    if let Some((entry, vote)) = next.and_then(|entry| Some((entry, entry.pre_prepare()?))) {
        let is_prepared = entry.voters(Phase::Prepare, &vote.d).count() >= config.two_f();
        let state = if is_prepared { t!("prepared") } else { t!("accepted") };
        return Row { tone: vote.is_lie().then_some(Tone::Lie), ..Row::new(state, vote.d.to_string()) };
    }
    match disk.executed.last().and_then(Option::as_ref) {
        Some(last) => {
            let state = if last.skipped { t!("skipped") } else { t!(card: "executed") };
            Row {
                tone: Some(if last.lie { Tone::Lie } else { Tone::Good }),
                ..Row::new(state, last.d.to_string())
            }
        }
        None if disk.last_executed > 0 => Row::new(t!("caught up"), ""),
        None => Row::new(t!("no request"), ""),
    }
}

/// The bands already name the honest votes and replies, so only requests, proposals and lies show words.
pub fn payload(message: &Message) -> Option<Payload> {
    let content = match message {
        Message::Vote(vote) if vote.is_lie() => PayloadContent::Text(t!("lie").to_owned()),
        Message::PrePrepare(vote, _) => PayloadContent::Text(format!("#{}: {}", vote.n, vote.d)),
        Message::Request(_) => return None,
        _ if message.is_lie() => return None,
        _ => PayloadContent::Minor,
    };
    Some(content.into())
}
