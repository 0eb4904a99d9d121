//! Lets the reader of an embed move a server to another site. The full page has *Set up* for that.

use netsplit_engine::controls::{Msg, PlayerHandle};
use netsplit_lessons::figure::sites;
use netsplit_sim::{NodeId, Site};
use netsplit_text::t;
use web_sys::HtmlSelectElement;
use yew::prelude::*;

pub fn mover_view(player: &PlayerHandle, spare_sites: &[String], dispatch: &Callback<Msg>) -> Html {
    let run = player.get();
    let world = run.world();
    let mut names = spare_sites.to_vec();
    names.extend(
        world.given_sites().iter().map(|site| site.name.clone()).filter(|it| !spare_sites.contains(it)),
    );
    let menu = |server: NodeId| {
        let home = Site::of(world.given_sites(), server).map_or("", |site| site.name.as_str());
        let node = world.node_names()[server.index()].clone();
        let title = run.node_titles()[server.index()].clone();
        let player = player.clone();
        let onchange = dispatch.reform(move |event: Event| {
            let site = event.target_unchecked_into::<HtmlSelectElement>().value();
            match sites::moved(&player.get(), &node, &site) {
                Ok(run) => Msg::Resized(Box::new(run)),
                Err(why) => Msg::ShowError(format!("{why}.")),
            }
        });
        // An option that the reader has touched ignores its attribute, so the key replaces it when it changes.
        let option = |name: &str| {
            let selected = name == home;
            let text = if name.is_empty() { t!("No site") } else { name };
            html! { <option key={format!("{name} {selected}")} value={name.to_owned()} {selected}>{ text }</option> }
        };
        let choices = names.iter().map(String::as_str).chain(home.is_empty().then_some(""));
        html! { <label>{ title }<select class="field" {onchange}>{ for choices.map(option) }</select></label> }
    };
    html! {
        <fieldset class="survival-mover">
            <legend>{ t!("Move a server") }</legend>
            { for sites::servers(world).into_iter().map(menu) }
        </fieldset>
    }
}
