//! Finds out what happens if a server sends before it has persisted, and saves the run.

use netsplit_raft_rs::{param, sending_too_early};

fn main() -> Result<(), Box<dyn std::error::Error>> {
    let run =
        sending_too_early().set(param::report_panics.off()).find().ok_or("the search missed the bug")?;
    println!("{run}");
    std::fs::write("failure.json", run.recording())?;
    println!("To step through it, open failure.json under \"Your code\" on Netsplit's page.");
    Ok(())
}
