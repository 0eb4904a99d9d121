//! A text field that preserves uncommitted input when the surrounding page re-renders.

use web_sys::HtmlInputElement;
use yew::prelude::*;

#[derive(Properties, PartialEq)]
pub struct Props {
    pub label: AttrValue,
    pub value: String,
    /// Called with the text when the reader presses Enter or leaves the field.
    pub on_commit: Callback<String>,
    /// The maximum length, in characters. A field without a limit is numeric.
    #[prop_or_default]
    pub limit: Option<usize>,
    #[prop_or_default]
    pub placeholder: Option<AttrValue>,
}

#[component]
pub fn Field(props: &Props) -> Html {
    let typed = use_state(|| None::<String>);
    let text = |event: &Event| event.target_unchecked_into::<HtmlInputElement>().value();
    let (typing, committed) = (typed.setter(), typed.setter());
    let onchange = props.on_commit.reform(move |event: Event| {
        let text = text(&event);
        committed.set(None);
        text
    });
    html! {
        <label>
            <span>{ &props.label }</span>
            <input class="field" value={typed.as_ref().unwrap_or(&props.value).clone()} placeholder={props.placeholder.clone()}
                inputmode={props.limit.is_none().then_some("numeric")} maxlength={props.limit.map(|limit| limit.to_string())}
                oninput={move |event: InputEvent| typing.set(Some(text(&event)))} {onchange} />
        </label>
    }
}
