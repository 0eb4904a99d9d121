//! Runs the interpreter's WebAssembly module with `wasmi`.

use std::future::{Ready, ready};
use std::sync::LazyLock;
use wasmi::{Config, Engine, Linker, Memory, Module, Store, TypedFunc};

static MODULE: LazyLock<Module> = LazyLock::new(|| {
    let mut config = Config::default();
    // Use generous limits, so that the interpreter hits its own recursion limit first, as it does in a
    // browser.
    config.set_max_recursion_depth(20_000).set_max_stack_height(64 << 20);
    Module::new(&Engine::new(&config), super::MODULE)
        .expect("crates/playground/vendor/build.mjs writes a valid module")
});

/// Initialises the interpreter and returns whether that succeeded. Outside the browser, this completes
/// immediately.
pub fn prepare() -> Ready<bool> {
    ready(true)
}

/// An instance of the WebAssembly module. Offsets are relative to the start of its exchange buffer.
pub struct Instance {
    store: Store<()>,
    memory: Memory,
    exchange: u32,
    reset_stack: TypedFunc<(), ()>,
    load: TypedFunc<u32, ()>,
    call: TypedFunc<(u32, f64, u32), ()>,
}

impl Instance {
    pub fn new() -> Option<Self> {
        let mut store = Store::new(MODULE.engine(), ());
        let instance = Linker::new(MODULE.engine()).instantiate_and_start(&mut store, &MODULE).ok()?;
        let address = instance.get_typed_func::<(), u32>(&store, "exchange_address").ok()?;
        Some(Instance {
            memory: instance.get_memory(&store, "memory")?,
            exchange: address.call(&mut store, ()).ok()?,
            reset_stack: instance.get_typed_func(&store, "reset_stack").ok()?,
            load: instance.get_typed_func(&store, "load").ok()?,
            call: instance.get_typed_func(&store, "call").ok()?,
            store,
        })
    }

    pub fn write(&mut self, offset: u32, bytes: &[u8]) {
        let start = (self.exchange + offset) as usize;
        self.memory.data_mut(&mut self.store)[start..][..bytes.len()].copy_from_slice(bytes);
    }

    pub fn read(&self, offset: u32, length: u32) -> Vec<u8> {
        self.memory.data(&self.store)[(self.exchange + offset) as usize..][..length as usize].to_vec()
    }

    /// Loads the source in the exchange buffer. Returns `false` if the module traps.
    pub fn load(&mut self, steps: u32) -> bool {
        self.reset_stack.call(&mut self.store, ()).is_ok() && self.load.call(&mut self.store, steps).is_ok()
    }

    /// Runs the request in the exchange buffer. Returns `false` if the module traps.
    pub fn call(&mut self, steps: u32, now_ms: f64, seed: u32) -> bool {
        self.reset_stack.call(&mut self.store, ()).is_ok()
            && self.call.call(&mut self.store, (steps, now_ms, seed)).is_ok()
    }
}
