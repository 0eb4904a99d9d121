//! Runs modules in the browser's own engine.

use crate::engine::{self, Ending, Globals, Host, IMPORT_MODULE, Import, Memory};
use crate::{Executable, Fault, Sandbox, globals};
use js_sys::{Array, Function, Object, Proxy, RangeError, Reflect, Uint8Array, WebAssembly};
use std::cell::RefCell;
use std::sync::Arc;
use wasm_bindgen::closure::Closure;
use wasm_bindgen::{JsCast, JsValue};
use wasm_bindgen_futures::JsFuture;
use wasm_encoder::ValType;

thread_local! {
    /// What the imports can reach during a step.
    static RUNNING: RefCell<Option<(Host, WebAssembly::Memory)>> = const { RefCell::new(None) };
}

/// Validates, rewrites and compiles a module.
///
/// # Errors
/// Fails if the sandbox can't run the module.
pub async fn load(bytes: &[u8]) -> Result<Arc<dyn Executable>, Fault> {
    let rewritten = Uint8Array::from(&crate::rewrite(bytes)?[..]);
    let module = JsFuture::from(WebAssembly::compile(&rewritten)).await.map_err(fault)?.unchecked_into();
    let functions = Object::new();
    for wanted in WebAssembly::Module::imports(&module) {
        let name = get(&wanted, "name").as_string().unwrap_or_default();
        let Some(import) = Import::named(&name) else { continue };
        let call = move |_: JsValue, _: JsValue, arguments: Array| {
            RUNNING
                .with_borrow_mut(|running| {
                    let (host, memory) = running.as_mut()?;
                    host.call(import, arguments.iter().map(integer), &mut Uint8Array::new(&memory.buffer()))
                })
                .ok_or(JsValue::NULL)
        };
        let call = Closure::<dyn Fn(_, _, _) -> _>::new(call).into_js_value();
        _ = Reflect::set(&functions, &name.into(), &Proxy::new(&call, &object("apply", &call)));
    }
    Ok(Arc::new(Sandbox(Compiled { module, imports: object(IMPORT_MODULE, &functions) })))
}

fn fault(error: JsValue) -> Fault {
    Fault::Engine { why: error.unchecked_into::<js_sys::Error>().message().into() }
}

fn get(object: &JsValue, name: &str) -> JsValue {
    Reflect::get(object, &name.into()).unwrap_or_default()
}

fn object(name: &str, value: &JsValue) -> Object {
    let object = Object::new();
    _ = Reflect::set(&object, &name.into(), value);
    object
}

fn integer(value: JsValue) -> i64 {
    value.as_f64().map_or_else(|| value.try_into().unwrap_or_default(), |number| number as i64)
}

#[derive(Clone)]
struct Compiled {
    module: WebAssembly::Module,
    imports: Object,
}

impl engine::Module for Compiled {
    fn instantiate(&self) -> Result<Box<dyn engine::Instance>, Fault> {
        Ok(Box::new(Instance::new(self).map_err(fault)?))
    }
}

struct Instance {
    compiled: Compiled,
    entry: Function,
    memory: WebAssembly::Memory,
    globals: Vec<WebAssembly::Global>,
}

impl Instance {
    fn new(compiled: &Compiled) -> Result<Self, JsValue> {
        let exports = WebAssembly::Instance::new(&compiled.module, &compiled.imports)?.exports();
        Ok(Instance {
            compiled: compiled.clone(),
            entry: get(&exports, engine::ENTRY).unchecked_into(),
            memory: get(&exports, engine::MEMORY).unchecked_into(),
            globals: engine::global_names().map(|name| get(&exports, &name).unchecked_into()).collect(),
        })
    }

    fn bytes(&self) -> Uint8Array {
        Uint8Array::new(&self.memory.buffer())
    }
}

impl engine::Instance for Instance {
    fn run(&mut self, host: &mut Host, values: &mut Globals) -> Ending {
        for ((global, value), ty) in self.globals.iter().zip(*values).zip(globals::TYPES) {
            global.set_value(&if ty == ValType::I32 { (value as i32).into() } else { value.into() });
        }
        RUNNING.set(Some((std::mem::take(host), self.memory.clone())));
        let result = self.entry.call0(&JsValue::NULL);
        (*host, _) = RUNNING.take().expect("the imports only borrow the host");
        for (global, value) in self.globals.iter().zip(values) {
            *value = integer(global.value());
        }
        match result {
            Ok(_) => Ending::Returned,
            Err(error) if error.is_instance_of::<RangeError>() => Ending::StackOverflow,
            Err(_) => Ending::Trapped,
        }
    }

    fn memory(&mut self) -> Box<dyn Memory + '_> {
        Box::new(self.bytes())
    }

    fn resize(&mut self, bytes: u64) -> Result<(), Fault> {
        if bytes < self.memory_bytes() {
            *self = Instance::new(&self.compiled).map_err(fault)?;
        }
        let pages = ((bytes - self.memory_bytes()) >> 16) as u32;
        // The binding of `grow` doesn't catch its exception.
        let grow: Function = get(&self.memory, "grow").unchecked_into();
        grow.call1(&self.memory, &pages.into()).map(drop).map_err(fault)
    }

    fn memory_bytes(&self) -> u64 {
        self.bytes().length().into()
    }
}

impl Memory for Uint8Array {
    fn size(&self) -> usize {
        self.length() as usize
    }

    fn read(&self, address: usize, into: &mut [u8]) {
        self.subarray(address as u32, (address + into.len()) as u32).copy_to(into);
    }

    fn write(&mut self, address: usize, bytes: &[u8]) {
        self.subarray(address as u32, (address + bytes.len()) as u32).copy_from(bytes);
    }
}
