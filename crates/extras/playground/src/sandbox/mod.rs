//! The host side of the JavaScript sandbox. The guest side is `crates/extras/playground/vendor/sandbox.c`.

mod cache;
#[cfg(not(target_family = "wasm"))]
mod native;
mod request;
#[cfg(target_family = "wasm")]
mod web;

#[cfg(not(target_family = "wasm"))]
use native as host;
#[cfg(target_family = "wasm")]
use web as host;

pub use host::prepare;
pub use request::Request;

use crate::meter;
use crate::missing_field::unassigned_names;
use crate::mistake::Mistake;
use cache::Cache;
use host::Instance;
use std::cell::RefCell;
use std::rc::Rc;

static MODULE: &[u8] = include_bytes!("quickjs.wasm");
/// The source of `runtime.js`, minified because it is part of the download.
static RUNTIME: &[u8] = {
    const SOURCE: &[u8] = include_bytes!("../runtime.js");
    #[expect(clippy::large_const_arrays, reason = "only the compiler reads it")]
    const COMPACT: ([u8; SOURCE.len()], usize) = without_comments_and_indentation(SOURCE);
    const BYTES: [u8; COMPACT.1] = *COMPACT.0.first_chunk().expect("compacting makes nothing longer");
    &BYTES
};

/// The step limit for one call. A step is one iteration of any loop in the interpreter, roughly one bytecode
/// instruction.
const CALL_STEPS_MAX: u32 = 3_000_000;
const LOAD_STEPS_MAX: u32 = 20_000_000;
/// The maximum number of live interpreters. Each uses 16 MB of memory, and an exercise needs two.
const INTERPRETERS_MAX: usize = 4;
/// The size of the header, five `u32`s that precede the text in the exchange buffer.
const HEADER_BYTES: u32 = 20;
const TEXT_BYTES_MAX: usize = 1 << 20;

/// The inputs that a handler can read in addition to its request.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub struct Environment {
    /// The node's clock, in µs.
    pub now: u64,
    /// The seed of `node.random`.
    pub seed: u32,
}

#[derive(Debug)]
pub struct Reply {
    /// The JSON that `runtime.js` returned, or the mistake that stopped the call.
    pub result: Result<String, Mistake>,
    pub steps: u32,
    pub read_now: bool,
    pub read_seed: bool,
}

/// An interpreter with a protocol loaded.
struct Interpreter {
    source: &'static str,
    instance: Instance,
    load_mistake: Option<Mistake>,
    cache: Cache,
}

thread_local! {
    /// The live interpreters, from least to most recently used.
    static INTERPRETERS: RefCell<Vec<Interpreter>> = const { RefCell::new(Vec::new()) };
}

/// Sends a request to `runtime.js` with the protocol `source` loaded. The reply depends only on the
/// arguments.
pub fn call(source: &'static str, request: Request, environment: Environment) -> Rc<Reply> {
    INTERPRETERS.with_borrow_mut(|live| {
        let Some(mut interpreter) = take_or_load(live, source) else {
            return refusal(Mistake::new("no-interpreter", &[]));
        };
        let reply = interpreter.call(&request.finish(), environment);
        live.push(interpreter);
        meter::count(reply.steps.into());
        reply
    })
}

fn take_or_load(live: &mut Vec<Interpreter>, source: &'static str) -> Option<Interpreter> {
    if let Some(index) = live.iter().position(|loaded| std::ptr::eq(loaded.source, source)) {
        return Some(live.remove(index));
    }
    let instance = if live.len() == INTERPRETERS_MAX { live.remove(0).instance } else { Instance::new()? };
    Some(Interpreter::load(instance, source))
}

/// Strips indentation and comment lines from a script. Returns the result and its length in bytes.
const fn without_comments_and_indentation<const N: usize>(mut script: &[u8]) -> ([u8; N], usize) {
    let mut kept = [0; N];
    let mut length = 0;
    let mut is_line_start = true;
    let mut is_comment = false;
    while let [byte, rest @ ..] = script {
        is_comment |= is_line_start && matches!(script, [b'/', b'/', ..]);
        is_line_start &= matches!(byte, b' ' | b'\n');
        if !is_line_start && !is_comment {
            kept[length] = *byte;
            length += 1;
        }
        if *byte == b'\n' {
            is_line_start = true;
            is_comment = false;
        }
        script = rest;
    }
    (kept, length)
}

fn refusal(mistake: Mistake) -> Rc<Reply> {
    Rc::new(Reply { result: Err(mistake), steps: 0, read_now: false, read_seed: false })
}

impl Interpreter {
    fn load(mut instance: Instance, source: &'static str) -> Self {
        let names = unassigned_names(source);
        let runtime = String::from_utf8_lossy(RUNTIME);
        let text = ["{const unassigned = [", &names, "];", &runtime, "}\0", source, "\0"].concat();
        let reply = exchange(&mut instance, &text, |instance| instance.load(LOAD_STEPS_MAX));
        Interpreter { source, instance, load_mistake: reply.result.err(), cache: Cache::default() }
    }

    fn call(&mut self, request: &str, environment: Environment) -> Rc<Reply> {
        if let Some(mistake) = &self.load_mistake {
            return refusal(mistake.clone());
        }
        if request.len() >= TEXT_BYTES_MAX {
            return refusal(Mistake::new("memory", &[]));
        }
        self.cache.get_or_insert(request, environment, || {
            let now_ms = environment.now as f64 / 1_000.0;
            let run = |instance: &mut Instance| instance.call(CALL_STEPS_MAX, now_ms, environment.seed);
            exchange(&mut self.instance, request, run)
        })
    }
}

/// Writes a request, runs it and reads the reply. `run` returns `false` if the module trapped.
fn exchange(instance: &mut Instance, request: &str, run: impl FnOnce(&mut Instance) -> bool) -> Reply {
    instance.write(HEADER_BYTES, request.as_bytes());
    let has_returned = run(instance);
    let header = instance.read(0, HEADER_BYTES);
    let [status, line, steps, readings, length] =
        std::array::from_fn(|index| header.as_chunks().0.get(index).copied().map_or(0, u32::from_le_bytes));
    let text = || {
        String::from_utf8(instance.read(HEADER_BYTES, length.min(TEXT_BYTES_MAX as u32)))
            .unwrap_or_else(|invalid| String::from_utf8_lossy(invalid.as_bytes()).into_owned())
    };
    let stopped = |code: &str| Err(Mistake::new(code, &[]).or_at_line(line));
    let result = match (status, has_returned) {
        (0, true) => Ok(text()),
        (1, true) => Err(Mistake::thrown(&text(), line)),
        (2, _) => stopped("steps"),
        (3, _) => stopped("memory"),
        (4, _) => stopped("unsupported"),
        // Either the status reports a stack overflow, or the host's own stack has overflowed.
        _ => stopped("too-deep"),
    };
    Reply { result, steps, read_now: readings & 1 != 0, read_seed: readings & 2 != 0 }
}
