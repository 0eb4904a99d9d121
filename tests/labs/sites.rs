//! Tests that every lab's picture shows who is in which site.

use crate::explanations::{complaints, with_marks};
use crate::rooms::{misplaced_cards, misplaced_links};
use crate::stage::{SIZES, draw, layout};
use netsplit_draw::stage::content::look::Highlights;
use netsplit_draw::stage::layout::Layout;
use netsplit_draw::stage::primitives::geometry::Rect;
use netsplit_draw::stage::sites::SiteHeading;
use netsplit_engine::lab::Lab;
use netsplit_engine::player::Player;
use netsplit_engine::scenario::preset;
use netsplit_sim::{DelayDistribution, DelayRule, GivenLine, Input, MS, NodeId, NodeSet, Site};
use netsplit_test_support::effort::share_of;
use netsplit_test_support::runs::player_of;

const NAMES: [&str; Site::MAX] = ["Frankfurt", "Dublin", "Paris", "Oslo", "Rome", "Bern", "Riga", "Lyon"];

/// Deals the lab's nodes out among `count` sites, apart from the last node, and sets the first two sites apart.
fn with_sites(lab: &'static Lab, count: usize) -> Player {
    let mut scenario = preset::fresh(lab);
    let nodes = player_of(&scenario).node_names().to_vec();
    let placed = nodes.iter().take((nodes.len() - 1).clamp(2, 40)).zip(NAMES[..count].iter().cycle());
    scenario.settings.give(placed.map(|(node, site)| GivenLine::new(&format!("{node} site={site}"))));
    let mut player = player_of(&scenario);
    let [from, to] = [0, 1].map(|nth| player.world().sites()[nth].nodes.clone());
    let delay = DelayDistribution::Uniform { min: 11 * MS, max: 13 * MS };
    player.act(&Input::Rule(DelayRule { from, to, kind: None, delay })).expect("the rule is valid");
    player
}

fn holds(outer: &Rect, inner: &Rect) -> bool {
    inner.corners().iter().all(|corner| outer.distance_to(*corner) < 0.5)
}

fn misplaced(player: &Player, layout: &Layout, headings: &[SiteHeading]) -> Vec<String> {
    let sites = player.world().sites();
    let mut wrong = Vec::new();
    for (nth, one) in headings.iter().enumerate() {
        if headings[..nth].iter().any(|other| other.outline.overlaps(&one.outline.inflated(-0.5))) {
            wrong.push(format!("{} overlaps another site", sites[one.site].name));
        }
    }
    // An entry of the legend is all heading.
    let has_boxes = headings.iter().any(|heading| heading.outline != heading.area);
    for node in (0..player.node_names().len()).map(NodeId::from) {
        let Some(spot) = layout.spot(node) else { continue };
        let own = sites.iter().position(|site| site.nodes.contains(node));
        let around = headings.iter().find(|heading| holds(&heading.outline, &spot.body));
        let is_named = own.is_none_or(|own| headings.iter().any(|heading| heading.site == own));
        if !is_named || has_boxes && around.map(|heading| heading.site) != own {
            wrong.push(format!("{} isn't shown in its site", player.node_names()[node.index()]));
        }
    }
    wrong
}

pub fn each_node_is_shown_in_its_site_also_when_one_is_down_or_cut_through(lab: &'static Lab) {
    let light = Highlights::default();
    let mut wrong = Vec::new();
    for count in share_of(lab.about.id, [2, 3, 4, Site::MAX]) {
        let mut player = with_sites(lab, count);
        if player.frame().is_swarm() {
            continue;
        }
        let rest: NodeSet = (1..player.node_names().len()).map(NodeId::from).collect();
        let cut = Input::Cut { sides: vec![vec![NodeId(0)].into(), rest], one_way: false };
        let outage = player.world().sites()[1].inputs(Input::Crash);
        for (step, inputs) in [Vec::new(), outage, vec![cut]].iter().enumerate() {
            for input in inputs {
                player.act(input).expect("the fault is valid");
            }
            let size = SIZES[(count + step) % SIZES.len()];
            let layout = layout(&player, size);
            let (drawing, cuts) = draw(&player, &layout, &light);
            let mut found = misplaced(&player, &layout, &drawing.sites);
            found.extend(misplaced_cards(&drawing, &layout));
            found.extend(misplaced_links(&drawing, &cuts, &layout));
            found.extend(with_marks(&player, size, &light, |_| {}, |marks, it| complaints(marks, it, size)));
            wrong.extend(found.iter().map(|why| format!("{count} sites, step {step}, on {size:?}: {why}")));
        }
    }
    assert!(wrong.is_empty(), "{wrong:#?}");
}
