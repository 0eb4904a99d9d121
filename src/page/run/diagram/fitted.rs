//! A diagram that measures its own container.

use super::view::{DiagramProps, SpaceTimeDiagram};
use crate::platform::SizeObserver;
use yew::prelude::*;

/// Renders the diagram at the size of its container, ignoring `props.size`.
#[component]
pub fn AutoSizedDiagram(props: &DiagramProps) -> Html {
    let place = use_node_ref();
    let size = use_state_eq(|| (0.0, 0.0));
    let set = size.setter();
    use_effect_with(place.clone(), move |place| {
        let element = place.cast::<web_sys::Element>();
        let observer = element
            .and_then(|element| SizeObserver::new(&element, move |width, height| set.set((width, height))));
        move || drop(observer)
    });
    html! {
        <div class="timeline-place" ref={place}><SpaceTimeDiagram size={*size} ..props.clone() /></div>
    }
}
