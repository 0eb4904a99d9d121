//! A page that describes how several well-known systems work, with one paragraph per system and links to the
//! relevant labs.

use crate::page::header::page_header;
use crate::platform;
use netsplit_catalogue::labs::systems::about::ABOUT;
use netsplit_catalogue::labs::systems::names::{NAMES, Name};
use netsplit_catalogue::labs::systems::{Piece, pieces};
use netsplit_catalogue::lazy::{Lazy, lazy};
use netsplit_catalogue::route::Route;
use netsplit_text::{t, tr};
use std::rc::Rc;
use yew::prelude::*;

type Draw = fn(u32, &Rc<Route>) -> Html;

/// The lazily loaded page that describes one system or all of them.
pub static SYSTEMS: Lazy<Draw> = lazy!(systems: Draw = |key, route| {
    let id = match &**route {
        Route::Systems(id) => id.clone(),
        _ => None,
    };
    html! { <Systems {key} {id} /> }
});

#[derive(Properties, PartialEq)]
struct Props {
    /// The id of the system to show, or `None` to show every system.
    id: Option<String>,
}

#[component]
fn Systems(props: &Props) -> Html {
    let chosen = |(id, _): &Name| props.id.as_ref().is_none_or(|wanted| wanted == id);
    let shown: Vec<(&Name, &str)> = NAMES.iter().zip(ABOUT).filter(|(name, _)| chosen(name)).collect();
    let title = match (&props.id, &shown[..]) {
        (Some(_), [((_, name), _)]) => t!("Inside {name}", name),
        _ => t!("Inside real systems").to_owned(),
    };
    {
        let title = title.clone();
        use_effect_with(title, |title| platform::set_title(&format!("{title} · Netsplit")));
    }
    let one = |((id, name), about): &(&Name, &str)| {
        html! {
            <section key={*id} data-system={*id}>
                if props.id.is_none() { <h2><a href={format!("#/systems/{id}")}>{ *name }</a></h2> }
                <p>{ for pieces(tr(about)).into_iter().map(piece) }</p>
            </section>
        }
    };
    html! {
        <div class="catalogue course inside">
            { page_header() }
            <main>
                <h1>{ title }</h1>
                if props.id.is_none() {
                    <p class="lede">{ t!("The protocols behind well-known systems, with links to the labs that show them.") }</p>
                } else if shown.is_empty() {
                    <p role="alert">{ t!("We haven't written about this system yet.") }</p>
                }
                { for shown.iter().map(one) }
                if props.id.is_some() { <p class="buttons"><a class="btn" href="#/systems">{ t!("All systems") }</a></p> }
            </main>
        </div>
    }
}

fn piece((words, lab): Piece) -> Html {
    match lab {
        Some(lab) => html! { <a href={format!("#/{lab}")}>{ words }</a> },
        None => html! { { words } },
    }
}
