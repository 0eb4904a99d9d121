//! The page's folder: what cargo has compiled, and the files that index.html names.
//!
//! Lines of index.html with `data-trunk` mean what they mean to Trunk, with two differences: all style sheets become one file,
//! because a phone waits for each request, and the program is several modules.

use crate::files::{cannot, entries, make_folder, read, read_text, write};
use crate::modules::{self, Modules};
use crate::run::{cargo, command, root, run, step};
use crate::tools::{self, WASM_TARGET};
use crate::{Outcome, failed};
use std::hash::Hasher;
use std::path::{Path, PathBuf};

/// How the page is compiled: as shipped, or quickly.
#[derive(Clone, Copy, PartialEq)]
pub enum Profile {
    Web,
    Serve,
}

impl Profile {
    /// Cargo's name for it.
    fn name(self) -> &'static str {
        match self {
            Profile::Web => "web",
            Profile::Serve => "serve",
        }
    }
}

/// Makes the page in a folder, in the place of what was there.
pub fn make(folder: &Path, profile: Profile) -> Outcome {
    let linked = compile(profile)?;
    // A folder for each way to compile, so that `serve` and a build do not meet.
    let work = root().join("target/page").join(profile.name());
    let fresh = work.join("fresh");
    let _ = std::fs::remove_dir_all(&fresh);
    make_folder(&fresh)?;
    let modules = match profile {
        Profile::Web => modules::place(&linked, &work.join("modules"), &fresh)?,
        Profile::Serve => modules::place_whole(&linked, &work.join("modules"), &fresh)?,
    };
    let (text, styles) = put_files(&read_text(&root().join("index.html"))?, &fresh, &modules)?;
    modules::tell_embed(&fresh, &modules, &styles)?;
    write(&fresh.join("index.html"), text)?;
    if profile == Profile::Web {
        shrink(&fresh)?;
    }
    let _ = std::fs::remove_dir_all(folder);
    std::fs::rename(&fresh, folder).map_err(|error| cannot("write", folder, &error))
}

/// Compiles the page, on a bare machine beside the tools that come after it.
fn compile(profile: Profile) -> Outcome<PathBuf> {
    tools::wasm_target()?;
    let name = profile.name();
    let mut build =
        cargo(&["rustc", "--locked", "--target", WASM_TARGET, "--target-dir", "target", "--profile", name]);
    // Splitting takes as long as compiling an edit, so only what is published is split.
    let features = if profile == Profile::Web { "web,code-splitting" } else { "web" };
    build.args(["--no-default-features", "--features", features, "--bin", "netsplit-web"]);
    if profile == Profile::Web {
        // The program is split by its relocations: they say which code needs which (xtask/src/modules.rs).
        build.args(["--", "-C", "link-arg=--emit-relocs"]);
    }
    std::thread::scope(|lanes| {
        let tools = lanes.spawn(tools::for_web);
        let compiled = step("the page", build);
        tools.join().expect(tools::TOLD).and(compiled)
    })?;
    Ok(root().join("target").join(WASM_TARGET).join(name).join("netsplit-web.wasm"))
}

/// Leaves spaces and comments out of the scripts and style sheets of the page's folder. Their names stay, with the hashes of what was
/// written: it does the same.
fn shrink(folder: &Path) -> Outcome {
    let mut files = entries(folder)?;
    files.retain(|file| file.extension().is_some_and(|end| end == "js" || end == "css"));
    // Not the examples beside them, which people read.
    files.extend(["editor.js", "playground.css"].map(|name| folder.join("playground").join(name)));
    let mut esbuild = command("esbuild");
    esbuild.args(["--minify", "--charset=utf8", "--log-level=warning", "--allow-overwrite"]);
    esbuild.arg(format!("--outdir={}", folder.display())).args(files);
    run(esbuild)
}

/// Puts the files that the page names into its folder. Returns its text with their names, and the name of the joined one.
fn put_files(page: &str, folder: &Path, modules: &Modules) -> Outcome<(String, String)> {
    let (mut text, mut styles, mut first) = (String::new(), Vec::new(), None);
    for line in page.lines() {
        let Some((before, after)) = line.split_once(" data-trunk") else {
            text += &format!("{line}\n");
            continue;
        };
        let path = attribute(after, "href").or(attribute(after, "src"));
        match (attribute(after, "rel"), path) {
            (Some("icon") | None, Some(path)) => {
                let name = hashed(Path::new(path), &read(&root().join(path))?, folder)?;
                text += &format!("{before}{}\n", after.replace(path, &format!("./{name}")));
            }
            (Some("css"), Some(path)) => {
                styles.extend(read(&root().join(path))?);
                if first.is_none() {
                    text += &format!("{before}{}\n", after.replace("\"css\"", "\"stylesheet\""));
                    first = Some(path);
                }
            }
            (Some("copy-file" | "copy-dir"), Some(path)) => copy(&root().join(path), folder)?,
            (Some("rust"), None) => text += &names(modules),
            _ => {
                return failed(format!(
                    "index.html: `cargo xtask build` does not know what to do with\n{line}"
                ));
            }
        }
    }
    let Some(first) = first else { return failed("index.html names no style sheet") };
    let name = hashed(Path::new(first), &styles, folder)?;
    let text = text.replace(first, &format!("./{name}"));
    match text.lines().find(|line| line.contains("\"static/")) {
        Some(line) => failed(format!("index.html: there is no `data-trunk` in\n{line}")),
        None => Ok((text, name)),
    }
}

/// Screens on which the program is wanted at once. A frame that has no size yet is none.
const AT_ONCE: &str = "(pointer: fine), (max-aspect-ratio: 2/3) and (min-width: 1px)";

/// Where static/boot.js finds the names of the modules, and the browser what will be needed first. Not in a frame on a phone, which
/// is a picture until it is touched: such a frame is less narrow than a phone's whole page.
fn names(Modules { name, parts, labs }: &Modules) -> String {
    let split = if parts.is_empty() { String::new() } else { preloaded(&format!("{name}-modules")) };
    let (parts, labs, script) = (parts.join(" "), labs.join(" "), preloaded(name));
    format!(
        "  <meta name=\"netsplit\" data-module=\"./{name}.js\" data-wasm=\"./{name}_bg.wasm\" data-parts=\"{parts}\" data-labs=\"{labs}\">\n  \
           <link rel=\"preload\" media=\"{AT_ONCE}\" href=\"./{name}_bg.wasm\" crossorigin=\"anonymous\" as=\"fetch\" type=\"application/wasm\">\n\
         {script}{split}"
    )
}

fn preloaded(script: &str) -> String {
    format!(
        "  <link rel=\"modulepreload\" media=\"{AT_ONCE}\" href=\"./{script}.js\" crossorigin=\"anonymous\">\n"
    )
}

fn attribute<'a>(tag: &'a str, key: &str) -> Option<&'a str> {
    tag.split_once(&format!(" {key}=\""))?.1.split('"').next()
}

/// Writes a file with a hash of what is in it in its name, which it returns.
fn hashed(file: &Path, content: &[u8], folder: &Path) -> Outcome<String> {
    let mut hash = std::hash::DefaultHasher::new();
    hash.write(content);
    let part = |part: Option<&std::ffi::OsStr>| part.unwrap_or_default().to_string_lossy().into_owned();
    let name = format!("{}-{:016x}.{}", part(file.file_stem()), hash.finish(), part(file.extension()));
    write(&folder.join(&name), content)?;
    Ok(name)
}

/// Copies a file, or a folder with all that is in it.
fn copy(from: &Path, folder: &Path) -> Outcome {
    let to = folder.join(from.file_name().unwrap_or_default());
    if !from.is_dir() {
        return write(&to, read(from)?);
    }
    make_folder(&to)?;
    entries(from)?.iter().try_for_each(|entry| copy(entry, &to))
}

#[cfg(test)]
mod tests {
    use super::{attribute, names, put_files};
    use crate::modules::Modules;

    #[test]
    fn a_page_gets_the_names_of_its_files() {
        let folder = std::env::temp_dir().join(format!("netsplit-page-{}", std::process::id()));
        std::fs::create_dir_all(&folder).expect("the folder for temporary files can be written");
        let modules = Modules { name: "x-1".into(), parts: vec!["raft".into()], labs: vec!["raft".into()] };
        let page = "<p>Hello</p>\n<link data-trunk rel=\"css\" href=\"static/style.css\">\n\
                    <link data-trunk rel=\"css\" href=\"static/embed.css\">\n\
                    <link data-trunk rel=\"copy-dir\" href=\"static/icons\">\n<link data-trunk rel=\"rust\" data-bin=\"x\">\n";
        let (text, style) = put_files(page, &folder, &modules).unwrap_or_else(|_| panic!("it is made"));
        let rules = std::fs::read_to_string(folder.join(&style)).expect("the style sheets are one file");
        assert!(
            style.starts_with("style-") && rules.contains(":root") && rules.contains(".embedded"),
            "{style}"
        );
        assert!(folder.join("icons/icon-192.png").is_file());
        let link = format!("<link rel=\"stylesheet\" href=\"./{style}\">");
        assert_eq!(text, format!("<p>Hello</p>\n{link}\n{}", names(&modules)));
        let absent = format!("{page}<img src=\"static/icon.svg\">");
        assert!(put_files(&absent, &folder, &modules).is_err(), "it would not be there");
        let _ = std::fs::remove_dir_all(folder);
        assert_eq!(attribute("<a data-href=\"x\" href=\"y\">", "href"), Some("y"));
    }
}
