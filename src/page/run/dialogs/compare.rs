//! The dialog for choosing what to compare a run with: a related lab, another branch, or the same lab with
//! different settings.

use crate::page::widgets::error_text::error_text_view;
use crate::page::widgets::setting_controls::{Remarks, setting_control_view};
use crate::platform::saved_file;
use netsplit_catalogue::labs::{self, Card};
use netsplit_catalogue::lazy::LoadError;
use netsplit_engine::controls::{ComparisonTarget, Msg, PlayerHandle};
use netsplit_engine::lab::Lab;
use netsplit_engine::player::Player;
use netsplit_engine::player::queries::offered_params;
use netsplit_sim::{Param, SortedMap};
use netsplit_text::{t, tr};
use web_sys::HtmlSelectElement;
use yew::platform::spawn_local;
use yew::prelude::*;

#[derive(Properties, PartialEq)]
pub struct Props {
    /// The player of the run on the left.
    pub player: PlayerHandle,
    pub dispatch: Callback<Msg>,
}

/// A candidate for the right side of a comparison.
#[derive(Clone, Copy)]
enum Other {
    /// The same lab, with different settings.
    Same,
    /// Another lab in the same family, which might not be loaded yet.
    Lab(&'static Card),
    Branch(usize),
}

fn others(player: &Player) -> Vec<Other> {
    let own = labs::card_of(player.lab());
    let labs = labs::cards()
        .filter(|card| card.id != own.id && card.is_comparable(own) && !saved_file::lacks_lab(card.id))
        .map(Other::Lab);
    let branches = (0..player.timeline.branches.all().len())
        .filter(|branch| *branch != player.timeline.branches.current_index());
    std::iter::once(Other::Same).chain(labs).chain(branches.map(Other::Branch)).collect()
}

impl Other {
    /// Returns the lab for the right side, if it is loaded.
    fn lab(self, player: &Player) -> Option<&'static Lab> {
        match self {
            Other::Lab(card) => labs::find(card.id),
            Other::Same | Other::Branch(_) => Some(player.lab()),
        }
    }
}

fn label(player: &Player, other: Other) -> String {
    match other {
        Other::Same => t!("This lab with other settings").to_owned(),
        Other::Lab(card) => tr(card.title).to_owned(),
        Other::Branch(branch) => t!("Branch “{name}”", name = player.timeline.branches.all()[branch].name),
    }
}

#[component]
pub fn ComparisonForm(props: &Props) -> Html {
    let player = props.player.get();
    let chosen = use_state_eq(|| 0_usize);
    let changes = use_state(SortedMap::<&'static str, i64>::default);
    let others = others(&player);
    let Some(other) = others.get(*chosen).copied() else { return Html::default() };
    let unloaded = use_state(|| None);
    {
        let unloaded = unloaded.clone();
        use_effect_with(*chosen, move |_| {
            if let Other::Lab(card) = other {
                spawn_local(async move { unloaded.set(labs::load(card.id).await.err()) });
            }
        });
    }
    let choose = {
        let chosen = chosen.clone();
        let changes = changes.clone();
        Callback::from(move |event: Event| {
            let place = event.target_unchecked_into::<HtmlSelectElement>().selected_index();
            chosen.set(usize::try_from(place).unwrap_or_default());
            changes.set(SortedMap::default());
        })
    };
    let option = |(i, other): (usize, &Other)| {
        html! { <option key={i} selected={i == *chosen}>{ label(&player, *other) }</option> }
    };
    let lab = other.lab(&player);
    let ready = match other {
        Other::Same => changes.iter().next().is_some(),
        Other::Lab(_) | Other::Branch(_) => lab.is_some(),
    };
    let nothing = matches!(other, Other::Same) && !ready;
    let hint = if nothing { t!("Change at least one rule or setting first.") } else { "" };
    let submit = {
        let dispatch = props.dispatch.clone();
        let changes = changes.clone();
        Callback::from(move |event: SubmitEvent| {
            event.prevent_default();
            let changed = || changes.iter().map(|(key, value)| ((*key).to_owned(), *value)).collect();
            dispatch.emit(Msg::Compare(match (other, lab) {
                (Other::Branch(branch), _) => ComparisonTarget::Branch(branch),
                (_, Some(lab)) => ComparisonTarget::Lab(lab, changed()),
                (_, None) => return,
            }));
        })
    };
    html! {
        <form class="choose-form" onsubmit={submit}>
            <p class="hint">{ t!("Both runs have the same seed, and every action applies to both. They differ only in what you choose here.") }</p>
            <label class="line">{ t!("Compare with") }
                <select class="field" onchange={choose}>{ for others.iter().enumerate().map(option) }</select>
            </label>
            { match (other, lab) {
                (Other::Branch(_), _) => html! { <p class="hint">{ t!("Both runs start where the two \
                    branches diverge.") }</p> },
                (_, Some(lab)) => settings(&player, lab, &changes, &props.dispatch),
                (_, None) => html! { <p class="hint loading" role="status">{ error_text_view(if unloaded.is_some() { LoadError::text() } else { t!("Loading…") }) }</p> },
            } }
            <p class="buttons"><button class="btn primary" type="submit" disabled={!ready}>{ t!("Compare") }</button>
                <span class="hint" role="status">{ hint }</span></p>
        </form>
    }
}

/// Renders the controls for the right side's rules and settings.
fn settings(
    player: &Player,
    lab: &'static Lab,
    changes: &UseStateHandle<SortedMap<&'static str, i64>>,
    dispatch: &Callback<Msg>,
) -> Html {
    let shown = |param: &&'static Param| {
        let param: &'static Param = param;
        let usual = player.world().setting(param.key).unwrap_or(param.default);
        let value = changes.get(param.key).copied().unwrap_or(usual);
        let changes = changes.clone();
        let dispatch = dispatch.clone();
        let change = Callback::from(move |text: String| match param.parse(&text) {
            Ok(value) => {
                let mut changed = (*changes).clone();
                if value == usual {
                    changed.remove(param.key);
                } else {
                    changed.insert(param.key, value);
                }
                changes.set(changed);
            }
            Err(why) => dispatch.emit(Msg::ShowError(format!("{why}."))),
        });
        let remarks = Remarks { tag: (value != usual).then(|| t!("changed")), ..Remarks::default() };
        setting_control_view("right", param, param.format_plain(value), remarks, &change)
    };
    let is_same_lab = lab.about.id == player.lab().about.id;
    let params: Vec<_> =
        if is_same_lab { offered_params(&player.timeline).collect() } else { lab.params().collect() };
    let (rules, dials): (Vec<_>, Vec<_>) = params.into_iter().partition(|param| param.rule);
    html! {
        <>
            <fieldset><legend>{ t!("Rules (right side)") }</legend>{ for rules.iter().map(shown) }</fieldset>
            <fieldset><legend>{ t!("Settings (right side)") }</legend>{ for dials.iter().map(shown) }</fieldset>
        </>
    }
}
