//! The status answers three questions. Does it still work? Why? What would repair it?

use super::live::World;
use crate::alternating_bit::{RECEIVER, SENDER};
use netsplit_kit::forecast::eventually;
use netsplit_kit::outlook::Outlook;
use netsplit_sim::{ServiceState, Status};
use netsplit_text::t;

/// With heavy loss, a message can take many attempts.
const ATTEMPTS_PER_FORECAST: u64 = 200;

pub fn status(world: &World) -> Status {
    let now = outlook(world);
    let status = match now.state() {
        ServiceState::Working => Status::new(
            ServiceState::Working,
            t!("Messages get through."),
            t!("A repeats each one until B acknowledges it."),
        ),
        state => Status::new(state, t!("The transfer is stuck."), obstacle(world)),
    };
    // This tries repairs on copies of the world, and names the smallest one that helps.
    now.complete(status, world, [SENDER, RECEIVER], &outlook)
}

fn outlook(world: &World) -> Outlook {
    let goes_on = keeps_delivering(world);
    Outlook::new(world.ids().filter(|node| world.is_up(*node)), |_| goes_on)
}

/// Runs a copy of the world, which gives the right answer under any faults and settings.
fn keeps_delivering(world: &World) -> bool {
    // The sender needs an acknowledgement from the future before it can get this far.
    let later = world.node(SENDER).disk.number + 2;
    let attempt = world.config.timeout + world.config.pause + world.network.config.delay_max;
    eventually(&mut world.future(), ATTEMPTS_PER_FORECAST * attempt, |future| {
        future.live_context().node(RECEIVER).disk.number >= later
    })
}

/// Gives the reason in the terms of the subject.
fn obstacle(world: &World) -> &'static str {
    if !world.is_up(SENDER) {
        t!("A isn't running, so nothing is sent.")
    } else if !world.is_up(RECEIVER) {
        t!("B isn't running, so A gets no acknowledgement and repeats the same message.")
    } else {
        t!("Without an acknowledgement, A can't move on to the next message.")
    }
}
