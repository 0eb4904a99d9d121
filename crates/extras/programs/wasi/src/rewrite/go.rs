//! What we rely on in the modules that Go builds.
//!
//! Go keeps its goroutines' stacks in memory. To switch goroutines, every function returns 1 until the dispatch
//! loop (`wasm_pc_f_loop`) is reached, which then calls into the middle of the next function. When all goroutines
//! wait, the scheduler calls `poll_oneoff` through a wrapper. We unwind from there in the same way, and set `PAUSE`
//! so that the loop returns too. To resume, we call the wrapper again, and then the loop.

use super::outline::Outline;
use super::preemption::Preemption;
use crate::Fault;
use crate::errno::Errno;
use crate::globals::{self, PAUSE, PREEMPTED, STACK_POINTER, SUSPENDED};
use std::collections::BTreeSet;
use wasm_encoder::{BlockType, InstructionSink, ValType};
use wasmparser::ValType::I32;
use wasmparser::{FuncType, FunctionBody, Global, Operator};

/// These spin while they wait for a signal, which would hang any program that calls `signal.Notify`. No signal can
/// arrive, so they return immediately instead.
const SKIPPED: &[&str] = &["os_signal.loop", "os_signal.signalWaitUntilIdle"];
/// The wrapper of an import only moves its arguments and result, so longer functions needn't be searched.
const WRAPPER_BYTES_MAX: usize = 128;

/// The indices of the functions that get special treatment.
pub struct Runtime {
    pub entry: u32,
    dispatch_loop: u32,
    pub poll_import: u32,
    poll_wrapper: u32,
    preemption: Option<Preemption>,
    skipped: BTreeSet<u32>,
}

impl Runtime {
    pub fn recognise(outline: &Outline) -> Result<Self, Fault> {
        let has_registers = outline.globals.len() == globals::GO_COUNT
            && outline.globals.iter().zip(globals::TYPES).all(|(global, ty)| is_register(global, ty));
        Self::find(outline)
            .filter(|_| has_registers && outline.memory_pages.len() == 1)
            .ok_or(Fault::OtherShape)
    }

    fn find(outline: &Outline) -> Option<Self> {
        let procedure = FuncType::new([], []);
        let go_function = FuncType::new([I32], [I32]);
        let body =
            |index, wanted| outline.function(index).filter(|(ty, _)| *ty == wanted).map(|(_, body)| body);

        let entry = outline.entry?;
        let dispatch_loop = callees(body(entry, &procedure)?).last()?;
        operators(body(dispatch_loop, &procedure)?)
            .find(|it| *it == Operator::GlobalGet { global_index: PAUSE })?;

        let poll_import = outline.imports.iter().position(|&name| name == "poll_oneoff")? as u32;
        let poll_wrapper = (outline.imports.len() as u32..).take(outline.bodies.len()).find(|&index| {
            body(index, &go_function).is_some_and(|body| {
                body.as_bytes().len() <= WRAPPER_BYTES_MAX && callees(body).eq([poll_import])
            })
        })?;

        let named = |names: &[&str]| {
            let found = outline.function_names.iter().filter(|naming| names.contains(&naming.name));
            found.map(|naming| naming.index).filter(|&index| body(index, &go_function).is_some()).collect()
        };
        Some(Runtime {
            entry,
            dispatch_loop,
            poll_import,
            poll_wrapper,
            preemption: Preemption::find(named),
            skipped: named(SKIPPED),
        })
    }

    /// Adds code at the start of a function, where label 0 returns.
    pub fn on_entry(&self, code: &mut InstructionSink, function: u32) {
        if function == self.entry {
            self.resume(code);
        } else if self.skipped.contains(&function) {
            // The callee pops the return address.
            code.global_get(STACK_POINTER)
                .i32_const(8)
                .i32_add()
                .global_set(STACK_POINTER)
                .i32_const(0)
                .br(0);
        } else if let Some(preemption) = &self.preemption {
            preemption.on_entry(code, function);
        }
    }

    /// Continues where the previous step ended, if there was one.
    fn resume(&self, code: &mut InstructionSink) {
        if let Some(preemption) = &self.preemption {
            code.global_get(SUSPENDED).i32_const(PREEMPTED).i32_eq().if_(BlockType::Empty);
            preemption.resume(code.i32_const(0).global_set(SUSPENDED));
            code.call(self.dispatch_loop).br(1).end();
        }
        code.global_get(SUSPENDED).if_(BlockType::Empty).i32_const(0).global_set(SUSPENDED);
        code.i32_const(0).call(self.poll_wrapper).drop().call(self.dispatch_loop).br(1).end();
    }

    pub fn can_suspend(&self, caller: u32, callee: u32) -> bool {
        (caller, callee) == (self.poll_wrapper, self.poll_import)
    }
}

/// Starts to unwind if the result on the stack is [`Errno::Suspend`].
pub fn suspend_if_asked(code: &mut InstructionSink, scratch: u32, return_label: u32) {
    code.local_tee(scratch)
        .local_get(scratch)
        .i32_const(Errno::Suspend as i32)
        .i32_eq()
        .if_(BlockType::Empty);
    code.i32_const(1).global_set(PAUSE).i32_const(1).global_set(SUSPENDED);
    code.i32_const(1).br(return_label + 1).end();
}

fn is_register(global: &Global, ty: ValType) -> bool {
    let zero =
        if ty == ValType::I32 { Operator::I32Const { value: 0 } } else { Operator::I64Const { value: 0 } };
    global.ty.mutable && global.init_expr.get_operators_reader().read().is_ok_and(|first| first == zero)
}

fn operators<'a>(body: &FunctionBody<'a>) -> impl Iterator<Item = Operator<'a>> {
    body.get_operators_reader().into_iter().flatten().map_while(Result::ok)
}

fn callees(body: &FunctionBody) -> impl Iterator<Item = u32> {
    operators(body).filter_map(|operator| match operator {
        Operator::Call { function_index } => Some(function_index),
        _ => None,
    })
}
