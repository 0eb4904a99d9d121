//! Checks that all user-visible text is marked for translation and that every catalogue in `static/languages` is
//! complete. `UPDATE_GOLDEN=1 cargo test --test all translations -- --include-ignored` updates the catalogues.

use netsplit_catalogue::{labs, languages};
use netsplit_lab_folders::{folder_of, root};
use netsplit_test_support::golden_files;
use netsplit_test_support::strings::strings;
use netsplit_text::spoken;
use netsplit_wording::catalogue::{print, template, updated};
use netsplit_wording::{Message, Source, all_messages, holes, messages, sources, unmarked};
use polib::catalog::Catalog;
use polib::message::MessageView;
use polib::po_file;
use std::collections::{BTreeMap, BTreeSet};
use std::path::{Path, PathBuf};
use std::sync::LazyLock;

/// Extracting the messages takes seconds, so the tests share them.
static MESSAGES: LazyLock<Vec<Message>> = LazyLock::new(all_messages);

fn catalogues() -> Vec<(&'static str, PathBuf)> {
    let file = |code: &'static str| (code, root().join("static/languages").join(code).with_extension("po"));
    languages::names().skip(1).map(|(code, _)| file(code)).collect()
}

fn report(complaints: &[String]) {
    assert!(complaints.is_empty(), "\n{}\n{} in all\n", complaints.join("\n"), complaints.len());
}

#[test]
#[ignore = "slow: `cargo xtask test --full` runs it"]
fn the_template_lists_every_message() {
    let wanted = &*MESSAGES;
    let template = po_file::parse_from_reader(template(wanted).as_bytes()).expect("it is a PO file");
    assert_eq!(template.count(), wanted.len());
    assert!(wanted.iter().all(|message| find(&template, message).is_some_and(|it| !it.is_translated())));
}

/// Describes the problem with a translation, if any. A translation that is marked for review counts as
/// present, because readers see it.
fn wrong_with(message: &Message, known: Option<&dyn MessageView>, forms: usize) -> Option<String> {
    let Some(known) = known.filter(|known| known.is_translated()) else {
        return Some("is not translated".to_owned());
    };
    let texts: Vec<&str> = match known.msgstr_plural() {
        Ok(texts) if texts.len() != forms => return Some(format!("has {} forms, not {forms}", texts.len())),
        Ok(texts) => texts.iter().map(String::as_str).collect(),
        Err(_) => vec![known.msgstr().unwrap_or_default()],
    };
    if known.is_plural() != message.plural.is_some() {
        return Some("has one text where it needs several, or several where it needs one".to_owned());
    }
    // Pseudocode uses these to mark the words that depend on a rule.
    if ["~~", "++"].iter().any(|mark| texts[0].matches(mark).count() != message.text.matches(mark).count()) {
        return Some("has lost or gained a `~~` or a `++`".to_owned());
    }
    let wanted = holes(message.plural.as_ref().unwrap_or(&message.text));
    let fits = |text: &&str| {
        let mut found = holes(text);
        // A plural form can omit the number, as in "one event".
        found.extend(wanted.get("n").filter(|_| known.is_plural()));
        found == wanted
    };
    let misfit = texts.iter().find(|text| !fits(text))?;
    Some(format!("has the holes {:?} in {misfit:?}, not {wanted:?}", holes(misfit)))
}

/// A plural rule, which maps a number to the index of its plural form.
type Rule = fn(u64) -> usize;

/// The known plural rules, keyed by their expression in a catalogue's header.
const RULES: &[(&str, Rule)] = &[("(n != 1)", |n| usize::from(n != 1))];

#[test]
#[ignore = "only needed to ship a lab: `cargo xtask test --full` runs it"]
fn every_catalogue_is_complete() {
    let mut complaints = Vec::new();
    let wanted = &*MESSAGES;
    for (code, file) in catalogues() {
        let mut known = read(&file);
        let rule = known.metadata.plural_rules.clone();
        if golden_files::is_updating() {
            known = updated(&known, wanted, &BTreeMap::new());
            std::fs::write(&file, print(&known)).expect("languages can be written");
        }
        for message in wanted {
            let found = find(&known, message);
            if let Some(wrong) = wrong_with(message, found, rule.nplurals) {
                complaints.push(format!("{code}.po: {:?} ({}) {wrong}", message.text, message.files[0]));
            }
            // `build.rs` uses a message's list of source files to assign it to a part of the catalogue.
            if found.is_some_and(|found| !found.source().split_whitespace().eq(&message.files)) {
                complaints.push(format!("{code}.po: {:?} stands in {:?}", message.text, message.files));
            }
        }
        for message in known.messages() {
            let used = |wanted: &Message| {
                wanted.text == message.msgid() && wanted.context.as_deref() == message.msgctxt()
            };
            if !wanted.iter().any(used) {
                complaints.push(format!("{code}.po: {:?} is said nowhere", message.msgid()));
            }
        }
        languages::switch_to_bundled(code);
        match RULES.iter().find(|(text, _)| *text == rule.expr) {
            None => complaints.push(format!(
                "{code}.po: the rule {} is none of RULES in tests/native/translations.rs",
                rule.expr
            )),
            Some((_, form)) if (0..=200).any(|n| form(n) != (spoken().form)(n)) => {
                complaints.push(format!(
                    "crates/catalogue/src/languages.rs: {code} has another rule of plurals than {code}.po"
                ));
            }
            Some(_) => {}
        }
    }
    assert!(
        complaints.is_empty(),
        "\n{}\n{} in all; UPDATE_GOLDEN=1 cargo test --test all translations -- --include-ignored puts in what is missing, to be translated\n",
        complaints.join("\n"),
        complaints.len()
    );
}

/// *Why?* compares the headlines of statuses as they are shown, and must find the same causes in every language.
#[test]
#[ignore = "only needed to ship a lab: `cargo xtask test --full` runs it"]
fn different_sentences_have_different_translations() {
    let mut complaints = Vec::new();
    for (code, file) in catalogues() {
        let known = read(&file);
        let mut originals = BTreeMap::new();
        for message in known.messages().filter(|it| it.is_translated() && it.msgid().ends_with('.')) {
            let english = message.msgid();
            let plural = message.msgstr_plural().ok().and_then(|forms| forms.first());
            let translation = plural.map_or_else(|| message.msgstr().unwrap_or_default(), String::as_str);
            if let Some(other) = originals.insert(translation, english).filter(|other| *other != english) {
                complaints.push(format!("{code}.po: {english:?} and {other:?} are both {translation:?}"));
            }
        }
    }
    report(&complaints);
}

fn read(file: &Path) -> Catalog {
    po_file::parse(file).unwrap_or_else(|why| panic!("{}: {why}", file.display()))
}

fn find<'a>(catalogue: &'a Catalog, message: &Message) -> Option<&'a dyn MessageView> {
    let found = catalogue.find_message(message.context.as_deref(), &message.text, message.plural.as_deref());
    found.map(|found| found as &dyn MessageView)
}

#[test]
fn every_text_is_marked_for_translation_and_gets_all_its_arguments() {
    let sources = sources();
    report(&unmarked(&sources));
    report(&netsplit_wording::unfilled(&sources));
}

/// Every user-visible string that a lab declares is extracted from the sources as a message.
#[test]
fn every_text_that_a_lab_declares_is_extracted_for_translation() {
    let known: BTreeSet<String> = strings().map(|string| string.text.clone()).collect();
    let mut texts: Vec<&str> = Vec::new();
    for lab in labs::all() {
        let about = lab.about;
        texts.extend([about.title, about.group, about.about, about.hook, about.also]);
        texts.extend(about.simplifications);
        texts.extend(about.scenes.iter().flat_map(|scene| [scene.title, scene.about]));
        texts.extend(about.comparisons.iter().flat_map(|comparison| [comparison.title, comparison.about]));
        texts.extend(about.challenges.iter().flat_map(|challenge| [challenge.title, challenge.caption]));
        texts.extend(about.sentences().map(|template| template.text));
        texts.extend(lab.milestones().into_iter().map(|id| lab.milestone_name(id)));
        texts.extend(labs::words_of(lab).iter().flat_map(|(word, about)| [*word, *about]));
        texts.extend(labs::legend_of(lab).iter().map(|(_, sentence)| *sentence));
        texts.extend(lab.params().flat_map(|param| [param.label, param.about]));
    }
    let missing: Vec<String> = texts
        .into_iter()
        .filter(|text| text.contains(char::is_alphabetic) && !known.contains(*text))
        .map(|text| format!("{text:?} is no message"))
        .collect();
    report(&missing);
}

/// `static/scripts/words.js` has a translation in every language for each string that scripts show without the Wasm
/// module.
#[test]
fn every_script_message_has_an_entry_in_every_language() {
    let read =
        |name: &str| std::fs::read_to_string(root().join("static/scripts").join(name)).expect("it is there");
    let words = read("words.js");
    let mut complaints = Vec::new();
    for script in ["boot.js", "crash.js", "frame.js", "netsplit.js"] {
        // Skip `#say(`, which shows its argument without translating it.
        for call in read(script).replace("#say(", "").split("say(\"").skip(1) {
            let text = call.split('"').next().unwrap_or_default();
            let known = format!("\"{text}\":");
            for (code, _) in languages::names().skip(1) {
                let table = words
                    .split(&format!("\n  {code}: {{"))
                    .nth(1)
                    .and_then(|rest| rest.split("\n  },").next());
                if !table.is_some_and(|table| table.contains(&known)) {
                    complaints
                        .push(format!("static/scripts/words.js: {code}: {text:?} ({script}) is missing"));
                }
            }
        }
    }
    report(&complaints);
}

#[test]
fn the_extractor_finds_marked_texts_and_reports_unmarked_ones() {
    let code = r#"
        story! { all STORY; STANDS "x.stands" "{0} stands." => "stands" => "newer"; }
        config! { pub struct Config { beat: Beat = Beat::Fast, live, "Beat", "How \
            often."; } }
        choices! { enum Beat { Slow "slow", Fast "fast" => "quick", } }
        properties! { SAFE "Safe": "Nothing happens."; }
        const ROLE: Label = label!("old" => "new");
        static SCENE: Scene = Scene { id: "no-text", title: "A title", about: "About it." };
        fn view() {
            html! { <p class="no-text" title="Unmarked title">{ "Unmarked words" }{ format!("unmarked {hole}") }{ t!("Words") }</p> };
            Element::new("p").class("no-text").child("Unmarked child");
            t!(verb: "cut");
            tn!(n, "{n} event", "{n} events", who = t!("inner"));
            msg!(outcome: "done");
            noun!("switch");
        }
        #[cfg(test)]
        mod tests { fn f() { t!("not in tests"); } }
    "#;
    let source = [Source::new("src/page/x.rs".to_owned(), code.to_owned())];
    let seen: Vec<String> = messages(&source)
        .into_iter()
        .map(|message| {
            [message.context, Some(message.text), message.plural]
                .into_iter()
                .flatten()
                .collect::<Vec<_>>()
                .join("|")
        })
        .collect();
    let wanted = [
        "{0} stands.",
        "newer",
        "Beat",
        "How often.",
        "slow",
        "quick",
        "Nothing happens.",
        "new",
        "A title",
        "About it.",
        "Words",
        "verb|cut",
        "{n} event|{n} events",
        "inner",
        "outcome|done",
        "{count} switch|{count} switches",
        "switch",
    ];
    assert_eq!(seen, wanted);
    let lacking: Vec<bool> =
        unmarked(&source).iter().map(|complaint| complaint.contains("nmarked")).collect();
    assert_eq!(lacking, [true; 4]);
}

/// Returns the quoted names of the rules and settings that a text tells the reader to change.
fn advised_settings(text: &str) -> Vec<&str> {
    const VERBS: [&str; 7] = ["turn on", "turn off", "switch on", "switch off", "raise", "set", "the rule"];
    let pieces: Vec<&str> = text.split(['“', '”']).collect();
    let follows_verb =
        |before: &str| VERBS.iter().any(|verb| before.trim_end().to_lowercase().ends_with(verb));
    let quoted = pieces.as_chunks::<2>().0.iter().filter(|pair| follows_verb(pair[0]));
    quoted.map(|pair| pair[1]).filter(|name| !name.contains('{')).collect()
}

/// A reader who is told to turn a rule on has to find its switch.
#[test]
fn advice_calls_a_rule_or_setting_by_the_name_on_its_switch() {
    let mut complaints = Vec::new();
    let mut checked = 0;
    for string in strings().filter(|string| string.file.starts_with("crates/labs/")) {
        // Shared code lies beside the folders of the labs that use it.
        let folder: PathBuf = Path::new(&string.file).with_file_name("").iter().take(5).collect();
        let is_nearby = |id: &str| folder_of(id).chapter().starts_with(root().join(&folder));
        let is_label = |name: &str| {
            let mut nearby = labs::all().into_iter().filter(|lab| is_nearby(lab.about.id));
            nearby.any(|lab| lab.params().any(|param| param.label == name))
        };
        let names = advised_settings(&string.text);
        checked += names.len();
        let is_vague = string.text.contains("Turn the ") && string.text.contains(" rule ");
        if is_vague || names.iter().any(|name| !is_label(name)) {
            complaints.push(format!("{}: {:?}", string.file, string.text));
        }
    }
    assert!(checked > 0, "no advice was found");
    report(&complaints);
}
