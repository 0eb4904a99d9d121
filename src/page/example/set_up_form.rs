//! The forms of *Set up*: a card for each node, lined up as a table.

use super::editor::{self, ExampleEditor};
use super::set_up::{Event, SECTION_ID, SetUp, Typed, field_id, setting_id};
use super::{Purpose, value_of};
use crate::page::widgets::setting_controls::{Remarks, setting_control_view};
use crate::platform;
use netsplit_draw::class::class;
use netsplit_draw::numbers::capital;
use netsplit_draw::stage::primitives::shape::tone_class;
use netsplit_engine::player::Player;
use netsplit_engine::player::queries::offered_params;
use netsplit_engine::scenario::given_names::renaming;
use netsplit_kit::starting_values;
use netsplit_lessons::example::NodeForm;
use netsplit_sim::{FieldSyntax, Param, StateField, Unit, Value};
use netsplit_text::{t, tr};
use web_sys::{Element, HtmlInputElement};
use yew::prelude::*;

/// A swarm has too many nodes to give each a form.
const FORMS_MAX: usize = 40;
/// These come before a lab's own fields.
const COMMON_FIELDS: usize = StateField::COMMON.len();
const SURVEY_ID: &str = "set-up-survey";
const DONE_ID: &str = "set-up-done";

pub struct Forms<'a> {
    pub set_up: &'a SetUp,
    pub nodes: &'a [NodeForm],
    /// What each node's fields come to, if some of them follow from others.
    booted: Vec<Vec<(&'static str, String)>>,
    pub player: &'a Player,
    pub send: Callback<Event>,
}

impl ExampleEditor {
    pub(super) fn set_up_view(&self, set_up: &SetUp, player: &Player) -> Html {
        let mut nodes = set_up.start.nodes();
        let offers_sites = (2..=FORMS_MAX).contains(&nodes.len());
        nodes.truncate(FORMS_MAX);
        let has_derived = nodes.iter().flat_map(|node| &node.fields).any(|(field, _)| field.is_derived);
        let booted = if has_derived { set_up.start.booted_state() } else { Vec::new() };
        let send = self.send.reform(editor::Event::SetUp);
        let forms = Forms { set_up, nodes: &nodes, booted, player, send };
        let tables = tables(&nodes);
        let is_structural = |param: &Param| set_up.structural.iter().any(|other| other.key == param.key);
        let others = offered_params(&player.timeline).filter(|param| !is_structural(param));
        let screen = set_up.screen.as_ref().map(|screen| Value::Time(screen.at).display_text(&[]));
        html! {
            <section class="set-up" id={SECTION_ID} tabindex="-1" aria-label={t!("Set up")} onkeydown={self.undo_key()}>
                <div class="set-up-forms" onkeydown={enter_key(set_up, &tables)}>
                    <div class="set-up-settings">
                        <button class="btn" onclick={forms.send.reform(|_| Event::Blank)}>{ t!("Start from blank") }</button>
                        { set_up.structural.iter().map(|param| forms.structural_view(param)).collect::<Html>() }
                        if offers_sites { { forms.add_site_button() } }
                    </div>
                    if offers_sites { { forms.sites_view() } }
                    if !set_up.sites.is_empty() {
                        <button class="btn skip" onclick={|_| _ = platform::focus(SURVEY_ID)}>{ t!("Skip the nodes' starting state") }</button>
                    }
                    { tables.iter().map(|table| forms.table_view(table)).collect::<Html>() }
                    <details class="set-up-others">
                        <summary>{ t!("Other settings") }</summary>
                        <div>{ for others.map(|param| forms.setting_view(param)) }</div>
                    </details>
                </div>
                <div class="set-up-buttons">
                    // A history is the example of a lab that judges one, unless the lab has more than values to give.
                    if self.lab.about.judged.is_some() && player.world().state_fields().iter().all(|field| field.key == starting_values::KEY) {
                        <a class="btn" href="#/board?bars=">{ t!("Draw a history") }</a>
                    }
                    if let Some(time) = screen {
                        <button class="btn" onclick={forms.send.reform(|_| Event::FromScreen)}>{ t!("Start from the state at {time}", time) }</button>
                    }
                    <span class="grow"><span class="narrow-only">
                        if self.list.is_some() {
                            <button class="btn" onclick={self.send.reform(|_| editor::Event::Open(Purpose::List))}>{ t!("Your examples") }</button>
                        }
                    </span></span>
                    { self.undo_button(player) }
                    if !set_up.sites.is_empty() {
                        <button class="btn" id={SURVEY_ID} onclick={forms.send.reform(|_| Event::Survey)}>{ t!("What can it survive?") }</button>
                    }
                    <button class="btn primary" id={DONE_ID} onclick={forms.send.reform(|_| Event::Done)}>{ t!(finish: "Done") }</button>
                </div>
            </section>
        }
    }
}

/// Groups the nodes that have the same fields. Those with only a name come last.
fn tables(nodes: &[NodeForm]) -> Vec<Vec<&NodeForm>> {
    let keys = |node: &NodeForm| node.fields.iter().map(|(field, _)| field.key).collect::<Vec<_>>();
    let mut tables: Vec<Vec<&NodeForm>> = Vec::new();
    for node in nodes {
        match tables.iter_mut().find(|table| keys(table[0]) == keys(node)) {
            Some(table) => table.push(node),
            None => tables.push(vec![node]),
        }
    }
    if let Some(place) = tables.iter().position(|table| table[0].fields.len() == COMMON_FIELDS) {
        tables[place..].rotate_left(1);
    }
    tables
}

/// Tab moves along a row. Enter moves down a column, as in a spreadsheet, and then on to the next.
fn enter_key(set_up: &SetUp, tables: &[Vec<&NodeForm>]) -> Callback<KeyboardEvent> {
    let mut order: Vec<String> = set_up.structural.iter().map(|param| setting_id(param)).collect();
    for table in tables {
        let own = table[0].fields[COMMON_FIELDS..].iter().map(|(field, _)| field.key);
        for key in own.chain([StateField::NAME.key]) {
            order.extend(table.iter().map(|node| field_id(&node.name, key)));
        }
    }
    order.push(DONE_ID.to_owned());
    Callback::from(move |event: KeyboardEvent| {
        let field = event.target_unchecked_into::<Element>();
        let Some(place) = order.iter().position(|id| event.key() == "Enter" && *id == field.id()) else {
            return;
        };
        event.prevent_default();
        let next = if event.shift_key() { place.saturating_sub(1) } else { place + 1 };
        platform::focus(&order[next.min(order.len() - 1)]);
        if let Some(next) = platform::focused(&field).filter(|next| next.tag_name() == "INPUT") {
            wasm_bindgen::JsCast::unchecked_into::<HtmlInputElement>(next).select();
        }
    })
}

fn width_class(field: &StateField) -> &'static str {
    match field.syntax {
        FieldSyntax::Number(_) => "number",
        FieldSyntax::List(..) | FieldSyntax::Pair(..) | FieldSyntax::Text(u8::MAX) => "list",
        _ => "short",
    }
}

/// Lets a narrow column wrap a form such as `slot:number:value` at its colons.
fn breakable_label(field: &StateField) -> String {
    tr(field.label).replace(':', ":\u{200b}")
}

/// Drops what follows in brackets, which only shows the value's form.
fn short_label(label: &str) -> &str {
    label.split(" (").next().unwrap_or_default()
}

impl Forms<'_> {
    pub fn typed(&self, id: &str) -> Option<&Typed> {
        self.set_up.typed.iter().find(|typed| typed.id == id)
    }

    /// Returns the id of the text that says what is wrong with a field.
    pub fn mistake_id(&self, id: &str) -> Option<String> {
        self.typed(id)?.mistake.as_ref().map(|_| format!("{id}-mistake"))
    }

    /// Says what is wrong with a field. The reason was worded for a text file, with the field's key and backticks.
    pub fn mistake_view(&self, id: &str, key: &str, label: &str) -> Option<Html> {
        let why = self.typed(id)?.mistake.as_ref()?;
        let why = capital(&why.replacen(&format!("`{key}`"), &format!("`{}`", short_label(label)), 1));
        let piece = |(i, text): (usize, &str)| {
            if i % 2 == 1 {
                html! { <q>{ text }</q> }
            } else {
                Html::from(text)
            }
        };
        let words: Html = why.split('`').enumerate().map(piece).collect();
        Some(html! { <p class="mistake" id={self.mistake_id(id)} role="alert">{ words }{ "." }</p> })
    }

    fn setting_view(&self, param: &'static Param) -> Html {
        let holds = param.format_plain(self.set_up.start.setting(param));
        let change = self.send.reform(move |text| Event::Setting(param, text));
        html! { <div key={param.key}>{ setting_control_view(SECTION_ID, param, holds, Remarks::default(), &change) }{ self.mistake_view(&setting_id(param), param.key, tr(param.label)) }</div> }
    }

    fn structural_view(&self, param: &'static Param) -> Html {
        if param.unit != Unit::Count {
            return self.setting_view(param);
        }
        let id = setting_id(param);
        let value = self
            .typed(&id)
            .map_or_else(|| self.set_up.start.setting(param).to_string(), |it| it.text.clone());
        let mistake = self.mistake_id(&id);
        html! {
            <div key={param.key}>
                <div class="control">
                    <label for={id.clone()}>{ tr(param.label) }</label>
                    <input class="field num" type="number" id={id.clone()} min={param.min.to_string()} max={param.max.to_string()} {value}
                        aria-invalid={mistake.is_some().then_some("true")} aria-describedby={mistake.clone()}
                        oninput={self.send.reform(move |event: InputEvent| Event::Setting(param, value_of(&event)))} />
                </div>
                { self.mistake_view(&id, param.key, tr(param.label)) }
            </div>
        }
    }

    fn table_view(&self, nodes: &[&NodeForm]) -> Html {
        let own = &nodes[0].fields[COMMON_FIELDS..];
        let heading = |(field, _): &(&StateField, String)| html! { <span class={width_class(field)}>{ breakable_label(field) }</span> };
        html! {
            <div class={if own.is_empty() { "node-names" } else { "node-table" }}>
                if !own.is_empty() {
                    <div class="node-headings" aria-hidden="true">
                        <span class="node-head">{ t!("Name") }</span>{ for own.iter().map(heading) }<span class="node-health">{ t!("Crashed") }</span>
                    </div>
                }
                { for nodes.iter().map(|node| self.node_view(node)) }
            </div>
        }
    }

    fn node_view(&self, node: &NodeForm) -> Html {
        let (name_field, given_name) = &node.fields[0];
        let (_, health) = &node.fields[1];
        let is_crashed = !health.is_empty() && health != "up";
        let tone = self.player.frame().nodes.get(node.id.index()).map(|it| tone_class(it.glyph.tone));
        let name = node.name.clone();
        let crash = self.send.reform(move |_: web_sys::Event| {
            Event::Field(
                name.clone(),
                StateField::HEALTH.key,
                if is_crashed { "up" } else { "crashed" }.to_owned(),
            )
        });
        let field = |(field, given): &(&'static StateField, String)| {
            html! { <label class={width_class(field)}><span>{ tr(field.label) }</span>{ self.field_view(node, field, given) }</label> }
        };
        let mistakes = node.fields.iter().filter_map(|(field, _)| {
            self.mistake_view(&field_id(&node.name, field.key), field.key, tr(field.label))
        });
        html! {
            <div key={node.name.clone()} class={class!("node-form", tone.filter(|_| !is_crashed).or(Some("tone-idle")))}>
                <div class="node-row">
                    <span class="node-head">{ self.field_view(node, name_field, given_name) }</span>
                    { for node.fields[COMMON_FIELDS..].iter().map(field) }
                    <label class="node-health">
                        <input type="checkbox" aria-label={field_label(node, t!("Crashed"))} checked={is_crashed} onchange={crash} />
                        <span>{ t!("Crashed") }</span>
                    </label>
                </div>
                { mistakes.collect::<Html>() }
            </div>
        }
    }

    /// Returns what a field stands for while it is empty.
    fn placeholder(&self, node: &NodeForm, field: &StateField) -> Option<String> {
        if field.key == StateField::NAME.key {
            return Some(node.title.clone());
        }
        let mut state = self.booted.get(node.id.index())?.iter();
        state
            .find(|(key, _)| field.is_derived && *key == field.key)
            .map(|(_, text)| self.with_given_names(field, text))
    }

    fn with_given_names(&self, field: &StateField, text: &str) -> String {
        if field.syntax.names_nodes() {
            renaming(self.player.world()).reversed().all(text)
        } else {
            text.to_owned()
        }
    }

    fn field_view(&self, node: &NodeForm, field: &'static StateField, given: &str) -> Html {
        let id = field_id(&node.name, field.key);
        let label = short_label(tr(field.label));
        // A field's label must not change while somebody types into it.
        let label = if field.key == StateField::NAME.key {
            format!("{}: {label}", node.name)
        } else {
            field_label(node, label)
        };
        let name = node.name.clone();
        let change = self.send.reform(move |text| Event::Field(name.clone(), field.key, text));
        let options: Vec<(&str, &str)> = match field.syntax {
            FieldSyntax::Choice(words) => words.iter().map(|word| (*word, tr(word))).collect(),
            FieldSyntax::Node(role) => {
                self.nodes.iter().filter(|it| it.role == role).map(|it| (&*it.name, &*it.title)).collect()
            }
            syntax => {
                let value = self
                    .typed(&id)
                    .map_or_else(|| self.with_given_names(field, given), |typed| typed.text.clone());
                let mistake = self.mistake_id(&id);
                return html! {
                    <input class="field" {id} aria-label={label} {value} autocomplete="off" autocapitalize="off" spellcheck="false"
                        placeholder={self.placeholder(node, field)}
                        inputmode={matches!(syntax, FieldSyntax::Number(_)).then_some("numeric")}
                        aria-invalid={mistake.is_some().then_some("true")} aria-describedby={mistake.clone()}
                        oninput={change.reform(|event: InputEvent| value_of(&event))} />
                };
            }
        };
        // An option that the reader has touched ignores its attribute, so the key replaces it when it changes.
        let option = |(value, title): (&str, &str)| {
            let selected = value == given;
            html! { <option key={format!("{value} {selected}")} value={value.to_owned()} {selected}>{ title }</option> }
        };
        html! {
            <select class="field" {id} aria-label={label} onchange={change.reform(|event: web_sys::Event| value_of(&event))}>
                { for [("", "–")].into_iter().chain(options).map(option) }
            </select>
        }
    }
}

fn field_label(node: &NodeForm, field: &str) -> String {
    let (_, given_name) = &node.fields[0];
    format!("{}: {field}", if given_name.is_empty() { &node.name } else { &node.title })
}
