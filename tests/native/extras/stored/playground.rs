//! Links that contain a protocol in JavaScript.

use crate::stored::run;
use crate::stored::samples::assert_meanings_hold;
use netsplit_catalogue::lazy::lazy;
use netsplit_catalogue::{labs, resolve};
use netsplit_engine::extras::Playground;

#[test]
fn playground_links_keep_their_code_and_their_run() {
    labs::register_playground(lazy!(playground: Playground = netsplit_playground::PLAYGROUND));
    assert_meanings_hold("playground", |link| {
        let scenario = run::open(link)?.remove(0);
        let code = resolve::check(&scenario)?.backend().source().ok_or("it has no code")?;
        let mut lines = run::describe(&scenario)?;
        lines.extend(code.lines().map(|line| format!("code: {line}").trim_end().to_owned()));
        Ok(lines)
    });
}
