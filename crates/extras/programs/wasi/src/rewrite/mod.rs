//! Validates a module, and rewrites it so that it can be suspended and enforces its own limits.

mod function;
mod go;
mod jumps;
mod meter;
mod outline;
mod preemption;

use crate::{Fault, engine, globals, limits};
use go::Runtime;
use meter::Exhaustion;
use outline::Outline;
use wasm_encoder::{
    CodeSection, ConstExpr, ExportKind, ExportSection, FunctionSection, GlobalSection, GlobalType,
    MemorySection, MemoryType, Module, RawSection, ValType,
};
use wasmparser::{Parser, Payload, ValidPayload, Validator, WasmFeatures};

/// What Go's compiler uses. None of it can change a table or a segment, so memory and globals are the whole state.
const FEATURES: WasmFeatures = WasmFeatures::LIME1.difference(WasmFeatures::MULTI_VALUE);
const PAGES_MAX: u64 = limits::MEMORY_BYTES as u64 >> 16;

/// Prepares an untrusted module for an [`engine`] to compile.
///
/// # Errors
/// Fails unless `bytes` are a valid module that Go built for wasip1, within the [`limits`].
pub fn rewrite(bytes: &[u8]) -> Result<Vec<u8>, Fault> {
    let mut rewriter = Rewriter::new(bytes, false)?;
    rewriter.advance(usize::MAX)?;
    Ok(rewriter.finish())
}

/// Does the work of [`rewrite()`] in slices.
pub struct Rewriter<'a> {
    bytes: &'a [u8],
    payloads: Box<dyn Iterator<Item = wasmparser::Result<Payload<'a>>> + 'a>,
    outline: Outline<'a>,
    runtime: Runtime,
    exhaustion: Exhaustion,
    /// Validating the original proves that its code can't refer to the function, globals, locals and labels that we add.
    validator: Validator,
    module: Module,
    code: CodeSection,
}

impl<'a> Rewriter<'a> {
    /// If the module `can_refuel`, it calls `poll_oneoff` when its fuel is negative, and goes on if that adds enough.
    pub fn new(bytes: &'a [u8], can_refuel: bool) -> Result<Self, Fault> {
        if !bytes.starts_with(b"\0asm") {
            return Err(Fault::NotWebAssembly);
        }
        if bytes.len() > limits::MODULE_BYTES {
            return Err(Fault::TooLarge);
        }
        if Parser::is_component(bytes) {
            return Err(Fault::OtherShape);
        }
        let outline = Outline::read(bytes)?;
        let functions = (outline.imports.len() + outline.bodies.len()) as u32;
        Ok(Rewriter {
            bytes,
            payloads: Box::new(Parser::new(0).parse_all(bytes)),
            runtime: Runtime::recognise(&outline)?,
            exhaustion: if can_refuel { Exhaustion::Refuel(functions) } else { Exhaustion::Trap },
            outline,
            validator: Validator::new_with_features(FEATURES),
            module: Module::new(),
            code: CodeSection::new(),
        })
    }

    /// Writes about this many more bytes of code, and returns whether any work is left.
    pub fn advance(&mut self, bytes: usize) -> Result<bool, Fault> {
        let start = self.code.byte_len();
        while self.code.byte_len() - start < bytes {
            let Some(payload) = self.payloads.next() else { return Ok(false) };
            self.add(&payload?)?;
        }
        Ok(true)
    }

    pub fn finish(self) -> Vec<u8> {
        self.module.finish()
    }

    fn add(&mut self, payload: &Payload) -> wasmparser::Result<()> {
        let Rewriter { outline, runtime, module, code, .. } = self;
        if let ValidPayload::Func(function, body) = self.validator.payload(payload)? {
            let signature = &outline.types[function.ty as usize];
            code.function(&function::rewrite(function, &body, signature, runtime, self.exhaustion)?);
            if code.len() as usize == outline.bodies.len() {
                module.section(code.function(&meter::refuel_function(runtime.poll_import)));
            }
        }
        let Some((id, range)) = payload.as_section() else { return Ok(()) };
        match payload {
            Payload::CustomSection(_) | Payload::CodeSectionStart { .. } => module,
            Payload::FunctionSection(_) => module.section(&function_section(outline, runtime.entry)),
            Payload::MemorySection(_) => module.section(&memory_section(outline.memory_pages[0])),
            Payload::GlobalSection(_) => module.section(&global_section()),
            Payload::ExportSection(_) => module.section(&export_section(runtime.entry)),
            _ => module
                .section(&RawSection { id, data: &self.bytes[range.start as usize..range.end as usize] }),
        };
        Ok(())
    }
}

/// Appends the function that refuels, which has the same type as `entry`.
fn function_section(outline: &Outline, entry: u32) -> FunctionSection {
    let mut section = FunctionSection::new();
    let types = &outline.body_types;
    for &ty in types.iter().chain(types.get(entry as usize - outline.imports.len())) {
        section.function(ty);
    }
    section
}

fn memory_section(minimum: u64) -> MemorySection {
    let mut section = MemorySection::new();
    let maximum = Some(PAGES_MAX);
    section.memory(MemoryType { minimum, maximum, memory64: false, shared: false, page_size_log2: None });
    section
}

fn global_section() -> GlobalSection {
    let mut section = GlobalSection::new();
    for val_type in globals::TYPES {
        let zero = if val_type == ValType::I32 { ConstExpr::i32_const(0) } else { ConstExpr::i64_const(0) };
        section.global(GlobalType { val_type, mutable: true, shared: false }, &zero);
    }
    section
}

fn export_section(entry: u32) -> ExportSection {
    let mut section = ExportSection::new();
    section.export(engine::ENTRY, ExportKind::Func, entry).export(engine::MEMORY, ExportKind::Memory, 0);
    for (index, name) in (0..).zip(engine::global_names()) {
        section.export(&name, ExportKind::Global, index);
    }
    section
}
