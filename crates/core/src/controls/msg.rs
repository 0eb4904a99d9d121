//! What is selected, and what can be asked for.

use super::ComparisonTarget;
use super::search::SearchCardAction;
use crate::player::{SpeedMode, StepSize};
use netsplit_sim::{CommandIssuer, CommandSpec, CutId, Input, Micros, NodeId, Sim, When};

/// The one selection, shown by all panels.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Selection {
    /// A node.
    Node(NodeId),
    /// A message, by its number in the trace.
    Message(u64),
    /// An event, counted from 1.
    Event(u64),
    /// A cut.
    Cut(CutId),
    /// Two events that are compared, counted from 1.
    Pair(u64, u64),
}

impl Selection {
    /// A number of its own for each selection.
    pub fn to_memo_key(selection: Option<Self>) -> u64 {
        match selection {
            None => 0,
            Some(Selection::Node(node)) => u64::from(node.0) << 3 | 1,
            Some(Selection::Message(number)) => number << 3 | 2,
            Some(Selection::Event(number)) => number << 3 | 3,
            Some(Selection::Cut(id)) => u64::from(id) << 3 | 4,
            Some(Selection::Pair(a, b)) => (a << 24 | b) << 3 | 5,
        }
    }
}

/// What a click or drag on the stage does.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Tool {
    /// Selects.
    Select,
    /// Kills or restarts a node.
    Kill,
    /// Draws a cut.
    Cut,
    /// Cuts or restores single links.
    Links,
}

/// A dialog.
#[derive(Clone, Debug, PartialEq)]
pub enum Dialog {
    /// Assign nodes to groups and cut between them.
    Split,
    /// Fill in a command's arguments; at a node, unless a client chooses.
    Command(&'static str, Option<NodeId>),
    /// A node's clock.
    Skew(NodeId),
    /// Runs of the lab by the thousand, measured.
    Experiments,
    /// What to compare the run with.
    Compare,
    /// The link of the moment.
    Share,
    /// The moment as a picture, the run as a log.
    Export,
    /// What to copy to have this lab in a page of one's own.
    Embed,
    /// Keyboard help.
    Help,
}

/// What a reader asks of a lesson.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum LessonAction {
    /// The one button: go on, show it, skip ahead.
    Continue,
    /// The same by a clicker, which has no other button: where the run is elsewhere, back to the lesson.
    ContinueByClicker,
    /// The step before.
    Back,
    /// The first step.
    Start,
    /// The choice of this number, from 0, is my answer.
    Choose(usize),
    /// Take me back to where the lesson left off.
    ReturnToLesson,
    /// Go on from where I am.
    ContinueFromHere,
    /// Show me all controls, or only what the lesson needs.
    ToggleControls,
}

/// What a part of the page asks for.
#[derive(Clone, Debug, PartialEq)]
pub enum Msg {
    /// Let time pass or stop it.
    SetRunning(bool),
    /// Play when paused, pause when playing.
    TogglePlay,
    /// Show an instant and pause.
    Seek(When),
    /// Show the end of a time and pause; what the scrubber asks for.
    SeekTime(Micros),
    /// Back to the edge.
    SeekToEnd,
    /// Step forward.
    Forward(StepSize),
    /// Step back.
    Back(StepSize),
    /// Change the pace.
    Pace(SpeedMode),
    /// Do something to the run.
    Act(Input),
    /// Several things at once, in this order.
    ActAll(Vec<Input>),
    /// Take back the last action.
    Undo,
    /// The same run from its start, with the settings that it had there.
    StartOver,
    /// The settings in force with the next seed.
    NewRun,
    /// The settings in force with this seed.
    RestartWithSeed(u64),
    /// A scene of the lab, from its start.
    Scene(&'static str),
    /// A parameter that restarts the run (the page turns live ones into [`Msg::Act`]): name and stored value.
    RestartWithSetting(&'static str, i64),
    /// Show another branch.
    Branch(usize),
    /// Compare the run with something.
    Compare(ComparisonTarget),
    /// Select something, or nothing.
    Select(Option<Selection>),
    /// Take another tool.
    Tool(Tool),
    /// Open or close a dialog.
    Dialog(Option<Dialog>),
    /// Show this panel.
    Tab(usize),
    /// Open or close the settings, where they are a drawer.
    ToggleSettings,
    /// The player's run has been replayed with edited code.
    CodeChanged,
    /// Something about the search for a violation.
    Search(SearchCardAction),
    /// Something about the lesson.
    Lesson(LessonAction),
    /// Light up the causal past of an event and play it, cause by cause.
    ReplayCauses(u64),
    /// Presenter mode on or off.
    Present,
    /// Black screen on or off, in presenter mode.
    Blackout,
    /// The spotlight on a node, or away from it, in presenter mode.
    Spotlight(NodeId),
    /// A window for whoever presents, with notes and controls.
    Notes,
    /// Say something to the reader: an error that concerns what they just did.
    ShowError(String),
}

/// The command that a lab is mostly worked with: what clients ask for, or else what is given by dragging.
pub fn primary_protocol_command(world: &dyn Sim) -> Option<&'static CommandSpec> {
    let (commands, drag) = (world.commands(), world.command_gestures().drag);
    let dragged = || commands.iter().find(|command| Some(command.name) == drag);
    commands.iter().find(|command| command.issuer != CommandIssuer::User).or_else(dragged).copied()
}
