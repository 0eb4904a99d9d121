//! PBFT's picture, after the paper's Figure 1: a lane for each client and replica, and a band for each phase.

use crate::pbft::{Config, Disk, Kind, Message, Pbft, Phase, Timer};
use netsplit_sim::{
    Block, Card, CardForm, Figure, NodeId, Note, Outcome, Part, Payload, PayloadContent, PhaseBand, Picture,
    PictureContext, Row, SequenceDiagram, Tone,
};
use netsplit_text::{t, tr};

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
    let remarks = counter.map(|node| remarks(world.node(node).disk, world.config)).unwrap_or_default();
    let diagram = SequenceDiagram { phases: phases(world, counter), remarks, setup: &[] };
    let diagram = Block::Figure(picture.add_figure(Figure::Sequence(diagram)));
    // A line of bare cards could wrap, and two cards would then share a lane.
    let heads = clients.iter().chain(&replicas).map(|node| Block::row([*node]));
    let lanes = Block::row([Block::column(heads).tight(), diagram]).tight();
    let (all, f) = (replicas.len(), world.config.f);
    let limit = || Note::new(t!("At most f = {f} of the {all} replicas may be Byzantine", f, all));
    let point = counter.map_or_else(limit, |_| {
        let votes = needed(world.config, world.config.commit_phase);
        Note::toned(t!("Every replica needs {votes} matching votes, its own included", votes), Tone::Follow)
    });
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

/// Returns how many votes end a phase. Among the prepares, the pre-prepare counts as the primary's vote.
fn needed(config: &Config, is_committing: bool) -> u64 {
    if is_committing { config.quorum() } else { config.two_f() + 1 }
}

/// Says which phases' lies a replica has ignored, and how its count stands for the newest request.
fn remarks(disk: &Disk, config: &Config) -> Vec<(&'static str, Note)> {
    let accepted = || disk.log.iter().filter_map(|(_, entry)| Some((entry, &entry.pre_prepare()?.d)));
    let mut remarks = Vec::new();
    for phase in [Phase::Prepare, Phase::Commit] {
        let has_lie = |is_counted: bool| {
            accepted().any(|(entry, digest)| {
                let mut lies = entry.votes.iter().filter(|vote| vote.phase == phase && vote.is_lie());
                lies.any(|vote| (vote.d == *digest) == is_counted)
            })
        };
        if has_lie(false) && !has_lie(true) {
            remarks.push((phase.name(), Note::toned(t!("lie"), Tone::Lie)));
        }
    }
    if let Some((entry, digest)) = accepted().next_back() {
        let prepares = entry.voters(Phase::Prepare, digest).count();
        let is_committing = config.commit_phase && prepares >= config.two_f();
        let (phase, count) = if is_committing {
            (Phase::Commit, entry.voters(Phase::Commit, digest).count())
        } else {
            (Phase::Prepare, prepares + 1)
        };
        let all = needed(config, is_committing);
        let tally = if count >= all {
            Note::toned(t!("{count} match ✓", count), Tone::Good)
        } else {
            Note::toned(t!("{count} of {all}", count, all), Tone::Follow)
        };
        remarks.push((phase.name(), tally));
    }
    remarks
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
        Some(fault) => Note::new(tr(fault.label)),
        None if replica.disk.changing => Note::toned(t!("wants view {view}", view), Tone::Candidate),
        None if primary == node => Note::toned(t!("primary, view {view}", view), Tone::Lead),
        None => Note::new(""),
    };
    let progress = match replica.fault {
        Some(_) => verdict(t!("Byzantine"), Tone::Lie),
        None => Part::Row(progress(replica.disk, world.config)),
    };
    Card {
        status: String::new(),
        width: CARD_WIDTH,
        timeout: world.countdown(node, Timer::View),
        parts: vec![progress],
        footer: Some(Part::Note(role)),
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
