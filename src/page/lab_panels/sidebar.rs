//! The left panel, with the scenarios, rules and settings.

use crate::page::search::search_button;
use crate::page::setting_controls::{
    read_and_reset_input, setting_control_view, setting_slider_view, should_use_slider,
};
use netsplit_core::controls::{Dialog, Msg, PlayerHandle};
use netsplit_core::labs::Lab;
use netsplit_core::player::{Player, Setup};
use netsplit_core::scenario::RoleBinding;
use netsplit_draw::class::class;
use netsplit_draw::icons::{self, icon};
use netsplit_kit::lab::Scene;
use netsplit_sim::{Input, Param};
use netsplit_text::{t, tr};
use yew::prelude::*;

/// Returns a hash of the lab, branch and settings that the sidebar shows. The hash ignores time, so playback
/// doesn't wipe out text being typed in a field.
pub fn sidebar_memo_key(player: &Player) -> u64 {
    let settings = player.lab().params().filter_map(|param| player.world().setting(param.key));
    // In the playground, an edit replaces the lab.
    let lab = std::ptr::from_ref(player.lab()) as u64;
    settings.fold(lab ^ player.current_branch_index() as u64, |sum, value| {
        sum.wrapping_mul(0x9e37_79b9_7f4a_7c15) ^ value as u64
    })
}

pub fn sidebar_view(player: &PlayerHandle, dispatch: &Callback<Msg>) -> Html {
    let player = player.get();
    let lab = player.lab();
    let (rules, dials): (Vec<_>, Vec<_>) = lab.params().partition(|param| param.rule);
    let show = |param: &&'static Param| {
        let param: &'static Param = param;
        let value = player.world().setting(param.key).unwrap_or(param.default);
        let tag = (!param.live).then(|| t!("restarts run"));
        let change = dispatch.reform(move |text: String| change(param, &text));
        if should_use_slider(param) {
            return setting_slider_view(param, value, &change);
        }
        setting_control_view("set", param, param.format_plain(value), tag, &change)
    };
    let seed = player.current_branch().setup.seed;
    let off = rules.iter().find(|rule| player.world().setting(rule.key) == Some(0)).map(|rule| rule.key);
    // If the line above the stage names a disabled rule, that line already has the search button.
    let off = off.filter(|_| super::rule_off::rule(&player).is_none());
    let rule = |param: &&'static Param| {
        let here = off == Some(param.key);
        html! { <div key={param.key}>{ show(param) }<div class="break">if here { { search_button(dispatch) } }</div></div> }
    };
    html! {
        <div class="sidebar">
            if !lab.about.scenes.is_empty() {
                <section aria-labelledby="scenes-head">
                    <h2 id="scenes-head">{ t!("Scenarios") }</h2>
                    <ul class="scenes">
                        { for lab.about.scenes.iter().map(|item| scene_item(item, &player, dispatch)) }
                    </ul>
                </section>
            }
            { super::challenges::challenge_list_view(&player, dispatch) }
            { comparisons(lab, dispatch) }
            { experiments(lab, dispatch) }
            if !rules.is_empty() {
                <section aria-labelledby="rules-head">
                    <h2 id="rules-head">{ t!("Rules") }</h2>
                    <p class="hint">{ t!("Switch a rule off and see what goes wrong.") }</p>
                    { for rules.iter().map(rule) }
                </section>
            }
            <section aria-labelledby="settings-head">
                <h2 id="settings-head">{ t!("Settings") }</h2>
                { seed_control(seed, dispatch) }
                { for dials.iter().map(show) }
            </section>
            if lab.program().is_none() { { about_view(lab) } }
        </div>
    }
}

/// Renders the lab's sources and the simplifications that the lab makes.
fn about_view(lab: &Lab) -> Html {
    html! {
        <section class="about-lab" aria-labelledby="sources-head">
            <h2 id="sources-head">{ t!("Sources") }</h2>
            <p class="hint" lang="en">{ lab.about.source }</p>
            <h2>{ t!("Simplifications") }</h2>
            <ul class="hint">{ for lab.about.simplifications.iter().map(|text| html! { <li>{ tr(text) }</li> }) }</ul>
        </section>
    }
}

/// Renders links to the lab's side-by-side comparisons.
fn comparisons(lab: &Lab, dispatch: &Callback<Msg>) -> Html {
    let open = dispatch.reform(|_: MouseEvent| Msg::Dialog(Some(Dialog::Compare)));
    let item = |comparison: &'static netsplit_kit::lab::Comparison| {
        let href = format!("#/compare?left={}&comparison={}", lab.about.id, comparison.id);
        html! { <li key={comparison.id}><a class="scene" {href} title={tr(comparison.about)}>{ tr(comparison.title) }</a></li> }
    };
    html! {
        <section aria-labelledby="compare-head">
            <h2 id="compare-head">{ t!("Side by side") }</h2>
            <ul class="scenes">{ for lab.about.comparisons.iter().map(item) }</ul>
            <button class="btn small" onclick={open}>{ icon(icons::COMPARE) }{ t!("Compare…") }</button>
        </section>
    }
}

/// Renders the button that opens the experiments, if the lab has any.
fn experiments(lab: &Lab, dispatch: &Callback<Msg>) -> Html {
    let open = dispatch.reform(|_: MouseEvent| Msg::Dialog(Some(Dialog::Experiments)));
    html! {
        if !lab.about.experiments.is_empty() {
            <section aria-labelledby="experiments-head">
                <h2 id="experiments-head">{ t!("Statistics") }</h2>
                <p class="hint">{ t!("Run the lab many times and compare the results with published ones.") }</p>
                <button class="btn small" onclick={open}>{ icon(icons::CHART) }{ t!("Run experiments") }</button>
            </section>
        }
    }
}

fn scene_item(scene: &'static Scene, player: &Player, dispatch: &Callback<Msg>) -> Html {
    let onclick = dispatch.reform(move |_: MouseEvent| Msg::Scene(scene.id));
    let Setup { lab, settings, seed, scene: current, .. } = &player.current_branch().setup;
    let on = *current == Some(scene.id);
    html! {
        <li key={scene.id}>
            <button class={class!("scene", on.then_some("on"))} aria-current={on.then_some("true")} title={tr(scene.about)} {onclick}>
                { tr(scene.title) }
            </button>
            if on { <p class="hint">{ RoleBinding::new(lab, scene, settings, *seed).describe(tr(scene.about)) }</p> }
        </li>
    }
}

/// Renders the seed field. Changing the seed restarts the run.
fn seed_control(seed: u64, dispatch: &Callback<Msg>) -> Html {
    let change = dispatch.reform(move |event: Event| {
        let text = read_and_reset_input(&event, &seed.to_string());
        match text.trim().parse() {
            Ok(seed) => Msg::RestartWithSeed(seed),
            Err(_) => {
                Msg::ShowError(t!("`{text}` isn't a valid seed. Enter a whole number, 0 or higher.", text))
            }
        }
    });
    html! {
        <div class="control">
            <label for="set-seed">{ t!("Seed") }<span class="tag">{ t!("restarts run") }</span></label>
            <input class="field num" id="set-seed" inputmode="numeric" value={seed.to_string()} onchange={change} />
        </div>
    }
}

/// Returns the message for a parameter change. A change to a live parameter becomes an input to the run; any
/// other change restarts the run.
fn change(param: &'static Param, text: &str) -> Msg {
    match param.parse(text) {
        Ok(value) if param.live => Msg::Act(Input::Set { key: param.key.to_owned(), value }),
        Ok(value) => Msg::RestartWithSetting(param.key, value),
        Err(why) => Msg::ShowError(format!("{why}.")),
    }
}
