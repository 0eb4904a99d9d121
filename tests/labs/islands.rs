//! Tests of how the stage shows a partition, for arbitrary sides in every lab.

use crate::casualties::count_of_class;
use crate::frames;
use crate::stage::{
    LOW_EMBEDS, PHONE, SIZES, count, cut, draw, layout, misplaced_texts, opening, raft, texts,
};
use netsplit_catalogue::labs;
use netsplit_draw::stage::card::fitted_layout;
use netsplit_draw::stage::content::look::Highlights;
use netsplit_draw::stage::content::picture::staged;
use netsplit_draw::stage::cuts::position::CutForm;
use netsplit_draw::stage::layout::Layout;
use netsplit_draw::stage::primitives::geometry::{Point, Rect, distance_to_segment};
use netsplit_draw::stage::primitives::kind::Kind;
use netsplit_draw::stage::primitives::shape::{Shape, Shapes};
use netsplit_draw::stage::route::Route;
use netsplit_engine::controls::splits::suggested_splits;
use netsplit_engine::lab::Lab;
use netsplit_engine::player::{Player, Setup};
use netsplit_kit::script::kill;
use netsplit_sim::{DeliveryStatus, Figure, Input, LossReason, MS, MessageRecord, NodeId, NodeSet, Settings};
use netsplit_test_kit::live::{a_while, at_opening, wait};
use netsplit_test_kit::status::Dice;
use netsplit_test_support::effort::{effort, first_seed};
use netsplit_test_support::runs::lab;
use std::collections::BTreeSet;

/// A laptop, an embed and a phone.
const DEVICES: [(f64, f64); 3] = [SIZES[0], LOW_EMBEDS[1], SIZES[2]];
const DESKTOPS: [(f64, f64); 2] = [SIZES[0], SIZES[1]];
/// The least gap between the sides, in CSS pixels.
const GAP: f64 = 24.0;

/// Divides the nodes on the stage into `count` sides at random.
pub fn random_sides(player: &Player, count: usize, dice: &mut Dice) -> Vec<NodeSet> {
    let home = layout(player, SIZES[0]);
    let mut nodes: Vec<NodeId> = (0..player.node_names().len()).map(NodeId::from).collect();
    nodes.retain(|node| home.spot(*node).is_some());
    let mut sides = vec![NodeSet::default(); count.min(nodes.len())];
    for side in &mut sides {
        side.insert(nodes.remove(dice.below(nodes.len() as u64) as usize));
    }
    for node in nodes {
        let side = dice.below(sides.len() as u64) as usize;
        sides[side].insert(node);
    }
    sides
}

fn hull(side: &NodeSet, layout: &Layout) -> Option<Rect> {
    side.iter().filter_map(|node| layout.spot(node)).map(|spot| spot.room).reduce(Rect::union)
}

fn attributes(shapes: &Shapes, name: &str) -> Vec<String> {
    let groups =
        shapes.0.iter().filter_map(|it| if let Shape::Group(all, _) = it { Some(all) } else { None });
    groups.flatten().filter(|(known, _)| *known == name).map(|(_, value)| value.clone()).collect()
}

/// Describes what is wrong with the gaps between the sides, and with the links and messages on them.
fn faults_of_islands(player: &Player, sides: &[NodeSet], layout: &Layout) -> Vec<String> {
    let mut wrong = Vec::new();
    let (drawing, cuts) = draw(player, layout, &Highlights::default());
    let hulls: Vec<Rect> = sides.iter().filter_map(|side| hull(side, layout)).collect();
    for (nth, one) in hulls.iter().enumerate().filter(|_| layout.tear.is_none()) {
        if hulls[..nth].iter().any(|other| one.gap_to(other) * layout.scale < GAP) {
            wrong.push("two sides are too close".to_owned());
        }
    }
    if layout.islands.iter().any(|island| !island.area.inflated(-0.1).inside(layout.size)) {
        wrong.push("an island leaves the stage".to_owned());
    }
    if layout.shown().any(|(_, spot)| spot.body.inflated(-1.0).overlaps_any(&cuts.buttons)) {
        wrong.push("the button covers a card".to_owned());
    }

    let picture = staged(&player.moment());
    let is_on_one_side = |(a, b)| match layout.tear {
        Some(_) => !cuts.are_apart(a, b),
        None => layout.island_of(a).is_some() && layout.island_of(a) == layout.island_of(b),
    };
    let working: Vec<_> = picture.links.iter().filter(|link| is_on_one_side(link.ends)).collect();
    for link in &working {
        let route = Route::between(layout, link.ends.0, link.ends.1).expect("both cards are shown");
        if cuts.lines[0].crossing(&route).is_some() {
            wrong.push(format!("the link {:?} crosses a gutter", link.ends));
        }
    }
    let is_line = |shape: &&Shape| matches!(shape, Shape::Path(_, (Kind::Link { .. }, _)));
    let has_channels = picture.figures.iter().any(|figure| matches!(figure, Figure::Channels(_)));
    if drawing.links.0.iter().filter(is_line).count() < working.len() && !has_channels {
        wrong.push("a working link is hidden".to_owned());
    }
    for (flight, _) in &drawing.flights {
        let is_blocked = cuts.blocks(flight.name.from.into(), flight.name.to.into());
        if !is_blocked && cuts.lines[0].crossing(&flight.route).is_some() {
            wrong.push(format!("a working {} crosses a gutter", flight.label));
        }
    }
    wrong
}

pub fn the_sides_of_any_partition_move_apart_and_return_after_healing(lab: &'static Lab) {
    let mut wrong = Vec::new();
    let earlier_failure = match lab.about.id {
        // A message's label lay beyond a corner of the stage.
        "raft" => Some(1_798_918_024),
        // A group's label stepped aside, off the stage.
        "paxos" => Some(1_799_059_271),
        _ => None,
    };
    for seed in (first_seed()..first_seed() + effort(2, 40)).chain(earlier_failure) {
        let mut player = at_opening(lab);
        let mut dice = Dice(lab.about.id.bytes().map(u64::from).sum::<u64>() << 32 ^ seed);
        player.act(&Input::HealAll).expect("it is always allowed");
        let homes = DEVICES.map(|size| layout(&player, size));
        let sides = random_sides(&player, if seed % 4 == 3 { 3 } else { 2 }, &mut dice);
        player.act(&Input::Cut { sides: sides.clone(), one_way: false }).expect("a cut");
        let time = dice.below(a_while(&player));
        wait(&mut player, time);

        for (size, home) in DEVICES.into_iter().zip(&homes) {
            let split = layout(&player, size);
            let (_, cuts) = draw(&player, &split, &Highlights::default());
            let mut faults = misplaced_texts(&player, &split, &Highlights::default());
            // A stage that is too low to keep the strip free makes room for it when a partition begins.
            let has_kept_room = home.strip.is_some_and(|strip| strip.height > 0.0);
            if home.strip.is_none() {
                faults.extend(faults_of_islands(&player, &sides, &split));
            } else if has_kept_room && split != *home {
                faults.push("a card has left a place that has a meaning".to_owned());
            }
            let shown = sides.iter().filter(|side| hull(side, &split).is_some()).count();
            if attributes(&cuts.shapes, "data-side").len() < shown {
                faults.push("a side has no heading".to_owned());
            }
            wrong.extend(faults.iter().map(|why| format!("{sides:?}, seed {seed}, on {size:?}: {why}")));
        }
        player.act(&Input::HealAll).expect("it is always allowed");
        assert!(DEVICES.map(|size| layout(&player, size)) == homes, "healing restores the old places");
    }
    assert!(wrong.is_empty(), "{wrong:#?}");
}

/// Returns the label of each split that a lab suggests at its opening, and the run a while after that split.
pub fn after_suggested_splits(lab: &'static Lab) -> Vec<(String, Player)> {
    let play = |(label, inputs): (String, Vec<Input>)| {
        let mut player = at_opening(lab);
        for input in &inputs {
            player.act(input).expect("a suggestion is valid");
        }
        let time = a_while(&player) / 2;
        wait(&mut player, time);
        (label, player)
    };
    suggested_splits(&at_opening(lab)).into_iter().map(play).collect()
}

fn drawn_texts(player: &Player, layout: &Layout) -> Vec<(String, Rect)> {
    texts(&draw(player, layout, &Highlights::default()))
}

pub fn headings_rings_and_parameters_survive_every_suggested_split(lab: &'static Lab) {
    let mut wrong = Vec::new();
    for (nth, (label, mut player)) in after_suggested_splits(lab).into_iter().enumerate() {
        frames::save(&player, &format!("split-{nth}"));
        let picture = staged(&player.moment());
        let splits = DESKTOPS.map(|size| layout(&player, size));
        let words = splits.each_ref().map(|split| drawn_texts(&player, split));
        player.act(&Input::HealAll).expect("it is always allowed");
        for ((size, split), words) in DESKTOPS.into_iter().zip(&splits).zip(&words) {
            let home = layout(&player, size);
            let groups = home.groups.iter().map(|(group, _)| &picture.groups[usize::from(*group)]);
            for group in groups.filter(|group| !group.label.is_empty() && count(words, &group.label) == 0) {
                wrong.push(format!("{label} on {size:?} loses the heading `{}`", group.label));
            }
            for index in home.figures.iter().map(|(figure, _)| usize::from(*figure)) {
                let is_needed = match &picture.figures[index] {
                    Figure::Note(note) => !note.text.is_empty(),
                    // These would join cards that can't reach each other.
                    Figure::Bus | Figure::Stairs { .. } => false,
                    _ => true,
                };
                if is_needed && split.figure(index).is_none() {
                    wrong.push(format!("{label} on {size:?} loses figure {index}"));
                }
            }
        }
    }
    assert!(wrong.is_empty(), "{wrong:#?}");
}

#[test]
fn a_staircase_stays_if_a_straight_tear_can_divide_it() {
    let keeps_stairs = |(_, player): (_, Player)| layout(&player, DESKTOPS[0]).figure(0).is_some();
    assert!(after_suggested_splits(lab("elections")).into_iter().any(keeps_stairs));
}

#[test]
fn the_suggested_splits_of_a_ring_move_nothing() {
    for (label, mut player) in after_suggested_splits(lab("quorum")) {
        let splits = DESKTOPS.map(|size| layout(&player, size));
        for split in &splits {
            let (drawing, cuts) = draw(&player, split, &Highlights::default());
            assert_eq!(attributes(&cuts.shapes, "data-side").len(), 2, "{label}");
            let cards = split.shown().map(|(_, spot)| spot.room);
            for area in cards.chain(
                texts(&(drawing, cuts.clone()))
                    .into_iter()
                    .filter(|(text, _)| text.contains("N = 3"))
                    .map(|(_, area)| area),
            ) {
                assert!(!cuts.lines[0].runs_through(area), "{label}: the tear runs through {area:?}");
            }
        }
        player.act(&Input::HealAll).expect("it is always allowed");
        for (size, split) in DESKTOPS.into_iter().zip(splits) {
            assert!(Layout { tear: None, ..split } == layout(&player, size), "{label} on {size:?}");
        }
    }
}

#[test]
fn a_ring_that_no_straight_tear_divides_is_faint_on_each_island() {
    let mut player = at_opening(lab("quorum"));
    cut(&mut player, |node| [0, 2, 5].contains(&node));
    for size in DESKTOPS {
        let split = layout(&player, size);
        assert_eq!((split.islands.len(), split.figures.len()), (2, 2), "on {size:?}");
        for (island, (_, ring)) in split.islands.iter().zip(&split.figures) {
            assert!(ring.corners().iter().all(|at| island.area.distance_to(*at) == 0.0), "on {size:?}");
        }
        let words = drawn_texts(&player, &split);
        assert_eq!(words.iter().filter(|(text, _)| text.contains("N = 3")).count(), 1, "on {size:?}");
    }
}

#[test]
fn a_dragged_card_stays_on_its_side_of_a_tear() {
    let (_, player) = after_suggested_splits(lab("quorum")).remove(0);
    let split = layout(&player, SIZES[0]);
    let border = split.tear.expect("a tear").border;
    let moved = split.moved(&[(4, Point::new(600.0, 0.0))].into_iter().collect());
    assert!(border.depth(&[moved.spots[4].room], border.side_of(split.spots[4].middle())) > 0.0);
}

#[test]
fn the_cards_move_before_the_partition_appears() {
    let mut player = raft(&[]);
    let home = layout(&player, SIZES[0]);
    cut(&mut player, |node| node == 1);
    let split = layout(&player, SIZES[0]);
    let cuts = |layout: &Layout| draw(&player, layout, &Highlights::default()).1;
    assert!(cuts(&Layout::between(&home, &split, 0.9)).shapes.0.is_empty());
    assert_eq!(cuts(&split).lines.len(), 1);
}

#[test]
fn a_side_is_tinted_only_if_it_works_and_another_does_not() {
    let grounds = |player: &Player| {
        let (_, cuts) = draw(player, &layout(player, SIZES[0]), &Highlights::default());
        ["island", "island untinted"].map(|class| count_of_class(&cuts.shapes, class))
    };
    let mut player = raft(&[]);
    cut(&mut player, |node| [0, 3].contains(&node));
    player.seek_time(2_000 * MS);
    assert_eq!(grounds(&player), [1, 1]);
    cut(&mut player, |node| node == 1);
    assert_eq!(grounds(&player), [0, 3]);
}

#[test]
fn a_node_on_a_hash_ring_has_only_the_mark_of_its_side() {
    for (label, player) in after_suggested_splits(lab("chord")) {
        let split = layout(&player, SIZES[0]);
        let (drawing, cuts) = draw(&player, &split, &Highlights::default());
        assert_eq!(cuts.marks.0.len(), split.shown().count(), "{label}");
        let mut cards = drawing.cards.iter().flatten();
        assert!(cards.all(|card| count_of_class(&card.contents, "unserved") == 0), "{label}");
    }
}

#[test]
fn the_nodes_of_most_labs_can_move() {
    let can_move = |lab: &&'static Lab| layout(&at_opening(lab), SIZES[0]).strip.is_none();
    assert!(labs::all().into_iter().filter(can_move).count() >= 37);
}

#[test]
fn a_line_that_already_divides_the_cards_becomes_the_gutter() {
    let whole = layout(&raft(&[]), SIZES[0]);
    let middle = whole.bounds().middle();
    for way in [Point::new(1.0, 0.0), Point::new(0.0, 1.0)] {
        let is_before = |node: u16| (whole.spots[usize::from(node)].middle() - middle).dot(way) < -40.0;
        let mut player = raft(&[]);
        cut(&mut player, is_before);
        let split = layout(&player, SIZES[0]);
        let [start, _] = split.islands[0].gutter_line(&split.islands[1]);
        for node in 0..7 {
            let is_still_before = (split.spots[usize::from(node)].middle() - start).dot(way) < 0.0;
            assert_eq!(is_still_before, is_before(node), "node {node}, along {way:?}");
        }
    }
}

#[test]
fn a_lone_node_leaves_most_of_the_stage_to_the_others() {
    // The lone server of the first lab takes its data centre's heading along.
    for (id, others, share_max) in [("partitions", 4, 0.42), ("raft", 6, 0.36)] {
        let mut player = Player::new(Setup::new(lab(id), Settings::new(), 1)).expect("valid");
        let rest: NodeSet = (0..=others).filter(|node| *node != 2).map(NodeId).collect();
        player.act(&Input::Cut { sides: vec![vec![NodeId(2)].into(), rest], one_way: false }).expect("a cut");
        let split = layout(&player, SIZES[0]);
        let size = |area: Rect| area.width * area.height;
        let lone = size(split.island_of(NodeId(2).into()).expect("an island"));
        let all: f64 = split.islands.iter().map(|island| size(island.area)).sum();
        assert!(lone < share_max * all, "{id}: {lone} of {all}");
        player.act(&kill(NodeId(2))).expect("a crash");
        assert!(layout(&player, SIZES[0]) == split, "{id}: a crash moves no card");
    }
}

#[test]
fn each_island_names_its_nodes_and_says_whether_it_has_a_majority() {
    let mut player = raft(&[]);
    cut(&mut player, |node| [0, 3, 6].contains(&node));
    player.seek_time(2_000 * MS);
    let drawn = draw(&player, &layout(&player, SIZES[0]), &Highlights::default());
    let mut sides = attributes(&drawn.1.shapes, "data-side");
    sides.sort();
    assert_eq!(sides, ["n1 n4 c2", "n2 n3 n5 c1"]);
    assert_eq!(count(&texts(&drawn), "2 of 5: can't commit"), 1);
    assert_eq!(count(&texts(&drawn), "3 of 5: a majority, can commit"), 1);
}

#[test]
fn a_majority_is_not_said_to_commit_until_it_has_a_leader() {
    let mut player = raft(&[]);
    cut(&mut player, |node| node == 1);
    for (time, heading) in
        [(MS, "4 of 5: a majority, no leader"), (1_500 * MS, "4 of 5: a majority, can commit")]
    {
        wait(&mut player, time);
        let drawn = draw(&player, &layout(&player, SIZES[0]), &Highlights::default());
        assert_eq!(count(&texts(&drawn), heading), 1, "{heading}");
    }
}

#[test]
fn a_blocked_link_has_a_cross_in_the_gutter_and_goes_on_to_its_receiver() {
    let mut player = raft(&[]);
    cut(&mut player, |node| node == 1);
    // The leader's next heartbeats are on their way.
    player.seek_time(700 * MS);
    let is_blocked = |it: &&MessageRecord| it.fate == DeliveryStatus::Lost(LossReason::Cut);
    let latest = player.trace().messages.iter().filter(is_blocked).rfind(|it| it.name.from == NodeId(1));
    let sent = latest.expect("a lost heartbeat").sent;
    player.seek_time(sent + 1);
    let layout = layout(&player, SIZES[0]);
    let (drawing, _) = draw(&player, &layout, &Highlights::default());
    let fitted = fitted_layout(&layout, &staged(&player.moment()));
    let is_cross = |shape: &Shape| {
        if let Shape::Icon(_, at, _, (Kind::Ornament("stub-cross"), _)) = shape { Some(*at) } else { None }
    };
    let crosses: Vec<Point> = drawing.backdrop.0.iter().filter_map(is_cross).collect();
    let own: Vec<_> = drawing.flights.iter().filter(|(flight, _)| flight.name.from == NodeId(1)).collect();
    assert_eq!(own.len(), 4, "one for each follower");
    assert_eq!(count_of_class(&drawing.backdrop, "stub beyond"), 4);
    for (flight, _) in own {
        let stop = flight.route.at(1.0);
        let whole = Route::between(&fitted, flight.name.from.into(), flight.name.to.into()).expect("a route");
        let points = whole.points();
        assert!(
            points.windows(2).any(|piece| distance_to_segment(stop, piece[0], piece[1]) < 2.0),
            "{flight:?}"
        );
        assert!(crosses.iter().any(|at| at.distance(stop) < 10.0), "{flight:?}");
    }
    assert!(
        layout.islands.iter().all(|island| island.area.distance_to(crosses[0]) >= GAP / 2.0 / layout.scale)
    );
}

#[test]
fn a_cut_that_leaves_a_server_on_both_sides_is_marked_on_its_links() {
    let mut player = raft(&[]);
    let whole = layout(&player, SIZES[0]);
    let sides = [vec![NodeId(0), NodeId(1)], vec![NodeId(3), NodeId(4)]].map(NodeSet::from).to_vec();
    player.act(&Input::Cut { sides, one_way: false }).expect("a cut");
    assert!(layout(&player, SIZES[0]) == whole);
    let (_, cuts) = draw(&player, &whole, &Highlights::default());
    assert_eq!((cuts.lines[0].form, cuts.lines[0].lines.len()), (CutForm::Links, 4));
}

pub fn a_partition_into_single_nodes_stays_on_a_phones_stage(lab: &'static Lab) {
    let mut player = opening(lab);
    if player.frame().is_swarm() {
        return;
    }
    let sides = (0..player.node_names().len()).map(|node| vec![NodeId::from(node)].into()).collect();
    player.act(&Input::Cut { sides, one_way: false }).expect("the partition is valid");
    frames::save(&player, "single-nodes");
    let layout = layout(&player, PHONE);
    assert!(layout.shown().all(|(_, spot)| spot.body.inside(layout.size)), "a card leaves the stage");
    assert_eq!(misplaced_texts(&player, &layout, &Highlights::default()), [""; 0]);
    let (_, cuts) = draw(&player, &layout, &Highlights::default());
    let look = |mark: &Shape| match mark {
        Shape::Icon(outline, _, _, (_, colour)) => (*outline, *colour),
        other => panic!("a mark is an icon, not {other:?}"),
    };
    let looks: BTreeSet<_> = cuts.marks.0.iter().map(look).collect();
    assert_eq!(looks.len(), cuts.marks.0.len(), "two sides have the same mark");
}
