//! The part of *Set up* in which people add sites, move nodes between them, and give their delays.

use super::set_up::{Event as SetUpEvent, SetUp};
use super::set_up_form::Forms;
use super::value_of;
use crate::page::widgets::icons::{self, icon};
use netsplit_lessons::example::NodeForm;
use netsplit_sim::{Site, StateField, format_decimal};
use netsplit_text::t;
use yew::prelude::*;

/// The names of new sites. They become part of the run, and so aren't translated.
const NAMES: [&str; 10] =
    ["Frankfurt", "Dublin", "Paris", "London", "Milan", "Madrid", "Oslo", "Zurich", "Warsaw", "Lisbon"];
const ADD_ID: &str = "site-add";

/// A site is known by its index in [`SetUp::sites`].
pub enum Event {
    Add,
    Remove(usize),
    Rename(usize, String),
    /// Holds the node's short name, and its new site.
    Move(String, Option<usize>),
    Delay(usize, usize, String),
}

impl Event {
    /// Returns the id of the field that was typed in, or else an empty text.
    pub fn field_id(&self) -> String {
        match self {
            Event::Rename(site, _) => name_id(*site),
            Event::Delay(one, other, _) => delay_id(*one, *other),
            Event::Add | Event::Remove(_) | Event::Move(..) => String::new(),
        }
    }

    /// Returns the id of the control that gets the focus, if the event removes the one that has it.
    pub fn next_focus(&self) -> Option<String> {
        matches!(self, Event::Add | Event::Remove(_)).then(|| ADD_ID.to_owned())
    }
}

fn name_id(site: usize) -> String {
    format!("site-{site}-name")
}

fn delay_id(one: usize, other: usize) -> String {
    format!("site-{one}-delay-{other}")
}

impl SetUp {
    pub(super) fn on_site_event(&mut self, event: Event) {
        let id = event.field_id();
        match event {
            Event::Add => self.change_sites(|set_up| {
                // One site alone would change nothing.
                for _ in 0..if set_up.sites.is_empty() { 2 } else { 1 } {
                    set_up.add_site();
                }
            }),
            Event::Remove(site) => {
                self.typed.retain(|typed| !typed.id.starts_with("site-"));
                self.change_sites(|set_up| {
                    let name = set_up.sites.remove(site);
                    set_up.start.remove_site(&name);
                });
            }
            Event::Rename(site, text) => {
                let result = self.rename_site(site, text.trim());
                self.note(&id, text, result);
            }
            Event::Move(node, site) => {
                let name = site.map_or("", |site| self.sites[site].as_str());
                let result = self.start.set_field(&node, StateField::SITE.key, name);
                // A node can have taken the name of a site that was empty.
                if let Some(site) = site.filter(|_| result.is_err()) {
                    self.note(&name_id(site), self.sites[site].clone(), result);
                }
            }
            Event::Delay(one, other, text) => {
                let result = self.start.set_delay_between(&self.sites[one], &self.sites[other], &text);
                self.note(&id, text, result);
            }
        }
    }

    /// Adds or removes sites. The servers stay spread evenly, until somebody has placed them by hand.
    fn change_sites(&mut self, change: impl FnOnce(&mut Self)) {
        let was_even = self.start.is_spread_over(&self.sites);
        change(self);
        if was_even {
            let _ = self.start.spread_over(&self.sites);
        }
    }

    fn add_site(&mut self) {
        let nodes = self.start.nodes();
        let is_free = |name: &&str| {
            self.sites.iter().all(|site| site != name) && nodes.iter().all(|node| node.title != *name)
        };
        let name = NAMES.into_iter().find(is_free);
        self.sites.extend(name.map(str::to_owned));
    }

    fn rename_site(&mut self, site: usize, name: &str) -> Result<(), String> {
        if name.is_empty() {
            return Err(t!("a site needs a name").to_owned());
        }
        if self.sites.iter().position(|other| other == name).is_some_and(|other| other != site) {
            return Err(t!("another site is already called {name}", name));
        }
        self.start.rename_site(&self.sites[site], name)?;
        name.clone_into(&mut self.sites[site]);
        Ok(())
    }
}

impl Forms<'_> {
    fn sender<T: 'static>(&self, event: impl Fn(T) -> Event + 'static) -> Callback<T> {
        self.send.reform(move |input| SetUpEvent::Site(event(input)))
    }

    pub(super) fn add_site_button(&self) -> Html {
        let count = self.set_up.sites.len();
        let is_full = count >= Site::MAX;
        html! {
            <button class="btn" id={ADD_ID} aria-disabled={is_full.then_some("true")} onclick={(!is_full).then(|| self.sender(|_: MouseEvent| Event::Add))}
                title={t!("A site is a group of nodes that can fail together, such as a data centre, zone or \
                    rack.")}>
                { if count == 0 { t!("Add sites") } else { t!("Add a site") } }
            </button>
        }
    }

    pub(super) fn sites_view(&self) -> Html {
        let names = &self.set_up.sites;
        if names.is_empty() {
            return Html::default();
        }
        let sites = self.set_up.start.sites();
        let home = |node: &NodeForm| {
            let site = Site::of(&sites, node.id)?;
            names.iter().position(|name| *name == site.name)
        };
        // A node's buttons form one group across the rows, so the arrow keys move it from site to site.
        let nodes = |site: Option<usize>| -> Html {
            let place = site.map_or(t!("No site"), |site| names[site].as_str());
            let chip = |node: &NodeForm| {
                let title = node.title.clone();
                let name = node.name.clone();
                let onchange = self.sender(move |_: web_sys::Event| Event::Move(name.clone(), site));
                html! {
                    <label class="site-node">
                        <input type="radio" name={format!("site-of-{}", node.name)} aria-label={format!("{title}: {place}")} checked={home(node) == site} {onchange} />
                        <span>{ title }</span>
                    </label>
                }
            };
            html! { <div class="site-nodes">{ for self.nodes.iter().map(chip) }</div> }
        };
        html! {
            <div class="site-forms" role="group" aria-label={t!("Sites")}>
                <div class="site-rows">
                    { for (0..names.len()).map(|site| self.site_view(site, nodes(Some(site)))) }
                    <div class="site-row"><span class="site-name">{ t!("No site") }</span>{ nodes(None) }</div>
                    <p class="hint">{ t!("To move a node, select it in another row. A client without a site can reach every site.") }</p>
                </div>
                { self.delays_view() }
            </div>
        }
    }

    fn site_view(&self, site: usize, nodes: Html) -> Html {
        let name = &self.set_up.sites[site];
        let id = name_id(site);
        let value = self.typed(&id).map_or(name, |typed| &typed.text).clone();
        let mistake = self.mistake_id(&id);
        let remove = t!("Remove {site}", site = name);
        html! {
            <div class="site-row">
                <input class="field site-name" id={id.clone()} aria-label={t!("Name of site {number}", number = site + 1)} {value}
                    autocomplete="off" spellcheck="false" aria-invalid={mistake.is_some().then_some("true")} aria-describedby={mistake.clone()}
                    oninput={self.sender(move |event: InputEvent| Event::Rename(site, value_of(&event)))} />
                { nodes }
                <button class="btn ghost small" aria-label={remove.clone()} title={remove} onclick={self.sender(move |_: MouseEvent| Event::Remove(site))}>{ icon(icons::KILL) }</button>
                { self.mistake_view(&id, StateField::SITE.key, t!("Name")) }
            </div>
        }
    }

    fn delays_view(&self) -> Html {
        let names = &self.set_up.sites;
        let network = self.player.world().network_config();
        let ms = |time: u64| format_decimal(time as i64, 3);
        let usual = format!("{}–{}", ms(network.delay_min), ms(network.delay_max));
        let field = |(one, other): (usize, usize)| {
            let id = delay_id(one, other);
            let given = || self.set_up.start.delay_between(&names[one], &names[other]).map_or_default(ms);
            let value = self.typed(&id).map_or_else(given, |typed| typed.text.clone());
            let mistake = self.mistake_id(&id);
            html! {
                <>
                    <label>
                        <span>{ format!("{} – {}", names[one], names[other]) }</span>
                        <input class="field num" id={id.clone()} inputmode="decimal" autocomplete="off" placeholder={usual.clone()} {value}
                            aria-invalid={mistake.is_some().then_some("true")} aria-describedby={mistake.clone()}
                            oninput={self.sender(move |event: InputEvent| Event::Delay(one, other, value_of(&event)))} />
                    </label>
                    { self.mistake_view(&id, "", "") }
                </>
            }
        };
        let pairs = (0..names.len()).flat_map(|other| (0..other).map(move |one| (one, other)));
        html! {
            if names.len() > 1 {
                <fieldset class="site-delays"><legend>{ t!("One-way delay, in ms") }</legend>{ for pairs.map(field) }</fieldset>
            }
        }
    }
}
