//! The program under test.

use super::Args;
use crate::extras::programs::module;
use crate::say;
use netsplit_logs::printable;
use netsplit_programs::Test;
use netsplit_programs::lab::ModuleHash;
use netsplit_programs::runtime::{Crash, Forward, History, Output, ProcessInput, Program, RealTime, Runtime};
use netsplit_sim::NodeId;
use std::io::Read;
use std::path::Path;
use std::rc::Rc;

pub enum Subject {
    Module(Program, ModuleHash),
    #[cfg(unix)]
    Native(super::native::CommandLine),
}

impl Subject {
    pub fn load(args: &Args) -> Result<Self, String> {
        if !is_module(&args.bin) {
            return Self::native(args);
        }
        let bytes = crate::input::bytes(&args.bin)?;
        Ok(Subject::Module(module::compile(&args.bin, &bytes, &args.arguments)?, ModuleHash::of(&bytes)))
    }

    #[cfg(unix)]
    fn native(args: &Args) -> Result<Self, String> {
        let command = super::native::CommandLine::new(&args.bin, &args.arguments)?;
        say::complain(format_args!(
            "{} runs as native processes in real time, so this test is neither repeatable nor sandboxed.",
            args.bin.display()
        ));
        Ok(Subject::Native(command))
    }

    #[cfg(not(unix))]
    fn native(_: &Args) -> Result<Self, String> {
        Err("native programs need Linux or macOS. Use WSL, or compile a Go program to WebAssembly".to_owned())
    }

    /// Returns the hash by which a link can name the program. A link has no room for arguments.
    pub fn hash(&self) -> Option<ModuleHash> {
        match self {
            Subject::Module(program, hash) if program.arguments.is_empty() => Some(*hash),
            _ => None,
        }
    }

    /// Dropping the test ends its processes.
    pub fn test(&self, shows_logs: bool) -> Result<Test, String> {
        let runtime: Rc<dyn Runtime> = match self {
            Subject::Module(program, _) => Rc::new(Forward::new(program.clone())),
            #[cfg(unix)]
            Subject::Native(command) => Rc::new(super::native::Native::new(command.clone())?),
        };
        Ok(Test::new(if shows_logs { Rc::new(ShowLogs(runtime)) } else { runtime }))
    }
}

/// A file that is named like a module never runs outside the sandbox, whatever it contains.
fn is_module(path: &Path) -> bool {
    let mut magic = [0; 4];
    path.extension().is_some_and(|extension| extension.eq_ignore_ascii_case("wasm"))
        || (std::fs::File::open(path).and_then(|mut file| file.read_exact(&mut magic)).is_ok()
            && magic == *b"\0asm")
}

struct ShowLogs(Rc<dyn Runtime>);

impl Runtime for ShowLogs {
    fn apply(&self, node: NodeId, history: &mut History, input: &ProcessInput) -> Result<Output, Crash> {
        let output = self.0.apply(node, history, input)?;
        for line in &output.log {
            say::complain(format_args!("n{}: {}", node.0, printable(line, 2_000)));
        }
        Ok(output)
    }

    fn real_time(&self) -> Option<&dyn RealTime> {
        self.0.real_time()
    }
}
