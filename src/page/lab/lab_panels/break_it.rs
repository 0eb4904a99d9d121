//! The parts of the *Break it* tab that don't change with time: rules, challenges and further things to try.

use super::challenges::challenge_list_view;
use super::settings::param_view;
use crate::page::run::panels::fold_view;
use crate::page::widgets::icons::{self, icon};
use crate::platform::saved_file;
use netsplit_engine::controls::{Dialog, Msg};
use netsplit_engine::player::Player;
use netsplit_engine::player::queries::offered_params;
use netsplit_kit::lab::Comparison;
use netsplit_sim::{Param, PropertyStatus};
use netsplit_text::{t, tn, tr};
use yew::prelude::*;

/// The number of rows for rules. If there are more rules, the last row unfolds the rest.
const RULE_ROWS: usize = 2;

pub const TABLE_BUTTON_ID: &str = "survival-button";

/// Renders the button that opens *What can it survive?*, and then is its heading and the way back.
pub fn table_button_view(is_open: bool, dispatch: &Callback<Msg>) -> Html {
    let onclick = dispatch.reform(move |_| Msg::SurvivalTable { is_open: !is_open });
    html! {
        <button type="button" class="survival-button" id={TABLE_BUTTON_ID} aria-expanded={is_open.to_string()} {onclick}>
            { t!("What can it survive?") }{ icon(if is_open { icons::BACK } else { icons::FORWARD }) }
        </button>
    }
}

pub fn rules_view(player: &Player, dispatch: &Callback<Msg>) -> Html {
    let rules: Vec<&'static Param> = offered_params(&player.timeline).filter(|param| param.rule).collect();
    if rules.is_empty() {
        return Html::default();
    }
    let settings = &player.current_branch().setup.settings;
    let starts_off = |rule: &&Param| settings.get(rule.key) == Some(0);
    // A short fold that is open from the start would only add a row.
    let rows = RULE_ROWS + usize::from(rules.iter().skip(RULE_ROWS - 1).any(starts_off));
    let (shown, folded) = rules.split_at(if rules.len() > rows { RULE_ROWS - 1 } else { rules.len() });
    let list = |rules: &[&'static Param]| -> Html {
        rules
            .iter()
            .map(|rule| html! { <div title={tr(rule.about)}>{ param_view(rule, player, dispatch) }</div> })
            .collect()
    };
    let is_usually_on = |rule: &Param| player.lab().default_of(rule, settings) != 0;
    let is_off = |rule: &&Param| player.world().setting(rule.key) == Some(0) && is_usually_on(rule);
    let is_any_off = folded.iter().any(is_off);
    let is_violated = || player.world().verdicts().iter().any(|it| it.standing == PropertyStatus::Violated);
    // The replay of a counterexample has its violation still ahead.
    let is_unharmed =
        rules.iter().any(is_off) && player.current_branch().violations.is_empty() && !is_violated();
    html! {
        <section class="sect rules" aria-label={t!("Rules")}>
            <h3>{ t!("Switch off a rule and see what breaks") }</h3>
            { list(shown) }
            if !folded.is_empty() {
                { fold_view(tn!(folded.len() as u64, "and {n} more rule", "and {n} more rules"), is_any_off, list(folded)) }
            }
            if is_unharmed {
                <p class="next-step">{ t!("No guarantee has been violated yet. Press “Try to break it”.") }</p>
            }
        </section>
    }
}

/// Renders the challenges, and the links to comparisons and experiments.
pub fn next_steps_view(player: &Player, dispatch: &Callback<Msg>) -> Html {
    let about = player.lab().about;
    let open = |dialog: Dialog| dispatch.reform(move |_: MouseEvent| Msg::Dialog(Some(dialog.clone())));
    let comparison = |comparison: &'static Comparison| {
        let href = format!("#/compare?left={}&comparison={}", about.id, comparison.id);
        html! { <li><a class="scene" {href} title={tr(comparison.about)}>{ tr(comparison.title) }</a></li> }
    };
    let links = html! {
        <ul>
            { for about.comparisons.iter().filter(|one| !one.with.is_some_and(saved_file::lacks_lab)).map(comparison) }
            <li><button class="scene" onclick={open(Dialog::Compare)}>{ t!("Compare…") }</button></li>
            if !about.experiments.is_empty() {
                <li><button class="scene" onclick={open(Dialog::Experiments)}
                    title={t!("Run the lab many times and compare the results with published ones.")}>{ t!("Run experiments") }</button></li>
            }
        </ul>
    };
    let summary =
        if about.experiments.is_empty() { t!("Comparisons") } else { t!("Comparisons and experiments") };
    html! {
        <section class="sect further" aria-label={t!("Go further")}>
            <h3>{ t!("Go further") }</h3>
            { challenge_list_view(player, dispatch) }
            { fold_view(summary.to_owned(), false, links) }
        </section>
    }
}
