//! The workers, between the service that uses them and the control plane that manages them.

use crate::kubernetes::cluster::{Pod, PodId};
use crate::kubernetes::{CONTROL_PLANE, Kubernetes, Message, SERVICE, Timer, USERS, Workload, workers};
use netsplit_sim::prelude::*;
use netsplit_sim::{Block, Bubble, Card, CardForm, Cell, CellState, Icon, Link, Part, PayloadContent, Row};

type World<'a> = PictureContext<'a, Kubernetes>;

pub fn picture(world: &World) -> Picture {
    let workers = || workers(world.config);
    let mut cards = vec![control_plane(world), service(world), users(world)];
    cards.extend(workers().map(|node| worker(world, node)));
    let mut picture = Picture { has_curved_links: true, ..Picture::new(cards) };
    picture.add_link(USERS, SERVICE);
    for node in workers() {
        picture.links.push(Link { is_dashed: true, ..Link::new(node, CONTROL_PLANE) });
        if world.node(SERVICE).disk.endpoints.pods.iter().any(|(_, worker)| *worker == node) {
            picture.add_link(SERVICE, node);
        }
    }
    let front = || Block::row([USERS, SERVICE]);
    let column = || Block::column(workers()).tight();
    picture.arrangements = vec![
        Block::column([CONTROL_PLANE.into(), Block::row(workers()).tight(), front()]),
        Block::row([Block::column([USERS, SERVICE]), column(), CONTROL_PLANE.into()]),
        Block::row([front(), column(), CONTROL_PLANE.into()]),
    ];
    picture
}

fn pod_cell(id: PodId, state: CellState) -> Cell {
    Cell { state, ..Cell::new(id.to_string(), id.ordinal.map_or(id.uid.into(), u64::from) + 1) }
}

fn control_plane(world: &World) -> Card {
    let cluster = &world.node(CONTROL_PLANE).disk.cluster;
    let ready = cluster.endpoints().pods.len();
    let tone = if ready == usize::from(cluster.wanted) { Tone::Good } else { Tone::Bad };
    let count = Row::new(t!("wanted: {count}", count = cluster.wanted), t!("ready: {count}", count = ready));
    let object = |pod: &Pod| {
        let state = if pod.is_ready { CellState::Solid } else { CellState::Pending };
        pod_cell(pod.id, if pod.deleted_in.is_some() { CellState::Lost } else { state }).legend("object")
    };
    // A healthy worker's grace period never gets far, and would only distract.
    let is_worrying = |timer: &Timer| match timer {
        Timer::Eviction(_) => true,
        Timer::Grace(node) => world.node(*node).state.is_none() || world.network.blocks(*node, CONTROL_PLANE),
        _ => false,
    };
    Card {
        icon: Icon::Gear,
        status: if world.config.workload == Workload::Deployment { "Deployment" } else { "StatefulSet" }
            .to_owned(),
        width: 248,
        timeout: world.first_countdown(CONTROL_PLANE, is_worrying),
        parts: vec![
            Part::Row(Row { tone: Some(tone), ..count.legend("replicas") }),
            Part::Cells { cells: cluster.pods.iter().map(object).collect(), lines: 1 },
        ],
        ..world.card(CONTROL_PLANE)
    }
}

fn service(world: &World) -> Card {
    let endpoints = world.node(SERVICE).disk.endpoints.pods.iter();
    let cells = endpoints.map(|(id, _)| pod_cell(*id, CellState::Solid).legend("endpoint")).collect();
    Card {
        icon: Icon::Fork,
        status: t!("endpoints").to_owned(),
        width: 200,
        parts: vec![Part::Cells { cells, lines: 1 }],
        ..world.card(SERVICE)
    }
}

fn users(world: &World) -> Card {
    let recent =
        if let Some(Kubernetes::Users(users)) = world.node(USERS).state { &users.recent[..] } else { &[] };
    let failed = recent.iter().filter(|has_succeeded| !**has_succeeded).count();
    let bubble = match failed {
        0 => Bubble::new(t!("No recent errors")),
        _ => Bubble::bad(t!("{failed} of the last {all} failed", failed, all = recent.len())),
    };
    Card {
        form: CardForm::Crowd,
        width: 112,
        bubble: (!recent.is_empty()).then_some(bubble),
        ..world.card(USERS)
    }
}

fn worker(world: &World, node: NodeId) -> Card {
    let pods =
        if let Some(Kubernetes::Worker(kubelet)) = world.node(node).state { &kubelet.pods[..] } else { &[] };
    let cell = |(id, is_ready): &(PodId, bool)| {
        pod_cell(*id, if *is_ready { CellState::Solid } else { CellState::Pending }).legend("pod")
    };
    let is_ready = !world.node(CONTROL_PLANE).disk.cluster.not_ready.contains(&node);
    Card {
        status: if is_ready { "Ready" } else { "NotReady" }.to_owned(),
        width: 136,
        parts: vec![Part::Cells { cells: pods.iter().map(cell).collect(), lines: 1 }],
        ..world.card(node)
    }
}

pub fn payload(message: &Message) -> Option<PayloadContent> {
    match message {
        Message::Pods { is_news: false, .. } | Message::Endpoints { is_news: false, .. } => {
            Some(PayloadContent::Hidden)
        }
        Message::Request { .. } | Message::Response { pod: Some(_), .. } => Some(PayloadContent::Dot),
        _ => None,
    }
}
