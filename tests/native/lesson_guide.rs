//! Tests how lessons cope with unexpected actions by the reader.

use netsplit_draw::stage::static_figure;
use netsplit_engine::player::{Player, SpeedMode, StopReason, start_slice, stop_slicing};
use netsplit_lessons::{Answer, Guide, OffScript, Preview, State, check, handout, transcript};
use netsplit_sim::{Health, Input, NodeId};
use netsplit_test_support::runs::hasty;
use std::rc::Rc;

const LESSON: &str = "---\nlab: raft\ntopic: T\nabout: A.\nsettings: clients=0\n---\n# T\n\
    ```netsplit\nwait for leader elected within 3 s\ncall {leader} the old leader\nfocus {leader}\n```\n{leader} leads.\n\n---\n\
    ```netsplit\nask Who is next?\nanswer {leader}\nright Yes, {leader}.\nwrong No, {leader}.\ndo kill {the old leader}\n\
    wait for leader elected within 5 s, otherwise Nobody leads without {the old leader}.\n```\n{leader} leads.\n\n---\n\
    ```netsplit\ndo restart {the old leader}\nwait 500 ms\nhide {others}\n```\nEnd.\n";

const SUMMARY: &str = "\n# Summary\n\n- **Leader**: it leads.\n\n## Question\n\nWho leads?\n\n## Answer\n\nThe set {{leader}.\n";

fn begin() -> (Guide, Player) {
    begin_with(LESSON)
}

fn begin_with(text: &str) -> (Guide, Player) {
    let (lesson, problems) = netsplit_lesson_format::read(text);
    assert_eq!(problems, []);
    let mut player = netsplit_lessons::player(&lesson).expect("the lab is there");
    let guide = Guide::begin(Rc::new(lesson), &mut player);
    (guide, player)
}

/// Advances playback frame by frame until the lesson waits for the reader.
fn watch(guide: &mut Guide, player: &mut Player) {
    for _ in 0..100_000 {
        if !player.pace.is_playing() {
            return;
        }
        let met = player.advance_by_real_seconds(0.016);
        guide.follow(player);
        assert!(met == StopReason::NotStopped || met == StopReason::WaitEnded, "{met:?}");
    }
    panic!("the lesson never comes to rest");
}

fn up(player: &Player, node: NodeId) -> bool {
    player.frame().nodes[node.index()].health == Health::Up
}

#[test]
fn watching_and_skipping_reach_the_same_states() {
    let (mut watched, mut slow) = begin();
    let (mut skipped, mut quick) = begin();
    slow.pace.set_mode(SpeedMode::Fixed(0.0));
    while *skipped.state() != State::Over {
        watch(&mut watched, &mut slow);
        if matches!(skipped.state(), State::Moving(_)) {
            skipped.press(&mut quick);
            continue;
        }
        assert_eq!((watched.state(), watched.said()), (skipped.state(), skipped.said()));
        assert_eq!(
            (slow.current_instant(), slow.timeline.playhead.digest()),
            (quick.current_instant(), quick.timeline.playhead.digest())
        );
        watched.press(&mut slow);
        skipped.press(&mut quick);
    }
    assert_eq!(skipped.hidden().len() + skipped.focus().len(), 5, "all but the one in focus are hidden");
}

#[test]
fn returning_to_the_lesson_discards_the_readers_action() {
    let (mut guide, mut player) = begin();
    watch(&mut guide, &mut player);
    let rested = player.current_instant();
    let digest = player.timeline.playhead.digest();
    let leader = guide.focus()[0];
    player.act(&Input::Crash(leader)).expect("a leader can be killed");
    assert_eq!(guide.off_script(&player), Some(OffScript::Branch));
    player.seek_time(rested.at + 2_000_000);
    guide.return_to_lesson(&mut player);
    assert_eq!(
        (guide.off_script(&player), player.current_instant(), player.timeline.playhead.digest()),
        (None, rested, digest)
    );
    assert_eq!(guide.state(), &State::Resting);
}

#[test]
fn a_lesson_continues_after_an_action_if_its_steps_still_work() {
    let (mut guide, mut player) = begin();
    watch(&mut guide, &mut player);
    let others = (0..5).map(NodeId).filter(|node| *node != guide.focus()[0]).collect::<Vec<_>>();
    player.act(&Input::Pause(others[0])).expect("a node can be paused");
    assert_eq!(guide.can_continue_from_here(&player), Ok(()), "four are enough for a majority without one");
    guide.continue_from_here(&mut player);
    assert_eq!(guide.off_script(&player), None);
    guide.press(&mut player);
    guide.press(&mut player);
    guide.press(&mut player);
    assert_eq!((guide.step(), guide.state()), (1, &State::Resting));
    assert!(!player.undo(), "what the lesson went on from cannot be undone");
}

#[test]
fn a_lesson_that_cannot_continue_says_why() {
    let (mut guide, mut player) = begin();
    watch(&mut guide, &mut player);
    let others = (0..5).map(NodeId).filter(|node| *node != guide.focus()[0]).collect::<Vec<_>>();
    for node in &others[..2] {
        player.act(&Input::Crash(*node)).expect("a node can be killed");
    }
    let before = (
        player.current_instant(),
        player.timeline.branches.current_index(),
        player.timeline.playhead.digest(),
    );
    let why = guide.can_continue_from_here(&player).expect_err("two of five are no majority");
    assert!(netsplit_lessons::plain(&why).starts_with("Nobody leads without n"), "{why:?}");
    assert_eq!(
        (
            player.current_instant(),
            player.timeline.branches.current_index(),
            player.timeline.playhead.digest()
        ),
        before,
        "it was only a trial"
    );
}

#[test]
fn picking_a_node_as_the_answer_gives_immediate_feedback() {
    for right in [false, true] {
        let (mut guide, mut player) = begin();
        watch(&mut guide, &mut player);
        guide.press(&mut player);
        assert_eq!(guide.state(), &State::Asking);
        let old = guide.focus()[0];
        let next = {
            let mut guide = guide.clone();
            let mut player = player.clone_with_current_branch_only();
            guide.press(&mut player);
            guide.press(&mut player);
            let leads =
                |id: &NodeId| player.frame().nodes[id.index()].glyph.role.id() == "leader" && *id != old;
            (0..5).map(NodeId).find(leads).expect("there is a new leader")
        };
        assert!(up(&player, old), "nothing is shown before the answer");
        guide.reply(Answer::Node(if right { next } else { old }), &mut player);
        let name = &player.node_names()[next.index()];
        let said = if right { format!("Yes, {name}.") } else { format!("No, {name}.") };
        let judged = |guide: &Guide, player: &Player| {
            let (judged, words) = guide.feedback(player).expect("it was answered");
            (judged, netsplit_lessons::plain(&words))
        };
        assert_eq!(judged(&guide, &player), (right, said.clone()), "known before it is seen");
        watch(&mut guide, &mut player);
        assert_eq!(judged(&guide, &player), (right, said), "and so it came");
    }
}

#[test]
fn replaying_a_step_gives_the_same_result() {
    let (mut guide, mut player) = begin();
    watch(&mut guide, &mut player);
    let first = (player.current_instant(), player.timeline.playhead.digest());
    guide.press(&mut player);
    guide.press(&mut player);
    watch(&mut guide, &mut player);
    assert_eq!((guide.step(), guide.state()), (1, &State::Resting));
    let second = (player.current_instant(), player.timeline.playhead.digest());
    guide.go_to_step(1, &mut player);
    assert_eq!((guide.step(), guide.state()), (1, &State::Asking));
    assert_eq!((player.current_instant(), player.timeline.playhead.digest()), first);
    guide.press(&mut player);
    watch(&mut guide, &mut player);
    assert_eq!((player.current_instant(), player.timeline.playhead.digest()), second, "the same again");
    guide.back(&mut player);
    assert_eq!(guide.step(), 0);
    watch(&mut guide, &mut player);
    assert_eq!((player.current_instant(), player.timeline.playhead.digest()), first);
}

#[test]
fn after_seeking_the_reader_can_return_to_the_lesson_or_continue() {
    let (mut guide, mut player) = begin();
    watch(&mut guide, &mut player);
    let rested = player.current_instant();
    player.seek_time(rested.at + 700_000);
    assert_eq!(guide.off_script(&player), Some(OffScript::Instant));
    guide.return_to_lesson(&mut player);
    assert_eq!((guide.off_script(&player), player.current_instant()), (None, rested));
    player.seek_time(rested.at + 700_000);
    guide.continue_from_here(&mut player);
    assert_eq!((guide.off_script(&player), player.current_instant().at), (None, rested.at + 700_000));
}

fn skip_to_the_end(guide: &mut Guide, player: &mut Player) {
    while *guide.state() != State::Over {
        guide.press(player);
    }
}

#[test]
fn a_step_that_begins_with_a_wait_shows_its_first_sentence_meanwhile() {
    let (mut guide, mut player) = begin();
    let preview = guide.preview().cloned();
    watch(&mut guide, &mut player);
    assert_eq!(preview, Some(Preview::Said(guide.said()[0].clone())), "it names the leader to come");
    assert_eq!(guide.preview(), None);
}

#[test]
fn playback_resumes_if_a_lesson_ends_by_showing_the_panels() {
    for (last, runs) in [("hide {others}", false), ("show panels", true)] {
        let (mut guide, mut player) = begin_with(&LESSON.replace("hide {others}", last));
        skip_to_the_end(&mut guide, &mut player);
        assert_eq!(player.pace.is_playing(), runs, "{last}");
    }
}

#[test]
fn the_summary_is_shown_part_by_part_after_the_last_step() {
    let (mut guide, mut player) = begin_with(&format!("{LESSON}{SUMMARY}"));
    skip_to_the_end(&mut guide, &mut player);
    for shown in [0, 1, 2, 3, 3] {
        assert_eq!(guide.summary().len(), shown);
        guide.press(&mut player);
    }
    for shown in [2, 1, 0] {
        guide.back(&mut player);
        assert_eq!((guide.summary().len(), guide.step()), (shown, 2));
    }
    let lesson = guide.lesson().clone();
    let player = netsplit_lessons::player(&lesson).expect("the lab is there");
    let printed = transcript::print(lesson, player);
    let wanted = "Summary\n  * Leader: it leads.\n\nQuestion\n  Who leads?\n\nAnswer\n  The set {leader}.\n";
    assert!(printed.contains(wanted), "{printed}");
}

#[test]
fn mistakes_in_a_summary_are_found_with_their_lines() {
    for (right, wrong, line, why) in [
        ("## Answer\n\n", "", "# Summary", "exactly two `##` headings"),
        ("## Answer", "# Answer", "# Answer", "only the title and the summary"),
        ("Who leads?", "", "## Question", "no text below `Question`"),
        ("Who leads?", "Is it {leader}?", "Is it {leader}?", "can't use roles"),
        ("Who leads?", "```netsplit\nwait 7 s\n```", "wait 7 s", "only paragraphs and lists"),
    ] {
        let text = format!("{LESSON}{}", SUMMARY.replace(right, wrong));
        let found = check::findings(&text, static_figure::texts);
        let is_it = |finding: &check::Finding| {
            finding.why.contains(why) && text.lines().nth(finding.place.line as usize - 1) == Some(line)
        };
        assert!(found.iter().any(is_it), "{why}: {found:#?}");
    }
}

#[test]
fn a_term_must_occur_in_a_step() {
    let text = format!("{LESSON}{SUMMARY}").replace("about: A.", "about: A.\nterms: LEAD; is next; the set");
    let found = check::findings(&text, static_figure::texts);
    assert!(
        matches!(&found[..], [one] if one.why.contains("`the set`") && one.place.line == 5),
        "{found:#?}"
    );
}

#[test]
fn long_waits_are_skipped_in_slices_with_the_same_result() {
    let text = LESSON.replace("do kill", "wait 60 s\ndo kill").replace("wait 500 ms", "wait 100 s");
    let play = |(mut guide, mut player): (Guide, Player)| {
        let mut rests = Vec::new();
        let mut longest = 0;
        while *guide.state() != State::Over {
            let before = player.current_instant().events;
            guide.press(&mut player);
            longest = longest.max(player.current_instant().events - before);
            if !matches!(guide.state(), State::Moving(_)) {
                rests.push((
                    guide.state().clone(),
                    player.timeline.playhead.digest(),
                    guide.feedback(&player),
                ));
            }
        }
        (rests, longest)
    };
    let whole = play(begin_with(&text));
    let lesson = netsplit_lesson_format::read(&text).0;
    let mut player = netsplit_lessons::player(&lesson).expect("the lab is there");
    start_slice(hasty);
    let sliced = play((Guide::begin_unattended(Rc::new(lesson), &mut player), player));
    stop_slicing();
    assert_eq!(sliced.0, whole.0);
    assert!(whole.0.iter().any(|(.., feedback)| feedback.is_some()));
    assert!(sliced.1 <= 2_000 && whole.1 > 10_000, "{} and {} events in one go", sliced.1, whole.1);
}

#[test]
fn a_handout_that_is_made_in_slices_has_the_same_sheets() {
    let lesson = netsplit_lesson_format::read(&LESSON.replace("do kill", "wait 60 s\ndo kill")).0;
    let digest = |_: &Guide, player: &Player| player.timeline.playhead.digest();
    let contents = |sheet: handout::Sheet<u64>| {
        (
            sheet.said,
            sheet.figure,
            sheet.asked.map(|asked| (asked.answer.told, asked.answer.said, asked.answer.figure)),
        )
    };
    let [mut player, mut other] =
        [(); 2].map(|()| netsplit_lessons::player(&lesson).expect("the lab is there"));
    let whole: Vec<_> =
        handout::sheets(lesson.clone(), &mut other, digest).into_iter().map(contents).collect();
    start_slice(hasty);
    let mut maker = handout::SheetMaker::new(Rc::new(lesson), &mut player);
    let mut sliced = Vec::new();
    let mut longest = 0;
    while !maker.is_finished() {
        let before = player.current_instant().events;
        sliced.extend(maker.next(&mut player, digest).map(contents));
        longest = longest.max(player.current_instant().events - before);
    }
    stop_slicing();
    assert_eq!(sliced, whole);
    assert!(longest <= 2_000 && player.current_instant().events > 5_000, "{longest} events in one go");
}

#[test]
fn a_choice_is_marked_only_beside_the_lessons_own_run() {
    let text = "---\nlab: raft\ntopic: T\nabout: A.\nsettings: clients=0\n---\n# T\n\
        ```netsplit\nwait for leader elected within 3 s\nask Is n1 up?\n- [x] Yes | It runs.\n- [ ] No | It runs.\n```\nSo it is.\n\n---\nEnd.\n";
    let (mut guide, mut player) = begin_with(text);
    watch(&mut guide, &mut player);
    guide.reply(Answer::Choice(0), &mut player);
    let mark = |guide: &Guide, player: &Player| guide.feedback(player).map(|(is_right, _)| is_right);
    assert_eq!(mark(&guide, &player), Some(true));
    player.act(&Input::Crash(NodeId(0))).expect("a node can crash");
    assert_eq!(mark(&guide, &player), None);
    guide.return_to_lesson(&mut player);
    assert_eq!(mark(&guide, &player), Some(true));
    player.act(&Input::Crash(NodeId(0))).expect("a node can crash");
    guide.continue_from_here(&mut player);
    assert_eq!((guide.off_script(&player), mark(&guide, &player)), (None, None));
}

#[test]
fn the_last_step_has_a_way_back_from_the_readers_branch() {
    let (mut guide, mut player) = begin();
    while *guide.state() != State::Over {
        guide.press(&mut player);
    }
    let digest = player.timeline.playhead.digest();
    player.act(&Input::Crash(NodeId(0))).expect("a node can crash");
    assert!(guide.is_on_own_branch(&player));
    guide.return_to_lesson(&mut player);
    assert!(!guide.is_on_own_branch(&player));
    assert_eq!(player.timeline.playhead.digest(), digest);
}
