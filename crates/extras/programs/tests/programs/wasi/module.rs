//! Builds tiny modules with the same shape as Go's.

use netsplit_wasi::native::load;
use netsplit_wasi::{Environment, Fault, Output};
use wasm_encoder::ValType::{self, I32, I64};
use wasm_encoder::{
    CodeSection, ConstExpr, EntityType, ExportKind, ExportSection, Function, FunctionSection, GlobalSection,
    GlobalType, ImportSection, InstructionSink, MemArg, MemArgTarget, MemorySection, MemoryType, Module,
    RefType, TableSection, TableType, TypeSection,
};

const POLL: u32 = 0;
pub const IMPORT: u32 = 1;
const POLL_WRAPPER: u32 = 2;
const DISPATCH_LOOP: u32 = 3;
pub const MAIN: u32 = 4;
const START: u32 = 5;

const WASI: &str = "wasi_snapshot_preview1";
pub const ANYWHERE: MemArg = MemArg { offset: 0, align: 0, target: MemArgTarget::Memory(0), ordering: None };

pub struct Shape {
    /// A function with four parameters.
    pub import: (&'static str, &'static str),
    pub globals: &'static [ValType],
    pub pages: u64,
    pub table_entries: u64,
}

pub const GO: Shape = Shape {
    import: (WASI, "fd_write"),
    globals: &[I32, I64, I64, I64, I64, I64, I64, I32],
    pages: 16,
    table_entries: 1,
};

impl Shape {
    /// The module runs `main`, which has one local, and then waits for ever.
    pub fn build(&self, main: impl FnOnce(&mut InstructionSink)) -> Vec<u8> {
        let mut types = TypeSection::new();
        types.ty().function([], []);
        types.ty().function([I32], [I32]);
        types.ty().function([I32; 4], [I32]);
        let mut imports = ImportSection::new();
        imports.import(WASI, "poll_oneoff", EntityType::Function(2));
        imports.import(self.import.0, self.import.1, EntityType::Function(2));
        let table = TableType {
            element_type: RefType::FUNCREF,
            minimum: self.table_entries,
            maximum: None,
            table64: false,
            shared: false,
        };
        let memory = MemoryType {
            minimum: self.pages,
            maximum: None,
            memory64: false,
            shared: false,
            page_size_log2: None,
        };
        let mut globals = GlobalSection::new();
        for &val_type in self.globals {
            let zero = if val_type == I32 { ConstExpr::i32_const(0) } else { ConstExpr::i64_const(0) };
            globals.global(GlobalType { val_type, mutable: true, shared: false }, &zero);
        }
        let mut bodies = CodeSection::new();
        bodies
            .function(&body(|code| _ = code.i32_const(0).i32_const(0).i32_const(0).i32_const(0).call(POLL)));
        bodies.function(&body(|code| _ = code.global_get(7).drop()));
        bodies.function(&body(main));
        bodies.function(&body(|code| {
            _ = code.call(MAIN).i32_const(0).call(POLL_WRAPPER).drop().call(DISPATCH_LOOP);
        }));

        let mut module = Module::new();
        module.section(&types).section(&imports);
        module.section(FunctionSection::new().function(1).function(0).function(0).function(0));
        module.section(TableSection::new().table(table)).section(MemorySection::new().memory(memory));
        module.section(&globals).section(ExportSection::new().export("_start", ExportKind::Func, START));
        module.section(&bodies);
        module.finish()
    }
}

fn body(write: impl FnOnce(&mut InstructionSink)) -> Function {
    let mut function = Function::new([(1, I32)]);
    write(&mut function.instructions());
    function.instructions().end();
    function
}

pub fn first_step(main: impl FnOnce(&mut InstructionSink)) -> Result<Output, Fault> {
    load(&GO.build(main))?.spawn(Environment::default())?.step(0, None)
}
