//! The input control for a parameter: a switch, a drop-down list, or a number with its unit.

use netsplit_draw::class::class;
use netsplit_draw::numbers::capital;
use netsplit_kit::lab::Product;
use netsplit_sim::{Label, Param, Unit, choice_name_to_id};
use netsplit_text::{marked, tr, unmarked};
use web_sys::{HtmlInputElement, HtmlSelectElement};
use yew::prelude::*;

/// What a control shows apart from its parameter.
#[derive(Clone, Copy, Default)]
pub struct Remarks {
    /// Appears beside the label.
    pub tag: Option<&'static str>,
    /// The product that the run follows. It can have its own name for the setting, and fewer choices.
    pub product: Option<&'static Product>,
}

impl Remarks {
    fn product_name_view(self, param: &Param) -> Option<Html> {
        let name = self.product?.name_for(param.key)?;
        Some(html! { <code class="product-name">{ name }</code> })
    }

    fn offers_choice(self, param: &Param, value: &str) -> bool {
        let choice = format!("{}={value}", param.key);
        self.product.is_none_or(|product| !product.lacks.contains(&choice.as_str()))
    }
}

/// Returns the text that was typed and resets the field to the current value. The field keeps showing that
/// value until the new one is accepted.
pub fn read_and_reset_input(event: &Event, holds: &str) -> String {
    let field = event.target_unchecked_into::<HtmlInputElement>();
    let text = field.value();
    field.set_value(holds);
    text
}

/// Renders a slider for a numeric parameter that has a small range and can be changed during a run. Changes
/// take effect immediately.
pub fn setting_slider_view(
    param: &'static Param,
    value: i64,
    remarks: Remarks,
    change: &Callback<String>,
) -> Html {
    let id = format!("set-{}", param.key);
    let hint = format!("set-hint-{}", param.key);
    let holds = value.to_string();
    let shown = holds.clone();
    let onchange = change.reform(move |event: Event| read_and_reset_input(&event, &holds));
    html! {
        <div key={param.key} class="control">
            <label for={id.clone()}>{ tr(param.label) }</label>
            <span class="quantity">
                <input type="range" id={id} aria-describedby={hint.clone()} min={param.min.to_string()}
                    max={param.max.to_string()} value={shown.clone()} {onchange} />
                <output class="num">{ shown }</output>
            </span>
            <p class="hint" id={hint}>{ remarks.product_name_view(param) }{ tr(param.about) }</p>
        </div>
    }
}

/// Returns whether a parameter is a count that can be changed during a run and has a small enough range for a
/// slider.
pub fn should_use_slider(param: &Param) -> bool {
    param.live && param.unit == Unit::Count && param.max - param.min < FEW
}

/// The maximum number of positions on a slider.
const FEW: i64 = 12;

/// Renders the control for a parameter whose current value is `holds`. Element ids start with `prefix`, and
/// `change` is called with the new value as text.
pub fn setting_control_view(
    prefix: &str,
    param: &'static Param,
    holds: String,
    remarks: Remarks,
    change: &Callback<String>,
) -> Html {
    let id = format!("{prefix}-{}", param.key);
    let hint = format!("{prefix}-hint-{}", param.key);
    let broken = param.rule && holds == "off";
    let control = match param.unit {
        Unit::Switch => {
            let onchange = change.reform(move |event: Event| {
                let on = event.target_unchecked_into::<HtmlInputElement>().checked();
                if on { "on" } else { "off" }.to_owned()
            });
            html! { <input type="checkbox" role="switch" id={id.clone()} aria-describedby={hint.clone()} checked={holds == "on"} {onchange} /> }
        }
        Unit::Choice(choices) => {
            let onchange =
                change.reform(move |event: Event| event.target_unchecked_into::<HtmlSelectElement>().value());
            let option = |label: &Label| {
                let value = choice_name_to_id(label.id());
                let selected = value == holds;
                let is_offered = selected || remarks.offers_choice(param, &value);
                is_offered
                    .then(|| html! { <option key={label.id()} {value} {selected}>{ label.text() }</option> })
            };
            html! { <select class="field" id={id.clone()} aria-describedby={hint.clone()} {onchange}>{ for choices.iter().filter_map(option) }</select> }
        }
        unit => {
            let value = marked(holds);
            let shown = value.clone();
            let onchange = change.reform(move |event: Event| unmarked(&read_and_reset_input(&event, &shown)));
            html! {
                <span class="quantity">
                    <input class="field num" id={id.clone()} aria-describedby={hint.clone()} inputmode="decimal" {value} {onchange} />
                    <span class="unit">{ unit.suffix().trim() }</span>
                </span>
            }
        }
    };
    let range = if matches!(param.unit, Unit::Switch | Unit::Choice(_)) {
        String::new()
    } else {
        format!(" {}.", capital(&param.describe_range()))
    };
    html! {
        <div key={param.key} class={class!("control", (param.unit == Unit::Switch).then_some("switch"), broken.then_some("broken"))}>
            <label for={id}>{ tr(param.label) }{ for remarks.tag.map(|tag| html! { <span class="tag">{ tag }</span> }) }</label>
            { control }
            <p class="hint" id={hint}>{ remarks.product_name_view(param) }{ tr(param.about) }{ range }</p>
        </div>
    }
}
