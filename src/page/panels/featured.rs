//! A lab's featured panel. It has a place of its own, so that the reader can see it without opening a tab.

use super::line_chart::{chart_view, legend_view, measures_view};
use super::waterfall::{select_node, waterfall_view};
use crate::platform::SizeObserver;
use netsplit_core::controls::{Msg, PlayerHandle};
use netsplit_sim::Panel;
use netsplit_text::{t, tr};
use web_sys::Element;
use yew::prelude::*;

#[derive(Clone, Properties, PartialEq)]
pub struct FeaturedPanelProps {
    pub player: PlayerHandle,
    /// Sends messages to the page.
    pub dispatch: Callback<Msg>,
}

/// Draws the lab's first panel, sized to fit the available space.
#[component]
pub fn FeaturedPanel(props: &FeaturedPanelProps) -> Html {
    let (place, size) = (use_node_ref(), use_state_eq(|| None));
    use_effect_with((), {
        let (place, size) = (place.clone(), size.setter());
        move |()| {
            let resize = move |width, height| size.set(Some((width, height)));
            let observer = place.cast::<Element>().and_then(|place| SizeObserver::new(&place, resize));
            move || drop(observer)
        }
    });
    let player = props.player.get();
    let panel = player.world().panels().into_iter().next();
    let picture = panel.as_ref().zip(*size).map(|(panel, size)| match panel {
        Panel::Series(series) => chart_view(series, size),
        Panel::Waterfall(waterfall) => {
            waterfall_view(waterfall, player.node_titles(), size, &select_node(&props.dispatch))
        }
        _ => Html::default(),
    });
    let label = panel.as_ref().map(|panel| t!("Live: {title}", title = tr(panel.title())));
    html! {
        <div class="featured-panel" role="group" aria-label={label}>
            <div class="featured-picture" ref={place}>{ for picture }</div>
            if let Some(Panel::Series(series)) = &panel {
                <div class="featured-key">{ legend_view(series) }{ measures_view(series, player.node_titles()) }</div>
            }
        </div>
    }
}
