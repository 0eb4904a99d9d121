//! A button that opens the browser's file chooser.

use web_sys::{File, HtmlInputElement};
use yew::prelude::*;

pub fn file_button(label: Html, class: &'static str, choose: Callback<File>) -> Html {
    let onchange = move |event: Event| {
        let field: HtmlInputElement = event.target_unchecked_into();
        if let Some(file) = field.files().and_then(|files| files.get(0)) {
            choose.emit(file);
        }
        // Clear the input so that the same file can be opened again once it has changed.
        field.set_value("");
    };
    html! { <label {class}>{ label }<input class="unseen" type="file" {onchange} /></label> }
}
