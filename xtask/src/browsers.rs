//! Finds or installs the browsers for the tests. A browser that is already there comes first, then one that
//! needs no `sudo`. Nothing runs with `sudo` unless the user agrees.

use crate::apt::{self, is_root};
use crate::run::{command, output_of, root};
use crate::tools::{install, node_packages, on_path};
use crate::{Outcome, failed};
use std::fs::File;
use std::io::{IsTerminal, Read, stdin};
use std::path::{Path, PathBuf};
use std::sync::Once;

const WHY: &str = "the browser tests run in it";
/// Debian's headless Chromium package, which cuts the tests' running time by a quarter.
const HEADLESS_CHROMIUM: &str = "chromium-headless-shell";
/// The programs needed to run the tours in Firefox and WebKit, each with its Debian package.
const ENGINES: [(&str, &str); 3] =
    [("firefox-esr", "firefox-esr"), ("WebKitWebDriver", "webkit2gtk-driver"), ("Xvfb", "xvfb")];

/// The browsers that a test run needs.
#[derive(Clone, Copy, PartialEq)]
pub enum Browsers {
    Chromium,
    /// Chromium, plus Firefox and WebKit if apt can install them. If it can't, their tests are skipped.
    All,
}

impl Browsers {
    /// Installs Playwright and the browsers. Returns the path of Chromium, or `None` for Playwright's own copy.
    pub fn install(self) -> Outcome<Option<PathBuf>> {
        static OTHERS: Once = Once::new();
        node_packages("tests/browser", "Playwright and axe drive the browser tests")?;
        let chromium = chromium()?;
        if self == Self::All {
            OTHERS.call_once(other_engines);
        }
        Ok(chromium)
    }

    /// Installs the browsers now if that might ask a question, which a build's output would bury later.
    pub fn install_if_interactive(self) -> Outcome {
        if stdin().is_terminal() && !is_root() {
            self.install()?;
        }
        Ok(())
    }
}

fn chromium() -> Outcome<Option<PathBuf>> {
    let named = std::env::var_os("CHROMIUM").map(PathBuf::from);
    if let Some(path) = named.as_ref().filter(|path| !path.is_file()) {
        return failed(format!("CHROMIUM names {}, which is not a file", path.display()));
    }
    if let Some(path) = named.or_else(system_chromium) {
        return Ok(Some(path));
    }
    // Root needs no `sudo`, and apt also brings the system libraries that a fresh container lacks.
    let installers = if is_root() { [from_apt, from_playwright] } else { [from_playwright, from_apt] };
    if playwrights_chromium_starts() || installers.iter().any(|installer| installer()) {
        return Ok(system_chromium());
    }
    failed(
        "cannot install Chromium. Install Chromium or Chrome yourself, but not as a snap, or set CHROMIUM to its path",
    )
}

fn system_chromium() -> Option<PathBuf> {
    let fixed = [
        "/Applications/Google Chrome.app/Contents/MacOS/Google Chrome",
        "/Applications/Chromium.app/Contents/MacOS/Chromium",
        r"C:\Program Files\Google\Chrome\Application\chrome.exe",
    ];
    let named = [HEADLESS_CHROMIUM, "chromium", "chromium-browser", "google-chrome", "google-chrome-stable"];
    let mut found = named.into_iter().filter_map(on_path).chain(fixed.map(PathBuf::from));
    found.find(|path| path.is_file() && !is_snap(path))
}

/// Whether a program is a link to Ubuntu's `snap`, or a script that starts a snap. A snap has a temporary folder of its own,
/// so the tests would never find its downloads.
fn is_snap(program: &Path) -> bool {
    const SCRIPT_BYTES_MAX: u64 = 16 * 1024;
    let mut start = Vec::new();
    let _ = File::open(program).and_then(|file| file.take(SCRIPT_BYTES_MAX).read_to_end(&mut start));
    program.canonicalize().is_ok_and(|target| target.ends_with("snap"))
        || String::from_utf8_lossy(&start).contains("/snap/bin/")
}

/// Launches Playwright's copy, because a copy that exists can still lack its system libraries.
fn playwrights_chromium_starts() -> bool {
    let mut probe = command("node");
    probe.args(["--eval", "require('playwright-core').chromium.launch().then((browser) => browser.close())"]);
    probe.current_dir(root().join("tests/browser"));
    output_of(probe).is_some()
}

fn from_playwright() -> bool {
    let mut add = command("node");
    add.args(["tests/browser/node_modules/playwright-core/cli.js", "install", "--only-shell", "chromium"]);
    install("chromium", WHY, add).is_ok() && playwrights_chromium_starts()
}

fn from_apt() -> bool {
    // Some distributions have no headless package.
    (apt::install(&[HEADLESS_CHROMIUM], WHY) || apt::install(&["chromium"], WHY))
        && system_chromium().is_some()
}

fn other_engines() {
    let missing = ENGINES.into_iter().filter(|(program, _)| on_path(program).is_none());
    let missing: Vec<&str> = missing.map(|(_, package)| package).collect();
    if missing.is_empty() || apt::install(&missing, WHY) {
        return;
    }
    // Some distributions lack one of the packages. For example, Ubuntu ships Firefox as a snap.
    for package in missing.into_iter().filter(|package| !apt::install(&[package], WHY)) {
        println!("set-up: {package} isn't installed, so the tests that need it are skipped.");
    }
}

#[cfg(all(test, unix))]
mod tests {
    use super::*;
    use std::fs;

    #[test]
    fn a_snap_is_recognised_behind_a_link_and_behind_a_script() {
        let folder = std::env::temp_dir().join(format!("netsplit-browsers-{}", std::process::id()));
        fs::create_dir_all(&folder).expect("the folder for temporary files can be written");
        for (name, text) in [
            ("snap", ""),
            ("ubuntu", "#!/bin/sh\nexec /snap/bin/chromium \"$@\"\n"),
            ("debian", "#!/bin/sh\nexec /usr/lib/chromium/chromium \"$@\"\n"),
        ] {
            fs::write(folder.join(name), text).expect("a file can be written");
        }
        std::os::unix::fs::symlink("snap", folder.join("link")).expect("a link can be made");
        assert_eq!(["link", "ubuntu", "debian"].map(|name| is_snap(&folder.join(name))), [true, true, false]);
        let _ = fs::remove_dir_all(folder);
    }
}
