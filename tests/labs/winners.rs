//! Plays every single action against every challenge and task, and records those that win.
//!
//! When a lab's `winners.txt` changes, read the new lines against the goal's text. If an action wins although the
//! text forbids it, give the goal a limit.

use crate::challenges::play;
use crate::lessons::lessons_of;
use netsplit_catalogue::{labs, lessons};
use netsplit_engine::lab::{Lab, command_usages};
use netsplit_engine::player::Player;
use netsplit_engine::scenario::given_names::parse_inputs;
use netsplit_engine::scenario::text::InputFormat;
use netsplit_engine::scenario::{Limits, preset};
use netsplit_lab_folders::folder_of;
use netsplit_lessons::{Guide, State, TaskProgress};
use netsplit_sim::{Input, MS, NodeId, NodeSet, Sim, Split};
use netsplit_test_support::effort::effort;
use netsplit_test_support::golden_files;
use netsplit_test_support::runs::player_of;
use std::rc::Rc;

/// Of a crowd, only this many nodes and messages are tried, because the others are like them.
const CROWD: usize = 16;

fn faults_of_nodes(world: &dyn Sim, nodes: &[NodeId]) -> Vec<Input> {
    let faults = [Input::Crash, Input::Restart, Input::Pause, Input::Wipe, Input::Stall, Input::Timeout];
    let mut actions = Vec::new();
    for &node in nodes {
        actions.extend(faults.map(|fault| fault(node)));
        actions.extend([-2_000_000, 2_000_000].map(|offset| Input::Skew { node, offset, drift: 0 }));
        actions.extend((1..=world.byzantine_faults().len()).map(|way| Input::Byzantine(node, way as u8)));
    }
    actions
}

/// Cuts off each node in either direction and in both, and makes the splits that the lab suggests.
fn faults_of_network(world: &dyn Sim, nodes: &[NodeId]) -> Vec<Input> {
    let others = |side: &NodeSet| -> NodeSet {
        (0..world.node_names().len()).map(NodeId::from).filter(|node| !side.contains(*node)).collect()
    };
    let mut actions = vec![Input::HealAll, Input::Hold(true)];
    for &node in nodes {
        let alone = NodeSet::from(vec![node]);
        let others = others(&alone);
        actions.push(Input::Cut { sides: vec![alone.clone(), others.clone()], one_way: false });
        actions.push(Input::Cut { sides: vec![alone.clone(), others.clone()], one_way: true });
        actions.push(Input::Cut { sides: vec![others, alone], one_way: true });
    }
    for Split { side, .. } in world.splits() {
        actions.push(Input::Cut { sides: vec![side.clone(), others(&side)], one_way: false });
    }
    for message in world.messages_in_flight().into_iter().take(CROWD) {
        actions.extend([
            Input::Drop(message),
            Input::Duplicate(message),
            Input::Postpone(message, 1_000 * MS),
        ]);
    }
    actions
}

fn commands_and_settings(lab: &Lab, world: &dyn Sim) -> Vec<Input> {
    let mut actions = Vec::new();
    for usage in command_usages(world) {
        let lines = usage.nodes.iter().take(CROWD).map(|node| format!("{node} {}", usage.call()));
        actions.extend(lines.flat_map(|line| parse_inputs(lab, world, &line).unwrap_or_default()));
    }
    // One setting of the network stands for all of them.
    let loss = lab.param("loss").ok().map(|param| (param.key, param.max));
    let rules = lab.params().filter(|param| param.rule && param.live).map(|param| (param.key, 0));
    actions.extend(rules.chain(loss).map(|(key, value)| Input::Set { key: key.to_owned(), value }));
    actions
}

/// Lists the actions at the playhead of `player` for which `wins` is true.
fn winners(player: &Player, wins: impl Fn(&Input) -> bool) -> String {
    let world = player.world();
    let names = world.node_names();
    let nodes: Vec<NodeId> = (0..names.len().min(CROWD)).map(NodeId::from).collect();
    let format = InputFormat { lab: player.lab(), nodes: names };
    let all = [
        faults_of_nodes(world, &nodes),
        faults_of_network(world, &nodes),
        commands_and_settings(player.lab(), world),
    ];
    let side = |side: &NodeSet| match side.len() {
        count if count + 1 == names.len() && count > 1 => "others".to_owned(),
        count if count > CROWD => format!("{count} nodes"),
        _ => side.iter().map(|node| &*names[node.index()]).collect::<Vec<_>>().join(" "),
    };
    let print = |action: &Input| match action {
        Input::Cut { sides, one_way } => {
            format!(
                "cut {}",
                sides.iter().map(side).collect::<Vec<_>>().join(if *one_way { " > " } else { " | " })
            )
        }
        _ => format.print(action),
    };
    let valid = all.iter().flatten().filter(|action| world.check_input(action).is_ok());
    let mut lines: Vec<String> =
        valid.filter(|action| wins(action)).map(|action| print(action) + "\n").collect();
    lines.sort();
    lines.dedup();
    lines.concat()
}

fn assert_recorded(lab: &Lab, file: &str, lists: &[String]) {
    let folder = folder_of(lab.about.id);
    let path = folder.path.join("golden").join(folder.own(file));
    golden_files::assert_unchanged(&Vec::from_iter(golden_files::difference(path, &lists.join("\n"))));
}

pub fn every_challenge_has_limits_that_fit_its_run(lab: &'static Lab) {
    for challenge in lab.about.challenges {
        let player = player_of(&preset::from_challenge(lab, challenge.id).expect("the challenge exists"));
        assert_eq!(Limits::of_challenge(challenge, player.world()).err(), None, "{}", challenge.id);
        for key in challenge.limits.adjustable.split_whitespace() {
            assert!(lab.param(key).is_ok_and(|param| param.live), "{}: {key}", challenge.id);
        }
    }
}

pub fn only_the_recorded_actions_win_a_challenge(lab: &'static Lab) {
    let mut lists = Vec::new();
    for challenge in lab.about.challenges {
        // The run pauses here for the reader.
        let (turn, _) = challenge.solution.actions().next().expect("a solution has an action");
        let mut player = player_of(&preset::from_challenge(lab, challenge.id).expect("the challenge exists"));
        player.seek_time(turn);
        let list = winners(&player, |action| play(lab, challenge, &[(turn, action.clone())]).is_some());
        lists.push(format!("## {}\n{list}", challenge.id));
    }
    assert_recorded(lab, "challenge-winners.txt", &lists);
}

fn wins_task(guide: &Guide, player: &Player, action: &Input) -> bool {
    let (mut guide, mut player) = guide.trial(player);
    player.act(action).expect("the action has been checked");
    guide.follow(&mut player);
    matches!(guide.task_progress(), Some(TaskProgress::Trying | TaskProgress::Solved))
}

pub fn only_the_recorded_actions_win_a_task(lab: &'static Lab) {
    // A task's goal is usually a status, which takes long to find.
    let mut sample = labs::all().into_iter().step_by(effort(9, 1));
    if !golden_files::is_updating() && sample.all(|other| other.about.id != lab.about.id) {
        return;
    }
    let mut lists = Vec::new();
    for id in lessons_of(lab) {
        let lesson = lessons::find(id).expect("it was compiled");
        let mut player = netsplit_lessons::player(&lesson).expect("it can be played");
        let mut guide = Guide::begin(Rc::new(lesson), &mut player);
        while *guide.state() != State::Over {
            assert!(!matches!(guide.state(), State::Stuck(_)), "{id}: {:?}", guide.state());
            if guide.task_progress() == Some(TaskProgress::Waiting) {
                let list = winners(&player, |action| wins_task(&guide, &player, action));
                lists.push(format!("## {id}, step {}\n{list}", guide.step() + 1));
            }
            guide.press(&mut player);
        }
    }
    assert_recorded(lab, "task-winners.txt", &lists);
}
