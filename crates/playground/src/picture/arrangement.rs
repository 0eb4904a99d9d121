//! Arranges a program's cards and figures, for a wide stage and for a tall one.

use netsplit_sim::{Axis, Block, CardForm, CardId, Figure, Group, Picture, Spacing};

/// Adds the groups and the arrangements. `groups` has the name of each card's group.
pub fn arrange(picture: &mut Picture, groups: &[Option<String>]) {
    let cards = || (0..groups.len() as u16).map(CardId);
    let figures = (0..picture.figures.len() as u16).map(Block::Figure);
    let diagram = picture.figures.iter().position(|figure| *figure == Figure::SpaceTime);
    let bus = picture.figures.iter().position(|figure| *figure == Figure::Bus);
    let mut figures: Vec<Block> = figures.collect();
    let cores = if let Some(diagram) = diagram {
        // The cards head the diagram's lanes, so they can't be in groups as well.
        let diagram = figures.remove(diagram);
        figures.retain(|figure| bus.is_none_or(|bus| *figure != Block::Figure(bus as u16)));
        // A line of bare cards could wrap, and two cards would then share a lane.
        let heads = || cards().map(|card| Block::row([card]));
        vec![
            Block::row([Block::column(heads()).tight(), diagram.clone()]).tight(),
            Block::column([Block::row(heads()).tight(), diagram]).tight(),
        ]
    } else if let Some(bus) = bus {
        let (bus, cards) = (figures.remove(bus), cards().collect::<Vec<_>>());
        let (above, below) = cards.split_at(cards.len().div_ceil(2));
        let row = |cards: &[CardId]| Block::row(cards.iter().copied()).tight();
        vec![Block::column([row(above), bus, row(below)]).tight()]
    } else {
        let is_client = |card: &CardId| {
            picture.cards[card.index()].form == CardForm::Person && groups[card.index()].is_none()
        };
        let (clients, servers): (Vec<CardId>, Vec<CardId>) = cards().partition(is_client);
        let cores = if servers.is_empty() { Vec::new() } else { grouped(picture, &servers, groups) };
        let all: Vec<Block> = cores.into_iter().flat_map(|core| core.with_clients(&clients)).collect();
        if all.is_empty() { vec![Block::ring(clients)] } else { all }
    };
    if figures.is_empty() {
        picture.arrangements = cores;
        return;
    }
    let (stacked, abreast) = (Block::column(figures.clone()).tight(), Block::row(figures).tight());
    for core in cores {
        picture.arrangements.extend([
            Block::column([core.clone(), stacked.clone()]).tight(),
            Block::column([core.clone(), abreast.clone()]).tight(),
            Block::row([core, stacked.clone()]).tight(),
        ]);
    }
}

/// Returns the ways to arrange `cards`: in a ring, or with each group in a column or a row of its own.
fn grouped(picture: &mut Picture, cards: &[CardId], groups: &[Option<String>]) -> Vec<Block> {
    let mut members: Vec<(&Option<String>, Vec<Block>)> = Vec::new();
    for card in cards {
        match members.iter_mut().find(|(name, _)| **name == groups[card.index()]) {
            Some((_, blocks)) => blocks.push(Block::Card(*card)),
            None => members.push((&groups[card.index()], vec![Block::Card(*card)])),
        }
    }
    if matches!(members[..], [(None, _)]) {
        return vec![Block::ring(cards.iter().copied())];
    }
    let regions: Vec<Option<u16>> = members
        .iter()
        .map(|(name, _)| name.as_ref().map(|name| picture.add_group(Group::new(name))))
        .collect();
    let lines = |axis| {
        members.iter().zip(&regions).map(move |((_, blocks), region)| {
            let line = Block::Line(axis, Spacing::Tight, blocks.clone());
            if let Some(region) = region { line.in_group(*region) } else { line }
        })
    };
    vec![Block::row(lines(Axis::Column)), Block::column(lines(Axis::Row))]
}
