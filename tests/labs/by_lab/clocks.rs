use crate::challenges::play;
use crate::stage::{SIZES, draw, layout, texts, typed_words};
use netsplit_catalogue::labs::find;
use netsplit_draw::clock_comparison::concurrent_events;
use netsplit_draw::stage::content::look::Highlights;
use netsplit_engine::controls::Selection;
use netsplit_kit::script::run_command;
use netsplit_lessons::example::run_of;
use netsplit_sim::{MS, NodeId};
use netsplit_test_kit::replay::typed_scenario;
use netsplit_test_support::runs::{lab, player_of};
use netsplit_time::clocks::Process;

#[test]
fn clocks_go_on_from_their_given_values() {
    let lines = "given A lamport=9\ngiven B vector=2,3\ndo A send to=B\nwait 1 s";
    let text = format!("---\nlab: clocks\nseed: 1\n---\n# Test\n```netsplit\n{lines}\n```\n");
    let run = run_of(&text).expect("the example is valid");
    let player = player_of(&run);
    let clock = &player.world().downcast::<Process>().nodes()[1].disk.clock;
    assert_eq!((clock.lamport, &clock.vector[..]), (11, &[3, 4, 0][..]));
    assert_eq!(player.world().violation_count(), 0);
}

#[test]
fn concurrent_events_solve_the_clocks_challenge_in_either_order() {
    let clocks = find("clocks").expect("the lab is registered");
    let challenge = clocks.challenge("not-before").expect("the challenge exists");
    let send = run_command(NodeId(0), "send", &[("to", "B")]);
    let local = run_command(NodeId(2), "local", &[]);
    for [first, second] in [[&send, &local], [&local, &send]] {
        let actions = [(20 * MS, first.clone()), (60 * MS, second.clone())];
        assert_eq!(play(clocks, challenge, &actions), Some(2), "{actions:?}");
    }
}

#[test]
fn a_named_event_has_that_name_in_the_story_the_diagram_and_a_comparison() {
    let inputs =
        "0 given A events=pay,log; 0 given B events=ship; 1 A local; 2 A local; 3 B local; 4 B local";
    let run = typed_scenario(lab("clocks"), "", inputs);
    let mut player = player_of(&run);
    player.seek_time(100_000);
    let names = ["pay", "log", "ship", "B2"];
    let events: Vec<_> = player.trace().story.iter().filter(|told| told.line.id == "clocks.local").collect();
    assert_eq!(events.iter().map(|told| told.line.args[0].display_text(&[])).collect::<Vec<_>>(), names);

    let drawn = texts(&draw(&player, &layout(&player, SIZES[0]), &Highlights::default()));
    assert!(names.iter().all(|name| drawn.iter().any(|(text, _)| text == name)));
    let concurrent = concurrent_events(&player.moment(), Selection::Event(events[2].event.unwrap()));
    assert_eq!(concurrent.unwrap(), "Concurrent with ship: pay, log.");
}

#[test]
fn the_remark_about_concurrent_events_has_room_for_their_names() {
    let inputs = "0 given A events=charged; 0 given B events=restock; 1 A local; 2 B local";
    let words = typed_words(lab("clocks"), "", inputs, 3);
    assert!(words.iter().any(|(text, _)| text.ends_with("concurrent")), "{words:?}");
}
