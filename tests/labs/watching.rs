//! Watches each lab at the automatic speed, and tests that a reader can follow it.

use crate::scenes::opened;
use crate::stage::{SIZES, layout};
use netsplit_draw::stage::content::look::Highlights;
use netsplit_draw::stage::content::picture::staged;
use netsplit_draw::stage::cuts::Cuts;
use netsplit_draw::stage::drawing::{Attention, Drawing, Stage};
use netsplit_draw::stage::layout::Layout;
use netsplit_engine::lab::Lab;
use netsplit_engine::player::{Player, StopReason, WORDS_PER_SECOND};
use netsplit_sim::{Glyph, Health, NodeId, StoryRecord};
use netsplit_test_kit::status::{Dice, random_fault};
use netsplit_test_support::effort::{effort, first_seed};
use std::collections::BTreeSet;

const FRAMES_PER_SECOND: u32 = 20;

/// A sentence, for as long as it has stayed below the stage.
struct Shown {
    told: StoryRecord,
    text: String,
    /// How the nodes that it names looked when it appeared.
    looks: Vec<(Glyph, Health)>,
    first_frame: u32,
    frames: u32,
}

impl Shown {
    fn is(&self, told: &StoryRecord, player: &Player) -> bool {
        self.told.when == told.when && self.text == told.line.plain_text(player.node_titles())
    }

    fn was_readable(&self) -> bool {
        seconds(self.frames) >= self.text.split_whitespace().count() as f64 / WORDS_PER_SECOND
    }
}

fn seconds(frames: u32) -> f64 {
    f64::from(frames) / f64::from(FRAMES_PER_SECOND)
}

fn looks(player: &Player, told: &StoryRecord) -> Vec<(Glyph, Health)> {
    let frame = player.frame();
    let look = |node: NodeId| frame.nodes.get(node.index()).map(|it| (it.glyph, it.health));
    told.line.named_nodes().filter_map(look).collect()
}

/// Plays until `is_over`, which is given the seconds so far, or until the run pauses. Returns the sentences that came
/// and went, and the one that is still there.
fn watch(player: &mut Player, is_over: impl Fn(&Player, f64) -> bool) -> (Vec<Shown>, Option<Shown>) {
    let mut gone = Vec::new();
    let mut current: Option<Shown> = None;
    for frame in 0.. {
        let told = player.sentence();
        gone.extend(current.take_if(|shown| told.is_none_or(|told| !shown.is(told, player))));
        if let Some(told) = told {
            let text = told.line.plain_text(player.node_titles());
            let shown = current.get_or_insert(Shown {
                told: told.clone(),
                text,
                looks: looks(player, told),
                first_frame: frame,
                frames: 0,
            });
            // A node that restarts boots just after its sentence.
            let is_true = told.event.is_none() || shown.looks == looks(player, told);
            assert!(is_true, "“{}” is out of date at {}", shown.text, player.current_instant());
            shown.frames += 1;
        }
        if is_over(player, seconds(frame))
            || player.advance_by_real_seconds(1.0 / f64::from(FRAMES_PER_SECOND)) != StopReason::NotStopped
        {
            break;
        }
    }
    (gone, current)
}

fn watch_for(player: &mut Player, seconds: f64) -> Vec<Shown> {
    player.pace.set_playing(true);
    watch(player, |_, watched| watched >= seconds).0
}

/// With `--nocapture`, this prints what the reader is told.
pub fn sentences_stay_true_until_they_have_been_read(lab: &'static Lab) {
    let mut sentences = Vec::new();
    for seed in first_seed()..first_seed() + effort(3, 10) {
        let playback = opened(lab);
        let mut player = playback.player_mut();
        player.narrator.omit_remedy();
        let mut dice = Dice(seed + lab.about.id.bytes().map(u64::from).sum::<u64>());
        sentences.extend(watch_for(&mut player, 25.0 + dice.below(5) as f64));
        for _ in 0..2 {
            let fault = random_fault(player.world(), &mut dice);
            let lines = player.timeline.story_line_count_at_playhead();
            // Without an effect, an action leaves a sentence that has been partly read.
            if player.act(&fault).is_ok() && player.timeline.story_line_count_at_playhead() > lines {
                sentences.extend(watch_for(&mut player, 15.0));
            }
        }
    }
    for shown in &sentences {
        let [start, length] = [shown.first_frame, shown.frames].map(seconds);
        let mark = if shown.told.line.milestone.is_some() { '*' } else { ' ' };
        println!("{} at {start:4.1} s for {length:4.1} s {mark} {}", lab.about.id, shown.text);
    }
    let hasty: Vec<&str> =
        sentences.iter().filter(|it| !it.was_readable()).map(|it| it.text.as_str()).collect();
    assert!(sentences.len() >= 2, "the lab is nearly silent");
    assert!(hasty.len() * 20 <= sentences.len(), "of {}, these go too soon: {hasty:#?}", sentences.len());
}

pub fn the_opening_tells_each_milestone_when_it_first_occurs(lab: &'static Lab) {
    let playback = opened(lab);
    let mut player = playback.player_mut();
    player.narrator.omit_remedy();
    let first = player.timeline.story_line_count_at_playhead();
    let opening = player.current_instant();
    let (gone, current) = watch(&mut player, |_, watched| watched >= 40.0);
    let shown: Vec<&StoryRecord> = gone.iter().chain(&current).map(|shown| &shown.told).collect();
    let end = shown.last().map(|told| told.when);
    let earlier = shown.iter().take_while(|told| told.when <= opening);
    let mut seen: BTreeSet<&str> = earlier.filter_map(|told| Some(told.line.milestone?.id())).collect();
    for (_, told) in player.trace().story_lines(first..usize::MAX).take_while(|(_, it)| Some(it.when) < end) {
        let Some(milestone) = told.line.milestone.filter(|milestone| seen.insert(milestone.id())) else {
            continue;
        };
        let is_told =
            shown.iter().any(|it| it.when.at == told.when.at && it.line.milestone == Some(milestone));
        assert!(is_told, "“{}” at {} isn't told", told.line.plain_text(player.node_titles()), told.when);
    }
}

/// Draws a frame as the page does.
fn next_frame(player: &Player, layout: &Layout) -> Drawing {
    let moment = player.moment();
    let light = Highlights { subject: player.subject(), ..Highlights::default() };
    let picture = staged(&moment);
    let cuts = Cuts::default();
    let stage = Stage {
        moment: &moment,
        picture: &picture,
        layout,
        cuts: &cuts,
        light: &light,
        attention: Attention::default(),
    };
    stage.draw()
}

pub fn the_subject_is_marked(lab: &'static Lab) {
    let playback = opened(lab);
    let mut player = playback.player_mut();
    player.narrator.omit_remedy();
    if player.frame().is_swarm() {
        return;
    }
    let layout = layout(&player, SIZES[0]);
    for _ in 0..effort(40, 240) {
        player.advance_by_real_seconds(0.25);
        let drawing = next_frame(&player, &layout);
        let cards = drawing.cards.iter().enumerate();
        let marked: Vec<usize> = cards
            .filter(|(_, card)| card.as_ref().is_some_and(|it| it.is_subject))
            .map(|(nth, _)| nth)
            .collect();
        let told = player.sentence();
        let named: Vec<NodeId> =
            told.iter().flat_map(|told| told.line.named_nodes().chain(told.node)).collect();
        let is_drawn = |node: &NodeId| drawing.cards.get(node.index()).is_some_and(Option::is_some);
        let is_right = match marked[..] {
            [card] => named.contains(&card.into()),
            [] => named.is_empty() || !named.iter().all(is_drawn),
            _ => false,
        };
        assert!(is_right, "cards {marked:?} are marked for {told:?}");
    }
}
