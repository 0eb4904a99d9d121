//! Declares a module for each lab's folder, with the folder's `tests.rs` and the tests that all labs have.

use netsplit_lab_folders::{REGISTRY, labs, root};
use std::collections::BTreeMap;
use std::path::Path;
use std::{env, fs};

fn main() {
    println!("cargo::rerun-if-changed={}", root().join(REGISTRY).display());
    let mut modules = BTreeMap::<_, String>::new();
    let mut plans = String::new();
    for lab in labs() {
        let id = &lab.id;
        let name = lab.id.replace('-', "_");
        let (tests, plan) = if lab.is_shared() {
            (format!("mod {name} {{ common_tests!({id:?}); }}"), format!("{}_PLAN", name.to_uppercase()))
        } else {
            (format!("common_tests!({id:?});"), "PLAN".to_owned())
        };
        plans += &format!("({id:?}, folders::{}::tests::{plan}),\n", lab.name);
        *modules.entry((lab.name, lab.path.display().to_string())).or_default() += &tests;
    }
    // The outer module lets a lab have the same name as a module of this program.
    let mut code = format!("const PLANS: &[(&str, TestPlan)] = &[\n{plans}];\nmod folders {{\n");
    for ((name, path), tests) in modules {
        code += &format!("#[path = {path:?}] pub mod {name} {{ pub mod tests; {tests} }}\n");
    }
    let out = env::var("OUT_DIR").expect("Cargo names the output folder");
    fs::write(Path::new(&out).join("labs.rs"), code + "}\n").expect("the output folder can be written");
}
