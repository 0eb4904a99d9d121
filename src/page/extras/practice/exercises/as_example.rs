//! The button that opens a part of an exercise in the editor for examples.

use crate::page::widgets::error_text::error_text_view;
use crate::platform;
use netsplit_catalogue::examples;
use netsplit_catalogue::lazy::{Lazy, LoadError, lazy};
use netsplit_practice::{Task, example};
use netsplit_text::t;
use yew::platform::spawn_local;
use yew::prelude::*;

type FindAddress = fn(Task, usize) -> Option<String>;

static ADDRESS: Lazy<FindAddress> = lazy!(example_of_exercise: FindAddress = example::address);

#[derive(Clone, Copy, Properties, PartialEq)]
pub struct Props {
    pub task: Task,
    pub part: usize,
}

async fn open(Props { task, part }: Props) -> Result<(), LoadError> {
    examples::load().await?;
    platform::go(&ADDRESS.load().await?(task, part).ok_or(LoadError)?);
    Ok(())
}

#[component]
pub fn OpenAsExample(props: &Props) -> Html {
    let error = use_state(|| None);
    let props = *props;
    let set_error = error.setter();
    let onclick = move |_| {
        let set_error = set_error.clone();
        spawn_local(async move { set_error.set(open(props).await.err()) });
    };
    html! {
        <>
            <button type="button" class="btn ghost" {onclick} title={t!("Change this question and present it. The example includes the answer.")}>
                { t!("Open as an example") }
            </button>
            if let Some(why) = &*error { <span role="alert">{ error_text_view(&why.to_string()) }</span> }
        </>
    }
}
