//! Preempts goroutines that busy-wait, for example in a loop around a `select` with a default case.
//!
//! Elsewhere, Go's monitor thread does that, and also polls for input while the scheduler is never idle. WebAssembly
//! has no such thread. So once [`POLLS`] is negative, the goroutines take a few short turns, and then the step ends.

use super::meter::add;
use crate::globals::{GOROUTINE, PAUSE, POLLS, PREEMPTED, STACK_POINTER, SUSPENDED};
use std::collections::BTreeSet;
use wasm_encoder::{BlockType, InstructionSink, MemArg, MemArgTarget};

/// A loop that keeps calling one of these is waiting for another goroutine, or for time to pass.
const POLLING: &[&str] = &["runtime.selectgo", "runtime.selectnbrecv", "runtime.selectnbsend", "time.Since"];
const POLLS_PER_TURN: i32 = 16;
const TURNS_PER_STEP: i32 = 12;

/// Go's `g.stackguard0`, `g.m` and `m.g0`.
const STACK_GUARD: MemArg = word(16);
const THREAD: MemArg = word(48);
const SCHEDULER: MemArg = word(0);
/// With this stack guard, a goroutine yields at its next safe point.
const STACK_PREEMPT: i64 = -1314;
/// Room for the argument and the results of `netpoll`.
const FRAME_BYTES: i32 = 64;

/// The indices of the functions involved.
pub struct Preemption {
    polling: BTreeSet<u32>,
    reschedule: u32,
    poll_input: u32,
    make_runnable: u32,
}

impl Preemption {
    /// Returns `None` if the module was stripped of its function names.
    pub fn find(named: impl Fn(&[&str]) -> BTreeSet<u32>) -> Option<Self> {
        Some(Preemption {
            polling: named(POLLING),
            reschedule: named(&["runtime.goschedImpl"]).pop_first()?,
            poll_input: named(&["runtime.netpoll"]).pop_first()?,
            make_runnable: named(&["runtime.injectglist"]).pop_first()?,
        })
    }

    /// Adds code at the start of a function, where label 0 returns.
    pub fn on_entry(&self, code: &mut InstructionSink, function: u32) {
        if function == self.reschedule {
            add(code, POLLS, -1);
            code.global_get(POLLS).i32_const(-TURNS_PER_STEP * POLLS_PER_TURN).i32_lt_s();
            code.if_(BlockType::Empty).i32_const(1).global_set(PAUSE);
            code.i32_const(PREEMPTED).global_set(SUSPENDED).i32_const(1).br(1).end();
        } else if self.polling.contains(&function) {
            add(code, POLLS, -1);
            // Only a negative count has a negative remainder.
            code.global_get(POLLS).i32_const(POLLS_PER_TURN).i32_rem_s();
            code.i32_const(1 - POLLS_PER_TURN).i32_eq().if_(BlockType::Empty);
            ask_to_yield(code);
            code.end();
        }
    }

    /// Wakes the goroutine that waits for input, if there is any, and repeats the call at which the step ended.
    pub fn resume(&self, code: &mut InstructionSink) {
        add(code, STACK_POINTER, -FRAME_BYTES);
        code.global_get(STACK_POINTER).i64_const(0).i64_store(word(0));
        call(code, self.poll_input);
        // The next argument points to the first result, which is a list of goroutines.
        code.global_get(STACK_POINTER).global_get(STACK_POINTER).i32_const(8).i32_add();
        code.i64_extend_i32_u().i64_store(word(0));
        call(code, self.make_runnable);
        add(code, STACK_POINTER, FRAME_BYTES);
        code.i32_const(0).call(self.reschedule).drop();
    }
}

/// Spares the scheduler, which sends on the channels of timers, but can't yield.
fn ask_to_yield(code: &mut InstructionSink) {
    code.global_get(GOROUTINE).i32_wrap_i64().i32_load(THREAD).i64_load(SCHEDULER);
    code.global_get(GOROUTINE).i64_ne().if_(BlockType::Empty);
    code.global_get(GOROUTINE).i32_wrap_i64().i64_const(STACK_PREEMPT).i64_store(STACK_GUARD).end();
}

/// Calls a function that never switches goroutines, so it pops its return address without reading it.
fn call(code: &mut InstructionSink, function: u32) {
    add(code, STACK_POINTER, -8);
    code.i32_const(0).call(function).drop();
}

const fn word(offset: u64) -> MemArg {
    MemArg { offset, align: 0, target: MemArgTarget::Memory(0), ordering: None }
}
