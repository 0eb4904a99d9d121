//! Splits the page into WebAssembly modules, so that the parts declared with `lazy!`
//! (crates/catalogue/src/lazy.rs) load on demand.
//!
//! The linked module is split first. Then wasm-bindgen processes the main module, and the other modules are
//! copied next to it.

use crate::bundles::bundle;
use crate::files::{cannot, entries, lock, make_folder, read, read_text, write};
use crate::run::{command, in_parallel, on_all_cores, output_of, root, run};
use crate::{Outcome, failed};
use std::collections::{BTreeMap, BTreeSet};
use std::hash::Hasher;
use std::path::{Path, PathBuf};
use std::process::Command;

/// The minimum size, in bytes, for a shared chunk to get its own file. Smaller chunks are merged, because
/// dozens of one-kilobyte requests would cost more than they save.
const SHARED_MIN: u64 = 16 * 1024;

/// The splitter's name for the script that loads the parts.
const SCRIPT: &str = "__wasm_split.js";

/// The names of the main module and its script before the hash is added.
const MAIN: &str = "netsplit-web";
const MAIN_MODULE: &str = "netsplit-web_bg.wasm";
const MAIN_SCRIPT: &str = "netsplit-web.js";

/// The modules that were written to the page's folder.
pub struct Modules {
    /// The common prefix of the file names, including the hash.
    pub name: String,
    /// Whether there are parts, and a script that loads them.
    pub is_split: bool,
    /// The ids of all labs, in home page order.
    pub labs: Vec<String>,
}

impl Modules {
    /// Returns the address of the script that loads the parts, which is empty if there are none.
    pub fn loader(&self) -> String {
        if self.is_split { format!("./{}-modules.js", self.name) } else { String::new() }
    }
}

/// A chunk of code that several parts share.
#[derive(Clone, Debug, PartialEq)]
pub struct Shared {
    pub name: String,
    /// The parts that need the chunk.
    pub users: Vec<String>,
    pub size: u64,
}

/// Returns the path of the module `name` in the working folder.
fn file(work: &Path, name: &str) -> PathBuf {
    work.join(file_name(name))
}

fn file_name(module: &str) -> String {
    format!("{module}.wasm")
}

/// Writes the linked module to the page's folder without splitting it.
pub fn place_whole(linked: &Path, page: &Path) -> Outcome<Modules> {
    let mut hash = std::hash::DefaultHasher::new();
    hash.write(&read(linked)?);
    let name = format!("{MAIN}-{:016x}", hash.finish());
    // Binding takes many seconds, so `serve` and the tests share the result until the module changes.
    let bound = root().join("target/page/bound");
    let _lock = lock(&bound.with_extension("lock"))?;
    let stamp = bound.join(&name);
    if !stamp.exists() {
        let _ = std::fs::remove_dir_all(&bound);
        bind(linked, &bound)?;
        write(&stamp, "")?;
    }
    write(&page.join(format!("{name}_bg.wasm")), read(&bound.join(MAIN_MODULE))?)?;
    let script = read_text(&bound.join(MAIN_SCRIPT))?.replace(MAIN_MODULE, &format!("{name}_bg.wasm"));
    write(&page.join(format!("{name}.js")), script)?;
    Ok(Modules { name, is_split: false, labs: labs() })
}

/// Runs wasm-bindgen, which generates the JavaScript glue and a matching module.
fn bind(module: &Path, into: &Path) -> Outcome {
    let mut bindgen = command("wasm-bindgen");
    // Keep the linker's exports, because the parts import the function table.
    bindgen.args(["--target=web", "--no-typescript", "--keep-lld-exports", "--out-name", MAIN, "--out-dir"]);
    bindgen.arg(into).arg(module);
    run(bindgen)
}

/// Splits, binds and shrinks the linked module in `work`, then copies the results to the page's folder.
pub fn place(linked: &Path, work: &Path, page: &Path) -> Outcome<Modules> {
    let shared = split(linked, work)?;
    let bound = work.join("bound");
    bind(&file(work, MAIN), &bound)?;
    std::fs::remove_file(file(work, MAIN)).map_err(|error| cannot("remove", &file(work, MAIN), &error))?;
    let mut files = entries(work)?;
    files.retain(|file| file.extension().is_some_and(|end| end == "wasm"));
    files.sort();
    let [main, script] = [MAIN_MODULE, MAIN_SCRIPT].map(|name| bound.join(name));
    let mut shrink = command("node");
    shrink.arg("xtask/scripts/shrink.mjs").arg(&script).arg(&main).arg(work);
    run(shrink)?;
    let parts: Vec<String> =
        files.iter().filter_map(|file| stem(file).strip_prefix("split_")).map(str::to_owned).collect();
    let loader = read_text(&root().join("static/scripts/modules.js"))? + &loads(&parts, &shared);
    // All file names share one hash of the whole build, so that no cache ever mixes two builds.
    let mut hash = std::hash::DefaultHasher::new();
    hash.write(loader.as_bytes());
    for file in files.iter().chain([&main, &script]) {
        hash.write(&read(file)?);
    }
    let name = format!("{MAIN}-{:016x}", hash.finish());
    let named = files.iter().map(|file| (file, format!("{name}-{}.wasm", title(file))));
    for (module, name) in named.chain([(&main, format!("{name}_bg.wasm"))]) {
        let file = page.join(name);
        std::fs::copy(module, &file).map_err(|error| cannot("write", &file, &error))?;
    }
    // Rewrite only the `from` clauses: the main module still imports the loader by its original name, so that
    // key must stay in the import object.
    let import = [SCRIPT, &format!("{name}-modules.js")].map(|name| format!("\"./{name}\""));
    let script = ["from ", "from"].iter().fold(read_text(&script)?, |script, from| {
        script.replace(&format!("{from}{}", import[0]), &format!("{from}{}", import[1]))
    });
    write(&page.join(format!("{name}.js")), script.replace(MAIN_MODULE, &format!("{name}_bg.wasm")))?;
    write(&page.join(format!("{name}-modules.js")), loader.replace("{module}", &name))?;
    Ok(Modules { name, is_split: true, labs: labs() })
}

/// Splits the linked module into files in `work`. Returns the shared chunks that remain separate files.
fn split(linked: &Path, work: &Path) -> Outcome<Vec<Shared>> {
    let _ = std::fs::remove_dir_all(work);
    make_folder(work)?;
    let mut splitter = command("wasm-split-cli");
    splitter.arg(linked).arg(work).args(["--out-name", MAIN]);
    run(splitter)?;
    let script = read_text(&work.join(SCRIPT))?;
    if script.contains("__canary") {
        return failed(
            "the parts want checks that static/scripts/modules.js lacks: build them without `debug-assertions`",
        );
    }
    let mut shared = users(&script)?;
    for one in &mut shared {
        one.size = std::fs::metadata(file(work, &one.name)).map_or(0, |data| data.len());
    }
    // All chunks import the same memory and table, so any of them can tell the sizes.
    let mut text = binaryen("wasm-dis", work);
    text.arg(file_name(&shared[0].name));
    let adapter = passing_on(&output_of(text).unwrap_or_default());
    let Plan {
        with_main,
        with_labs,
        with_few_labs,
        with_playground,
        with_tools,
        afterwards,
        common,
        mut alone,
    } = plan(shared, &labs());
    let mut files = vec![
        (LABS.to_owned(), with_labs),
        (PLAYGROUND_SHARED.to_owned(), with_playground),
        (TOOLS.to_owned(), with_tools),
        (LATER.to_owned(), afterwards),
    ];
    files.extend(common);
    files.extend(
        bundle(with_few_labs).into_iter().zip(0..).map(|(pieces, n)| (format!("{LABS}_{n}"), pieces)),
    );
    files.retain(|(_, pieces)| !pieces.is_empty());
    alone.extend(in_parallel(
        || merge(work, &[&[(MAIN, IMPORTED)], &names(&with_main)[..]].concat()),
        || on_all_cores(&files, |(name, pieces)| join(work, name, pieces, &adapter)),
    )?);
    Ok(alone)
}

/// Merges `pieces`, of which there is at least one, into one file called `name`.
fn join(work: &Path, name: &str, pieces: &[Shared], adapter: &str) -> Outcome<Shared> {
    write(&file(work, name), adapter)?;
    // The first input determines the allowed WebAssembly features, so the adapter must not come first.
    merge(work, &[&names(pieces)[..], &[(name, IMPORTED)]].concat())?;
    std::fs::rename(file(work, &pieces[0].name), file(work, name))
        .map_err(|error| cannot("write", &file(work, name), &error))?;
    let users = pieces.iter().flat_map(|one| one.users.clone()).collect();
    Ok(Shared { name: name.to_owned(), users, size: 0 })
}

/// The module name under which the parts import from the main module.
const IMPORTED: &str = "__wasm_split";

/// The file for code that many labs share but the first lab doesn't use. Code that only a few labs share goes into
/// numbered files with the same name.
const LABS: &str = "labs";

/// The name prefix of the playground's parts. `PLAYGROUND_SHARED` is the file for code that only those parts
/// share.
const PLAYGROUND: &str = "playground";
const PLAYGROUND_SHARED: &str = "playground_shared";

/// The name of the log viewer's part. `TOOLS` is the file for code that the viewer shares with exactly one
/// other part, such as a checker. Labs don't wait for that file.
const OWN_RUNS: &str = "own_runs";
const TOOLS: &str = "tools";

/// The name of the part with the exercises.
const PRACTICE: &str = "practice";

/// The name prefix of the parts that run a user's WebAssembly module.
const PROGRAMS: &str = "programs";

/// The name prefix of the parts with which people make their own examples.
const EXAMPLE: &str = "example";

/// The parts that some first frames need, and that therefore must not wait for the parts that load later.
const EARLY: [&str; 5] = [HOME, "links", "stage_charts", "stage_cuts", "stage_lanes"];
const HOME: &str = "home";

/// The file for code that those parts share with each other or with labs, but that the home page doesn't need.
const STAGE_COMMON: &str = "stage_common";

/// The file for code that only the parts that load later share, such as the transport. No lab waits for it.
const LATER: &str = "later";

/// An adapter module that imports the main module's memory once and re-exports it. Without the adapter, a
/// merged file would import the memory once per chunk, which is not allowed.
const PASSING_ON: &str = r#"(module
  (import "main" "memory" (memory {memory}))
  (import "main" "__indirect_function_table" (table {table} funcref))
  (import "main" "__wasm_split_shared0" (global (mut i32)))
  (export "memory" (memory 0))
  (export "__indirect_function_table" (table 0))
  (export "__wasm_split_shared0" (global 0)))
"#;

/// Returns the adapter module, with the memory and table sizes that `part` expects. `part` is in the text
/// format, such as `(memory $m 27)`.
fn passing_on(part: &str) -> String {
    let size = |import: &str| {
        let size = part.lines().find_map(|line| line.split_once(import)?.1.split_whitespace().nth(1));
        size.map_or_else(|| "0".to_owned(), |size| size.trim_end_matches(')').to_owned())
    };
    PASSING_ON.replace("{memory}", &size("(memory ")).replace("{table}", &size("(table "))
}

fn names(shared: &[Shared]) -> Vec<(&str, &str)> {
    shared.iter().map(|one| (&*one.name, &*one.name)).collect()
}

/// Creates the command for one of binaryen's programs. These are WebAssembly themselves and are started about eighty
/// times, each too briefly to repay Node for compiling more than the functions that run.
fn binaryen(program: &str, work: &Path) -> Command {
    let mut node = command("node");
    // Hundreds of full paths wouldn't fit on Windows's command line, which has 32,767 characters.
    node.current_dir(work);
    node.args(["--liftoff-only", "--wasm-lazy-compilation", "--wasm-lazy-validation"]);
    node.arg(root().join("xtask/scripts/node_modules/binaryen/bin").join(program));
    node
}

/// Merges `modules` into the first one. Each entry holds a file name and the name under which other modules
/// import that file.
fn merge(work: &Path, modules: &[(&str, &str)]) -> Outcome {
    let [(into, _), rest @ ..] = modules else { return Ok(()) };
    if rest.is_empty() {
        return Ok(());
    }
    let mut merge = binaryen("wasm-merge", work);
    merge.arg("-g");
    for (name, imported) in modules {
        merge.arg(file_name(name)).arg(imported);
    }
    merge.arg("-o").arg(file_name(into));
    run(merge)?;
    rest.iter().try_for_each(|(name, _)| {
        std::fs::remove_file(file(work, name)).map_err(|error| cannot("remove", &file(work, name), &error))
    })
}

/// Parses the shared chunks and their users from the splitter's script, where a line like `/* desk, raft */`
/// precedes `const __chunk_22 =`.
fn users(script: &str) -> Outcome<Vec<Shared>> {
    let lines: Vec<&str> = script.lines().collect();
    let shared = lines.windows(2).filter_map(|pair| {
        let users = pair[0].strip_prefix("/* ")?.strip_suffix(" */")?;
        let name = pair[1].strip_prefix("const __")?.split_once(" =")?.0;
        Some(Shared { name: name.to_owned(), users: users.split(", ").map(str::to_owned).collect(), size: 0 })
    });
    let shared: Vec<Shared> = shared.collect();
    if shared.is_empty() {
        return failed(format!(
            "the splitter's {SCRIPT} does not say any more what parts share: see xtask/src/modules.rs"
        ));
    }
    Ok(shared)
}

/// The destination of each shared chunk.
#[derive(Debug, Default, PartialEq)]
struct Plan {
    /// Chunks that the first lab needs. The home page shows that lab, so they go into the main module.
    with_main: Vec<Shared>,
    /// Chunks that many of the other labs need.
    with_labs: Vec<Shared>,
    /// Chunks that at most a quarter of the labs need.
    with_few_labs: Vec<Shared>,
    /// Chunks that only the playground needs.
    with_playground: Vec<Shared>,
    /// Chunks that the log viewer needs.
    with_tools: Vec<Shared>,
    /// Chunks that are needed only once a lab is running.
    afterwards: Vec<Shared>,
    /// Chunks that few parts share, and that are merged into a file of their own, by the name of that file.
    common: BTreeMap<String, Vec<Shared>>,
    /// Chunks that keep their own files.
    alone: Vec<Shared>,
}

fn plan(shared: Vec<Shared>, labs: &[String]) -> Plan {
    let labs: Vec<String> = labs.iter().map(|id| id.replace('-', "_")).collect();
    let is_first = |user: &String| labs.first() == Some(user);
    let mut plan = Plan::default();
    // Users' modules and examples need code from all over the page, which must not change what anybody else downloads.
    let usual_users = |one: &Shared| {
        let is_usual = |user: &&String| !user.starts_with(PROGRAMS) && !user.starts_with(EXAMPLE);
        one.users.iter().filter(is_usual).cloned().collect::<Vec<_>>()
    };
    // They can also cut a chunk in two. The pieces of a large chunk are put together again.
    let large = shared.iter().filter(|one| one.size >= SHARED_MIN);
    let mut pieces: BTreeMap<_, Vec<Shared>> = large.map(|one| (usual_users(one), Vec::new())).collect();
    for one in shared {
        let users = usual_users(&one);
        let wanted = users.iter().filter(|user| labs.contains(user)).count();
        let others = users.iter().filter(|user| !user.starts_with(PLAYGROUND)).count();
        let is_for_examples = one.users.iter().any(|user| user.starts_with(EXAMPLE));
        let early: Vec<_> = EARLY.into_iter().filter(|part| users.iter().any(|user| user == part)).collect();
        let place = if early.len() > 1 || !early.is_empty() && wanted > 0 {
            if early.contains(&HOME) || users.iter().any(is_first) {
                &mut plan.with_main
            } else {
                plan.common.entry(STAGE_COMMON.to_owned()).or_default()
            }
        } else if let [part] = early[..] {
            plan.common.entry(format!("{part}_common")).or_default()
        } else if is_for_examples && users.len() <= 1 && !users.iter().any(is_first) {
            // A file called `split_brain_common` would pass for one of the splitter's parts.
            plan.common
                .entry(format!("common_{}", users.first().map_or(EXAMPLE, String::as_str)))
                .or_default()
        } else if wanted == 0
            && users != one.users
            && let Some(name) = common_file(&users)
        {
            plan.common.entry(name).or_default()
        } else if others == 0 {
            &mut plan.with_playground
        } else if wanted <= labs.len() / 2
            && let Some(pieces) = pieces.get_mut(&users)
        {
            pieces
        } else if users.iter().any(is_first) {
            &mut plan.with_main
        } else if wanted > labs.len() / 4 {
            &mut plan.with_labs
        } else if wanted > 0 {
            &mut plan.with_few_labs
        } else if users.len() == 2 && users.iter().any(|user| user == OWN_RUNS) {
            &mut plan.with_tools
        } else {
            &mut plan.afterwards
        };
        place.push(one);
    }
    for pieces in pieces.into_values() {
        match &pieces[..] {
            [] | [_] => plan.alone.extend(pieces),
            [first, ..] => drop(plan.common.insert(format!("{}_joined", first.name), pieces)),
        }
    }
    plan.common = plan.common.into_iter().enumerate().map(named_for_offline_use).collect();
    plan
}

/// Renames a file that examples need, if it is named after an extra. static/scripts/sw.js would cache it only for
/// that extra's users.
fn named_for_offline_use((index, (name, chunks)): (usize, (String, Vec<Shared>))) -> (String, Vec<Shared>) {
    let is_for_examples = chunks.iter().flat_map(|one| &one.users).any(|user| user.starts_with(EXAMPLE));
    let names_extra = [OWN_RUNS, PLAYGROUND, PRACTICE, PROGRAMS].iter().any(|extra| name.contains(extra));
    (if is_for_examples && names_extra { format!("common_{EXAMPLE}_{index}") } else { name }, chunks)
}

/// Names the file for code that the `programs…` parts share with `users`, if that is one part or only optional
/// features. The name tells static/scripts/sw.js who needs the file.
fn common_file(users: &[String]) -> Option<String> {
    let feature =
        |user: &String| [OWN_RUNS, PLAYGROUND, PRACTICE].into_iter().find(|name| user.starts_with(name));
    let owners = match (users, users.iter().map(feature).collect::<Option<BTreeSet<_>>>()) {
        ([], _) => PROGRAMS.to_owned(),
        (_, Some(features)) => Vec::from_iter(features).join("_"),
        ([part], None) => part.clone(),
        (_, None) => return None,
    };
    Some(format!("{owners}_common"))
}

/// Generates the functions that load the parts, to be appended to static/scripts/modules.js.
fn loads(parts: &[String], shared: &[Shared]) -> String {
    let load = |part: &String| {
        let needed = shared.iter().filter(|one| one.users.contains(part)).map(|one| &one.name);
        let files: Vec<String> =
            std::iter::once(part).chain(needed).map(|file| format!("\"{file}\"")).collect();
        format!("export const __wasm_split_load_{part} = part({});\n", files.join(", "))
    };
    parts.iter().map(load).collect()
}

/// Makes the boot script import the loader, if there is one. With a dynamic import, a slow phone would draw the
/// placeholder before it requests the parts.
pub fn with_loader(script: &str, modules: &Modules) -> Outcome<String> {
    const STAND_IN: &str = "const preloadPage = (_language) => {};";
    match script.split_once(STAND_IN) {
        Some((before, after)) if modules.is_split => {
            Ok(format!("{before}import {{ preloadPage }} from \"{}\";{after}", modules.loader()))
        }
        Some(_) => Ok(script.to_owned()),
        None => failed(format!("static/scripts/boot.js does not contain `{STAND_IN}`")),
    }
}

/// Finishes the embed script by inlining its imports and filling in the names of the files that it loads.
pub fn tell_embed(page: &Path, modules: &Modules, styles: &str) -> Outcome {
    let script = page.join("netsplit.js");
    let text = with_imports_inlined(&read_text(&script)?, page)?;
    let parts = page.join("element");
    std::fs::remove_dir_all(&parts).map_err(|error| cannot("remove", &parts, &error))?;
    write(&script, embed_script(&text, modules, styles))
}

/// Replaces each import with its file's text, so that a host page needn't wait for it before requesting a lab.
/// The files can import only from each other.
fn with_imports_inlined(script: &str, page: &Path) -> Outcome<String> {
    let mut text = String::new();
    for line in script.lines() {
        let Some(path) = line.strip_prefix("import ").and_then(|rest| rest.split('"').nth(1)) else {
            text.extend([line, "\n"]);
            continue;
        };
        for line in read_text(&page.join(path))?.lines().filter(|line| !line.starts_with("import ")) {
            text.extend([line.trim_start_matches("export "), "\n"]);
        }
    }
    Ok(text)
}

/// Returns the embed script with its file names filled in.
fn embed_script(script: &str, modules: &Modules, styles: &str) -> String {
    let names = [
        ("module", format!("./{}.js", modules.name)),
        ("wasm", format!("./{}_bg.wasm", modules.name)),
        ("loader", modules.loader()),
        ("styles", styles.to_owned()),
        ("pictures", modules.labs.join(" ")),
    ];
    names.iter().fold(script.to_owned(), |script, (hole, name)| script.replace(&format!("{{{hole}}}"), name))
}

/// Returns the ids of all labs in order.
fn labs() -> Vec<String> {
    netsplit_lab_folders::labs().into_iter().map(|lab| lab.id).collect()
}

/// Returns a part's name as declared in `lazy!`. Shared chunks keep the splitter's name.
fn title(file: &Path) -> &str {
    stem(file).strip_prefix("split_").unwrap_or(stem(file))
}

fn stem(file: &Path) -> &str {
    file.file_stem().and_then(|stem| stem.to_str()).unwrap_or_default()
}

#[cfg(test)]
mod tests {
    use super::*;

    fn shared(name: &str, users: &[&str], size: u64) -> Shared {
        Shared { name: name.into(), users: users.iter().map(|user| (*user).to_owned()).collect(), size }
    }

    #[test]
    fn modules_are_merged_in_their_own_folder() {
        let work = std::env::temp_dir().join(format!("netsplit merge {}", std::process::id()));
        let merged = || {
            crate::tools::script_packages()?;
            make_folder(&work)?;
            write(&file(&work, "a"), r#"(module (func (export "first")))"#)?;
            write(&file(&work, "b"), r#"(module (func (export "second")))"#)?;
            merge(&work, &[("a", "a"), ("b", "b")])?;
            read(&file(&work, "a"))
        };
        let module = merged().unwrap_or_default();
        let module = String::from_utf8_lossy(&module);
        assert!(module.starts_with("\0asm") && module.contains("first") && module.contains("second"));
        assert!(!file(&work, "b").exists());
        let _ = std::fs::remove_dir_all(work);
    }

    #[test]
    fn the_script_for_other_pages_knows_the_files_of_this_build() {
        let labs = vec!["a".into(), "b".into()];
        let modules = Modules { name: "x-1".into(), is_split: true, labs };
        let script = r#"{ module: "{module}", wasm: "{wasm}", loader: "{loader}", styles: "{styles}", pictures: "{pictures}" }"#;
        assert_eq!(
            embed_script(script, &modules, "style-2.css"),
            r#"{ module: "./x-1.js", wasm: "./x-1_bg.wasm", loader: "./x-1-modules.js", styles: "style-2.css", pictures: "a b" }"#
        );
    }

    #[test]
    fn neither_a_lab_nor_the_home_page_waits_for_the_code_of_other_parts() {
        let users: [&[&str]; 3] =
            [&["b", "example_code"], &["controls", "home"], &["b", "c", "example_editor"]];
        let chunks = users.map(|users| shared("chunk", users, 9));
        let plan = plan(chunks.to_vec(), &["a", "b", "c", "d"].map(str::to_owned));
        assert_eq!(plan.common.keys().collect::<Vec<_>>(), ["common_b", "home_common"]);
        assert_eq!(plan.with_labs, chunks[2..]);
    }

    #[test]
    fn code_that_only_figures_share_stays_out_of_the_main_module() {
        let chunks = vec![
            shared("figures", &["stage_cuts", "stage_lanes"], 9),
            shared("other lab", &["b", "stage_charts"], 9),
            shared("first lab", &["a", "stage_charts"], 9),
        ];
        let plan = plan(chunks.clone(), &["a", "b"].map(str::to_owned));
        assert_eq!(plan.common[STAGE_COMMON], chunks[..2]);
        assert_eq!(plan.with_main, chunks[2..]);
    }

    #[test]
    fn examples_cost_a_first_frame_no_further_request() {
        let chunks = vec![
            shared("large", &["a", "b"], SHARED_MIN),
            shared("piece", &["a", "b", "example_code"], 9),
            shared("first", &["a", "example_code"], 9),
        ];
        let plan = plan(chunks.clone(), &["a", "b", "c", "d"].map(str::to_owned));
        assert_eq!(plan.common["large_joined"], chunks[..2]);
        assert_eq!(plan.with_main, chunks[2..]);
    }

    #[test]
    fn code_for_users_modules_stays_out_of_the_files_that_labs_load() {
        let others: [&[&str]; 5] =
            [&["programs_test"], &["own_runs"], &["own_runs", "playground_editor"], &["board"], &["b"]];
        let chunks = others.map(|users| shared("chunk", &[users, &["programs"]].concat(), 9));
        let plan = plan(chunks.to_vec(), &["a", "b", "c", "d"].map(str::to_owned));
        let files = ["board_common", "own_runs_common", "own_runs_playground_common", "programs_common"];
        assert_eq!(plan.common.keys().collect::<Vec<_>>(), files);
        assert_eq!(plan.with_few_labs, chunks[4..]);
    }

    #[test]
    fn no_file_that_examples_need_is_named_after_an_extra() {
        let users: [&[&str]; 2] =
            [&["example_editor", "practice"], &["example_editor", "own_runs", "practice"]];
        let plan = plan(users.map(|users| shared("chunk", users, 9)).to_vec(), &["a".to_owned()]);
        assert_eq!(plan.common.keys().collect::<Vec<_>>(), ["common_example_0", "common_example_1"]);
    }

    #[test]
    fn what_is_shared_is_where_it_is_needed_first() {
        let script = "/* desk, raft */\nconst __chunk_1 = makeLoad(() => {\n}\n, []);\n/* desk, talk */\nconst __chunk_2 = x";
        let found = users(script).unwrap_or_else(|_| panic!("it says what is shared"));
        assert_eq!(found, [shared("chunk_1", &["desk", "raft"], 0), shared("chunk_2", &["desk", "talk"], 0)]);
        assert!(users("const __chunk_1 = x").is_err());
        let part = " (import \"__wasm_split\" \"memory\" (memory $m 27))\n (import \"x\" \"t\" (table $t 4257 funcref))\n";
        let between = passing_on(part);
        assert!(between.contains("(memory 27))") && between.contains("(table 4257 funcref))"), "{between}");

        let large = SHARED_MIN;
        let first = shared("chunk_1", &["a_b", "desk"], 9);
        let labs = shared("chunk_2", &["c", "d"], 9);
        let talk = shared("chunk_3", &["c", "desk"], 9);
        let most = shared("chunk_4", &["a_b", "c", "d"], large);
        let two = shared("chunk_5", &["c", "e"], large);
        let own = shared("chunk_6", &["playground", "playground_editor"], 9);
        let checker = shared("chunk_7", &["board", "own_runs"], 9);
        let header = shared("chunk_8", &["catalogue", "desk"], 9);
        let transport = shared("chunk_9", &["compare", "controls"], 9);
        let all = [&header, &transport, &checker, &first, &labs, &talk, &most, &two, &own]
            .map(Clone::clone)
            .to_vec();
        let plan = plan(all, &["a-b", "c", "d", "e"].map(str::to_owned));
        let wanted = Plan {
            with_main: vec![first, most],
            with_labs: vec![labs],
            with_few_labs: vec![talk],
            with_playground: vec![own],
            with_tools: vec![checker],
            afterwards: vec![header, transport],
            common: BTreeMap::new(),
            alone: vec![two.clone()],
        };
        assert_eq!(plan, wanted);
        assert_eq!(
            loads(&["a".into(), "c".into()], &[two]),
            "export const __wasm_split_load_a = part(\"a\");\nexport const __wasm_split_load_c = part(\"c\", \"chunk_5\");\n"
        );
    }
}
