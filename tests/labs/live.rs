//! Checks that a lab answers people who leave its script.

use crate::frames;
use crate::status_line::LOOKING_AHEAD;
use netsplit_engine::controls::Question;
use netsplit_engine::controls::splits::suggested_splits;
use netsplit_engine::lab::Lab;
use netsplit_engine::player::{Fate, Player, queries};
use netsplit_engine::scenario::preset;
use netsplit_engine::status::{service_status, service_status_without_remedy};
use netsplit_engine::why::explain;
use netsplit_kit::script::{drift, kill};
use netsplit_sim::ServiceState::{Blocked, Finished, Partial, Recovering, Unknown, Working};
use netsplit_sim::{Health, Input, MS, NodeId, Sim, Status, StoryLine};
use netsplit_test_kit::live::{a_while, after_opening, after_scene, assert_answers, wait};
use netsplit_test_kit::status::{apply, work_for};
use netsplit_test_support::effort::effort;
use netsplit_test_support::runs::player_of;

pub fn the_lab_has_a_status_a_main_button_and_splits_in_every_scene(lab: &'static Lab) {
    for scene in lab.about.scenes {
        let player = player_of(&preset::from_scene(lab, scene.id).expect("it is listed"));
        let world = player.world();
        assert_answers(lab, world);
        let is_whole = player.frame().nodes.iter().all(|node| node.health == Health::Up);
        assert!(world.work().is_some() || !is_whole, "{}: no main button", scene.id);
        assert!(
            !world.splits().is_empty() || !is_whole || player.node_names().len() < 4,
            "{}: no splits",
            scene.id
        );
    }
    let player = after_opening(lab);
    let splits = player.world().splits().len();
    assert!(splits > 0 && suggested_splits(&player).len() == splits, "a split is missing or invalid");
}

/// Whether the main button's request can end with `line`. The labs listed here have no ending for that request,
/// because it is over when its messages have arrived.
fn is_last_word(lab: &Lab, world: &dyn Sim, line: &StoryLine) -> bool {
    let by_messages: &[&str] = match lab.about.id {
        "broadcast" => &["broadcast.delivers"],
        "clocks" => &["clocks.receives"],
        "coordination" => &["lock acquired"],
        "crdt" => &["copied", "merged"],
        "detectors" => &["detectors.reports-none"],
        "snapshots" => &["snapshot complete", "state never occurred"],
        _ => &[],
    };
    by_messages.iter().any(|id| line.has_id_or_milestone(id))
        || world.endings().iter().any(|ending| ending.is_closing(line))
}

pub fn the_main_buttons_request_is_followed_to_an_outcome_that_stays(lab: &'static Lab) {
    let outcome = |player: &Player| {
        let own = player.own_action().filter(|own| own.fate != Fate::UnderWay)?;
        Some(own.text(player.node_titles()))
    };
    let mut player = after_opening(lab);
    for id in player.world().endings().iter().flat_map(|it| it.openings.iter().chain(it.closings)) {
        let is_told = lab.about.sentences().any(|it| StoryLine::new(it, Vec::new()).has_id_or_milestone(id));
        assert!(is_told, "an ending names “{id}”, which isn't in the story");
    }
    let time = a_while(&player);
    wait(&mut player, 2 * time);
    assert_eq!(outcome(&player), None, "the lab's own work isn't the reader's");
    let work = player.world().work().expect("the lab has a main button");
    player.act(&work.input).expect("the lab accepts its own work");
    wait(&mut player, 4 * time);
    let first = outcome(&player);
    println!("{}: {} => {first:?}", lab.about.id, work.label);
    let own = player.own_action().expect("the request is the reader's");
    let has_ended = match own.fate {
        Fate::Succeeded | Fate::Failed => true,
        Fate::Told => own.outcome.is_some_and(|told| is_last_word(lab, player.world(), &told.line)),
        Fate::UnderWay | Fate::Unknown => false,
    };
    assert!(has_ended, "{}: {own:?}", work.label);
    assert!(own.headline.contains(&work.label.replace(['“', '”'], "")), "{}: {own:?}", work.label);
    wait(&mut player, 2 * time);
    assert_eq!(outcome(&player), first, "the outcome stays");
    assert_eq!(outcome(&player_of(&queries::to_scenario(&player.timeline))), first, "a link agrees");
}

/// Returns a crash of the first, the second and the last node, and each of the lab's partitions.
fn faults(player: &Player) -> Vec<Input> {
    let nodes = player.node_names().len();
    let cuts = player.world().splits().into_iter().map(|split| {
        let rest = (0..nodes).map(NodeId::from).filter(|node| !split.side.contains(*node)).collect();
        Input::Cut { sides: vec![split.side, rest], one_way: false }
    });
    [0, 1, nodes - 1].map(|node| kill(NodeId::from(node))).into_iter().chain(cuts).collect()
}

pub fn during_playback_the_status_is_that_of_the_frame(lab: &'static Lab) {
    let words = |status: &Status| {
        (status.headline.trim_start_matches(LOOKING_AHEAD).to_owned(), status.sides.clone())
    };
    let mut frames_behind = 0;
    for fault in faults(&after_opening(lab)).into_iter().step_by(3) {
        let mut player = after_opening(lab);
        let repair = if let Input::Crash(node) = fault { Input::Restart(node) } else { Input::HealAll };
        for input in [fault, repair] {
            player.act(&input).expect("the lab accepts any fault");
            for _ in 0..50 {
                let events = player.current_instant().events;
                player.pace.set_playing(true);
                player.advance_by_real_seconds(0.1);
                let shown = player.status_report().expect("it isn't hidden").service.clone();
                let has_events = player.current_instant().events > events;
                if !has_events || words(&shown) == words(&service_status_without_remedy(player.world())) {
                    continue;
                }
                let fresh = service_status(player.world());
                // No frame shows the instant from which a new request would no longer be late.
                if (shown.state, fresh.state) == (Recovering, Working) {
                    frames_behind += 1;
                } else {
                    assert_eq!(words(&shown), words(&fresh), "after {input:?}");
                }
            }
        }
    }
    assert!(frames_behind <= 2, "{frames_behind} frames show a recovery that is over");
}

pub fn under_a_fault_the_request_is_said_to_finish_only_if_it_does(lab: &'static Lab) {
    for (nth, fault) in faults(&after_opening(lab)).into_iter().enumerate() {
        let mut player = after_opening(lab);
        let time = a_while(&player);
        let is_fault_first = nth % 2 == 0;
        if is_fault_first {
            player.act(&fault).expect("the lab accepts any fault");
            wait(&mut player, time);
        }
        let Some(work) = player.world().work() else { continue };
        player.act(&work.input).expect("the lab accepts its own work");
        if !is_fault_first {
            player.act(&fault).expect("the lab accepts any fault");
        }
        let mut said = Vec::new();
        for step in [0, time / 64, time / 16, time / 4, time, 4 * time] {
            wait(&mut player, step);
            said.extend(player.own_action().map(|own| own.headline));
        }
        let Some(own) = player.own_action() else { continue };
        let was_given_up = said.iter().any(|it| it.contains("be given up") || it.contains("is held up"));
        let has_finished = matches!(own.fate, Fate::Succeeded | Fate::Told);
        assert!(!(was_given_up && has_finished), "{fault:?}: {said:?}");
        assert!(!own.headline.ends_with("is under way."), "{fault:?}: {said:?}");
    }
}

/// A node with a stalled disk keeps running until it has to write.
pub fn with_stalled_disks_the_status_denies_requests_only_if_there_are_none(lab: &'static Lab) {
    let mut world = after_opening(lab).world().fork();
    for node in world.frame().nodes {
        apply(&mut *world, &Input::Stall(node.id));
    }
    let status = world.status().expect("the lab has a status");
    let before = world.client_operations().len();
    work_for(&mut *world, 3_000 * MS);
    let denies = ["No requests.", "No requests arrive.", "No orders arrive."].contains(&&*status.headline);
    assert!(!denies || world.client_operations().len() == before, "{status:?}");
}

pub fn with_a_minutes_delay_the_status_does_not_say_that_all_is_well(lab: &'static Lab) {
    netsplit_test_kit::status::assert_a_minutes_delay_is_noticed(&mut *after_opening(lab).world().fork());
}

/// Whether the story goes on, or else the status says that nothing more is going to happen by itself.
fn is_silence_explained(player: &mut Player) -> bool {
    let time = a_while(player);
    wait(player, time);
    let lines = player.timeline.story_line_count_at_playhead();
    let goes_on = (0..4).any(|_| {
        wait(player, time);
        player.timeline.story_line_count_at_playhead() > lines
    });
    goes_on
        || player.status_report().is_some_and(|it| matches!(it.service.state, Finished | Blocked | Partial))
}

pub fn left_alone_the_lab_stays_busy_or_says_why_it_does_not(lab: &'static Lab) {
    let mut player = after_opening(lab);
    let time = a_while(&player);
    let start = player.current_instant().at;
    wait(&mut player, effort(10, 100) * time);
    let is_explained = is_silence_explained(&mut player);
    println!("after {} ms alone: {}", (player.current_instant().at - start) / MS, player.status().text());
    frames::save(&player, "left-alone");
    assert!(is_explained, "the opening falls silent: {}", player.status().text());
    let mut silent = Vec::new();
    for scene in lab.about.scenes {
        let start = player_of(&preset::from_scene(lab, scene.id).expect("it is listed"));
        if start.frame().is_swarm() {
            continue;
        }
        let mut player = after_scene(lab, scene.id);
        let is_explained = is_silence_explained(&mut player);
        println!("{}: [{}] {}", scene.id, player.status().state.as_str(), player.status().text());
        silent.extend((!is_explained).then_some(scene.id));
    }
    assert!(silent.is_empty(), "these scenes fall silent without saying so: {silent:?}");
}

/// Returns the faults to plant: each suggested split, and crashes of more and more nodes from either end.
fn faults_to_plant(player: &Player) -> Vec<Vec<Input>> {
    let running = player
        .frame()
        .nodes
        .iter()
        .filter(|node| node.health == Health::Up)
        .map(|node| kill(node.id))
        .collect::<Vec<_>>();
    let counts = 1..running.len().min(4);
    let first = counts.clone().map(|count| running[..count].to_vec());
    let last = counts.map(|count| running[running.len() - count..].to_vec());
    suggested_splits(player).into_iter().map(|(_, inputs)| inputs).chain(first).chain(last).collect()
}

pub fn why_blames_the_fault_that_changed_the_status_and_no_harmless_action(lab: &'static Lab) {
    let mut start = after_opening(lab);
    // The opening can end with faults in place, and they would share the blame.
    let frame = start.frame();
    let revivals = frame.nodes.iter().filter_map(|node| match node.health {
        Health::Up => None,
        Health::Crashed => Some(Input::Restart(node.id)),
        Health::Paused => Some(Input::Resume(node.id)),
    });
    for repair in revivals.chain(queries::inputs_that_heal(&start.timeline)) {
        start.act(&repair).expect("a repair is valid");
    }
    let time = a_while(&start);
    wait(&mut start, time);
    let mut wrong = Vec::new();
    let mut asked = 0;
    for fault in faults_to_plant(&start) {
        let mut player = start.clone_with_current_branch_only();
        let harmless = drift(NodeId(0), 1);
        for input in fault.iter().chain([&harmless]) {
            player.act(input).expect("the fault is valid");
        }
        wait(&mut player, time / 2);
        let service = player.status_report().expect("the status isn't hidden").service.clone();
        if matches!(service.state, Working | Recovering | Finished | Unknown) {
            continue;
        }
        asked += 1;
        let answer = explain(&player, Question::Service).expect("the status can be asked about");
        let causes = answer.causes.concat();
        if causes.contains(&harmless) || !fault.iter().any(|input| causes.contains(input)) {
            wrong.push(format!("{fault:?}: “{}” is explained with “{}”", service.text(), answer.text()));
        }
    }
    assert!(wrong.is_empty(), "{wrong:#?}");
    assert!(asked > 0, "no split and no crash makes the status partial or blocked");
}
