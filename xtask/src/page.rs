//! Assembles the page's folder from the compiled WebAssembly and the files listed in index.html.
//!
//! The `data-trunk` lines of index.html are interpreted as in Trunk, with two differences. The style sheets
//! are joined into two files, because every extra request slows loading on a phone, and the published program
//! is split into several modules.

use crate::files::{cannot, entries, make_folder, read, read_text, write};
use crate::modules::{self, Modules};
use crate::run::{cargo, command, in_parallel, root, run, step};
use crate::tools::{self, WASM_TARGET};
use crate::{Outcome, chapters, failed, site, site_files};
use std::hash::Hasher;
use std::path::{Path, PathBuf};

/// Whether the page is compiled for release or for fast rebuilds.
#[derive(Clone, Copy, PartialEq)]
pub enum Profile {
    Web,
    Serve,
}

impl Profile {
    /// The name of the Cargo profile.
    fn name(self) -> &'static str {
        match self {
            Profile::Web => "web",
            Profile::Serve => "serve",
        }
    }
}

/// Builds the page into a folder, replacing the folder's contents.
pub fn make(folder: &Path, profile: Profile) -> Outcome {
    let linked = compile(profile)?;
    // Each destination has its own working folder, so that `serve` can keep running during a build or a test.
    let work = root().join("target/page").join(folder.file_name().unwrap_or_default());
    let fresh = work.join("fresh");
    let _ = std::fs::remove_dir_all(&fresh);
    make_folder(&fresh)?;
    let modules = match profile {
        Profile::Web => modules::place(&linked, &work.join("modules"), &fresh)?,
        Profile::Serve => modules::place_whole(&linked, &fresh)?,
    };
    let (text, styles) = put_files(&read_text(&root().join("index.html"))?, &fresh, &modules)?;
    modules::tell_embed(&fresh, &modules, &styles)?;
    write(&fresh.join("index.html"), with_site_tags(&text))?;
    chapters::write_into(&fresh, true)?;
    crate::pictures::fill_gaps(&fresh)?;
    site_files::write_algorithms(&fresh)?;
    site_files::write_joined_styles(&fresh)?;
    site_files::write_loader(&fresh)?;
    if profile == Profile::Web {
        shrink(&fresh)?;
    }
    site_files::write_list(&fresh)?;
    let _ = std::fs::remove_dir_all(folder);
    std::fs::rename(&fresh, folder).map_err(|error| cannot("write", folder, &error))
}

/// Adds the tags that depend on where the site is published.
fn with_site_tags(page: &str) -> String {
    let after = |start: &str| page.split_once(start).unwrap_or_default().1;
    let title = after("<title>").split('<').next().unwrap_or_default();
    let about = attribute(after("<meta name=\"description\""), "content").unwrap_or_default();
    page.replacen("</head>", &(site::preview_tags(title, about, "") + &site::release_tag() + "</head>"), 1)
}

/// Adds what Trunk can't build to the page that it is assembling. Trunk.toml runs this as a hook.
/// `<netsplit-lab>` doesn't work in that build.
pub fn finish_for_trunk() -> Outcome {
    let Some(page) = std::env::var_os("TRUNK_STAGING_DIR").map(PathBuf::from) else {
        return failed("only Trunk runs this command. Use `cargo xtask build` or `trunk build`");
    };
    chapters::write_into(&page, false)?;
    site_files::write_algorithms(&page)?;
    site_files::write_joined_styles(&page)?;
    site_files::write_loader(&page)?;
    site_files::write_list(&page)
}

/// Compiles the page while installing the tools that process the result.
fn compile(profile: Profile) -> Outcome<PathBuf> {
    tools::wasm_target()?;
    let name = profile.name();
    let mut build =
        cargo(&["rustc", "--locked", "--target", WASM_TARGET, "--target-dir", "target", "--profile", name]);
    // Splitting takes as long as recompiling after an edit, so only the published build is split.
    let features = if profile == Profile::Web { "web,extras,code-splitting" } else { "web,extras" };
    build.args(["--no-default-features", "--features", features, "--bin", "netsplit-web"]);
    if profile == Profile::Web {
        // The splitter needs the relocations to build the call graph.
        build.args(["--", "-C", "link-arg=--emit-relocs"]);
    }
    let install = if profile == Profile::Web { tools::for_publishing } else { tools::wasm_bindgen };
    in_parallel(install, || step(&format!("the page ({name})"), build))?;
    Ok(root().join("target").join(WASM_TARGET).join(name).join("netsplit-web.wasm"))
}

/// Minifies the page's scripts and style sheets. The hashes in their names are still those of the unminified
/// text.
fn shrink(folder: &Path) -> Outcome {
    let mut files = entries(folder)?;
    files.retain(|file| file.extension().is_some_and(|end| end == "js" || end == "css"));
    // The playground's examples stay readable.
    files.extend(["editor.js", "playground.css"].map(|name| folder.join("playground").join(name)));
    files.push(folder.join(site_files::LOADER));
    let mut minify = command("node");
    minify.arg("xtask/scripts/minify.mjs").arg(folder).args(files);
    run(minify)
}

/// Marks the style sheets that a browser downloads only once boot.js enables them.
const LATER: &str = "data-later";

/// Copies the files that the page references into the page's folder. Returns the rewritten HTML and the names
/// of the joined style sheets, separated by a space.
fn put_files(page: &str, folder: &Path, modules: &Modules) -> Outcome<(String, String)> {
    let mut text = String::new();
    // Each joined sheet takes the place of its first file.
    let mut sheets: [Option<(&str, Vec<u8>)>; 2] = [None, None];
    // The comments are for us, and every visitor would download them.
    for line in page.lines().filter(|line| !(line.trim_start().starts_with("<!--") && line.ends_with("-->")))
    {
        let Some((before, after)) = line.split_once(" data-trunk") else {
            text += &format!("{line}\n");
            continue;
        };
        let path = attribute(after, "href").or(attribute(after, "src"));
        match (attribute(after, "rel"), path) {
            (Some("icon") | None, Some(path)) => {
                let mut content = read(&root().join(path))?;
                if path == "static/scripts/boot.js" {
                    content = modules::with_loader(&String::from_utf8_lossy(&content), modules)?.into_bytes();
                }
                let name = hashed(Path::new(path), &content, folder)?;
                text += &format!("{before}{}\n", after.replace(path, &format!("./{name}")));
            }
            (Some("css"), Some(path)) => {
                let (_, rules) = sheets[usize::from(after.contains(LATER))].get_or_insert_with(|| {
                    let link = after.replace("\"css\"", "\"stylesheet\"").replace(LATER, "disabled");
                    text += &format!("{before}{link}\n");
                    (path, Vec::new())
                });
                rules.extend(read(&root().join(path))?);
            }
            (Some("copy-file" | "copy-dir"), Some(path)) => copy(&root().join(path), folder)?,
            (Some("inline"), Some(path)) => text += &read_text(&root().join(path))?,
            (Some("rust"), None) => text += &names(modules),
            _ => {
                return failed(format!(
                    "index.html: `cargo xtask build` does not know what to do with\n{line}"
                ));
            }
        }
    }
    let mut styles = Vec::new();
    for (sheet, name) in sheets.iter().zip(["style.css", "later.css"]) {
        let Some((first, rules)) = sheet else { continue };
        let name = hashed(Path::new(name), rules, folder)?;
        text = text.replace(first, &format!("./{name}"));
        styles.push(name);
    }
    match text.lines().find(|line| line.contains("\"static/")) {
        Some(line) => failed(format!("index.html: there is no `data-trunk` in\n{line}")),
        None => Ok((text, styles.join(" "))),
    }
}

/// The media query for viewports that need the program immediately. It matches devices with a mouse, and a
/// full page on a phone, which has a narrower aspect ratio than an embedded frame.
const PRELOAD_MEDIA: &str = "(pointer: fine), (max-aspect-ratio: 2/3) and (min-width: 1px)";

/// Returns the tags that pass the module names to static/scripts/boot.js and preload the first files. An embedded
/// frame on a phone preloads only what boot.js imports, because it shows a still image until it is tapped.
fn names(modules: &Modules) -> String {
    let name = &modules.name;
    let loader = modules.loader();
    let labs = modules.labs.join(" ");
    // The loader comes first, and requests the parts as soon as it runs.
    let loader = if modules.is_split {
        format!("<script type=\"module\" async fetchpriority=\"high\" src=\"{loader}\"></script>\n  ")
    } else {
        String::new()
    };
    format!(
        "  <meta name=\"netsplit\" data-module=\"./{name}.js\" data-wasm=\"./{name}_bg.wasm\" data-labs=\"{labs}\">\n  \
           {loader}<link rel=\"preload\" media=\"{PRELOAD_MEDIA}\" href=\"./{name}_bg.wasm\" crossorigin=\"anonymous\" as=\"fetch\" type=\"application/wasm\">\n  \
           <link rel=\"modulepreload\" media=\"{PRELOAD_MEDIA}\" href=\"./{name}.js\" crossorigin=\"anonymous\">\n"
    )
}

fn attribute<'a>(tag: &'a str, key: &str) -> Option<&'a str> {
    tag.split_once(&format!(" {key}=\""))?.1.split('"').next()
}

/// Writes a file under a name that includes a hash of its content, and returns that name.
fn hashed(file: &Path, content: &[u8], folder: &Path) -> Outcome<String> {
    let mut hash = std::hash::DefaultHasher::new();
    hash.write(content);
    let part = |part: Option<&std::ffi::OsStr>| part.unwrap_or_default().to_string_lossy().into_owned();
    let name = format!("{}-{:016x}.{}", part(file.file_stem()), hash.finish(), part(file.extension()));
    write(&folder.join(&name), content)?;
    Ok(name)
}

/// Copies a file, or a folder recursively.
pub fn copy(from: &Path, folder: &Path) -> Outcome {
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
        let modules = Modules { name: "x-1".into(), is_split: true, labs: vec!["raft".into()] };
        let page = "<p>Hello</p>\n<link data-trunk rel=\"css\" href=\"crates/draw/styles/style.css\">\n\
                    <link data-trunk rel=\"css\" href=\"static/styles/embed.css\">\n\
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
        let later =
            format!("{page}<link data-trunk rel=\"css\" href=\"static/styles/topic.css\" data-later>\n");
        let (text, both) = put_files(&later, &folder, &modules).unwrap_or_else(|_| panic!("it is made"));
        let second = both.strip_prefix(&format!("{style} ")).expect("the first sheet is the same");
        let link = format!("<link rel=\"stylesheet\" href=\"./{second}\" disabled>\n");
        assert!(text.ends_with(&link), "{text}");
        let absent = format!("{page}<img src=\"static/icons/icon.svg\">");
        assert!(put_files(&absent, &folder, &modules).is_err(), "it would not be there");
        let _ = std::fs::remove_dir_all(folder);
        assert_eq!(attribute("<a data-href=\"x\" href=\"y\">", "href"), Some("y"));
    }
}
