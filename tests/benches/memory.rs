//! Measures the memory used by labs that are left running: `cargo bench --bench memory`, optionally with lab
//! ids after `--`. Each lab runs for 90 simulated minutes with its default settings, and for 15 minutes at
//! its maximum request rate.

use netsplit_catalogue::labs;
use netsplit_engine::lab::{Lab, Settings};
use netsplit_engine::player::{Player, Setup};
use netsplit_sim::Micros;
use stats_alloc::{INSTRUMENTED_SYSTEM, Region, StatsAlloc};
use std::alloc::System;

#[global_allocator]
static HEAP: &StatsAlloc<System> = &INSTRUMENTED_SYSTEM;

const SECOND: Micros = 1_000_000;
/// The times at which memory is measured with the default settings, in simulated minutes.
const OWN: [u64; 4] = [3, 10, 30, 90];
const BUSY: [u64; 4] = [1, 3, 10, 15];

/// Returns settings with the client request rate at its maximum.
fn busy(lab: &Lab) -> Settings {
    let rate = lab.params().filter(|param| param.key == "rate");
    rate.map(|param| (param.key.to_owned(), param.max)).collect()
}

/// Returns the megabytes in use at each of `minutes`, and the total number of events.
fn weigh(lab: &'static Lab, settings: Settings, minutes: &[u64]) -> (Vec<String>, u64) {
    let region = Region::new(HEAP);
    let mut player = Player::new(Setup::new(lab, settings, 1)).expect("a parameter's own values can be");
    player.timeline.start_work();
    let weighed = minutes.iter().map(|minute| {
        while player.current_instant().at < minute * 60 * SECOND {
            player.seek_time(player.current_instant().at + SECOND);
            player.extend_status_log();
        }
        let change = region.change();
        format!("{:.1}", (change.bytes_allocated as f64 - change.bytes_deallocated as f64) / 1e6)
    });
    (weighed.collect(), player.current_instant().events)
}

fn main() {
    let wanted: Vec<String> = std::env::args().skip(1).filter(|arg| !arg.starts_with('-')).collect();
    println!("lab: MB after {OWN:?} minutes (events); busy, after {BUSY:?} minutes (events)");
    for lab in
        labs::all().iter().filter(|lab| wanted.is_empty() || wanted.iter().any(|id| id == lab.about.id))
    {
        let (own, events) = weigh(lab, Settings::new(), &OWN);
        print!("{}: {} ({events})", lab.about.id, own.join(" "));
        let settings = busy(lab);
        if !settings.is_empty() {
            let (busy, events) = weigh(lab, settings, &BUSY);
            print!("; {} ({events})", busy.join(" "));
        }
        println!();
    }
}
