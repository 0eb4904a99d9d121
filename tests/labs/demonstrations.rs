//! Plays `demonstrations.md` in a lab's folder: five things that a lecturer would do in front of a class.
//! docs/contributing/writing-a-lab.md describes the format. With `--nocapture`, this prints what the class would read.

use crate::frames;
use netsplit_engine::controls::Question;
use netsplit_engine::lab::Lab;
use netsplit_engine::player::Player;
use netsplit_engine::why::explain;
use netsplit_lab_folders::folder_of;
use netsplit_lesson_format::ScriptLine;
use netsplit_sim::ServiceState;
use netsplit_test_kit::live::{after_opening, after_scene};

pub fn the_five_demonstrations_go_as_written(lab: &'static Lab) {
    let path = folder_of(lab.about.id).demonstrations();
    let text = std::fs::read_to_string(&path).unwrap_or_else(|why| panic!("{}: {why}", path.display()));
    let demonstrations: Vec<&str> = text.split("\n## ").skip(1).collect();
    let mut wrong = Vec::new();
    for (demonstration, number) in demonstrations.iter().zip(1..) {
        let title = demonstration.lines().next().unwrap_or_default();
        println!("\n{number}. {title}");
        let lines: Vec<&str> = demonstration.lines().filter_map(|line| line.strip_prefix("    ")).collect();
        wrong.extend(play(lab, number, &lines).err().map(|why| format!("{title}: {why}")));
    }
    assert!(wrong.is_empty(), "{wrong:#?}");
    assert_eq!(demonstrations.len(), 5);
}

fn play(lab: &'static Lab, number: usize, lines: &[&str]) -> Result<(), String> {
    if !lines.iter().any(|line| line.contains('→')) {
        return Err("no line says which status to expect".to_owned());
    }
    let scene = lines[0].strip_prefix("scenario ");
    let mut player = scene.map_or_else(|| after_opening(lab), |id| after_scene(lab, id));
    let mut complaints = Vec::new();
    for (line, step) in lines[usize::from(scene.is_some())..].iter().zip(1..) {
        let (action, wanted) =
            line.split_once('→').map_or((*line, None), |(action, state)| (action, Some(state)));
        perform(action.trim(), &mut player).map_err(|why| format!("`{line}`: {why}"))?;
        let status = player.status();
        println!("  {}: [{}] {}", action.trim(), status.state.as_str(), status.text());
        let Some(wanted) = wanted else { continue };
        frames::save(&player, &format!("demonstration-{number}-{step}"));
        if status.state.as_str() != wanted.trim() {
            complaints.push(format!("`{line}`, but the status is {}", status.state.as_str()));
        }
        complaints.extend(ask_why(&player).err().map(|why| format!("`{line}`: {why}")));
    }
    if complaints.is_empty() { Ok(()) } else { Err(complaints.join("; ")) }
}

fn perform(action: &str, player: &mut Player) -> Result<(), String> {
    let inputs = match ScriptLine::read(action).map_err(|why| why.to_string())? {
        ScriptLine::Wait(span) => {
            player.seek_time(player.current_instant().at + span);
            Vec::new()
        }
        _ => netsplit_lessons::line::read_with_buttons(action, player)?,
    };
    inputs.iter().try_for_each(|input| player.act(input).map(drop).map_err(|why| why.to_string()))
}

/// Trouble must have a cause, because every demonstration starts from a system that works.
fn ask_why(player: &Player) -> Result<(), &'static str> {
    let status = player.status();
    let answer = explain(player, Question::Status).ok_or("Why? has no answer")?;
    let sides: Vec<&str> = status.sides.iter().map(|side| side.text.as_str()).collect();
    println!(
        "      sentence: {}\n      sides: {sides:?}\n      why: {}",
        frames::sentence(player),
        answer.text()
    );
    for step in &answer.steps {
        println!("        - {}", step.text);
    }
    let is_trouble =
        matches!(status.state, ServiceState::Partial | ServiceState::Blocked | ServiceState::Violated);
    if is_trouble && answer.causes.is_empty() { Err("Why? names no cause") } else { Ok(()) }
}
