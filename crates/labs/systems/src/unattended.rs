//! Keeps a client busy in a run that gives it no commands, without disturbing a script that does.

use netsplit_sim::{Context, MS, Micros, Protocol};

/// How often a client that has been left alone begins a request, unless it is still busy, in µs.
const INTERVAL: Micros = 1_000 * MS;

/// Leaves `pause` µs for the next command, before the timer lets the client act by itself. At 0, it never does.
pub fn wait_for_command<P: Protocol>(pause: Micros, timer: P::Timer, cx: &mut Context<P>) {
    if pause > 0 {
        cx.set_timer(timer, pause);
    }
}

pub fn carry_on<P: Protocol>(timer: P::Timer, cx: &mut Context<P>) {
    cx.set_timer(timer, INTERVAL);
}
