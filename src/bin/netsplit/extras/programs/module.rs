//! Loads WebAssembly modules, for tests and for the links that name them.

use crate::{input, progress};
use netsplit_catalogue::labs;
use netsplit_programs::lab::{LabId, Module, ModuleHash};
use netsplit_programs::runtime::Program;
use std::path::Path;

pub fn compile(path: &Path, bytes: &[u8], arguments: &[String]) -> Result<Program, String> {
    let name = path.display();
    progress::begin(format!("compiling {name}"));
    let executable = netsplit_wasi::native::load(bytes).map_err(|why| format!("{name}: {why}"))?;
    Ok(Program { executable, arguments: arguments.to_vec() })
}

/// Loads the module that `--bin` names, for the lab that a link or a scenario file names.
pub fn load_module(lab: Option<&str>, bin: Option<&Path>) -> Result<(), String> {
    let why = match (lab, bin) {
        (Some(id), Some(path)) => return register_lab(id, path),
        (Some(_), None) => {
            "this run needs the WebAssembly module that it was made with. Add `--bin node.wasm`"
        }
        (None, Some(_)) => "--bin needs a link or a scenario file that was made with a WebAssembly module",
        (None, None) => "to run a WebAssembly module, use `netsplit test`",
    };
    Err(why.to_owned())
}

/// Makes the lab with this id available, if `path` is the build that the id names.
fn register_lab(id: &str, path: &Path) -> Result<(), String> {
    let id = LabId::parse(id).ok_or("this run doesn't name a valid module and workload")?;
    let name = path.display().to_string();
    let bytes = input::bytes(path)?;
    let hash = ModuleHash::of(&bytes);
    if hash != id.module {
        return Err(format!(
            "this run was made with another build ({}) than {name} ({hash}). To try a saved failure on a new \
             build, use `netsplit test --replay`",
            id.module
        ));
    }
    Module::install(name, hash, compile(path, &bytes, &[])?);
    labs::register(id.open().expect("the module has just been installed"));
    Ok(())
}
