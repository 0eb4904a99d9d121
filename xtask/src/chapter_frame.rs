//! What surrounds a chapter or a guide: the site's header and the topic's bar, as in `src/page/header`. Their labels
//! carry the program's translations, which `chapter.js` swaps in.

use crate::files::entries;
use crate::run::root;
use crate::{Failure, Outcome, site};
use html_escape::encode_double_quoted_attribute as escaped;
use polib::catalog::Catalog;

/// Titles are sized in steps of this many characters (static/styles/topic.css).
const TITLE_STEP: usize = 14;

const SECTIONS: [(&str, &str); 4] =
    [("", "Labs"), ("courses", "Courses"), ("practice", "Practice"), ("code", "Your code")];

#[derive(Default)]
pub struct Frame {
    /// The code and the catalogue of each language.
    languages: Vec<(String, Catalog)>,
}

impl Frame {
    pub fn with_translations() -> Outcome<Self> {
        let mut files = entries(&root().join("static/languages"))?;
        files.retain(|file| file.extension().is_some_and(|end| end == "po"));
        files.sort();
        let mut languages = Vec::new();
        for file in files {
            let catalogue = polib::po_file::parse(&file)
                .map_err(|why| Failure::Step(format!("{}: {why}", file.display())))?;
            languages.push((file.file_stem().unwrap_or_default().to_string_lossy().into_owned(), catalogue));
        }
        Ok(Frame { languages })
    }

    /// Returns the HTML of the page at `path`, which is relative to the site.
    pub fn page(&self, path: &str, title: &str, about: &str, bar: &str, main: &str) -> String {
        let sections =
            SECTIONS.map(|(route, name)| format!("<a href=\"../#/{route}\">{}</a>", self.label(name)));
        let mut frame = include_str!("../../static/chapters/frame.html").to_owned();
        for name in ["Find", "Print", "Menu", "Chapters", "Guides", "Glossary", "Switch theme"] {
            frame = frame.replace(&format!("{{{name}}}"), &self.label(name));
        }
        frame
            .replace("{titled}", if bar.is_empty() { "" } else { " titled shared" })
            .replace(" data-find", &self.translations("Find a topic"))
            .replace("{sections}", &sections.concat())
            .replace("{title}", &escaped(title))
            .replace("{about}", &escaped(about))
            .replace("{preview}\n", &site::preview_tags(title, about, path))
            .replace("{bar}", bar)
            .replace("{main}", main)
    }

    /// Returns the bar for a lab and the id of its first lesson.
    pub fn topic_bar(&self, lab: &str, lesson: Option<&str>) -> String {
        let folder = netsplit_lab_folders::labs().into_iter().find(|folder| folder.id == lab);
        let title = folder.and_then(|folder| netsplit_lab_text::title_of(&folder).ok()).unwrap_or_default();
        let lesson = lesson.map_or_else(|| "lessons".to_owned(), |id| format!("lesson/{id}"));
        let links = [
            format!("<a href=\"../#/{lab}?resume\">{}</a>", self.label("Lab")),
            format!("<a href=\"../#/{lesson}?resume\">{}</a>", self.label("Lesson")),
            format!("<a href=\"{lab}.html\" aria-current=\"page\">{}</a>", self.label("Chapter")),
            format!("<a href=\"../#/practice?topic={lab}&amp;resume\">{}</a>", self.label("Practice")),
        ];
        format!(
            "<nav class=\"topic-bar\" aria-label=\"Topic\" data-length=\"{}\">\
             <p class=\"topic-title\">{}</p><div class=\"topic-links\">{}</div></nav>",
            title.chars().count() / TITLE_STEP,
            self.label(&title),
            links.concat(),
        )
    }

    fn label(&self, text: &str) -> String {
        format!("<span{}>{}</span>", self.translations(text), escaped(text))
    }

    /// Returns an attribute such as `data-in-de` for each translation.
    fn translations(&self, text: &str) -> String {
        let attribute = |(code, catalogue): &(String, Catalog)| {
            let translation = catalogue.find_message(None, text, None)?.msgstr().ok()?;
            (!translation.is_empty()).then(|| format!(" data-in-{code}=\"{}\"", escaped(translation)))
        };
        self.languages.iter().filter_map(attribute).collect()
    }
}
