//! What the reader can do to the selected node, site or message. A selection ends with its action.

use super::{Dialog, Msg, Permissions, Playback, Question, Selection, disk_actions, sites};
use crate::player::network_links::isolate_node_input;
use crate::player::{Player, queries};
use netsplit_sim::{
    CommandCall, CommandIssuer, CommandSpec, DeliveryStatus, FormattedMs, Health, Input, MS, NodeFrame,
    NodeId,
};
use netsplit_text::{t, tr};

/// The selection's name and its actions, the most common ones first.
#[derive(Clone, PartialEq)]
pub struct ActionBar {
    pub title: String,
    pub actions: Vec<Action>,
}

#[derive(Clone, PartialEq)]
pub struct Action {
    pub label: String,
    /// What the label doesn't say.
    pub hint: Option<String>,
    pub msg: Msg,
}

impl Action {
    fn new(label: &str, msg: Msg) -> Self {
        Action { label: label.to_owned(), hint: None, msg }
    }

    fn act(label: &str, input: Input) -> Self {
        Action::new(label, Msg::Act(input))
    }

    fn with_hint(self, hint: &str) -> Self {
        Action { hint: Some(hint.to_owned()), ..self }
    }
}

impl ActionBar {
    /// Returns `None` if the reader can do nothing to the selection.
    pub fn of(player: &Player, selection: Selection, permissions: Permissions) -> Option<Self> {
        let mut bar = match selection {
            Selection::Node(node) => of_node(player, player.frame().nodes.get(node.index())?),
            Selection::Site(nth) => of_site(player, nth)?,
            Selection::Message(number) => of_message(player, number)?,
            _ => return None,
        };
        bar.actions.retain(|action| permissions.allows(&action.msg));
        (!bar.actions.is_empty()).then_some(bar)
    }
}

fn of_node(player: &Player, node: &NodeFrame) -> ActionBar {
    let id = node.id;
    let world = player.world();
    let mut actions = match node.health {
        Health::Up => vec![Action::act(t!("Kill"), Input::Crash(id))],
        Health::Paused => {
            vec![Action::act(t!("Kill"), Input::Crash(id)), Action::act(t!("Resume node"), Input::Resume(id))]
        }
        Health::Crashed => vec![Action::act(t!("Restart"), Input::Restart(id))],
    };
    let is_up = node.health == Health::Up;
    if node.fault.is_some() {
        actions.push(Action::act(t!("Make it honest"), Input::Byzantine(id, 0)));
    }
    if is_up && !player.narrator.is_status_hidden() && queries::waiting_since(&player.timeline, id).is_some()
    {
        actions.push(Action::new(t!("Why no answer?"), Msg::Why(Question::Waiting(id))));
    }
    if is_up {
        actions.push(Action::act(t!("Pause node"), Input::Pause(id)));
    }
    if node.health != Health::Crashed {
        let offered = world.commands().into_iter().filter(|command| command.at.contains(&node.kind));
        actions.extend(offered.map(|command| of_command(command, id)));
    }
    let lies = (1_u8..).zip(world.byzantine_faults()).filter(|(_, lie)| lie.at.contains(&node.kind));
    for (place, lie) in lies {
        let label = t!("Make it lie: {how}", how = tr(lie.label));
        actions.push(Action::act(&label, Input::Byzantine(id, place)).with_hint(tr(lie.about)));
    }
    actions
        .extend(isolate_node_input(id, player.node_names().len()).map(|cut| Action::act(t!("Isolate"), cut)));
    actions.push(Action::new(t!("Set clock…"), Msg::Dialog(Some(Dialog::Skew(id)))));
    actions
        .extend(disk_actions(player, node).into_iter().map(|(label, input)| Action::act(tr(label), input)));
    ActionBar { title: player.node_titles()[id.index()].clone(), actions }
}

fn of_command(command: &CommandSpec, node: NodeId) -> Action {
    let label = tr(command.label);
    if command.issuer == CommandIssuer::Client || !command.arguments.is_empty() {
        Action::new(&t!("{label}…", label), Msg::Dialog(Some(Dialog::Command(command.name, Some(node)))))
    } else {
        Action::act(label, Input::Command { node, command: CommandCall::new(command.name, &[]) })
    }
}

fn of_site(player: &Player, nth: usize) -> Option<ActionBar> {
    let frame = player.frame();
    let site = player.world().sites().get(nth)?;
    let is_crashed = |node: NodeId| frame.nodes[node.index()].health == Health::Crashed;
    let mut actions = Vec::new();
    if !site.is_down(&frame) {
        actions.push(Action::new(t!("Kill"), Msg::ActAll(sites::kill_or_restart(site, &frame))));
    }
    if site.nodes.iter().any(is_crashed) {
        actions.push(Action::new(t!("Restart"), Msg::ActAll(site.inputs(Input::Restart))));
    }
    actions.extend(sites::isolate(site, player.world()).map(|cut| Action::act(t!("Isolate"), cut)));
    Some(ActionBar { title: site.title.clone(), actions })
}

fn of_message(player: &Player, number: u64) -> Option<ActionBar> {
    let message = player.trace().message(number)?;
    let now = player.current_instant();
    let is_in_flight = match message.fate {
        DeliveryStatus::Flying => true,
        DeliveryStatus::Arrived(event) => now.events < event,
        DeliveryStatus::Lost(_) => false,
    };
    if !is_in_flight || now.events < message.sent_by {
        return None;
    }
    let name = message.name;
    let mut actions = vec![
        Action::act(t!("Drop"), Input::Drop(name)),
        Action::act(t!("Duplicate"), Input::Duplicate(name)),
    ];
    if message.is_held() {
        actions.insert(0, Action::act(t!("Deliver"), Input::Deliver(name)));
    } else {
        let delay = player.world().network_config().delay_max.max(MS);
        let hint = t!("Arrives {time} later", time = FormattedMs(delay));
        actions.push(Action::act(t!("Delay"), Input::Postpone(name, delay)).with_hint(&hint));
    }
    Some(ActionBar { title: message.label.to_string(), actions })
}

impl Playback {
    /// Returns the selection that the stage shows. The panels keep theirs after it has ended.
    pub fn stage_selection(&self) -> Option<Selection> {
        self.selection.filter(|_| self.selection != self.dismissed)
    }

    /// Brings the tools back once the reader has acted, or has turned to something else.
    pub(super) fn end_selection_if_done(&mut self, msg: &Msg) {
        if matches!(msg, Msg::Act(_) | Msg::ActAll(_) | Msg::Why(_) | Msg::Tool(_)) {
            self.end_selection();
        }
    }

    pub fn end_selection(&mut self) {
        self.dismissed = self.selection;
    }
}
