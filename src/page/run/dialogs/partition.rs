//! The dialog for partitioning the network with one of the lab's suggestions, or by assigning each node to a group.

use crate::page::widgets::icons::{self, icon};
use netsplit_engine::controls::splits::suggested_splits;
use netsplit_engine::controls::{Msg, PlayerHandle, Tool};
use netsplit_engine::player::queries;
use netsplit_sim::{Frame, Input, NodeId, NodeSet, SWARM_THRESHOLD, StagePosition};
use netsplit_text::t;
use web_sys::HtmlInputElement;
use yew::prelude::*;

const GROUPS: [&str; 4] = ["A", "B", "C", "D"];

#[derive(Properties, PartialEq)]
pub struct Props {
    pub player: PlayerHandle,
    pub dispatch: Callback<Msg>,
}

/// Returns the initial group of each node. The ring is split into a minority and a majority. Nodes outside
/// the ring alternate between the two groups. The alternation starts with the majority, because the stage
/// places the second of these nodes next to the ring's first node.
fn initial_groups(frame: &Frame) -> Vec<usize> {
    let ring = frame.nodes.iter().filter(|node| node.place == StagePosition::Ring).count();
    let mut on_ring = 0;
    let mut outside = 0;
    let mut groups = Vec::new();
    for node in &frame.nodes {
        if node.place == StagePosition::Ring {
            on_ring += 1;
            groups.push(usize::from(on_ring > ring / 2));
        } else {
            outside += 1;
            groups.push(outside % 2);
        }
    }
    groups
}

/// Converts per-node group indices into sets of nodes, omitting empty groups.
fn sides(groups: &[usize]) -> Vec<NodeSet> {
    let side = |group| -> NodeSet {
        let members = groups.iter().enumerate().filter(|(_, g)| **g == group);
        members.map(|(i, _)| NodeId::from(i)).collect()
    };
    (0..GROUPS.len()).map(side).filter(|side| !side.is_empty()).collect()
}

/// Renders a slider for the size of the first group, used when there are too many nodes to list. The
/// remaining nodes form the second group.
fn size_slider(groups: &UseStateHandle<Vec<usize>>) -> Html {
    let all = groups.len();
    let first = groups.iter().filter(|group| **group == 0).count();
    let oninput = {
        let groups = groups.clone();
        Callback::from(move |event: InputEvent| {
            let wanted = event.target_unchecked_into::<HtmlInputElement>().value_as_number() as usize;
            groups.set((0..all).map(|node| usize::from(node >= wanted)).collect());
        })
    };
    html! {
        <label class="row">{ t!("{first} of {all} nodes are on one side", first, all) }
            <input type="range" aria-label={t!("Nodes on one side")} min="1" max={(all - 1).to_string()} value={first.to_string()} {oninput} />
        </label>
    }
}

fn by_hand_view(is_swarm: bool, dispatch: &Callback<Msg>) -> Html {
    let arm = |tool: Tool| dispatch.reform(move |_: MouseEvent| Msg::Tool(tool));
    html! {
        <div class="by-hand">
            <p>{ t!("You can draw the cut in the picture yourself.") }{ " " }
                <span class="with-mouse">{ t!("With a mouse, you can do that at any time.") }</span></p>
            <p class="buttons">
                <button class="btn" onclick={arm(Tool::Cut)}>{ icon(icons::CUT) }{ t!("Draw a cut") }</button>
                // A swarm has too many links to pick one with the pointer.
                if !is_swarm { <button class="btn" onclick={arm(Tool::Links)}>{ icon(icons::LINKS) }{ t!("Cut links") }</button> }
            </p>
        </div>
    }
}

fn suggestions_view(props: &Props) -> Html {
    let button = |(label, inputs): (String, Vec<Input>)| {
        let onclick = props.dispatch.reform(move |_: MouseEvent| Msg::ActAll(inputs.clone()));
        html! { <button class="btn danger" {onclick}>{ icon(icons::CUT) }{ label }</button> }
    };
    let splits = suggested_splits(&props.player.get());
    html! { <div class="suggested-splits" role="group" aria-label={t!("Suggestions")}>{ for splits.into_iter().map(button) }</div> }
}

/// Renders the columns' headings. A bare letter beside a node called Bank A would read like another bank.
fn group_names_view() -> Html {
    let heading = |group: &str| html! { <span>{ t!("Group {group}", group) }</span> };
    html! { <div class="group-names" aria-hidden="true">{ for GROUPS.into_iter().map(heading) }</div> }
}

fn node_row(i: usize, name: &str, groups: &UseStateHandle<Vec<usize>>) -> Html {
    let choice = |(g, group): (usize, &&'static str)| {
        let is_chosen = groups[i] == g;
        let groups = groups.clone();
        let onchange = Callback::from(move |_: Event| {
            let mut changed = (*groups).clone();
            changed[i] = g;
            groups.set(changed);
        });
        html! {
            <label key={*group}>
                <input type="radio" name={format!("group-{name}")} checked={is_chosen} {onchange} aria-label={t!("{node} in group {group}", node = name, group)} />
                <span class={format!("side side-{g}")} aria-hidden="true">{ is_chosen.then_some("✓") }</span>
            </label>
        }
    };
    html! { <fieldset key={name} class="row"><legend>{ name }</legend>{ for GROUPS.iter().enumerate().map(choice) }</fieldset> }
}

#[component]
pub fn PartitionForm(props: &Props) -> Html {
    let player = props.player.get();
    let groups = use_state(|| initial_groups(&player.frame()));
    let one_way = use_state(|| false);

    let only_servers = player.lab().capabilities.partitions_only_servers;
    let frame = player.frame();
    let listed =
        frame.nodes.iter().take_while(|node| !only_servers || node.place == StagePosition::Ring).count();
    let mut chosen = groups[..listed].to_vec();
    chosen.resize(groups.len(), groups[0]);
    let mut sides = sides(&chosen);
    queries::adjust_cut(&player.timeline, &mut sides);
    let names = player.node_titles();
    let shown: Vec<_> = sides.iter().map(|side| side_in_words(side, names)).collect();
    let ready = sides.len() > 1;

    let act = {
        let one_way = *one_way;
        props.dispatch.reform(move |_: MouseEvent| Msg::Act(Input::Cut { sides: sides.clone(), one_way }))
    };
    let flip = {
        let one_way = one_way.clone();
        Callback::from(move |event: Event| {
            one_way.set(event.target_unchecked_into::<HtmlInputElement>().checked());
        })
    };
    html! {
        <div class="split-form">
            <div class="quick-splits">
                { suggestions_view(props) }
                { by_hand_view(player.frame().is_swarm(), &props.dispatch) }
            </div>
            <h3>{ t!("Or choose the groups") }</h3>
            <p class="hint">{ t!("Nodes can only reach others in their own group.") }</p>
            if !player.frame().cuts.is_empty() { <p class="hint">{ t!("The network is already partitioned, and this split adds to that. To replace it, heal first.") }</p> }
            if only_servers { <p class="hint">{ t!("Each client stays with its node, and all groups can reach the services.") }</p> }
            if names.len() > SWARM_THRESHOLD {
                { size_slider(&groups) }
            } else {
                <div class="rows">{ group_names_view() }<>{ for names.iter().take(listed).enumerate().map(|(i, name)| node_row(i, name, &groups)) }</></div>
            }
            <label class="check"><input type="checkbox" checked={*one_way} onchange={flip} />{ " " }{ t!("One way only: the first group hears from the others but can't reach them") }</label>
            <p class="outcome" role="status">
                { if ready { shown.join(" | ") } else { t!("All nodes are in one group. Put at least one \
                    into another group to split the network.").to_owned() } }
            </p>
            <p class="buttons submit"><button class="btn primary" autofocus={true} disabled={!ready} onclick={act}>{ t!("Split") }</button></p>
        </div>
    }
}

/// All sides get commas if any name has a space, so that they read alike.
fn side_in_words(side: &NodeSet, names: &[String]) -> String {
    if names.len() > SWARM_THRESHOLD || !names.iter().any(|name| name.contains(' ')) {
        return side.names_or_count(names);
    }
    side.iter().map(|node| names[node.index()].as_str()).collect::<Vec<_>>().join(", ")
}
