//! The page's modules: what `lazy!` (crates/core/src/lazy.rs) declares becomes files that are loaded when they are needed.
//!
//! What cargo has linked is parted first; then wasm-bindgen binds the main part, and the others are put beside it.

use crate::files::{cannot, entries, make_folder, read, read_text, write};
use crate::run::{command, output_of, root, run};
use crate::{Outcome, failed};
use std::hash::Hasher;
use std::path::{Path, PathBuf};

/// The part of the first page's texts. With it comes the first lab, which its stage shows.
const CATALOGUE: &str = "catalogue";

/// What several parts share is a file too; below this size, bytes, it goes to others: dozens of requests for a kilobyte each
/// would cost more than they spare.
const SHARED_MIN: u64 = 16 * 1024;

/// The splitter's name for the script that loads the parts.
const SCRIPT: &str = "__wasm_split.js";

/// What the main module and its script are called until they have a hash.
const MAIN: &str = "netsplit-web";
const MAIN_MODULE: &str = "netsplit-web_bg.wasm";
const MAIN_SCRIPT: &str = "netsplit-web.js";

/// The page's modules in its folder.
pub struct Modules {
    /// What their names begin with, with a hash.
    pub name: String,
    /// The parts that `lazy!` declares, in order, then what labs other than the first have in common.
    pub parts: Vec<String>,
    /// The ids of all labs, in the order of the first page.
    pub labs: Vec<String>,
}

/// What some parts share.
#[derive(Clone, Debug, PartialEq)]
struct Shared {
    name: String,
    users: Vec<String>,
    size: u64,
}

/// The module of that name in the folder that they are made in.
fn file(work: &Path, name: &str) -> PathBuf {
    work.join(name).with_extension("wasm")
}

/// Puts what cargo has linked into the page's folder as a single module.
pub fn place_whole(linked: &Path, work: &Path, page: &Path) -> Outcome<Modules> {
    bind(linked, work)?;
    let [module, script] = [MAIN_MODULE, MAIN_SCRIPT].map(|name| work.join(name));
    let mut hash = std::hash::DefaultHasher::new();
    hash.write(&read(&module)?);
    let name = format!("{MAIN}-{:016x}", hash.finish());
    write(&page.join(format!("{name}_bg.wasm")), read(&module)?)?;
    let script = read_text(&script)?.replace(MAIN_MODULE, &format!("{name}_bg.wasm"));
    write(&page.join(format!("{name}.js")), script)?;
    Ok(Modules { name, parts: Vec::new(), labs: labs()? })
}

/// Makes the script that connects a module to the browser, and a module to go with it.
fn bind(module: &Path, into: &Path) -> Outcome {
    let mut bindgen = command("wasm-bindgen");
    // The parts import the table of functions, an export of the linker's.
    bindgen.args(["--target=web", "--no-typescript", "--keep-lld-exports", "--out-name", MAIN, "--out-dir"]);
    bindgen.arg(into).arg(module);
    run(bindgen)
}

/// Makes the modules of what cargo has linked, in a folder of its own, and puts them into the page's, as small as they get.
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
    shrink.arg("xtask/scripts/shrink.mjs").arg(&script).arg(&main).args(&files);
    run(shrink)?;
    let mut parts: Vec<String> =
        files.iter().filter_map(|file| stem(file).strip_prefix("split_")).map(str::to_owned).collect();
    let loads = loads(&parts, &shared);
    let common = shared.iter().filter(|one| [LABS, SHARED].contains(&one.name.as_str()));
    parts.extend(common.map(|one| one.name.clone()));
    // One hash of everything names every file, so that no cache ever mixes two builds.
    let mut hash = std::hash::DefaultHasher::new();
    hash.write(loads.as_bytes());
    for file in files.iter().chain([&main, &script]) {
        hash.write(&read(file)?);
    }
    let name = format!("{MAIN}-{:016x}", hash.finish());
    let named = files.iter().map(|file| (file, format!("{name}-{}.wasm", title(file))));
    for (module, name) in named.chain([(&main, format!("{name}_bg.wasm"))]) {
        let file = page.join(name);
        std::fs::copy(module, &file).map_err(|error| cannot("write", &file, &error))?;
    }
    // In the main module the script is called what it was: that name must stay in the list of its imports.
    let import = [SCRIPT, &format!("{name}-modules.js")].map(|name| format!("\"./{name}\""));
    let script = ["from ", "from"].iter().fold(read_text(&script)?, |script, from| {
        script.replace(&format!("{from}{}", import[0]), &format!("{from}{}", import[1]))
    });
    write(&page.join(format!("{name}.js")), script.replace(MAIN_MODULE, &format!("{name}_bg.wasm")))?;
    let script = read_text(&root().join("static/modules.js"))?.replace("{module}", &name);
    write(&page.join(format!("{name}-modules.js")), script + &loads)?;
    Ok(Modules { name, parts, labs: labs()? })
}

/// Parts a linked module into the folder. Returns what stays shared.
fn split(linked: &Path, work: &Path) -> Outcome<Vec<Shared>> {
    let _ = std::fs::remove_dir_all(work);
    make_folder(work)?;
    let mut splitter = command("wasm-split-cli");
    splitter.arg(linked).arg(work).args(["--out-name", MAIN]);
    run(splitter)?;
    let script = read_text(&work.join(SCRIPT))?;
    if script.contains("__canary") {
        return failed(
            "the parts want checks that static/modules.js lacks: build them without `debug-assertions`",
        );
    }
    let mut shared = users(&script)?;
    for one in &mut shared {
        one.size = std::fs::metadata(file(work, &one.name)).map_or(0, |data| data.len());
    }
    let Plan { with_main, with_labs, with_playground, with_tools, afterwards, mut alone } =
        plan(shared, &labs()?);
    merge(work, &[&[(MAIN, IMPORTED)], &names(&with_main)[..]].concat())?;
    for (name, pieces) in
        [(LABS, with_labs), (PLAYGROUND_SHARED, with_playground), (TOOLS, with_tools), (SHARED, afterwards)]
    {
        alone.extend(join(work, name, pieces)?);
    }
    Ok(alone)
}

/// Makes one file of several.
fn join(work: &Path, name: &str, pieces: Vec<Shared>) -> Outcome<Option<Shared>> {
    let Some(first) = pieces.first() else { return Ok(None) };
    let mut text = command("wasm-dis");
    text.arg(file(work, &first.name));
    write(&file(work, name), passing_on(&output_of(text).unwrap_or_default()))?;
    // The first decides which features of WebAssembly are allowed, so that is not the one written here.
    merge(work, &[&names(&pieces)[..], &[(name, IMPORTED)]].concat())?;
    std::fs::rename(file(work, &first.name), file(work, name))
        .map_err(|error| cannot("write", &file(work, name), &error))?;
    let users = pieces.into_iter().flat_map(|one| one.users).collect();
    Ok(Some(Shared { name: name.to_owned(), users, size: 0 }))
}

/// The name by which the parts import from the main module.
const IMPORTED: &str = "__wasm_split";

/// The file of what several labs share, but not the first.
const LABS: &str = "labs";

/// How the names of the playground's parts begin, and the file of what only they share.
const PLAYGROUND: &str = "playground";
const PLAYGROUND_SHARED: &str = "playground_shared";

/// The page for logs, and the file of what it shares with just one other part, such as a checker. Labs don't wait for that.
const OWN_RUNS: &str = "own_runs";
const TOOLS: &str = "tools";

/// The file of what parts share that come afterwards, when a lab runs.
const SHARED: &str = "shared";

/// What is in one file with others would import the main module's memory once for each, which a module may not. This module
/// stands between them and passes it on.
const PASSING_ON: &str = r#"(module
  (import "main" "memory" (memory {memory}))
  (import "main" "__indirect_function_table" (table {table} funcref))
  (import "main" "__wasm_split_shared0" (global (mut i32)))
  (export "memory" (memory 0))
  (export "__indirect_function_table" (table 0))
  (export "__wasm_split_shared0" (global 0)))
"#;

/// That module, with the sizes that a part, as text, expects: `(memory $m 27)`.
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

/// Puts modules, each with the name that others import it by, into the first.
fn merge(work: &Path, modules: &[(&str, &str)]) -> Outcome {
    let [(into, _), rest @ ..] = modules else { return Ok(()) };
    if rest.is_empty() {
        return Ok(());
    }
    let mut merge = command("wasm-merge");
    merge.arg("-g");
    for (name, imported) in modules {
        merge.arg(file(work, name)).arg(imported);
    }
    merge.arg("-o").arg(file(work, into));
    run(merge)?;
    rest.iter().try_for_each(|(name, _)| {
        std::fs::remove_file(file(work, name)).map_err(|error| cannot("remove", &file(work, name), &error))
    })
}

/// What is shared, as the splitter's script tells it: `/* desk, raft */`, then `const __chunk_22 =`.
fn users(script: &str) -> Outcome<Vec<Shared>> {
    let lines: Vec<&str> = script.lines().collect();
    let shared = lines.windows(2).filter_map(|pair| {
        let users = pair[0].strip_prefix("/* ")?.strip_suffix(" */")?;
        let name = pair[1].strip_prefix("const __")?.split_once(" =")?.0;
        Some(Shared { name: name.to_owned(), users: users.split(", ").map(str::to_owned).collect(), size: 0 })
    });
    let shared: Vec<Shared> = shared.collect();
    match shared.is_empty() {
        false => Ok(shared),
        true => failed(format!(
            "the splitter's {SCRIPT} does not say any more what parts share: see xtask/src/modules.rs"
        )),
    }
}

/// Where what is shared goes.
#[derive(Debug, Default, PartialEq)]
struct Plan {
    /// Into the main module: the first page needs it.
    with_main: Vec<Shared>,
    /// Into a file that other labs need.
    with_labs: Vec<Shared>,
    /// Into a file that only the playground needs.
    with_playground: Vec<Shared>,
    /// Into a file that the page for logs needs.
    with_tools: Vec<Shared>,
    /// Into a file that is needed when a lab runs.
    afterwards: Vec<Shared>,
    /// Into files of their own.
    alone: Vec<Shared>,
}

fn plan(shared: Vec<Shared>, labs: &[String]) -> Plan {
    let labs: Vec<String> = labs.iter().map(|id| id.replace('-', "_")).collect();
    let is_first = |user: &String| user == CATALOGUE || labs.first() == Some(user);
    let mut plan = Plan::default();
    for one in shared {
        let wanted = one.users.iter().filter(|user| labs.contains(user)).count();
        let others = one.users.iter().filter(|user| !user.starts_with(PLAYGROUND)).count();
        let place = if others == 0 {
            &mut plan.with_playground
        } else if one.size >= SHARED_MIN && wanted <= labs.len() / 2 {
            &mut plan.alone
        } else if one.users.iter().any(is_first) {
            &mut plan.with_main
        } else if wanted == others {
            &mut plan.with_labs
        } else if wanted == 0 && one.users.len() == 2 && one.users.iter().any(|user| user == OWN_RUNS) {
            &mut plan.with_tools
        } else {
            &mut plan.afterwards
        };
        place.push(one);
    }
    plan
}

/// The functions that load the parts, for static/modules.js.
fn loads(parts: &[String], shared: &[Shared]) -> String {
    let load = |part: &String| {
        let needed = shared.iter().filter(|one| one.users.contains(part)).map(|one| &one.name);
        let files: Vec<String> =
            std::iter::once(part).chain(needed).map(|file| format!("\"{file}\"")).collect();
        format!("export const __wasm_split_load_{part} = part({});\n", files.join(", "))
    };
    parts.iter().map(load).collect()
}

/// Writes into the script for pages of others which files it loads.
pub fn tell_embed(page: &Path, modules: &Modules, styles: &str) -> Outcome {
    let [script, words] = ["netsplit.js", "words.js"].map(|name| page.join(name));
    let text = with_words(&read_text(&script)?, &read_text(&words)?)?;
    write(&script, embed_script(&text, modules, &lessons()?, styles))
}

/// The script with the words that it imports in it: a page of others would wait for them before it asks for a lab.
fn with_words(script: &str, words: &str) -> Outcome<String> {
    const IMPORT: &str = "import { best, say } from \"./words.js\";\n";
    match script.split_once(IMPORT) {
        Some((before, after)) => Ok(format!("{before}{}{after}", words.replace("\nexport ", "\n"))),
        None => failed(format!("static/netsplit.js does not begin with {IMPORT}")),
    }
}

/// The script for pages of others, with the names of the files that it loads.
fn embed_script(script: &str, modules: &Modules, lessons: &[String], styles: &str) -> String {
    let names = [
        ("module", format!("./{}.js", modules.name)),
        ("wasm", format!("./{}_bg.wasm", modules.name)),
        ("parts", modules.parts.join(" ")),
        ("styles", styles.to_owned()),
        ("pictures", modules.labs.join(" ")),
        ("lessons", lessons.join(" ")),
    ];
    names.iter().fold(script.to_owned(), |script, (hole, name)| script.replace(&format!("{{{hole}}}"), name))
}

/// The ids of our lessons, each with that of its lab: `leader-election:raft`.
fn lessons() -> Outcome<Vec<String>> {
    let mut lessons = Vec::new();
    for file in entries(&root().join("static/lessons"))?.iter().filter(|file| file.extension().is_some()) {
        let text = read_text(file)?;
        let lab = text.lines().find_map(|line| line.strip_prefix("lab: "));
        lessons.extend(lab.map(|lab| format!("{}:{lab}", stem(file))));
    }
    lessons.sort();
    Ok(lessons)
}

/// The ids of all labs in their order: each is a line of the registry (crates/core/src/labs/mod.rs), `two_phase_commit, atomic_commit: …`.
fn labs() -> Outcome<Vec<String>> {
    let labs = labs_in(&read_text(&root().join("crates/core/src/labs/mod.rs"))?);
    if labs.is_empty() {
        failed("crates/core/src/labs/mod.rs lists no labs as xtask/src/modules.rs expects it")
    } else {
        Ok(labs)
    }
}

fn labs_in(registry: &str) -> Vec<String> {
    let list =
        registry.split("\nlabs! {\n").nth(1).and_then(|rest| rest.split("\n}").next()).unwrap_or_default();
    list.lines().filter_map(|line| Some(line.split_once(',')?.0.trim().replace('_', "-"))).collect()
}

/// What `lazy!` calls a part; what several share has the splitter's name.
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
    fn the_script_for_other_pages_knows_the_files_of_this_build() {
        let parts = vec!["raft".into(), "desk".into()];
        let labs = vec!["a".into(), "b".into()];
        let modules = Modules { name: "x-1".into(), parts, labs };
        let script = r#"{ module: "{module}", wasm: "{wasm}", parts: "{parts}", styles: "{styles}", pictures: "{pictures}", lessons: "{lessons}" }"#;
        assert_eq!(
            embed_script(script, &modules, &["election:a".into()], "style-2.css"),
            r#"{ module: "./x-1.js", wasm: "./x-1_bg.wasm", parts: "raft desk", styles: "style-2.css", pictures: "a b", lessons: "election:a" }"#
        );
    }

    #[test]
    fn the_registry_is_read() {
        let registry = "macro {\n}\n\nlabs! {\n    raft, raft: ABOUT;\n    two_phase_commit, atomic_commit: A with B;\n}\n";
        assert_eq!(labs_in(registry), ["raft", "two-phase-commit"]);
        assert!(labs().is_ok_and(|labs| labs.len() > 6));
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
        let [first, labs, talk, most, two] = [
            shared("chunk_1", &["a_b", "desk"], 9),
            shared("chunk_2", &["c", "d"], 9),
            shared("chunk_3", &["c", "desk"], 9),
            shared("chunk_4", &["a_b", "c", "d"], large),
            shared("chunk_5", &["c", "d"], large),
        ];
        let own = shared("chunk_6", &["playground", "playground_editor"], 9);
        let checker = shared("chunk_7", &["board", "own_runs"], 9);
        let all = [&checker, &first, &labs, &talk, &most, &two, &own].map(Clone::clone).to_vec();
        let plan = plan(all, &["a-b", "c", "d", "e"].map(str::to_owned));
        let wanted = Plan {
            with_main: vec![first, most],
            with_labs: vec![labs],
            with_playground: vec![own],
            with_tools: vec![checker],
            afterwards: vec![talk],
            alone: vec![two.clone()],
        };
        assert_eq!(plan, wanted);
        assert_eq!(
            loads(&["a".into(), "c".into()], &[two]),
            "export const __wasm_split_load_a = part(\"a\");\nexport const __wasm_split_load_c = part(\"c\", \"chunk_5\");\n"
        );
    }
}
