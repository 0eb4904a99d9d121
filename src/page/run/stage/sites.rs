//! The part of the stage that only a run with sites loads: their boxes, and their headings as buttons.

use super::props::StageProps;
use crate::page::widgets::markup::shapes_view;
use crate::page::widgets::memo::memo_view;
use netsplit_catalogue::lazy::{Lazy, lazy};
use netsplit_draw::stage::arrange::with_sites;
use netsplit_draw::stage::drawing::{DrawSites, draw_sites};
use netsplit_draw::stage::primitives::measures::{HAIR, LARGE_CORNER};
use netsplit_draw::stage::primitives::shape::Shapes;
use netsplit_draw::stage::sites::SiteHeading;
use netsplit_engine::controls::sites::kill_or_restart;
use netsplit_engine::controls::{Msg, Selection, Tool};
use netsplit_engine::moment::Moment;
use netsplit_sim::{Picture, names_or_count};
use netsplit_text::t;
use std::rc::Rc;
use yew::prelude::*;

#[derive(Clone, Copy)]
pub struct Sites {
    pub arrange: fn(Rc<Picture>, &Moment) -> Rc<Picture>,
    pub draw: DrawSites,
    pub buttons: fn(&StageProps, &[SiteHeading]) -> Html,
}

pub static SITES: Lazy<Sites> = lazy!(
    stage_sites: Sites = Sites {
        arrange: with_sites,
        draw: draw_sites,
        buttons: site_buttons_view,
    }
);

#[derive(Clone, PartialEq)]
struct SiteButton {
    heading: SiteHeading,
    name: String,
    spoken: String,
    is_selected: bool,
    press: Msg,
    dispatch: Callback<Msg>,
}

impl SiteButton {
    fn view(&self) -> Html {
        let msg = self.press.clone();
        let press = self.dispatch.reform(move |()| msg.clone());
        let onclick = press.reform(|_: MouseEvent| ());
        let onkeydown = Callback::from(move |event: KeyboardEvent| {
            if matches!(event.key().as_str(), "Enter" | " ") {
                event.prevent_default();
                event.stop_propagation();
                press.emit(());
            }
        });
        let mut target = Shapes::default();
        target.rect(self.heading.area, LARGE_CORNER, ("hit", ""));
        let mut ring = Shapes::default();
        if self.is_selected {
            ring.rect(self.heading.outline.inflated(HAIR), LARGE_CORNER + HAIR, ("selected", ""));
        }
        html! {
            <g>
                { shapes_view(&ring) }
                <g class="pill" role="button" tabindex="0" aria-label={self.spoken.clone()} aria-pressed={self.is_selected.to_string()}
                    data-site-button={self.name.clone()} {onclick} {onkeydown}>{ shapes_view(&target) }</g>
            </g>
        }
    }
}

/// Renders a button over each heading. It selects the site, or kills or restarts it if that tool is active.
pub fn site_buttons_view(props: &StageProps, headings: &[SiteHeading]) -> Html {
    let player = props.player.get();
    let frame = player.frame();
    let button = |heading: &SiteHeading| {
        let site = player.world().sites().get(heading.site)?;
        let selection = Some(Selection::Site(heading.site));
        let titles: Vec<String> =
            site.nodes.iter().map(|node| player.node_titles()[node.index()].clone()).collect();
        let nodes = names_or_count(&titles);
        let spoken = if site.is_down(&frame) {
            t!("Site {site}, with {nodes}, down", site = site.title, nodes)
        } else {
            t!("Site {site}, with {nodes}", site = site.title, nodes)
        };
        let press = if props.tool == Tool::Kill {
            Msg::ActAll(kill_or_restart(site, &frame))
        } else {
            Msg::Select(selection)
        };
        // A stroke that draws a cut can start anywhere.
        let is_offered = props.permissions.allows(&press) && props.tool != Tool::Cut;
        is_offered.then(|| SiteButton {
            heading: *heading,
            name: site.name.clone(),
            spoken,
            is_selected: props.selection == selection,
            press,
            dispatch: props.dispatch.clone(),
        })
    };
    html! { <g>{ for headings.iter().filter_map(button).map(|button| memo_view(button, SiteButton::view)) }</g> }
}
