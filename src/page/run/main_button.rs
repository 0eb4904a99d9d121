//! The lab's main button, which gives work in one click. The arrow beside it opens the command's dialog.

use crate::page::widgets::icons::{self, icon};
use netsplit_draw::class::class;
use netsplit_engine::controls::requests::{main_work, main_work_refusal};
use netsplit_engine::controls::{Dialog, Msg, PlayerHandle, primary_protocol_command};
use netsplit_text::{t, tr};
use yew::prelude::*;

#[derive(Properties, PartialEq)]
pub struct MainButtonProps {
    pub player: PlayerHandle,
    #[prop_or_default]
    pub is_small: bool,
    pub dispatch: Callback<Msg>,
}

#[component]
pub fn MainButton(props: &MainButtonProps) -> Html {
    // This text sets the width, so that the buttons don't move whenever the value changes.
    let widest = use_mut_ref(String::new);
    let player = props.player.get();
    let Some(command) = primary_protocol_command(player.world()) else { return Html::default() };
    let name = tr(command.label);
    let small = props.is_small.then_some("small");
    let details = move || Msg::Dialog(Some(Dialog::Command(command.name, None)));
    let work = main_work(&player);
    let label = work.as_ref().map_or(name, |work| &work.label).to_owned();
    let mut widest = widest.borrow_mut();
    if label.chars().count() > widest.chars().count() {
        *widest = if label == name { label.clone() } else { format!("{label}00") };
    }
    let handle = props.player.clone();
    // The run can use the value up between the last refresh and the click.
    let onclick = props.dispatch.reform(move |_: MouseEvent| {
        let player = handle.get();
        match main_work(&player) {
            Some(work) => Msg::Act(work.input),
            None => main_work_refusal(&player).map_or_else(details, Msg::ShowError),
        }
    });
    // The arrow is named after the dialog that it opens, and the two buttons must not sound the same.
    let spoken = (work.is_some() && label == name).then(|| t!("{command} now", command = name));
    html! {
        <span class="main-button">
            <button class={class!("btn", "work", small)} data-work={work.is_some().to_string()} data-widest={widest.clone()}
                aria-label={spoken} {onclick}><span>{ label }</span></button>
            if work.is_some() {
                <button class={class!("btn", "work-details", small)} aria-label={name} aria-haspopup="dialog" title={t!("Choose the details")}
                    onclick={props.dispatch.reform(move |_: MouseEvent| details())}>{ icon(icons::DOWN) }</button>
            }
        </span>
    }
}
